import { createRunConfig, getNodeNames, rewordSentence } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import { renderLayoutSvg } from '../../../../src/infra/render/layout-svg.ts';
import { chooseKeyMoments } from '../../../../src/infra/render/overview/key-moments.ts';
import { layoutOverview } from '../../../../src/infra/render/overview/layout.ts';
import { buildOverviewView } from '../../../../src/infra/render/overview/view.ts';
import { layoutTimeline } from '../../../../src/infra/render/timeline/layout.ts';
import { MAX_LEGEND_ENTRIES, selectLegendEntries } from '../../../../src/infra/render/timeline/legend.ts';
import { buildTimelineView } from '../../../../src/infra/render/timeline/view.ts';
import { findClippedLabels, findOverlappingLabels } from '../../../support/diagrams/sheet-layout.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';

const scenarios = await loadScenarios();

function measureSmallestTextPx(svg: string, shownWidthPx: number): number {
  const sizes = svg.match(/<text [^>]*>/g)!.map((tag) => Number(/font-size="([\d.]+)px"/.exec(tag)![1]));
  return (Math.min(...sizes) * shownWidthPx) / Number(/ width="(\d+)"/.exec(svg)![1]);
}

describe.each(scenarios.ids)('the diagrams of %s', (id) => {
  const scenario = scenarios.get(id);

  it('base their warnings on metrics that exist', () => {
    for (const { metric } of scenario.warnings ?? []) expect(Object.keys(scenario.metrics)).toContain(metric);
  });

  it.each(sampleSweep(Object.keys(scenario.presets), 2))('are readable and honest for %s', async (preset) => {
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

    const moments = chooseKeyMoments(run);
    expect(moments.length).toBeGreaterThan(0);
    expect(moments.length).toBeLessThanOrEqual(5);
    const chartTitles = scenario.presentation.charts?.map(({ title }) => title) ?? [];
    expect([undefined, ...chartTitles]).toContain(scenario.presentation.headlineChart?.(run));
    const overview = layoutOverview(buildOverviewView(run, moments));
    expect([...findClippedLabels(overview), ...findOverlappingLabels(overview)]).toEqual([]);
    // Discord scales an image to at most 350 px tall, which must leave it wider than a phone does.
    expect(overview.height).toBeLessThan(overview.width * 0.8);
    const text = overview.texts.map((shape) => shape.text).join(' ');
    for (const moment of moments) expect(text).toContain(rewordSentence(run, getNodeNames(run), moment.text));
    for (const shown of [overview, layoutOverview(buildOverviewView(run, moments, moments[0]!.index))])
      expect(measureSmallestTextPx(await renderLayoutSvg(shown), 350)).toBeGreaterThanOrEqual(10);
  });
});
