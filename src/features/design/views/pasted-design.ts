/** Recognizes and answers a design that was sent to the bot without a command. */

import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { InvalidInputError } from '@quorum/util';
import { fitButtonLabel } from '../../../bot/links.ts';
import { buttons, footnote, type Reply, reply, text } from '../../../chat/index.ts';
import { judgeActions } from '../actions.ts';
import { type RecognizedDesign, recognizeDesignJob } from '../jobs.ts';
import type { DesignViewContext } from '../services.ts';
import { PROBLEMS_BUTTON } from './buttons.ts';

const MAX_SUBMIT_BUTTONS = 3;

const buildProblemsReply = (message: string): Reply => reply(text(message), buttons(PROBLEMS_BUTTON));

export const buildPastedDrawingReply = (): Reply =>
  buildProblemsReply(
    'That looks like a drawing. To import it, choose a problem, and paste or upload it in place of a design.',
  );

export async function findPastedDesign(
  message: string,
  { workers }: DesignViewContext,
): Promise<RecognizedDesign | undefined> {
  // Every flow has a colon, so a plain question does not have to wait for a worker.
  if (message.length > MAX_DESIGN_LENGTH || !message.includes(':')) return undefined;
  return workers.run(recognizeDesignJob, message).catch((error: unknown) => {
    if (error instanceof InvalidInputError) return undefined;
    throw error;
  });
}

export const buildUnmatchedDesignReply = (): Reply =>
  buildProblemsReply(
    'That looks like a design for the judge, but its flows match no problem’s operations. Choose a problem, and submit the design there.',
  );

export const buildPastedDesignReply = (
  { problems }: RecognizedDesign,
  designId: string,
  authorId: number,
): Reply =>
  reply(
    text('That looks like a design for the judge. Do you want to submit it?'),
    footnote('Only you will see the verdict.'),
    buttons(
      ...problems.slice(0, MAX_SUBMIT_BUTTONS).map(({ id, title }) => ({
        action: judgeActions.pasted.id({ problemId: id, designId, authorId }),
        label: fitButtonLabel(`Submit: ${title}`, `Submit ${id}`),
      })),
      PROBLEMS_BUTTON,
    ),
  );

/** Loads a design that the current learner has saved. Its id alone gives nobody access. */
export async function loadOwnDesign(
  id: string,
  { store, learner }: DesignViewContext,
): Promise<string | undefined> {
  return (await store.designs.listIds(learner.id)).includes(id) ? store.designs.get(id) : undefined;
}
