import { intParam, numberParam } from '@quorum/sim';
import {
  DEFAULT_LAMBDA_POOL_RULES,
  LambdaEnvironmentPool,
  MAIN_LAMBDA_INDEX,
} from '@quorum/sim/aws/environments';
import { LAMBDA_LIMITS } from '@quorum/sim/aws/lambda';
import { defineComponentKind } from '../kind.ts';
import type { AdmissionGate } from '../mechanisms/gates.ts';
import { OUTCOME_THROTTLED } from '../mechanisms/outcomes.ts';
import {
  APPLICATION_RESPONSE_SIZE_SETTING,
  defineErrorRateSetting,
  defineServiceTimeSetting,
} from './shared.ts';

export default defineComponentKind({
  id: 'lambda',
  title: 'Lambda function',
  description:
    'A serverless function. Each execution environment handles one request at a time, and new environments incur a cold start.',
  aliases: ['function', 'faas', 'serverless', 'cloud function'],
  settings: {
    processingTime: defineServiceTimeSetting('exp:50'),
    coldStart: {
      param: numberParam({
        description: 'the time it takes to initialize a new execution environment',
        unit: 'ms',
        default: 400,
        min: 0,
        max: 60_000,
      }),
      phrase: 'cold start #',
    },
    concurrency: {
      param: intParam({
        description: 'the concurrency limit (excess requests are throttled)',
        unit: 'requests',
        default: LAMBDA_LIMITS.concurrencyLimit.value,
        min: 0,
        max: 1_000_000,
      }),
      phrase: 'concurrency #',
    },
    memory: {
      param: intParam({
        description: 'the memory size, which also determines CPU allocation and price',
        unit: 'MB',
        default: 512,
        min: 128,
        max: 10_240,
      }),
      phrase: '# memory',
    },
    errors: defineErrorRateSetting(),
    responseSize: APPLICATION_RESPONSE_SIZE_SETTING,
  },
  sizeSetting: 'responseSize',
  getBilledUsage: (_, month) => [
    ['lambda.requests', month.requests],
    ['lambda.x86', month['GB-seconds'] ?? 0],
  ],
  station: (settings) => ({
    isManaged: true,
    // Messages from a queue wait in the queue instead of being throttled, as with the maximum concurrency of
    // an event source.
    concurrency: Math.max(1, settings.concurrency),
    serviceTime: settings.processingTime,
    errorRate: settings.errors,
    queueLimit: 0,
    createGate: () => new EnvironmentPoolGate(settings.concurrency, settings.coldStart),
    pollIntervalMs: LAMBDA_LIMITS.pollEvery.value,
    memoryGigabytes: settings.memory / 1024,
  }),
});

/**
 * How long an idle environment is kept. AWS documents only that this is nondeterministic, so we use the same
 * assumption as `packages/sim/src/aws/lambda.ts`.
 */
const IDLE_LIFETIME_MS = 300_000;

/** Uses the same pool of execution environments as the `lambda` scenario. */
class EnvironmentPoolGate implements AdmissionGate {
  resourceId = -1;
  readonly billableUsage = {};
  // The function's concurrency slots already measure its utilization.
  readonly usedCapacity = new Float64Array(0);
  readonly #pool: LambdaEnvironmentPool;
  readonly #coldStartMs: number;

  constructor(concurrency: number, coldStartMs: number) {
    this.#coldStartMs = coldStartMs;
    this.#pool = new LambdaEnvironmentPool(
      {
        concurrencyLimit: concurrency,
        reserved: -1,
        provisioned: 0,
        scalingRate: LAMBDA_LIMITS.scalingRate.value,
        requestsPerConcurrency: LAMBDA_LIMITS.requestsPerConcurrency.value,
      },
      DEFAULT_LAMBDA_POOL_RULES,
    );
  }

  admit(nowUs: number): number {
    this.resourceId = this.#pool.acquire(nowUs, MAIN_LAMBDA_INDEX);
    if (this.resourceId < 0) return -OUTCOME_THROTTLED;
    this.#pool.setIdleLifetime(this.resourceId, IDLE_LIFETIME_MS * 1000);
    return this.#pool.wasColdStart ? this.#coldStartMs : 0;
  }

  leave(nowUs: number, resourceId: number): void {
    this.#pool.release(nowUs, resourceId);
  }
}
