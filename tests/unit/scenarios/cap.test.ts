import {
  createRunConfig,
  simulate,
  simulateSeeds as simulateMany,
  validateAndResolveRunConfig,
} from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { findEvents } from '../../../scenarios/cap/event-data.ts';
import scenario from '../../../scenarios/cap/scenario.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';

/**
 * These tests are specific to CAP. The checks shared by all scenarios are in presets.test.ts and
 * all-scenarios.test.ts.
 */

const SEEDS = chooseSweepSize({ quick: 50, full: 200 });
const simulateSeeds = (preset: string, settings: Record<string, string> = {}, runs = SEEDS) =>
  simulateMany(scenario, { ...createRunConfig(scenario, preset), seed: 1001, settings }, runs);
const findPropertyResult = (runs: ReturnType<typeof simulateSeeds>, property: string) =>
  runs.verdicts.find((v) => v.property === property);

describe('consistency versus availability', () => {
  it('cp stays linearizable and loses availability in every partition', () => {
    const runs = simulateSeeds('cp-partition');
    expect(findPropertyResult(runs, 'linearizable')).toMatchObject({ holds: true, isGuaranteed: true });
    expect(findPropertyResult(runs, 'availability')).toMatchObject({
      holds: false,
      isGuaranteed: false,
      count: SEEDS,
    });
    expect(runs.metrics.stale_reads?.max).toBe(0);
  });

  it('ap stays available and converges, but is not linearizable', { tags: 'slow' }, () => {
    const runs = simulateSeeds('ap-partition');
    expect(findPropertyResult(runs, 'availability')).toMatchObject({ holds: true, isGuaranteed: true });
    expect(findPropertyResult(runs, 'convergence')).toMatchObject({
      holds: true,
      isGuaranteed: true,
      runs: SEEDS,
    });
    expect(findPropertyResult(runs, 'linearizable')).toMatchObject({ holds: false, isGuaranteed: false });
    expect(runs.metrics.ops_failed?.max).toBe(0);
    expect(runs.metrics.ops_unknown?.max).toBe(0);
    expect(runs.metrics.lost_writes?.max).toBeGreaterThan(0);
  });

  it('does not blame an ap replica when an earlier request arrives in place of the current one', () => {
    // Some requests take longer than the client's timeout, so they arrive while a later one is in flight.
    const near = 'mix:0.7*fixed:2+0.3*uniform:200:500';
    const runs = simulateSeeds('ap-partition', { near, clientTimeout: '100' });
    expect(runs.metrics.ops_unknown?.mean).toBeGreaterThan(1);
    expect(findPropertyResult(runs, 'availability')).toMatchObject({ holds: true, isGuaranteed: true });
  });

  it('counts a write that every replica discarded, even if its own replica has written since', () => {
    const run = simulate(scenario, createRunConfig(scenario, 'ap-partition', { seed: 10 }));
    const noWriteLost = run.verdicts.find((v) => v.property === 'no lost writes');
    expect(noWriteLost).toMatchObject({ holds: false, isGuaranteed: false });
    expect(run.metrics.lost_writes).toBe(2);
  });

  it('keeping siblings loses no writes', { tags: 'slow' }, () => {
    const runs = simulateSeeds('heal-and-merge');
    expect(findPropertyResult(runs, 'no lost writes')).toMatchObject({ holds: true, isGuaranteed: true });
    expect(findPropertyResult(runs, 'convergence')).toMatchObject({ holds: true });
    expect(runs.metrics.lost_writes?.max).toBe(0);
    expect(runs.metrics.siblings?.max).toBeGreaterThan(1);
  });

  it('without faults, a write takes two round trips in cp and none in ap', () => {
    const cp = simulateSeeds('pacelc-latency', { latency: 'fixed:40', near: 'fixed:1' }, 50);
    const ap = simulateSeeds('pacelc-latency', { latency: 'fixed:40', near: 'fixed:1', mode: 'ap' }, 50);
    expect(cp.metrics.put_ms!.min).toBe(1 + 4 * 40 + 1);
    expect(cp.metrics.get_ms!.min).toBe(1 + 2 * 40 + 1);
    expect(ap.metrics.put_ms!.max).toBe(2);
    expect(ap.metrics.stale_reads!.mean).toBeGreaterThan(0);
    expect(cp.verdicts.filter((v) => v.kind !== 'sometimes' && !v.holds)).toEqual([]);
  });

  it('last-writer-wins follows the clocks and not the real order of writes', () => {
    const skewed = simulate(scenario, {
      ...createRunConfig(scenario, 'ap-partition', { seed: 2 }),
      settings: { faults: 'clock:n1+5000:0,partition:n1.n2|n3.n4.n5:350,heal::700' },
    });
    const drops = findEvents(skewed, 'discard version');
    // The clock of n1 is five seconds ahead, so every write on its side wins.
    expect(drops.length).toBeGreaterThan(0);
    expect(drops.every((e) => ['n3', 'n4', 'n5'].includes(e.node))).toBe(true);
  });
});

it('serves requests with a single replica, and with a minority down', () => {
  for (const mode of ['cp', 'ap']) {
    const singleReplica = simulate(scenario, {
      ...createRunConfig(scenario, 'pacelc-latency'),
      settings: { nodes: '1', mode },
    });
    expect(singleReplica.verdicts.every((v) => v.holds)).toBe(true);
    expect(singleReplica.metrics.ops_ok).toBeGreaterThan(5);
    const minorityDown = simulate(scenario, {
      ...createRunConfig(scenario, 'pacelc-latency'),
      settings: { mode, nodes: '5', faults: 'crash:n3:100,crash:n5:300' },
    });
    expect(minorityDown.verdicts.filter((v) => v.isGuaranteed && !v.holds)).toEqual([]);
    expect(minorityDown.metrics.ops_ok).toBeGreaterThan(5);
  }
});

it.each([
  [{ quorumTimeout: '200' }, /quorumTimeout \(200 ms\) must be shorter than clientTimeout/],
  [{ settle: '5000' }, /settle \(5000 ms\) must be shorter than duration/],
  [{ mode: 'ca' }, /valid value for `mode`\. Use cp or ap/],
])('rejects %o', (set, message) => {
  const config = {
    ...createRunConfig(scenario, 'cp-partition'),
    settings: set as unknown as Record<string, string>,
  };
  expect(() => validateAndResolveRunConfig(scenario, config)).toThrow(message);
});
