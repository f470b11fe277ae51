import type { NodeContext } from '@quorum/sim';
import {
  booleanParam,
  CLIENT_MESSAGE_STYLES,
  defineScenario,
  intParam,
  type ParamValues,
  parseDistribution,
  pickRandomElement,
  shuffleList,
} from '@quorum/sim';
import { defineGrader } from '../../../src/grader/exercise.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import { createNumberedActors, createViolationHeadlineGetter } from '../../../src/grader/scenario-helpers.ts';
import { type ClientScript, callAndWait, createScriptedClient } from '../../../src/grader/script.ts';
import { formatKeyRange, listKeysInRange, properties, type WeightedServer } from './properties.ts';

/** Routers don't crash, and no messages are lost. */
const faultModel = {
  roles: ['client'],
  presets: [],
} as const satisfies FaultModel;

const REQUEST_TIMEOUT_MS = 30;
/** Some names are prefixes of others, which exposes virtual node names that have no separator. */
const SERVER_NAMES = ['s1', 's2', 's3', 's4', 's5', 's11', 's12', 's21', 's22', 's31'];

const MAX_SERVERS = 5;

const params = {
  changes: intParam({ description: 'number of joins and departures', default: 5, min: 1, max: 10 }),
  keys: intParam({ description: 'number of keys per lookup', default: 60, min: 1, max: 1000 }),
  minServers: intParam({ description: 'smallest number of servers', default: 2, min: 2, max: 4 }),
  maxWeight: intParam({ description: 'largest weight of a server', default: 1, min: 1, max: 3 }),
  replicas: booleanParam({ description: 'also ask for preference lists', default: false }),
};

type Context = NodeContext<ParamValues<typeof params>>;

/** Lists the servers at the start and after each change. There are few candidates, so servers often rejoin. */
function planServerLists(ctx: Context): WeightedServer[][] {
  const { changes, minServers, maxWeight } = ctx.params;
  const candidates = shuffleList(SERVER_NAMES, ctx.random)
    .slice(0, MAX_SERVERS + 1)
    .map((name) => ({ name, weight: ctx.random() < 0.7 ? 1 : ctx.randomInt(1, maxWeight) }));
  let servers = candidates.slice(0, ctx.randomInt(minServers, MAX_SERVERS));
  const lists = [servers];
  while (lists.length <= changes) {
    const isJoin = servers.length === minServers || (servers.length < MAX_SERVERS && ctx.random() < 0.5);
    const absent = candidates.filter((server) => !servers.includes(server));
    servers = isJoin
      ? [...servers, pickRandomElement(ctx, absent)]
      : servers.toSpliced(ctx.randomInt(0, servers.length - 1), 1);
    lists.push(servers);
  }
  return lists;
}

/**
 * Asks where the keys are. Queries overlap only in part and can run backward, so an answer must not depend on the
 * other keys in the request. The history records only the first key and the last.
 */
function* queryRouter(ctx: Context, router: string, lowestKey: number): ClientScript {
  const { keys: keyCount, replicas } = ctx.params;
  const low = lowestKey + ctx.randomInt(0, Math.floor(keyCount / 4));
  const high = low + keyCount - 1;
  const range = ctx.random() < 0.5 ? formatKeyRange(low, high) : formatKeyRange(high, low);
  for (const f of replicas ? shuffleList(['lookup', 'replicas'], ctx.random) : ['lookup'])
    yield* callAndWait(ctx, router, { f, key: '', value: listKeysInRange(range) }, REQUEST_TIMEOUT_MS, {
      f,
      key: router,
      value: range,
    });
}

/** Each router misses some lists and gets others without a query. Both answer for the last list. */
const client = createScriptedClient(function* (ctx: Context) {
  const lists = planServerLists(ctx);
  const lowestKey = 1000 * ctx.randomInt(0, 999);
  for (const servers of lists)
    for (const router of ['r1', 'r2']) {
      const isLast = servers === lists.at(-1);
      if (!isLast && ctx.random() < 0.4) continue;
      const request = { f: 'configure', key: '', value: shuffleList(servers, ctx.random) };
      yield* callAndWait(ctx, router, request, REQUEST_TIMEOUT_MS, { ...request, key: router });
      if (isLast || ctx.random() < 0.8) yield* queryRouter(ctx, router, lowestKey);
    }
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
      equal: {
        title: 'Equal servers',
        description: 'Servers join and leave, and each router misses some of the lists.',
      },
      weighted: {
        title: 'Servers with weights',
        description: 'Each lookup has enough keys to measure the balance.',
        settings: { keys: 400, changes: 2, minServers: 3, maxWeight: 3 },
      },
      replicated: {
        title: 'Three replicas per key',
        description: 'Some runs have fewer servers than replicas.',
        settings: { maxWeight: 2, replicas: true },
      },
    },
    roles: { client },
    actors: () => [...createNumberedActors('r', 2, 'router'), { id: 'client', role: 'client' }],
    durationMs: ({ changes }) => (changes + 1) * 130,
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
  faultModel,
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
