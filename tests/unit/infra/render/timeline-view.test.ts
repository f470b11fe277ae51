import { describe, expect, it } from 'vitest';
import { computeTimeTicks } from '../../../../src/infra/render/timeline/layout.ts';
import {
  MAX_BACKGROUND_MESSAGES,
  MAX_DRAWN_MESSAGES,
} from '../../../../src/infra/render/timeline/messages.ts';
import { computeValueTicks } from '../../../../src/infra/render/timeline/tracks.ts';
import { buildTimelineView, MAX_TIMELINE_LANES } from '../../../../src/infra/render/timeline/view.ts';
import { formatTimelineView } from '../../../support/diagrams/format-view.ts';
import {
  createAllFaultsRun,
  createPartitionRun,
  createStaleReadRun,
  raftPresentation,
} from '../../../support/simulation/run-fixtures.ts';
import { createPropertyResult, TraceBuilder } from '../../../support/simulation/trace.ts';

const getSnapshotPath = (name: string) => `../../../fixtures/timeline-views/${name}.txt`;

describe('the timeline view', () => {
  it.each([
    ['partition', () => buildTimelineView(createPartitionRun())],
    ['faults', () => buildTimelineView(createAllFaultsRun())],
    ['until', () => buildTimelineView(createPartitionRun(), { until: 600_000 })],
    ['step', () => buildTimelineView(createPartitionRun(), { step: 120 })],
    ['blame', () => buildTimelineView(createStaleReadRun())],
  ])('matches the %s snapshot', async (name, view) => {
    await expect(formatTimelineView(view())).toMatchFileSnapshot(getSnapshotPath(name));
  });

  it('reveals nothing after the cutoff time', () => {
    const view = buildTimelineView(createPartitionRun(), { until: 600_000 });
    const json = JSON.stringify(view);
    expect(json).not.toMatch(/majority|new leader|checks? passed|stale|leader · term 2|151 messages/);
    expect(view.badge).toBeUndefined();
    const times = [
      ...view.lanes.flatMap((lane) => lane.bars.map((bar) => bar.toUs)),
      ...view.messages.map((message) => message.endedAtUs),
      ...view.faults.map((fault) => fault.toUs),
      ...view.processes.flatMap((process) => process.operations.map((op) => op.toUs)),
    ];
    expect(Math.max(...times)).toBeLessThanOrEqual(600_000);
  });

  it("keeps a verdict's operations when rows are omitted or aggregated, and highlights its read unless the view is truncated", () => {
    const getHighlightedLabels = (view: ReturnType<typeof buildTimelineView>) =>
      view.processes.flatMap((p) =>
        p.operations.filter((op) => op.isInCounterexample).map((op) => op.labels.at(-1)),
      );
    const createClientNames = (n: number) => Array.from({ length: n }, (_, i) => `a${i}`);
    const crowded = buildTimelineView(createStaleReadRun(createClientNames(8)));
    expect(crowded.processes.map((p) => p.process)).toEqual(expect.arrayContaining(['c1', 'c2', 'c3']));
    expect(getHighlightedLabels(crowded)).toEqual(['→ 1']);
    const counted = buildTimelineView(createStaleReadRun(createClientNames(200)));
    expect(counted.charts[0]!.title).toBe('204 operations');
    expect(counted.processes.flatMap((p) => p.operations)).toHaveLength(3);
    expect(getHighlightedLabels(counted)).toEqual(['→ 1']);
    const truncated = buildTimelineView(createStaleReadRun(), { until: 280_000 });
    expect([getHighlightedLabels(truncated), truncated.anomalyExplanation]).toEqual([[], undefined]);
  });

  it.each([
    [[createPropertyResult('a')], 'The check passed', 'good'],
    [
      [createPropertyResult('a'), createPropertyResult('b', true, { kind: 'eventually' })],
      'Both checks passed',
      'good',
    ],
    [['a', 'b', 'c'].map((name) => createPropertyResult(name)), 'All 3 checks passed', 'good'],
    [[createPropertyResult('a'), createPropertyResult('linearizable', false)], 'Failed: linearizable', 'bad'],
    [
      [createPropertyResult('linearizable', false, { isGuaranteed: false })],
      'Not guaranteed: linearizable',
      'warning',
    ],
    [
      [
        createPropertyResult('lesson', false, { isGuaranteed: false }),
        createPropertyResult('real', false),
        createPropertyResult('too', false),
      ],
      'Failed: real (+1 more)',
      'bad',
    ],
  ])('summarizes the verdicts in a badge: %#', (verdicts, text, tone) => {
    const run = new TraceBuilder().run({ nodes: ['n1'], lengthMs: 10, verdicts });
    expect(buildTimelineView(run).badge).toEqual({ text, tone });
  });

  it('shows a green badge only if nothing in the run is a failure', () => {
    const options = { nodes: ['n1'], clients: ['c1'], lengthMs: 10, verdicts: [createPropertyResult('a')] };
    const failing = new TraceBuilder().operation(1, 'c1', 'get', 2, { outcome: 'fail' }).run(options);
    expect(buildTimelineView(failing).badge?.tone).toBe('quiet');
    const run = new TraceBuilder().run(options);
    const scenario = { ...run.scenario, warnings: [{ metric: 'lag', threshold: 5, text: 'replica lag' }] };
    const getBadge = (lag: number) => buildTimelineView({ ...run, scenario, metrics: { lag } }).badge;
    expect(getBadge(5)?.tone).toBe('good');
    expect(getBadge(6)).toEqual({ text: 'Warning: replica lag', tone: 'warning' });
  });

  it('thins routine messages but keeps each broadcast whole', () => {
    const trace = new TraceBuilder();
    for (let at = 0; at < 100; at++)
      for (const toUs of ['n2', 'n3'])
        trace.message(at, 'n1', toUs, 'Heartbeat', 0.4).message(at + 0.5, toUs, 'n1', 'Reply', 0.4);
    const view = buildTimelineView(
      trace.run({ nodes: ['n1', 'n2', 'n3'], lengthMs: 101, look: raftPresentation }),
    );
    const getSendTimes = (lane: number) =>
      view.messages.filter(({ toLaneIndex: toUs }) => toUs === lane).map(({ sentAtUs }) => sentAtUs);
    expect(view.messages.length).toBeLessThanOrEqual(MAX_BACKGROUND_MESSAGES);
    expect(getSendTimes(1).length).toBeGreaterThan(10);
    expect(getSendTimes(2)).toEqual(getSendTimes(1));
  });

  it('zooms in on the key event and on a step, but not while the outcome is hidden', () => {
    const run = createPartitionRun();
    const { fromUs, toUs, span } = buildTimelineView(run);
    expect(toUs - fromUs).toBeLessThan(run.durationUs / 2);
    expect([fromUs < span!.fromUs, toUs > span!.toUs]).toEqual([true, true]);
    const stepped = buildTimelineView(run, { step: 20 });
    expect(stepped.toUs - stepped.fromUs).toBe(run.durationUs / 5);
    expect([stepped.fromUs < stepped.step!.atUs, stepped.toUs > stepped.step!.atUs]).toEqual([true, true]);
    expect(buildTimelineView(run, { until: 600_000 })).toMatchObject({ fromUs: 0, toUs: 750_000 });
  });

  it.each([
    [
      [0, 1806],
      [0, 500, 1000, 1500, 2000],
    ],
    [[178], [0, 50, 100, 150, 200]],
    [
      [1, 2],
      [0, 1, 2],
    ],
    [[0], [0, 1]],
    [
      [-3, 7],
      [-5, 0, 5, 10],
    ],
  ])('covers the values %j with round ticks', (values, ticks) => {
    expect(computeValueTicks(values, 4)).toEqual(ticks);
  });

  it('handles an empty run and shows no badge without verdicts', () => {
    const view = buildTimelineView(new TraceBuilder().run({ nodes: ['n1'], lengthMs: 0 }));
    expect(view.badge).toBeUndefined();
    expect(view.toUs).toBeGreaterThan(view.fromUs);
  });

  it('keeps the important messages when there are too many, and reports how many are drawn', () => {
    const trace = new TraceBuilder();
    for (let i = 0; i < 3000; i++) trace.message(i / 10, 'n1', 'n2', i % 10 === 0 ? 'Vote' : 'Append', 2);
    const view = buildTimelineView(trace.run({ nodes: ['n1', 'n2'], lengthMs: 320, look: raftPresentation }));
    expect(view.messages).toHaveLength(MAX_DRAWN_MESSAGES);
    expect(view.messages.filter((m) => m.style === 'grant')).toHaveLength(300);
    const sampled = view.messages.filter((m) => m.style === 'data').map((m) => m.sentAtUs);
    expect(Math.max(...sampled) - Math.min(...sampled)).toBeGreaterThan(290_000);
    expect(view.footer.join()).toContain(`Showing ${MAX_DRAWN_MESSAGES} of 3000 messages`);
  });

  it('aggregates operations that are too numerous to draw, without losing any', () => {
    const trace = new TraceBuilder();
    for (let i = 0; i < 1000; i++)
      trace.operation(i, 'c1', 'get', 0.5, { outcome: i % 4 === 0 ? 'fail' : 'ok', answer: 1 });
    const view = buildTimelineView(trace.run({ nodes: ['n1'], clients: ['c1'], lengthMs: 1001 }));
    expect(view.processes).toEqual([]);
    const sums = view.charts[0]!.series.map((s) => s.points.reduce((sum, [, n]) => sum + n, 0));
    expect(sums).toEqual([750, 250]);
  });

  it('preserves peaks when it downsamples a series', () => {
    const trace = new TraceBuilder();
    for (let i = 0; i < 20_000; i++) trace.sample(i / 10, 'queue', i === 12_345 ? 999 : i % 7);
    const track = {
      title: 'Queue',
      unit: '',
      series: [{ name: 'queue', legend: 'queue', tone: 'warning' as const }],
    };
    const view = buildTimelineView(trace.run({ nodes: ['n1'], lengthMs: 2000, look: { charts: [track] } }));
    const { points } = view.charts[0]!.series[0]!;
    expect(points.length).toBeLessThan(1000);
    expect(points.some(([, value]) => value === 999)).toBe(true);
  });

  it('reports how many nodes were omitted', () => {
    const nodes = Array.from({ length: 30 }, (_, i) => `n${i}`);
    const view = buildTimelineView(new TraceBuilder().run({ nodes, lengthMs: 10 }));
    expect(view.lanes).toHaveLength(MAX_TIMELINE_LANES);
    expect(view.footer).toContain(`Showing ${MAX_TIMELINE_LANES} of 30 nodes`);
  });

  it('widens the window to include the highlighted step', () => {
    const trace = new TraceBuilder().state(5, 'n1', 'leader').state(900, 'n1', 'follower');
    const run = trace.run({
      nodes: ['n1'],
      lengthMs: 1000,
      look: { window: () => ({ from: 100_000, to: 200_000 }) },
    });
    expect(buildTimelineView(run)).toMatchObject({ fromUs: 100_000, toUs: 200_000 });
    expect(buildTimelineView(run, { step: 0 })).toMatchObject({
      fromUs: 5000,
      step: { atUs: 5000, laneIndex: 0 },
    });
    expect(buildTimelineView(run, { step: 1 })).toMatchObject({ toUs: 900_000 });
  });

  it.each([
    [0, 1_000_000, ['0 ms', '200 ms', '400 ms', '600 ms', '800 ms', '1000 ms']],
    [0, 4000, ['0 ms', '1 ms', '2 ms', '3 ms', '4 ms']],
    [250_000, 900_000, ['300 ms', '400 ms', '500 ms', '600 ms', '700 ms', '800 ms', '900 ms']],
    [0, 40_000_000, ['0 s', '10 s', '20 s', '30 s', '40 s']],
    [0, 3_600_000_000, ['0 min', '10 min', '20 min', '30 min', '40 min', '50 min', '60 min']],
  ])('puts round ticks on the axis from %i to %i µs', (fromUs, toUs, labels) => {
    const { at, label } = computeTimeTicks(fromUs, toUs, 6.5);
    expect(at.map(label)).toEqual(labels);
  });
});
