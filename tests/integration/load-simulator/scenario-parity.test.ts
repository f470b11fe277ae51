// @module-tag slow

import type { Scenario } from '@quorum/sim';
import { createRunConfig, simulate } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import breaker from '../../../scenarios/circuit-breaker/scenario.ts';
import dynamodb from '../../../scenarios/dynamodb/scenario.ts';
import kinesis from '../../../scenarios/kinesis/scenario.ts';
import lambda from '../../../scenarios/lambda/scenario.ts';
import rds from '../../../scenarios/rds/scenario.ts';
import s3 from '../../../scenarios/s3/scenario.ts';
import sqs from '../../../scenarios/sqs/scenario.ts';
import timeoutRetry from '../../../scenarios/timeout-retry/scenario.ts';
import type { DesignCall, DesignComponent, DesignFault } from '../../../src/load-simulator/model/design.ts';
import { simulateDesign } from '../../../src/load-simulator/simulation/index.ts';
import { createCall, createComponent, createDesign } from '../../support/design.ts';

/** Returns a scenario's metrics, averaged over `runs` seeds. */
function measureScenario(
  definition: Scenario,
  preset: string,
  overrides: Record<string, string>,
  runs = 1,
): Record<string, number> {
  const sums: Record<string, number> = {};
  for (let seed = 1; seed <= runs; seed++)
    for (const [name, value] of Object.entries(
      simulate(definition, createRunConfig(definition, preset, { seed, settings: overrides }), {
        traceLimit: 0,
      }).metrics,
    ))
      sums[name] = (sums[name] ?? 0) + value / runs;
  return sums;
}

/** Simulates a client that calls a single component once per request. */
function measureComponent(
  rate: string,
  component: DesignComponent,
  seconds: number,
  callOverrides: Partial<DesignCall> = {},
  faults: DesignFault[] = [],
) {
  const metrics = simulateDesign(
    createDesign(
      [createComponent('people', 'client', { requestRate: rate, timeout: 3_600_000 }), component],
      [createCall('people', component.name, callOverrides)],
    ),
    { seed: 1, seconds, warmUpSeconds: 0, faults },
  );
  return { client: metrics.clients[0]!, it: metrics.components[0]!, call: metrics.calls[0]! };
}

const expectWithinPercent = (value: number, expected: number, percent: number) =>
  expect(
    Math.abs(value / expected - 1),
    `${value} in the load simulator, ${expected} in the scenario`,
  ).toBeLessThan(percent / 100);

