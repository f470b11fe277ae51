import {
  addTraceNote,
  type HandlerResult,
  type NodeContext,
  type ProtocolEffect,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import {
  type AccountAggregate,
  type AccountCommand,
  type CurrentSchemaAccountEvent,
  describeAccountEvent,
  EMPTY_ACCOUNT,
  type EventUpcaster,
  formatStreamVersion,
  type UncommittedAccountEvent,
  upcastEvent,
} from './domain.ts';
import { logEvent } from './event-data.ts';
import type { EventSourcingParams } from './params.ts';
import {
  type AccountCommandMessage,
  EVENT_STORE_NODE,
  type EventStoreMessage,
  SNAPSHOT_CACHE_NODE,
  type SnapshotCacheMessage,
} from './protocol.ts';

/** A handler processes one command at a time and queues the rest. */

export interface CommandHandlerState {
  readonly activeCommand: ActiveAccountCommand | null;
  /** Commands that wait for the active one to finish. */
  readonly queue: readonly QueuedAccountCommand[];
}

export interface QueuedAccountCommand {
  readonly command: AccountCommand;
  readonly senderId: string;
}

export interface ActiveAccountCommand extends QueuedAccountCommand {
  readonly phase: 'cache' | 'load' | 'decide' | 'append';
  /**
   * The number of requests sent for this command. Together with the command id, it identifies late responses.
   */
  readonly requestCount: number;
  /** The number of conflicts and timeouts so far. */
  readonly retries: number;
  /** The state that the fold starts from: an empty account, a snapshot, or the state before a conflict. */
  readonly baseAggregate: AccountAggregate;
  /** The events after `baseAggregate`, upcast to the current schema. */
  readonly eventsAfterBase: readonly CurrentSchemaAccountEvent[];
  /** The result of folding `eventsAfterBase` into `baseAggregate`. The decision is based on it. */
  readonly account: AccountAggregate | null;
  readonly draft: UncommittedAccountEvent | null;
}

/** Each mutant changes one of these rules. */
export interface CommandHandlerRules {
  readonly upcast: EventUpcaster;
  /** `reload` reads the stream and decides again. `append-anyway` appends the old decision at the new version. */
  readonly onConflict: 'reload' | 'append-anyway';
  readonly deduplicatesCommands: boolean;
  readonly respondsWhen: 'appended' | 'decided';
  /** This is added to the version that a snapshot is labeled with. Only 0 is correct. */
  readonly snapshotVersionOffset: 0 | -1;
  readonly readsEventsAfterSnapshot: boolean;
}
export const DEFAULT_COMMAND_HANDLER_RULES: CommandHandlerRules = {
  upcast: upcastEvent,
  onConflict: 'reload',
  deduplicatesCommands: true,
  respondsWhen: 'appended',
  snapshotVersionOffset: 0,
  readsEventsAfterSnapshot: true,
};

export type CommandHandlerMessage = AccountCommandMessage | EventStoreMessage | SnapshotCacheMessage;
export type CommandHandlerTimer = 'responseTimeout' | 'think';
export type CommandHandlerEffect = ProtocolEffect<CommandHandlerMessage, CommandHandlerTimer>;
export type CommandHandlerTransition = HandlerResult<
  CommandHandlerState,
  CommandHandlerMessage,
  CommandHandlerTimer
>;

export const getEventStoreRequestId = (active: ActiveAccountCommand): string =>
  `${active.command.id}/${active.requestCount}`;

/** Starts a command by requesting a snapshot, or by reading the stream if snapshots are disabled. */
export function beginAccountCommand(
  state: CommandHandlerState,
  queued: QueuedAccountCommand,
  ctx: NodeContext<EventSourcingParams>,
): CommandHandlerTransition {
  const initial: ActiveAccountCommand = {
    ...queued,
    phase: 'load',
    requestCount: 0,
    retries: 0,
    baseAggregate: EMPTY_ACCOUNT,
    eventsAfterBase: [],
    account: null,
    draft: null,
  };
  if (ctx.params.snapshotEvery === 0) return requestStreamEvents(state, initial, ctx);
  const activeCommand: ActiveAccountCommand = { ...initial, phase: 'cache', requestCount: 1 };
  const { account } = queued.command;
  return [
    { ...state, activeCommand },
    setStateLabel('loading', `account ${account}`),
    send(
      SNAPSHOT_CACHE_NODE,
      { type: 'Get', account, requestId: getEventStoreRequestId(activeCommand) },
      account,
    ),
    setTimer('responseTimeout', Math.round(ctx.params.cacheWait * 1000)),
  ];
}

/** Requests the events that follow the command's base state. */
export function requestStreamEvents(
  state: CommandHandlerState,
  previous: ActiveAccountCommand,
  ctx: NodeContext<EventSourcingParams>,
  ...extraEffects: CommandHandlerEffect[]
): CommandHandlerTransition {
  const activeCommand: ActiveAccountCommand = {
    ...previous,
    phase: 'load',
    requestCount: previous.requestCount + 1,
  };
  const status = previous.retries > 0 ? 'reloading' : 'loading';
  const { account } = activeCommand.command;
  const after = activeCommand.baseAggregate.version;
  const range =
    after === 0
      ? `account ${account}`
      : `events after ${formatStreamVersion({ stream: account, version: after })}`;
  return [
    { ...state, activeCommand },
    ...extraEffects,
    setStateLabel(status, range),
    send(
      EVENT_STORE_NODE,
      { type: 'Read', account, after, requestId: getEventStoreRequestId(activeCommand) },
      range,
    ),
    setTimer('responseTimeout', getStoreTimeoutUs(activeCommand, ctx)),
  ];
}

/** The timeout doubles with each retry, because the store may be slow rather than down. */
const getStoreTimeoutUs = (active: ActiveAccountCommand, ctx: NodeContext<EventSourcingParams>): number =>
  Math.round(ctx.params.timeout * 1000 * 2 ** Math.min(active.retries, 4));

export const sendCommandResult = (
  active: ActiveAccountCommand,
  kind: UncommittedAccountEvent['type'],
  version: number,
  position: number,
): CommandHandlerEffect =>
  send(
    active.senderId,
    { type: 'Result', id: active.command.id, kind, version, position },
    `${kind === 'Declined' ? 'declined' : 'done'}, ${formatStreamVersion({ stream: active.command.account, version })}`,
  );

/** Asks the store to append the event if the stream is still at the expected version. */
export function requestEventAppend(
  state: CommandHandlerState,
  active: ActiveAccountCommand,
  draft: UncommittedAccountEvent,
  expected: number,
  rules: CommandHandlerRules,
  ctx: NodeContext<EventSourcingParams>,
): CommandHandlerTransition {
  const next: ActiveAccountCommand = {
    ...active,
    phase: 'append',
    requestCount: active.requestCount + 1,
    draft,
  };
  const target = formatStreamVersion({ stream: draft.stream, version: expected + 1 });
  return [
    { ...state, activeCommand: next },
    setStateLabel('appending', target),
    send(
      EVENT_STORE_NODE,
      { type: 'Append', expectedVersion: expected, draft, requestId: getEventStoreRequestId(next) },
      `${target} ${describeAccountEvent(draft)}`,
    ),
    setTimer('responseTimeout', getStoreTimeoutUs(next, ctx)),
    ...(rules.respondsWhen === 'decided' ? [sendCommandResult(active, draft.type, expected + 1, 0)] : []),
  ];
}

/** Returns the trace notes that describe a completed load. */
export function createStreamLoadedTraceNotes(
  active: ActiveAccountCommand,
  count: number,
  legacyCount: number,
  rules: CommandHandlerRules,
  ctx: NodeContext<EventSourcingParams>,
): CommandHandlerEffect[] {
  const { account } = active.command;
  const legacyHandling = rules.upcast === upcastEvent ? 'upcasts them' : 'skips them';
  if (legacyCount > 0)
    return [
      addTraceNote(
        `loads ${formatCountWithNoun(legacyCount, 'schema v1 event')} for ${account} and ${legacyHandling}`,
      ),
    ];
  if (ctx.params.snapshotEvery === 0 || active.retries > 0) return [];
  const snapshot = formatStreamVersion({ stream: account, version: active.baseAggregate.version });
  return [
    active.baseAggregate.version === 0
      ? logEvent(`replays all ${count} events for ${account}`, { eventType: 'replay whole stream' })
      : addTraceNote(`loads snapshot ${snapshot} and replays ${formatCountWithNoun(count, 'event')}`),
  ];
}
