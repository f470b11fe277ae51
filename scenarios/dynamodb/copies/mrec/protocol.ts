import type { OperationValue } from '@quorum/sim';
import {
  type LatestAttemptByClient,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordAttemptIfNew,
  recordSample,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { type DynamoDbApiMessage, sendDynamoDbRejection, sendDynamoDbResponse } from '../messages.ts';
import { logEvent } from './event-data.ts';
import type { MrecParams } from './params.ts';

/**
 * Models a global table with multi-Region eventual consistency (MREC), following "How DynamoDB global tables
 * work" in the Developer Guide. Each node stands for the whole replica table in one Region.
 *
 * A Region acknowledges a write on its own and replicates it afterward. Conflicts are resolved per item, and
 * the last writer wins by internal timestamp. A strongly consistent read is only consistent within its
 * Region. An isolated Region sends its backlog when it reconnects.
 *
 * - Ship (Region → Region) carries a version of an item.
 * - Got (Region → Region) confirms that the receiver has this version or a later one.
 */
export type MrecMessage =
  | { readonly type: 'Ship'; readonly key: string; readonly version: MrecItemVersion }
  | { readonly type: 'Got'; readonly op: number }
  | DynamoDbApiMessage;

interface MrecItemVersion {
  readonly value: OperationValue;
  /** The ID of the operation that wrote this version. */
  readonly op: number;
  /** The wall-clock time in µs at the Region that accepted the write. The Region's name breaks ties. */
  readonly timestamp: number;
  readonly region: string;
  /** The IDs of the writes that the Region had already seen when it wrote this version. */
  readonly predecessors: readonly number[];
}

interface MrecRegionState {
  readonly items: Readonly<Record<string, MrecItemVersion>>;
  /** The versions that other Regions have not confirmed yet. */
  readonly outbox: readonly UnconfirmedReplication[];
  readonly latestAttempts: LatestAttemptByClient;
}
interface UnconfirmedReplication {
  readonly targetRegion: string;
  readonly key: string;
  readonly version: MrecItemVersion;
  readonly writtenAtUs: number;
}

/** The rules that a correct Region follows. Each mutant changes one of them. */
export interface MrecRules {
  shouldReplace(incoming: MrecItemVersion, current: MrecItemVersion): boolean;
  /** Versions that have not been confirmed are sent again. */
  readonly resendsUnconfirmed: boolean;
  /** A local write gets a later timestamp than the version it replaces, even if the clock is behind. */
  readonly keepsTimestampsMonotonic: boolean;
}
export const CORRECT_MREC_RULES: MrecRules = {
  shouldReplace: (incoming, current) =>
    incoming.timestamp > current.timestamp ||
    (incoming.timestamp === current.timestamp && incoming.region > current.region),
  resendsUnconfirmed: true,
  keepsTimestampsMonotonic: true,
};

type MrecRegionTimer = 'replicate' | 'retransmit' | 'sample';
type Disk = Pick<MrecRegionState, 'items' | 'outbox'>;
const RESEND_INTERVAL_MS = 120;
const SAMPLE_INTERVAL_US = 10 * US_PER_MS;

const formatItems = (items: MrecRegionState['items']) =>
  Object.entries(items)
    .map(([key, version]) => `${key}=${version.value}`)
    .join(' ');

export function createMrecRegionProtocol(
  rules: MrecRules = CORRECT_MREC_RULES,
): Protocol<MrecRegionState, MrecMessage, MrecRegionTimer, MrecParams, 'Request' | 'Ship' | 'Got'> {
  const toDisk = ({ items, outbox }: MrecRegionState): Disk => ({ items, outbox });
  const sendShipment = ({ targetRegion, key, version }: UnconfirmedReplication) =>
    send<MrecMessage>(targetRegion, { type: 'Ship', key, version }, `${key}=${version.value}`);
  const sampleLag = (state: MrecRegionState, ctx: NodeContext<MrecParams>): ProtocolEffect<never, never> =>
    recordSample(
      `${ctx.nodeId} not shipped`,
      Math.max(0, ...state.outbox.map((entry) => (ctx.uptimeUs - entry.writtenAtUs) / US_PER_MS)),
    );
  return {
    start(_ctx, saved) {
      const stored = (saved as Disk | undefined) ?? { items: {}, outbox: [] };
      const state: MrecRegionState = { ...stored, latestAttempts: {} };
      return [
        state,
        setStateLabel('Region', formatItems(state.items)),
        setTimer('sample', SAMPLE_INTERVAL_US),
        ...(rules.resendsUnconfirmed
          ? [setTimer<MrecRegionTimer>('retransmit', RESEND_INTERVAL_MS * US_PER_MS)]
          : []),
      ];
    },
    onMessage: {
      Request(state, message, from, ctx) {
        const latestAttempts = recordAttemptIfNew(state.latestAttempts, from, message);
        if (!latestAttempts) return [state];
        const withRequestSeen: MrecRegionState = { ...state, latestAttempts };
        const current = state.items[message.key];
        if (message.f === 'get' || message.f === 'read')
          return [withRequestSeen, sendDynamoDbResponse(from, message, current?.value ?? null)];
        if (message.f !== 'put')
          return [withRequestSeen, sendDynamoDbRejection(from, message, 'unavailable')];
        const timestamp = rules.keepsTimestampsMonotonic
          ? Math.max(ctx.clockUs, (current?.timestamp ?? 0) + 1)
          : ctx.clockUs;
        const version: MrecItemVersion = {
          value: message.value,
          op: message.serial,
          timestamp,
          region: ctx.nodeId,
          predecessors: current ? [...current.predecessors, current.op] : [],
        };
        if (current && !rules.keepsTimestampsMonotonic && !rules.shouldReplace(version, current))
          return [withRequestSeen, sendDynamoDbResponse(from, message, null)];
        const shipments = ctx.peers
          .filter((to) => ctx.nodesWithRole('region').includes(to))
          .map((targetRegion) => ({ targetRegion, key: message.key, version, writtenAtUs: ctx.uptimeUs }));
        const next: MrecRegionState = {
          ...withRequestSeen,
          items: { ...state.items, [message.key]: version },
          outbox: [...state.outbox, ...shipments],
        };
        return [
          next,
          setStateLabel('Region', formatItems(next.items)),
          saveToDisk(toDisk(next)),
          sendDynamoDbResponse(from, message, null),
          ...shipments.map((shipment) =>
            scheduleUncancelableTimer<MrecRegionTimer>(
              'replicate',
              ctx.sampleUs(ctx.params.regionLag),
              shipment,
            ),
          ),
        ];
      },
      Ship(state, message, from) {
        const current = state.items[message.key];
        const ack = send(from, { type: 'Got', op: message.version.op } as const);
        if (
          current?.op === message.version.op ||
          (current && !rules.shouldReplace(message.version, current))
        ) {
          const isConcurrent =
            current &&
            current.op !== message.version.op &&
            !current.predecessors.includes(message.version.op);
          const notes = isConcurrent
            ? [
                logEvent(
                  `keeps ${message.key}=${current.value} because ${message.key}=${message.version.value} from ${from} has an earlier timestamp`,
                  { eventType: 'keep newer write', kept: current.op, lost: message.version.op },
                ),
              ]
            : [];
          return [state, ...notes, saveToDisk(toDisk(state)), ack];
        }
        const next: MrecRegionState = { ...state, items: { ...state.items, [message.key]: message.version } };
        const notes =
          current && !message.version.predecessors.includes(current.op)
            ? [
                logEvent(
                  `overwrites ${message.key}=${current.value} with ${message.key}=${message.version.value} from ${from}, which has a later timestamp`,
                  { eventType: 'overwrite', kept: message.version.op, lost: current.op },
                ),
              ]
            : [];
        return [
          next,
          setStateLabel('Region', formatItems(next.items)),
          ...notes,
          saveToDisk(toDisk(next)),
          ack,
        ];
      },
      Got(state, message, from, ctx) {
        const outbox = state.outbox.filter(
          (entry) => !(entry.targetRegion === from && entry.version.op === message.op),
        );
        if (outbox.length === state.outbox.length) return [state];
        const next: MrecRegionState = { ...state, outbox };
        return [next, saveToDisk(toDisk(next)), sampleLag(next, ctx)];
      },
    },
    onTimer: {
      replicate: (state, _ctx, shipment) => [state, sendShipment(shipment as UnconfirmedReplication)],
      retransmit: (state, ctx) => [
        state,
        ...state.outbox
          .filter((entry) => ctx.uptimeUs - entry.writtenAtUs > 2 * RESEND_INTERVAL_MS * US_PER_MS)
          .map(sendShipment),
        setTimer('retransmit', RESEND_INTERVAL_MS * US_PER_MS),
      ],
      sample: (state, ctx) => [state, sampleLag(state, ctx), setTimer('sample', SAMPLE_INTERVAL_US)],
    },
  };
}
