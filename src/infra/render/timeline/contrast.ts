import type { RunWithMetrics, SimulationRun, TraceEvent } from '@quorum/sim';
import { capitalize } from '@quorum/util';
import { formatDecimal, formatTimelineDuration, sanitizeLabel } from '../text-metrics.ts';

/** Generates the text that describes how two runs differ. */

/**
 * Returns the time in microseconds at which two traces first diverge, or `undefined` if they are identical.
 */
export function findFirstTraceDifference(
  a: readonly TraceEvent[],
  b: readonly TraceEvent[],
): number | undefined {
  const commonLength = Math.min(a.length, b.length);
  for (const [i, event] of a.entries()) {
    const other = b[i];
    if (!other) break;
    if (!isSameEvent(event, other)) return Math.min(event.at, other.at);
  }
  return (a[commonLength] ?? b[commonLength])?.at;
}

function isSameEvent(a: TraceEvent, b: TraceEvent): boolean {
  if (a.at !== b.at || a.kind !== b.kind) return false;
  const left = Object.entries(a);
  const right = b as Readonly<Record<string, unknown>>;
  if (left.length !== Object.keys(right).length) return false;
  return left.every(
    ([key, value]) =>
      value === right[key] ||
      (typeof value === 'object' && JSON.stringify(value) === JSON.stringify(right[key])),
  );
}

const MAX_CAUSES = 3;

/**
 * Returns a caption for each run that names the settings in which it differs, such as `preVote=off` and
 * `preVote=on`.
 */
export function buildComparisonCaptions(a: SimulationRun, b: SimulationRun): readonly [string, string] {
  const causes: [string, string][] = [];
  const addIfDifferent = (describe: (run: SimulationRun) => string) => {
    const pair: [string, string] = [describe(a), describe(b)];
    if (pair[0] !== pair[1]) causes.push(pair);
    return pair[0] !== pair[1];
  };
  addIfDifferent((run) => run.scenario.title);
  const presetsDiffer = addIfDifferent((run) => run.runConfig.preset);
  // A mutant that the preset selects by default is already implied by the preset's name.
  const isMutantImplied = (run: SimulationRun) =>
    presetsDiffer && run.runConfig.mutant === run.scenario.presets[run.runConfig.preset]?.mutant;
  if (!isMutantImplied(a) || !isMutantImplied(b))
    addIfDifferent((run) =>
      run.runConfig.mutant === undefined ? 'Correct version' : `Buggy variant: ${run.runConfig.mutant}`,
    );
  for (const name of new Set([...Object.keys(a.runConfig.settings), ...Object.keys(b.runConfig.settings)]))
    addIfDifferent((run) => formatSetting(run, name));
  addIfDifferent((run) => `seed ${run.runConfig.seed}`);
  const faultsDiffer =
    JSON.stringify(a.runConfig.interventions) !== JSON.stringify(b.runConfig.interventions);
  if (faultsDiffer) causes.push([formatInjectedFaults(a), formatInjectedFaults(b)]);
  if (causes.length === 0) return ['First run', 'Second run'];
  const shown = causes.slice(0, MAX_CAUSES);
  const more = causes.length > shown.length ? ` and ${causes.length - shown.length} more` : '';
  const formatSide = (side: 0 | 1) => sanitizeLabel(shown.map((pair) => pair[side]).join(' · ') + more, 90);
  return [formatSide(0), formatSide(1)];
}

function formatSetting(run: SimulationRun, name: string): string {
  const override = run.runConfig.settings[name];
  if (name === 'faults') return override === undefined ? 'default faults' : `faults=${override}`;
  return `${name}=${formatValue(run.params[name])}`;
}

function formatValue(value: unknown): string {
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  return typeof value === 'object' && value !== null && 'text' in value ? String(value.text) : String(value);
}

function formatInjectedFaults(run: SimulationRun): string {
  const { interventions } = run.runConfig;
  if (interventions.length === 0) return 'no injected faults';
  return interventions.map((fault) => `${fault.fault} at ${formatTimelineDuration(fault.atUs)}`).join(', ');
}

/**
 * Describes the most important difference: a property that holds in only one run, otherwise a key metric,
 * otherwise the captions.
 */
export function buildComparisonHeadline(
  a: SimulationRun,
  b: SimulationRun,
  difference: number | undefined,
): string {
  if (difference === undefined) return 'The two runs are identical';
  return (
    (a.scenario.id === b.scenario.id
      ? (describeVerdictDifference(a, b) ?? describeMetricDifference(a, b))
      : undefined) ?? buildComparisonCaptions(a, b).join(' vs. ')
  );
}

