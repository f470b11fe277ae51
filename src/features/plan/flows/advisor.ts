/** Serves quizzes, interviews and the daily messages, which can't depend on this feature. */

import { meanBy, sumBy } from 'es-toolkit/math';
import { describeQuizOutcome } from '../../course/index.ts';
import type { ReminderPlanSource, UnitCostSource, UnitQuestionSource } from '../../daily/index.ts';
import type { InterviewUnitSource } from '../../interview/index.ts';
import { countDaysUntil, type StudyPlanAdvisor } from '../../practice/index.ts';
import { chooseInterviewUnit } from '../rules/interview-unit.ts';
import { markUnits } from '../rules/marks.ts';
import { listNextUnitQuestions } from '../rules/next-task.ts';
import type { PlanSources } from '../services.ts';
import { loadStudyHistory } from '../views/history.ts';
import { findReviewPuzzleButton } from '../views/next-task.ts';
import { formatTask } from '../views/plan.ts';
import { updateStudyPlan, updateStudyState } from './plan.ts';

export const createStudyPlanAdvisor = (
  sources: PlanSources,
): StudyPlanAdvisor & ReminderPlanSource & InterviewUnitSource & UnitQuestionSource & UnitCostSource => ({
  getQuizOutcome: (answers) => describeQuizOutcome(answers, sources),
  findReviewPuzzleButton: (questionId, learner, now) =>
    findReviewPuzzleButton(questionId, learner, now, sources.store),
  async findInterviewUnit(learner, round) {
    const history = await loadStudyHistory({ ...sources, learner, now: () => round.at });
    return chooseInterviewUnit(round, { ...history, interviews: [...history.interviews, round] });
  },
  getUnitMinutes: async (learner, now) =>
    meanBy(markUnits(await loadStudyHistory({ ...sources, learner, now: () => now })), ({ marks }) =>
      sumBy(marks, ({ task }) => task.wholeMinutes ?? task.durationMinutes),
    ),
  savePlanAndListQuestions: async (learner, now) =>
    listNextUnitQuestions(await updateStudyState({ ...sources, learner, now: () => now })),
  async savePlanAndListTasks(learner, now) {
    const plan = await updateStudyPlan({ ...sources, learner, now: () => now });
    return (
      plan && {
        daysLeft: countDaysUntil(learner, plan.goal.interviewDate, now),
        tasks: plan.openToday.map((task) => ({ ...task, description: formatTask(task) })),
      }
    );
  },
});
