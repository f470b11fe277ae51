import { splitActionId } from '../bot/action-id.ts';
import type { CommandRegistry } from '../bot/command.ts';
import type { AppLogger, Inbox } from '../chat/adapter.ts';
import type { ChatEvent, Reply } from '../chat/index.ts';
import { type RequestOutcome, recordMeasurement, trackQueueDepth } from '../chat/metrics.ts';
import { runWithCurrentChatEvent } from '../chat/request-context.ts';
import { internalErrorReplies } from './error-replies.ts';

/** Runs `work` under the event's request id, then records one log line and one measurement of the outcome. */
export function instrumentRequest(
  event: ChatEvent,
  commands: CommandRegistry,
  log: AppLogger,
  work: () => Promise<Reply | undefined>,
): Promise<Reply | undefined> {
  return runWithCurrentChatEvent(event, async () => {
    const startedAt = performance.now();
    const reply = await work();
    const { platform } = event.channelRef;
    const labels = { platform, command: getCommandLabel(event, commands), outcome: classifyOutcome(reply) };
    const durationMs = performance.now() - startedAt;
    recordMeasurement({ type: 'request', ...labels, durationMs });
    log.info({ ...labels, kind: event.kind, ms: Math.round(durationMs) }, 'handled');
    return reply;
  });
}

/**
 * Wraps an inbox so that storing an event and sending its reply are logged under that event's request id,
 * even when another request triggers them.
 */
export const instrumentInbox = (inbox: Inbox): Inbox => ({
  ...inbox,
  accept: (event, ackMode, replyContext, answer) =>
    runWithCurrentChatEvent(event, () => {
      const accepted = inbox.accept(event, ackMode, replyContext, () =>
        runWithCurrentChatEvent(event, answer),
      );
      void trackQueueDepth('requests', accepted.done);
      return accepted;
    }),
  resume: (platform, answer) =>
    inbox.resume(platform, (pending) =>
      runWithCurrentChatEvent(pending.event, () => trackQueueDepth('requests', answer(pending))),
    ),
});

/** Returns a label from a fixed set, so that user input never ends up in metrics. */
function getCommandLabel(event: ChatEvent, commands: CommandRegistry): string {
  // Dashboards know chat messages by the label `say`.
  if (event.kind === 'message') return 'say';
  if (event.kind === 'home') return 'home';
  const name = event.kind === 'command' ? event.name : splitActionId(event.action).command;
  return commands.has(name) ? name : 'other';
}

function classifyOutcome(reply: Reply | undefined): RequestOutcome {
  if (!reply || reply.blocks.length === 0) return 'silent';
  if (internalErrorReplies.has(reply)) return 'failed';
  return reply.isRejection ? 'refused' : 'answered';
}
