/** Answers a design that was sent to the bot without a command. */

import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { InvalidInputError } from '@quorum/util';
import { fitButtonLabel } from '../../../bot/links.ts';
import { buttons, footnote, type Reply, reply, text } from '../../../chat/index.ts';
import { looksLikeDrawing } from '../../../drawings/formats.ts';
import { judgeActions } from '../actions.ts';
import { recognizeDesignJob } from '../jobs.ts';
import { saveDesign } from '../saved-designs.ts';
import type { DesignContext } from '../services.ts';

const MAX_SUBMIT_BUTTONS = 3;

/** Offers to submit the design in a message to the judge. Returns `undefined` if there is none. */
export async function offerToUsePastedDesign(
  message: string,
  context: DesignContext,
): Promise<Reply | undefined> {
  const listButton = { action: judgeActions.problems.id(), label: 'All problems' };
  if (looksLikeDrawing(message))
    return reply(
      text(
        'That looks like a drawing. To import it, choose a problem, and paste or upload it in place of a design.',
      ),
      buttons(listButton),
    );
  // Every flow has a colon, so a plain question does not have to wait for a worker.
  if (message.length > MAX_DESIGN_LENGTH || !message.includes(':')) return undefined;
  const pasted = await context.workers.run(recognizeDesignJob, message).catch((error: unknown) => {
    if (error instanceof InvalidInputError) return undefined;
    throw error;
  });
  if (!pasted) return undefined;
  if (pasted.problems.length === 0)
    return reply(
      text(
        'That looks like a design for the judge, but its flows match no problem’s operations. Choose a problem, and submit the design there.',
      ),
      buttons(listButton),
    );
  const designId = await saveDesign(pasted.text, context);
  return reply(
    text('That looks like a design for the judge. Do you want to submit it?'),
    footnote('Only you will see the verdict.'),
    buttons(
      ...pasted.problems.slice(0, MAX_SUBMIT_BUTTONS).map(({ id, title }) => ({
        action: judgeActions.pasted.id({ problemId: id, designId, authorId: context.learner.id }),
        label: fitButtonLabel(`Submit: ${title}`, `Submit ${id}`),
      })),
      listButton,
    ),
  );
}
