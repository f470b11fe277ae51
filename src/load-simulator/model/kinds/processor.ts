import { intParam, numberParam } from '@quorum/sim';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { HOUR_MS } from '@quorum/util';
import { defineComponentKind } from '../kind.ts';
import { defineServiceTimeSetting } from './shared.ts';

/** Managed Service for Apache Flink bills this much running storage with each KPU. */
const STORAGE_GB_PER_KPU = 50;
/** We assume that a write to a sink is retried after this long without a response. */
const SINK_TIMEOUT_MS = 30_000;

export default defineComponentKind({
  id: 'processor',
  title: 'Stream processor',
  notationName: 'stream processor',
  description:
    'Transforms or aggregates the records of a stream and writes the results to its sinks. After a failure, it resumes from its last checkpoint.',
  aliases: [
    'flink',
    'apache flink',
    'flink job',
    'spark streaming',
    'structured streaming',
    'kafka streams',
    'kafka streams app',
    'ksqldb',
    'samza',
    'apache storm',
    'apache beam',
    'dataflow',
    'kinesis data analytics',
    'stream processing',
    'stream aggregator',
    'streaming job',
  ],
  settings: {
    instances: {
      param: intParam({
        description: 'the number of parallel tasks, each of which processes one record at a time',
        unit: 'tasks',
        default: 4,
        min: 1,
        max: 100_000,
      }),
      phrase: 'parallelism #',
      alternativePhrases: ['# instances'],
    },
    processingTime: {
      // We assume 5,000 records per second per core, which is typical of a job that keeps state.
      ...defineServiceTimeSetting('exp:0.2'),
    },
    window: {
      param: numberParam({
        description: 'the aggregation window, which yields one result per key (0 passes every record on)',
        unit: 'ms',
        default: 0,
        min: 0,
        max: 24 * HOUR_MS,
      }),
      phrase: 'window #',
    },
    keyCount: {
      param: intParam({
        description: 'the number of equally popular keys that records are grouped by',
        unit: 'keys',
        default: 1000,
        min: 1,
        max: 1e12,
      }),
      phrase: '# keys',
    },
    checkpoint: {
      // This is the default of Managed Service for Apache Flink (`CheckpointInterval`).
      param: numberParam({
        description: 'the time between checkpoints (the work since the last one is repeated after a failure)',
        unit: 'ms',
        default: 60_000,
        min: 100,
        max: 24 * HOUR_MS,
      }),
      phrase: 'checkpoint every #',
    },
    restart: {
      // The default is our assumption.
      param: numberParam({
        description: 'how long the whole job takes to restart and restore its state after a task fails',
        unit: 'ms',
        default: 15_000,
        min: 0,
        max: HOUR_MS,
      }),
      phrase: 'restarts in #',
    },
  },
  findIneffectiveSettings: ({ window }) =>
    window === 0 ? { keyCount: 'nothing is aggregated (add `window 1 min`)' } : {},
  // Each task runs on one KPU, and every application pays for one more that orchestrates it.
  getBilledUsage: ({ instances }) => [
    ['flink.kpus', toMonthlyInstanceHours(instances + 1)],
    ['flink.storage', instances * STORAGE_GB_PER_KPU],
  ],
  station: (settings) => ({
    instances: settings.instances,
    concurrency: 1,
    serviceTime: settings.processingTime,
    streamJob: {
      windowMs: settings.window,
      keyCount: settings.keyCount,
      checkpointIntervalMs: settings.checkpoint,
      restartMs: settings.restart,
    },
    // Sinks write asynchronously, so results wait in a buffer and do not hold up a task.
    messageStorage: { visibilityTimeout: SINK_TIMEOUT_MS, maxReceives: 0, retention: 24 * HOUR_MS },
  }),
});
