import type { PropertyResult, RunConfig, SimulationRun } from '@quorum/sim';
import { beforeAll, describe, expect, it } from 'vitest';
import { configureFonts } from '../../../../src/infra/render/fonts.ts';
import { convertSvgToPng, renderTimeline } from '../../../../src/infra/render/render.ts';
import { buildComparisonView, layoutComparison } from '../../../../src/infra/render/timeline/comparison.ts';
import {
  buildComparisonCaptions,
  buildComparisonHeadline,
  findFirstTraceDifference,
} from '../../../../src/infra/render/timeline/contrast.ts';
import { formatComparisonView } from '../../../support/diagrams/format-view.ts';
import { findClippedLabels, findOverlappingLabels } from '../../../support/diagrams/sheet-layout.ts';
import {
  createAllFaultsRun,
  createCrashRun,
  createPartitionRun,
} from '../../../support/simulation/run-fixtures.ts';
import { createPropertyResult, TraceBuilder } from '../../../support/simulation/trace.ts';

beforeAll(() => {
  configureFonts();
});

const createShortTrace = () => new TraceBuilder().state(1, 'n1', 'leader').state(5, 'n1', 'follower');
const createRun = (
  overrides: Partial<SimulationRun> = {},
  runConfig: Partial<RunConfig> = {},
  trace = createShortTrace(),
): SimulationRun => {
  const run = trace.run({ nodes: ['n1'], lengthMs: 10 });
  return { ...run, ...overrides, runConfig: { ...run.runConfig, ...runConfig } };
};

describe('comparing two traces', () => {
  it('matches the golden snapshot', async () => {
    const view = buildComparisonView(createPartitionRun(), createCrashRun());
    await expect(formatComparisonView(view)).toMatchFileSnapshot(
      '../../../fixtures/timeline-views/compare.txt',
    );
  });

  it.each<[string, TraceBuilder, number | undefined]>([
    ['nothing', createShortTrace(), undefined],
    ['another state', new TraceBuilder().state(1, 'n1', 'leader').state(5, 'n1', 'candidate'), 5000],
    ['another moment', new TraceBuilder().state(1, 'n1', 'leader').state(4, 'n1', 'follower'), 4000],
    ['one event more', createShortTrace().state(7, 'n1', 'leader'), 7000],
    ['one event fewer', new TraceBuilder().state(1, 'n1', 'leader'), 5000],
  ])('finds the first difference: %s', (_, other, at) => {
    const getEvents = (trace: TraceBuilder) => createRun({}, {}, trace).events;
    expect(findFirstTraceDifference(getEvents(createShortTrace()), getEvents(other))).toBe(at);
    expect(findFirstTraceDifference(getEvents(other), getEvents(createShortTrace()))).toBe(at);
  });

  it("detects a difference in an event's payload", () => {
    const createPartitionEvents = (groups: string[][]) =>
      createRun({}, {}, new TraceBuilder().fault(3, { fault: 'partition', nodes: [], groups })).events;
    expect(
      findFirstTraceDifference(createPartitionEvents([['a'], ['b']]), createPartitionEvents([['a'], ['b']])),
    ).toBeUndefined();
    expect(
      findFirstTraceDifference(createPartitionEvents([['a'], ['b']]), createPartitionEvents([['a', 'b']])),
    ).toBe(3000);
  });
});

describe('comparison text', () => {
  it.each<[SimulationRun, SimulationRun, string, string]>([
    [createRun(), createRun({}, { preset: 'other' }), 'usual', 'other'],
    [
      createRun(),
      createRun({}, { mutant: 'forgets-vote' }),
      'Correct version',
      'Buggy variant: forgets-vote',
    ],
    [
      createRun({ params: { preVote: false, loss: 0 } }),
      createRun({ params: { preVote: true, loss: 0 } }, { settings: { preVote: 'on' } }),
      'preVote=off',
      'preVote=on',
    ],
    [
      createRun({ params: { delay: { text: 'fixed:5' } } }),
      createRun({ params: { delay: { text: 'exp:5' } } }, { settings: { delay: 'exp:5' }, seed: 8 }),
      'delay=fixed:5 · seed 7',
      'delay=exp:5 · seed 8',
    ],
    [
      createRun(),
      createRun({}, { interventions: [{ atUs: 2000, fault: 'crash', nodes: ['n1'] }] }),
      'no injected faults',
      'crash at 2 ms',
    ],
    [
      createRun(),
      createRun({}, { settings: { faults: 'crash:n1:4' } }),
      'default faults',
      'faults=crash:n1:4',
    ],
    [createRun(), createRun(), 'First run', 'Second run'],
  ])('captions each run with the settings that differ: %#', (a, b, above, below) => {
    expect(buildComparisonCaptions(a, b)).toEqual([above, below]);
  });

  it.each<
    [string, [PropertyResult[], Record<string, number>], [PropertyResult[], Record<string, number>], string]
  >([
    [
      'a property kept',
      [[createPropertyResult('safe')], {}],
      [[createPropertyResult('safe', false)], {}],
      'Only the bottom run fails the “safe” check',
    ],
    [
      'each its own',
      [[createPropertyResult('safe'), createPropertyResult('live', false)], {}],
      [[createPropertyResult('safe', false), createPropertyResult('live')], {}],
      'Each run fails a different check',
    ],
    [
      'a figure far apart',
      [[], { down_ms: 186, cold_share: 0.1 }],
      [[], { down_ms: 402, cold_share: 0.1 }],
      'Down: 186 ms vs. 402 ms',
    ],
    [
      'the furthest',
      [[], { down_ms: 186, cold_share: 0 }],
      [[], { down_ms: 402, cold_share: 0.2 }],
      'Cold: 0% vs. 20%',
    ],
    ['a figure of one', [[], {}], [[], { down_ms: 402 }], 'Down: none vs. 402 ms'],
    ['much alike', [[], { down_ms: 186 }], [[], { down_ms: 190 }], 'Down: 186 ms vs. 190 ms'],
    ['nothing measured', [[], {}], [[], {}], 'First run vs. Second run'],
  ])('picks the headline: %s', (_, [verdictsA, metricsA], [verdictsB, metricsB], headline) => {
    const scenario = {
      ...createRun().scenario,
      metrics: { down_ms: { unit: 'ms', description: '' }, cold_share: { unit: 'share', description: '' } },
    };
    const a = createRun({ scenario, verdicts: verdictsA, metrics: metricsA });
    const b = createRun({ scenario, verdicts: verdictsB, metrics: metricsB });
    expect(buildComparisonHeadline(a, b, 5000)).toBe(headline);
    expect(buildComparisonHeadline(a, b, undefined)).toBe('The two runs are identical');
  });
});

