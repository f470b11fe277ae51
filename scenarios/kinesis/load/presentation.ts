import type { MetricChartDefinition, ScenarioDisplayConfig } from '@quorum/sim';
import { RESPONSE_STYLE } from '@quorum/sim';
import { formatThousands } from '@quorum/util';
import { estimateKinesisRecordCount } from '../params.ts';
import {
  createChartSeriesPerShard,
  iteratorAgeChart,
  kinesisPollingMessageStyles,
  openShardCountChart,
} from '../presentation.ts';
import { findKinesisLoadHighlightSpan, formatKinesisLoadHeadline } from './headline.ts';
import type { KinesisLoadMetrics } from './metrics.ts';
import { canDrawEveryKinesisMessage, hasConsumerSlowdown, type KinesisLoadParams } from './params.ts';

const tracks: readonly MetricChartDefinition[] = [
  {
    title: 'records',
    unit: 'per second',
    series: [
      { name: 'accepted', legend: 'accepted', tone: 'good', chartType: 'area' },
      { name: 'offered', legend: 'offered', tone: 'strong' },
      { name: 'could take', legend: 'stream capacity', tone: 'quiet', chartType: 'step' },
      { name: 'worked off', legend: 'processed', tone: 'warning', chartType: 'step' },
    ],
  },
  {
    title: 'accepted by shard',
    unit: 'per second',
    series: createChartSeriesPerShard(
      (id) => `in ${id}`,
      (i) => `${i}`,
    ),
    limit: { legend: 'shard limit', param: 'recordsPerSecond' },
  },
  {
    title: 'throttled',
    unit: 'attempts per second',
    series: [{ name: 'refused', legend: 'throttled, with retries', tone: 'bad', chartType: 'area' }],
  },
  {
    title: 'producer backlog',
    unit: 'records',
    series: [{ name: 'held back', legend: 'waiting for a retry', tone: 'warning', chartType: 'area' }],
  },
  {
    title: 'longest delay in each batch',
    unit: 'ms',
    series: [
      { name: 'polled delay', legend: 'polling', tone: 'strong' },
      { name: 'pushed delay', legend: 'enhanced fan-out', tone: 'accent' },
    ],
  },
  iteratorAgeChart,
  {
    title: 'iterator age',
    unit: 'h',
    series: [
      { name: 'age in hours', legend: 'age of last record read', tone: 'secondary', chartType: 'area' },
    ],
    limit: { legend: 'retention', param: 'retentionPeriodHours' },
  },
  {
    title: 'expired unread',
    unit: 'records',
    series: [{ name: 'expired', legend: 'permanently lost', tone: 'bad', chartType: 'area' }],
  },
  openShardCountChart,
];

export const kinesisLoadPresentation: ScenarioDisplayConfig<KinesisLoadParams, KinesisLoadMetrics> = {
  lanes: ['producers', 'stream', 'consumer', 'enhanced'],
  states: {
    sending: { tone: 'quiet', legend: 'producers' },
    accepting: { tone: 'good', legend: 'accepting writes' },
    throttling: { tone: 'bad', legend: 'throttling' },
    polling: { tone: 'strong', legend: 'polling' },
    subscribed: { tone: 'accent', legend: 'subscribed' },
    slow: { tone: 'warning', legend: 'slow' },
  },
  messages: {
    PutRecords: { style: 'decide', legend: 'PutRecords' },
    PutRecordsResult: RESPONSE_STYLE,
    PartialFailure: { style: 'bad', legend: 'throttled' },
    ...kinesisPollingMessageStyles,
    Subscribe: { style: 'quiet', legend: 'request', noun: 'SubscribeToShard' },
    Push: { style: 'grant', legend: 'pushed records' },
  },
  charts: tracks,
  headline: formatKinesisLoadHeadline,
  headlineChart: ({ params }) =>
    hasConsumerSlowdown(params) ? 'iterator age' : 'longest delay in each batch',
  span: findKinesisLoadHighlightSpan,
  footer(params) {
    const prefix = `Aggregates about ${formatThousands(estimateKinesisRecordCount(params))} records. `;
    if (hasConsumerSlowdown(params))
      return `${prefix}The consumer processes each shard’s records one at a time.`;
    if (canDrawEveryKinesisMessage(params))
      return 'AWS documents a push delay of about 70 ms. The polling delay follows from the limit of five reads per second per shard.';
    return `${prefix}Limits are assumed to reset each calendar second. Burst capacity is not modeled.`;
  },
};
