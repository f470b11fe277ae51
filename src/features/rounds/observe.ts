/**
 * Runs an incident and presents it as an on-call engineer would see it. All graphs, logs and metrics come
 * from the run rather than being written in advance.
 */

import type { ScenarioRegistry, SimulationOptions, StateStyle } from '@quorum/sim';
import { createRunConfig, getEventsOfKind } from '@quorum/sim';
import {
  formatDuration,
  formatPercent,
  formatThousands,
  formatUsAsSeconds,
  getElementOrThrow,
  requireDefined,
} from '@quorum/util';
import { parseAndCheckDesign } from '../../load-simulator/analysis/evaluate.ts';
import { runMultiSeedDesignTrial } from '../../load-simulator/analysis/trial.ts';
import { describeDesignFault } from '../../load-simulator/model/fault-description.ts';
import { buildQuestionDesignRunConfig } from '../../load-simulator/question-runs.ts';
import type {
  DesignCallMetrics,
  DesignComponentMetrics,
  DesignRunMetrics,
} from '../../load-simulator/simulation/metrics.ts';
import { formatComponentKind } from '../../load-simulator/text/kind-names.ts';
import { getIncident, type IncidentDefinition } from './library.ts';
import type { IncidentImageSpec } from './puzzle.ts';

export interface IncidentMetricChart {
  readonly title: string;
  readonly unit: string;
  /** The last series is the primary one. Each point is a time in microseconds and a value. */
  readonly series: readonly {
    readonly legend: string;
    readonly tone: StateStyle;
    readonly chartType?: 'line' | 'area' | 'step';
    readonly points: readonly (readonly [number, number])[];
  }[];
}

export interface IncidentSimulationResult {
  /** Describes the components and the calls between them, without any numbers. */
  readonly system: string;
  readonly target: string;
  readonly meetsTarget: boolean;
  readonly summary: string;
  /** Describes what triggered the incident. */
  readonly trigger: string;
  /** These graphs show the impact on customers. */
  readonly graphs: readonly IncidentMetricChart[];
  readonly evidence: readonly IncidentEvidence[];
}

interface IncidentEvidence {
  readonly title: string;
  readonly lines?: readonly string[];
  readonly graphs?: readonly IncidentMetricChart[];
}

/** The simulated duration of every design-based incident. */
const RUN_SECONDS = 60;
const MAX_LOG_LINES = 24;

/**
 * Runs the incident. If the scene includes a change, it applies from the start of the run.
 * @throws InvalidInputError if the incident cannot run.
 */
export function simulateIncident(
  scene: IncidentImageSpec,
  scenarios: ScenarioRegistry,
  limits: SimulationOptions = {},
): IncidentSimulationResult {
  const incident = getIncident(scene.incident);
  const set = incident.changes[scene.change ?? -1]?.set;
  if (incident.run) return observeScenario(incident.run, set ? { [set[0]]: set[1] } : {}, scenarios, limits);
  const design = requireDefined(incident.design, 'the design of the incident');
  return observeDesign(set ? design.replace(...set) : design, incident, scene.seed, limits);
}

/**
 * Uses the preset's own seed, because a race does not occur under every seed. The first track shows the
 * impact on customers.
 */
function observeScenario(
  { scenario, preset, target, system }: NonNullable<IncidentDefinition['run']>,
  settings: Record<string, string>,
  scenarios: ScenarioRegistry,
  limits: SimulationOptions,
): IncidentSimulationResult {
  const run = scenarios.run(createRunConfig(scenarios.get(scenario), preset, { settings }), limits);
  const graphs = (run.scenario.presentation.charts ?? []).map(({ title, unit, series }) => ({
    title,
    unit,
    series: series.map(({ name, ...style }) => ({
      ...style,
      points: getEventsOfKind(run, 'sample').flatMap((e) =>
        e.series === name ? [[e.at, e.value] as const] : [],
      ),
    })),
  }));
  const logs = run.actors.map(({ id }) => ({
    title: `Logs for ${id}`,
    lines: getEventsOfKind(run, 'note')
      .flatMap((e) => (e.node === id ? [`${formatUsAsSeconds(e.at)}  ${e.text}`] : []))
      .slice(0, MAX_LOG_LINES),
  }));
  return {
    system,
    target,
    meetsTarget: run.verdicts.some((v) => v.property === target && v.holds),
    summary: run.scenario.presentation.headline(run),
    trigger: `To step through the run, use \`/simulate ${scenario} ${preset}\`.`,
    graphs: graphs.slice(0, 1),
    evidence: [
      ...graphs.slice(1).map((graph) => ({ title: `Metric: ${graph.title}`, graphs: [graph] })),
      ...logs.filter(({ lines }) => lines.length > 0),
    ],
  };
}

