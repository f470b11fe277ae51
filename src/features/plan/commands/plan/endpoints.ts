/** Implements `PlanApi`. Every endpoint acts on the requester's own records. */
import * as z from 'zod';
import { allowAll, defineEndpoints, UserError } from '../../../../bot/command.ts';
import { toQuizItemArgs } from '../../../practice/index.ts';
import type { PlanApi } from '../../api.ts';
import { parseHoursPerWeek, parseInterviewDate, parseTargetLevel, saveStudyGoal } from '../../goal.ts';
import { chooseNextTask } from '../../next-task.ts';
import { describeTask, loadPlanList, loadPlanOverview, loadUnitCard, loadWholePlan } from '../../overview.ts';
import { loadStudyState } from '../../plan.ts';
import type { PlanServices } from '../../services.ts';
import { setTaskSkipped, tradeBasics } from '../../skip.ts';
import { requireLesson, startLessonQuiz, startUnitQuiz } from './lesson-quiz.ts';

const unitInput = z.object({ unitId: z.string().max(100).optional() });

export const planEndpoints = defineEndpoints<PlanApi, PlanServices>({
  'plan/today': {
    input: z.object({}),
    policy: allowAll,
    run: (_input, context) => loadPlanOverview(context),
  },
  'plan/all': { input: z.object({}), policy: allowAll, run: (_input, context) => loadWholePlan(context) },
  'plan/list': { input: z.object({}), policy: allowAll, run: (_input, context) => loadPlanList(context) },
  'plan/skip': {
    input: z.object({ key: z.string().max(100), isSkipped: z.boolean().optional() }),
    policy: allowAll,
    run: async ({ key, isSkipped = true }, context) =>
      loadPlanOverview(await setTaskSkipped(key, isSkipped, context)),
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
      return loadPlanOverview({ ...context, learner: (await store.learners.get(learner.id)) ?? learner });
    },
  },
  'plan/trade': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => loadPlanOverview(await tradeBasics(context)),
  },
  'plan/card': {
    input: unitInput,
    policy: allowAll,
    run: ({ unitId }, context) => loadUnitCard(unitId, context),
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
      const task = chooseNextTask(await loadStudyState(context), unitId, afterStory);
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
          : await startLessonQuiz(requireLesson(input.lesson, context), context);
      if (!item) throw new UserError('There are no questions on that lesson yet.');
      return toQuizItemArgs(item);
    },
  },
});
