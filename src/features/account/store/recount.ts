import { lockLearners } from '../../../infra/db/repositories/learners.ts';
import type { Transaction } from '../../../infra/db/sql/index.ts';
import { recomputeDailyAnswerDates } from '../../daily/store/daily-answers.ts';
import { recomputeReviewDatesAndActivity } from '../../practice/store/activity.ts';

/** Recomputes the date of every answer, graded or not, once the learner's time zone is known. */
export async function recomputeAnswerDates(
  tx: Transaction,
  learner: number,
  toLocalDate: (at: number) => string,
): Promise<void> {
  await lockLearners(tx, [learner]);
  await recomputeReviewDatesAndActivity(tx, learner, toLocalDate);
  await recomputeDailyAnswerDates(tx, learner, toLocalDate);
}
