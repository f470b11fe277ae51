import { describe, expect, it } from 'vitest';
import type { DesignCall, DesignComponent } from '../../../src/load-simulator/model/design.ts';
import { DesignSimulation, simulateDesign } from '../../../src/load-simulator/simulation/index.ts';
import type { DesignRunMetrics } from '../../../src/load-simulator/simulation/metrics.ts';
import { compileDesignForEngine } from '../../../src/load-simulator/simulation/plan.ts';
import { createCall, createComponent, createDesign } from '../../support/design.ts';
import { compareDesignWithTheory, DESIGN_THEORY_CASES } from '../../support/queueing/design-cases.ts';
import { computeRetryAmplification } from '../../support/queueing/formulas.ts';

const createClient = (rate: number, timeoutMs = 3_600_000) =>
  createComponent('people', 'client', { requestRate: `poisson:${rate}`, timeout: timeoutMs });
const measure = (
  components: DesignComponent[],
  calls: DesignCall[],
  seconds: number,
  seed = 1,
): DesignRunMetrics => simulateDesign(createDesign(components, calls), { seed, seconds });
const getComponent = (metrics: DesignRunMetrics, name: string) =>
  metrics.components.find((c) => c.name === name)!;
const expectWithinPercent = (value: number, expected: number, percent: number) =>
  expect(Math.abs(value / expected - 1), `${value}, expected ${expected}`).toBeLessThan(percent / 100);

describe('agreement with queueing theory', () => {
  it.each(DESIGN_THEORY_CASES)('$name', { tags: 'slow' }, (c) => {
    expect(compareDesignWithTheory(c).filter(({ ok }) => !ok)).toEqual([]);
  });

  it('an immediate hedge halves exponential latency and doubles the work', { tags: 'slow' }, () => {
    const wide = createComponent('wide', 'service', {
      instances: 1,
      concurrency: 10_000,
      processingTime: 'exp:100',
    });
    const metrics = measure(
      [createClient(50), wide],
      [createCall('people', 'wide', { hedgeDelayMs: 0 })],
      1000,
    );
    expectWithinPercent(metrics.clients[0]!.latency.mean, 50, 2);
    expectWithinPercent(getComponent(metrics, 'wide').requestCount / metrics.calls[0]!.firstAttempts, 2, 1);
    // The losing request also runs to completion, so a payment would be charged twice.
    expectWithinPercent(metrics.calls[0]!.duplicates / metrics.calls[0]!.firstAttempts, 1, 1);
  });
});

describe('calls', () => {
  it('a call times out while the callee finishes the wasted work', () => {
    const metrics = measure(
      [
        createClient(20),
        createComponent('slow', 'service', { instances: 1, concurrency: 10_000, processingTime: 'exp:100' }),
      ],
      [createCall('people', 'slow', { timeout: 200 })],
      2000,
    );
    expectWithinPercent(metrics.calls[0]!.timedOut / metrics.calls[0]!.firstAttempts, Math.exp(-2), 3);
    expectWithinPercent(getComponent(metrics, 'slow').completedAfterTimeout, metrics.calls[0]!.timedOut, 1);
    expect(metrics.clients[0]!.latency.max).toBeLessThanOrEqual(200);
  });
});

