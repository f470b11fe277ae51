import { createRunConfig, getEventsOfKind } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import {
  buildResultBadge,
  findAnomaly,
  listHeadlineFailures,
} from '../../../../src/infra/render/timeline/findings.ts';

const scenarios = await loadScenarios();
const runPreset = (id: string, preset: string) => scenarios.run(createRunConfig(scenarios.get(id), preset));

describe('what a diagram points to', () => {
  it('omits a failed check that the headline is not about, but keeps it in the badge', () => {
    const run = runPreset('consistency', 'causal');
    expect(findAnomaly(run)).toBeUndefined();
    expect(buildResultBadge(run)).toEqual({ text: 'Not guaranteed: linearizable', tone: 'warning' });
  });

  it('names the headline’s check first in the badge', () => {
    const badge = buildResultBadge(runPreset('quorum', 'last-writer-wins-loss'));
    expect(badge?.text).toBe('Not guaranteed: no lost writes (+2 more)');
  });

  it('never omits a violated guarantee', () => {
    const run = runPreset('consistency', 'causal');
    const verdicts = run.verdicts.map((verdict) => ({ ...verdict, isGuaranteed: true }));
    expect(listHeadlineFailures({ ...run, verdicts }).map(({ property }) => property)).toEqual([
      'linearizable',
    ]);
  });

  it('blames a stale read and not the write that it missed', () => {
    const run = runPreset('consistency', 'linearizable-violated');
    const anomaly = findAnomaly(run);
    const listCalls = (ops: readonly number[] = []) =>
      getEventsOfKind(run, 'invoke').flatMap(({ op, f }) => (ops.includes(op) ? f : []));
    expect(listCalls(anomaly?.opIds)).toEqual(['put', 'get']);
    expect(listCalls(anomaly?.counterexampleOpIds)).toEqual(['get']);
  });

  it('does not treat an add that survives a remove as an anomaly', () => {
    expect(findAnomaly(runPreset('crdt', 'or-set'))).toBeUndefined();
  });
});
