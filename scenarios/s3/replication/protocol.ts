import type { OperationValue, StatesByRole } from '@quorum/sim';
import {
  addTraceNote,
  cancelTimer,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordInvocation,
  recordReturn,
  recordSample,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { formatUsAsDuration, getElementOrThrow, isNonEmpty } from '@quorum/util';
import { S3_GET_NOT_FOUND, S3_OBJECT_KEYS } from '../values.ts';
import { logEvent } from './event-data.ts';
import type { S3ReplicationParams } from './params.ts';

/**
 * Models Cross-Region Replication (Amazon S3 User Guide, "Replicating objects"). Each version written to the
 * source bucket is copied to the replica bucket independently, some time after the write was acknowledged.
 * Each bucket is strongly consistent within its own Region.
 *
 * - Put and Get (client → Region) write a new version and read the current one.
 * - Done (Region → client) confirms that a write is durable in this Region, or returns what was read.
 * - Copy (source → replica) carries a version with its key and timestamp.
 * - Copied (replica → source) confirms that the version is durable in the replica Region.
 */
export type S3ReplicationMessage =
  | { readonly type: 'Put'; readonly serial: number; readonly key: string; readonly value: OperationValue }
  | { readonly type: 'Get'; readonly serial: number; readonly key: string }
  | { readonly type: 'Done'; readonly serial: number; readonly value: OperationValue }
  | { readonly type: 'Copy'; readonly version: S3ObjectVersion }
  | { readonly type: 'Copied'; readonly id: number };

export interface S3ObjectVersion {
  readonly id: number;
  readonly key: string;
  readonly value: OperationValue;
  /**
   * The write time in µs on the Region's clock. The version with the latest one is current, regardless of
   * arrival order.
   */
  readonly stamp: number;
  /** The write time in µs since the start of the run, which is used to measure the lag. */
  readonly writtenAt: number;
}

interface ReplicatedBucketState {
  readonly currentVersionByKey: Readonly<Record<string, S3ObjectVersion>>;
  /** The versions written here that the replica has not confirmed yet. */
  readonly replicationQueue: readonly S3ObjectVersion[];
  /** The IDs of the versions that were replicated to this bucket. */
  readonly receivedVersionIds: readonly number[];
  readonly missedThresholdCount: number;
}

/** The rules that correct replication follows. Each mutant turns one of them off. */
export interface S3ReplicationRules {
  /** The version with the later timestamp is current, regardless of arrival order. */
  readonly latestWins: boolean;
  /** A version stays in the replication queue until the replica confirms it. */
  readonly waitsForConfirmation: boolean;
}
export const CORRECT_S3_REPLICATION_RULES: S3ReplicationRules = {
  latestWins: true,
  waitsForConfirmation: true,
};

type ReplicatedBucketTimer = 'replicate' | 'retransmit' | 'threshold' | 'sample';
type BucketStep = HandlerResult<ReplicatedBucketState, S3ReplicationMessage, ReplicatedBucketTimer>;
type Effects = ProtocolEffect<S3ReplicationMessage, ReplicatedBucketTimer>[];
type Context = NodeContext<S3ReplicationParams>;

export const SOURCE_REGION = 'us-east-1';
export const REPLICA_REGION = 'eu-west-1';
/** An unconfirmed copy is resent after this delay, which then doubles up to the maximum. */
const INITIAL_RESEND_DELAY_US = 30e6;
const MAX_RESEND_DELAY_US = 300e6;
const SAMPLES_PER_RUN = 120;

const EMPTY_BUCKET: ReplicatedBucketState = {
  currentVersionByKey: {},
  replicationQueue: [],
  receivedVersionIds: [],
  missedThresholdCount: 0,
};

export function createReplicatedBucketProtocol(
  rules: S3ReplicationRules = CORRECT_S3_REPLICATION_RULES,
): Protocol<
  ReplicatedBucketState,
  S3ReplicationMessage,
  ReplicatedBucketTimer,
  S3ReplicationParams,
  'Put' | 'Get' | 'Copy' | 'Copied'
> {
  const isSource = (ctx: Context) => ctx.nodeId === SOURCE_REGION;
  const showStatus = (state: ReplicatedBucketState, ctx: Context) => {
    if (!isSource(ctx)) return setStateLabel('replica', formatObjects(state.currentVersionByKey));
    return state.replicationQueue.length === 0
      ? setStateLabel('replicated')
      : setStateLabel('pending', `${state.replicationQueue.length} to replicate`);
  };
  const showIfChanged = (
    before: ReplicatedBucketState,
    after: ReplicatedBucketState,
    ctx: Context,
  ): Effects => {
    const isUnchanged = isSource(ctx)
      ? before.replicationQueue.length === after.replicationQueue.length
      : formatObjects(before.currentVersionByKey) === formatObjects(after.currentVersionByKey);
    return isUnchanged ? [] : [showStatus(after, ctx)];
  };
  const storeVersion = (state: ReplicatedBucketState, version: S3ObjectVersion): ReplicatedBucketState => {
    const current = state.currentVersionByKey[version.key];
    if (current && rules.latestWins && current.stamp > version.stamp) return state;
    return { ...state, currentVersionByKey: { ...state.currentVersionByKey, [version.key]: version } };
  };
  const sendCopy = (version: S3ObjectVersion) =>
    send<S3ReplicationMessage>(REPLICA_REGION, { type: 'Copy', version }, `${version.key}=${version.value}`);
  const sampleBacklog = (state: ReplicatedBucketState, ctx: Context): Effects =>
    isSource(ctx)
      ? [
          recordSample(
            'oldest',
            isNonEmpty(state.replicationQueue)
              ? toRoundedSeconds(ctx.uptimeUs - state.replicationQueue[0].writtenAt)
              : 0,
          ),
          recordSample('pending', state.replicationQueue.length),
        ]
      : [];
  const getSampleIntervalUs = (ctx: Context) =>
    Math.max(1000, Math.round((ctx.params.duration * 1000) / SAMPLES_PER_RUN));

  return {
    start(ctx, disk) {
      const state = (disk as ReplicatedBucketState | undefined) ?? EMPTY_BUCKET;
      return [
        state,
        showStatus(state, ctx),
        setTimer('sample', getSampleIntervalUs(ctx)),
        ...state.replicationQueue.map((queued) =>
          scheduleUncancelableTimer<ReplicatedBucketTimer>(
            'replicate',
            ctx.sampleUs(ctx.params.lag),
            queued.id,
          ),
        ),
      ];
    },
    onMessage: {
      Put(state, message, from, ctx) {
        const version: S3ObjectVersion = {
          id: message.serial,
          key: message.key,
          value: message.value,
          // The timestamp must be later than that of the version it replaces, even if the clock is behind.
          stamp: Math.max(ctx.clockUs, (state.currentVersionByKey[message.key]?.stamp ?? -1) + 1),
          writtenAt: ctx.uptimeUs,
        };
        const stored = storeVersion(state, version);
        const next = isSource(ctx)
          ? { ...stored, replicationQueue: [...stored.replicationQueue, version] }
          : stored;
        const answer = send<S3ReplicationMessage>(
          from,
          { type: 'Done', serial: message.serial, value: null },
          '200',
        );
        const timers: Effects = isSource(ctx)
          ? [
              scheduleUncancelableTimer('replicate', ctx.sampleUs(ctx.params.lag), version.id),
              scheduleUncancelableTimer('threshold', ctx.params.rtcThreshold * 1e6, version.id),
            ]
          : [];
        return [
          next,
          ...showIfChanged(state, next, ctx),
          ...sampleBacklog(next, ctx),
          ...timers,
          saveToDisk(next),
          answer,
        ];
      },
      Get: (state, message, from) => [
        state,
        saveToDisk(state),
        send<S3ReplicationMessage>(from, {
          type: 'Done',
          serial: message.serial,
          value: state.currentVersionByKey[message.key]?.value ?? S3_GET_NOT_FOUND,
        }),
      ],
      Copy(state, message, from, ctx) {
        const copied = send<S3ReplicationMessage>(from, { type: 'Copied', id: message.version.id });
        if (state.receivedVersionIds.includes(message.version.id)) return [state, saveToDisk(state), copied];
        const next = {
          ...storeVersion(state, message.version),
          receivedVersionIds: [...state.receivedVersionIds, message.version.id],
        };
        return [next, ...showIfChanged(state, next, ctx), saveToDisk(next), copied];
      },
      Copied(state, message, _from, ctx) {
        const late = state.replicationQueue.find(
          (queued) =>
            queued.id === message.id && ctx.uptimeUs - queued.writtenAt > ctx.params.rtcThreshold * 1e6,
        );
        const next = {
          ...state,
          replicationQueue: state.replicationQueue.filter((queued) => queued.id !== message.id),
        };
        if (next.replicationQueue.length === state.replicationQueue.length) return [state];
        return [
          next,
          ...showIfChanged(state, next, ctx),
          ...sampleBacklog(next, ctx),
          ...(late
            ? [
                addTraceNote(
                  `finally replicates ${late.key}=${late.value}, ${formatUsAsDuration(ctx.uptimeUs - late.writtenAt)} after it was written`,
                ),
              ]
            : []),
          saveToDisk(next),
        ];
      },
    },
    onTimer: {
      replicate(state, ctx, id) {
        const version = state.replicationQueue.find((queued) => queued.id === id);
        if (!version) return [state];
        if (rules.waitsForConfirmation)
          return [
            state,
            sendCopy(version),
            scheduleUncancelableTimer('retransmit', INITIAL_RESEND_DELAY_US, {
              id,
              wait: INITIAL_RESEND_DELAY_US,
            }),
          ];
        const next = {
          ...state,
          replicationQueue: state.replicationQueue.filter((queued) => queued.id !== id),
        };
        return [
          next,
          ...showIfChanged(state, next, ctx),
          ...sampleBacklog(next, ctx),
          saveToDisk(next),
          sendCopy(version),
        ];
      },
      retransmit(state, _ctx, data) {
        const { id, wait } = data as { id: number; wait: number };
        const version = state.replicationQueue.find((queued) => queued.id === id);
        if (!version) return [state];
        const nextDelayUs = Math.min(MAX_RESEND_DELAY_US, wait * 2);
        return [
          state,
          sendCopy(version),
          scheduleUncancelableTimer('retransmit', nextDelayUs, { id, wait: nextDelayUs }),
        ];
      },
      threshold(state, ctx, id): BucketStep {
        const version = state.replicationQueue.find((queued) => queued.id === id);
        if (!version) return [state];
        const next = { ...state, missedThresholdCount: state.missedThresholdCount + 1 };
        const notes =
          state.missedThresholdCount === 0
            ? [
                logEvent(
                  `misses the RTC threshold: ${version.key}=${version.value} is still not replicated after ${formatUsAsDuration(ctx.uptimeUs - version.writtenAt)}`,
                  { eventType: 'overdue' },
                ),
              ]
            : [];
        return [next, ...notes, saveToDisk(next)];
      },
      sample: (state, ctx) => [
        state,
        ...sampleBacklog(state, ctx),
        setTimer('sample', getSampleIntervalUs(ctx)),
      ],
    },
  };
}

const toRoundedSeconds = (us: number) => Math.round(us / 100_000) / 10;
const formatObjects = (current: ReplicatedBucketState['currentVersionByKey']): string =>
  Object.entries(current)
    .map(([key, version]) => `${key}=${version.value}`)
    .sort()
    .join(' ');

/**
 * The first client writes to the source Region and fails over to the replica Region after a timeout. The
 * second client reads from the replica Region.
 */
interface RegionFailoverClientState {
  readonly startedOperationCount: number;
  readonly region: string;
  readonly activeOperation: { readonly id: number; readonly f: 'put' | 'get' } | null;
}

type ClientTimer = 'think' | 'responseTimeout';

const regionFailoverClientProtocol: Protocol<
  RegionFailoverClientState,
  S3ReplicationMessage,
  ClientTimer,
  S3ReplicationParams,
  'Done'
> = {
  start: (ctx) => [
    {
      startedOperationCount: 0,
      region: ctx.nodeId === 'c1' ? SOURCE_REGION : REPLICA_REGION,
      activeOperation: null,
    },
    setTimer('think', ctx.sampleUs(ctx.params.think)),
  ],
  onMessage: {
    Done: (state, message, _from, ctx) =>
      state.activeOperation?.id === message.serial
        ? [
            { ...state, activeOperation: null },
            recordReturn(message.serial, 'ok', state.activeOperation.f === 'get' ? message.value : null),
            cancelTimer('responseTimeout'),
            setTimer('think', ctx.sampleUs(ctx.params.think)),
          ]
        : [state],
  },
  userRequests: { timer: 'think', operations: ['get'], isIdle: ({ activeOperation }) => !activeOperation },
  onTimer: {
    think(state, ctx, requested) {
      const key = getElementOrThrow(S3_OBJECT_KEYS, state.startedOperationCount % ctx.params.objects);
      if (!requested && ctx.uptimeUs > (ctx.params.duration - ctx.params.settle) * 1000) return [state];
      const id = ctx.nextId();
      // After failing over, the writer alternates between reads and writes.
      const isWriteDue =
        ctx.nodeId === 'c1' && (state.region === SOURCE_REGION || state.startedOperationCount % 2 === 0);
      const f = isWriteDue && !requested ? 'put' : 'get';
      const value = f === 'put' ? state.startedOperationCount + 1 : null;
      return [
        { ...state, startedOperationCount: state.startedOperationCount + 1, activeOperation: { id, f } },
        recordInvocation(id, f, key, value),
        f === 'put'
          ? send<S3ReplicationMessage>(state.region, { type: 'Put', serial: id, key, value })
          : send<S3ReplicationMessage>(state.region, { type: 'Get', serial: id, key }),
        setTimer('responseTimeout', ctx.params.clientTimeout * 1000),
      ];
    },
    responseTimeout(state, ctx) {
      if (!state.activeOperation) return [state];
      const isFailingOver = state.region === SOURCE_REGION;
      return [
        { ...state, activeOperation: null, region: REPLICA_REGION },
        recordReturn(state.activeOperation.id, state.activeOperation.f === 'put' ? 'unknown' : 'fail', null),
        ...(isFailingOver
          ? [addTraceNote(`cannot reach ${SOURCE_REGION} and fails over to ${REPLICA_REGION}`)]
          : []),
        setTimer('think', ctx.sampleUs(ctx.params.think)),
      ];
    },
  },
};

export const s3ReplicationRoles = {
  site: createReplicatedBucketProtocol(),
  visitor: regionFailoverClientProtocol,
};

export type S3ReplicationStates = StatesByRole<typeof s3ReplicationRoles>;
