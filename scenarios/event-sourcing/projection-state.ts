import {
  type HandlerResult,
  type NodeContext,
  type ProtocolEffect,
  recordSample,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import {
  type EventUpcaster,
  formatCentsAsEuros,
  getBalanceDeltaCents,
  type StoredAccountEvent,
  upcastEvent,
} from './domain.ts';
import type { EventSourcingParams } from './params.ts';
import {
  BALANCE_PROJECTION_NODE,
  type BalanceQueryMessage,
  EVENT_STORE_NODE,
  type EventSubscriptionMessage,
  type ReceiptMailMessage,
} from './protocol.ts';

/** A projection's durable state, plus its in-memory buffers. */

export interface ProjectionState {
  readonly disk: ProjectionDurableState;
  /** The position up to which events have been applied or skipped as duplicates since the last start. */
  readonly handledPosition: number;
  /** Events that have arrived but are not applied yet, sorted by position. */
  readonly unappliedEvents: readonly StoredAccountEvent[];
  readonly isApplying: boolean;
  readonly pendingQueries: readonly PendingBalanceQuery[];
  /** The number of duplicate deliveries since the last start. */
  readonly duplicateCount: number;
  /** The position at which the current replay ends, or 0 if there is no replay. */
  readonly replayEndPosition: number;
}

/** The durable state. It is written atomically, so a crash cannot separate the view from its checkpoint. */
export interface ProjectionDurableState {
  readonly balanceByAccount: Readonly<Record<string, BalanceRow>>;
  /** The position to resume from after a crash. It may lag the view but is never ahead of it. */
  readonly checkpoint: number;
  /** The highest position ever handled. Any event at or below it is a duplicate or a replay. */
  readonly highWaterMark: number;
  /** The receipts that the mail provider has not confirmed yet. */
  readonly unconfirmedReceipts: readonly string[];
  readonly wasRebuilt: boolean;
}

export interface BalanceRow {
  readonly version: number;
  readonly cents: number;
  readonly declinedCount: number;
  /** The time of the last event, in µs. */
  readonly lastEventAtUs: number;
}

export interface PendingBalanceQuery {
  readonly clientId: string;
  readonly account: string;
  readonly minVersion: number;
  readonly requestId: number;
}

/** Each mutant changes one of these rules. */
export interface ProjectionRules {
  readonly upcast: EventUpcaster;
  readonly isIdempotent: boolean;
  readonly checkpointTiming: 'after' | 'before';
  readonly timestampSource: 'event' | 'own';
  readonly resubscribes: boolean;
  readonly waitsForMinVersion: boolean;
  /** Whether this projection mails a receipt for each event it has not handled before. */
  readonly sendsReceipts: boolean;
  readonly suppressesMailOnReplay: boolean;
  /** Whether a mail's idempotency key is derived from its event or generated anew for each attempt. */
  readonly idempotencyKeySource: 'event' | 'fresh';
}
export const DEFAULT_PROJECTION_RULES: ProjectionRules = {
  upcast: upcastEvent,
  isIdempotent: true,
  checkpointTiming: 'after',
  timestampSource: 'event',
  resubscribes: true,
  waitsForMinVersion: true,
  sendsReceipts: false,
  suppressesMailOnReplay: true,
  idempotencyKeySource: 'event',
};

export type ProjectionMessage = EventSubscriptionMessage | BalanceQueryMessage | ReceiptMailMessage;
export type ProjectionTimer = 'apply' | 'resubscribe' | 'rebuild';
export type ProjectionEffect = ProtocolEffect<ProjectionMessage, ProjectionTimer>;
export type ProjectionHandlerResult = HandlerResult<ProjectionState, ProjectionMessage, ProjectionTimer>;

export const EMPTY_BALANCE_ROW: BalanceRow = { version: 0, cents: 0, declinedCount: 0, lastEventAtUs: 0 };

/** Returns a new view with the event applied. */
export function applyEventToBalanceView(
  view: ProjectionDurableState['balanceByAccount'],
  event: StoredAccountEvent,
  rules: ProjectionRules,
  ctx: NodeContext<EventSourcingParams>,
): ProjectionDurableState['balanceByAccount'] {
  const upcast = rules.upcast(event);
  if (!upcast) return view;
  const row = view[event.stream] ?? EMPTY_BALANCE_ROW;
  const next: BalanceRow = {
    version: upcast.version,
    cents: row.cents + getBalanceDeltaCents(upcast),
    declinedCount: row.declinedCount + (upcast.type === 'Declined' ? 1 : 0),
    lastEventAtUs: rules.timestampSource === 'event' ? upcast.at : ctx.clockUs,
  };
  return { ...view, [event.stream]: next };
}

/** Returns the highest position received without a gap before it. */
export function getLastContiguousPosition(state: ProjectionState): number {
  let position = state.handledPosition;
  for (const event of state.unappliedEvents) if (event.position === position + 1) position++;
  return position;
}

/** Shows the projection's progress in the diagram. */
export function showProjectionStatus(state: ProjectionState): ProjectionEffect {
  const { handledPosition, unappliedEvents, replayEndPosition, disk } = state;
  if (handledPosition < replayEndPosition)
    return setStateLabel('replaying', `${handledPosition} of ${replayEndPosition}`);
  const lastPosition = unappliedEvents.at(-1)?.position ?? handledPosition;
  if (lastPosition > handledPosition) return setStateLabel('behind', `${handledPosition} of ${lastPosition}`);
  const row = disk.balanceByAccount.A ?? EMPTY_BALANCE_ROW;
  return setStateLabel('current', formatCentsAsEuros(row.cents));
}

export const recordBalanceChartSample = (
  disk: ProjectionDurableState,
  ctx: NodeContext<EventSourcingParams>,
): ProjectionEffect[] =>
  ctx.nodeId === BALANCE_PROJECTION_NODE
    ? [recordSample('read model', (disk.balanceByAccount.A ?? EMPTY_BALANCE_ROW).cents / 100)]
    : [];

export const describeFinishedReplay = (
  count: number,
  disk: ProjectionDurableState,
  rules: ProjectionRules,
): string =>
  rules.sendsReceipts && rules.suppressesMailOnReplay
    ? `finishes replaying ${formatCountWithNoun(count, 'event')} without sending any emails`
    : `finishes replaying ${formatCountWithNoun(count, 'event')}; A’s balance is ${formatCentsAsEuros((disk.balanceByAccount.A ?? EMPTY_BALANCE_ROW).cents)}`;

export const sendBalanceQueryResult = (query: PendingBalanceQuery, row: BalanceRow): ProjectionEffect =>
  send(
    query.clientId,
    {
      type: 'View',
      account: query.account,
      cents: row.cents,
      version: row.version,
      requestId: query.requestId,
    },
    `${formatCentsAsEuros(row.cents)} @${row.version}`,
  );

/** Checks whether the view has reached the version that the query requires. */
export const canAnswerBalanceQuery = (
  query: PendingBalanceQuery,
  disk: ProjectionDurableState,
  rules: ProjectionRules,
): boolean =>
  !rules.waitsForMinVersion ||
  (disk.balanceByAccount[query.account] ?? EMPTY_BALANCE_ROW).version >= query.minVersion;

/** Returns the next event in position order, or `undefined` if it has not arrived. */
export const getNextEventToApply = (state: ProjectionState): StoredAccountEvent | undefined =>
  state.unappliedEvents[0]?.position === state.handledPosition + 1 ? state.unappliedEvents[0] : undefined;

export const subscribeToEventStore = (after: number): ProjectionEffect =>
  send(EVENT_STORE_NODE, { type: 'Subscribe', after }, after === 0 ? 'from the start' : `after ${after}`);
export const scheduleResubscribe = (ctx: NodeContext<EventSourcingParams>): ProjectionEffect =>
  setTimer('resubscribe', Math.round(ctx.params.resubscribeEvery * 1000));
