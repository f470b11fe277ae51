import type { SimulationRun } from '@quorum/sim';
import { createRunConfig, validateAndResolveRunConfig } from '@quorum/sim';
import { expect, it } from 'vitest';
import { buildComparisonPicker } from '../../../../src/features/simulate/views/comparison-options.ts';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import { buildDiagramFooterLines, buildTimelineView } from '../../../../src/infra/render/timeline/view.ts';

const scenarios = await loadScenarios();
const runPreset = (id: string, preset: string) => scenarios.run(createRunConfig(scenarios.get(id), preset));

it.each([
  ['cap', 'ap-partition', 'lost_writes'],
  ['clocks', 'skew', 'lost_writes'],
  ['crdt', 'lww-register', 'overwritten'],
  ['quorum', 'last-writer-wins-loss', 'lost_writes'],
  ['dynamodb', 'global-tables', 'lost_updates'],
  ['dynamodb', 'global-tables-clock-skew', 'newer_lost'],
  ['s3', 'cross-region-replication', 'lost_writes'],
])(
  '%s %s highlights as many writes as its headline counts, and none in a partial run',
  (id, preset, metric) => {
    const run = runPreset(id, preset);
    const listHighlightedOperations = (until?: number) =>
      buildTimelineView(run, { until }).processes.flatMap((row) =>
        row.operations.filter((op) => op.isInCounterexample),
      );
    expect(run.metrics[metric]).toBeGreaterThan(0);
    expect(listHighlightedOperations()).toHaveLength(run.metrics[metric]!);
    for (const { labels } of listHighlightedOperations()) expect(labels[0]).not.toMatch(/^(get|read)/);
    expect(listHighlightedOperations(run.durationUs - 1)).toEqual([]);
  },
);

it('marks the add that survives in an OR-set with a span, because it is not an anomaly', () => {
  const { processes, span } = buildTimelineView(runPreset('crdt', 'or-set'));
  expect(processes.flatMap((row) => row.operations.filter((op) => op.isInCounterexample))).toEqual([]);
  expect(span?.label).toContain('survives the remove');
});

it('highlights the overwritten entry in as many logs as the headline states', () => {
  const run = runPreset('raft', 'figure-8');
  const { headline, logs } = buildTimelineView(run);
  const [before, after] = logs!.logs;
  const holders = before!.rows.filter(({ cells }) => cells.some(({ isHighlighted }) => isHighlighted));
  expect(headline).toBe(`An entry on ${holders.length} of 5 servers is overwritten`);
  const entryIndex = holders[0]!.cells.findIndex(({ isHighlighted }) => isHighlighted);
  for (const { cells } of after!.rows)
    expect(cells[entryIndex]!.term).toBeGreaterThan(holders[0]!.cells[entryIndex]!.term!);
  expect(buildTimelineView(run, { until: 900_000 }).logs).toBeUndefined();
  expect(buildTimelineView(runPreset('raft', 'leader-crash')).logs).toBeDefined();
  expect(buildTimelineView(runPreset('raft', 'split-vote')).logs).toBeUndefined();
});

it('highlights the slot that a new Paxos leader found empty and the no-op that fills it', () => {
  const { headline, logs } = buildTimelineView(runPreset('paxos', 'multi'));
  const slot = Number(/fills slot (\d+)/.exec(headline)![1]);
  const [before, after] = logs!.logs.map(({ firstIndex, rows }) =>
    rows.map(({ cells }) => cells[slot - firstIndex]!),
  );
  expect(before!.filter(({ text }) => text === '').length).toBeGreaterThanOrEqual(2);
  for (const cell of after!) expect(cell).toMatchObject({ text: 'nop', isHighlighted: true });
  expect(buildTimelineView(runPreset('paxos', 'basic')).logs).toBeUndefined();
});

it.each(scenarios.ids)(
  '%s describes distributions in plain language in its images and comparison options',
  (id) => {
    const scenario = scenarios.get(id);
    for (const preset of Object.keys(scenario.presets)) {
      const config = createRunConfig(scenario, preset);
      const labels = buildComparisonPicker('run', scenario, config).flatMap((b) =>
        b.kind === 'select' ? b.options.map(({ label }) => label) : [],
      );
      const footer = buildDiagramFooterLines(
        { scenario, params: validateAndResolveRunConfig(scenario, config).params } as SimulationRun,
        [],
      );
      expect([...footer, ...labels].join('\n')).not.toMatch(
        /(fixed|uniform|exp|normal|pareto|poisson):\d|undefined|NaN/,
      );
    }
  },
);
