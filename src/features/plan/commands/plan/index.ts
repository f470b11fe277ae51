import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import { allowAll, type Command, defineCommandGroup, defineSubcommand } from '../../../../bot/command.ts';
import { createUnitButton } from '../../../../bot/links.ts';
import { buttons, type MessageBlock, privateReply, type Reply } from '../../../../chat/index.ts';
import type { Learner } from '../../../../infra/db/index.ts';
import { type QuizItem, renderQuizItem } from '../../../practice/index.ts';
import { resumePuzzleInChat } from '../../../puzzles/index.ts';
import { planActions } from '../../actions.ts';
import { changeTimezone, saveGoalForm } from '../../flows/goal.ts';
import { updateStudyPlan, updateStudyState } from '../../flows/plan.ts';
import { startLessonQuiz, startUnitQuiz } from '../../flows/quizzes.ts';
import { passOverTask, setTaskSkipped, tradeBasics } from '../../flows/skip.ts';
import { chooseNextTask } from '../../rules/next-task.ts';
import type { StudyPlan } from '../../rules/plan.ts';
import { getTaskKey } from '../../rules/task.ts';
import type { PlanContext, PlanServices } from '../../services.ts';
import { buildBehavioralIntro, buildMockBlocks } from '../../views/booking.ts';
import { buildCardBlocks } from '../../views/card.ts';
import { buildGoalForm, formatPeriod } from '../../views/goal-form.ts';
import { buildNextTaskBlocks } from '../../views/next-task.ts';
import {
  buildGoalBlocks,
  buildNoPlanBlocks,
  buildTodayBlocks,
  buildWholePlanBlocks,
} from '../../views/plan.ts';
import { buildSeasonSummary } from '../../views/progress.ts';
import { planEndpoints } from './endpoints.ts';

/**
 * The `/plan` command. Every handler acts on the requester's own plan, and no action id names a learner, so anyone may
 * use any of them.
 */
const planCommand: Command<PlanServices> = defineCommandGroup({
  name: 'plan',
  synonyms: ['today', 'schedule'],
  summary: 'Get a day-by-day study plan for your interview, and see what to do today.',
  private: true,
  readOnly: true,
  defaultSubcommand: 'today',
  examples: ['/plan', '/plan all', '/plan setup'],
  subcommands: {
    today: defineSubcommand({
      summary: 'See today’s tasks and start the next one',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => updateAndShowToday(context),
    }),
    all: defineSubcommand({
      summary: 'See the whole plan, one week at a time',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => updateAndShowWeek(0, context),
    }),
    setup: defineSubcommand({
      summary: 'Set or change your interview date, target level and hours per week',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => updateAndShowPlan(context, buildGoalBlocks),
    }),
  },
  endpoints: planEndpoints,
  actions: bindActionHandlers(planActions, {
    setup: {
      policy: allowAll,
      ackMode: 'form',
      form: ({ args: { daysUntilInterview: days, level } }) =>
        buildGoalForm({ interviewDate: days === undefined ? undefined : formatPeriod(days), level }),
      run: (_interaction, context) => updateAndShowPlan(context, buildGoalBlocks),
    },
    edit: {
      policy: allowAll,
      ackMode: 'form',
      form: ({ args }) => buildGoalForm(args),
      run: (_interaction, context) => updateAndShowPlan(context, buildGoalBlocks),
    },
    /** The form may have been opened from a public message, which must not be replaced with a personal plan. */
    save: {
      policy: allowAll,
      ackMode: 'private',
      run: async (interaction, context) => privateReply(...(await saveGoalForm(interaction, context))),
    },
    today: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => updateAndShowToday(context),
    },
    refresh: {
      policy: allowAll,
      ackMode: 'update',
      run: (_interaction, context) => updateAndShowToday(context),
    },
    week: {
      policy: allowAll,
      ackMode: 'update',
      run: ({ args }, context) => updateAndShowWeek(args.index, context),
    },
    quiz: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) =>
        askOrUpdateToday(await startLessonQuiz(args.lessonId, context), context),
    },
    unit: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) => askOrUpdateToday(await startUnitQuiz(args.unitId, context), context),
    },
    card: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args, selectedValues: [unitId = args.unitId] }, context) =>
        privateReply(...buildCardBlocks(await updateStudyState(context), unitId, context)),
    },
    next: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) => updateAndContinue(args, context),
    },
    pass: {
      policy: allowAll,
      ackMode: 'update',
      run: async ({ args }, context) => updateAndContinue(args, await passOverTask(args.key, context)),
    },
    summary: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) =>
        privateReply(...(await buildSeasonSummary(await updateStudyState(context), args, context))),
    },
    trade: {
      policy: allowAll,
      ackMode: 'update',
      run: async (_interaction, context) => updateAndShowToday(await tradeBasics(context)),
    },
    skip: {
      policy: allowAll,
      ackMode: 'update',
      async run({ selectedValues: [key = ''] }, context) {
        const { blocks } = await updateAndShowToday(await setTaskSkipped(key, true, context));
        return privateReply(
          ...blocks,
          buttons({ action: planActions.restore.id({ key }), label: 'Undo skip' }),
        );
      },
    },
    restore: {
      policy: allowAll,
      ackMode: 'update',
      run: async ({ args, selectedValues: [key = args.key ?? ''] }, context) =>
        updateAndShowToday(await setTaskSkipped(key, false, context)),
    },
    mock: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) => updateAndShowMock(context, args.problemId),
    },
    behavioral: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => privateReply(...buildBehavioralIntro(context)),
    },
    zone: {
      policy: allowAll,
      ackMode: 'update',
      async run({ args, selectedValues: [choice = ''] }, context) {
        const updated = await changeTimezone(choice, context);
        return args.next === 'mock' ? updateAndShowMock(updated) : updateAndShowToday(updated);
      },
    },
  }),
});

