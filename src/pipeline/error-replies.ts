import { InvalidInputError } from '@quorum/util';
import { type RequestContext, UserError } from '../bot/command.ts';
import type { AppLogger } from '../chat/adapter.ts';
import {
  type ChatEvent,
  getChatEventKey,
  getDatabaseUnwritableReason,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../chat/index.ts';
import { recordMeasurement } from '../chat/metrics.ts';
import type { BotServices } from './services.ts';

const ERASED_MESSAGE = 'You erased your data while this request was running, so nothing was saved.';

/**
 * Runs a handler whose learner may be erased or merged into an older account before it finishes, since
 * grading takes minutes. After a merge it reruns as the surviving learner. If this process missed the news of an
 * erasure (see `erasure.ts`), it avoids the generic error reply, which would echo the user's input into the web app's history.
 */
export async function runWithLearnerRemovalRecovery(
  context: RequestContext & BotServices,
  run: (context: RequestContext & BotServices) => Reply | Promise<Reply>,
): Promise<Reply> {
  try {
    return await run(context);
  } catch (error) {
    if (
      error instanceof UserError ||
      error instanceof InvalidInputError ||
      getDatabaseUnwritableReason(error)
    )
      throw error;
    const learner = await context.store.learners.find(context.user).catch(() => context.learner);
    if (learner?.id === context.learner.id) throw error;
    return learner && learner.id < context.learner.id
      ? run({ ...context, learner })
      : createErrorReply(ERASED_MESSAGE, []);
  }
}

/**
 * Builds a private error reply. If a form was rejected, `formRecovery` holds the blocks that let the user
 * reopen it.
 */
export const createErrorReply = (message: string, formRecovery: readonly MessageBlock[]): Reply => ({
  ...privateReply(text(message), ...formRecovery),
  isRejection: true,
});

/** Replies that report an internal error, as opposed to a problem with the request. */
export const internalErrorReplies = new WeakSet<Reply>();

function createInternalErrorReply(message: string, formRecovery: readonly MessageBlock[]): Reply {
  const errorReply = createErrorReply(message, formRecovery);
  internalErrorReplies.add(errorReply);
  return errorReply;
}

/** Logs an unexpected error under an incident id, and returns a reply that gives the user only that id. */
export function reportUnexpectedError(
  error: unknown,
  event: ChatEvent,
  formRecovery: readonly MessageBlock[],
  { log, random }: { readonly log: AppLogger; readonly random: () => number },
): Reply {
  const logFields = { event: getChatEventKey(event), kind: event.kind };
  const reason = getDatabaseUnwritableReason(error);
  if (reason !== undefined) {
    recordMeasurement({ type: 'database-write', failureReason: reason });
    log.error({ reason, ...logFields }, 'database write failed');
    return createInternalErrorReply(
      `I can’t save anything right now because ${reason}. Your earlier answers are safe. Please try again in a few minutes.`,
      formRecovery,
    );
  }
  const incident = Math.floor(random() * 36 ** 6)
    .toString(36)
    .padStart(6, '0');
  log.error({ err: error, incident, ...logFields }, 'request failed');
  return createInternalErrorReply(
    `Something went wrong on my end (incident \`${incident}\`). Your earlier answers are safe. Please try again.`,
    formRecovery,
  );
}
