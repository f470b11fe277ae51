import {
  addTraceNote,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
  withDurableState,
} from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { getHeartbeatIntervalUs } from '../params.ts';
import type { ConsumerParams } from './params.ts';
import { choosePartition } from './partitioner.ts';
import { type ConsumerGroupMessage, type GroupRules, logEvent, type TopicRecord } from './protocol.ts';

export interface TopicPartitionState {
  readonly records: readonly TopicRecord[];
  /** Where the next owner starts, or where the last one started if the group has never committed. */
  readonly committedOffset: number;
  readonly hasCommit: boolean;
  /** `revokedInVersion` is the version of the first assignment that no longer lists the partition. */
  readonly owner: {
    readonly member: string;
    readonly epoch: number;
    readonly revokedInVersion?: number;
    /** When the owner confirmed that it had stopped, in µs. */
    readonly releasedAtUs?: number;
  } | null;
  /** The member that should own the partition once the rebalance is over. */
  readonly targetOwner: string | undefined;
}

interface ConsumerGroupMember {
  readonly sessionNumber: number;
  readonly expiresAtUs: number;
}

export interface KafkaClusterState {
  readonly partitions: readonly TopicPartitionState[];
  readonly members: Readonly<Record<string, ConsumerGroupMember>>;
  /** Increases with every change to the assignment. */
  readonly assignmentVersion: number;
  readonly needsRebalance: boolean;
  /** When the group will notice an added partition, in µs. */
  readonly discoveryAtUs?: number;
}

type KafkaClusterTimer = 'produce' | 'coordinate';
type Context = NodeContext<ConsumerParams>;
type Effect = ProtocolEffect<ConsumerGroupMessage, KafkaClusterTimer>;
type Result = HandlerResult<KafkaClusterState, ConsumerGroupMessage, KafkaClusterTimer>;

const COORDINATE_INTERVAL_US = 20 * US_PER_MS;
const EMPTY_PARTITION: TopicPartitionState = {
  records: [],
  committedOffset: 0,
  hasCommit: false,
  owner: null,
  targetOwner: undefined,
};

/** Spreads the partitions evenly and leaves as many as possible where they are, like a sticky assignor. */
function chooseTargets(
  partitions: readonly TopicPartitionState[],
  members: readonly string[],
): (string | undefined)[] {
  const targets = partitions.map(({ targetOwner }) => members.find((id) => id === targetOwner));
  const count = (id: string) => targets.filter((targetOwner) => targetOwner === id).length;
  while (members.length > 0) {
    const byLoad = members.toSorted((a, b) => count(a) - count(b));
    const [lightest, heaviest] = [getElementOrThrow(byLoad, 0), getElementOrThrow(byLoad, -1)];
    if (targets.includes(undefined)) targets[targets.indexOf(undefined)] = lightest;
    else if (count(heaviest) - count(lightest) > 1) targets[targets.lastIndexOf(heaviest)] = lightest;
    else break;
  }
  return targets;
}

/** Chooses new targets and revokes the partitions that their owners must give up first. */
function startRebalance(state: KafkaClusterState, ctx: Context): Result {
  const assignmentVersion = state.assignmentVersion + 1;
  const targets = chooseTargets(state.partitions, Object.keys(state.members).sort());
  const partitions = state.partitions.map((old, partition) => {
    const { owner } = old;
    const targetOwner = targets[partition];
    const isKept = ctx.params.rebalance === 'cooperative' && owner?.member === targetOwner;
    if (!owner || isKept || owner.revokedInVersion !== undefined) return { ...old, targetOwner };
    return { ...old, targetOwner, owner: { ...owner, revokedInVersion: assignmentVersion } };
  });
  const next = { ...state, partitions, assignmentVersion, needsRebalance: false, discoveryAtUs: undefined };
  const isRevoking = partitions.some(({ owner }) => owner?.revokedInVersion === assignmentVersion);
  return isRevoking ? [next, setStateLabel('rebalancing')] : [next];
}

function sendAssignment(state: KafkaClusterState, member: string, session: number): Effect {
  const owned = state.partitions.flatMap(({ owner, committedOffset }, partition) =>
    owner?.member === member ? [{ ...owner, partition, offset: committedOffset }] : [],
  );
  return send(member, {
    type: 'Assignment',
    session,
    version: state.assignmentVersion,
    positions: owned
      .filter(({ revokedInVersion }) => revokedInVersion === undefined)
      .map(({ partition, epoch, offset }) => ({ partition, epoch, offset })),
    revoked: owned
      .filter(({ revokedInVersion }) => revokedInVersion !== undefined)
      .map(({ partition }) => partition),
  });
}

