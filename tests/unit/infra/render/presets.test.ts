import { createRunConfig } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import { layoutTimeline } from '../../../../src/infra/render/timeline/layout.ts';
import { MAX_LEGEND_ENTRIES, selectLegendEntries } from '../../../../src/infra/render/timeline/legend.ts';
import { buildTimelineView } from '../../../../src/infra/render/timeline/view.ts';
import { findClippedLabels, findOverlappingLabels } from '../../../support/sheet-layout.ts';
import { sampleSweep } from '../../../support/sweep.ts';

const scenarios = await loadScenarios();

describe.each(scenarios.ids)('the diagrams of %s', (id) => {
  const scenario = scenarios.get(id);

  it('base their warnings on metrics that exist', () => {
    for (const { metric } of scenario.warnings ?? []) expect(Object.keys(scenario.metrics)).toContain(metric);
  });

  it.each(sampleSweep(Object.keys(scenario.presets), 2))('are readable and honest for %s', (preset) => {
    const run = scenarios.run(createRunConfig(scenario, preset));
    const view = buildTimelineView(run);
    const legend = selectLegendEntries(view.legend);
    expect(legend.length).toBeLessThanOrEqual(MAX_LEGEND_ENTRIES);
    // The limit must not push out anything that only the legend can explain.
    const legendText = legend.map(({ label }) => label.toLowerCase()).join(', ');
    for (const { label } of [...view.legend.messages, ...view.legend.states.filter((s) => !s.isLabeled)])
      expect(legendText).toContain(label.toLowerCase());
    expect(new Set(legend.map(({ label }) => label)).size).toBe(legend.length);
    expect(new Set(legend.map(({ kind, style }) => `${kind} ${style}`)).size).toBe(legend.length);
    const layout = layoutTimeline(view);
    expect(findClippedLabels(layout)).toEqual([]);
    expect(findOverlappingLabels(layout)).toEqual([]);
    const showsFailure =
      run.verdicts.some(({ holds }) => !holds) ||
      view.lanes.some(({ bars }) => bars.some(({ kind, tone }) => kind === 'state' && tone === 'bad')) ||
      view.legend.outcomes.some((outcome) => outcome !== 'ok' && outcome !== 'open');
    if (showsFailure) expect(view.badge?.tone).not.toBe('good');
  });
});