export default planCommand;

/** Brings the saved plan up to date, and replies with a view of it or with an offer to create one. */
async function updateAndShowPlan(
  context: PlanContext,
  buildBlocks: (plan: StudyPlan, learner: Learner, now: number) => MessageBlock[],
): Promise<Reply> {
  const { learner, now } = context;
  const plan = await updateStudyPlan(context);
  return privateReply(...(plan ? buildBlocks(plan, learner, now()) : buildNoPlanBlocks(learner, now())));
}

const updateAndShowToday = (context: PlanContext): Promise<Reply> =>
  updateAndShowPlan(context, buildTodayBlocks);

const updateAndShowWeek = async (index: number, context: PlanContext): Promise<Reply> =>
  privateReply(...buildWholePlanBlocks(await updateStudyState(context), index, context));

const updateAndShowMock = async (context: PlanContext, problemId?: string): Promise<Reply> =>
  privateReply(...buildMockBlocks(await updateStudyPlan(context), problemId, context));

async function updateAndContinue(
  { unitId, afterStory }: { readonly unitId?: string; readonly afterStory?: string },
  context: PlanContext,
): Promise<Reply> {
  const state = await updateStudyState(context);
  const task = chooseNextTask(state, unitId, afterStory);
  if (task?.kind !== 'puzzle' || state.plan)
    return privateReply(...buildNextTaskBlocks(task, context, createUnitButton(task?.unitId)));
  // A review's puzzle opens at once, as **Break one yourself** promises. Without a plan, chat has no other way to skip it.
  const { blocks } = await resumePuzzleInChat({ puzzleId: task.id }, context);
  const skip = { action: planActions.pass.id({ key: getTaskKey(task), unitId }), label: 'Skip this puzzle' };
  return privateReply(...blocks, buttons(skip));
}

/** Asks a quiz's first question, or falls back to today's tasks if it has none. */
const askOrUpdateToday = async (item: QuizItem | undefined, context: PlanContext): Promise<Reply> =>
  item ? privateReply(...(await renderQuizItem(item, context))) : updateAndShowToday(context);
