import {
  booleanParam,
  CLIENT_MESSAGE_STYLES,
  defineScenario,
  intParam,
  numberParam,
  type ParamValues,
  pickRandomElement,
  shuffleList,
  US_PER_MS,
} from '@quorum/sim';
import { DYNAMODB_CAPACITY_LIMITS } from '@quorum/sim/aws/dynamodb';
import { requireDefined } from '@quorum/util';
import type { ChurnModel } from '../../../src/grader/churn.ts';
import { defineGrader } from '../../../src/grader/exercise.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import {
  createExerciseNetwork,
  createNumberedActors,
  createViolationHeadlineGetter,
  defineNetworkAndDiskParams,
} from '../../../src/grader/scenario-helpers.ts';
import { callAndWait, createScriptedClient, sleep } from '../../../src/grader/script.ts';
import {
  allRequestsAnsweredProperty,
  boundedReadAttemptsProperty,
  noWastedReadUnitsProperty,
  pricesAreFreshProperty,
} from './properties.ts';
import { priceTableProtocol } from './table.ts';

const RUSH_DURATION_MS = 1200;
const faultModel = {
  roles: ['table'],
  delay: { maxMs: 15, untilMs: RUSH_DURATION_MS },
  service: { maxCallMs: 0, silenceRate: 0.4 },
  presets: ['rush', 'basket-rush', 'silent-rush'],
} as const satisfies FaultModel;

/** Clients send requests for this long. The timeout below includes the client's own round trip. */
const LOAD_DURATION_MS = 4500;
const CLIENT_TIMEOUT_MS = 5030;

const params = {
  ...defineNetworkAndDiskParams(LOAD_DURATION_MS + CLIENT_TIMEOUT_MS + 400),
  hot: booleanParam({
    description: 'whether a batch job periodically uses up a partition’s capacity',
    default: false,
  }),
  hotStart: intParam({
    description: 'time at which the batch job starts',
    default: 1,
    min: 0,
    max: 4,
    unit: 's',
  }),
  hotSeconds: intParam({
    description: 'time that the batch job spends on its first partition',
    default: 2,
    min: 1,
    max: 2,
    unit: 's',
  }),
  hotPartition: intParam({
    description: 'partition that the batch job reads first',
    default: 0,
    min: 0,
    max: 1,
    unit: 'index',
  }),
  silent: numberParam({
    description: 'fraction of calls that get no response',
    default: 0,
    min: 0,
    max: 1,
    unit: 'share',
  }),
  rush: booleanParam({
    description: 'whether all clients use the same items in quick succession',
    default: false,
  }),
  fullBasket: booleanParam({
    description: 'whether one basket has the largest number of items',
    default: false,
  }),
  baskets: booleanParam({
    description: 'whether shoppers check out with several items at once',
    default: false,
  }),
};

/**
 * Each client has its own items on both partitions, so every call to the table can be attributed to one
 * request. In a rush, they all share two items.
 */
const ITEMS_BY_CLIENT: Readonly<Record<string, readonly string[]>> = {
  c1: ['tea', 'milk', 'jam'],
  c2: ['rice', 'oil', 'ham'],
  c3: ['pen', 'soap', 'salt'],
};

const RUSH_ITEMS = ['tea', 'tea', 'milk'];
const MAX_BASKET_SIZE = 100;

/** Each client is both seller and shopper, so that reads closely follow writes. */
const client = createScriptedClient<ParamValues<typeof params>>(function* (ctx) {
  const { rush, baskets } = ctx.params;
  const ownItems = requireDefined(ITEMS_BY_CLIENT[ctx.nodeId], `the items of ${ctx.nodeId}`);
  const items = rush ? RUSH_ITEMS : ownItems;
  // The checks need an item's prices to be distinct. A price ends in its seller's number, and only the item's
  // owner gives it away, at most once.
  let price = 10 * ctx.randomInt(1, 5) + Number(ctx.nodeId.slice(1));
  const giveaways = new Set(ownItems);
  const checkOut = (basket: readonly string[], key = '') =>
    callAndWait(ctx, 'app', { f: 'basket', key, value: basket }, CLIENT_TIMEOUT_MS, {
      f: 'basket',
      key: basket.join(' '),
      value: null,
    });
  while (ctx.uptimeUs < (rush || ctx.params.fullBasket ? RUSH_DURATION_MS : LOAD_DURATION_MS) * US_PER_MS) {
    yield* sleep(rush ? ctx.randomInt(1, 10) : ctx.randomInt(20, 250));
    const key = pickRandomElement(ctx, items);
    price += 10;
    if (ctx.random() < 0.5) {
      const value = ctx.random() < 0.2 && giveaways.delete(key) ? 0 : price;
      yield* callAndWait(ctx, 'table', { f: 'put', key, value }, CLIENT_TIMEOUT_MS);
    }
    if (!rush) yield* sleep(ctx.randomInt(5, 30));
    const basket = shuffleList([...new Set(items)], ctx.random).slice(0, ctx.randomInt(1, 6));
    if (baskets && ctx.random() < 0.6) yield* checkOut(basket, key);
    else
      yield* callAndWait(
        ctx,
        'app',
        { f: ctx.random() < (rush ? 0.3 : 0.6) ? 'browse' : 'checkout', key, value: null },
        CLIENT_TIMEOUT_MS,
      );
  }
  if (!ctx.params.fullBasket || ctx.nodeId !== 'c1') return;
  const unpriced = Array.from({ length: MAX_BASKET_SIZE - items.length }, (_, i) => `i${i}`);
  yield* checkOut(shuffleList([...items, ...unpriced], ctx.random));
});

