/** Answers a design that was sent to the bot without a command. */

import { formatCountWithNoun, InvalidInputError, truncateAtWord } from '@quorum/util';
import { buttons, footnote, type Reply, reply, text } from '../../../chat/index.ts';
import { MAX_DESIGN_TEXT_LENGTH } from '../../../design/text/parse.ts';
import { designActions, judgeActions } from '../actions.ts';
import { createDesignRunConfig, saveDesign } from '../design-cache.ts';
import { recognizeDesignJob } from '../jobs.ts';
import type { DesignContext } from '../services.ts';
import { buildImportReply } from './rejected-designs.ts';

/** Every notation needs one of these characters, so a plain question does not have to wait for a worker. */
const NOTATION_CHARACTER = /[:>→\n]/;
const MAX_SUBMIT_BUTTONS = 3;

/** Offers to run the design in a message, or to submit it to the judge. Returns `undefined` if there is none. */
export async function offerToUsePastedDesign(
  message: string,
  context: DesignContext,
): Promise<Reply | undefined> {
  if (message.length > MAX_DESIGN_TEXT_LENGTH || !NOTATION_CHARACTER.test(message)) return undefined;
  const pasted = await context.workers.run(recognizeDesignJob, message).catch((error: unknown) => {
    if (error instanceof InvalidInputError) return undefined;
    throw error;
  });
  if (!pasted) return undefined;
  const runConfig = createDesignRunConfig(pasted.text);
  if (pasted.notation === 'drawing') return buildImportReply({ runConfig, mapping: pasted.mapping }, context);
  if (pasted.notation === 'sandbox') {
    const designId = await saveDesign(runConfig, context, { isCurrent: true });
    return reply(
      text(
        `That looks like a design with ${formatCountWithNoun(pasted.componentCount, 'component')}. Do you want to run it under load?`,
      ),
      buttons(
        { action: designActions.open.id({ designId }), label: 'Run design', style: 'primary' },
        { action: designActions.check.id({ designId }), label: 'Review design' },
      ),
    );
  }
  const listButton = { action: judgeActions.problems.id(), label: 'All problems' };
  if (pasted.problems.length === 0)
    return reply(
      text(
        'That looks like a design for the judge, but its flows match no problem’s operations. Choose a problem, and submit the design there.',
      ),
      buttons(listButton),
    );
  const designId = await saveDesign(runConfig, context);
  return reply(
    text('That looks like a design for the judge. Do you want to submit it?'),
    footnote('Only you will see the verdict.'),
    buttons(
      ...pasted.problems.slice(0, MAX_SUBMIT_BUTTONS).map(({ id, title }) => ({
        action: judgeActions.pasted.id({ problemId: id, designId, authorId: context.learner.id }),
        label: truncateAtWord(`Submit: ${title}`, 70),
      })),
      listButton,
    ),
  );
}
