import type { OperationValue } from '@quorum/sim';
import {
  addTraceNote,
  type HandlerResult,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
} from '@quorum/sim';
import {
  ABSENT_OBJECT_METADATA,
  type CacheFreshness,
  formatObjectVersions,
  METADATA_INDEX_NODE_ID,
  type MetadataIndexWriteRequest,
  type ObjectMetadataByKey,
  type ObjectMetadataEntry,
  type S3RegionMessage,
  WITNESS_NODE_ID,
  type WritePrecondition,
} from './messages.ts';
import type { S3RegionParams } from './params.ts';

/**
 * The metadata persistence tier, modeled as one node whose disk stands for durable storage across
 * Availability Zones. It assigns each write the next version of its key, registers it with the witness, and
 * only then makes it readable.
 */
interface MetadataIndexState {
  readonly objects: ObjectMetadataByKey;
  /** The writes that the witness has not acknowledged yet. */
  readonly writesAwaitingWitness: readonly PendingWrite[];
  /** Identifies the current incarnation of the witness, as far as the index knows. */
  readonly witnessEpoch: number;
  /** The number of change notices that have yet to be sent to front ends. */
  readonly pendingNotices: number;
}

interface PendingWrite {
  readonly id: number;
  readonly frontEndId: string;
  readonly key: string;
  readonly entry: ObjectMetadataEntry;
}

/** The rules that a correct index follows. Each mutant turns one of them off. */
export interface MetadataIndexRules {
  /** A version becomes readable only after the witness has acknowledged it. */
  readonly notifiesWitnessFirst: boolean;
  /** A write's precondition is checked when the write takes effect. */
  readonly comparesAtCommit: boolean;
}
export const CORRECT_METADATA_INDEX_RULES: MetadataIndexRules = {
  notifiesWitnessFirst: true,
  comparesAtCommit: true,
};

type MetadataIndexTimer = 'resend' | 'sendChangeNotice';
type IndexStep = HandlerResult<MetadataIndexState, S3RegionMessage, MetadataIndexTimer>;

/** How often a write is resent to a witness that has not acknowledged it. */
const RESEND_INTERVAL_US = 40_000;

export function createMetadataIndexProtocol(
  rules: MetadataIndexRules = CORRECT_METADATA_INDEX_RULES,
): Protocol<
  MetadataIndexState,
  S3RegionMessage,
  MetadataIndexTimer,
  S3RegionParams,
  'Load' | 'List' | 'Store' | 'Noted' | 'Hello'
