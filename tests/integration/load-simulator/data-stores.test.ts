import { describe, expect, it } from 'vitest';
import { summarizeDesignTrial } from '../../../src/load-simulator/analysis/summary.ts';
import { runMultiSeedDesignTrial } from '../../../src/load-simulator/analysis/trial.ts';
import type { DesignFault } from '../../../src/load-simulator/model/design.ts';
import { createEngine } from '../../../src/load-simulator/simulation/engine/index.ts';
import { compileDesignForEngine } from '../../../src/load-simulator/simulation/plan.ts';
import { parseDesign } from '../../../src/load-simulator/text/parse.ts';
import { formatDesign } from '../../support/design-text.ts';

function parseAround(line: string, rate = 100) {
  const { design, diagnostics } = parseDesign(`users: client, ${rate}/s\nit: ${line}\nusers -> it`);
  expect(diagnostics.filter(({ kind }) => kind === 'unrecognized')).toEqual([]);
  return { design: design!, assumptions: diagnostics.map(({ message }) => message).join('\n') };
}

function run(line: string, rate: number, seconds = 10, fault?: DesignFault['effect']) {
  const faults = fault ? [{ atMs: 0, durationMs: Number.POSITIVE_INFINITY, effect: fault }] : [];
  const trial = runMultiSeedDesignTrial(parseAround(line, rate).design, {
    seed: 1,
    seedCount: 1,
    seconds,
    faults,
  });
  const metrics = trial.runs[0].components[0]!;
  return {
    ...metrics,
    throughput: metrics.completed / seconds,
    errorRate: metrics.errors / metrics.requestCount,
    headline: summarizeDesignTrial(trial).headline,
    dollars: trial.cost.dollars,
  };
}

const killInstances = (instances: number) => ({ kind: 'kill', component: 'it', instances }) as const;
const expectNear = (value: number, expected: number, tolerance = 0.05) =>
  expect(Math.abs(value / expected - 1), `${value}, expected ${expected}`).toBeLessThan(tolerance);

describe('phrases', () => {
  it.each<[string, Record<string, unknown>]>([
    ['service, 2 vCPU, 200 ms of CPU', { cores: 2, cpuTime: 200 }],
    ['service, scales to 40, target utilization 70%', { maxInstances: 40, targetUtilization: 0.7 }],
    ['postgres, 0% reads, hot row 100%', { reads: 0, rows: { text: 'hot:1' } }],
    ['mysql, 70% reads, hot row 5%', { reads: 0.7, rows: { text: 'hot:0.05' } }],
    ['postgres, 8 shards, 20% of traffic on one shard', { shards: 8, hotShard: 0.2 }],
    ['postgres, 4 shards, keys zipf:1, 90% reads', { shards: 4, reads: 0.9 }],
    [
      'redis, 3 shards, 1 replica, hot key 80 %, 50k/s per node',
      { instances: 3, replicas: 1, throughput: 50_000 },
    ],
    ['opensearch, 6 nodes, 12 shards, 0 replicas', { instances: 6, shards: 12, replicas: 0 }],
  ])('reads and prints `%s`', (line, settings) => {
    const { design } = parseAround(line);
    expect(design.components[1]!.settings).toMatchObject(settings);
    const text = formatDesign(design);
    expect(parseDesign(text).design!.components[1]!.settings).toMatchObject(settings);
  });

  it.each([
    ['service, 4 vCPU, 10 ms', /processing time .* is assumed to be CPU time/],
    ['service, 5 ms of CPU', /assumed to have 4 vCPUs/],
  ])('says what it assumes about `%s`', (line, assumption) =>
    expect(parseAround(line).assumptions).toMatch(assumption),
  );
});

describe('CPU', () => {
  it('limits throughput however high the concurrency is', () => {
    const result = run('service, 1 instance, 2 vCPU, concurrency 1,000, exactly 200 ms, 200 ms of CPU', 200);
    expectNear(result.throughput, 10);
    expect(result.headline).toContain('Its CPUs were saturated');
  });

  it('scales out until the CPUs are at their target', () => {
    // The load keeps 4 cores busy, which is half of 8 single-core instances.
    const line =
      'service, 5 instances, 1 vCPU, 200 ms, 40 ms of CPU, scales to 40, target utilization 50%, ready after 1 s';
    expectNear(run(line, 100, 60).series.instances.at(-1)!, 8.5, 0.1);
  });

  it('bills by the vCPU', () =>
    expectNear(run('postgres, 8 vCPU', 1, 1).dollars, 4 * run('postgres', 1, 1).dollars, 0.01));
});

