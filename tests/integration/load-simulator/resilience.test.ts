import { describe, expect, it } from 'vitest';
import { parseRunnableDesign } from '../../../src/load-simulator/analysis/evaluate.ts';
import { runMultiSeedDesignTrial } from '../../../src/load-simulator/analysis/trial.ts';
import type { DesignFault } from '../../../src/load-simulator/model/design.ts';
import { simulateDesign } from '../../../src/load-simulator/simulation/index.ts';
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

const buildTwoRegions = (front: string) => `u: client, 50/s, in Region us-east-1
front: ${front}
east: service, in Region us-east-1; west: service, in Region us-west-2
a: database, in Region us-east-1; b: database, in Region us-west-2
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
    ['DNS, latency routing, health checks 10 s, TTL 10 s', loseRegion, 15],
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

  it('loses a zone of a fleet of 100,000', { tags: 'slow' }, () => {
    const design = parse('a: service, 100,000 instances; u -> a');
    const faults: DesignFault[] = [{ atMs: 1000, durationMs: 1e9, effect: { kind: 'lose-zone', zone: 'a' } }];
    const { components } = simulateDesign(design, { seed: 1, warmUpSeconds: 65, seconds: 5, faults });
    expect(components[0]).toMatchObject({ errors: 0, billableUsage: { instances: 66_666 } });
  });
});