> {
  const notifyWitness = (state: MetadataIndexState, write: PendingWrite) =>
    send<S3RegionMessage>(
      WITNESS_NODE_ID,
      { type: 'Wrote', key: write.key, version: write.entry.version, epoch: state.witnessEpoch },
      `${write.key} v${write.entry.version}`,
    );

  const renotifyWitness = (state: MetadataIndexState, witnessEpoch: number): IndexStep => {
    const next = { ...state, witnessEpoch };
    return [next, ...state.writesAwaitingWitness.map((write) => notifyWitness(next, write))];
  };

  const commit = (
    state: MetadataIndexState,
    write: PendingWrite,
    fronts: readonly string[],
    drawDelayUs: () => number,
  ): IndexStep => {
    const writesAwaitingWitness = state.writesAwaitingWitness.filter((other) => other !== write);
    const current = state.objects[write.key] ?? ABSENT_OBJECT_METADATA;
    const answer = send<S3RegionMessage>(
      write.frontEndId,
      { type: 'Stored', id: write.id, key: write.key, status: 200, entry: write.entry },
      '200',
    );
    // Versions are assigned on arrival. A write that commits after a newer one is superseded immediately.
    if (write.entry.version <= current.version)
      return [{ ...state, writesAwaitingWitness }, saveToDisk(state.objects), answer];
    const objects = { ...state.objects, [write.key]: write.entry };
    const effects: ProtocolEffect<S3RegionMessage, MetadataIndexTimer>[] = fronts
      .filter((id) => id !== write.frontEndId)
      .map((to) => {
        const delayUs = drawDelayUs();
        return scheduleUncancelableTimer('sendChangeNotice', delayUs, {
          to,
          key: write.key,
          entry: write.entry,
          after: delayUs / 1000,
        });
      });
    return [
      { ...state, writesAwaitingWitness, objects, pendingNotices: state.pendingNotices + effects.length },
      setStateLabel('index', formatObjectVersions(objects)),
      saveToDisk(objects),
      answer,
      ...effects,
    ];
  };

  return {
    start(ctx, disk) {
      const objects = (disk as ObjectMetadataByKey | undefined) ?? {};
      const state: MetadataIndexState = {
        objects,
        writesAwaitingWitness: [],
        witnessEpoch: 0,
        pendingNotices: 0,
      };
      return [
        state,
        setStateLabel('index', formatObjectVersions(objects)),
        ...(ctx.uptimeUs > 0 ? [addTraceNote('recovers its data from disk')] : []),
      ];
    },
    onMessage: {
      Load: (state, message, from) => [
        state,
        saveToDisk(state.objects),
        send<S3RegionMessage>(
          from,
          {
            type: 'Loaded',
            id: message.id,
            key: message.key,
            entry: state.objects[message.key] ?? ABSENT_OBJECT_METADATA,
          },
          `${message.key}=${(state.objects[message.key] ?? ABSENT_OBJECT_METADATA).value ?? '404'}`,
        ),
      ],
      List: (state, message, from) => [
        state,
        saveToDisk(state.objects),
        send<S3RegionMessage>(from, { type: 'Listed', id: message.id, contents: state.objects }, 'list'),
      ],
      Store(state, message, frontEndId, ctx) {
        const errorStatus = rules.comparesAtCommit ? checkPrecondition(state, message) : undefined;
        if (errorStatus !== undefined)
          return [
            state,
            saveToDisk(state.objects),
            send<S3RegionMessage>(
              frontEndId,
              {
                type: 'Stored',
                id: message.id,
                key: message.key,
                status: errorStatus,
                entry: ABSENT_OBJECT_METADATA,
              },
              `${errorStatus}`,
            ),
          ];
        const entry = { version: getNextVersion(state, message.key), value: message.value };
        const write: PendingWrite = {
          id: message.id,
          frontEndId,
          key: message.key,
          entry,
        };
        const next = { ...state, writesAwaitingWitness: [...state.writesAwaitingWitness, write] };
        if (ctx.params.consistency === 'strong' && rules.notifiesWitnessFirst)
          return [
            next,
            notifyWitness(next, write),
            scheduleUncancelableTimer('resend', RESEND_INTERVAL_US, message.id),
          ];
        const fronts = ctx.nodesWithRole('front');
        const [committed, ...effects] = commit(next, write, fronts, () =>
          ctx.sampleUs(ctx.params.propagation),
        );
        const lateWitnessNotices = ctx.nodesWithRole('witness').map((to) =>
          scheduleUncancelableTimer<MetadataIndexTimer>(
            'sendChangeNotice',
            ctx.sampleUs(ctx.params.propagation),
            {
              to,
              key: message.key,
              entry,
            },
          ),
        );
        return [committed, ...lateWitnessNotices, ...effects];
      },
      Noted(state, message, _from, ctx) {
        // A restarted witness has forgotten everything, so all pending writes are registered again.
        if (message.epoch !== state.witnessEpoch) return renotifyWitness(state, message.epoch);
        const write = state.writesAwaitingWitness.find(
          (write) => write.key === message.key && write.entry.version === message.version,
        );
        return write
          ? commit(state, write, ctx.nodesWithRole('front'), () => ctx.sampleUs(ctx.params.propagation))
          : [state];
      },
      Hello: (state, message) => renotifyWitness(state, message.epoch),
    },
    onTimer: {
      resend(state, _ctx, id) {
        const write = state.writesAwaitingWitness.find((write) => write.id === id);
        return write
          ? [state, notifyWitness(state, write), scheduleUncancelableTimer('resend', RESEND_INTERVAL_US, id)]
          : [state];
      },
      sendChangeNotice(state, _ctx, data) {
        const { to, key, entry, after } = data as {
          to: string;
          key: string;
          entry: ObjectMetadataEntry;
          after: number;
        };
        if (to === WITNESS_NODE_ID)
          return [
            state,
            send<S3RegionMessage>(
              to,
              { type: 'Wrote', key, version: entry.version, epoch: state.witnessEpoch },
              key,
            ),
          ];
        return [
          { ...state, pendingNotices: state.pendingNotices - 1 },
          send<S3RegionMessage>(to, { type: 'Changed', key, entry, after }, `${key}=${entry.value ?? '404'}`),
        ];
      },
    },
  };
}

