import type { OperationValue } from '@quorum/sim';
import {
  addTraceNote,
  type LatestAttemptByClient,
  type Protocol,
  recordAttemptIfNew,
  recordSample,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import {
  type DynamoDbApiMessage,
  type DynamoDbRequest,
  sendDynamoDbRejection,
  sendDynamoDbResponse,
} from '../messages.ts';
import type { GsiParams } from './params.ts';

/**
 * Models a base table and its global secondary index (GSI). The index is a second table that is updated
 * asynchronously, so reads from it are eventually consistent (Developer Guide, "Using Global Secondary
 * Indexes").
 *
 * The table acknowledges a write once the item is durable. The change waits in an outbox, is sent after the
 * index lag, and is resent until the index confirms it. Each of the two nodes stands for a replicated
 * partition.
 *
 * - Change (table → index) carries an item's key, version and new attribute value.
 * - Applied (index → table) confirms that the index has this version or a later one.
 */
export type GsiMessage =
  | {
      readonly type: 'Change';
      readonly item: string;
      readonly version: number;
      readonly value: OperationValue;
    }
  | { readonly type: 'Applied'; readonly item: string; readonly version: number }
  | DynamoDbApiMessage;

interface VersionedItem {
  readonly version: number;
  readonly value: OperationValue;
}

interface BaseTableState {
  readonly items: Readonly<Record<string, VersionedItem>>;
  /** The versions of each item that the index has not confirmed, with their write times in µs. */
  readonly unconfirmedIndexUpdates: Readonly<
    Record<string, readonly (VersionedItem & { readonly writtenAtUs: number })[]>
  >;
  readonly latestAttempts: LatestAttemptByClient;
}

export interface GsiState {
  readonly items: Readonly<Record<string, VersionedItem>>;
}

/** The rules that correct index propagation follows. Each mutant turns one of them off. */
export interface GsiPropagationRules {
  /** The index ignores a change that is older than the version it has. */
  readonly ignoresOlderVersions: boolean;
  /** The table resends changes that the index has not confirmed. */
  readonly resendsUnconfirmed: boolean;
}
export const CORRECT_GSI_RULES: GsiPropagationRules = {
  ignoresOlderVersions: true,
  resendsUnconfirmed: true,
};

const RESEND_INTERVAL_MS = 40;
/**
 * Both timeline lanes are colored by the order's status, so the index lag appears as an offset between them.
 */
const showOrderStatus = (items: BaseTableState['items']) =>
  setStateLabel(String(Object.values(items)[0]?.value ?? 'empty'));

const countUnconfirmed = (outbox: BaseTableState['unconfirmedIndexUpdates']) =>
  sumBy(Object.values(outbox), (list) => list.length);

/** Returns the age of the oldest change that the index has not confirmed. */
const getIndexLagMs = (outbox: BaseTableState['unconfirmedIndexUpdates'], now: number) => {
  const oldest = Math.min(...Object.values(outbox).flatMap((list) => list.map((entry) => entry.writtenAtUs)));
  return Number.isFinite(oldest) ? (now - oldest) / US_PER_MS : 0;
};
const SAMPLE_INTERVAL_US = 5 * US_PER_MS;

type BaseTableTimer = 'replicate' | 'retransmit' | 'sample';
type Disk = Pick<BaseTableState, 'items' | 'unconfirmedIndexUpdates'>;

export function createBaseTableProtocol(
  rules: GsiPropagationRules = CORRECT_GSI_RULES,
): Protocol<BaseTableState, GsiMessage, BaseTableTimer, GsiParams, 'Request' | 'Applied'> {
  const sendChange = (to: string, item: string, { version, value }: VersionedItem) =>
    send<GsiMessage>(to, { type: 'Change', item, version, value }, `${item} ${value}`);
  return {
    start(_ctx, saved) {
      const { items, unconfirmedIndexUpdates } = (saved as Disk | undefined) ?? {
        items: {},
        unconfirmedIndexUpdates: {},
      };
      return [
        { items, unconfirmedIndexUpdates, latestAttempts: {} },
        showOrderStatus(items),
        setTimer('sample', SAMPLE_INTERVAL_US),
        ...(rules.resendsUnconfirmed
          ? [setTimer<BaseTableTimer>('retransmit', RESEND_INTERVAL_MS * US_PER_MS)]
          : []),
      ];
    },
    onMessage: {
      Request(state, message, from, ctx) {
        const latestAttempts = recordAttemptIfNew(state.latestAttempts, from, message);
        if (!latestAttempts) return [state];
        if (message.f !== 'put')
          return [
            { ...state, latestAttempts },
            sendDynamoDbResponse(from, message, state.items[message.key]?.value ?? null),
          ];
        const item = { version: (state.items[message.key]?.version ?? 0) + 1, value: message.value };
        const items = { ...state.items, [message.key]: item };
        const unconfirmedIndexUpdates = {
          ...state.unconfirmedIndexUpdates,
          [message.key]: [
            ...(state.unconfirmedIndexUpdates[message.key] ?? []),
            { ...item, writtenAtUs: ctx.uptimeUs },
          ],
        };
        return [
          { ...state, latestAttempts, items, unconfirmedIndexUpdates },
          showOrderStatus(items),
          saveToDisk({ items, unconfirmedIndexUpdates }),
          sendDynamoDbResponse(from, message, null),
          scheduleUncancelableTimer('replicate', ctx.sampleUs(ctx.params.indexLag), [message.key, item]),
        ];
      },
      Applied(state, message) {
        const unconfirmed = (state.unconfirmedIndexUpdates[message.item] ?? []).filter(
          (entry) => entry.version > message.version,
        );
        if (unconfirmed.length === (state.unconfirmedIndexUpdates[message.item] ?? []).length) return [state];
        const unconfirmedIndexUpdates = { ...state.unconfirmedIndexUpdates, [message.item]: unconfirmed };
        return [
          { ...state, unconfirmedIndexUpdates },
          saveToDisk({ items: state.items, unconfirmedIndexUpdates }),
        ];
      },
    },
    onTimer: {
      replicate(state, ctx, data) {
        const [item, changed] = data as [string, VersionedItem];
        return [state, ...ctx.nodesWithRole('gsi').map((to) => sendChange(to, item, changed))];
      },
      retransmit(state, ctx) {
        // Recent changes are not resent because they may still be in flight.
        const overdue = Object.entries(state.unconfirmedIndexUpdates).flatMap(([item, list]) =>
          list
            .filter((entry) => ctx.uptimeUs - entry.writtenAtUs > 2 * RESEND_INTERVAL_MS * US_PER_MS)
            .map((entry) => [item, entry] as const),
        );
        return [
          state,
          ...ctx
            .nodesWithRole('gsi')
            .flatMap((to) => overdue.map(([item, entry]) => sendChange(to, item, entry))),
          setTimer('retransmit', RESEND_INTERVAL_MS * US_PER_MS),
        ];
      },
      sample: (state, ctx) => [
        state,
        recordSample('index behind', getIndexLagMs(state.unconfirmedIndexUpdates, ctx.uptimeUs)),
        recordSample('waiting for the index', countUnconfirmed(state.unconfirmedIndexUpdates)),
        setTimer('sample', SAMPLE_INTERVAL_US),
      ],
    },
  };
}

export function createGsiProtocol(
  rules: GsiPropagationRules = CORRECT_GSI_RULES,
): Protocol<GsiState, GsiMessage, never, GsiParams, 'Change' | 'Request'> {
  return {
    start(_ctx, saved) {
      const items = (saved as GsiState['items'] | undefined) ?? {};
      return [{ items }, showOrderStatus(items)];
    },
    onMessage: {
      Change(state, message, from) {
        const currentVersion = state.items[message.item]?.version ?? 0;
        const applied = send(from, {
          type: 'Applied',
          item: message.item,
          version: message.version,
        } as const);
        if (
          message.version === currentVersion ||
          (message.version < currentVersion && rules.ignoresOlderVersions)
        )
          return [state, saveToDisk(state.items), applied];
        const items = { ...state.items, [message.item]: { version: message.version, value: message.value } };
        const notes =
          message.version < currentVersion
            ? [addTraceNote(`reverts ${message.item} to the older value ${message.value}`)]
            : [];
        return [{ ...state, items }, showOrderStatus(items), ...notes, saveToDisk(items), applied];
      },
      // A query returns the items that have the given attribute value, according to the index.
      Request: (state, message, from) =>
        message.f === 'query'
          ? [state, sendDynamoDbResponse(from, message, queryIndex(state, message))]
          : [state, sendDynamoDbRejection(from, message, 'unavailable')],
    },
    onTimer: {},
  };
}

const queryIndex = (state: GsiState, message: DynamoDbRequest): OperationValue =>
  Object.entries(state.items)
    .filter(([, item]) => item.value === message.key)
    .map(([id]) => id)
    .sort()
    .join(' ') || 'none';
