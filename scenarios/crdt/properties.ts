import type {
  CorrectnessProperty,
  LiveSimulationState,
  PropertyMonitor,
  PureMonitorReducer,
} from '@quorum/sim';
import { FaultFreePeriodTracker } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { CRDT_DEFINITIONS } from './data-types.ts';
import type { CrdtParams } from './params.ts';
import type { CrdtReplicaState } from './protocol.ts';
import type { CrdtStates } from './roles.ts';
import {
  type CrdtUpdateRegistry,
  computeExpectedCrdtValue,
  findAddsSurvivingConcurrentRemoves,
  findConcurrentOverwrite,
} from './spec.ts';
/**
 * Adds a replica's new local update, if any, to the registry, along with the updates that it had seen before.
 */
export function withNewLocalUpdate(
  registry: CrdtUpdateRegistry,
  before: CrdtReplicaState | undefined,
  after: CrdtReplicaState,
): CrdtUpdateRegistry {
  const { lastLocalUpdate } = after;
  if (
    !lastLocalUpdate ||
    registry[lastLocalUpdate.operationId] ||
    before?.lastLocalUpdate === lastLocalUpdate
  )
    return registry;
  return {
    ...registry,
    [lastLocalUpdate.operationId]: { ...lastLocalUpdate, observedOps: before?.appliedUpdateIds ?? [] },
  };
}

interface ConvergenceObservations {
  readonly registry: CrdtUpdateRegistry;
  /**
   * Each replica's observable state and the ids of the updates it has seen, both serialized for comparison.
   */
  readonly replicas: Readonly<
    Record<string, { readonly updateIds: string; readonly observableState: string }>
  >;
}

/** Builds a property fold that checks each replica change against all updates made so far. */
function foldOverUpdates(
  findViolation: (
    node: string,
    state: CrdtReplicaState,
    observations: ConvergenceObservations,
  ) => string | undefined,
  params: CrdtParams,
): PureMonitorReducer<ConvergenceObservations, CrdtStates> {
  return {
    start: { registry: {}, replicas: {} },
    changed(observations, { role, node, before, after }) {
      if (role !== 'replica' || !after) {
        if (!observations.replicas[node]) return observations;
        const { [node]: _crashed, ...replicas } = observations.replicas;
        return { ...observations, replicas };
      }
      if (before?.data === after.data && before.appliedUpdateIds === after.appliedUpdateIds)
        return observations;
      const next: ConvergenceObservations = {
        registry: withNewLocalUpdate(observations.registry, before, after),
        replicas: {
          ...observations.replicas,
          [node]: {
            updateIds: after.appliedUpdateIds.join(' '),
            observableState: JSON.stringify(CRDT_DEFINITIONS[params.type].observableState(after.data)),
          },
        },
      };
      return findViolation(node, after, next) ?? next;
    },
  };
}

const strongEventualConsistency: CorrectnessProperty<CrdtParams, CrdtStates> = {
  kind: 'always',
  testedBy: ['updates'],
  description: 'Replicas that have received the same updates have the same state (Shapiro et al., SSS 2011).',
  fold: (params) =>
    foldOverUpdates((node, state, { replicas }) => {
      const local = requireDefined(replicas[node], `the state of ${node}`);
      for (const [other, remote] of Object.entries(replicas))
        if (
          other !== node &&
          remote.updateIds === local.updateIds &&
          remote.observableState !== local.observableState
        )
          return `${node} and ${other} have received the same ${state.appliedUpdateIds.length} updates, but ${node} has ${CRDT_DEFINITIONS[params.type].value(state.data)} and ${other} has a different state`;
      return undefined;
    }, params),
};

const matchesSpecification: CorrectnessProperty<CrdtParams, CrdtStates> = {
  kind: 'always',
  testedBy: ['updates'],
  description:
    'A replica’s value matches the updates it has received. A counter is their sum, a set contains every add that no remove observed, and a register has the write with the highest (timestamp, replica ID).',
  fold: (params) =>
    foldOverUpdates((node, state, { registry }) => {
      const value = CRDT_DEFINITIONS[params.type].value(state.data);
      const expected = computeExpectedCrdtValue(params.type, state.appliedUpdateIds, registry);
      return value === expected
        ? undefined
        : `${node} has the value ${value} after ${state.appliedUpdateIds.length} updates, but the correct value is ${expected}`;
    }, params),
};

const nothingInvented: CorrectnessProperty<CrdtParams, CrdtStates> = {
  kind: 'always',
  testedBy: ['updates'],
  description:
    'A counter never exceeds the sum of all increments, and a set or register never contains a value that was not written.',
  fold: (params) =>
    foldOverUpdates((node, state, { registry }) => {
      const value = CRDT_DEFINITIONS[params.type].value(state.data);
      const updates = Object.values(registry);
      if (params.type === 'or-set') {
        const inventedElement = value
          .slice(1, -1)
          .split(' ')
          .find((e) => e !== '' && !updates.some((u) => u.f === 'add' && u.arg === e));
        return inventedElement && `${node} contains ${inventedElement}, which was never added`;
      }
      if (params.type === 'lww-register')
        return value === 'nothing' || updates.some((u) => u.arg === value)
          ? undefined
          : `${node} has the value ${value}, which was never written`;
      const totalIncrements = sumBy(updates, (u) => (u.f === 'inc' ? Number(u.arg) : 0));
      return Number(value) > totalIncrements
        ? `${node} has the value ${value}, but all increments add up to only ${totalIncrements}`
        : undefined;
    }, params),
};