function getNextVersion(state: MetadataIndexState, key: string): number {
  const pendingVersions = state.writesAwaitingWitness
    .filter((write) => write.key === key)
    .map((write) => write.entry.version);
  return Math.max(state.objects[key]?.version ?? 0, ...pendingVersions) + 1;
}

/**
 * Returns 409 if another write to the key is still pending, 412 if the precondition fails, and undefined
 * otherwise.
 */
function checkPrecondition(
  state: MetadataIndexState,
  message: Pick<MetadataIndexWriteRequest, 'key' | 'condition'>,
): 412 | 409 | undefined {
  if (message.condition === null) return undefined;
  if (state.writesAwaitingWitness.some((write) => write.key === message.key)) return 409;
  return isPreconditionMet(message.condition, state.objects[message.key] ?? ABSENT_OBJECT_METADATA)
    ? undefined
    : 412;
}

function isPreconditionMet(
  condition: WritePrecondition,
  current: { version: number; value: OperationValue },
): boolean {
  if (condition === null) return true;
  return condition === 'absent'
    ? current.value === null
    : current.value !== null && current.version === condition;
}

/**
 * The witness tracks the latest version of each key, only in memory so that it is fast. It never confirms a
 * version of a key that it does not know.
 */
export interface S3WitnessState {
  readonly epoch: number;
  readonly newestVersions: Readonly<Record<string, number>>;
}

/** The rule that a correct witness follows and that a mutant turns off. */
export interface S3WitnessRules {
  /** The witness confirms a version only if it really is the latest. */
  readonly comparesVersions: boolean;
}

export const createS3WitnessProtocol = (
  rules: S3WitnessRules = { comparesVersions: true },
): Protocol<S3WitnessState, S3RegionMessage, never, S3RegionParams, 'Wrote' | 'Check'> => ({
  start(ctx) {
    const epoch = ctx.nextId();
    return [
      { epoch, newestVersions: {} },
      setStateLabel('witness'),
      send<S3RegionMessage>(METADATA_INDEX_NODE_ID, { type: 'Hello', epoch }, 'hello'),
    ];
  },
  onMessage: {
    Wrote(state, message, from) {
      const noted = send<S3RegionMessage>(
        from,
        { type: 'Noted', key: message.key, version: message.version, epoch: state.epoch },
        'noted',
      );
      if (message.epoch !== state.epoch) return [state, noted];
      const newestVersions = {
        ...state.newestVersions,
        [message.key]: Math.max(state.newestVersions[message.key] ?? 0, message.version),
      };
      return [{ ...state, newestVersions }, setStateLabel('witness', formatVersions(newestVersions)), noted];
    },
    Check(state, message, from) {
      const newestVersions = state.newestVersions[message.key];
      const verdict: CacheFreshness =
        !rules.comparesVersions || newestVersions === message.version
          ? 'newest'
          : newestVersions === undefined
            ? 'unknown'
            : 'behind';
      return [state, send<S3RegionMessage>(from, { type: 'Checked', id: message.id, verdict }, verdict)];
    },
  },
  onTimer: {},
});

const formatVersions = (newest: Readonly<Record<string, number>>) =>
  Object.entries(newest)
    .map(([key, version]) => `${key} v${version}`)
    .sort()
    .join(' ');
