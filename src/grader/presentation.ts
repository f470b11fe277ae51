import type { MessageStyle, PropertyResult, Scenario, SimulationRun, TraceEvent } from '@quorum/sim';
import { US_PER_MS } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import { findViolationTimeUs } from './run-trace.ts';

type ScenarioPresentation = Scenario['presentation'];

/**
 * Two fractions of a run: how much is drawn before a violation, and how far back to search for the fault that
 * caused it.
 */
const MIN_WINDOW_FRACTION = 0.09;
const CAUSE_SEARCH_FRACTION = 0.2;
/**
 * The fraction of the window left empty before it. The margin after it is larger, to fit the label of the
 * last operation.
 */
const MARGIN_FRACTION = 0.07;
/**
 * A message type above this fraction of all messages counts as background traffic, such as heartbeats and
 * their replies.
 */
const BACKGROUND_TRAFFIC_FRACTION = 0.3;

/** The styles for a submission's own message types, in the order in which they are used. */
const FOREGROUND_STYLES: readonly MessageStyle[] = ['request', 'grant', 'data', 'decide'];
const BACKGROUND_STYLES: readonly MessageStyle[] = ['quiet', 'reply'];

/**
 * Prepares a run for drawing. If a property was violated, only the events leading up to it are shown, unless the
 * scenario chooses its own window.
 */
export function withSubmissionPresentation(run: SimulationRun, lookBackMs?: number): SimulationRun {
  const { events, scenario, actors, verdicts } = run;
  const violation = verdicts.find((v) => !v.holds && v.kind === 'always') ?? verdicts.find((v) => !v.holds);
  const window = violation && getViolationWindow(run, violation, lookBackMs && lookBackMs * US_PER_MS);
  const lanes = new Set(
    actors.filter(({ role }) => scenario.presentation.lanes.includes(role)).map(({ id }) => id),
  );
  const drawnMessages = events.filter(
    (e) => e.kind === 'send' && lanes.has(e.from) && lanes.has(e.to) && e.at <= (window?.to ?? e.at),
  );
  const presentation: ScenarioPresentation = {
    ...(window && { window: () => window }),
    ...scenario.presentation,
    messages: assignMessageStyles(events, scenario, drawnMessages),
  };
  return { ...run, scenario: { ...scenario, presentation } };
}

/**
 * Names every message by its type, as the learner's code and the trace do. A submission's own types are not known in
 * advance, so each gets a style that no other type has, as long as one is left, and the most frequent ones are drawn
 * faintly. The types in `drawnEvents` choose first.
 */
export function assignMessageStyles(
  events: readonly TraceEvent[],
  { presentation: { messages: knownStyles } }: Scenario,
  drawnEvents = events,
): ScenarioPresentation['messages'] {
  const styles = new Map(Object.entries(knownStyles).map(([type, { style }]) => [type, style]));
  const drawnCounts = countMessagesByType(drawnEvents);
  const usedStyles = new Set([...drawnCounts.keys()].map((type) => styles.get(type)));
  const ownCounts = [...drawnCounts].filter(([type]) => !styles.has(type));
  const total = sumBy(ownCounts, ([, count]) => count);
  const isBackgroundTraffic = (type: string) =>
    ownCounts.length > 2 && (drawnCounts.get(type) ?? 0) > BACKGROUND_TRAFFIC_FRACTION * total;
  for (const type of [...drawnCounts.keys(), ...countMessagesByType(events).keys()]) {
    if (styles.has(type)) continue;
    const candidates: MessageStyle[] = [
      ...(isBackgroundTraffic(type) ? BACKGROUND_STYLES : []),
      ...FOREGROUND_STYLES,
      ...BACKGROUND_STYLES,
      'bad',
    ];
    const style = candidates.find((candidate) => !usedStyles.has(candidate)) ?? 'reply';
    styles.set(type, style);
    usedStyles.add(style);
  }
  return Object.fromEntries([...styles].map(([type, style]) => [type, { style, legend: type }]));
}

function countMessagesByType(events: readonly TraceEvent[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const event of events)
    if (event.kind === 'send') counts.set(event.type, (counts.get(event.type) ?? 0) + 1);
  return counts;
}

/**
 * Returns the time window from the faults before a violation to just after it. A history is checked when the
 * run ends, so its violation is placed at the offending operations. A liveness violation is shown from the
 * unanswered request or the last fault onward.
 */
function getViolationWindow(run: SimulationRun, violation: PropertyResult, spanUs?: number) {
  const { events, durationUs } = run;
  const { ops = [] } = violation;
  const at = findViolationTimeUs(run, violation);
  const blamed = events.filter((e) => (e.kind === 'invoke' || e.kind === 'return') && ops.includes(e.op));
  const faults = events.filter((e) => e.kind === 'fault').map((e) => e.at);
  const first = blamed[0]?.at ?? (at < durationUs ? at : (faults.at(-1) ?? 0));
  const waitEndUs = spanUs ? Math.min(durationUs, first + spanUs) : (blamed.at(-1)?.at ?? durationUs);
  const last = at < durationUs ? at : waitEndUs;
  const cause =
    faults.find((time) => time > 0 && time >= first - CAUSE_SEARCH_FRACTION * durationUs) ?? first;
  // Contradictory operations explain the violation on their own, however close together they are.
  const minSpanUs = ops.length > 1 ? 0 : (spanUs ?? MIN_WINDOW_FRACTION * durationUs);
  // Skip the period in which the nodes only waited.
  const earliestUs = Math.max(1, Math.min(first, cause, last - minSpanUs));
  const firstActivity = events.find(
    (e) => e.at >= earliestUs && ['state', 'fault', 'invoke'].includes(e.kind),
  );
  const from = Math.min(first, firstActivity && firstActivity.at < last ? firstActivity.at : earliestUs);
  const margin = Math.max(MARGIN_FRACTION * (last - from), 5 * US_PER_MS);
  return { from: Math.max(0, from - margin), to: Math.min(durationUs, last + 3 * margin) };
}
