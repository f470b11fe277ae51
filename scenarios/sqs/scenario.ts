import {
  defineScenario,
  getNetworkConfig,
  type LiveSimulationState,
  NON_BYZANTINE_FAULTS,
  REJECTION_STYLE,
  rejectWipedDisks,
} from '@quorum/sim';
import { findHighlightSpan, findLastActivityUs, formatHeadline } from './headline.ts';
import { formatRoundedSeconds } from './messages.ts';
import { createMetricsCollector, sqsMetrics } from './metrics.ts';
import { mutants } from './mutants.ts';
import { getRunLengthMs, isFairQueue, sqsParams, validateSqsParams } from './params.ts';
import { sqsPresets } from './presets.ts';
import { sqsProperties } from './properties.ts';
import { describeNode, type SqsStates, sqsRoles } from './roles.ts';
import { stories } from './stories.ts';
import { vocabulary } from './vocabulary.ts';

const listConsumers = (world: LiveSimulationState<SqsStates>) =>
  world.actors.filter((a) => a.role === 'consumer').map((a) => a.id);

export default defineScenario({
  id: 'sqs',
  title: 'Amazon SQS',
  summary:
    'Visibility timeouts, duplicate delivery, FIFO message groups, dead-letter queues and fair queues.',
  topic: 'aws',
  stories,
  vocabulary,
  sources: [
    'Amazon SQS Developer Guide: Visibility timeout; At-least-once delivery; FIFO delivery logic; Dead-letter queues; Short and long polling (read 2026)',
    'Amazon SQS Developer Guide: Using the message deduplication ID; How Amazon SQS fair queues work; Available CloudWatch metrics; quotas (read 2026)',
    'M. Featonby: Making retries safe with idempotent APIs, Amazon Builders’ Library',
  ],
  params: sqsParams,
  validateParams: validateSqsParams,
  presets: sqsPresets,
  roles: sqsRoles,
  actors: (params) => [
    { id: 'sender', role: 'producer' },
    { id: 'queue', role: 'queue' },
    ...Array.from({ length: params.consumers }, (_, i) => ({ id: `c${i + 1}`, role: 'consumer' })),
    { id: 'table', role: 'store' },
  ],
  durationMs: getRunLengthMs,
  network: getNetworkConfig,
  targets: {
    busy: (world) => world.listStates('consumer').find(({ state }) => state.job)?.id,
    crashed: (world) => listConsumers(world).find((id) => !world.isUp(id)),
  },
  rejectFault: rejectWipedDisks(/^(queue|table)$/, 'AWS'),
  faultModel: [...NON_BYZANTINE_FAULTS, 'delay'],
  properties: sqsProperties,
  mutants,
  metrics: sqsMetrics,
  createMetricsCollector,
  warnings: [
    { metric: 'duplicates', text: 'duplicate processing' },
    { metric: 'dlq', text: 'messages dead-lettered' },
    { metric: 'wait_max_ms', threshold: 20_000, text: 'messages delayed' },
    { metric: 'backlog_max', threshold: 10, text: 'queue backlog' },
  ],
  describeNode,
  presentation: {
    lanes: ['producer', 'queue', 'consumer', 'store'],
    states: {
      empty: { tone: 'quiet', legend: 'idle' },
      backlog: { tone: 'warning', legend: 'backlog' },
      'in flight': { tone: 'strong', legend: 'in flight' },
      'dead letters': { tone: 'bad', legend: 'dead-lettered' },
      polling: { tone: 'quiet', legend: 'idle' },
      working: { tone: 'strong', legend: 'in flight' },
      'tenant A': { tone: 'accent', legend: 'tenant A' },
      redelivered: { tone: 'accent', legend: 'redelivered', verb: 'is working on a redelivery of' },
      overdue: { tone: 'bad', legend: 'timeout expired' },
      // The arrows already show ordinary writes, so only duplicates stand out in the table's lane.
      stored: { tone: 'quiet', legend: 'idle', verb: 'has stored' },
      duplicate: { tone: 'bad', legend: 'duplicate write', verb: 'has a duplicate write for' },
      ignored: { tone: 'faded', legend: 'duplicate ignored', verb: 'has ignored a duplicate of' },
    },
    messages: {
      Send: { style: 'data', legend: 'message', noun: 'send' },
      Sent: { style: 'quiet', legend: 'poll or response', noun: 'send response' },
      Receive: { style: 'quiet', legend: 'poll or response', noun: 'poll' },
      Delivery: { style: 'data', legend: 'message' },
      Empty: { style: 'quiet', legend: 'poll or response', noun: 'empty response' },
      Extend: { style: 'reply', legend: 'extend timeout' },
      Delete: { style: 'decide', legend: 'delete' },
      Deleted: { style: 'quiet', legend: 'poll or response', noun: 'delete response' },
      Expired: REJECTION_STYLE,
      Write: { style: 'grant', legend: 'side effect', noun: 'write' },
      Written: { style: 'quiet', legend: 'poll or response', noun: 'write response' },
    },
    charts: [
      {
        title: 'Messages in the queue',
        unit: 'messages',
        series: [
          { name: 'visible', legend: 'visible', tone: 'warning', chartType: 'step' },
          { name: 'in flight', legend: 'in flight', tone: 'secondary', chartType: 'step' },
          { name: 'dead', legend: 'dead letters', tone: 'bad', chartType: 'step' },
        ],
      },
      {
        title: 'Age of the oldest message, including processing',
        unit: 's',
        series: [
          { name: 'age', legend: 'age', tone: 'strong' },
          { name: 'age A', legend: 'tenant A', tone: 'accent' },
          { name: 'age others', legend: 'other tenants', tone: 'strong' },
        ],
      },
    ],
    headline: formatHeadline,
    headlineChart: ({ params, metrics }) => {
      // A redelivery happens to one message, which only the lanes can show.
      if (metrics.receives > metrics.sent) return undefined;
      return params.tenants > 1 ? 'Age of the oldest message, including processing' : 'Messages in the queue';
    },
    span: findHighlightSpan,
    window: (run) => ({ from: 0, to: Math.min(run.durationUs, findLastActivityUs(run) * 1.06 + 1_000_000) }),
    footer: (params) =>
      isFairQueue(params)
        ? `Processing time is measured over the last ${formatRoundedSeconds(params.noisyWindow * 1000)} (assumed; AWS gives no window). Source: Amazon SQS Developer Guide, 2026.`
        : 'Retention, throughput quotas, batching and the 12 h extension limit are not modeled. Source: Amazon SQS Developer Guide, 2026.',
  },
});