/**
 * The table injects the faults, so churn varies only the settings. A fault in the network could lose a
 * response that was already paid for, or a shopper's request.
 */
const createChurn = (faultParams: ChurnModel['params']): ChurnModel => ({
  params: { latency: ['uniform:1:15', 'mix:0.5*uniform:1:2+0.5*uniform:14:15'], ...faultParams },
  windowMs: [0, 0],
  intervalMs: [0, 0],
  faults: [],
});
const hotChurn = createChurn({ hotStart: [0, 1, 2, 3, 4], hotSeconds: [1, 2], hotPartition: [0, 1] });
/** A write and the next request must fit within the time that one slow response takes. */
const rushChurn = createChurn({ latency: ['mix:0.7*uniform:1:2+0.3*uniform:14:15'] });
const silentChurn = createChurn({ silent: [0.05, 0.2, faultModel.service.silenceRate] });

const CHURN_DESCRIPTION = 'Each seed has different random settings.';

export default defineGrader({
  role: 'server',
  serviceRoles: ['table'],
  scenario: defineScenario({
    id: 'dynamodb-reads',
    title: 'DynamoDB reads',
    summary: 'An online store reads prices from a DynamoDB table with replication lag and throttling.',
    topic: 'aws',
    sources: [DYNAMODB_CAPACITY_LIMITS.readUnit.source, DYNAMODB_CAPACITY_LIMITS.partitionReads.source],
    params,
    presets: {
      calm: { title: 'Prices change', description: 'A replica may not have the latest price yet.' },
      hot: {
        title: 'Hot partition',
        description: 'Reads from the hot partition are throttled.',
        settings: { hot: true },
      },
      silent: {
        title: 'Calls with no response',
        description: 'Some calls never return, so they need a timeout.',
        settings: { silent: 0.15 },
      },
      baskets: {
        title: 'Batch reads',
        description: 'Items are returned in any order, and some do not exist.',
        settings: { baskets: true, silent: 0.05 },
      },
      'hot-baskets': {
        title: 'Partial batch results',
        description: 'Keys in the hot partition are returned as unprocessed.',
        settings: { baskets: true, hot: true },
      },
      rush: {
        title: 'Shoppers rush for the same items',
        description: 'A price changes while a read for another shopper is in flight.',
        settings: { rush: true },
      },
      'basket-rush': {
        title: 'Baskets share items',
        description: 'Several baskets with the same items are in flight while prices change.',
        settings: { rush: true, baskets: true },
      },
      'silent-rush': {
        title: 'Calls with no response during a rush',
        description: 'Prices change while several shoppers wait for a retry.',
        settings: { rush: true, silent: 0.2 },
      },
      'large-basket': {
        title: 'A full basket',
        description: 'One basket has as many items as a batch can hold.',
        settings: { baskets: true, hot: true, fullBasket: true },
      },
      'latency-churn': { title: 'Random latency', description: CHURN_DESCRIPTION },
      'hot-churn': { title: 'Random throttling', description: CHURN_DESCRIPTION, settings: { hot: true } },
      'silent-churn': { title: 'Random calls with no response', description: CHURN_DESCRIPTION },
      'hot-basket-churn': {
        title: 'Batch reads with random throttling',
        description: CHURN_DESCRIPTION,
        settings: { baskets: true, hot: true },
      },
      'silent-basket-churn': {
        title: 'Random batch reads with no response',
        description: CHURN_DESCRIPTION,
        settings: { baskets: true },
      },
    },
    roles: { client, table: priceTableProtocol },
    actors: () => [
      { id: 'app', role: 'server' },
      { id: 'table', role: 'table' },
      ...createNumberedActors('c', 3, 'client'),
    ],
    durationMs: (p) => p.duration,
    network: createExerciseNetwork,
    properties: {
      'prices are fresh enough': pricesAreFreshProperty,
      'retries back off': boundedReadAttemptsProperty,
      'every request gets a response': allRequestsAnsweredProperty,
      'no wasted read capacity': noWastedReadUnitsProperty,
    },
    mutants: {},
    metrics: {},
    presentation: {
      lanes: ['server', 'table'],
      states: { serving: { tone: 'quiet' }, throttling: { tone: 'warning' } },
      messages: {
        ...CLIENT_MESSAGE_STYLES.grouped,
        GetItem: { style: 'request', legend: 'read' },
        BatchGetItem: { style: 'request', legend: 'read' },
        Item: { style: 'data', legend: 'items' },
        Items: { style: 'data', legend: 'items' },
        Throttled: { style: 'bad', legend: 'throttled' },
      },
      footer: 'Replication lag is set to 100 to 900 ms so that stale reads appear in a short run.',
      headline: createViolationHeadlineGetter('Every price is fresh enough'),
    },
  }),
  faultModel,
  churn: {
    'latency-churn': createChurn({}),
    rush: rushChurn,
    'silent-rush': rushChurn,
    'basket-rush': rushChurn,
    'hot-churn': hotChurn,
    'silent-churn': silentChurn,
    'hot-basket-churn': hotChurn,
    'silent-basket-churn': silentChurn,
  },
  stages: {
    consistency: {
      presets: ['calm', 'latency-churn', 'rush'],
      requiredProperties: [
        'prices are fresh enough',
        'every request gets a response',
        'no wasted read capacity',
      ],
    },
    throttling: {
      presets: ['hot', 'silent', 'hot-churn', 'silent-churn', 'silent-rush'],
      requiredProperties: ['retries back off'],
    },
    batches: {
      presets: [
        'hot-baskets',
        'baskets',
        'hot-basket-churn',
        'silent-basket-churn',
        'basket-rush',
        'large-basket',
      ],
      requiredProperties: [],
    },
  },
});
