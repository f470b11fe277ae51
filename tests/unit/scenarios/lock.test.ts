import type { SimulationRun } from '@quorum/sim';
import { createRunConfig, simulate, validateAndResolveRunConfig } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { findEvents } from '../../../scenarios/lock/event-data.ts';
import { getLeaseDriftMarginFraction } from '../../../scenarios/lock/params.ts';
import { findLongestHoldOverlap } from '../../../scenarios/lock/presentation.ts';
import lock from '../../../scenarios/lock/scenario.ts';

const listViolations = (run: SimulationRun, isGuaranteed: boolean) =>
  run.verdicts.filter((v) => v.isGuaranteed === isGuaranteed && !v.holds).map((v) => v.property);

/** Pauses each client for longer than a lease, once for every instant at which an event occurs. */
function* runWithEveryPause(set: Record<string, string>) {
  const base = simulate(
    lock,
    createRunConfig(lock, 'holder-crash', { settings: { ...set, faults: 'none' } }),
  );
  const instants = new Set(base.events.map((e) => e.at));
  for (const node of ['c1', 'c2'])
    for (const atUs of instants) {
      if (atUs > 350_000) continue;
      yield simulate(
        lock,
        createRunConfig(lock, 'holder-crash', {
          settings: { ...set, faults: 'none' },
          interventions: [
            { atUs, fault: 'pause', nodes: [node] },
            { atUs: atUs + 220_000, fault: 'resume', nodes: [node] },
          ],
        }),
      );
    }
}

describe('a pause at any instant', () => {
  it('loses no update with fencing, even though two clients often believe they hold the lock', {
    tags: 'slow',
  }, () => {
    let overlaps = 0;
    let runs = 0;
    for (const run of runWithEveryPause({})) {
      runs++;
      expect(listViolations(run, true)).toEqual([]);
      if (run.metrics.overlap_ms > 0) overlaps++;
    }
    expect(runs).toBeGreaterThan(100);
    expect(overlaps).toBeGreaterThan(10);
  });

  it('loses updates without fencing, even though clients check the lease before each write', () => {
    const lost = [...runWithEveryPause({ fencing: 'off' })].filter((run) =>
      listViolations(run, false).includes('no lost updates'),
    );
    expect(lost.length).toBeGreaterThan(0);
  });
});

/** etcd 3.4 renews leases this way. No process is paused and no clock drifts in these runs. */
describe('a deposed leader that renews leases from memory', () => {
  const runPreset = (settings: Record<string, string> = {}, seed?: number) =>
    simulate(lock, createRunConfig(lock, 'deposed-leader-renews', { settings, ...(seed ? { seed } : {}) }));
  const runSeeds = (settings: Record<string, string> = {}) =>
    Array.from({ length: 40 }, (_, i) => runPreset(settings, i + 1));
  const hasFailed = (run: SimulationRun, property: string) =>
    run.verdicts.some((v) => v.property === property && !v.holds);

  it('keeps renewing for one client after the new leader has granted the lock to another', () => {
    const run = runPreset();
    const [first, second] = findEvents(run, 'grant');
    expect(first).toMatchObject({ node: 'l1', token: 1 });
    expect(second).toMatchObject({ node: 'l3', token: 2 });
    expect(findEvents(run, 'renew from memory').some((e) => e.node === 'l1' && e.at > second!.at)).toBe(true);
    expect(findLongestHoldOverlap(run)).toMatchObject({ first: { node: 'c1' }, second: { node: 'c2' } });
    expect(listViolations(run, false)).toEqual(['no overlapping leases', 'client-side mutual exclusion']);
  });

  it('loses no update with fencing, because storage rejects the old holder', () => {
    expect(findEvents(runPreset(), 'fence')).toMatchObject([{ highestToken: 2 }]);
    const runs = runSeeds();
    expect(runs.filter((run) => hasFailed(run, 'no overlapping leases')).length).toBeGreaterThan(20);
    for (const run of [runPreset(), ...runs]) {
      expect(run.verdicts.find((v) => v.property === 'no lost updates')).toMatchObject({
        isGuaranteed: true,
        holds: true,
      });
      expect(listViolations(run, true)).toEqual([]);
    }
  });

  it('loses updates without fencing', () => {
    const run = runPreset({ fencing: 'off' });
    expect(hasFailed(run, 'no lost updates')).toBe(true);
    expect(run.metrics.updates_lost).toBeGreaterThan(0);
  });

  it('never has two holders when a majority confirms each renewal instead', () => {
    for (const run of runSeeds({ renewedBy: 'majority' })) {
      expect(findEvents(run, 'renew from memory')).toEqual([]);
      expect(findLongestHoldOverlap(run)).toBeUndefined();
      expect(listViolations(run, true)).toEqual([]);
    }
  });
});

/**
 * With clocks drifting at rate d in opposite directions, the holder must give up 2d / (1 + d) of its lease
 * (Gray & Cheriton 1989).
 */
describe('the lease margin for clock drift', () => {
  it.each([20_000, 50_000, 100_000])('%d ppm', { tags: 'slow' }, (drift) => {
    const margin = getLeaseDriftMarginFraction(
      validateAndResolveRunConfig(lock, createRunConfig(lock, 'drift', { settings: { drift: `${drift}` } }))
        .params as never,
    );
    const countOverlappingRuns = (marginFraction: number) =>
      Array.from({ length: 40 }, (_, i) =>
        simulate(
          lock,
          createRunConfig(lock, 'drift', {
            seed: i + 1,
            settings: {
              drift: `${drift}`,
              margin: marginFraction.toFixed(6),
              lease: '900',
              duration: '3000',
              retry: '18',
              rounds: '60',
            },
          }),
          { traceLimit: 0 },
        ),
      ).filter((run) => run.verdicts.some((v) => v.property === 'no overlapping leases' && !v.holds)).length;
    expect(countOverlappingRuns(margin + 1e-5)).toBe(0);
    expect(countOverlappingRuns(margin / 4)).toBeGreaterThan(0);
  });
});

it.each(['holder-crash', 'majority'])('says that %s ends before a long lease does', (preset) => {
  const run = simulate(lock, createRunConfig(lock, preset, { settings: { lease: '5000' } }));
  expect(lock.presentation.headline(run)).toMatch(/^The run ends before the .* lease does/);
});
