import type { SimulationRun } from '@quorum/sim';
import { createRunConfig, simulate } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import circuitBreaker from '../../../scenarios/circuit-breaker/scenario.ts';

const SEEDS = [1, 2, 3, 4, 5];
const SPIKE_END_US = 2e6;

const runPreset = (preset: string, settings: Record<string, string>, seed: number) =>
  simulate(circuitBreaker, createRunConfig(circuitBreaker, preset, { settings, seed }));
const countCallsInSecondAfterSpike = (run: SimulationRun) =>
  run.events.filter(
    (e) => e.kind === 'send' && e.type === 'Call' && e.at >= SPIKE_END_US && e.at < SPIKE_END_US + 1e6,
  ).length;
const getVerdict = (run: SimulationRun, property: string) =>
  run.verdicts.find((v) => v.property === property);

describe('a bulkhead inside a circuit breaker', () => {
  it.each(SEEDS)('opens the breaker on a healthy service if its rejections are counted (seed %i)', (seed) => {
    const run = runPreset('bulkhead-rejections', {}, seed);
    expect(run.metrics).toMatchObject({ failed_share: 0, opened: 1 });
    expect(countCallsInSecondAfterSpike(run)).toBe(0);
  });

  it.each(SEEDS)('leaves the breaker closed if its rejections are ignored (seed %i)', (seed) => {
    const counted = runPreset('bulkhead-rejections', {}, seed);
    const run = runPreset('bulkhead-rejections', { bulkheadRejections: 'ignored' }, seed);
    expect(run.metrics).toMatchObject({ failed_share: 0, opened: 0, calls: counted.metrics.calls });
    expect(run.metrics.rejected_share).toBeGreaterThan(0.2);
    expect(run.metrics.rejected_share).toBeLessThan(counted.metrics.rejected_share!);
    expect(countCallsInSecondAfterSpike(run)).toBeGreaterThan(10);
  });

  it.each(SEEDS)('still opens on real failures and closes if probes are rejected (seed %i)', (seed) => {
    // With one permit and four probes, the bulkhead rejects some probes, which must free their slots.
    const run = runPreset('trip-and-recover', { bulkhead: '1', arrivals: 'poisson:100' }, seed);
    expect(run.metrics.opened).toBeGreaterThan(0);
    expect(getVerdict(run, 'probe limit respected')?.holds).toBe(true);
    expect(getVerdict(run, 'closes after recovery')?.holds).toBe(true);
  });
});

it('does not claim that a breaker stays open when the run only ended first', () => {
  const run = runPreset('trip-and-recover', { openFor: '5000' }, 1);
  expect(circuitBreaker.presentation.span?.(run)?.label).toBe('the run ends before the breaker closes');
});