describe('a relational database', () => {
  it('writes one row at most once per write time', () => {
    const result = run('postgres, 20 connections, exactly 20 ms, 0% reads, hot row 100%', 100);
    expectNear(result.throughput, 50, 0.01);
    expect(result.headline).toContain('Lock contention');
  });

  it.each(['0% reads', '100% reads, hot row 100%'])('has no lock contention with %s', (phrases) =>
    expectNear(run(`postgres, exactly 20 ms, ${phrases}`, 1000, 3).latency.mean, 20, 0.01),
  );

  it('spreads load over its shards unless one is hot', () => {
    const line = 'postgres, 8 shards, 10 connections, 20 ms, 0% reads';
    expect(run(line, 2000).headline).toContain('No bottleneck');
    expect(run(`${line}, 40% of traffic on one shard`, 2000).headline).toContain('busiest shard');
  });

  it('fails over each shard separately', () => {
    // Two shards lose their primary, and the first of them also loses its replica.
    const line = 'postgres, 4 shards, 1 replica, 0% reads, failover in 6 s';
    const { series } = run(line, 1000, 10, killInstances(4));
    const sum = (values: readonly number[]) => values.reduce((a, b) => a + b);
    expectNear(sum(series.failed), 0.5 * 1000 * 5);
    expect(sum(series.failed.slice(52))).toBe(0);
  });
});

describe('Redis', () => {
  it('runs 100,000 operations per second on a node', () =>
    expectNear(run('redis', 50_000, 0.5).utilization, 0.5));

  it('saturates the one node that has a hot key', () =>
    expect(run('redis, 6 nodes, 1,000/s per node, hot key 80%', 2000, 3).headline).toContain('hottest node'));

  it('keeps its keys if a replica takes over', () => {
    const { hitRate } = run('redis, 1 replica, failover in 100 ms, keys uniform', 1000, 3, killInstances(1));
    expectNear(hitRate!, 0.9);
  });
});

describe('a search cluster', () => {
  it('handles an ordinary load by default', () =>
    expect(run('elasticsearch, 5 shards, 20 ms', 300).headline).toContain('No bottleneck'));

  it('survives the loss of a node only with replicas', () => {
    expect(run('elasticsearch', 100, 2, killInstances(1)).errors).toBe(0);
    expect(run('elasticsearch, 0 replicas, 100% reads', 100, 2, killInstances(1)).completed).toBe(0);
  });
});

// Each number is the operations that one instance runs per request.
it.each<[string, readonly number[]]>([
  // The shards get 8/15, 7/30 and 7/30 of the requests. A primary takes the writes (20%), and its replicas share the reads.
  [
    'postgres, 3 shards, 2 replicas, 8 vCPU, exactly 1 ms, hot key 30%',
    [0.107, 0.213, 0.213, 0.093, 0.047, 0.093, 0.093, 0.093, 0.047],
  ],
  ['postgres, 4 shards, 8 vCPU, exactly 1 ms, 50% on one shard', [1 / 2, 1 / 6, 1 / 6, 1 / 6]],
  // Each of the ten copies of five shards runs 0.47 operations, and the nodes hold two or three copies.
  ['elasticsearch, 4 nodes, exactly 1 ms, 1 ms of CPU', [0.94, 1.41, 1.41, 0.94]],
])('spreads the load of `%s` over its instances by key and operation', (line, shares) => {
  const plan = compileDesignForEngine(parseAround(line, 1000).design);
  const { clock, work } = createEngine(plan, { seed: 1, resolutionUs: 1000 });
  clock.advance(10e6, Number.POSITIVE_INFINITY);
  const cores = work.schedulers[1]!.cores!;
  expect(cores.instanceCount).toBe(shares.length);
  for (const [i, share] of shares.entries())
    expectNear((cores.getBusyUs(i, clock.now) * cores.coresPerInstance) / 10e6, share, 0.12);
});