/** Notes the revoked partitions that a member has given up by applying this version of the assignment. */
const confirmRevocations = (state: KafkaClusterState, member: string, version: number, ctx: Context) =>
  state.partitions.map((old) => {
    const { owner } = old;
    return owner?.member === member &&
      owner.releasedAtUs === undefined &&
      version >= (owner.revokedInVersion ?? Infinity)
      ? { ...old, owner: { ...owner, releasedAtUs: ctx.uptimeUs } }
      : old;
  });

/**
 * Hands each partition to its target once the previous owner has confirmed that it stopped. In an eager
 * rebalance, the members are already waiting for the result. A cooperative one needs a second round, which the
 * new owner only learns of from its next heartbeat, a whole interval after the first round.
 */
function assignReleased(state: KafkaClusterState, ctx: Context, rules: GroupRules): Result {
  const isEager = ctx.params.rebalance === 'eager';
  const secondRoundUs = isEager ? 0 : getHeartbeatIntervalUs(ctx.params);
  const isReleased = ({ owner }: TopicPartitionState) =>
    owner === null ||
    (owner.revokedInVersion !== undefined &&
      (!rules.waitsForRevocation || (owner.releasedAtUs ?? Infinity) + secondRoundUs <= ctx.uptimeUs));
  const isRevoking = (partition: TopicPartitionState) =>
    partition.owner?.revokedInVersion !== undefined && !isReleased(partition);
  const isWaiting = state.partitions.some(isRevoking);
  if (isWaiting && isEager) return [state];
  const assignmentVersion = state.assignmentVersion + 1;
  const effects: Effect[] = [];
  const waitingMembers = new Set<string>();
  const partitions = state.partitions.map((old, partition) => {
    const { targetOwner: member } = old;
    if (member === undefined || !isReleased(old)) return old;
    if (old.owner) waitingMembers.add(member);
    const isResetToLatest = !old.hasCommit && ctx.params.offsetReset === 'latest';
    const ignoresCommit = !rules.resumesFromCommit && state.assignmentVersion > 1;
    const offset = isResetToLatest || ignoresCommit ? old.records.length : old.committedOffset;
    effects.push(
      logEvent(`assigns p${partition} to ${member} from offset ${offset}`, {
        eventType: 'assign',
        member,
        partition,
        offset,
        isResetToLatest,
      }),
    );
    return { ...old, committedOffset: offset, owner: { member, epoch: assignmentVersion } };
  });
  if (effects.length === 0) return [state];
  const next = { ...state, partitions, assignmentVersion };
  return [
    next,
    ...effects,
    ...Object.entries(state.members)
      .filter(([id]) => waitingMembers.has(id))
      .map(([id, { sessionNumber }]) => sendAssignment(next, id, sessionNumber)),
    setStateLabel(isWaiting ? 'rebalancing' : 'stable'),
  ];
}

function removeMember(state: KafkaClusterState, id: string): KafkaClusterState {
  const { [id]: _removed, ...members } = state.members;
  const partitions = state.partitions.map((old) =>
    old.owner?.member === id ? { ...old, owner: null } : old,
  );
  return {
    ...state,
    members,
    partitions,
    assignmentVersion: state.assignmentVersion + 1,
    needsRebalance: true,
  };
}

/** Appends the next record, as a producer outside the diagram would. */
function produce(state: KafkaClusterState, ctx: Context): Result {
  const { records, keys, interval, addPartitionAfter } = ctx.params;
  const sequence = sumBy(state.partitions, (partition) => partition.records.length);
  if (sequence >= records) return [state];
  const isGrowing = sequence > 0 && sequence === addPartitionAfter;
  const partitions = isGrowing ? [...state.partitions, EMPTY_PARTITION] : state.partitions;
  const key = `user:${(sequence % keys) + 1}`;
  const partition = choosePartition(key, partitions.length);
  const old = getElementOrThrow(partitions, partition);
  const record = { key, sequence, partition, offset: old.records.length };
  return [
    {
      ...state,
      partitions: partitions.with(partition, { ...old, records: [...old.records, record] }),
      // A heartbeat interval stands for the consumers' metadata refresh, which can take five minutes.
      discoveryAtUs: isGrowing ? ctx.uptimeUs + getHeartbeatIntervalUs(ctx.params) : state.discoveryAtUs,
    },
    ...(isGrowing ? [addTraceNote(`adds partition p${state.partitions.length} to the topic`)] : []),
    setTimer('produce', interval * US_PER_MS),
  ];
}

