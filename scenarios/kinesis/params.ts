import {
  arrivalsParam,
  choiceParam,
  distributionParam,
  intParam,
  keyDistributionParam,
  latencyParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';
import { KINESIS_ASSUMPTIONS, KINESIS_LIMITS } from '@quorum/sim/aws/kinesis';

export const describeKinesisQuota = (name: keyof typeof KINESIS_LIMITS): string =>
  `${KINESIS_LIMITS[name].description} (${KINESIS_LIMITS[name].source})`;
export const defineKinesisQuotaParam = (name: keyof typeof KINESIS_LIMITS, min: number, max: number) =>
  intParam({
    description: describeKinesisQuota(name),
    unit: KINESIS_LIMITS[name].unit,
    default: KINESIS_LIMITS[name].value,
    min,
    max,
  });

/** The stream and consumer parameters that both variants share. */
export const kinesisStreamParams = {
  source: choiceParam({
    description:
      'what to simulate: heavy traffic against shard limits (load), or a few records read by KCL workers with leases (workers)',
    choices: ['load', 'workers'],
    default: 'load',
  }),
  arrivals: arrivalsParam({
    description: 'arrival pattern and rate of records at the producers',
    default: 'burst:600:3:10',
  }),
  keys: intParam({
    description: 'number of distinct partition keys',
    unit: 'keys',
    default: 1000,
    min: 1,
    max: 10_000,
  }),
  skew: keyDistributionParam({
    description: 'distribution of records across partition keys',
    default: 'uniform',
  }),
  shards: intParam({
    description: 'initial number of shards',
    unit: 'shards',
    default: 1,
    min: 1,
    max: 8,
  }),
  reshard: choiceParam({
    description:
      'resharding operation; split halves the most throttled shard (the first shard with source=workers), and merge combines the first two',
    choices: ['none', 'split', 'merge'],
    default: 'none',
  }),
  reshardAt: numberParam({
    description: 'when the split or merge happens',
    unit: 's',
    default: 5,
    min: 0.1,
    max: 1_000_000,
  }),
  simSeconds: numberParam({
    description: 'duration of the run',
    unit: 's',
    default: 40,
    min: 0.1,
    max: 1_000_000,
  }),
  latency: latencyParam(KINESIS_ASSUMPTIONS.latency.value, KINESIS_ASSUMPTIONS.latency.rationale),
  readsPerSecond: defineKinesisQuotaParam('readsPerSecond', 1, 1000),
  maxRecords: defineKinesisQuotaParam('maxRecords', 1, 10_000),
  retentionPeriodHours: defineKinesisQuotaParam('retentionPeriodHours', 24, 8760),
  enhancedConsumers: intParam({
    description: 'number of consumer applications that use enhanced fan-out to have records pushed to them',
    unit: 'applications',
    default: 0,
    min: 0,
    max: 20,
  }),
  idleTimeBetweenReadsInMillis: numberParam({
    description: describeKinesisQuota('idleTimeBetweenReadsInMillis'),
    unit: 'ms',
    default: KINESIS_LIMITS.idleTimeBetweenReadsInMillis.value,
    min: 1,
    max: 3_600_000,
  }),
  work: distributionParam({
    description: 'processing time per record; each shard’s records are processed one at a time',
    default: 'fixed:0.1',
    max: 3_600_000,
  }),
} as const;

export type KinesisStreamParams = ParamValues<typeof kinesisStreamParams>;

export const estimateKinesisRecordCount = (params: KinesisStreamParams): number =>
  params.arrivals.rate * params.simSeconds;

const MAX_API_CALLS = 100_000;

/**
 * Returns an error message if the parameters conflict, or `undefined` if they are valid.
 *
 * @param puts The expected number of PutRecords calls.
 * @param pollers The number of consumers that poll each shard.
 */
export function validateKinesisStreamParams(
  params: KinesisStreamParams,
  puts: number,
  pollers: number,
): string | undefined {
  const polls = (params.simSeconds * 1000 * pollers * params.shards) / params.idleTimeBetweenReadsInMillis;
  if (puts + polls > MAX_API_CALLS)
    return `simSeconds=${params.simSeconds} produces about ${Math.round(puts + polls)} PutRecords and GetRecords calls, but a run can simulate at most ${MAX_API_CALLS}. Shorten the run, or increase recordMaxBufferedTime and idleTimeBetweenReadsInMillis.`;
  if (params.reshard !== 'none' && params.reshardAt >= params.simSeconds)
    return `reshardAt (${params.reshardAt} s) must be before the end of the run (simSeconds=${params.simSeconds}).`;
  if (params.reshard === 'merge' && params.shards < 2)
    return 'reshard=merge needs two adjacent shards. Set shards to at least 2.';
  return undefined;
}
