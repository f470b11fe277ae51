import {
  booleanParam,
  CLIENT_MESSAGE_STYLES,
  choiceParam,
  defineScenario,
  distributionParam,
  intParam,
  latencyParam,
} from '@quorum/sim';
import { type ChurnModel, createCrashChurn, createTriggeredCrashChurn } from '../../../src/grader/churn.ts';
import { defineGrader } from '../../../src/grader/exercise.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import {
  createExerciseNetwork,
  createNumberedActors,
  createViolationHeadlineGetter,
  planCrashAndRestart,
} from '../../../src/grader/scenario-helpers.ts';
import {
  countTransactions,
  isHandwritten,
  LEVELS,
  type Level,
  MESSAGE_LATENCY_MS,
  RANDOM_WORKLOADS,
  SCHEDULES,
  STORE_NODE_ID,
  transactionClientProtocol,
  VALUE_CHOICES,
  type Workload,
} from './client.ts';
import { PROPERTIES_BY_STAGE } from './properties.ts';

const faultModel = {
  roles: ['client'],
  crash: { downMs: [1, 30], stages: ['durable'] },
  presets: ['crash-churn'],
} as const satisfies FaultModel;

/** The clients need about a second if nothing waits, which leaves time to notice a request that is never answered. */
const RUN_DURATION_MS = 4000;
/** Each handwritten schedule always gives the same result, so most of a stage's runs are random. */
const RANDOM_RUNS_PER_CYCLE = 20;
const SLOW_DISK = 'uniform:10:30';

/** By this time, the other transactions have ended. The store restarts, and the last one reads every key. */
const AUDIT_AT_MS = 1200;

const WORKLOAD_CHURN: ChurnModel = {
  params: {
    keys: [1, 2, 2, 3, 3],
    spacing: [10, 30, 60],
    setup: ['true', 'true', 'false'],
    values: ['unique', 'unique', 'unique', 'repeated', 'repeated', 'same'],
  },
  windowMs: [0, 700],
  intervalMs: [30, 250],
  faults: [],
};
/** A short outage lets the clients of open transactions reach the restarted store. */
const CRASH_CHURN: ChurnModel = {
  ...WORKLOAD_CHURN,
  params: { level: LEVELS, keys: [2, 3], spacing: [30, 60, 100], fsync: ['fixed:1', SLOW_DISK] },
  faults: [
    ...[5, 30].map((maxMs) => createCrashChurn([STORE_NODE_ID], [1, maxMs])),
    createTriggeredCrashChurn([STORE_NODE_ID], [1, 10], 'Answer'),
  ],
};

const WORKLOAD_TITLES: Readonly<Record<Workload, string>> = {
  'one-at-a-time': 'One transaction at a time',
  'dirty-read': 'A write is rolled back',
  'dirty-write': 'Two transactions write the same keys',
  'separate-keys': 'Transactions use different keys',
  'long-reader': 'A reader stays open during three commits',
  'late-first-read': 'Two commits fall between a begin and the first read',
  'repeated-read': 'A key is read twice',
  'read-skew': 'A commit falls between two reads',
  'lost-update': 'Two transactions update the same key',
  'write-skew': 'Each transaction writes a key that the other read',
  'read-only-anomaly': 'A reader runs between two writers',
  'later-lost-update': 'Two transactions update a key that already has a value',
  'later-write-skew': 'Two transactions read and write keys that already have values',
  'commit-then-read': 'A commit is followed by a read',
  random: 'Random transactions',
  'long-lived': 'A transaction stays open while the others commit',
};

/** The handwritten schedules of each level. They run first, because their failures are the easiest to read. */
const SCHEDULES_BY_LEVEL: Readonly<Record<Level, readonly Workload[]>> = {
  'read-committed': ['dirty-read', 'one-at-a-time', 'dirty-write', 'separate-keys', 'long-reader'],
  'snapshot-isolation': [
    'read-skew',
    'repeated-read',
    'lost-update',
    'dirty-write',
    'long-reader',
    'write-skew',
    'later-lost-update',
    'late-first-read',
  ],
  serializable: [
    'write-skew',
    'lost-update',
    'read-skew',
    'read-only-anomaly',
    'separate-keys',
    'later-write-skew',
  ],
};

const getPresetName = (level: Level, workload: Workload) => `${level}-${workload}`;
const repeatPreset = (preset: string, count = RANDOM_RUNS_PER_CYCLE) => new Array<string>(count).fill(preset);
const listPresets = (level: Level, ...extraPresets: string[]) => [
  ...SCHEDULES_BY_LEVEL[level].map((workload) => getPresetName(level, workload)),
  ...extraPresets,
  ...repeatPreset(getPresetName(level, 'random')),
  ...repeatPreset(getPresetName(level, 'long-lived'), RANDOM_RUNS_PER_CYCLE / 2),
];
const defineStage = (stage: keyof typeof PROPERTIES_BY_STAGE, presets: readonly string[]) => ({
  presets,
  requiredProperties: Object.keys(PROPERTIES_BY_STAGE[stage]),
});

