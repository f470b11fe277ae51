import type { SimulationRun } from '@quorum/sim';
import { createRunConfig, simulate, summarizeRun } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { ISOLATION_LEVELS } from '../../../scenarios/isolation/database.ts';
import { ANOMALY_METRICS } from '../../../scenarios/isolation/metrics.ts';
import scenario from '../../../scenarios/isolation/scenario.ts';
import { buildTimelineView } from '../../../src/infra/render/timeline/view.ts';
import { generateInterleaving, observeSimulation } from '../../support/simulation/isolation.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}) =>
  simulate(scenario, createRunConfig(scenario, preset, { settings }));
const listAnomalies = ({ metrics }: ReturnType<typeof runPreset>) =>
  Object.values(ANOMALY_METRICS).filter((name) => metrics[name]);
const listFailures = ({ verdicts }: SimulationRun) =>
  verdicts.filter(({ holds }) => !holds).map((v) => v.property);
const getStory = (run: SimulationRun) => summarizeRun(run).story.join('\n');

describe('isolation levels', () => {
  it.each([
    ['dirty-read', 'dirty_read', 'read-committed'],
    ['non-repeatable-read', 'non_repeatable_read', 'repeatable-read'],
    ['read-skew', 'read_skew', 'repeatable-read'],
    ['lost-update', 'lost_update', 'repeatable-read'],
    ['phantom', 'phantom_read', 'repeatable-read'],
    ['write-skew', 'write_skew', 'serializable'],
    ['double-booking', 'write_skew', 'serializable'],
    ['read-only-anomaly', 'read_only_anomaly', 'serializable'],
  ] as const)('%s is found to be a %s at every level below %s', (preset, anomaly, safeLevel) => {
    ISOLATION_LEVELS.forEach((level, i) => {
      const run = runPreset(preset, { level });
      expect([listAnomalies(run), listFailures(run)]).toEqual(
        i < ISOLATION_LEVELS.indexOf(safeLevel)
          ? [[anomaly], ['serializable', 'application invariant']]
          : [[], []],
      );
    });
  });

  it('finds no anomaly if the same transactions run one after the other', () => {
    expect(listFailures(runPreset('lost-update', { order: '111222' }))).toEqual([]);
  });

  it.each(ISOLATION_LEVELS)('keeps the guarantees of %s in random interleavings', (level) => {
    for (let seed = 1; seed <= 25; seed++) {
      const { verdicts } = observeSimulation(generateInterleaving(seed, level)).run;
      expect(verdicts.filter(({ holds, isGuaranteed }) => isGuaranteed && !holds)).toEqual([]);
    }
  });

  it('rejects an order that names a transaction that does not exist', () => {
    expect(() => runPreset('write-skew', { order: '123' })).toThrow(/only 1 and 2/);
    expect(() => runPreset('write-skew', { order: 'T1' })).toThrow(/such as 112212/);
  });
});

describe('faults', () => {
  it('holds a crashed client’s lock until its transaction has been idle for too long', () => {
    const run = runPreset('select-for-update', { faults: 'crash:T1:6000' });
    expect(getStory(run)).toMatch(
      /aborts T1 because it has been idle[\s\S]*T2 locks and reads stock: 10[\s\S]*T2 commits/,
    );
    const withoutTimeout = runPreset('select-for-update', { faults: 'crash:T1:6000', idleTimeout: '0' });
    expect(listFailures(withoutTimeout)).toEqual(['every transaction finishes']);
  });

  it('keeps committed transactions and aborts open ones when the database crashes', () => {
    const run = runPreset('write-skew', { faults: 'crash:db:10000,restart:db:10500' });
    expect(run.metrics).toMatchObject({ commits: 1, aborts: 1 });
    expect(listFailures(run)).toEqual([]);
  });

  it('leaves a client in doubt if the database crashes before the commit is acknowledged', () => {
    const run = runPreset('lost-update', {
      faults: 'cut:db>T1:9000,crash:db:9500,heal::9600,restart:db:9700',
    });
    expect(getStory(run)).toMatch(/T1 loses its connection and cannot tell whether it committed/);
    expect(run.metrics.commits).toBe(1);
  });

  it('reports the commits that a wiped disk loses', () => {
    const run = runPreset('atomic-update', { faults: 'crash:db:9000,wipe:db:9500' });
    expect(listFailures(run)).toEqual(['commits are durable']);
  });
});

describe('the diagram’s transcript', () => {
  it('numbers the marked statements', () => {
    const { transcript } = buildTimelineView(runPreset('deadlock'), {
      marks: ['makes T1 wait', 'T2 aborts'],
    });
    expect(transcript?.entries.filter(({ stepNumber }) => stepNumber)).toMatchObject([
      { stepNumber: 1, node: 'T1', result: 'waits for T2' },
      { stepNumber: 2, node: 'T2', result: 'deadlock detected (40P01)' },
    ]);
  });

  it('does not reveal what happens after a question’s moment', () => {
    const { transcript } = buildTimelineView(runPreset('read-skew'), { until: 2_000_000 });
    expect(transcript?.entries.map(({ result }) => result)).toEqual([undefined, '50']);
  });
});
