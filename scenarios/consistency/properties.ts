import type { CorrectnessProperty, LiveSimulationState } from '@quorum/sim';
import { type ConsistencyModel, createHistoryConsistencyMonitor, FaultFreePeriodTracker } from '@quorum/sim';
import type { LazyReplicaState } from './lazy-replica.ts';
import type { MajorityReplicaState } from './majority-replica.ts';
import { type ConsistencyModelName, type ConsistencyParams, GUARANTEES_BY_LEVEL } from './params.ts';
import { formatStoreContents } from './protocol.ts';
import type { ConsistencyStates } from './roles.ts';
import type { SequencedReplicaState } from './sequenced-replica.ts';

type ConsistencyReplicaState = MajorityReplicaState | SequencedReplicaState | LazyReplicaState;

function formatReplicaContents(state: ConsistencyReplicaState): string {
  if (state.kind !== 'ordered') return formatStoreContents(state.disk.store);
  return formatStoreContents(Object.fromEntries(state.log.map(({ key, value }) => [key, { value }])));
}

/** A history with more operations than this is checked only once, at the end of the run. */
const MAX_INCREMENTAL_OPS = 60;

/**
 * Creates the property for one consistency model. It is checked in every run, whatever the store guarantees.
 */
const createModelProperty = (
  name: ConsistencyModelName,
  consistency: ConsistencyModel,
  description: string,
): CorrectnessProperty<ConsistencyParams, ConsistencyStates> => ({
  kind: 'always',
  description,
  exemptions: [
    {
      applies: (params) => !GUARANTEES_BY_LEVEL[params.level].includes(name),
      reason: 'The store’s consistency level does not include this model.',
    },
  ],
  monitor: () => createHistoryConsistencyMonitor('map', consistency, undefined, MAX_INCREMENTAL_OPS),
});

const converged: CorrectnessProperty<ConsistencyParams, ConsistencyStates> = {
  kind: 'eventually',
  description: 'After writes and faults stop, all replicas have the same data (Vogels 2009).',
  exemptions: [
    {
      applies: (params) => params.level === 'linearizable',
      reason: 'A majority store keeps reads fresh, but it does not bring every replica up to date.',
    },
  ],
  monitor(params) {
    const stablePeriod = new FaultFreePeriodTracker();
    let lastPutAt = 0;
    let wasChecked = false;
    return {
      eventKinds: ['fault', 'invoke'],
      event(event) {
        stablePeriod.observe(event);
        if (event.kind === 'invoke' && event.f === 'put') lastPutAt = event.at;
        return undefined;
      },
      wasChecked: () => wasChecked,
      end(world) {
        // A write is sent after the lag, or at the latest by the second retransmission, and then takes a few
        // network delays.
        const requiredUs = (2 * params.sync + 12 * params.latency.mean + 4 * params.lag.mean) * 1000;
        const since = stablePeriod.getStableSinceUs(world);
        if (since === undefined || world.now - Math.max(since, lastPutAt) < requiredUs) return undefined;
        wasChecked = true;
        const replicas = listReplicaContents(world);
        const first = replicas[0];
        const other = replicas.find((c) => c.contents !== first?.contents);
        return first && other
          ? `${first.id} has ${first.contents || 'no data'} but ${other.id} has ${other.contents || 'no data'}, ${Math.round((world.now - lastPutAt) / 1000)} ms after the last write`
          : undefined;
      },
    };
  },
};

export const listReplicaContents = (world: LiveSimulationState<ConsistencyStates>) =>
  world
    .listStates('majority', 'ordered', 'mailed')
    .map(({ id, state }) => ({ id, contents: formatReplicaContents(state) }));

const replicasDiverge: CorrectnessProperty<ConsistencyParams, ConsistencyStates> = {
  kind: 'sometimes',
  description: 'Two replicas have different data at the same time.',
  monitor: () => ({
    changed: (_change, world) => {
      const replicas = listReplicaContents(world);
      return replicas.some((c) => c.contents !== replicas[0]?.contents) ? 'the replicas differ' : undefined;
    },
  }),
};

const sessionWaits: CorrectnessProperty<ConsistencyParams, ConsistencyStates> = {
  kind: 'sometimes',
  description: 'A request waits until its replica has caught up with the session.',
  monitor: () => ({
    changed: ({ role, node, after }) =>
      after &&
      ((role === 'ordered' && after.blockedGets.length > 0) ||
        (role === 'mailed' && after.blockedRequests.length > 0))
        ? `${node} blocks a client’s request`
        : undefined,
  }),
};

/**
 * The models are listed from weakest to strongest, because the weakest violated model is the most
 * informative.
 */
export const consistencyProperties = {
  'monotonic reads': createModelProperty(
    'monotonic reads',
    'monotonic-reads',
    'A client never reads an older value than one it has already read (Terry et al. 1994).',
  ),
  'read-your-writes': createModelProperty(
    'read-your-writes',
    'read-your-writes',
    'A client’s reads always reflect its own earlier writes (Terry et al. 1994).',
  ),
  'monotonic writes': createModelProperty(
    'monotonic writes',
    'monotonic-writes',
    'Any reader that sees a client’s write also sees that client’s earlier writes (Terry et al. 1994).',
  ),
  'writes-follow-reads': createModelProperty(
    'writes-follow-reads',
    'writes-follow-reads',
    'Any reader that sees a write also sees everything the writer had read before it (Terry et al. 1994).',
  ),
  'causal consistency': createModelProperty(
    'causal consistency',
    'causal',
    'A write is visible only after the writes it depends on. Concurrent writes may appear in any order (Ahamad et al. 1995).',
  ),
  'sequential consistency': createModelProperty(
    'sequential consistency',
    'sequential',
    'All operations fit one total order that preserves each client’s own order, but not necessarily real time (Lamport 1979).',
  ),
  linearizable: createModelProperty(
    'linearizable',
    'linearizable',
    'All operations fit one total order in which each takes effect between its request and its response (Herlihy & Wing 1990).',
  ),
  convergence: converged,
  'replicas diverge temporarily': replicasDiverge,
  'a read waits for replication': sessionWaits,
} satisfies Record<string, CorrectnessProperty<ConsistencyParams, ConsistencyStates>>;
