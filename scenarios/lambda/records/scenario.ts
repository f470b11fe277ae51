import { defineVariant } from '../../../src/sim/scenario-group.ts';
import { validateAsyncOrStreamParams } from '../params.ts';
import { findBlockedShardSpan, formatEventSourceMappingHeadline } from './headline.ts';
import { createStreamLambdaMetricsCollector, eventSourceMappingMetrics } from './metrics.ts';
import { eventSourceMappingParams } from './params.ts';
import { eventSourceMappingProperties } from './properties.ts';
import { eventSourceMappingRoles } from './roles.ts';
import {
  createShardPollerProtocol,
  createStreamLambdaProtocol,
  DEFAULT_SHARD_POLLER_RULES,
  DEFAULT_STREAM_LAMBDA_RULES,
} from './stream.ts';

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
    span: findBlockedShardSpan,
    footer:
      'AWS documents polling once per second, but the retry delay is assumed. Each shard processes one batch at a time.',
  },
});
