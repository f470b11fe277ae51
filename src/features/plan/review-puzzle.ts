/** Without a plan, a unit's design review leads to its puzzle, until that is finished or skipped. A plan keeps its own order. */

import { sortBy } from 'es-toolkit/array';
import { createContinueButton } from '../../bot/links.ts';
import type { Button } from '../../chat/index.ts';
import { listUnits, type Unit } from '../../content/syllabus.ts';
import type { Learner } from '../../infra/db/index.ts';
import { findActiveGoal } from './goal.ts';
import type { StudyState } from './plan.ts';
import { trackPuzzle } from './problem-tasks.ts';
import { planPreferences } from './rules/preferences.ts';
import type { PlanSources } from './services.ts';
import { getTaskKey, type StudyTask } from './task.ts';

const LABEL = 'Break one yourself';

const getReviewId = ({ questions }: Unit): string => questions.at(-1)?.id ?? '';

/** Lists the puzzles of the design reviews that were answered, the latest first. Some may be finished or skipped. */
export function listReviewPuzzles({ plan, history }: StudyState): StudyTask[] {
  const reviewed = listUnits().flatMap((unit) => {
    const answer = history.firstAnswers.get(getReviewId(unit));
    return answer && !plan ? { unit, at: answer.at } : [];
  });
  return sortBy(reviewed, ['at'])
    .toReversed()
    .map(({ unit }) => ({ ...trackPuzzle(unit.puzzle, history), unitId: unit.id, label: LABEL }));
}

/**
 * Returns **Break one yourself** if this question, which has been answered, leads to a puzzle. A whole group asks at once,
 * so this reads one row instead of the learner's history.
 */
export async function findReviewPuzzleButton(
  questionId: string,
  learner: Learner,
  now: number,
  { store }: PlanSources,
): Promise<Button | undefined> {
  const unit = listUnits().find((one) => getReviewId(one) === questionId);
  if (!unit || findActiveGoal(learner, now)) return undefined;
  const isSkipped = planPreferences
    .of(learner)
    .skippedTasks?.includes(getTaskKey({ kind: 'puzzle', id: unit.puzzle }));
  if (isSkipped || (await store.puzzlePlays.get(learner.id, unit.puzzle))?.score) return undefined;
  return { ...createContinueButton(unit.id), label: LABEL };
}
