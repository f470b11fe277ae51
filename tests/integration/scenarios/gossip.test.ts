import { createRunConfig, simulate, simulateSeeds } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { estimatePushGossipRounds } from '../../../scenarios/gossip/rumor/params.ts';
import gossip from '../../../scenarios/gossip/scenario.ts';
import { chooseSweepSize, sampleSweep } from '../../support/runner/sweep.ts';

const RUNS = chooseSweepSize({ quick: 40, full: 150 });
const COMPARISON_RUNS = chooseSweepSize({ quick: 20, full: 80 });

const measureMean = (preset: string, settings: Record<string, string>, metric: string, runs = RUNS) =>
  simulateSeeds(gossip, { ...createRunConfig(gossip, preset, { settings }), seed: 1 }, runs).metrics[metric]!
    .mean;

describe('rumor spreading matches theory', () => {
  // The additive constant lies between −1.1 and 2.8 (Doerr & Künnemann 2014). For these sizes it is about 1.
  it.each(sampleSweep([8, 16, 32, 60], 2))(
    'push reaches %d nodes in log2 n + ln n rounds (Pittel 1987), within 1.2',
    (n) => {
      const rounds = measureMean('spread', { nodes: `${n}`, duration: '4000' }, 'rounds');
      expect(Math.abs(rounds - estimatePushGossipRounds(n))).toBeLessThan(1.2);
    },
  );

  it.each(sampleSweep([8, 32, 60], 2))(
    'with %d nodes, pull is faster than push and push-pull is fastest',
    (n) => {
      const measureRounds = (exchange: string) =>
        measureMean('spread', { nodes: `${n}`, exchange, duration: '4000' }, 'rounds', COMPARISON_RUNS);
      const [push, pull, pushPull] = [
        measureRounds('push'),
        measureRounds('pull'),
        measureRounds('push-pull'),
      ];
      expect(pull).toBeLessThan(push);
      expect(pushPull).toBeLessThan(pull);
      // Push-pull takes log3 n + O(log log n) rounds (Karp et al. 2000).
      expect(pushPull - Math.log(n) / Math.log(3)).toBeLessThan(2);
    },
  );

  // The share s of nodes that never learn the rumor solves s = exp(−(k+1)(1−s)) (Demers et al. 1987, §1.4).
  it.each(sampleSweep([1, 2, 3], 1))(
    'losing interest with probability 1/%d leaves the predicted residue, within 0.03',
    (k) => {
      let s = 0.1;
      for (let i = 0; i < 200; i++) s = Math.exp(-(k + 1) * (1 - s));
      const residue = measureMean(
        'interest-lost',
        { nodes: '60', interest: `${k}`, duration: '4000' },
        'residue',
      );
      expect(Math.abs(residue - s)).toBeLessThan(0.03);
    },
  );
});

describe('SWIM', () => {
  it('detection time and per-node load do not grow with the group size', { tags: 'slow' }, () => {
    const measurements = [6, 20, 40].map((n) => ({
      detected: measureMean('failure-suspicion', { nodes: `${n}` }, 'detected_ms', 15),
      load: measureMean('failure-suspicion', { nodes: `${n}` }, 'messages_per_node', 4),
    }));
    for (const metric of ['detected', 'load'] as const) {
      const values = measurements.map((f) => f[metric]);
      expect(Math.max(...values) / Math.min(...values)).toBeLessThan(1.25);
    }
  });

  it('without faults, each node sends one ping and one ack per period', { tags: 'slow' }, () => {
    const faultFree = {
      ...createRunConfig(gossip, 'failure-suspicion', { settings: { faults: 'none' } }),
      seed: 1,
    };
    expect(simulateSeeds(gossip, faultFree, 30).metrics.messages_per_node).toMatchObject({
      min: 20,
      max: 20,
    });
  });

  it('Lifeguard keeps a slow member from suspecting healthy ones', { tags: 'slow' }, () => {
    const countSuspicions = (lifeguard: string) =>
      measureMean('slow-observer', { lifeguard, duration: '4000' }, 'suspicions', 20);
    expect(countSuspicions('on')).toBeLessThan(countSuspicions('off') / 2);
  });

  it('suspicion keeps a briefly paused member from being declared dead', { tags: 'slow' }, () => {
    for (let seed = 1; seed <= 20; seed++) {
      const countFalsePositives = (suspicion: string) =>
        simulate(gossip, createRunConfig(gossip, 'flapping', { seed, settings: { suspicion } }), {
          traceLimit: 0,
        }).metrics.false_positives;
      expect(countFalsePositives('on')).toBe(0);
    }
    expect(measureMean('flapping', {}, 'false_positives', 20)).toBeGreaterThan(1);
  });

  it('every member eventually sees a live member as alive, however old the suspicion', {
    tags: 'slow',
  }, () => {
    const faults = 'pause:n1:1000,partition:n3.n4.n5|n1.n2.n6:1040,resume:n1:1860,heal::2200';
    const settings = { duration: '20000', faults };
    const runs = simulateSeeds(
      gossip,
      { ...createRunConfig(gossip, 'failure-suspicion', { settings }), seed: 1 },
      15,
    );
    const convergence = runs.verdicts.find((v) => v.property === 'membership convergence');
    expect(convergence).toMatchObject({ holds: true, runs: 15 });
  });
});
