/** Chooses the period of a run that its diagram shows. */

import type { ResolvedMark, SimulationRun } from '@quorum/sim';
import { listFailedChecks } from '@quorum/sim';
import { findAnomaly, listHeadlineFailures } from './findings.ts';
import { findStartEvent } from './marks.ts';

/** A period of simulated time, in microseconds. */
export interface TimeWindow {
  readonly fromUs: number;
  readonly toUs: number;
}

/** Returns the time window that the scenario chooses to show. It is never empty. */
export function getTimelineWindowUs(run: SimulationRun): TimeWindow {
  const preferred = run.scenario.presentation.window?.(run) ?? { from: 0, to: run.durationUs };
  const fromUs = Math.max(0, preferred.from);
  return { fromUs, toUs: Math.max(preferred.to, fromUs + 1) };
}

/** The part of a question's diagram that is left blank takes at most this share of its width. */
const MAX_BLANK_SHARE = 0.2;

/** Returns the window for a diagram that stops at `untilUs`. A wider blank part would crowd out the labels. */
export function getQuestionWindow(run: SimulationRun, untilUs: number): TimeWindow {
  const { fromUs, toUs } = getTimelineWindowUs(run);
  if (untilUs <= fromUs) return { fromUs, toUs };
  return { fromUs, toUs: Math.min(toUs, fromUs + Math.ceil((untilUs - fromUs) / (1 - MAX_BLANK_SHARE))) };
}

/** With more messages than this, individual events are too small to read without zooming in. */
const MAX_MESSAGES_WITHOUT_ZOOM = 100;

/** A run with charts is about trends, and a scenario that chooses a window has already zoomed in. */
const shouldZoom = (run: SimulationRun): boolean =>
  run.scenario.presentation.window?.(run) === undefined &&
  !hasCharts(run) &&
  run.events.filter((event) => event.kind === 'send').length > MAX_MESSAGES_WITHOUT_ZOOM;

const hasCharts = (run: SimulationRun) => run.events.some((event) => event.kind === 'sample');

/** Returns a window around the event that the headline is about, including what led up to it. */
export function getHeadlineWindow(run: SimulationRun): TimeWindow {
  const times = shouldZoom(run) ? findKeyTimes(run) : [];
  return times.length === 0 ? getTimelineWindowUs(run) : surroundTimes(run, times, run.durationUs * 0.14);
}

/** Returns one window for two runs. If a guarantee fails in either, the window shows that failure. */
export function getComparisonWindow(runs: readonly SimulationRun[]): TimeWindow {
  const failing = runs.filter((run) => hasFailedGuarantee(run) && shouldZoom(run));
  const windows = (failing.length > 0 ? failing : runs).map(getHeadlineWindow);
  return {
    fromUs: Math.min(...windows.map(({ fromUs }) => fromUs)),
    toUs: Math.max(...windows.map(({ toUs }) => toUs)),
  };
}

const hasFailedGuarantee = (run: SimulationRun) => listFailedChecks(run.verdicts)[0]?.isGuaranteed === true;

function findKeyTimes(run: SimulationRun): number[] {
  const { events, evidence, durationUs } = run;
  const anomaly = findAnomaly(run);
  const ops = new Set(anomaly?.opIds);
  const anomalyTimes = [
    ...(anomaly?.atUs === undefined ? [] : [anomaly.atUs]),
    ...events
      .filter((e) => (e.kind === 'invoke' || e.kind === 'return') && ops.has(e.op))
      .map(({ at }) => at),
  ];
  const faults = events.flatMap((e) => (e.kind === 'fault' && e.at > 0 ? e : []));
  if (hasFailedGuarantee(run)) {
    if (anomalyTimes.length === 0) return [];
    const start = Math.min(...anomalyTimes);
    const causes = faults.map(({ at }) => at).filter((at) => at <= start && at >= start - durationUs * 0.3);
    return [...anomalyTimes, ...causes, Math.max(0, start - durationUs * 0.04)];
  }
  // A failed check with no particular moment, such as a liveness check, is about the whole run.
  if (anomalyTimes.length === 0 && listHeadlineFailures(run).length > 0) return [];
  const span = run.scenario.presentation.span?.(run);
  const times = [
    ...anomalyTimes,
    ...(span ? [span.from, span.to] : []),
    ...(evidence && 'logs' in evidence && evidence.at !== undefined ? [evidence.at] : []),
  ];
  if (times.length === 0) return [];
  // A node that restarts after the key event adds nothing to it, but every other fault is part of the story.
  return [...times, ...faults.filter(({ fault }) => fault !== 'restart').map(({ at }) => at)];
}

/**
 * Returns the window for stepping through a run. A busy run is shown a fifth at a time, and the window moves
 * only when the step nears its edge.
 */
export function getStepWindow(run: SimulationRun, at: number): TimeWindow {
  if (!shouldZoom(run)) return includeTime(getTimelineWindowUs(run), at);
  const stride = run.durationUs / 10;
  return surroundTimes(run, [(Math.floor(at / stride) + 0.5) * stride], 2 * stride);
}

export const includeTime = ({ fromUs, toUs }: TimeWindow, at: number): TimeWindow => ({
  fromUs: Math.min(fromUs, at),
  toUs: Math.max(toUs, at),
});

/** Returns a window around the marks. A chart needs more context than a sequence of messages does. */
export function getMarkedWindow(run: SimulationRun, marks: readonly ResolvedMark[]): TimeWindow {
  const times = marks.flatMap(({ atUs, eventIndex }) => {
    const event = eventIndex === undefined ? undefined : run.events[eventIndex];
    return [atUs, (event && findStartEvent(run.events, event)?.at) ?? atUs];
  });
  const usual = getTimelineWindowUs(run);
  // A transcript lists the whole run, so its timeline shows the whole run too.
  if (run.scenario.presentation.transcript) return times.reduce(includeTime, usual);
  const minShare = hasCharts(run) ? 0.6 : new Set(times).size === 1 ? 0.25 : 0.05;
  return surroundTimes(run, times, (usual.toUs - usual.fromUs) * minShare);
}

/** Returns a window that contains the times with a margin on both sides and stays within the run. */
function surroundTimes(
  { durationUs }: SimulationRun,
  times: readonly number[],
  minLength: number,
): TimeWindow {
  const [first, last] = [Math.min(...times), Math.max(...times)];
  const length = Math.max((last - first) * 1.4, minLength, 1);
  const from = Math.max(0, Math.min((first + last - length) / 2, durationUs - length));
  return { fromUs: Math.floor(from), toUs: Math.ceil(Math.min(from + length, Math.max(durationUs, 1))) };
}
