/**
 * The variants of the design task. They differ in load and in how much work one instance can do, and each budget
 * is close to what a well-sized design costs. Someone else's instance counts are therefore usually too low for
 * the SLOs or too high for the budget. `npm run bench -- exam-variants` solves every variant.
 */

import { createRandomStream, shuffleList } from '@quorum/sim';
import { formatCountWithNoun, getElementOrThrow } from '@quorum/util';

export const MAX_CACHE_HIT_RATE = 0.8;
/** The faults multiply the traffic and the catalog's service time by these factors. */
export const SURGE_FACTOR = 2.5;
export const SLOWDOWN_FACTOR = 3;

/** Approximate monthly list prices in dollars, which only serve to set the budget. */
const MONTHLY_DOLLARS = {
  serviceInstance: 60,
  databaseInstance: 120,
  cache: 95,
  queuePerRequestPerSecond: 3.2,
  dataTransferPerRequestPerSecond: 0.95,
};
/** The budget leaves this much room above the reference design, so that other sound designs fit too. */
const BUDGET_MARGIN = 1.08;

const random = createRandomStream(0, 'design task');
const pick = (...values: number[]) => getElementOrThrow(values, Math.floor(random() * values.length));

const VARIANTS = shuffleList(
  [120, 160, 200, 240].flatMap((requestsPerSecond) =>
    [3, 6, 16].flatMap((shopConcurrency) =>
      [3, 8, 24].flatMap((receiptsConcurrency) =>
        [1, 2, 4].map((connections) => ({
          requestsPerSecond,
          shopConcurrency,
          receiptsConcurrency,
          connections,
          shopMs: pick(10, 15, 20),
          catalogMs: pick(20, 24, 28),
          paymentsMs: pick(40, 50, 60),
          receiptsMs: pick(80, 100, 120),
        })),
      ),
    ),
  ),
  random,
);
type DesignVariant = (typeof VARIANTS)[number];

/** This many learners in a row get different variants. */
export const DESIGN_VARIANT_COUNT = VARIANTS.length;
const getVariant = (learnerId: number) => getElementOrThrow(VARIANTS, learnerId % VARIANTS.length);

/** The number of instances of each service, and of the catalog's read replicas. */
interface ShopDesignSizing {
  readonly shopInstanceCount: number;
  readonly receiptWorkerCount: number;
  readonly replicaCount: number;
}

/** Sizes each component for its worst fault by Little's law (concurrency = arrival rate × time), with headroom. */
export function computeReferenceSizing(learnerId: number): ShopDesignSizing {
  const variant = getVariant(learnerId);
  const countInstances = (busyMsPerOrder: number, concurrency: number) =>
    Math.ceil((variant.requestsPerSecond * busyMsPerOrder) / 1000 / concurrency);
  const catalogMsPerOrder = (1 - MAX_CACHE_HIT_RATE) * variant.catalogMs;
  // A worker of the shop also waits about 15 ms for the cache and the queue.
  const orderMs = variant.shopMs + catalogMsPerOrder + variant.paymentsMs + 15;
  return {
    shopInstanceCount: Math.max(3, countInstances(1.2 * SURGE_FACTOR * orderMs, variant.shopConcurrency)),
    receiptWorkerCount: countInstances(SURGE_FACTOR * variant.receiptsMs, variant.receiptsConcurrency),
    replicaCount: countInstances(1.6 * SLOWDOWN_FACTOR * catalogMsPerOrder, variant.connections),
  };
}

function computeBudgetDollars(
  { requestsPerSecond }: DesignVariant,
  { shopInstanceCount, receiptWorkerCount, replicaCount }: ShopDesignSizing,
): number {
  const dollars =
    (shopInstanceCount + receiptWorkerCount) * MONTHLY_DOLLARS.serviceInstance +
    // The primary has a standby.
    (2 + replicaCount) * MONTHLY_DOLLARS.databaseInstance +
    MONTHLY_DOLLARS.cache +
    // A surge makes a sixth of the run busier, and every request is billed.
    requestsPerSecond *
      (1 + (SURGE_FACTOR - 1) / 6) *
      (MONTHLY_DOLLARS.queuePerRequestPerSecond + MONTHLY_DOLLARS.dataTransferPerRequestPerSecond);
  return 50 * Math.ceil((BUDGET_MARGIN * dollars) / 50);
}

/** Returns the learner's starting design, which fails under its own load. */
export function createStarterDesign(learnerId: number): string {
  const variant = getVariant(learnerId);
  return `Checkout
buyers: client, ${variant.requestsPerSecond}/s
shop: service, 1 instance, concurrency ${variant.shopConcurrency}, ${variant.shopMs} ms, responses of 4 KB
catalogue: database, ${formatCountWithNoun(variant.connections, 'connection')}, 100% reads, ${variant.catalogMs} ms
payments: external, ${variant.paymentsMs} ms
receipts: service, 1 instance, concurrency ${variant.receiptsConcurrency}, ${variant.receiptsMs} ms
buyers -> shop
shop -> catalogue
shop -> payments
shop -> receipts
p99 < 800 ms
availability 99.5%
no data loss
message age < 1 min
at most $${computeBudgetDollars(variant, computeReferenceSizing(learnerId))} per month`;
}

/** Returns a solution to the learner's task. It is used to verify the task and is never shown. */
export const createReferenceDesign = (
  learnerId: number,
  { shopInstanceCount, receiptWorkerCount, replicaCount } = computeReferenceSizing(learnerId),
): string =>
  createStarterDesign(learnerId)
    .replace('shop: service, 1 instance', `shop: service, ${shopInstanceCount} instances`)
    .replace('receipts: service, 1 instance', `receipts: service, ${receiptWorkerCount} instances`)
    .replace('100% reads', `${replicaCount} replicas, 100% reads`)
    .replace(
      'buyers -> shop',
      `hot: cache, ${100 * MAX_CACHE_HIT_RATE}% hit rate\nmails: queue, visibility timeout 5 s\nbuyers -> shop: 4 retries, idempotent`,
    )
    .replace('shop -> catalogue', 'shop -> hot\nshop -> catalogue: on a miss')
    .replace('shop -> payments', 'shop -> payments: 2 retries, idempotent')
    .replace('shop -> receipts', 'shop -> mails -> receipts');
