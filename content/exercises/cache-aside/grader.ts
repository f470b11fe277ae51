import {
  CLIENT_MESSAGE_STYLES,
  fractionParam,
  intParam,
  type ParamValues,
  parseDistribution,
  pickRandomElement,
  US_PER_MS,
} from '@quorum/sim';
import lessonScenario from '../../../scenarios/cache/scenario.ts';
import { type ChurnModel, createCrashChurn } from '../../../src/grader/churn.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import { defineRuleMonitorGrader } from '../../../src/grader/patterns/audit.ts';
import { createNumberedActors } from '../../../src/grader/scenario-helpers.ts';
import { callAndWait, createScriptedClient, sleep } from '../../../src/grader/script.ts';
import { CACHE_ASIDE_RULES, CacheAsideRuleMonitor, QUIET_PERIOD_START_MS } from './audit.ts';
import { cacheProtocol, databaseProtocol, INITIAL_PRICES } from './services.ts';

const RUN_DURATION_MS = 16_000;
const faultModel = {
  roles: ['cache', 'db'],
  // A fill takes four messages, so even the slowest one arrives before its lease expires.
  delay: { maxMs: 200, untilMs: RUN_DURATION_MS, stages: ['stale-sets', 'herd', 'failures'] },
  // A call and its response can each be lost, which leaves half of the calls unanswered.
  loss: { rate: 0.29, burstMs: 2000, roles: ['cache'], stages: ['failures'] },
  crash: { downMs: [1, 300], stages: ['failures'] },
  presets: ['races', 'herd', 'losses', 'crashes'],
  focusByPreset: { losses: 'loss', crashes: 'crash' },
  isInEveryRun: true,
} as const satisfies FaultModel;

/** Gets outlast puts, so that a stale value is noticed soon after it is cached. */
const PUTS_END_MS = 1500;
const GETS_END_MS = 2200;
/** This includes the client's own round trip. */
const CLIENT_TIMEOUT_MS = 5010;
const KEYS = [...INITIAL_PRICES.keys()];
const SERVERS = ['s1', 's2', 's3'];

const params = {
  clients: intParam({ description: 'number of clients', default: 4, min: 1, max: 16, unit: 'clients' }),
  keys: intParam({ description: 'number of busy keys', default: 1, min: 1, max: KEYS.length, unit: 'keys' }),
  skew: fractionParam('fraction of requests that go to s1 instead of a random server'),
  ramp: intParam({
    description: 'time over which clients start',
    default: 0,
    min: 0,
    max: PUTS_END_MS,
    unit: 'ms',
  }),
  puts: fractionParam('fraction of requests that are puts', 0.3),
};

const client = createScriptedClient<ParamValues<typeof params>>(function* (ctx) {
  const call = (f: string, key: string, value: number | null = null) =>
    callAndWait(
      ctx,
      ctx.random() < ctx.params.skew ? 's1' : pickRandomElement(ctx, SERVERS),
      { f, key, value },
      CLIENT_TIMEOUT_MS,
    );
  yield* sleep(ctx.randomInt(0, ctx.params.ramp));
  while (ctx.uptimeUs < GETS_END_MS * US_PER_MS) {
    const key = pickRandomElement(ctx, KEYS.slice(0, ctx.params.keys));
    const isPut = ctx.uptimeUs < PUTS_END_MS * US_PER_MS && ctx.random() < ctx.params.puts;
    yield* isPut ? call('put', key, ctx.randomInt(0, 6)) : call('get', key);
    // A lone client pauses for longer than a fast message takes, so that its requests never race.
    yield* sleep(ctx.randomInt(ctx.params.clients === 1 ? 30 : 1, 120));
  }
  if (ctx.nodeId !== 'c1') return;
  yield* sleep(QUIET_PERIOD_START_MS - ctx.uptimeUs / US_PER_MS);
  for (const key of KEYS.flatMap((key) => [key, key])) {
    yield* call('get', key);
    yield* sleep(250);
  }
});

const createChurn = (churnParams: ChurnModel['params'], faults: ChurnModel['faults'] = []): ChurnModel => ({
  params: { keys: [1, 1, 2, 3], puts: [0.1, 0.3, 0.6], skew: [0, 0.8], ...churnParams },
  windowMs: [0, 2000],
  intervalMs: [200, 700],
  faults,
});

export default defineRuleMonitorGrader({
  id: 'cache-aside',
  title: 'Cache-aside with leases',
  lesson: lessonScenario,
  params,
  presets: {
    sequential: {
      title: 'One request at a time',
      description: 'A client reads and writes prices through all three servers.',
      settings: { clients: 1 },
    },
    races: { title: 'Reads race with writes', description: 'Some types of messages are slow.' },
    herd: {
      title: 'Popular keys',
      description: 'Many clients miss on the same key at once.',
      settings: { clients: 8 },
    },
    losses: { title: 'Lost calls', description: 'Some calls to the cache get no response.' },
    crashes: { title: 'Crashes and lost calls', description: 'Servers crash in the middle of requests.' },
  },
  faultModel,
  churn: {
    sequential: createChurn({}),
    races: createChurn({ clients: [2, 3, 4, 6] }),
    herd: createChurn({}),
    losses: createChurn({ clients: [2, 4, 8], keys: [1, 2, 3], puts: [0.2, 0.4] }),
    // A client waits 5 s after its server crashes, so new ones must keep arriving.
    crashes: createChurn({ clients: [8, 16], ramp: [200, 500, 1500], keys: [1, 2, 3, 3] }, [
      createCrashChurn({ from: SERVERS, atMost: 1 }, faultModel.crash.downMs),
    ]),
  },
  roles: { client, cache: cacheProtocol, db: databaseProtocol },
  serviceRoles: ['cache', 'db'],
  actors: (p) => [
    ...SERVERS.map((id) => ({ id, role: 'server' })),
    { id: 'cache', role: 'cache' },
    { id: 'db', role: 'db' },
    ...createNumberedActors('c', p.clients, 'client'),
  ],
  durationMs: () => RUN_DURATION_MS,
  network: () => ({
    latency: parseDistribution('uniform:1:10'),
    latencyByRole: { client: parseDistribution('fixed:1') },
  }),
  rules: CACHE_ASIDE_RULES,
  createAudit: (report) => new CacheAsideRuleMonitor(report),
  stages: {
    'cache-aside': ['sequential'],
    'stale-sets': ['races'],
    herd: ['herd'],
    failures: ['losses', 'crashes'],
  },
  presentation: {
    states: {
      stored: { tone: 'good', verb: 'stores' },
      leased: { tone: 'warning', verb: 'leases' },
      deleted: { tone: 'faded', verb: 'deletes' },
    },
    messages: {
      ...CLIENT_MESSAGE_STYLES.background,
      Get: { style: 'request', legend: 'read' },
      Read: { style: 'request', legend: 'read' },
      Miss: { style: 'grant', legend: 'lease' },
      Set: { style: 'data', legend: 'set' },
      Write: { style: 'decide', legend: 'write' },
      Delete: { style: 'bad', legend: 'delete' },
      ...Object.fromEntries(
        ['Hit', 'Wait', 'Stored', 'Rejected', 'Deleted', 'Row', 'Written'].map((word) => [
          word,
          { style: 'reply' as const, legend: 'response', word },
        ]),
      ),
    },
  },
  getLookBackMs: () => 400,
});
