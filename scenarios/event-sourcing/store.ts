import {
  addTraceNote,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordSample,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
} from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import {
  type AccountAggregate,
  createInitialEventLog,
  describeAccountEvent,
  formatStreamVersion,
  getBalanceDeltaCents,
  type StoredAccountEvent,
  upcastEvent,
} from './domain.ts';
import type { EventSourcingParams } from './params.ts';
import {
  type EventStoreMessage,
  type EventSubscriptionMessage,
  formatLogPositionRange,
  type ReceiptMailMessage,
  type SnapshotCacheMessage,
} from './protocol.ts';

/**
 * The event store is one durable log that holds independently versioned streams. It writes to disk before it
 * sends anything, so an event that has been observed is never lost.
 */
export interface EventStoreState {
  readonly log: readonly StoredAccountEvent[];
  /** The nodes to notify of new events. A crash clears the list, and subscribers subscribe again. */
  readonly subscribers: readonly string[];
}

/** Each mutant changes one of these rules. */
export interface EventStoreRules {
  /** What an append does when the stream is not at the expected version. */
  readonly onVersionMismatch: 'refuse' | 'append' | 'overwrite';
  readonly savesBeforeReplying: boolean;
}
export const DEFAULT_EVENT_STORE_RULES: EventStoreRules = {
  onVersionMismatch: 'refuse',
  savesBeforeReplying: true,
};

/** The maximum number of events in one message of a catch-up subscription. */
export const CATCH_UP_BATCH_SIZE = 8;

interface StreamReadRequest {
  readonly requesterId: string;
  readonly account: string;
  readonly afterVersion: number;
  readonly requestId: string;
}

export const getStreamEvents = (
  log: readonly StoredAccountEvent[],
  stream: string,
): readonly StoredAccountEvent[] => log.filter((e) => e.stream === stream);

type StoreEffect = ProtocolEffect<EventStoreMessage | EventSubscriptionMessage, 'read'>;

const showStoreStatus = (log: readonly StoredAccountEvent[]): ProtocolEffect<never, never> => {
  const last = log.at(-1);
  return setStateLabel('log', last ? formatStreamVersion(last) : '');
};

/** Samples account A's balance according to the log, for the chart. */
const sampleStoredBalance = (log: readonly StoredAccountEvent[]): ProtocolEffect<never, never>[] => [
  recordSample(
    'event store',
    sumBy(getStreamEvents(log, 'A'), (e) => getBalanceDeltaCents(upcastEvent(e))) / 100,
  ),
];

export function createEventStoreProtocol(
  rules: EventStoreRules,
): Protocol<
  EventStoreState,
  EventStoreMessage | EventSubscriptionMessage,
  'read',
  EventSourcingParams,
  'Read' | 'Append' | 'Subscribe'
> {
  const withSavedLog = (
    log: readonly StoredAccountEvent[],
    effects: readonly StoreEffect[],
  ): StoreEffect[] =>
    rules.savesBeforeReplying ? [saveToDisk(log), ...effects] : [...effects, saveToDisk(log)];
  const respondToRead = (state: EventStoreState, request: StreamReadRequest): StoreEffect[] => {
    const events = getStreamEvents(state.log, request.account).filter(
      (e) => e.version > request.afterVersion,
    );
    const schemaSuffix = events.some((e) => e.schema === 1) ? ', v1' : '';
    const label =
      events.length === 0 ? 'no new events' : `${formatCountWithNoun(events.length, 'event')}${schemaSuffix}`;
    return withSavedLog(state.log, [
      send(
        request.requesterId,
        {
          type: 'Stream',
          account: request.account,
          after: request.afterVersion,
          events,
          requestId: request.requestId,
        },
        label,
      ),
    ]);
  };
  return {
    start(ctx, disk) {
      const log = (disk as readonly StoredAccountEvent[] | undefined) ?? createInitialEventLog(ctx.params);
      return [{ log, subscribers: [] }, saveToDisk(log), showStoreStatus(log), ...sampleStoredBalance(log)];
    },
    onMessage: {
      Read(state, message, from, ctx) {
        const request: StreamReadRequest = {
          requesterId: from,
          account: message.account,
          afterVersion: message.after,
          requestId: message.requestId,
        };
        const count = getStreamEvents(state.log, message.account).filter(
          (e) => e.version > message.after,
        ).length;
        const readUs = Math.round(count * ctx.params.readEvent * 1000);
        return readUs === 0
          ? [state, ...respondToRead(state, request)]
          : [state, scheduleUncancelableTimer('read', readUs, request)];
      },
      Append(state, message, from) {
        const { draft, expectedVersion } = message;
        const current = getStreamEvents(state.log, draft.stream).length;
        if (current !== expectedVersion && rules.onVersionMismatch === 'refuse')
          return [
            state,
            addTraceNote(
              `rejects ${from}’s append because ${draft.stream} is at version ${current}, not ${expectedVersion}`,
            ),
            send(
              from,
              { type: 'Conflict', currentVersion: current, requestId: message.requestId },
              `at ${formatStreamVersion({ ...draft, version: current })}`,
            ),
          ];
        const overwritten =
          rules.onVersionMismatch === 'overwrite'
            ? state.log.find((e) => e.stream === draft.stream && e.version === expectedVersion + 1)
            : undefined;
        const event: StoredAccountEvent = overwritten
          ? { ...draft, position: overwritten.position, version: overwritten.version }
          : { ...draft, position: state.log.length + 1, version: current + 1 };
        const log = overwritten
          ? state.log.map((e) => (e === overwritten ? event : e))
          : [...state.log, event];
        return [
          { ...state, log },
          ...withSavedLog(log, [
            showStoreStatus(log),
            addTraceNote(
              `${overwritten ? 'overwrites' : 'appends'} ${formatStreamVersion(event)}: ${describeAccountEvent(draft)}`,
            ),
            ...sampleStoredBalance(log),
            send(from, { type: 'Appended', event, requestId: message.requestId }, formatStreamVersion(event)),
            ...state.subscribers.map((to) =>
              send<EventSubscriptionMessage>(
                to,
                { type: 'Events', events: [event] },
                formatStreamVersion(event),
              ),
            ),
          ]),
        ];
      },
      Subscribe(state, message, from) {
        const isSubscribed = state.subscribers.includes(from);
        const next = isSubscribed ? state : { ...state, subscribers: [...state.subscribers, from].sort() };
        const events = state.log.slice(message.after, message.after + CATCH_UP_BATCH_SIZE);
        if (events.length === 0) return [next];
        return [
          next,
          ...withSavedLog(state.log, [
            send(from, { type: 'Events', events }, formatLogPositionRange(events)),
          ]),
        ];
      },
    },
    onTimer: { read: (state, _ctx, data) => [state, ...respondToRead(state, data as StreamReadRequest)] },
  };
}