const faultFreePresets = LEVELS.flatMap((level) =>
  [...SCHEDULES_BY_LEVEL[level], ...RANDOM_WORKLOADS].map((workload) => {
    const title = `${WORKLOAD_TITLES[workload]}, at ${level.replace('-', ' ')}`;
    const description = isHandwritten(workload)
      ? `${SCHEDULES[workload]}.`
      : 'Each seed has different transactions.';
    return [getPresetName(level, workload), { title, description, settings: { level, workload } }] as const;
  }),
);

/** T1 sends its writes at 40 and 60 ms and its commit at 80 ms, which arrives at 85 ms. T2 begins at 100 ms. */
const defineCrashPreset = (title: string, atMs: number) => ({
  title,
  description: 'The store restarts before the next transaction begins.',
  settings: { level: 'snapshot-isolation', workload: 'commit-then-read' },
  faults: planCrashAndRestart(atMs, 4, [STORE_NODE_ID]),
});

export default defineGrader({
  role: 'server',
  scenario: defineScenario({
    id: 'snapshot-isolation',
    title: 'Transactions with snapshot isolation',
    summary: 'Several clients run interleaved transactions against one key-value store.',
    topic: 'consistency',
    sources: [
      'Berenson et al., A Critique of ANSI SQL Isolation Levels (SIGMOD 1995)',
      'Adya, Weak Consistency (PhD thesis, MIT, 1999)',
    ],
    params: {
      level: choiceParam({ description: 'isolation level', default: 'read-committed', choices: LEVELS }),
      workload: choiceParam({
        description: 'order of the requests',
        default: 'random',
        choices: Object.keys(WORKLOAD_TITLES) as Workload[],
      }),
      keys: intParam({ description: 'number of keys in random transactions', default: 2, min: 1, max: 3 }),
      spacing: intParam({
        description: 'average time between the starts of random transactions',
        default: 30,
        min: 1,
        max: 100,
        unit: 'ms',
      }),
      values: choiceParam({
        description: 'values that are written',
        default: 'unique',
        choices: VALUE_CHOICES,
      }),
      setup: booleanParam({
        description: 'whether the first random transaction writes every key',
        default: false,
      }),
      auditAt: intParam({
        description: 'earliest start of the last random transaction',
        default: 0,
        min: 0,
        max: AUDIT_AT_MS,
        unit: 'ms',
      }),
      latency: latencyParam(`fixed:${MESSAGE_LATENCY_MS}`),
      fsync: distributionParam({ description: 'latency of a disk write', default: 'fixed:1' }),
    },
    presets: {
      ...Object.fromEntries(faultFreePresets),
      'same-value': {
        title: 'Two transactions write back the value that they read',
        description: 'The value never changes, but the writes still conflict.',
        settings: { level: 'snapshot-isolation', workload: 'later-lost-update', values: 'same' },
      },
      'crash-after-commit': defineCrashPreset('The store crashes after a commit', 94),
      'crash-during-commit': defineCrashPreset('The store crashes during a commit', 85.5),
      'crash-late-in-commit': defineCrashPreset('The store crashes after one disk write', 86.5),
      'crash-between-writes': defineCrashPreset('The store crashes between two writes', 53),
      'crash-churn': {
        title: 'Random crashes',
        description:
          'The store crashes during random transactions, and again before the last one reads every key.',
        settings: { auditAt: AUDIT_AT_MS },
        faults: planCrashAndRestart(AUDIT_AT_MS - 20, 10, [STORE_NODE_ID]),
      },
    },
    roles: { client: transactionClientProtocol },
    actors: ({ workload }) => [
      { id: STORE_NODE_ID, role: 'server' },
      ...createNumberedActors('T', countTransactions(workload), 'client'),
    ],
    durationMs: () => RUN_DURATION_MS,
    network: createExerciseNetwork,
    properties: Object.fromEntries(Object.values(PROPERTIES_BY_STAGE).flatMap(Object.entries)),
    mutants: {},
    metrics: {},
    presentation: {
      lanes: ['server'],
      states: {},
      messages: CLIENT_MESSAGE_STYLES.grouped,
      headline: createViolationHeadlineGetter('All checks passed'),
    },
  }),
  getLookBackMs: () => 150,
  faultModel,
  churn: {
    ...Object.fromEntries(
      LEVELS.flatMap((level) =>
        RANDOM_WORKLOADS.map((workload) => [getPresetName(level, workload), WORKLOAD_CHURN]),
      ),
    ),
    'crash-churn': CRASH_CHURN,
  },
  stages: {
    'read-committed': defineStage('read-committed', listPresets('read-committed')),
    snapshot: defineStage('snapshot', listPresets('snapshot-isolation', 'same-value')),
    serializable: defineStage('serializable', listPresets('serializable')),
    durable: defineStage('durable', [
      'crash-after-commit',
      'crash-during-commit',
      'crash-late-in-commit',
      'crash-between-writes',
      ...repeatPreset('crash-churn'),
    ]),
  },
});
