import type { SimulationRun } from '@quorum/sim';
import { defineVariant, getEventsOfKind, getNetworkConfig } from '@quorum/sim';
import { formatUsAsDuration } from '@quorum/util';
import { type BucketLoadMetrics, bucketLoadMetrics, createBucketLoadMetricsCollector } from './metrics.ts';
import { type BucketLoadParams, bucketLoadParams, validateBucketLoadParams } from './params.ts';
import { bucketLoadProperties } from './properties.ts';
import { bucketLoadRoles, CORRECT_BUCKET_LOAD_RULES, createBucketLoadProtocol } from './protocol.ts';

function formatBucketLoadHeadline(run: SimulationRun<BucketLoadParams, BucketLoadMetrics>): string {
  const { refused_share = 0, partitions = 0, late_refused_share = 0 } = run.metrics;
  const formatShare = (share: number) => `${(share * 100).toFixed(share < 0.1 ? 1 : 0)}%`;
  if (refused_share === 0) return 'No throttling: every request succeeds on the first attempt';
  const throttledSummary = `${formatShare(refused_share)} throttled`;
  if (partitions === 1) return `${throttledSummary}: one partition takes all the traffic`;
  if (late_refused_share > 0.02)
    return run.params.keys === 'sequential-date' && run.params.newDateEvery > 0
      ? `${throttledSummary}: each new date hits just 1 of ${partitions} partitions`
      : `${throttledSummary}: ${partitions} partitions are not enough`;
  return `${throttledSummary} until the load spreads across ${partitions} partitions`;
}

/** Finds the longest period of 503 Slow Down responses. */
function findLongestSlowDownSpan(run: SimulationRun<BucketLoadParams>) {
  const states = getEventsOfKind(run, 'state');
  const periods = states.flatMap((event, i) =>
    event.state === 'throttling' ? [{ from: event.at, to: states[i + 1]?.at ?? run.durationUs }] : [],
  );
  const longest = periods.sort((a, b) => b.to - b.from - (a.to - a.from))[0];
  return longest && { ...longest, label: `${formatUsAsDuration(longest.to - longest.from)} of 503s` };
}

/** A short run is enough to catch the mutants. */
const SHORT_RUN = { simSeconds: 20 };

/** Shows how a bucket under load gradually splits into more partitions. */
export const bucketLoadScenario = defineVariant({
  selectedBy: { workload: 'load' },
  params: bucketLoadParams,
  validateParams: validateBucketLoadParams,
  presets: {
    'prefix-throttle': {
      title: 'Date prefixes create a hot partition',
      description:
        'Keys start with the date, so each new date lands on one partition no matter how many exist. Compare with keys=hashed.',
    },
  },
  roles: bucketLoadRoles,
  actors: () => [{ id: 'bucket', role: 'bucket' }],
  durationMs: (params) => params.simSeconds * 1000,
  network: getNetworkConfig,
  rejectFault: () =>
    'This run models the bucket and its clients as a single node, so you cannot inject faults. Change the load with arrivals or keys, or use the strong-today preset to fail a front end.',
  properties: bucketLoadProperties,
  mutants: {
    'no-limit': {
      description: 'a partition ignores its request rate limits',
      breaks: 'partition limits respected',
      roles: { bucket: createBucketLoadProtocol({ ...CORRECT_BUCKET_LOAD_RULES, enforcesLimits: false }) },
      preset: 'prefix-throttle',
      settings: SHORT_RUN,
    },
    'drops-failed-requests': {
      description: 'a request that runs out of retries is dropped without an error',
      breaks: 'every request is accounted for',
      roles: { bucket: createBucketLoadProtocol({ ...CORRECT_BUCKET_LOAD_RULES, reportsFailure: false }) },
      preset: 'prefix-throttle',
      settings: SHORT_RUN,
    },
    'leaves-a-gap': {
      description: 'a split leaves a gap between the two new key ranges',
      breaks: 'every key has exactly one partition',
      roles: { bucket: createBucketLoadProtocol({ ...CORRECT_BUCKET_LOAD_RULES, splitsWithoutGap: false }) },
      preset: 'prefix-throttle',
      settings: SHORT_RUN,
    },
  },
  metrics: bucketLoadMetrics,
  createMetricsCollector: createBucketLoadMetricsCollector,
  presentation: {
    lanes: ['bucket'],
    states: {
      serving: { tone: 'good', legend: 'serving' },
      throttling: { tone: 'bad', legend: '503 Slow Down' },
    },
    messages: {},
    charts: [
      {
        title: 'requests',
        unit: 'per second',
        series: [
          { name: 'attempts', legend: 'attempts', tone: 'warning', chartType: 'line' },
          { name: '503', legend: '503', tone: 'bad', chartType: 'line' },
          { name: 'served', legend: 'served', tone: 'good', chartType: 'area' },
        ],
        limit: { legend: 'partition limit', param: 'writeLimit' },
      },
      {
        title: 'partitions',
        unit: 'count',
        series: [
          { name: 'partitions', legend: 'total', tone: 'strong', chartType: 'step' },
          { name: 'asked', legend: 'receiving traffic', tone: 'secondary', chartType: 'area' },
        ],
      },
    ],
    headline: formatBucketLoadHeadline,
    span: findLongestSlowDownSpan,
    footer: (params) =>
      `Requests are aggregated and time is compressed: splits take ${params.splitAfter / 1000} s${params.newDateEvery > 0 ? ` and a day lasts ${params.newDateEvery} s` : ''}. AWS says only that scaling is gradual.`,
  },
});
