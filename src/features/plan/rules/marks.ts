/** Derives each unit's five marks from the learner's records, so a mark is earned wherever the work was done. */

import { capitalize, formatCountWithNoun } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { listUnits, type Unit } from '../../../content/syllabus.ts';
import { getSeasonStatus, listSeasonUnitIds } from '../../season/index.ts';
import type { MarkKind, UnitMark } from '../api.ts';
import type { StudyHistory } from './history.ts';
import { planPreferences } from './preferences.ts';
import { isCompleted, type StudyTask } from './task.ts';
import { trackReading } from './tasks/lessons.ts';
import { createUnitInterview, getLobbyActionId, getProblemTitle, trackProblem } from './tasks/problems.ts';
import { findPostedQuestionId, trackQuestions, trackSimulation } from './tasks/questions.ts';

interface Mark extends UnitMark {
  /** Plain text. */
  readonly detail: string;
  /** What earns the mark. */
  readonly task: StudyTask;
  /** Nothing more can be done until the season posts it. */
  readonly isWaiting?: boolean;
}

export interface MarkedUnit extends Unit {
  readonly number: number;
  readonly marks: readonly Mark[];
}

export function markUnits(history: StudyHistory): MarkedUnit[] {
  return listUnits().map((unit, index) => {
    const reading = trackReading(unit, history);
    const timeLeft = isCompleted(reading) ? '' : `, ${reading.durationMinutes} min to go`;
    const marks = [
      markSimulation(unit, history),
      createMark('reading', reading, `${unit.sections.length} sections${timeLeft}`),
      markQuestions(unit, history),
      createMark('problem', trackProblem(unit.problem, history), getProblemTitle(unit.problem)),
      markInterview(unit, history),
    ];
    return {
      ...unit,
      number: index + 1,
      marks: marks.map((mark) => ({ ...mark, task: { ...mark.task, unitId: unit.id } })),
    };
  });
}

/** Returns the units that a member's progress counts: those of their group's season if it is shortened, and otherwise all. */
export function listCountedUnits(
  units: readonly MarkedUnit[],
  { exposure, now }: StudyHistory,
): readonly MarkedUnit[] {
  const { season } = exposure;
  return keepUnits(units, season && !season.isStopped ? listSeasonUnitIds(season, now) : undefined);
}

export const keepUnits = (
  units: readonly MarkedUnit[],
  unitIds: readonly string[] | undefined,
): readonly MarkedUnit[] => (unitIds ? units.filter(({ id }) => unitIds.includes(id)) : units);

/** Returns words such as `of the 13 units`, or `of the season’s 6 units`. */
export const describeUnitCount = ({ length }: readonly MarkedUnit[]): string =>
  `of the ${length < listUnits().length ? 'season’s ' : ''}${formatCountWithNoun(length, 'unit')}`;

/** Returns the share of all the marks that is earned, as a percentage that is rounded down. */
export function measureMarks(units: readonly MarkedUnit[]): number {
  const marks = units.flatMap((unit) => unit.marks);
  return Math.floor(sumBy(marks, ({ share }) => Math.round(100 * share)) / marks.length);
}

const createMark = (kind: MarkKind, task: StudyTask, detail: string): Mark => ({
  kind,
  label: capitalize(kind),
  share: Number(isCompleted(task)),
  task,
  detail,
});

function markSimulation(unit: Unit, history: StudyHistory): Mark {
  const { task, isWaiting, isPosted } = trackSimulation(unit.simulation, unit, history);
  const completedAt =
    task.completedAt ?? planPreferences.of(history.learner).earlierWork?.[unit.id]?.secondViewedAt;
  const subject = task.title.replace('Simulation: ', '');
  const status = isPosted ? 'to play in the channel' : 'still to be posted';
  const detail = isWaiting && completedAt === undefined ? `${subject}, ${status}` : subject;
  return { ...createMark('simulation', { ...task, completedAt }, detail), isWaiting };
}

function markQuestions(unit: Unit, history: StudyHistory): Mark {
  const { markTask, answeredCount, rightCount, waitingIds, playableIds } = trackQuestions(unit, history);
  const { length } = unit.questions;
  const isPostOpen = waitingIds.includes(findPostedQuestionId(history) ?? '');
  const { season } = history.exposure;
  // During a pause, the latest post closes without another taking its place.
  const isPaused = season && getSeasonStatus(season, history.now) === 'paused';
  const comingCount = waitingIds.length - Number(isPostOpen);
  const isAllReserved = unit.questions.every(({ id }) => history.exposure.reservedQuestionIds.has(id));
  const facts = [
    `${answeredCount} of ${length} answered`,
    rightCount > 0 && `${rightCount} right`,
    isPostOpen && (isPaused ? '1 to play in the channel' : '1 open now in /daily'),
    comingCount > 0 && `${comingCount} still to be posted`,
  ];
  return {
    ...createMark('questions', markTask, facts.filter(Boolean).join(', ')),
    share: answeredCount / length,
    isWaiting: isAllReserved || (waitingIds.length > 0 && playableIds.length === 0),
  };
}

function markInterview(unit: Unit, { exposure, seenProblems, level, interviews }: StudyHistory): Mark {
  const { id, secondProblem } = unit;
  const finished = interviews.find(({ unitId }) => unitId === id);
  const isForLater =
    exposure.reservedProblemIds.has(secondProblem) && !exposure.currentProblemIds.has(secondProblem);
  const problemId = isForLater || seenProblems.has(secondProblem) ? undefined : secondProblem;
  const interview = createUnitInterview(unit, problemId, level);
  const task = { ...interview, actionId: getLobbyActionId(interview), completedAt: finished?.at };
  if (finished?.problem) return createMark('interview', task, getProblemTitle(finished.problem));
  if (finished) return createMark('interview', task, 'Behavioral round');
  const offer = `${problemId ? getProblemTitle(problemId) : 'Any problem'}${task.isAmazonRound ? ' in an Amazon round' : ''}, alone or in either role`;
  return createMark('interview', task, offer);
}
