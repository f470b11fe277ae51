/**
 * Guarantees one reply per delivery. The reply is stored before it is shown, so a recovered delivery shows
 * the same reply without running its command again. A command reruns only if it was interrupted or
 * `serializeReply` declined to store its reply.
 */

import type { ChatEventHandler, CommandRegistry } from '../bot/command.ts';
import { getChatEventKey } from '../chat/index.ts';
import { retryOnDatabaseOutage } from '../chat/outage.ts';
import { getCurrentWorkClaim } from '../chat/request-context.ts';
import { type EventDeduplicationDependencies, withChatEventDeduplication } from './deduplication.ts';
import { reportUnexpectedError } from './error-replies.ts';
import { instrumentRequest } from './instrumentation.ts';

/**
 * Wraps a handler so that it never rejects. It resolves to `undefined` for a duplicate, or when another
 * process has taken over.
 */
export function withExactlyOnceReply(
  handler: ChatEventHandler,
  commands: CommandRegistry,
  dependencies: EventDeduplicationDependencies,
): ChatEventHandler {
  const handleOnce = withChatEventDeduplication(handler, dependencies);
  const running = new Set<string>();

  /** A handler that is interrupted by a database outage starts over, as it would after a restart. */
  const handleSafely: ChatEventHandler = (event, onProgress) => {
    const tryHandler = (isRetry: boolean) =>
      handleOnce(isRetry ? { crashedAttemptCount: 1, ...event } : event, onProgress);
    return (getCurrentWorkClaim() ? retryOnDatabaseOutage(tryHandler) : tryHandler(false)).catch((error) =>
      getCurrentWorkClaim()?.lease.lostSignal.aborted
        ? undefined
        : reportUnexpectedError(error, event, dependencies.buildRecoveryBlocks(event), dependencies),
    );
  };

  return async (event, onProgress) => {
    const key = getChatEventKey(event);
    // This duplicate arrived while the original is still running, and the original will reply.
    if (running.has(key)) return undefined;
    running.add(key);
    return instrumentRequest(event, commands, dependencies.log, () =>
      handleSafely(event, onProgress),
    ).finally(() => running.delete(key));
  };
}
