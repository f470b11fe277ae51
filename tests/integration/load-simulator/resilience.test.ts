import { describe, expect, it } from 'vitest';
import { parseRunnableDesign } from '../../../src/load-simulator/analysis/evaluate.ts';
import { runMultiSeedDesignTrial } from '../../../src/load-simulator/analysis/trial.ts';
import type { DesignFault } from '../../../src/load-simulator/model/design.ts';
import type { EngineMutation } from '../../../src/load-simulator/simulation/engine/index.ts';
import { DesignSimulation, simulateDesign } from '../../../src/load-simulator/simulation/index.ts';
import { compileDesignForEngine } from '../../../src/load-simulator/simulation/plan.ts';
import { formatLastTarget } from '../../support/designs.ts';

function parse(text: string) {
  const { design, diagnostics } = parseRunnableDesign(
    text.includes('client') ? text : `u: client, 50/s\n${text}`,
  );
  expect(diagnostics.filter(({ kind }) => kind === 'unrecognized')).toEqual([]);
  return design;
}
const runTrial = (text: string, faults: DesignFault[] = [], seconds?: number) =>
  runMultiSeedDesignTrial(parse(text), { seed: 1, seedCount: 1, faults, seconds });
const getResult = (...args: Parameters<typeof runTrial>) => formatLastTarget(runTrial(...args));
const kill = (
  component: string,
  durationMs = Number.POSITIVE_INFINITY,
  instances?: number,
): DesignFault[] => [{ atMs: 20_000, durationMs, effect: { kind: 'kill', component, instances } }];
const loseRegion: DesignFault[] = [
  {
    atMs: 20_000,
    durationMs: Number.POSITIVE_INFINITY,
    effect: { kind: 'lose-zone', zone: 'Region us-east-1' },
  },
];

describe('no data loss', () => {
  const WRITE_BEHIND = 'shop: service; orders: database, no standby; u -> shop; shop ~> orders';
  it.each<[string, string, DesignFault[], RegExp]>([
    ['nothing fails', WRITE_BEHIND, [], /^✓/],
    [
      'an asynchronous call fails',
      WRITE_BEHIND,
      kill('orders', 20_000),
      /^✗.* lost (9\d\d|1,0\d\d) .* calls to orders/,
    ],
    ['retries outlast the outage', `${WRITE_BEHIND}: 20 retries, backoff 1 s`, kill('orders', 2000), /^✓/],
    ['an asynchronous call times out', `${WRITE_BEHIND}: timeout 5 ms`, [], /^✗.* calls to orders/],
    ['the caller sees the failure', WRITE_BEHIND.replace('~>', '->'), kill('orders', 20_000), /^✓/],
    [
      'the request fails after starting the write',
      `${WRITE_BEHIND}; shop -> orders`,
      kill('orders', 20_000),
      /^✓/,
    ],
    [
      'the sender dies',
      WRITE_BEHIND.replace('no standby', '500 ms'),
      kill('shop', 5000),
      /^✗.* background work on a failed instance of shop/,
    ],
    [
      'a consumer acknowledges first',
      'jobs: queue; w: service; db: database; u -> jobs -> w; w ~> db',
      kill('db', 5000),
      /^✗.* calls to db/,
    ],
    [
      'only metrics are dropped',
      'a: service; db: database; stats: database; u -> a -> db; a ~> stats: metrics',
      kill('stats', 5000),
      /^✓/,
    ],
    ['a synchronous standby takes over', 'db: database; u -> db', kill('db'), /^✓/],
    [
      'an asynchronous standby takes over',
      'db: database, async standby, replication lag 2 s; u -> db',
      kill('db'),
      /^✗.* not replicated/,
    ],
    [
      'a replica is promoted',
      'db: database, async standby, 1 replica, replication lag 2 s; u -> db',
      kill('db', undefined, 1),
      /^✗.* not replicated/,
    ],
    [
      'the only copy is destroyed',
      'db: database, no standby; u -> db',
      kill('db'),
      /^✗.* only copy was in db/,
    ],
    [
      'an unreplicated node is destroyed',
      'db: Cassandra, replication factor 1; u -> db',
      kill('db', undefined, 1),
      /^✗.* only copy/,
    ],
    ['a cache holds the only copy', 'c: cache; u -> c', [], /^\?.* held only in the cache/],
    ['that cache restarts', 'c: cache; u -> c', kill('c', 1000), /^✗.* held only in the cache c/],
    ['nothing is stored', 'a: service; u -> a', [], /^\?.* no write reached/],
  ])('when %s', (_, text, faults, expected) =>
    expect(getResult(`${text}\nno data loss`, faults, 90)).toMatch(expected),
  );

  it('has an invariant that catches an engine that forgets a failed asynchronous write', () => {
    const forgetFailedCalls: EngineMutation = (_, { visits }) => ({
      onCallFailed: (caller) => visits.release(caller),
    });
    const options = { seed: 1, seconds: 25, faults: kill('orders') };
    const simulation = new DesignSimulation(
      compileDesignForEngine(parse(WRITE_BEHIND)),
      options,
      forgetFailedCalls,
    );
    expect(() => simulation.advance()).toThrow(/asynchronous writes started/);
  });
});