describe('components', () => {
  it('a cache absorbs its hit rate of the database load', { tags: 'slow' }, () => {
    const metrics = measure(
      [
        createClient(200),
        createComponent('api', 'service'),
        createComponent('cache', 'cache', { hitRate: 0.8 }),
        createComponent('db', 'database'),
      ],
      [createCall('people', 'api'), createCall('api', 'cache'), createCall('api', 'db', { onMiss: true })],
      200,
    );
    expectWithinPercent(getComponent(metrics, 'cache').hitRate!, 0.8, 1);
    expectWithinPercent(
      getComponent(metrics, 'db').requestCount / getComponent(metrics, 'cache').requestCount,
      0.2,
      5,
    );
  });

  it('a read-through cache keeps serving while it waits for the origin', () => {
    const metrics = measure(
      [
        createClient(500),
        createComponent('cache', 'cache', { hitRate: 0.5 }),
        createComponent('db', 'database', { processingTime: 'exp:20' }),
      ],
      [createCall('people', 'cache'), createCall('cache', 'db')],
      50,
    );
    expect(getComponent(metrics, 'cache').waiting.max).toBe(0);
    expectWithinPercent(
      getComponent(metrics, 'db').requestCount / getComponent(metrics, 'cache').requestCount,
      0.5,
      5,
    );
  });

  it('consumers share the messages of a queue evenly', () => {
    const metrics = measure(
      [
        createClient(50),
        createComponent('jobs', 'queue'),
        createComponent('workers', 'service', { instances: 5, concurrency: 10, processingTime: 'exp:20' }),
      ],
      [createCall('people', 'jobs'), createCall('jobs', 'workers')],
      200,
    );
    expectWithinPercent(getComponent(metrics, 'workers').utilization, (50 * 0.02) / 50, 10);
  });

  it('a stream delivers each record once', { tags: 'slow' }, () => {
    const metrics = measure(
      [
        createClient(200),
        createComponent('log', 'stream', { shards: 8 }),
        createComponent('reader', 'service', { processingTime: 'exp:5' }),
      ],
      [createCall('people', 'log'), createCall('log', 'reader')],
      100,
    );
    expectWithinPercent(
      getComponent(metrics, 'reader').requestCount,
      getComponent(metrics, 'log').requestCount,
      1,
    );
  });

  it('a queue redelivers failed messages and then dead-letters them, losing none', { tags: 'slow' }, () => {
    const metrics = measure(
      [
        createClient(50),
        createComponent('jobs', 'queue', { visibilityTimeout: 1000, maxReceives: 3 }),
        createComponent('workers', 'service', {
          instances: 2,
          concurrency: 10,
          processingTime: 'exp:20',
          errors: 0.2,
        }),
      ],
      [createCall('people', 'jobs'), createCall('jobs', 'workers')],
      1000,
    );
    const { messages, requestCount } = getComponent(metrics, 'jobs');
    expectWithinPercent(messages!.deadLettered / requestCount, 0.2 ** 3, 15);
    expectWithinPercent(
      getComponent(metrics, 'workers').requestCount / requestCount,
      computeRetryAmplification(1, 3, 0.2),
      2,
    );
    expect(messages).toMatchObject({ lost: 0 });
    // The message was hidden for the visibility timeout after each of two failures.
    expect(messages!.maxAgeMs).toBeGreaterThanOrEqual(2000);
    expect(metrics.clients[0]!.failed).toEqual({ error: 0, refused: 0, throttled: 0, timedOut: 0 });
  });

  it('aborts a run whose open requests grow without bound and names the component', { tags: 'slow' }, () => {
    const slow = createComponent('bank', 'external', { processingTime: 'fixed:3600000', limit: 1e9 });
    const metrics = measure([createClient(100_000), slow], [createCall('people', 'bank')], 60);
    expect(metrics.abortReason).toMatch(
      /^The run stopped at \d+\.\d s because 500,000 requests were in flight, most of them in bank/,
    );
  });

  it('rejects a cycle of unconditional calls before running', () => {
    const parts = [createClient(1), createComponent('a', 'service'), createComponent('b', 'service')];
    const cycle = [createCall('people', 'a'), createCall('a', 'b'), createCall('b', 'a')];
    expect(() => measure(parts, cycle, 1)).toThrow(/a → b → a/);
  });

  it('produces the same metrics in slices as in a single pass', () => {
    const testDesign = createDesign(
      [
        createClient(100),
        createComponent('lb', 'balancer'),
        createComponent('api', 'service'),
        createComponent('db', 'database'),
      ],
      [
        createCall('people', 'lb'),
        createCall('lb', 'api', { timeout: 100, retries: { maxRetries: 2, backoff: 10 } }),
        createCall('api', 'db'),
      ],
    );
    const serialize = (metrics: DesignRunMetrics) => JSON.stringify(metrics);
    const sliced = new DesignSimulation(compileDesignForEngine(testDesign), { seed: 3, seconds: 20 });
    let slices = 0;
    while (!sliced.advance(777)) slices++;
    expect(slices).toBeGreaterThan(5);
    expect(serialize(sliced.getMetrics())).toBe(
      serialize(simulateDesign(testDesign, { seed: 3, seconds: 20 })),
    );
  });
});