/**
 * The snapshot cache is kept in memory only. Losing it slows commands down but does not affect correctness.
 */
interface SnapshotCacheState {
  readonly snapshots: Readonly<Record<string, AccountAggregate>>;
}

const showCacheStatus = (snapshots: SnapshotCacheState['snapshots']): ProtocolEffect<never, never> => {
  const names = Object.entries(snapshots).map(([stream, { version }]) =>
    formatStreamVersion({ stream, version }),
  );
  return names.length === 0 ? setStateLabel('empty') : setStateLabel('snapshot', names.join(' '));
};

export const snapshotCacheProtocol: Protocol<
  SnapshotCacheState,
  SnapshotCacheMessage,
  never,
  EventSourcingParams,
  'Get' | 'Put'
> = {
  start: () => [{ snapshots: {} }, showCacheStatus({})],
  onMessage: {
    Get(state, message, from) {
      const snapshot = state.snapshots[message.account] ?? null;
      const label = snapshot
        ? formatStreamVersion({ stream: message.account, version: snapshot.version })
        : 'nothing';
      return [state, send(from, { type: 'Cached', snapshot, requestId: message.requestId }, label)];
    },
    Put(state, message) {
      if ((state.snapshots[message.account]?.version ?? 0) >= message.snapshot.version) return [state];
      const snapshots = { ...state.snapshots, [message.account]: message.snapshot };
      return [{ snapshots }, showCacheStatus(snapshots)];
    },
  },
  onTimer: {},
};

/** The mail provider cannot recall a sent mail. It deduplicates by idempotency key for a limited time. */
export interface MailProviderState {
  readonly sentEmails: readonly {
    readonly eventName: string;
    readonly idempotencyKey: string;
    readonly sentAtUs: number;
  }[];
}

const showProviderStatus = (sent: MailProviderState['sentEmails']): ProtocolEffect<never, never> =>
  sent.length === 0
    ? setStateLabel('idle')
    : setStateLabel('sent', formatCountWithNoun(sent.length, 'email'));

const isDuplicateKey = (
  state: MailProviderState,
  key: string,
  ctx: NodeContext<EventSourcingParams>,
): boolean =>
  state.sentEmails.some(
    (mail) =>
      mail.idempotencyKey === key && ctx.uptimeUs - mail.sentAtUs < ctx.params.idempotencyKeyTtl * 1000,
  );

export const mailProviderProtocol: Protocol<
  MailProviderState,
  ReceiptMailMessage,
  never,
  EventSourcingParams,
  'Mail'
> = {
  start(_ctx, disk) {
    const sentEmails = (disk as MailProviderState['sentEmails'] | undefined) ?? [];
    return [{ sentEmails }, showProviderStatus(sentEmails)];
  },
  onMessage: {
    Mail(state, message, from, ctx) {
      const mailed = send(from, { type: 'Mailed', eventName: message.eventName } as const, '');
      if (isDuplicateKey(state, message.key, ctx)) return [state, saveToDisk(state.sentEmails), mailed];
      const isResend = state.sentEmails.some((mail) => mail.eventName === message.eventName);
      const sentEmails = [
        ...state.sentEmails,
        { eventName: message.eventName, idempotencyKey: message.key, sentAtUs: ctx.uptimeUs },
      ];
      return [
        { sentEmails },
        saveToDisk(sentEmails),
        showProviderStatus(sentEmails),
        addTraceNote(`sends the receipt for ${message.eventName}${isResend ? ' a second time' : ''}`),
        mailed,
      ];
    },
  },
  onTimer: {},
};