describe('the comparison diagram', () => {
  it("keeps each run's charts in its own panel, on the same scale", () => {
    const series = [{ name: 'queue', legend: 'waiting', tone: 'warning' as const }];
    const look = {
      charts: [{ title: 'Queue', unit: '', series, limit: { legend: 'limit', param: 'limit' } }],
    };
    const createQueueRun = (peak: number, limit: number, preset: string) => {
      const run = new TraceBuilder()
        .sample(1, 'queue', 0)
        .sample(5, 'queue', peak)
        .run({ nodes: ['n1'], lengthMs: 10, look });
      return { ...run, params: { limit }, runConfig: { ...run.runConfig, preset } };
    };
    const view = buildComparisonView(createQueueRun(4267, 35, 'storm'), createQueueRun(12, 20, 'fixed'));
    expect(view.runs.map(({ charts: [track] }) => [track!.series.length, track!.limits[0]!.value])).toEqual([
      [1, 35],
      [1, 20],
    ]);
    const { texts } = layoutComparison(view);
    const labels = texts.filter(({ text }) => ['storm', 'fixed', '6,000'].includes(text));
    expect(labels.sort((a, b) => a.y - b.y).map(({ text }) => text)).toEqual([
      'storm',
      '6,000',
      'fixed',
      '6,000',
    ]);
  });

  it.each<[string, SimulationRun, SimulationRun]>([
    ['a partition and a crash', createPartitionRun(), createCrashRun()],
    ['everything', createAllFaultsRun(), createAllFaultsRun()],
    ['different scenarios', createPartitionRun(), createAllFaultsRun()],
    ['twelve nodes', ...createTwelveNodeRuns()],
  ])('fits without overlaps: %s', async (_, a, b) => {
    const layout = layoutComparison(buildComparisonView(a, b));
    expect(layout.width).toBe(1200);
    expect(layout.height).toBeLessThanOrEqual(1400);
    expect(findClippedLabels(layout)).toEqual([]);
    expect(findOverlappingLabels(layout)).toEqual([]);
    const svg = await renderTimeline(a, { format: 'svg', against: b });
    expect(await renderTimeline(a, { format: 'svg', against: b })).toBe(svg);
    expect(svg).not.toMatch(/ opacity="0/);
    expect((await convertSvgToPng(svg)).height).toBe(layout.height);
  });

  it("ends each run at its own duration on the longer run's axis", () => {
    const run = (lengthMs: number) =>
      new TraceBuilder().state(1, 'n1', 'leader').run({ nodes: ['n1'], lengthMs });
    const view = buildComparisonView(run(10), run(25));
    expect([view.toUs, ...view.runs.map((r) => r.lanes[0]!.bars.at(-1)!.toUs)]).toEqual([
      25_000, 10_000, 25_000,
    ]);
  });

  it('is no taller than it is wide with five servers', () => {
    expect(
      layoutComparison(buildComparisonView(createPartitionRun(), createCrashRun())).height,
    ).toBeLessThanOrEqual(1200);
  });

  it('says what it omits, and from which run', () => {
    const { footer } = buildComparisonView(...createTwelveNodeRuns());
    expect(footer).toContain('Showing 10 of 12 nodes');
    const longer = { ...createPartitionRun(), truncationReason: 'the trace was cut' };
    expect(buildComparisonView(createPartitionRun(), longer).footer).toContain(
      'Bottom run: The trace was cut',
    );
  });
});

function createTwelveNodeRuns(): [SimulationRun, SimulationRun] {
  const nodes = Array.from({ length: 12 }, (_, i) => `n${i + 1}`);
  const run = (at: number) => new TraceBuilder().state(at, 'n1', 'leader').run({ nodes, lengthMs: 10 });
  return [run(2), run(4)];
}
