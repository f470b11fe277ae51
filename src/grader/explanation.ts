import type { SimulationRun } from '@quorum/sim';
import { describeFaultEvent, formatVirtualTime, summarizeRun } from '@quorum/sim';
import { formatCountWithNoun, getElementOrThrow, requireDefined } from '@quorum/util';
import { uniqBy } from 'es-toolkit/array';
import { sanitizeLabel } from '../infra/render/text-metrics.ts';
import { isBackgroundStyle, type MessageArrowView } from '../infra/render/timeline/messages.ts';
import { getOperationStyle } from '../infra/render/timeline/operations.ts';
import { buildTimelineView, type TimelineView } from '../infra/render/timeline/view.ts';
import { getTimelineWindowUs } from '../infra/render/timeline/window.ts';
import type { ExerciseGraderDefinition } from './exercise.ts';
import { withSubmissionPresentation } from './presentation.ts';
import type { FailureExplanation } from './tasks.ts';

/**
 * A submission names its own states and may change them arbitrarily often, so the timeline draws only this
 * many.
 */
const MAX_LEGEND_STATES = 8;
const MAX_BARS_PER_LANE = 300;
const MAX_LABELED_ARROWS = 24;

/**
 * Explains one violation in a run. Other properties are left out, and stepping stays within the
 * drawn window. Returns undefined if the property holds.
 */
export function buildFailureExplanation(
  { getLookBackMs }: ExerciseGraderDefinition,
  fullRun: SimulationRun,
  property: string,
  step?: number,
): FailureExplanation | undefined {
  const verdicts = fullRun.verdicts.filter((v) => v.property === property && !v.holds);
  if (verdicts.length === 0) return undefined;
  const run = withSubmissionPresentation({ ...fullRun, verdicts }, getLookBackMs?.(property));
  const { events, runConfig } = run;
  const { fromUs, toUs } = getTimelineWindowUs(run);
  const { ops = [] } = getElementOrThrow(verdicts, 0);
  const blamed = events.flatMap((e, i) => (e.kind === 'return' && ops.includes(e.op) ? [i] : []));
  const isVisible = (i: number) => {
    const event = getElementOrThrow(events, i);
    const isUnrelated = blamed.length > 1 && 'op' in event && !ops.includes(event.op as number);
    return event.at >= fromUs && event.at <= toUs && !isUnrelated;
  };
  const faults = events.flatMap((e) =>
    e.kind === 'fault' && e.at <= toUs ? [`${formatVirtualTime(e.at)}: ${describeFaultEvent(e)}`] : [],
  );
  const shrinkText =
    faults.length === 0 ? '' : ` · minimized to ${formatCountWithNoun(faults.length, 'fault')}`;
  const configLine = `${getRunTitle(run)} · seed ${runConfig.seed}${shrinkText}`;
  const summary = summarizeRun(run, { step });
  const fullView = buildTimelineView(run, { step });
  const view = { ...fullView, ...(blamed.length > 1 && showOnlyInvolvedOperations(fullView, ops)) };
  return {
    faults,
    view: {
      ...view,
      subtitle: sanitizeLabel(configLine),
      messages: labelArrowsByType(view.messages),
      labelsBusyArrows: true,
      lanes: view.lanes.map((lane) => ({ ...lane, bars: lane.bars.slice(-MAX_BARS_PER_LANE) })),
      legend: { ...view.legend, states: view.legend.states.slice(0, MAX_LEGEND_STATES) },
    },
    summary: {
      ...summary,
      configLine,
      story: summarizeRun({ ...run, events: events.filter((e, i) => e.kind === 'invoke' || isVisible(i)) })
        .story,
      stepIndexes: summary.stepIndexes.filter(isVisible),
      keyEventIndexes: [...summary.keyEventIndexes, ...blamed].filter(isVisible).sort((a, b) => a - b),
    },
  };
}

/** Replaces the text of the submission's own notes. They stay in the run, so that a step means the same to every reader. */
export function hidePrintedOutput({ role }: ExerciseGraderDefinition, run: SimulationRun): SimulationRun {
  const nodes = new Set(run.actors.filter((actor) => actor.role === role).map(({ id }) => id));
  const events = run.events.map((event) =>
    event.kind === 'note' && event.eventType === undefined && nodes.has(event.node)
      ? { ...event, text: 'prints a line that only the author can see' }
      : event,
  );
  return { ...run, events };
}

/**
 * Labels the latest arrows with their type and first field, such as `Abort t6`. The trace has the other fields. A
 * broadcast is labeled once, and routine messages only if there are few.
 */
function labelArrowsByType(arrows: readonly MessageArrowView[]): MessageArrowView[] {
  const candidates = arrows
    .filter(({ style }) => arrows.length <= MAX_LABELED_ARROWS || !isBackgroundStyle(style))
    .sort((a, b) => b.sentAtUs - a.sentAtUs);
  const broadcasts = uniqBy(candidates, (m) => `${m.sentAtUs} ${m.fromLaneIndex} ${m.name} ${m.label}`);
  const labeled = new Set(broadcasts.slice(0, MAX_LABELED_ARROWS));
  return arrows.map((arrow) => ({
    ...arrow,
    label: labeled.has(arrow) ? `${arrow.name} ${arrow.label.split(', ')[0]}`.trim() : '',
  }));
}

/**
 * A preset is named after its faults. If shrinking removed every fault of one kind, the exercise's title is
 * used instead.
 */
function getRunTitle({ scenario, runConfig }: SimulationRun): string {
  const { title, faults = [] } = requireDefined(scenario.presets[runConfig.preset], 'the preset');
  const remainingKinds = ['restart', 'resume', 'heal', ...runConfig.interventions.map(({ fault }) => fault)];
  return faults.every(({ fault }) => remainingKinds.includes(fault)) ? title : scenario.title;
}

/** Contradictory operations need no context, and dropping the others leaves room for their labels. */
function showOnlyInvolvedOperations(
  { processes, legend, footer }: TimelineView,
  ops: readonly number[],
): Partial<TimelineView> {
  const rows = processes
    .map(({ operations, laneIndex }, i) => ({
      process: requireDefined(
        processes.findLast((row, rowIndex) => rowIndex <= i && row.process !== ''),
        'a labeled row',
      ).process,
      laneIndex,
      operations: operations.filter(({ opId }) => ops.includes(opId)),
    }))
    .filter(({ operations }) => operations.length > 0);
  const outcomes = legend.outcomes.filter((outcome) =>
    rows.some((row) => row.operations.some((op) => getOperationStyle(op) === outcome)),
  );
  return {
    processes: rows,
    legend: { ...legend, outcomes },
    footer: [...footer, 'Only the operations involved in the failure are shown.'],
  };
}
