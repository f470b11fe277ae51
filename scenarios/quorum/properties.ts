import type {
  CorrectnessProperty,
  Exemption,
  LiveSimulationState,
  PlannedFault,
  PureMonitorReducer,
} from '@quorum/sim';
import { createHistoryConsistencyMonitor, FaultFreePeriodTracker } from '@quorum/sim';
import { formatUsAsMs, requireDefined } from '@quorum/util';
import { QuorumStaleReadTracker } from './history.ts';
import { doQuorumsOverlap, doWriteStampsFollowRealTime, type QuorumParams } from './params.ts';
import {
  findNewestQuorumVersion,
  formatQuorumKeyValue,
  isNewerQuorumVersion,
  type QuorumVersionedValue,
} from './protocol.ts';
import type { QuorumReplicaState } from './replica.ts';
import type { QuorumStates } from './roles.ts';

/**
 * The versions that each node stores. A crashed node keeps its entry, because a crash does not wipe its disk.
 */
type VersionsByNode = Readonly<Record<string, readonly QuorumVersionedValue[]>>;
const listStoredVersions = (state: QuorumReplicaState): readonly QuorumVersionedValue[] => [
  state.disk.version,
  ...state.disk.hints.map((h) => h.version),
];

const disjointQuorums: Exemption<QuorumParams> = {
  applies: (params) => !doQuorumsOverlap(params),
  reason: 'With R + W ≤ N, a read can miss every replica that has the latest write.',
};

const sloppyQuorums: Exemption<QuorumParams> = {
  applies: (params) => params.sloppy,
  reason: 'A sloppy quorum can store a write on nodes that a read never asks.',
};

const unorderedVersions: Exemption<QuorumParams> = {
  applies: (params) => !doWriteStampsFollowRealTime(params),
  reason:
    'Unless a writer first learns the latest version from an overlapping quorum, its write can lose to an earlier one.',
};

const freshReads: CorrectnessProperty<QuorumParams, QuorumStates> = {
  kind: 'always',
  description:
    'A read returns the last write committed before it started, or a later one. This relies on the quorums overlapping (R + W > N).',
  exemptions: [disjointQuorums, sloppyQuorums, unorderedVersions],
  monitor() {
    const history = new QuorumStaleReadTracker();
    return {
      eventKinds: ['invoke', 'return'],
      event(event) {
        const operation = history.observe(event);
        if (operation?.missedValue === undefined) return undefined;
        const committedAt = requireDefined(
          history.getCommitTime(operation.missedValue),
          'the commit time of the missed write',
        );
        const delayUs = operation.invokedAtUs - committedAt;
        return `${operation.process} reads x=${operation.value} at ${formatUsAsMs(operation.returnedAtUs)}, ${delayUs < 500 ? 'right' : formatUsAsMs(delayUs)} after x=${operation.missedValue} was committed`;
      },
    };
  },
};

const writeQuorumBeforeAck: CorrectnessProperty<QuorumParams, QuorumStates> = {
  kind: 'always',
  description: 'When a write is acknowledged, W nodes have it or a version with a later timestamp.',
  fold: (params): PureMonitorReducer<{ readonly stored: VersionsByNode }, QuorumStates> => ({
    start: { stored: {} },
    changed(tracked, { role, node, before, after }) {
      if (role !== 'client' && after)
        return { stored: { ...tracked.stored, [node]: listStoredVersions(after) } };
      if (role !== 'client' || !after || !before) return tracked;
      const version = after.committedVersions[before.committedVersions.length];
      if (version === undefined) return tracked;
      const holders = Object.values(tracked.stored).filter((versions) =>
        versions.some((v) => !isNewerQuorumVersion(version, v)),
      );
      if (holders.length >= params.w) return tracked;
      return `${node} committed ${formatQuorumKeyValue(version)} when only ${holders.length} of the required ${params.w} nodes had it`;
    },
  }),
};

interface DurabilityTracking {
  readonly storedVersions: VersionsByNode;
  /** For each write that has started, the values that were committed before it began. */
  readonly valuesCommittedBeforeWrite: Readonly<Record<number, readonly number[]>>;
  readonly committedValues: readonly number[];
}

