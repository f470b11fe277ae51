import type { MetricChartDefinition, MetricDefinitions, ScenarioDisplayConfig } from '@quorum/sim';
import { pickRoundRobin } from '@quorum/sim';

/** Chart colors, assigned to shards in rotation. */

const TONES = ['strong', 'warning', 'accent', 'secondary', 'good', 'bad'] as const;
/** A run has at most eight initial shards plus the two children of one split. */
const MAX_SHARDS = 10;
export const createChartSeriesPerShard = (
  getName: (id: string) => string,
  getLegend: (i: number) => string,
) =>
  Array.from({ length: MAX_SHARDS }, (_, i) => ({
    name: getName(`shard${i}`),
    legend: getLegend(i),
    tone: pickRoundRobin(TONES, i),
    chartType: 'line' as const,
  }));

export const iteratorAgeChart: MetricChartDefinition = {
  title: 'iterator age',
  unit: 's',
  series: [
    { name: 'age', legend: 'age of last record read', tone: 'secondary', chartType: 'area' },
    ...createChartSeriesPerShard(
      (id) => `age ${id}`,
      (i) => `shard${i}`,
    ),
  ],
};

export const openShardCountChart: MetricChartDefinition = {
  title: 'shards',
  unit: 'open',
  series: [{ name: 'open', legend: 'open', tone: 'good', chartType: 'step' }],
};

export const kinesisPollingMessageStyles = {
  GetRecords: { style: 'quiet', legend: 'request', noun: 'GetRecords' },
  Records: { style: 'data', legend: 'records' },
  Exceeded: { style: 'bad', legend: 'throttled' },
} as const satisfies ScenarioDisplayConfig<never>['messages'];

export const sharedKinesisMetrics = {
  shards_open: { unit: 'shards', description: 'number of open shards at the end of the run' },
  iterator_age_max_s: {
    title: 'peak iterator age',
    unit: 's',
    description: 'peak iterator age, measured per shard with source=workers',
  },
} satisfies MetricDefinitions;
