/** Chooses the unit whose Interview mark an interview fills. The choice is stored, so later work can't move a mark. */
import { maxBy } from 'es-toolkit';
import { listUnits, type Unit } from '../../../content/syllabus.ts';
import type { StudyHistory } from './history.ts';

/**
 * An interview on a unit's second problem fills that unit. Any other fills the unfilled unit that the learner last worked
 * on before it, or else the first. It returns `undefined` if every unit is filled.
 */
export function chooseInterviewUnit(
  { problem, at }: { readonly problem: string | null; readonly at: number },
  history: StudyHistory,
): string | undefined {
  const unfilled = listUnits().filter(({ id }) => !history.interviews.some(({ unitId }) => unitId === id));
  const unit =
    unfilled.find(({ secondProblem }) => secondProblem === problem) ??
    maxBy(unfilled, (one) => findLastWorkTime(one, at, history));
  return unit?.id;
}

function findLastWorkTime(unit: Unit, until: number, history: StudyHistory): number {
  const problems = [
    ...history.sketches,
    ...history.acceptedDesigns.filter(({ followUp }) => followUp === 0),
    ...history.interviews.filter(({ role }) => role === 'candidate'),
  ];
  const tasks = [
    ...unit.sections.map(({ lessonId, pageId }) =>
      history.readPages.filter(({ lesson, page }) => lesson === lessonId && page === pageId),
    ),
    ...unit.questions.map(({ id }) => history.answers.filter(({ question }) => question === id)),
    problems.filter(({ problem }) => problem === unit.problem),
  ];
  // Only a task's first time counts, so that reviewing an old question doesn't lead back to its unit.
  const times = tasks.map((rows) => Math.min(...rows.map(({ at }) => at)));
  return Math.max(0, ...times.filter((at) => at <= until));
}
