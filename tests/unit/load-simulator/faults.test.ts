import { describe, expect, it } from 'vitest';
import { computeSuccessRate as answeredShare } from '../../../src/load-simulator/analysis/summary.ts';
import type { DesignCall, DesignComponent, DesignFault } from '../../../src/load-simulator/model/design.ts';
import { listZonesPaddedWithDefaults } from '../../../src/load-simulator/model/regions.ts';
import { simulateDesign } from '../../../src/load-simulator/simulation/index.ts';
import type { DesignRunMetrics } from '../../../src/load-simulator/simulation/metrics.ts';
import { createCall, createComponent, createDesign } from '../../support/design.ts';

const SECONDS = 100;
/**
 * Simulates 100 seconds after a 20-second warm-up, with one fault that starts at 50 seconds and lasts 30 by
 * default.
 */
const runWithFault = (
  components: DesignComponent[],
  calls: DesignCall[],
  effect: DesignFault['effect'],
  durationMs = 30_000,
): DesignRunMetrics =>
  simulateDesign(createDesign(components, calls), {
    seed: 1,
    seconds: SECONDS,
    warmUpSeconds: 20,
    faults: [{ atMs: 50_000, durationMs, effect }],
  });

const people = createComponent('people', 'client', { requestRate: 'poisson:200', timeout: 2000 });
const getComponent = (metrics: DesignRunMetrics, name: string) =>
  metrics.components.find((c) => c.name === name)!;
/** Sums a series over the intervals that end between `from` and `to` seconds. */
const sumBetween = (metrics: DesignRunMetrics, series: readonly number[], from: number, to: number): number =>
  series.reduce(
    (sum, n, i) =>
      metrics.sampleTimesMs[i]! > from * 1000 && metrics.sampleTimesMs[i]! <= to * 1000 ? sum + n : sum,
    0,
  );