describe('each component matches its standalone scenario', () => {
  it('Lambda: throttling at the concurrency limit, and cold starts', () => {
    const full = measureScenario(lambda, 'cold-start', {
      arrivals: 'poisson:100',
      duration: 'exp:300',
      concurrencyLimit: '25',
      unreservedFloor: '0',
      coldStart: 'fixed:400',
      simSeconds: '1000',
    });
    const { it, client } = measureComponent(
      'poisson:100',
      createComponent('f', 'lambda', { processingTime: 'exp:300', concurrency: 25 }),
      1000,
    );
    expectWithinPercent(it.throttled / client.sent, full.throttled_share!, 5);
    const rare = measureScenario(lambda, 'cold-start', {
      arrivals: 'poisson:0.005',
      duration: 'fixed:10',
      coldStart: 'fixed:400',
      idleLifetime: 'fixed:300000',
      simSeconds: '2000000',
    });
    const seldom = measureComponent(
      'poisson:0.005',
      createComponent('f', 'lambda', { processingTime: 'fixed:10' }),
      2_000_000,
    );
    expectWithinPercent((seldom.it.latency.mean - 10) / 400, rare.cold_share!, 6);
  });

  it('DynamoDB: a hot key is throttled although the table has capacity to spare', () => {
    const hot = measureScenario(dynamodb, 'hot-partition', {
      arrivals: 'poisson:2500',
      itemSize: 'fixed:1',
      keys: '10000',
      skew: 'hot:0.5',
      partitions: '4',
      writeCapacity: '4000',
      splitAfter: '0',
      simSeconds: '40',
    });
    const table = createComponent('t', 'dynamodb', {
      capacity: 'provisioned',
      writeShare: 1,
      writes: 3999,
      reads: 1,
      keys: 'hot:0.5',
    });
    const { it, client } = measureComponent('poisson:2500', table, 40);
    expectWithinPercent(it.throttled / client.sent, hot.throttled_share!, 5);
  });

  it('SQS: work that outlasts the visibility timeout is redelivered', () => {
    const late = measureScenario(
      sqs,
      'visibility-timeout',
      {
        messages: '400',
        consumers: '5',
        arrivals: 'poisson:0.2',
        work: 'exp:10000',
        visibility: '20000',
        latency: 'fixed:0.1',
        maxReceives: '1000',
      },
      5,
    );
    const metrics = simulateDesign(
      createDesign(
        [
          createComponent('people', 'client', { requestRate: 'poisson:20' }),
          createComponent('jobs', 'queue', { visibilityTimeout: 20_000, maxReceives: 1000 }),
          createComponent('workers', 'service', {
            instances: 5,
            concurrency: 1000,
            processingTime: 'exp:10000',
          }),
        ],
        [createCall('people', 'jobs'), createCall('jobs', 'workers')],
      ),
      { seed: 1, seconds: 1000 },
    );
    expectWithinPercent(
      metrics.calls[1]!.timedOut / metrics.calls[1]!.firstAttempts,
      late.redelivered_share!,
      12,
    );
  });

  it('Kinesis: throughput is capped per shard', () => {
    const full = measureScenario(kinesis, 'shard-limits', {
      arrivals: 'poisson:3000',
      recordSize: 'fixed:500',
      shards: '2',
      simSeconds: '15',
    });
    const { it } = measureComponent(
      'poisson:3000',
      createComponent('s', 'stream', { shards: 2, recordSize: 0.5 }),
      15,
    );
    expectWithinPercent(it.completed / (15 * 2000), full.capacity_used_share!, 5);
  });

  it('SQS: the last message of a batch waits for all earlier ones', () => {
    // With batches of two, half of the messages take one service time after the receive and half take two.
    const late = measureScenario(
      sqs,
      'visibility-timeout',
      {
        messages: '400',
        consumers: '5',
        arrivals: 'poisson:0.1',
        work: 'mix:0.5*fixed:10000+0.5*fixed:20000',
        visibility: '15000',
        latency: 'fixed:0.1',
        maxReceives: '1000',
      },
      5,
    );
    const metrics = simulateDesign(
      createDesign(
        [
          createComponent('people', 'client', { requestRate: 'poisson:10' }),
          createComponent('jobs', 'queue', { visibilityTimeout: 15_000, maxReceives: 1000, batch: 2 }),
          createComponent('workers', 'service', {
            instances: 50,
            concurrency: 1,
            processingTime: 'fixed:10000',
          }),
        ],
        [createCall('people', 'jobs'), createCall('jobs', 'workers')],
      ),
      { seed: 1, seconds: 1000 },
    );
    expectWithinPercent(
      metrics.calls[1]!.timedOut / metrics.calls[1]!.firstAttempts,
      late.redelivered_share!,
      12,
    );
  });

  it('Kinesis: records expire unread behind a slow consumer', () => {
    const late = measureScenario(kinesis, 'iterator-age', { slowWork: 'fixed:20000' });
    const metrics = simulateDesign(
      createDesign(
        [
          createComponent('people', 'client', { requestRate: 'poisson:0.5' }),
          createComponent('s', 'stream'),
          createComponent('reader', 'service', { instances: 1, concurrency: 1, processingTime: 'fixed:200' }),
        ],
        [createCall('people', 's'), createCall('s', 'reader')],
      ),
      {
        seed: 1,
        seconds: 216_000,
        warmUpSeconds: 0,
        faults: [
          {
            atMs: 14_400_000,
            durationMs: 129_600_000,
            effect: { kind: 'slow', component: 'reader', factor: 100 },
          },
        ],
      },
    );
    expectWithinPercent(metrics.components[0]!.messages!.lost, late.expired_unread!, 5);
  });

  it('RDS: a lagging replica serves stale reads', () => {
    // In the scenario, a client reads its row 10 seconds after writing it, on average. The design reproduces
    // that with random reads and writes of one row.
    const behind = measureScenario(
      rds,
      'replica-lag',
      {
        arrivals: 'poisson:0.001',
        think: 'exp:10000',
        apply: 'fixed:3000',
        simSeconds: '3600',
        tick: '10000',
        heartbeat: '50000',
        lease: '120000',
        deadAfter: '300000',
      },
      12,
    );
    const { it } = measureComponent(
      'poisson:0.2',
      createComponent('db', 'database', { replicas: 1, reads: 0.5, lag: 3000, rows: 'hot:1' }),
      100_000,
    );
    expectWithinPercent(it.replicas!.stale / it.replicas!.reads, behind.stale_reads! / behind.reads!, 8);
  });

  it('S3: writes are capped per prefix', () => {
    const overrides = { arrivals: 'poisson:5000', splitAfter: '7200000', attempts: '1', simSeconds: '60' };
    const slow = measureScenario(s3, 'prefix-throttle', overrides);
    const { it, client } = measureComponent(
      'poisson:5000',
      createComponent('b', 's3', { writeShare: 1 }),
      60,
    );
    expectWithinPercent(it.throttled / client.sent, slow.refused_share!, 3);
  });

  it('circuit breaker: the same share of calls is rejected', () => {
    const overrides = {
      arrivals: 'poisson:100',
      clientErrors: '0',
      halfOpenCalls: '1',
      degradedFrom: '10000',
      degradedUntil: '40000',
      simSeconds: '60',
      slowThreshold: '1',
      openFor: '1000',
      latency: 'fixed:0',
    };
    const sick = measureScenario(breaker, Object.keys(breaker.presets)[0]!, overrides, 3);
    const { call: web } = measureComponent(
      'poisson:100',
      createComponent('d', 'service', {
        instances: 1,
        concurrency: 8,
        processingTime: 'uniform:10:30',
        queue: 1000,
      }),
      60,
      { timeout: 250, breaker: { failureThreshold: 0.5, openDurationMs: 1000 } },
      [{ atMs: 10_000, durationMs: 30_000, effect: { kind: 'errors', component: 'd', share: 0.95 } }],
    );
    expectWithinPercent(web.rejected / (web.rejected + web.firstAttempts), sick.rejected_share!, 5);
  });

  it('retry storm: the amplification and the success rate match', () => {
    const overrides = {
      arrivals: 'poisson:150',
      service: 'exp:50',
      servers: '10',
      timeout: '250',
      attempts: '3',
      backoff: 'full-jitter',
      base: '20',
      cap: '2000',
      triggerFrom: '20000',
      triggerUntil: '23000',
      simSeconds: '100',
      slowdown: '3',
      budget: '0',
    };
    const storm = measureScenario(timeoutRetry, 'storm', overrides, 3);
    const { call: c, client } = measureComponent(
      'poisson:150',
      createComponent('d', 'service', {
        instances: 1,
        concurrency: 10,
        processingTime: 'exp:50',
        queue: 100_000,
      }),
      100,
      { timeout: 250, retries: { maxRetries: 2, backoff: 40 } },
      [{ atMs: 20_000, durationMs: 3000, effect: { kind: 'slow', component: 'd', factor: 3 } }],
    );
    expectWithinPercent((c.firstAttempts + c.retries) / c.firstAttempts, storm.amplification!, 3);
    expectWithinPercent(client.succeeded / client.sent, storm.answered_share!, 5);
  });
});
