import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import { allowAll, type Command, defineCommand } from '../../../../bot/command.ts';
import type { Reply } from '../../../../chat/index.ts';
import { reviewActions } from '../../actions.ts';
import { REVIEW_LENGTHS } from '../../rules/sessions.ts';
import type { PracticeContext, PracticeServices } from '../../services.ts';
import { buildReviewReply } from '../../views/review.ts';

/** The `/review` command, which asks the questions that are due. `/quiz` handles their buttons. */
const reviewCommand: Command<PracticeServices> = defineCommand({
  name: 'review',
  readOnly: true,
  summary: 'Review the questions you’re most likely to forget.',
  private: true,
  policy: allowAll,
  input: z.object({
    count: z.coerce
      .number()
      .int()
      .min(1)
      .max(REVIEW_LENGTHS.standard)
      .default(REVIEW_LENGTHS.standard)
      .describe('Maximum number of questions'),
  }),
  examples: ['/review', '/review 10'],
  run: ({ count }, context) => startReviewSession(count, context),
  actions: bindActionHandlers(reviewActions, {
    start: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => startReviewSession(REVIEW_LENGTHS.standard, context),
    },
    beyond: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => startReviewSession(REVIEW_LENGTHS.extra, context, true),
    },
  }),
});

export default reviewCommand;

async function startReviewSession(
  count: number,
  context: PracticeContext,
  shouldExceedLimit = false,
): Promise<Reply> {
  const item = await context.learning.startReview(context.learner, count, context.now(), shouldExceedLimit);
  return buildReviewReply(item, shouldExceedLimit, context);
}