describe('faults', () => {
  it('a lost instance fails its share of requests until the health checks notice', () => {
    const metrics = runWithFault(
      [
        people,
        createComponent('lb', 'balancer', { algorithm: 'round-robin', detectionDelay: 5000 }),
        createComponent('api', 'service', { instances: 4 }),
      ],
      [createCall('people', 'lb'), createCall('lb', 'api')],
      { kind: 'kill', component: 'api', instances: 1 },
    );
    const { failed, instances } = getComponent(metrics, 'api').series;
    expect(sumBetween(metrics, failed, 50, 55) / (5 * 200)).toBeCloseTo(0.25, 1);
    expect(sumBetween(metrics, failed, 20, 49) + sumBetween(metrics, failed, 56, 120)).toBe(0);
    expect([instances[10], instances[40], instances[99]]).toEqual([4, 3, 4]);
  });

  it('a lost primary takes no writes until the standby has taken over; replicas go on answering reads', () => {
    const metrics = runWithFault(
      [people, createComponent('db', 'database', { replicas: 1, reads: 0.5, failover: 10_000 })],
      [createCall('people', 'db')],
      { kind: 'kill', component: 'db', instances: 1 },
      Number.POSITIVE_INFINITY,
    );
    const { failed } = getComponent(metrics, 'db').series;
    expect(sumBetween(metrics, failed, 50, 60) / (10 * 200)).toBeCloseTo(0.5, 1);
    expect(sumBetween(metrics, failed, 61, 120)).toBe(0);
  });

  it('a lost zone takes down its instances but not managed services', () => {
    const components = [
      people,
      createComponent('api', 'service', { instances: 3 }),
      createComponent('db', 'database', { standby: 'no-standby' }, { zone: 'eu-1' }),
      createComponent('table', 'dynamodb'),
    ];
    const calls = [createCall('people', 'api'), createCall('api', 'db'), createCall('api', 'table')];
    expect(listZonesPaddedWithDefaults(createDesign(components, calls))).toEqual(['eu-1', 'a', 'b']);
    const getSurvivingInstances = (zone: string) => {
      const metrics = runWithFault(components, calls, { kind: 'lose-zone', zone });
      return ['api', 'db', 'table'].map((name) => Math.min(...getComponent(metrics, name).series.instances));
    };
    expect(getSurvivingInstances('eu-1')).toEqual([2, 0, 1]);
    expect(getSurvivingInstances('a')).toEqual([2, 1, 1]);
    expect(() => getSurvivingInstances('mars')).toThrow(
      'Unknown zone `mars`. Choose one of these: eu-1, a, b.',
    );
  });

  it('a traffic surge, a slowdown, errors and a cold cache each affect the right component', {
    tags: 'slow',
  }, () => {
    const components = [
      people,
      createComponent('api', 'service'),
      createComponent('cache', 'cache', { hitRate: 0.9, keyCount: 10_000 }),
      createComponent('db', 'database', { processingTime: 'exp:5' }),
    ];
    const calls = [
      createCall('people', 'api'),
      createCall('api', 'cache'),
      createCall('api', 'db', { onMiss: true }),
    ];
    const surge = runWithFault(components, calls, { kind: 'traffic', factor: 3 });
    const { sent } = surge.clients[0]!.series;
    expect(sumBetween(surge, sent, 50, 80) / sumBetween(surge, sent, 20, 50)).toBeCloseTo(3, 0);
    expect(sumBetween(surge, sent, 90, 120) / sumBetween(surge, sent, 20, 50)).toBeCloseTo(1, 1);
    const slow = runWithFault(components, calls, { kind: 'slow', component: 'db', factor: 10 });
    expect(
      getComponent(slow, 'db').series.utilization[45]! / getComponent(slow, 'db').series.utilization[10]!,
    ).toBeGreaterThan(5);
    const errors = runWithFault(components, calls, { kind: 'errors', component: 'db', share: 0.5 });
    expect(getComponent(errors, 'db').errors / (30 * 200 * 0.1 * 0.5)).toBeCloseTo(1, 0);
    const cold = runWithFault(components, calls, { kind: 'cold-cache', component: 'cache' });
    expect(
      getComponent(cold, 'db').series.utilization[30]! / getComponent(cold, 'db').series.utilization[20]!,
    ).toBeGreaterThan(3);
  });

  it('a poison message fails until it is dead-lettered', () => {
    const metrics = runWithFault(
      [
        people,
        createComponent('jobs', 'queue', { visibilityTimeout: 1000, maxReceives: 3 }),
        createComponent('workers', 'service'),
      ],
      [createCall('people', 'jobs'), createCall('jobs', 'workers')],
      { kind: 'poison', component: 'jobs' },
    );
    expect(getComponent(metrics, 'jobs').messages).toMatchObject({ deadLettered: 1, lost: 0 });
  });

  it('message age keeps growing while consumers fail, even when messages are hidden', () => {
    const metrics = runWithFault(
      [
        people,
        createComponent('jobs', 'queue'),
        createComponent('workers', 'service'),
        createComponent('db', 'database'),
      ],
      [createCall('people', 'jobs'), createCall('jobs', 'workers'), createCall('workers', 'db')],
      { kind: 'kill', component: 'db' },
      20_000,
    );
    const { oldestAgeMs, oldestVisibleAgeMs } = getComponent(metrics, 'jobs').series;
    // Each message is received and fails immediately, so none is waiting and none is processed.
    expect(Math.max(...oldestVisibleAgeMs.slice(32, 48))).toBeLessThan(1000);
    for (let i = 32; i < 48; i++) expect(oldestAgeMs[i]! - oldestAgeMs[i - 1]!).toBeCloseTo(1000, -2);
    expect(oldestAgeMs[99]).toBeLessThan(1000);
  });

  it('a service scales out under load after its startup delay', () => {
    const metrics = runWithFault(
      [
        people,
        createComponent('api', 'service', {
          instances: 2,
          concurrency: 4,
          maxInstances: 10,
          startupTime: 10_000,
          processingTime: 'exp:20',
        }),
      ],
      [createCall('people', 'api')],
      { kind: 'traffic', factor: 4 },
      Number.POSITIVE_INFINITY,
    );
    const { instances } = getComponent(metrics, 'api').series;
    expect(instances[30]).toBeLessThan(5);
    expect(instances[99]).toBeGreaterThanOrEqual(6);
  });
});

it("losing a Region takes down all of its instances, and losing a zone only that zone's share", () => {
  const components = [
    createComponent('people', 'client'),
    createComponent('shop', 'service', { instances: 3 }, { zone: 'Region eu' }),
  ];
  const measureSuccessRate = (zone: string) =>
    answeredShare(runWithFault(components, [createCall('people', 'shop')], { kind: 'lose-zone', zone }));
  expect(measureSuccessRate('Region eu')).toBeLessThan(0.72);
  expect(measureSuccessRate('a')).toBeCloseTo(0.9, 1);
});

it.each([
  ['dynamodb', { keys: 'zipf:2', writeShare: 1 }],
  ['stream', { keys: 'zipf:2', shards: 8 }],
] as const)('retries do not cure a hot key of a %s', { tags: 'slow' }, (kind, settings) => {
  const components = [
    createComponent('people', 'client', { requestRate: 'poisson:3000' }),
    createComponent('store', kind, settings),
  ];
  const measureSuccessRate = (maxRetries: number) =>
    answeredShare(
      simulateDesign(
        createDesign(components, [createCall('people', 'store', { retries: { maxRetries, backoff: 1 } })]),
        {
          seed: 1,
          seconds: 10,
        },
      ),
    );
  expect(measureSuccessRate(0)).toBeLessThan(0.8);
  expect(measureSuccessRate(3)).toBeCloseTo(measureSuccessRate(0), 1);
});