const noAcknowledgedWriteLost: CorrectnessProperty<QuorumParams, QuorumStates> = {
  kind: 'always',
  description:
    'Every acknowledged write is stored on some node, unless a concurrent or later write replaced it.',
  exemptions: [unorderedVersions],
  fold: (): PureMonitorReducer<DurabilityTracking, QuorumStates> => ({
    start: { storedVersions: {}, valuesCommittedBeforeWrite: {}, committedValues: [] },
    changed(tracked, { role, node, before, after }) {
      let next = tracked;
      if (role !== 'client' && after)
        next = {
          ...tracked,
          storedVersions: { ...tracked.storedVersions, [node]: listStoredVersions(after) },
        };
      else if (role === 'client' && after) {
        const op = after.activeOperation;
        if (op?.f === 'write' && tracked.valuesCommittedBeforeWrite[op.value] === undefined)
          next = {
            ...next,
            valuesCommittedBeforeWrite: {
              ...next.valuesCommittedBeforeWrite,
              [op.value]: next.committedValues,
            },
          };
        const knownCount = before?.committedVersions.length ?? 0;
        const newlyCommitted = after.committedVersions.slice(knownCount).map((v) => v.value);
        if (newlyCommitted.length > 0)
          next = { ...next, committedValues: [...next.committedValues, ...newlyCommitted] };
      }
      if (next === tracked) return tracked;
      const storedVersions = Object.values(next.storedVersions).flat();
      const lost = next.committedValues.find(
        (value) =>
          !storedVersions.some(
            (v) =>
              v.value === value ||
              (v.value !== 0 && !next.valuesCommittedBeforeWrite[value]?.includes(v.value)),
          ),
      );
      if (lost === undefined) return next;
      const survivor = findNewestQuorumVersion(storedVersions);
      return `x=${lost} was acknowledged, but no node has it; ${survivor.value === 0 ? `the replicas still have the initial value ${formatQuorumKeyValue(survivor)}` : `${formatQuorumKeyValue(survivor)} was committed earlier but has a later timestamp`}`;
    },
  }),
};

const replicasAreMonotonic: CorrectnessProperty<QuorumParams, QuorumStates> = {
  kind: 'always',
  description: 'A replica never replaces a version with an older one.',
  fold: (): PureMonitorReducer<null, QuorumStates> => ({
    start: null,
    changed(unchanged, { role, node, before, after }) {
      if (role === 'client' || !before || !after) return unchanged;
      const [previous, current] = [before.disk.version, after.disk.version];
      return isNewerQuorumVersion(previous, current)
        ? `${node} reverted from ${formatQuorumKeyValue(previous)} to ${formatQuorumKeyValue(current)}`
        : unchanged;
    },
  }),
};

export const listHomeReplicaIds = (world: LiveSimulationState<QuorumStates>) =>
  world.actors.filter((a) => a.role === 'replica').map((a) => a.id);

const hasFallbackNode = (ids: readonly string[]) => ids.some((id) => id.startsWith('s'));

/** Returns whether a fault can keep a client's write from reaching a fallback node. */
const canLoseHint = ({ fault, nodes = [], groups = [] }: PlannedFault) =>
  fault === 'loss' ||
  fault === 'cut' ||
  (fault === 'crash' && hasFallbackNode(nodes)) ||
  groups.some((group) => hasFallbackNode(group) && !group.some((id) => id.startsWith('c')));