const buildTwoRegions = (front: string) => `u: client, 50/s, in Region us-east-1
front: ${front}
east: service, in Region us-east-1; west: service, in Region us-west-2
a: database, replication lag 2 s, in Region us-east-1; b: database, in Region us-west-2
u -> front; front -> east -> a; front -> west -> b; a ~> b; b ~> a`;

describe('routing by health checks', () => {
  const countFailures = (front: string, faults: DesignFault[]) => {
    const { sent, succeeded } = simulateDesign(parse(buildTwoRegions(front)), {
      seed: 1,
      seconds: 80,
      faults,
    }).clients[0]!;
    return sent - succeeded;
  };
  it.each<[string, DesignFault[], number]>([
    ['load balancer, health checks 10 s', loseRegion, 5],
    ['load balancer, active-passive, health checks 10 s', loseRegion, 10],
    ['load balancer, active-passive, health checks 10 s', kill('a'), 10],
    ['Route 53, failover routing, health checks 10 s, TTL 30 s', loseRegion, 25],
    ['GeoDNS, health checks 10 s, TTL 10 s', loseRegion, 15],
  ])('%s fails requests only until it reroutes (%#)', (front, faults, seconds) =>
    expect(Math.abs(countFailures(front, faults) / (50 * seconds) - 1)).toBeLessThan(0.15),
  );

  it('adds the round trip between Regions, even through DNS', () => {
    const measure = (faults: DesignFault[]) =>
      simulateDesign(parse(buildTwoRegions('DNS, latency routing, TTL 0 s, health checks 1 s')), {
        seed: 1,
        warmUpSeconds: 30,
        seconds: 20,
        faults,
      }).clients[0]!.latency.mean;
    expect(measure(loseRegion) - measure([])).toBeCloseTo(54, -1);
  });

  it('treats DNS without arrows as a free lookup', () => {
    const measure = (lookup: string) =>
      simulateDesign(parse(`${lookup}a: service; u -> a`), { seed: 1, seconds: 10 }).clients[0]!.latency.mean;
    expect(measure('d: DNS; u -> d; ')).toBe(measure(''));
  });
});

describe('run length', () => {
  const UNDERSIZED = 'a: service, 1 instance, concurrency 1, 25 ms, scales to 2; u -> a; 99% availability';
  it('waits for autoscaling only if the load triggers it', () => {
    expect(runTrial(UNDERSIZED).runs[0].components[0]!.series.instances.at(-1)).toBe(2);
    expect(runTrial(UNDERSIZED.replace('25 ms', '2 ms')).runs[0].seconds).toBe(120);
  });

  it('leaves a target undetermined if the chosen duration is too short', () => {
    expect(getResult(UNDERSIZED, [], 60)).toMatch(/^\?.* before autoscaling/);
    expect(getResult('db: database; u -> db; 50% availability', kill('db'), 30)).toMatch(
      /^\?.* before the failover/,
    );
  });

  it('loses a zone of a fleet of 100,000', () => {
    const design = parse('a: service, 100,000 instances; u -> a');
    const faults: DesignFault[] = [{ atMs: 1000, durationMs: 1e9, effect: { kind: 'lose-zone', zone: 'a' } }];
    const { components } = simulateDesign(design, { seed: 1, warmUpSeconds: 65, seconds: 5, faults });
    expect(components[0]).toMatchObject({ errors: 0, billableUsage: { instances: 66_666 } });
  });
});
