import { sum } from 'es-toolkit/math';
import { US_PER_MS } from '../sim/protocol.ts';
import type { MessageStyle, PropertyVerdict, Scenario, SimulationRun } from '../sim/scenario.ts';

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

/**
 * Prepares a run for drawing. A submission's message types are not known in advance, so the most frequent
 * ones are drawn faintly and the others brightly. If a property was violated, only the events leading up to
 * it are shown, unless the scenario chooses its own window.
 */
export function withSubmissionPresentation(run: SimulationRun, lookBackMs?: number): SimulationRun {
  const violation =
    run.verdicts.find((v) => !v.holds && v.kind === 'always') ?? run.verdicts.find((v) => !v.holds);
  const presentation: ScenarioPresentation = {
    ...(violation && {
      window: () => getViolationWindow(run, violation, lookBackMs && lookBackMs * US_PER_MS),
    }),
    ...run.scenario.presentation,
    messages: assignMessageStyles(run),
  };
  return { ...run, scenario: { ...run.scenario, presentation } };
}

export function assignMessageStyles({
  events,
  scenario,
}: Pick<SimulationRun, 'events' | 'scenario'>): ScenarioPresentation['messages'] {
  const knownStyles = scenario.presentation.messages;
  const counts = new Map<string, number>();
  for (const event of events)
    if (event.kind === 'send' && !Object.hasOwn(knownStyles, event.type))
      counts.set(event.type, (counts.get(event.type) ?? 0) + 1);
  const total = sum([...counts.values()]);
  const bright: MessageStyle[] = ['request', 'grant', 'data', 'decide'];
  const quiet: MessageStyle[] = counts.size > 2 ? ['quiet', 'reply'] : [];
  const mostFrequent = [...counts].sort(([, a], [, b]) => b - a).slice(0, 2);
  const isBackgroundTraffic = (type: string) =>
    mostFrequent.some(([name, n]) => name === type && n > BACKGROUND_TRAFFIC_FRACTION * total);
  const assigned = [...counts.keys()].map((type) => {
    const style = (isBackgroundTraffic(type) ? quiet.shift() : undefined) ?? bright.shift();
    return [type, { style: style ?? 'reply', legend: style ? type : 'other', word: type }] as const;
  });
  return { ...knownStyles, ...Object.fromEntries(assigned) };
}

/**
 * Returns the time window from the faults before a violation to just after it. A history is checked when the
 * run ends, so its violation is placed at the offending operations. A liveness violation is shown from the
 * unanswered request or the last fault onward.
 */
function getViolationWindow(
  { events, durationUs }: SimulationRun,
  { at = durationUs, ops = [] }: PropertyVerdict,
  spanUs?: number,
) {
  const blamed = events.filter((e) => (e.kind === 'invoke' || e.kind === 'return') && ops.includes(e.op));
  const faults = events.filter((e) => e.kind === 'fault').map((e) => e.at);
  const first = blamed[0]?.at ?? (at < durationUs ? at : (faults.at(-1) ?? 0));
  const waitEndUs = spanUs ? Math.min(durationUs, first + spanUs) : (blamed.at(-1)?.at ?? durationUs);
  const last = ops.length > 1 ? (blamed.at(-1)?.at ?? at) : at < durationUs ? at : waitEndUs;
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