const neverBelowZero: CorrectnessProperty<CrdtParams, CrdtStates> = {
  kind: 'always',
  testedBy: ['updates'],
  description:
    'The counter never goes negative. Each replica checks this locally, but a global invariant cannot be enforced without coordination.',
  isChecked: (params) => params.type === 'pn-counter' && params.floor,
  exemptions: [{ reason: 'Replicas that do not coordinate can each spend the same last units.' }],
  fold: (params) =>
    foldOverUpdates((node, state) => {
      const value = Number(CRDT_DEFINITIONS[params.type].value(state.data));
      return value < 0 ? `${node} drops to ${value} after merging the other replicas’ decrements` : undefined;
    }, params),
};

const nothingDropped: CorrectnessProperty<CrdtParams, CrdtStates> = {
  kind: 'always',
  testedBy: ['updates'],
  description:
    'No write is overwritten by a concurrent write. Last write wins does not guarantee this, because it keeps only one of them.',
  isChecked: (params) => params.type === 'lww-register',
  exemptions: [{ reason: 'Last write wins keeps only one of two concurrent writes.' }],
  fold: () => ({
    start: {},
    changed(registry: CrdtUpdateRegistry, { role, node, before, after }) {
      if (role !== 'replica' || !after) return registry;
      const lost = findOverwrittenConcurrentWrite(registry, before, after);
      return lost
        ? `${node} discards ${lost[0].arg} in favor of the concurrent write ${lost[1].arg}`
        : withNewLocalUpdate(registry, before, after);
    },
  }),
};

/**
 * If this state change replaced a register write with a concurrent one, returns both as `[loser, winner]`.
 */
export function findOverwrittenConcurrentWrite(
  registry: CrdtUpdateRegistry,
  before: CrdtReplicaState | undefined,
  after: CrdtReplicaState,
) {
  if (!before || !('latest' in before.data) || !('latest' in after.data)) return undefined;
  return findConcurrentOverwrite(registry, before.data, after.data);
}

/** Returns whether all replicas are up, have seen the same updates, and have the same observable state. */
export function haveCrdtReplicasConverged(
  world: LiveSimulationState<CrdtStates>,
  params: CrdtParams,
): boolean {
  const fingerprints = world.actors.flatMap(({ id, role }) => {
    if (role !== 'replica') return [];
    const state = world.getState(role, id);
    return state
      ? [
          `${state.appliedUpdateIds.join(' ')} ${JSON.stringify(CRDT_DEFINITIONS[params.type].observableState(state.data))}`,
        ]
      : [id];
  });
  return fingerprints.every((text) => text === fingerprints[0]);
}

const converged: CorrectnessProperty<CrdtParams, CrdtStates> = {
  kind: 'eventually',
  description: 'After updates and faults stop, all replicas receive every update and have the same state.',
  monitor(params) {
    const stablePeriod = new FaultFreePeriodTracker(params.loss > 0);
    let lastOperationAt = 0;
    let wasChecked = false;
    return {
      eventKinds: ['fault', 'invoke', 'return'],
      event(event) {
        stablePeriod.observe(event);
        if (event.kind !== 'fault') lastOperationAt = event.at;
        return undefined;
      },
      wasChecked: () => wasChecked,
      end(world) {
        // One round reaches every other replica, and a message in flight is allowed ten mean delays.
        const roundMs = 1.5 * params.gossip * (params.nodes - 1);
        const requiredUs = (roundMs + 10 * params.latency.mean) * 1000;
        const since = stablePeriod.getStableSinceUs(world);
        if (since === undefined || world.now - Math.max(since, lastOperationAt) < requiredUs)
          return undefined;
        wasChecked = true;
        if (haveCrdtReplicasConverged(world, params)) return undefined;
        const descriptions = world
          .listStates('replica')
          .map(({ id, state }) => `${id} has ${CRDT_DEFINITIONS[params.type].value(state.data)}`);
        return `the replicas still differ ${Math.round((world.now - Math.max(since, lastOperationAt)) / 1000)} ms after the last update or fault: ${descriptions.join(', ')}`;
      },
    };
  },
};

/** Creates a monitor that collects all updates and checks them once, at the end of the run. */
const createEndOfRunMonitor = (
  findViolation: (registry: CrdtUpdateRegistry) => string | undefined,
): PropertyMonitor<CrdtStates> => {
  let registry: CrdtUpdateRegistry = {};
  return {
    changed({ role, before, after }) {
      if (role === 'replica' && after) registry = withNewLocalUpdate(registry, before, after);
      return undefined;
    },
    end: () => findViolation(registry),
  };
};

const addWins: CorrectnessProperty<CrdtParams, CrdtStates> = {
  kind: 'sometimes',
  description: 'An add survives a concurrent remove.',
  isChecked: (params) => params.type === 'or-set',
  monitor: () =>
    createEndOfRunMonitor(
      (registry) => findAddsSurvivingConcurrentRemoves(registry)[0] && 'an add survived a concurrent remove',
    ),
};

const tombstoneCollected: CorrectnessProperty<CrdtParams, CrdtStates> = {
  kind: 'sometimes',
  description: 'A tombstone is garbage-collected after every replica has received it.',
  isChecked: (params) => params.type === 'or-set' && params.collect,
  monitor: () => ({
    changed: ({ role, node, before, after }) =>
      role === 'replica' && before && after && countTombstones(after) < countTombstones(before)
        ? `${node} garbage-collects tombstones`
        : undefined,
  }),
};

const countTombstones = (state: CrdtReplicaState) =>
  'gone' in state.data ? Object.keys(state.data.gone).length : 0;

export const crdtProperties = {
  'strong eventual consistency': strongEventualConsistency,
  'correct merged value': matchesSpecification,
  'no spurious updates': nothingInvented,
  'non-negative counter': neverBelowZero,
  'no lost writes': nothingDropped,
  convergence: converged,
  'an add survives a concurrent remove': addWins,
  'a tombstone is garbage-collected': tombstoneCollected,
};
