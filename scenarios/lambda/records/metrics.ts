import type { MetricDefinition, MetricsCollector } from '../../../src/sim/scenario.ts';
import type { EventSourceMappingStates } from './roles.ts';

export const eventSourceMappingMetrics: Readonly<Record<string, MetricDefinition>> = {
  records: { unit: 'records', description: 'records written to the stream' },
  behind: { unit: 'records', description: 'records not yet processed or discarded' },
  bad_shard_age_s: {
    title: 'iterator age of the blocked shard',
    unit: 's',
    description: 'peak iterator age of the shard with the poison record',
  },
  other_shards_age_s: {
    title: 'iterator age of other shards',
    unit: 's',
    description: 'peak iterator age of the other shards',
  },
  discarded: {
    title: 'records discarded',
    unit: 'records',
    description:
      'discarded records reported to the on-failure destination (SQS and SNS get only batch metadata; S3 gets the full invocation record)',
  },
};

export function createStreamLambdaMetricsCollector(): MetricsCollector<EventSourceMappingStates> {
  const ages = new Map<string, number>();
  return {
    event(e) {
      if (e.kind === 'sample' && e.series.startsWith('age '))
        ages.set(e.series, Math.max(ages.get(e.series) ?? 0, e.value));
      return undefined;
    },
    end(world) {
      const shards = world.listStates('shard').map(({ state }) => state);
      const others = [...ages].filter(([name]) => name !== 'age shard1').map(([, age]) => age);
      return {
        records: shards.reduce((n, s) => n + s.arrivalTimesUs.length, 0),
        behind: shards.reduce((n, s) => n + s.arrivalTimesUs.length - s.checkpoint, 0),
        bad_shard_age_s: ages.get('age shard1') ?? 0,
        other_shards_age_s: Math.max(0, ...others),
        discarded: world.getState('dlq')?.items.length ?? 0,
      };
    },
  };
}
