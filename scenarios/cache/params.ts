import {
  booleanParam,
  choiceParam,
  distributionParam,
  intParam,
  keyDistributionParam,
  type ParamValues,
} from '@quorum/sim';

const mode = choiceParam({
  description: 'what to simulate: reads and writes of one key, or eviction policies over many keys',
  choices: ['single-key', 'eviction'],
  default: 'single-key',
});

const defineDuration = (description: string, defaultMs: number, min: number) =>
  intParam({ description, unit: 'ms', default: defaultMs, min, max: 10_000 });

export const singleKeyParams = {
  mode,
  servers: intParam({ description: 'number of application servers', default: 4, min: 1, max: 8 }),
  requests: intParam({
    description: 'number of reads, which go to the servers in turn',
    default: 20,
    min: 1,
    max: 200,
  }),
  interval: defineDuration('time between reads (0 sends them all at once)', 5, 0),
  queryTime: defineDuration('time that the database takes to answer a query', 100, 1),
  protection: choiceParam({
    description: 'how concurrent misses are handled (stale-while-revalidate also uses a lease)',
    choices: ['none', 'coalescing', 'lease', 'stale-while-revalidate'],
    default: 'none',
  }),
  expired: booleanParam({
    description: 'the cache starts with an expired entry instead of none',
    default: true,
  }),
  ttl: defineDuration('how long an entry stays fresh', 10_000, 100),
  leaseTime: defineDuration('how long a lease lasts if its holder never fills the cache', 150, 10),
  stall: distributionParam({
    description: 'one-time delay between app1’s database read and its cache fill',
    default: 'fixed:0',
    max: 10_000,
  }),
  writeAt: defineDuration('when a writer changes the value (0 means never)', 0, 0),
  invalidate: choiceParam({
    description: 'whether the writer deletes the key after or before its database write',
    choices: ['after', 'before'],
    default: 'after',
  }),
};
export type SingleKeyParams = ParamValues<typeof singleKeyParams>;

export const evictionParams = {
  mode,
  workload: choiceParam({
    description:
      'steady traffic, a batch job that scans unique keys in the middle third, or a shift to new keys after the first third',
    choices: ['steady', 'scan', 'shift'],
    default: 'steady',
  }),
  keys: intParam({ description: 'number of distinct keys', default: 2000, min: 10, max: 100_000 }),
  capacity: intParam({
    description: 'number of keys that fit in the cache',
    default: 200,
    min: 1,
    max: 2000,
  }),
  popularity: keyDistributionParam({ description: 'how reads are spread over the keys', default: 'zipf:1' }),
  reads: intParam({
    description: 'number of user reads, of which the first third warms up the cache',
    default: 12_000,
    min: 300,
    max: 120_000,
  }),
  samples: intParam({
    description: 'number of entries that sampled LRU compares for each eviction',
    default: 5,
    min: 1,
    max: 10,
  }),
};
export type EvictionParams = ParamValues<typeof evictionParams>;
