import { createRunConfig, simulate } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import bulkhead from '../../../scenarios/bulkhead/scenario.ts';
import { computeErlangB } from '../../support/queueing/formulas.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}, seed = 1) =>
  simulate(bulkhead, createRunConfig(bulkhead, preset, { settings, seed }));
type Run = ReturnType<typeof runPreset>;
const getMetric = (run: Run, name: keyof Run['metrics']) => run.metrics[name] ?? Number.NaN;

describe('bulkhead', () => {
  it('rejects calls to the healthy dependency when the pool is shared, but not when it is isolated', () => {
    const isolated = runPreset('isolated');
    const shared = runPreset('shared-pool-collapse');
    expect(getMetric(isolated, 'calls')).toBe(getMetric(shared, 'calls'));
    expect(getMetric(isolated, 'rejected_share')).toBeLessThan(3 * computeErlangB(10, 20));
    expect(getMetric(shared, 'rejected_share')).toBeGreaterThan(0.2);
    const verdict = shared.verdicts.find((v) => v.property === 'pool isolation');
    expect(verdict).toMatchObject({ holds: false, isGuaranteed: false });
    expect(verdict?.at).toBeGreaterThan(8e6);
  });

  it('rejects fewer calls but increases the wait with a longer queue', () => {
    const short = runPreset('queue-bound');
    const long = runPreset('queue-bound', { queue: '5000' });
    expect(getMetric(long, 'rejected_share')).toBe(0);
    expect(getMetric(short, 'rejected_share')).toBeGreaterThan(0.1);
    expect(getMetric(long, 'wait_p99_ms')).toBeGreaterThan(10 * getMetric(short, 'wait_p99_ms'));
    // With a queue of 30, 20 permits and 100 ms per call, no call waits much longer than 30 / 20 × 100 ms.
    expect(getMetric(short, 'wait_p99_ms')).toBeLessThan(300);
  });

  it('gives exact results for constant arrivals and service times', () => {
    const exact = { arrivals: 'constant:100', service: 'fixed:95', otherRate: '0', simSeconds: '20' };
    expect(runPreset('isolated', { ...exact, servers: '10' }).metrics).toMatchObject({
      rejected_share: 0,
      waited_share: 0,
      latency_p50_ms: expect.closeTo(95, -1),
    });
    // Nine permits serve nine of every ten calls.
    expect(getMetric(runPreset('isolated', { ...exact, servers: '9' }), 'rejected_share')).toBeCloseTo(
      0.1,
      2,
    );
  });

  it('keeps the trace small for a million calls', { tags: 'slow' }, () => {
    const run = runPreset('isolated', { arrivals: 'poisson:5000', servers: '600', simSeconds: '240' });
    expect(getMetric(run, 'calls')).toBeGreaterThan(1e6);
    expect(run.events.length).toBeLessThan(2000);
    expect(run.truncationReason).toBeUndefined();
  });

  it.each([
    [{ arrivals: 'poisson:1000000', simSeconds: '100000' }, /can simulate at most 20000000/],
    [{ warmup: '30000' }, /must be shorter than the run/],
    [{ servers: '0' }, /servers must be a whole number from 1/],
    [{ service: 'exp:-5' }, /the values must be from 0/],
  ])('rejects invalid parameters %j', (set, message) => {
    expect(() => runPreset('isolated', set as unknown as Record<string, string>)).toThrow(message);
  });
});
