import {
  addTraceNote,
  broadcast,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import type { ClocksParams } from './params.ts';
import { getLocalClockInputs } from './process.ts';
import {
  areTimestampsEqual,
  CLOCK_ALGORITHMS,
  type ClockAlgorithm,
  type ClockTimestamp,
  formatClockTimestamp,
  isTimestampBefore,
} from './timestamps.ts';

/**
 * A replicated last-writer-wins (LWW) register in which every replica accepts writes (Johnson & Thomas, RFC
 * 677, 1975). The kind of clock decides what "last" means. With clock=truetime, a write is acknowledged and
 * becomes visible only after its commit wait (Corbett et al., Spanner, OSDI 2012, §4.1.2 and §4.2.1).
 *
 *   Write    client → replica    Carries the highest timestamp that the client has seen.
 *   Written  replica → client    Confirms that the write is durable and returns its timestamp.
 *   Read     client → replica    Requests the current version.
 *   Value    replica → client    Returns this replica's version.
 *   Share    replica → replica   Carries a version. It is sent after each write and on a timer.
 */
export type LwwRegisterMessage =
  | {
      readonly type: 'Write';
      readonly op: number;
      readonly value: number;
      readonly clientStamp: ClockTimestamp | null;
    }
  | { readonly type: 'Written'; readonly op: number; readonly stamp: ClockTimestamp }
  | { readonly type: 'Read'; readonly op: number }
  | { readonly type: 'Value'; readonly op: number; readonly version: LwwVersion | null }
  | { readonly type: 'Share'; readonly version: LwwVersion };

interface LwwVersion {
  readonly value: number;
  readonly stamp: ClockTimestamp;
  /** The replica that accepted the write. It breaks ties, so that all replicas pick the same winner. */
  readonly replica: string;
  /** The id of the operation that wrote this version. */
  readonly op: number;
}

interface WriteInCommitWait {
  readonly version: LwwVersion;
  readonly clientId: string;
  readonly waitingSinceUs: number;
}

interface LwwReplicaState {
  readonly currentVersion: LwwVersion | null;
  /** The latest timestamp that this replica has issued or received. */
  readonly latestTimestamp: ClockTimestamp;
  /** The last write accepted from each client, so that a duplicated request is not applied twice. */
  readonly lastOpByClient: Readonly<Record<string, number>>;
  /** Writes that have a timestamp but are not yet acknowledged. A crash may safely lose them. */
  readonly pendingCommits: readonly WriteInCommitWait[];
  /** How long the last commit waited, measured with the monotonic clock. */
  readonly lastCommitWaitUs: number;
}

/** The protocol rules that a mutant can disable or replace. */
export interface LwwReplicaRules {
  readonly algorithm: ClockAlgorithm | undefined;
  /** Whether a replica advances its clock past the timestamp that the client has seen. */
  readonly shouldMergeClientStamp: boolean;
  /** Returns whether `candidate` should replace `currentVersion`. */
  isLater(candidate: LwwVersion, current: LwwVersion, clock: ClocksParams['clock']): boolean;
  /** Returns how much longer to wait until the timestamp has definitely passed. */
  getCommitWaitUs(stampMs: number, clockUs: number, uncertaintyUs: number): number;
  /** Chooses a commit timestamp, which must not be earlier than the true time. */
  getCommitTimestampUs(clockUs: number, uncertaintyUs: number): number;
}

/** Compares versions by timestamp, then by replica, then by operation id, which gives a total order. */
function isLaterLwwVersion(
  candidate: LwwVersion,
  current: LwwVersion,
  clock: ClocksParams['clock'],
): boolean {
  if (!areTimestampsEqual(candidate.stamp, current.stamp))
    return isTimestampBefore(current.stamp, candidate.stamp, clock);
  return candidate.replica === current.replica
    ? candidate.op > current.op
    : candidate.replica > current.replica;
}

export const LWW_REPLICA_RULES: LwwReplicaRules = {
  algorithm: undefined,
  shouldMergeClientStamp: true,
  isLater: isLaterLwwVersion,
  // The wait ends when TrueTime's earliest bound (clock − uncertainty) is past the timestamp.
  getCommitWaitUs: (stampMs, clockUs, uncertaintyUs) => stampMs * 1000 - (clockUs - uncertaintyUs) + 1,
  getCommitTimestampUs: (clockUs, uncertaintyUs) => clockUs + uncertaintyUs,
};

type LwwReplicaTimer = 'sync' | 'commitWaitEnd';
type Transition = HandlerResult<LwwReplicaState, LwwRegisterMessage, LwwReplicaTimer>;
type Effects = ProtocolEffect<LwwRegisterMessage, LwwReplicaTimer>[];

export const WINNING_WRITE_LABEL = 'winning write';
export const LOST_WRITE_LABEL = 'loses a write';
export const COMMIT_WAIT_LABEL = 'commit wait';

export function createLwwReplicaProtocol(
  rules: LwwReplicaRules = LWW_REPLICA_RULES,
): Protocol<LwwReplicaState, LwwRegisterMessage, LwwReplicaTimer, ClocksParams, 'Write' | 'Read' | 'Share'> {
  const formatStampLabel = (stamp: ClockTimestamp, ctx: NodeContext<ClocksParams>) =>
    `@${formatClockTimestamp(stamp, ctx.params.clock)}`;
  const formatVersion = (version: LwwVersion, ctx: NodeContext<ClocksParams>) =>
    `x=${version.value} ${formatStampLabel(version.stamp, ctx)}`;
  const broadcastVersion = (state: LwwReplicaState, ctx: NodeContext<ClocksParams>): Effects =>
    state.currentVersion
      ? broadcast(
          ctx.peers,
          { type: 'Share', version: state.currentVersion },
          formatVersion(state.currentVersion, ctx),
        )
      : [];
  const showStatus = (state: LwwReplicaState, ctx: NodeContext<ClocksParams>): Effects => {
    const first = state.pendingCommits[0];
    if (first)
      return [
        setStateLabel(
          COMMIT_WAIT_LABEL,
          `x=${first.version.value} ${formatStampLabel(first.version.stamp, ctx)}`,
        ),
      ];
    return state.currentVersion
      ? [setStateLabel(WINNING_WRITE_LABEL, formatVersion(state.currentVersion, ctx))]
      : [setStateLabel('empty')];
  };
  const persist = (state: LwwReplicaState) => saveToDisk({ ...state, pendingCommits: [] });

  const assignTimestamp = (
    state: LwwReplicaState,
    clientStamp: ClockTimestamp | null,
    ctx: NodeContext<ClocksParams>,
  ): ClockTimestamp => {
    const { clock, uncertainty } = ctx.params;
    if (clock === 'truetime') {
      const latest = Math.ceil(rules.getCommitTimestampUs(ctx.clockUs, uncertainty * 1000) / 1000);
      return [Math.max(latest, state.latestTimestamp[0] + 1)];
    }
    const algorithm = rules.algorithm ?? CLOCK_ALGORITHMS[clock];
    const mergedStamp =
      clientStamp && rules.shouldMergeClientStamp
        ? algorithm.receive(state.latestTimestamp, clientStamp, getLocalClockInputs(ctx))
        : state.latestTimestamp;
    return algorithm.tick(mergedStamp, getLocalClockInputs(ctx));
  };

  /** Acknowledges a write, and stores it unless the current version has a later timestamp. */
  const commit = (
    state: LwwReplicaState,
    version: LwwVersion,
    client: string,
    ctx: NodeContext<ClocksParams>,
  ): Transition => {
    const isWinner = !state.currentVersion || rules.isLater(version, state.currentVersion, ctx.params.clock);
    const next: LwwReplicaState = { ...state, currentVersion: isWinner ? version : state.currentVersion };
    const reply = send<LwwRegisterMessage>(
      client,
      { type: 'Written', op: version.op, stamp: version.stamp },
      formatStampLabel(version.stamp, ctx),
    );
    if (isWinner)
      return [next, persist(next), ...showStatus(next, ctx), reply, ...broadcastVersion(next, ctx)];
    const current = requireDefined(state.currentVersion, 'the version that won');
    const lossNote = addTraceNote(
      `acknowledges ${formatVersion(version, ctx)} but keeps ${formatVersion(current, ctx)}, which has the later timestamp`,
    );
    return [
      next,
      persist(next),
      setStateLabel(LOST_WRITE_LABEL, formatVersion(current, ctx)),
      lossNote,
      reply,
    ];
  };

  const commitIfWaitIsOver = (state: LwwReplicaState, ctx: NodeContext<ClocksParams>): Transition => {
    const { uncertainty } = ctx.params;
    const getRemainingWaitUs = (w: WriteInCommitWait) =>
      rules.getCommitWaitUs(w.version.stamp[0], ctx.clockUs, uncertainty * 1000);
    const due = state.pendingCommits.find((w) => getRemainingWaitUs(w) <= 0);
    // The clock may have been set back in the meantime, in which case the wait continues.
    if (!due) {
      const shortestWaitUs = Math.min(...state.pendingCommits.map(getRemainingWaitUs));
      return state.pendingCommits.length > 0
        ? [state, setTimer('commitWaitEnd', Math.max(1, shortestWaitUs))]
        : [state];
    }
    const remainingState: LwwReplicaState = {
      ...state,
      pendingCommits: state.pendingCommits.filter((w) => w !== due),
      lastCommitWaitUs: ctx.uptimeUs - due.waitingSinceUs,
    };
    const [next, ...effects] = commit(remainingState, due.version, due.clientId, ctx);
    return remainingState.pendingCommits.length > 0
      ? [next, ...effects, setTimer('commitWaitEnd', 1)]
      : [next, ...effects];
  };

  return {
    start(ctx, disk) {
      const algorithm = rules.algorithm ?? CLOCK_ALGORITHMS[ctx.params.clock];
      const empty: LwwReplicaState = {
        currentVersion: null,
        latestTimestamp: algorithm.createInitial(ctx.peers.length + 1),
        lastOpByClient: {},
        pendingCommits: [],
        lastCommitWaitUs: 0,
      };
      const state = (disk as LwwReplicaState | undefined) ?? empty;
      return [state, ...showStatus(state, ctx), setTimer('sync', ctx.randomInt(500, 1500) * ctx.params.sync)];
    },
    onMessage: {
      Write(state, message, from, ctx) {
        if ((state.lastOpByClient[from] ?? 0) >= message.op) return [state];
        const latestTimestamp = assignTimestamp(state, message.clientStamp, ctx);
        const version: LwwVersion = {
          value: message.value,
          stamp: latestTimestamp,
          replica: ctx.nodeId,
          op: message.op,
        };
        const acceptedState: LwwReplicaState = {
          ...state,
          latestTimestamp,
          lastOpByClient: { ...state.lastOpByClient, [from]: message.op },
        };
        if (ctx.params.clock !== 'truetime' || !ctx.params.wait)
          return commit(acceptedState, version, from, ctx);
        const pendingCommits = [
          ...state.pendingCommits,
          { version, clientId: from, waitingSinceUs: ctx.uptimeUs },
        ];
        const [next, ...effects] = commitIfWaitIsOver({ ...acceptedState, pendingCommits }, ctx);
        return [next, ...showStatus(next, ctx), ...effects];
      },
      Read: (state, message, from, ctx) => [
        state,
        send(
          from,
          { type: 'Value', op: message.op, version: state.currentVersion } as const,
          state.currentVersion ? formatVersion(state.currentVersion, ctx) : 'nothing',
        ),
      ],
      Share(state, message, _from, ctx) {
        const { version } = message;
        const algorithm = rules.algorithm ?? CLOCK_ALGORITHMS[ctx.params.clock];
        const isLogicalClock = ctx.params.clock === 'lamport' || ctx.params.clock === 'hybrid';
        const latestTimestamp = isLogicalClock
          ? algorithm.receive(state.latestTimestamp, version.stamp, getLocalClockInputs(ctx))
          : state.latestTimestamp;
        const advancedState: LwwReplicaState = { ...state, latestTimestamp };
        if (
          state.currentVersion?.op === version.op ||
          (state.currentVersion && !rules.isLater(version, state.currentVersion, ctx.params.clock))
        )
          return [advancedState, persist(advancedState)];
        const next: LwwReplicaState = { ...advancedState, currentVersion: version };
        return [next, persist(next), ...showStatus(next, ctx)];
      },
    },
    onTimer: {
      commitWaitEnd: (state, ctx) => commitIfWaitIsOver(state, ctx),
      sync: (state, ctx) => [
        state,
        ...broadcastVersion(state, ctx),
        setTimer('sync', ctx.randomInt(500, 1500) * ctx.params.sync),
      ],
    },
  };
}