function describeVerdictDifference(a: SimulationRun, b: SimulationRun): string | undefined {
  const listHoldingOnlyIn = (run: SimulationRun, other: SimulationRun) =>
    run.verdicts
      .filter((v) => v.holds && other.verdicts.some((o) => o.property === v.property && !o.holds))
      .map((v) => v.property);
  const failedBelow = listHoldingOnlyIn(a, b);
  const failedAbove = listHoldingOnlyIn(b, a);
  if (failedAbove.length > 0 && failedBelow.length > 0) return 'Each run fails a different check';
  const [first, ...others] = [...failedAbove, ...failedBelow];
  if (first === undefined) return undefined;
  const [failing, passing, position] = failedAbove.length > 0 ? [a, b, 'top'] : [b, a, 'bottom'];
  const isOnlyMutant = failing.runConfig.mutant !== undefined && passing.runConfig.mutant === undefined;
  const subject = isOnlyMutant ? 'buggy variant' : `${position} run`;
  return `Only the ${subject} fails the “${first}” check${others.length > 0 ? ` and ${others.length} more` : ''}`;
}

/** A metric that differs between the runs. `relativeDifference` is 0 for equal values and 1 if one run has no value. */
interface MetricDifference {
  readonly text: string;
  readonly relativeDifference: number;
}

/** The first metrics that a scenario declares are its key metrics. */
const KEY_METRIC_COUNT = 3;
/** At this distance, one value is twice the other. */
const SIGNIFICANT_DISTANCE = 0.5;

/**
 * Describes the metric that differs most. If none differs significantly, it prefers the span that the
 * diagrams show.
 */
function describeMetricDifference(a: SimulationRun, b: SimulationRun): string | undefined {
  const differences = [...compareSpans(a, b), ...compareMetrics(a, b)];
  const significant = differences.filter((f) => f.relativeDifference >= SIGNIFICANT_DISTANCE);
  return (
    significant.length > 0
      ? significant.reduce((largest, f) => (f.relativeDifference > largest.relativeDifference ? f : largest))
      : differences[0]
  )?.text;
}

/**
 * Spans are comparable if their labels differ only in the amount, as in `197 ms to a new leader` and `402 ms
 * to a new leader`.
 */
function compareSpans(a: SimulationRun, b: SimulationRun): MetricDifference[] {
  const parseSpan = (run: SimulationRun) => {
    const span = run.scenario.presentation.span?.(run);
    const match = /^(\S+ (?:µs|ms|s|min|h)) (.+)$/.exec(span?.label ?? '');
    return span && match && { amount: match[1], what: match[2], length: span.to - span.from };
  };
  const left = parseSpan(a);
  const right = parseSpan(b);
  if (!left || !right || left.what !== right.what || left.amount === right.amount) return [];
  const text = `${left.amount} vs. ${right.amount} ${left.what}`;
  return [{ text, relativeDifference: getRelativeDistance(left.length, right.length) }];
}

function compareMetrics(a: RunWithMetrics, b: RunWithMetrics): MetricDifference[] {
  return Object.entries(a.scenario.metrics)
    .filter(([name]) => a.metrics[name] !== undefined || b.metrics[name] !== undefined)
    .slice(0, KEY_METRIC_COUNT)
    .flatMap(([name, { unit, title }]) => {
      const [left, right] = [a.metrics[name], b.metrics[name]];
      const label = capitalize(title ?? name.replace(/_(ms|s|share)$/, '').replaceAll('_', ' '));
      const pair = [left, right].map((value) =>
        value === undefined ? 'none' : formatMetricValue(value, unit),
      );
      if (pair[0] === pair[1]) return [];
      const distance = left === undefined || right === undefined ? 1 : getRelativeDistance(left, right);
      return [{ text: `${label}: ${pair.join(' vs. ')}`, relativeDifference: distance }];
    });
}

const getRelativeDistance = (a: number, b: number): number =>
  Math.abs(a - b) / Math.max(Math.abs(a), Math.abs(b), 1e-9);

function formatMetricValue(value: number, unit: string): string {
  if (unit === 'ms') return formatTimelineDuration(Math.round(value * 1000));
  if (unit === 's') return formatTimelineDuration(Math.round(value * 1_000_000));
  if (unit === 'share') return `${formatDecimal(value * 100, value >= 0.1 ? 0 : 1)}%`;
  return formatDecimal(value, Math.abs(value) >= 100 ? 0 : 2);
}
