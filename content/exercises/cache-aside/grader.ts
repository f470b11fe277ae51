import {
  CLIENT_MESSAGE_STYLES,
  distributionParam,
  intParam,
  numberParam,
  type ParamValues,
  parseDistribution,
  pickRandomElement,
  US_PER_MS,
} from '@quorum/sim';
import lessonScenario from '../../../scenarios/cache/scenario.ts';
import { type ChurnModel, createCrashChurn } from '../../../src/grader/churn.ts';
import { defineRuleMonitorGrader } from '../../../src/grader/patterns/audit.ts';
import { createNumberedActors } from '../../../src/grader/scenario-helpers.ts';
import { callAndWait, createScriptedClient, sleep } from '../../../src/grader/script.ts';
import { CACHE_ASIDE_RULES, CacheAsideRuleMonitor, QUIET_PERIOD_START_MS } from './audit.ts';
import { cacheProtocol, databaseProtocol, INITIAL_PRICES } from './services.ts';

/** Gets outlast puts, so that a stale value is noticed soon after it is cached. */
const PUTS_END_MS = 1500;
const GETS_END_MS = 2200;
/** This includes the client's own round trip. */
const CLIENT_TIMEOUT_MS = 5010;
const KEYS = [...INITIAL_PRICES.keys()];
const SERVERS = ['s1', 's2', 's3'];

const FAST = 'uniform:1:10';
const DELAYED_TYPES = ['Get', 'Hit', 'Miss', 'Set', 'Delete', 'Read', 'Row', 'Write', 'Written'] as const;
const mapDelayedTypes = <T>(getValue: (type: (typeof DELAYED_TYPES)[number]) => T) =>
  Object.fromEntries(DELAYED_TYPES.map((type) => [`latency${type}`, getValue(type)])) as Record<
    `latency${(typeof DELAYED_TYPES)[number]}`,
    T
  >;
const defineShareParam = (description: string, share: number) =>
  numberParam({ description, default: share, min: 0, max: 1, unit: 'share' });

const params = {
  clients: intParam({ description: 'number of clients', default: 4, min: 1, max: 8, unit: 'clients' }),
  keys: intParam({ description: 'number of busy keys', default: 1, min: 1, max: KEYS.length, unit: 'keys' }),
  puts: defineShareParam('fraction of requests that are puts', 0.3),
  lostGets: defineShareParam('fraction of Get calls with no response', 0),
  lostSets: defineShareParam('fraction of Set calls with no response', 0),
  lostDeletes: defineShareParam('fraction of Delete calls with no response', 0),
  ...mapDelayedTypes((type) => distributionParam({ description: `latency of ${type}`, default: FAST })),
};

const client = createScriptedClient<ParamValues<typeof params>>(function* (ctx) {
  const call = (f: string, key: string, value: number | null = null) =>
    callAndWait(ctx, pickRandomElement(ctx, SERVERS), { f, key, value }, CLIENT_TIMEOUT_MS);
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
  params: { keys: [1, 1, 2, 3], puts: [0.1, 0.3, 0.6], ...churnParams },
  windowMs: [0, 1500],
  intervalMs: [200, 700],
  faults,
});
/** A fill takes four messages, so even the slowest one arrives before its lease expires. */
const LATENCIES = mapDelayedTypes(() => [FAST, FAST, `mix:0.7*${FAST}+0.3*uniform:10:200`, 'uniform:1:200']);
const LOSS_RATES = [0, 0.2, 0.5];
const LOSSES = { lostGets: LOSS_RATES, lostSets: LOSS_RATES, lostDeletes: LOSS_RATES };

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
  churn: {
    sequential: createChurn({}),
    races: createChurn({ ...LATENCIES, clients: [2, 3, 4] }),
    herd: createChurn(LATENCIES),
    losses: createChurn({ ...LATENCIES, ...LOSSES }),
    crashes: createChurn({ ...LATENCIES, ...LOSSES }, [
      createCrashChurn({ from: SERVERS, atMost: 1 }, [5, 300]),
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
  durationMs: () => 16_000,
  network: (p) => ({
    latency: parseDistribution(FAST),
    latencyByRole: { client: parseDistribution('fixed:1') },
    latencyByMessageType: Object.fromEntries(DELAYED_TYPES.map((type) => [type, p[`latency${type}`]])),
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
