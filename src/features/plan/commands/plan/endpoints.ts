/** Implements `PlanApi`. Every endpoint acts on the requester's own records. */

import * as z from 'zod';
import { allowAll, defineEndpoints, UserError } from '../../../../bot/command.ts';
import { parseInterviewDate } from '../../../../bot/interview-date.ts';
import { toQuizItemArgs } from '../../../practice/index.ts';
import type { PlanApi, PlanOverview } from '../../api.ts';
import { saveStudyGoal } from '../../flows/goal.ts';
import { updateStudyPlan, updateStudyState } from '../../flows/plan.ts';
import { startLessonQuiz, startUnitQuiz } from '../../flows/quizzes.ts';
import { setTaskSkipped, tradeBasics } from '../../flows/skip.ts';
import { parseHoursPerWeek, parseTargetLevel } from '../../rules/goal.ts';
import { chooseNextTask, listSkippedTasks } from '../../rules/next-task.ts';
import type { PlanContext, PlanServices } from '../../services.ts';
import { describeTask, describeUnitCard, describeWholePlan, loadPlanOverview } from '../../views/web-app.ts';

const unitInput = z.object({ unitId: z.string().max(100).optional() });

const updateOverview = async (context: PlanContext): Promise<PlanOverview> =>
  loadPlanOverview(await updateStudyPlan(context), context);

export const planEndpoints = defineEndpoints<PlanApi, PlanServices>({
  'plan/today': {
    input: z.object({}),
    policy: allowAll,
    run: (_input, context) => updateOverview(context),
  },
  'plan/all': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => describeWholePlan(await updateStudyPlan(context)),
  },
  'plan/list': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({
      skipped: listSkippedTasks(await updateStudyState(context)).map(describeTask),
    }),
  },
  'plan/skip': {
    input: z.object({ key: z.string().max(100), isSkipped: z.boolean().optional() }),
    policy: allowAll,
    run: async ({ key, isSkipped = true }, context) =>
      updateOverview(await setTaskSkipped(key, isSkipped, context)),
  },
  'plan/save': {
    input: z.object({ interviewDate: z.string().max(30), level: z.number(), hoursPerWeek: z.number() }),
    policy: allowAll,
    async run(input, context) {
      const { store, learner, now } = context;
      const goal = {
        interviewDate: parseInterviewDate(input.interviewDate, learner, now()),
        level: parseTargetLevel(String(input.level)),
        hoursPerWeek: parseHoursPerWeek(String(input.hoursPerWeek)),
      };
      await saveStudyGoal(learner, goal, store, now());
      return updateOverview({ ...context, learner: (await store.learners.get(learner.id)) ?? learner });
    },
  },
  'plan/trade': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => updateOverview(await tradeBasics(context)),
  },
  'plan/card': {
    input: unitInput,
    policy: allowAll,
    run: async ({ unitId }, context) => describeUnitCard(await updateStudyState(context), unitId),
  },
  'plan/next': {
    input: unitInput.extend({
      afterStory: z
        .string()
        .max(80)
        .regex(/^[\w-]+\/[\w-]+$/)
        .optional(),
    }),
    policy: allowAll,
    async run({ unitId, afterStory }, context) {
      const task = chooseNextTask(await updateStudyState(context), unitId, afterStory);
      return { task: task && describeTask(task) };
    },
  },
  'plan/quiz': {
    input: z.union([z.object({ lesson: z.string().max(100) }), z.object({ unit: z.string().max(100) })]),
    policy: allowAll,
    async run(input, context) {
      const item =
        'unit' in input
          ? await startUnitQuiz(input.unit, context)
          : await startLessonQuiz(input.lesson, context);
      if (!item) throw new UserError('There are no questions on that lesson yet.');
      return toQuizItemArgs(item);
    },
  },
});
