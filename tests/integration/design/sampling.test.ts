import { expect, it } from 'vitest';
import { SAMPLING_CASES } from '../../../bench/design-sampling-cases.ts';
import type { DesignFault } from '../../../src/design/model/design.ts';
import { simulateDesign } from '../../../src/design/simulation/index.ts';
import { parseRunnableDesign, simulateAndEvaluateDesign } from '../../../src/design/verdict/evaluate.ts';
import { runMultiSeedDesignTrial } from '../../../src/design/verdict/trial.ts';
import { sampleSweep } from '../../support/sweep.ts';

const simulate = (text: string, faults: readonly DesignFault[] = [], sampleWeight?: number) =>
  simulateDesign(parseRunnableDesign(text).design, {
    seed: 1,
    seconds: 6,
    warmUpSeconds: 2,
    faults,
    sampleWeight,
  });

const getErrorRate = ({ clients: [client] }: ReturnType<typeof simulate>) =>
  1 - client!.succeeded / client!.sent;

it('matches M/M/1 for each of 12,500 instances at a million requests per second', () => {
  const { clients, components } = simulate(
    'users: client, 1,000,000/s; front: load balancer, random; api: service, 12,500 instances, concurrency 1, 10 ms; users -> front -> api',
  );
  expect(clients[0]!.sent / 6e6).toBeCloseTo(1, 1);
  expect(clients[0]!.latency.mean / 50).toBeCloseTo(1, 1);
  expect(components[1]!.utilization).toBeCloseTo(0.8, 1);
  expect(components[1]!.waitedCount / components[1]!.requestCount).toBeCloseTo(0.8, 1);
});

it.each([
  ['a Redis node with a hot key', 'cache, 50 instances, hot key 20%', 1 - 100_000 / 1e6 - 0.8 * 0.98],
  ['a hot Kinesis shard', 'kinesis, 2,000 shards, keys hot:0.1', 0.1],
  ['one database', 'database, 1,000 connections, 5 ms', 0.8],
  ['one hot row', 'database, 200 shards, 100% writes, hot key 10%', 0.104],
])('fails the share of a million requests per second that %s cannot serve', (_, store, errorRate) => {
  const run = simulate(`users: client, 1,000,000/s; store: ${store}; users -> store`);
  expect(Math.abs(getErrorRate(run) - errorRate)).toBeLessThan(0.02);
});

it('fails only the requests of a lost instance, however small its share of the sample is', () => {
  const run = simulate('users: client, 200,000/s; api: service, 100 instances; users -> api', [
    { atMs: 1000, durationMs: Infinity, effect: { kind: 'kill', component: 'api', instances: 1 } },
  ]);
  expect(getErrorRate(run)).toBeCloseTo(0.01, 2);
});

it.each(
  sampleSweep(
    ['saturated database behind thread pools', 'saturated cores', 'Kafka consumers that fall behind'],
    1,
  ),
)('agrees with a full simulation: %s', (name) => {
  const { text } = SAMPLING_CASES.find((one) => one.name === name)!;
  const [full, sampled] = [simulate(text, [], 1), simulate(text)];
  expect(sampled.sampling?.weight).toBe(5);
  expect(Math.abs(getErrorRate(sampled) - getErrorRate(full))).toBeLessThan(0.015);
  expect(sampled.clients[0]!.latency.p50 / full.clients[0]!.latency.p50).toBeCloseTo(1, 1);
  const getAge = ({ components }: typeof full) => components[0]!.messages?.maxAgeMs ?? 1;
  // The oldest record of a full run is on whichever partition was unluckiest, so it is a little older.
  expect(Math.abs(getAge(sampled) / getAge(full) - 1)).toBeLessThan(0.25);
});

it('states the method, and withholds a verdict that is too close to call', () => {
  const text = 'users: client, 1,000,000/s; api: service, 320 instances; users -> api; p99 < 1 s';
  const { report } = simulateAndEvaluateDesign({ text, seed: 1, faults: [], seconds: 3 });
  expect(report.load).toContain('1 request in 250 simulated');
  expect(report.targets[0]).toMatchObject({ verdict: 'undetermined' });
  expect(JSON.stringify(report.targets[0])).toContain('too close to call');
});

it('simulates every request when a sample is in doubt and that is affordable', () => {
  const { design } = parseRunnableDesign(
    'users: client, 12,500/s; api: service, 4 instances; users -> api; p99 < 1 s',
  );
  const { runs, targetResults } = runMultiSeedDesignTrial(design, { seed: 1, seedCount: 1, seconds: 3 });
  expect(runs[0].sampling).toBeUndefined();
  expect(targetResults[0]!.verdict).toBe('met');
});