/** Creates the cluster, whose records and group state are replicated and so survive a crash. */
export function createClusterProtocol(
  rules: GroupRules,
): Protocol<
  KafkaClusterState,
  ConsumerGroupMessage,
  KafkaClusterTimer,
  ConsumerParams,
  'GroupHeartbeat' | 'Poll' | 'Commit'
> {
  return withDurableState({
    start: (ctx, disk): Result => [
      (disk as KafkaClusterState | undefined) ?? {
        // The group has read this topic before, so it has an offset for each of the original partitions.
        partitions: Array.from({ length: ctx.params.partitions }, () => ({
          ...EMPTY_PARTITION,
          hasCommit: true,
        })),
        members: {},
        assignmentVersion: 0,
        needsRebalance: false,
      },
      setStateLabel('stable'),
      setTimer('produce', 0),
      setTimer('coordinate', COORDINATE_INTERVAL_US),
    ],
    onMessage: {
      GroupHeartbeat(state, { session, version }, from, ctx) {
        const known = state.members[from];
        if (known && session < known.sessionNumber) return [state];
        const isJoining = known?.sessionNumber !== session;
        const current = isJoining && known ? removeMember(state, from) : state;
        const member = {
          sessionNumber: session,
          expiresAtUs: ctx.uptimeUs + ctx.params.sessionTimeout * US_PER_MS,
        };
        const next = {
          ...current,
          partitions: confirmRevocations(current, from, version, ctx),
          members: { ...current.members, [from]: member },
          needsRebalance: current.needsRebalance || isJoining,
        };
        return [
          next,
          ...(isJoining ? [addTraceNote(`adds ${from} to the group`)] : []),
          ...(version < next.assignmentVersion ? [sendAssignment(next, from, session)] : []),
        ];
      },
      // As in Kafka, reading is not fenced. Only commits are.
      Poll(state, { id, positions }, from, ctx) {
        const records = positions
          .map(({ partition, offset }) =>
            (state.partitions[partition]?.records ?? []).slice(offset, offset + ctx.params.maxPollRecords),
          )
          .find((batch) => batch.length > 0);
        return [state, send(from, records ? { type: 'Batch', id, records } : { type: 'EmptyBatch', id })];
      },
      Commit(state, { id, position: { partition, epoch, offset } }, from) {
        const old = state.partitions[partition];
        const isOwner = old?.owner?.epoch === epoch;
        if (!old || (!isOwner && rules.fencesCommits))
          return [
            state,
            logEvent(`rejects ${from}’s commit, because it no longer owns p${partition}`, {
              eventType: 'reject commit',
              member: from,
            }),
            send(from, { type: 'CommitFailed', id }),
          ];
        // TCP keeps one consumer's commits in order, but the simulated network doesn't.
        const committedOffset = isOwner ? Math.max(old.committedOffset, offset) : offset;
        return [
          {
            ...state,
            partitions: state.partitions.with(partition, { ...old, committedOffset, hasCommit: true }),
          },
          addTraceNote(`stores ${from}’s commit of offset ${offset} for p${partition}`),
          send(from, { type: 'Committed', id }),
        ];
      },
    },
    onTimer: {
      produce,
      coordinate(state, ctx) {
        const expired = Object.entries(state.members)
          .filter(([, { expiresAtUs }]) => rules.expiresSessions && expiresAtUs <= ctx.uptimeUs)
          .map(([id]) => id);
        const live = expired.reduce(removeMember, state);
        const isDue = live.needsRebalance || (live.discoveryAtUs ?? Infinity) <= ctx.uptimeUs;
        const [revoked, ...revocations] = isDue ? startRebalance(live, ctx) : [live];
        const [assigned, ...assignments] = assignReleased(revoked, ctx, rules);
        return [
          assigned,
          ...expired.map((member) =>
            logEvent(`removes ${member} after its session times out`, { eventType: 'expire', member }),
          ),
          ...revocations,
          ...assignments,
          setTimer('coordinate', COORDINATE_INTERVAL_US),
        ];
      },
    },
  });
}
