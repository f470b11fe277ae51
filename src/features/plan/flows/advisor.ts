/** Serves quizzes, interviews and the daily messages, which can't depend on this feature. */

import { describeQuizOutcome } from '../../course/index.ts';
import type { ReminderPlanSource, UnitQuestionSource } from '../../daily/index.ts';
import type { InterviewUnitSource } from '../../interview/index.ts';
import { countDaysUntil, type StudyPlanAdvisor } from '../../practice/index.ts';
import { chooseInterviewUnit } from '../rules/interview-unit.ts';
import { listNextUnitQuestions } from '../rules/next-task.ts';
import type { PlanSources } from '../services.ts';
import { loadStudyHistory } from '../views/history.ts';
import { findReviewPuzzleButton } from '../views/next-task.ts';
import { formatTask } from '../views/plan.ts';
import { updateStudyPlan, updateStudyState } from './plan.ts';

export const createStudyPlanAdvisor = (
  sources: PlanSources,
): StudyPlanAdvisor & ReminderPlanSource & InterviewUnitSource & UnitQuestionSource => ({
  getQuizOutcome: (answers) => describeQuizOutcome(answers, sources),
  findReviewPuzzleButton: (questionId, learner, now) =>
    findReviewPuzzleButton(questionId, learner, now, sources.store),
  async findInterviewUnit(learner, round) {
    const history = await loadStudyHistory({ ...sources, learner, now: () => round.at });
    return chooseInterviewUnit(round, { ...history, interviews: [...history.interviews, round] });
  },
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