function observeDesign(
  text: string,
  { faults }: IncidentDefinition,
  seed: number,
  { shouldAbort }: SimulationOptions,
): IncidentSimulationResult {
  const { design } = parseAndCheckDesign(buildQuestionDesignRunConfig({ text }).text);
  const { runs, targetResults } = runMultiSeedDesignTrial(design, {
    seed,
    faults,
    seedCount: 1,
    seconds: RUN_SECONDS,
    shouldAbort,
  });
  const run = getElementOrThrow(runs, 0);
  const findLinesStartingWith = (prefix: string) =>
    text.split('\n').filter((line) => line.startsWith(prefix));
  const evidence = run.components.flatMap((component): IncidentEvidence[] => {
    const calls = run.calls.filter(({ from }) => from === component.name).map(formatCallStats);
    return [
      { title: `Metrics for ${component.name}`, graphs: buildComponentGraphs(run, component) },
      {
        title: `Stats and settings for ${component.name}`,
        lines: [...findLinesStartingWith(`${component.name}:`), ...formatComponentStats(component)],
      },
      ...(calls.length > 0
        ? [
            {
              title: `Outbound calls from ${component.name}`,
              lines: [...findLinesStartingWith(`${component.name} ->`), ...calls],
            },
          ]
        : []),
    ];
  });
  const components = design.components.filter(({ kind }) => kind !== 'client');
  return {
    system: `${components.map(({ name, kind }) => `**${name}** (${formatComponentKind(kind)})`).join(', ')}. Calls: ${run.calls.map(({ from, to }) => `${from} → ${to}`).join(', ')}.`,
    target: targetResults.map(({ description }) => description).join('; '),
    meetsTarget: targetResults.every(({ status }) => status === 'met'),
    summary: `Target: ${targetResults.map(({ description, observed }) => `${description}; ${observed}`).join('. ')}`,
    trigger: faults.map(describeDesignFault).join(' '),
    graphs: buildCustomerGraphs(run),
    evidence,
  };
}

const toSeries = (
  { sampleTimesMs }: DesignRunMetrics,
  legend: string,
  values: readonly number[],
  tone: StateStyle = 'strong',
) => ({
  legend,
  tone,
  points: values
    .map((value, i) => [getElementOrThrow(sampleTimesMs, i) * 1000, value] as const)
    .filter(([, value]) => Number.isFinite(value)),
});

const createSingleSeriesGraph = (
  run: DesignRunMetrics,
  title: string,
  unit: string,
  values: readonly number[],
): IncidentMetricChart => ({
  title,
  unit,
  series: [toSeries(run, title.toLowerCase(), values)],
});

const toRatePerSecond = (
  { sampleTimesMs, warmUpSeconds }: DesignRunMetrics,
  counts: readonly number[],
): number[] =>
  counts.map(
    (n, i) =>
      (n * 1000) / (getElementOrThrow(sampleTimesMs, i) - (sampleTimesMs[i - 1] ?? warmUpSeconds * 1000)),
  );

function buildCustomerGraphs(run: DesignRunMetrics): IncidentMetricChart[] {
  const { sent, succeeded, p99 } = getElementOrThrow(run.clients, 0).series;
  const age = run.components.find(({ messages }) => messages)?.series.oldestAgeMs;
  return [
    {
      title: 'Requests',
      unit: 'per second',
      series: [
        toSeries(run, 'sent', toRatePerSecond(run, sent), 'warning'),
        toSeries(run, 'succeeded', toRatePerSecond(run, succeeded)),
      ],
    },
    age
      ? createSingleSeriesGraph(
          run,
          'Age of oldest message',
          's',
          age.map((ms) => ms / 1000),
        )
      : { title: 'Latency', unit: 'ms, 0 if no responses', series: [toSeries(run, 'p99', p99)] },
  ];
}

const buildComponentGraphs = (
  run: DesignRunMetrics,
  { series }: DesignComponentMetrics,
): IncidentMetricChart[] => [
  createSingleSeriesGraph(
    run,
    'Utilization',
    '%',
    series.utilization.map((share) => share * 100),
  ),
  createSingleSeriesGraph(run, 'Queue length', 'requests', series.waiting),
  createSingleSeriesGraph(run, 'Errors', 'per second', toRatePerSecond(run, series.failed)),
];

const formatCounts = (counts: Readonly<Record<string, number>>): string =>
  Object.entries(counts)
    .flatMap(([label, n]) => (n > 0 ? [`${formatThousands(n)} ${label}`] : []))
    .join(', ') || 'none';

const formatCallStats = ({
  to,
  firstAttempts,
  succeeded,
  retries,
  timedOut,
  failed,
  rejected,
}: DesignCallMetrics): string =>
  `to ${to}: ${formatCounts({ calls: firstAttempts, retries, succeeded, 'timed out': timedOut, failed, 'rejected locally': rejected })}`;

const formatComponentStats = ({
  requestCount,
  completed,
  refused,
  throttled,
  errors,
  completedAfterTimeout,
  latency,
  hitRate,
  messages,
}: DesignComponentMetrics): string[] => [
  `requests in ${RUN_SECONDS} s: ${formatCounts({ received: requestCount, completed, rejected: refused, throttled, errors, 'completed after the caller timed out': completedAfterTimeout })}`,
  `latency: p50 ${formatDuration(latency.p50)}, p99 ${formatDuration(latency.p99)}`,
  ...(hitRate === undefined ? [] : [`hit ratio: ${formatPercent(hitRate)}`]),
  ...(messages
    ? [
        `messages in queue: ${messages.remaining}, dead-lettered: ${messages.deadLettered}, expired: ${messages.lost}`,
      ]
    : []),
];
