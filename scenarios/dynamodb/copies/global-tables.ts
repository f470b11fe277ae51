import type {
  CorrectnessProperty,
  LiveSimulationState,
  MetricDefinitions,
  PlannedFault,
  UnknownStates,
} from '@quorum/sim';
import { choiceParam, distributionParam, type ParamValues, pickRoundRobin } from '@quorum/sim';
import { createDynamoDbAppProtocol, createPlannedDynamoDbOperation } from './app.ts';
import {
  appLatencyMetrics,
  conflictCountMetric,
  staleReadMetrics,
  unsuccessfulOperationMetrics,
} from './metrics.ts';
import { sharedDynamoDbReplicationParams } from './params.ts';
import { AcknowledgedPutTracker, createReadConsistencyMonitor } from './properties.ts';

/** The parameters that eventually consistent and strongly consistent global tables share. */

export const globalTableParams = {
  ...sharedDynamoDbReplicationParams,
  globalMode: choiceParam({
    description: 'multi-Region eventual consistency (mrec) or strong consistency (mrsc), for copies=regions',
    choices: ['mrec', 'mrsc'],
    default: 'mrec',
  }),
  regionDelay: distributionParam({
    description: 'one-way latency between Regions, for copies=regions',
    default: 'uniform:18:34',
    max: 60_000,
  }),
} as const;

export type GlobalTableParams = ParamValues<typeof globalTableParams>;

/**
 * A strongly consistent global table spans exactly three Regions. This is one of the supported combinations.
 */
export const GLOBAL_TABLE_REGIONS = ['virginia', 'ohio', 'oregon'];

/** Parameter values in ms that suit the longer delays between Regions. */
export const CROSS_REGION_TIMINGS = {
  think: 'uniform:70:170',
  clientTimeout: 260,
  copiesMs: 2400,
  settle: 1300,
} as const;

export const oregonPartitionAndHealFaults: readonly PlannedFault[] = [
  {
    at: 260,
    fault: 'partition',
    groups: [
      ['oregon', 'app3'],
      ['@rest', 'app1', 'app2'],
    ],
  },
  { at: 780, fault: 'heal' },
];

/** Each application alternately writes and reads the same item in its own Region. */
export const regionalAppProtocol = createDynamoDbAppProtocol<GlobalTableParams>({
  planNext: (_ctx, startedCount, op) =>
    startedCount % 2 === 0
      ? createPlannedDynamoDbOperation('put', 'x', op)
      : createPlannedDynamoDbOperation('get', 'x'),
  chooseServers(ctx, _routing, appIndex) {
    const regions = [...ctx.nodesWithRole('region'), ...ctx.nodesWithRole('strong')];
    return [pickRoundRobin(regions, appIndex)];
  },
});

export const strongReadsSeeRegionWritesProperty: CorrectnessProperty<unknown> = {
  kind: 'always',
  description:
    'A strongly consistent read returns the application’s own last write in that Region, or a later one.',
  monitor: () => createReadConsistencyMonitor('get', 'read-your-writes'),
};

/** Returns the acknowledged puts whose IDs are not in `survivingOps`. */
export function findLostWrites(puts: AcknowledgedPutTracker, survivingOps: readonly number[]) {
  const surviving = new Set(survivingOps);
  return [...puts.acknowledged].filter(([op]) => !surviving.has(op));
}

/** `listSurvivingWrites` returns the writes that some Region stores or had seen before it overwrote them. */
export const createNoLostWriteProperty = <S extends UnknownStates>(
  listSurvivingWrites: (world: LiveSimulationState<S>) => readonly number[],
): CorrectnessProperty<unknown, S> => ({
  kind: 'always',
  description: 'Every acknowledged write either survives or is replaced by a write that had seen it.',
  monitor() {
    const puts = new AcknowledgedPutTracker();
    return {
      eventKinds: ['invoke', 'return'],
      event(event) {
        puts.observe(event);
        return undefined;
      },
      end(world) {
        // A Region that is down may have writes that the others lack, so nothing counts as lost until it is
        // back.
        if (world.actors.some((a) => !world.isUp(a.id))) return undefined;
        const [first, ...more] = findLostWrites(puts, listSurvivingWrites(world));
        return (
          first &&
          `${first[1].process}’s write of ${first[0]} was acknowledged and then overwritten by a concurrent write${more.length > 0 ? `, and ${more.length} more ${more.length === 1 ? 'was' : 'were'} lost the same way` : ''}`
        );
      },
    };
  },
});

/** Tracks which Regions have stored each write. */
export class RegionsByWriteTracker {
  readonly #regionsByOp = new Map<number, Set<string>>();

  recordStored(ops: readonly number[], region: string): void {
    for (const op of ops) this.#regionsByOp.set(op, (this.#regionsByOp.get(op) ?? new Set()).add(region));
  }
  getRegions(op: number): readonly string[] {
    return [...(this.#regionsByOp.get(op) ?? [])];
  }
}

export const globalTableMetrics = {
  ...appLatencyMetrics,
  ...staleReadMetrics,
  replication_lag_ms: {
    title: 'mean replication lag',
    unit: 'ms',
    description: 'mean time for a write, or a later one, to reach every Region',
  },
  replication_lag_max_ms: {
    unit: 'ms',
    description: 'maximum time for a write, or a later one, to reach every Region',
  },
  conflicts: conflictCountMetric,
  lost_updates: {
    title: 'acknowledged writes lost',
    unit: 'writes',
    description: 'acknowledged writes that a concurrent write overwrote',
  },
  newer_lost: {
    unit: 'writes',
    description: 'acknowledged writes that lost to an older write, one that had completed before they began',
  },
  not_in_two_regions: {
    unit: 'writes',
    description: 'writes that were acknowledged while stored in only one Region',
  },
  ...unsuccessfulOperationMetrics,
} satisfies MetricDefinitions;

export const regionStateStyles = { Region: { tone: 'strong', legend: 'available', verb: 'has' } } as const;
