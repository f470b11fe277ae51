import { defineGrader } from '../../src/grader/exercise.ts';
import { createNumberedActors, createViolationHeadlineGetter } from '../../src/grader/scenario-helpers.ts';
import { type ClientScript, callAndWait, createScriptedClient } from '../../src/grader/script.ts';
import { CLIENT_MESSAGE_STYLES } from '../../src/sim/message-styles.ts';
import { booleanParam, intParam, type ParamValues } from '../../src/sim/params.ts';
import type { NodeContext } from '../../src/sim/protocol.ts';
import { parseDistribution, shuffleList } from '../../src/sim/random.ts';
import { defineScenario } from '../../src/sim/scenario.ts';
import { formatKey, properties, type WeightedServer } from './properties.ts';

const REQUEST_TIMEOUT_MS = 30;
/** Some names are prefixes of others, which exposes virtual node names that have no separator. */
const SERVER_NAMES = ['s1', 's2', 's3', 's4', 's5', 's11', 's12', 's21', 's22', 's31'];

const params = {
  keys: intParam({ description: 'number of keys per lookup', default: 60, min: 1, max: 1000 }),
  minServers: intParam({ description: 'smallest number of servers', default: 2, min: 2, max: 4 }),
  maxWeight: intParam({ description: 'largest weight of a server', default: 1, min: 1, max: 3 }),
  replicas: booleanParam({ description: 'also ask for preference lists', default: false }),
};

type Context = NodeContext<ParamValues<typeof params>>;

/**
 * Gives a router the servers in a random order and asks where the keys are. The history records only the
 * first key.
 */
function* configureAndQuery(
  ctx: Context,
  router: string,
  servers: readonly WeightedServer[],
  firstKey: number,
): ClientScript {
  const value = shuffleList(servers, () => ctx.random());
  yield* callAndWait(ctx, router, { f: 'configure', key: '', value }, REQUEST_TIMEOUT_MS, {
    f: 'configure',
    key: router,
    value,
  });
  const keys = Array.from({ length: ctx.params.keys }, (_, i) => formatKey(firstKey + i));
  for (const f of ctx.params.replicas ? ['lookup', 'replicas'] : ['lookup'])
    yield* callAndWait(ctx, router, { f, key: '', value: keys }, REQUEST_TIMEOUT_MS, {
      f,
      key: router,
      value: `${formatKey(firstKey)}…`,
    });
}

/** r1 sees one server join and another leave. r2 sees only the final list. */
const client = createScriptedClient(function* (ctx: Context) {
  const servers = shuffleList(SERVER_NAMES, () => ctx.random())
    .slice(0, ctx.randomInt(ctx.params.minServers, 4) + 1)
    .map((name) => ({ name, weight: ctx.random() < 0.7 ? 1 : ctx.randomInt(1, ctx.params.maxWeight) }));
  const remaining = servers.toSpliced(ctx.randomInt(1, servers.length - 1), 1);
  const firstKey = 1000 * ctx.randomInt(0, 999);
  for (const list of [servers.slice(1), servers, remaining])
    yield* configureAndQuery(ctx, 'r1', list, firstKey);
  yield* configureAndQuery(ctx, 'r2', remaining, firstKey);
});

export default defineGrader({
  role: 'router',
  scenario: defineScenario({
    id: 'consistent-hashing',
    title: 'Consistent hashing',
    summary: 'Two routers assign keys to servers while servers join and leave.',
    topic: 'storage',
    sources: ['Karger et al., Consistent Hashing and Random Trees (STOC 1997)'],
    params,
    presets: {
      equal: { title: 'Equal servers', description: 'One server joins, and then another leaves.' },
      weighted: {
        title: 'Servers with weights',
        description: 'Each lookup has enough keys to measure the balance.',
        settings: { keys: 400, minServers: 3, maxWeight: 3 },
      },
      replicated: {
        title: 'Three replicas per key',
        description: 'Some runs have fewer servers than replicas.',
        settings: { maxWeight: 2, replicas: true },
      },
    },
    roles: { client },
    actors: () => [...createNumberedActors('r', 2, 'router'), { id: 'client', role: 'client' }],
    durationMs: () => 300,
    network: () => ({ latency: parseDistribution('fixed:10') }),
    properties,
    mutants: {},
    metrics: {},
    presentation: {
      lanes: ['router'],
      states: {},
      messages: CLIENT_MESSAGE_STYLES.grouped,
      headline: createViolationHeadlineGetter('The routers agree and move only the keys that must move'),
    },
  }),
  stages: {
    ring: {
      presets: ['equal'],
      requiredProperties: ['every key has an owner', 'routers agree', 'minimal movement'],
    },
    balance: { presets: ['weighted'], requiredProperties: ['load follows the weights'] },
    replicas: {
      presets: ['replicated'],
      requiredProperties: ['preference lists are valid', 'preference lists are stable'],
    },
  },
});
