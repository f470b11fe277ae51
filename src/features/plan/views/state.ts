/** Loads everything that the card, progress and the plan show. `flows/plan.ts` saves the choices that this makes. */

import { once } from 'es-toolkit/function';
import { listJudgedTitles } from '../../../content/problems/judged-targets.ts';
import { loadProblemResults } from '../../interview/index.ts';
import { findActiveGoal } from '../rules/goal.ts';
import { chooseRepeats, needsRepeats } from '../rules/last-week.ts';
import { buildStudyList } from '../rules/list.ts';
import { markUnits } from '../rules/marks.ts';
import { buildPlan, type Commitments, type StudyState } from '../rules/plan.ts';
import type { StudyViewContext } from '../services.ts';
import { loadStudyHistory } from './history.ts';

export const listTutorials = once(async () =>
  (await listJudgedTitles()).filter(({ isTutorial }) => isTutorial),
);

export async function loadStudyState(context: StudyViewContext): Promise<StudyState> {
  const recorded = await loadStudyHistory(context);
  const history = needsRepeats(recorded)
    ? chooseRepeats(recorded, await loadProblemResults(recorded, context.store))
    : recorded;
  const units = markUnits(history);
  const list = buildStudyList(units, history, await listTutorials());
  const goal = findActiveGoal(history.learner, history.now);
  const plan = goal && buildPlan(goal, list, history, await loadCommitments(context, history.now));
  return { history, units, list, plan };
}

async function loadCommitments(
  { store, learning, learner }: StudyViewContext,
  now: number,
): Promise<Commitments> {
  const [reviewLoad, lobbies] = await Promise.all([
    learning.getReviewLoad(learner, now),
    store.lobbies.listOpen(learner.id),
  ]);
  const bookings = lobbies.flatMap(({ learner: candidate, setup, startsAt, interviewers }) =>
    // An interviewer gets a turn as the candidate only on a mutual card.
    startsAt !== null && setup.round !== 'behavioral' && (candidate === learner.id || setup.isMutual)
      ? {
          bookedAt: startsAt,
          ...(interviewers.length > 0 && { title: 'Mock interview with your partner' }),
        }
      : [],
  );
  return { ...reviewLoad, bookings: bookings.sort((a, b) => a.bookedAt - b.bookedAt) };
}
