import { createRunConfig, simulate, simulateSeeds, validateAndResolveRunConfig } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { findEvents } from '../../../scenarios/rds/event-data.ts';
import scenario from '../../../scenarios/rds/scenario.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';

/** These tests are specific to RDS. The checks shared by all scenarios are in all-scenarios.test.ts. */

const runOnce = (preset: string, settings: Record<string, string> = {}, seed = 1) =>
  simulate(scenario, { ...createRunConfig(scenario, preset, { seed }), settings }, { traceLimit: 0 });
const runManySeeds = (
  preset: string,
  settings: Record<string, string> = {},
  runs = chooseSweepSize({ quick: 8, full: 20 }),
) => simulateSeeds(scenario, { ...createRunConfig(scenario, preset), seed: 1001, settings }, runs);
const listViolations = (run: ReturnType<typeof runOnce>) =>
  run.verdicts.filter((v) => v.isGuaranteed && !v.holds);

describe('failover times match the documented ranges', () => {
  it.each([
    ['multi-az-failover', 60_000, 120_000],
    ['cluster-failover', 10_000, 35_000],
  ])('%s', { tags: 'slow' }, (preset, minMs, maxMs) => {
    const { downtime_ms, lost_commits } = runManySeeds(preset).metrics;
    expect(downtime_ms!.min).toBeGreaterThan(minMs);
    expect(downtime_ms!.max).toBeLessThan(maxMs);
    expect(lost_commits!.max).toBe(0);
  });

  it('Aurora promotes a reader within half a minute', () => {
    const { downtime_ms } = runManySeeds('aurora', { faults: 'crash:db1:20000' }).metrics;
    expect(downtime_ms!.max).toBeLessThan(30_000);
  });
});

describe('analytical results', () => {
  it('a promoted replica loses the commits that its link could not carry', () => {
    // For 40 s, 40 commits per second meet a link that carries 30. The tolerance covers about one 2 s commit
    // group.
    const { lost_commits } = runManySeeds('promote-replica-loss').metrics;
    expect(lost_commits!.mean).toBeGreaterThan(400 - 60);
    expect(lost_commits!.mean).toBeLessThan(400 + 60);
  });

  it('replica lag grows by the work that the replica cannot apply in time', () => {
    // An excess of 80 − 40 transactions per second for 15 s leaves 600, which take another 15 s to apply.
    const { replica_lag } = runManySeeds('replica-lag').metrics;
    expect(replica_lag!.mean).toBeGreaterThan(13);
    expect(replica_lag!.mean).toBeLessThan(17.5);
  });

  it('Aurora writes with four of six copies and not with three', () => {
    for (let down = 0; down <= 6; down++) {
      const faults = Array.from({ length: down }, (_, i) => `crash:s${6 - i}:10000`).join(',') || 'none';
      const run = runOnce('aurora', { faults, simSeconds: '40' });
      expect(run.metrics.downtime_ms! < 10_000, `${down} copies down`).toBe(down <= 2);
      expect(listViolations(run).filter((v) => v.kind === 'always')).toEqual([]);
    }
  });
});

it('no acknowledged commit is lost, whenever the writer crashes', { tags: 'slow' }, () => {
  // Crash around the commit group sent at 14 s, which is shipped and acknowledged within a few ms.
  for (const preset of ['multi-az-failover', 'cluster-failover', 'aurora'])
    for (let at = 13_998; at <= 14_012; at += 0.5)
      for (const latency of ['uniform:0.5:1.5', 'uniform:1:4']) {
        const faults = `crash:db1:${at},restart:db1:70000`;
        const run = runOnce(preset, { faults, latency, tick: '2000', simSeconds: '100' });
        expect(listViolations(run), `${preset}, ${at} ms`).toEqual([]);
      }
});

it('the primary continues without its standby, and RDS never fails over to the stale standby', () => {
  const faults = 'crash:db2:20000,crash:db1:50000,restart:db2:60000';
  const alone = simulate(scenario, {
    ...createRunConfig(scenario, 'multi-az-failover'),
    settings: { faults },
  });
  expect(findEvents(alone, 'commit without standby').map((e) => e.node)).toContain('db1');
  expect(findEvents(alone, 'failover blocked')).not.toEqual([]);
  expect(alone.metrics.failovers).toBe(0);
  expect(listViolations(alone)).toEqual([]);
  const recovered = runOnce('multi-az-failover', { faults: `${faults},restart:db1:80000` });
  expect(recovered.metrics.lost_commits).toBe(0);
  expect(recovered.metrics.downtime_ms).toBeLessThan(50_000);
});

it('all modes receive the same transactions for the same seed', () => {
  const countOffered = (mode: string) => {
    const set: Record<string, string> = mode === 'replica' ? { mode, replicas: '1' } : { mode };
    const { committed, refused, unknown } = runOnce('multi-az-failover', set, 7).metrics;
    return committed! + refused! + unknown!;
  };
  // The commit groups of the last few seconds may still be in flight.
  expect(Math.abs(countOffered('instance') - countOffered('cluster'))).toBeLessThan(200);
  expect(Math.abs(countOffered('instance') - countOffered('replica'))).toBeLessThan(200);
});

it('a proxy turns errors into waiting', () => {
  const direct = runManySeeds('rds-proxy', { proxy: 'off' }, 10).metrics;
  const proxied = runManySeeds('rds-proxy', {}, 10).metrics;
  expect(proxied.refused!.max).toBe(0);
  expect(direct.refused!.min).toBeGreaterThan(100);
  expect(proxied.committed!.min).toBeGreaterThan(direct.committed!.max);
});

it.each([
  [{ lease: '10000' }, /lease \(10000 ms\) must be shorter than deadAfter/],
  [{ heartbeat: '5000' }, /longer than two heartbeats/],
  [{ mode: 'replica' }, /mode=replica requires replicas=1/],
  [{ link: '10' }, /mode=instance replicas=0 has none/],
  [{ proxy: 'on', reads: 'reader' }, /requires reads=writer/],
  [{ arrivals: 'poisson:1000000' }, /can simulate at most 1000000/],
  [{ arrivals: 'poisson:0' }, /the rate must be greater than 0/],
  [{ simSeconds: '3600', tick: '100' }, /commit groups, but a run can simulate at most 2000/],
  [{ think: 'fixed:0' }, /operations, but a run can simulate at most 4000/],
  [{ simSeconds: '1000000000' }, /simSeconds must be a number from 5 to 3600/],
  [{ mode: 'single' }, /valid value for `mode`\. Use instance, cluster, replica, or aurora/],
])('rejects %o', (set, message) => {
  const config = {
    ...createRunConfig(scenario, 'multi-az-failover'),
    settings: set as unknown as Record<string, string>,
  };
  expect(() => validateAndResolveRunConfig(scenario, config)).toThrow(message);
});