const converged: CorrectnessProperty<QuorumParams, QuorumStates> = {
  kind: 'eventually',
  description:
    'All replicas eventually have the same version. This is guaranteed only with hinted handoff, or with read repair after a read.',
  exemptions: [
    {
      applies: (params) => !params.readRepair && params.handoff === 0,
      reason:
        'Without read repair or hinted handoff, nothing in this store brings a write to a replica that missed it.',
    },
    {
      applies: (params, faults) => !params.readRepair && faults.some(canLoseHint),
      reason:
        'Hinted handoff is best effort, so without read repair, a replica stays behind if its hint is never stored.',
    },
  ],
  monitor(params) {
    const stablePeriod = new FaultFreePeriodTracker();
    let lastReadAt = -1;
    let wasChecked = false;
    return {
      eventKinds: ['fault', 'invoke'],
      event(event) {
        stablePeriod.observe(event);
        if (event.kind === 'invoke' && event.f === 'read') lastReadAt = event.at;
        return undefined;
      },
      wasChecked: () => wasChecked,
      end(world) {
        const replicas = world
          .listStates('replica')
          .map(({ id, state }) => ({ id, version: state.disk.version }));
        const newestVersion = findNewestQuorumVersion(replicas.map((h) => h.version));
        const stale = replicas.find((h) => isNewerQuorumVersion(newestVersion, h.version));
        // A replica that is down can't be compared with the others.
        wasChecked = !stale && world.actors.every(({ id, role }) => role !== 'replica' || world.isUp(id));
        if (!stale) return undefined;
        const since = stablePeriod.getStableSinceUs(world);
        const shouldBeRepaired =
          since !== undefined &&
          (params.handoff > 0 ? world.now - since > 3000 * params.handoff : lastReadAt > since);
        if ((params.readRepair || params.handoff > 0) && !shouldBeRepaired) return undefined;
        return `${stale.id} still has ${formatQuorumKeyValue(stale.version)}, but the latest version is ${formatQuorumKeyValue(newestVersion)}`;
      },
    };
  },
};

const linearizable: CorrectnessProperty<QuorumParams, QuorumStates> = {
  kind: 'always',
  description:
    'All operations fit one total order in which each takes effect between its request and its response. R + W > N alone does not guarantee this.',
  exemptions: [
    disjointQuorums,
    sloppyQuorums,
    unorderedVersions,
    {
      applies: (params) => !params.writeBack,
      reason:
        'Unless a reader writes back what it read, one read can see a write in progress and a later read can miss it.',
    },
  ],
  monitor: () => createHistoryConsistencyMonitor('register', 'linearizable', undefined, 60),
};

const staleReadOccurs: CorrectnessProperty<QuorumParams, QuorumStates> = {
  kind: 'sometimes',
  description: 'A read is served by replicas that have not received the latest committed write.',
  monitor: () => {
    const history = new QuorumStaleReadTracker();
    return {
      eventKinds: ['invoke', 'return'],
      event: (event) => (history.observe(event)?.missedValue === undefined ? undefined : 'a stale read'),
    };
  },
};

const uncommittedWriteIsRead: CorrectnessProperty<QuorumParams, QuorumStates> = {
  kind: 'sometimes',
  description: 'A read returns a write that has not committed yet.',
  monitor: () => {
    const history = new QuorumStaleReadTracker();
    return {
      eventKinds: ['invoke', 'return'],
      event(event) {
        const operation = history.observe(event);
        const isDirtyRead =
          operation?.operationName === 'read' &&
          operation.value !== 0 &&
          history.getCommitTime(operation.value) === undefined;
        return isDirtyRead ? 'an uncommitted write is read' : undefined;
      },
    };
  },
};

const hintIsStored: CorrectnessProperty<QuorumParams, QuorumStates> = {
  kind: 'sometimes',
  description: 'A fallback node stores a hint.',
  monitor: () => ({
    changed: ({ role, node, after }) =>
      role !== 'client' && after && after.disk.hints.length > 0 ? `${node} stores a hint` : undefined,
  }),
};

export const quorumProperties = {
  'no stale reads': freshReads,
  'write quorum before ack': writeQuorumBeforeAck,
  'no lost writes': noAcknowledgedWriteLost,
  'monotonic replica versions': replicasAreMonotonic,
  linearizable,
  convergence: converged,
  'a stale read': staleReadOccurs,
  'an uncommitted write is read': uncommittedWriteIsRead,
  'a hint is stored': hintIsStored,
} satisfies Record<string, CorrectnessProperty<QuorumParams, QuorumStates>>;
