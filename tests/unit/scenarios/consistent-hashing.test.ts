import { computeMean, createRunConfig, simulate } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { assignSlots, computeJumpHash } from '../../../scenarios/consistent-hashing/placement/algorithms.ts';
import scenario from '../../../scenarios/consistent-hashing/scenario.ts';
import { layoutTimeline } from '../../../src/infra/render/timeline/layout.ts';
import { buildTimelineView } from '../../../src/infra/render/timeline/view.ts';
import { findClippedLabels, findOverlappingLabels } from '../../support/diagrams/sheet-layout.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}, seed = 1) =>
  simulate(scenario, createRunConfig(scenario, preset, { settings, seed }));

type MetricName = keyof ReturnType<typeof runPreset>['metrics'];

const measureMean = (metric: MetricName, seeds: number, preset: string, set: Record<string, string> = {}) =>
  computeMean(
    Array.from({ length: seeds }, (_, i) => runPreset(preset, set, i + 1).metrics[metric] ?? Number.NaN),
  );

describe('consistent hashing agrees with real implementations', () => {
  it('moves 80% of the keys under hash mod n, 60% between old servers, as nginx 1.31.1 does', {
    tags: 'slow',
  }, () => {
    expect(Math.abs(measureMean('moved_share', 5, 'modulo') - 0.799)).toBeLessThan(0.02);
    expect(Math.abs(measureMean('needlessly_moved_share', 5, 'modulo') - 0.602)).toBeLessThan(0.02);
  });

  it('moves 20% of the keys on a ring, all to the new server, as nginx 1.31.1 does', { tags: 'slow' }, () => {
    expect(Math.abs(measureMean('moved_share', 5, 'virtual-nodes') - 0.198)).toBeLessThan(0.04);
    expect(measureMean('needlessly_moved_share', 5, 'virtual-nodes')).toBe(0);
  });

  // The second case needs more keys, so that their own randomness doesn't add to the imbalance.
  it.each([
    { vnodes: '1', keys: '1000', seeds: 200, expected: 2.96, tolerance: 0.2 },
    { vnodes: '160', keys: '30000', seeds: 20, expected: 1.13, tolerance: 0.03 },
  ])(
    'loads the busiest of 10 servers with $vnodes points to $expected times the mean, as hashring 3.2.0 does',
    { tags: 'slow' },
    ({ seeds, expected, tolerance, ...set }) => {
      expect(
        Math.abs(measureMean('peak_to_mean', seeds, 'ring', { servers: '9', ...set }) - expected),
      ).toBeLessThan(tolerance);
    },
  );

  it('moves 4,096 slots to a fourth server, as Valkey 9.1.0 does', () => {
    const before = assignSlots(['a', 'b', 'c']);
    const after = assignSlots(['a', 'b', 'c', 'd'], before);
    const donors = before.filter((owner, slot) => owner !== after[slot]);
    expect(['a', 'b', 'c'].map((server) => donors.filter((donor) => donor === server).length)).toEqual([
      1365, 1365, 1366,
    ]);
  });

  it('computes the same jump hashes as the paper’s function', () => {
    const keys = [1, 2, 3, 1000];
    expect(keys.map((key) => computeJumpHash(key, 10))).toEqual([6, 6, 8, 9]);
    expect(keys.map((key) => computeJumpHash(key, 1000))).toEqual([549, 338, 961, 93]);
  });
});

describe('consistent hashing', () => {
  it.each(['modulo', 'ring', 'slots', 'jump'])(
    'guarantees minimal movement for %s exactly when it holds',
    (algorithm) => {
      for (const change of ['add', 'remove']) {
        const [verdict] = runPreset('virtual-nodes', {
          algorithm,
          change,
          servers: '7',
          keys: '500',
        }).verdicts;
        expect(verdict?.holds).toBe(verdict?.isGuaranteed);
      }
    },
  );

  it('gives a failed server’s keys to one neighbor, unless there are virtual nodes', () => {
    expect(runPreset('server-fails').metrics.receivers).toBe(1);
    expect(runPreset('server-fails', { vnodes: '160' }).metrics.receivers).toBe(4);
  });

  it('keeps the outage of a live migration independent of the length of the copy', () => {
    expect(runPreset('live-resharding', { copy: '2000' }).metrics.blocked_ms).toBeLessThanOrEqual(20);
    expect(runPreset('stop-and-copy', { copy: '2000' }).metrics.blocked_ms).toBeGreaterThan(2000);
  });

  it.each<Record<string, string>>([{ servers: '2', change: 'remove' }, { servers: '12' }])(
    'draws readable rings for %o',
    (set) => {
      const view = buildTimelineView(runPreset('ring', set));
      expect(view.ownership?.rings).toHaveLength(2);
      const layout = layoutTimeline(view);
      expect([...findClippedLabels(layout), ...findOverlappingLabels(layout)]).toEqual([]);
    },
  );

  it('hides the rings while a question is open', () => {
    expect(buildTimelineView(runPreset('hot-key'), { until: 1_000_000 }).ownership).toBeUndefined();
  });
});
