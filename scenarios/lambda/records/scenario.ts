import type { MetricDefinitions, MetricsCollector, RunMetrics, SimulationRun } from '@quorum/sim';
import { defineVariant } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import { validateAsyncOrStreamParams } from '../params.ts';
import { findFirstSpanInState } from '../state-span.ts';
import { type EventSourceMappingParams, eventSourceMappingParams } from './params.ts';
import { eventSourceMappingProperties } from './properties.ts';
import { type EventSourceMappingStates, eventSourceMappingRoles } from './roles.ts';
import {
  createShardPollerProtocol,
  createStreamLambdaProtocol,
  DEFAULT_SHARD_POLLER_RULES,
  DEFAULT_STREAM_LAMBDA_RULES,
} from './stream.ts';

const eventSourceMappingMetrics = {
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
} satisfies MetricDefinitions;

function createStreamLambdaMetricsCollector() {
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
        records: sumBy(shards, (s) => s.arrivalTimesUs.length),
        behind: shards.reduce((n, s) => n + s.arrivalTimesUs.length - s.checkpoint, 0),
        bad_shard_age_s: ages.get('age shard1') ?? 0,
        other_shards_age_s: Math.max(0, ...others),
        discarded: world.getState('dlq')?.items.length ?? 0,
      };
    },
  } satisfies MetricsCollector<EventSourceMappingStates>;
}

type EventSourceMappingMetrics = RunMetrics<
  typeof eventSourceMappingMetrics,
  typeof createStreamLambdaMetricsCollector
>;

function formatEventSourceMappingHeadline(
  run: SimulationRun<EventSourceMappingParams, EventSourceMappingMetrics>,
): string {
  const { metrics } = run;
  return metrics.discarded > 0
    ? `Poison record discarded after shard1 fell ${metrics.bad_shard_age_s.toFixed(0)} s behind`
    : `Iterator age reaches ${metrics.bad_shard_age_s.toFixed(0)} s on shard1 and ${metrics.other_shards_age_s.toFixed(0)} s on other shards`;
}

const findBlockedShardSpan = (run: SimulationRun<EventSourceMappingParams>) =>
  findFirstSpanInState(run, 'blocked', 'blocked');

/** A stream event source mapping, in which one record that always fails blocks its shard. */
export const eventSourceMappingVariant = defineVariant({
  selectedBy: { source: 'stream' },
  params: eventSourceMappingParams,
  validateParams(params) {
    if (params.provisioned > 0)
      return 'provisioned requires source=request or source=async. A stream keeps one environment busy per shard.';
    return validateAsyncOrStreamParams(params);
  },
  presets: {
    'stream-poison-pill': {
      title: 'A poison record blocks a shard',
      description:
        'Lambda keeps retrying the batch, so that shard falls behind while the others keep up. Try bisect=on streamRetries=3.',
      settings: {
        arrivals: 'poisson:6',
        duration: 'uniform:150:350',
        batchSize: 10,
        poison: 18,
        streamBackoff: 2000,
        simSeconds: 40,
      },
    },
  },
  roles: eventSourceMappingRoles,
  actors: (params) => [
    ...Array.from({ length: params.shards }, (_, i) => ({ id: `shard${i + 1}`, role: 'shard' })),
    { id: 'function', role: 'consumer' },
    ...(params.deadLetters ? [{ id: 'dlq', role: 'dlq' }] : []),
  ],
  durationMs: (params) => params.simSeconds * 1000,
  properties: eventSourceMappingProperties,
  mutants: {
    'skips-the-batch': {
      description: 'a failing batch is silently skipped',
      breaks: 'in-order processing without gaps',
      roles: {
        shard: createShardPollerProtocol({ ...DEFAULT_SHARD_POLLER_RULES, retriesFailedBatches: false }),
      },
      preset: 'stream-poison-pill',
    },
    'shards-share-one-queue': {
      description: 'all shards share one queue, so a failing batch blocks every shard',
      breaks: 'a poison pill blocks only its shard',
      roles: {
        consumer: createStreamLambdaProtocol({ ...DEFAULT_STREAM_LAMBDA_RULES, isolatesShards: false }),
      },
      preset: 'stream-poison-pill',
    },
  },
  metrics: eventSourceMappingMetrics,
  createMetricsCollector: createStreamLambdaMetricsCollector,
  presentation: {
    lanes: ['shard', 'consumer', 'dlq'],
    states: {
      running: { tone: 'strong', legend: 'running' },
      idle: { tone: 'faded', legend: 'warm and idle' },
      ready: { tone: 'quiet', legend: '' },
      empty: { tone: 'quiet', legend: '' },
      'caught up': { tone: 'good', legend: 'caught up' },
      blocked: { tone: 'bad', legend: 'blocked' },
      holds: { tone: 'accent', legend: 'dead-lettered', verb: 'holds' },
    },
    messages: {
      Ok: { style: 'reply', legend: 'success' },
      Batch: { style: 'quiet', legend: 'batch' },
      Failed: { style: 'bad', legend: 'failed batch' },
      Discard: { style: 'decide', legend: 'failure report' },
    },
    charts: [
      {
        title: 'iterator age',
        unit: 's',
        series: Array.from({ length: 6 }, (_, i) => ({
          name: `age shard${i + 1}`,
          legend: `shard${i + 1}`,
          tone: (['bad', 'good', 'secondary', 'strong', 'accent', 'warning'] as const)[i] ?? 'quiet',
          chartType: 'line' as const,
        })),
      },
    ],
    headline: formatEventSourceMappingHeadline,
    headlineChart: () => 'iterator age',
    span: findBlockedShardSpan,
    footer:
      'AWS documents polling once per second, but the retry delay is assumed. Each shard processes one batch at a time.',
  },
});
