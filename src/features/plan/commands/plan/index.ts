import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import { allowAll, type Command, defineCommandGroup, defineSubcommand } from '../../../../bot/command.ts';
import { buildBrowserBlocks, createUnitButton } from '../../../../bot/links.ts';
import { parseTimezoneOrThrow, setLearnerTimezone } from '../../../../bot/timezone-prompt.ts';
import { buttons, type MessageBlock, privateReply, type Reply, text } from '../../../../chat/index.ts';
import { getUnitRound, listUnits } from '../../../../content/syllabus.ts';
import { movePersonalScheduleToZone } from '../../../daily/index.ts';
import { renderQuizItem } from '../../../practice/index.ts';
import { resumePuzzleInChat } from '../../../puzzles/index.ts';
import { planActions } from '../../actions.ts';
import { buildCardBlocks, buildNextTaskBlocks } from '../../card.ts';
import { chooseNextTask } from '../../next-task.ts';
import { loadStudyPlan, loadStudyState, type StudyPlan } from '../../plan.ts';
import { buildSeasonSummary } from '../../progress-view.ts';
import type { PlanContext, PlanServices } from '../../services.ts';
import { listSkippedTasks, passOverTask, setTaskSkipped, tradeBasics } from '../../skip.ts';
import { getTaskKey } from '../../task.ts';
import {
  buildNoPlanBlocks,
  buildRestoreMenu,
  buildTodayBlocks,
  buildWeekBlocks,
  createEditButton,
  describeGoal,
  findNextMock,
  TODAY_BUTTON,
} from '../../views.ts';
import { buildBehavioralIntro, buildMockOptions, buildUnplannedMockIntro } from './booking.ts';
import { planEndpoints } from './endpoints.ts';
import { requireLesson, startLessonQuiz, startUnitQuiz } from './lesson-quiz.ts';
import { buildGoalForm, formatPeriod, saveGoalForm } from './setup.ts';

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
      run: (_input, context) => showToday(context),
    }),
    all: defineSubcommand({
      summary: 'See the whole plan, one week at a time',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => showWeek(0, context),
    }),
    setup: defineSubcommand({
      summary: 'Set or change your interview date, target level and hours per week',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => showGoal(context),
    }),
  },
  endpoints: planEndpoints,
  actions: bindActionHandlers(planActions, {
    setup: {
      policy: allowAll,
      ackMode: 'form',
      form: ({ args: { daysUntilInterview: days, level } }) =>
        buildGoalForm({ interviewDate: days === undefined ? undefined : formatPeriod(days), level }),
      run: (_interaction, context) => showGoal(context),
    },
    edit: {
      policy: allowAll,
      ackMode: 'form',
      form: ({ args }) => buildGoalForm(args),
      run: (_interaction, context) => showGoal(context),
    },
    /** The form may have been opened from a public message, which must not be replaced with a personal plan. */
    save: {
      policy: allowAll,
      ackMode: 'private',
      run: async (interaction, context) => privateReply(...(await saveGoalForm(interaction, context))),
    },
    today: { policy: allowAll, ackMode: 'private', run: (_interaction, context) => showToday(context) },
    refresh: { policy: allowAll, ackMode: 'update', run: (_interaction, context) => showToday(context) },
    week: {
      policy: allowAll,
      ackMode: 'update',
      run: ({ args }, context) => showWeek(args.index, context),
    },
    quiz: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) =>
        showQuiz(await startLessonQuiz(requireLesson(args.lessonId, context), context), context),
    },
    unit: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) => showQuiz(await startUnitQuiz(args.unitId, context), context),
    },
    card: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args, selectedValues: [unitId = args.unitId] }, context) => showCard(unitId, context),
    },
    next: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) => showNextTask(args, context),
    },
    pass: {
      policy: allowAll,
      ackMode: 'update',
      run: async ({ args }, context) => showNextTask(args, await passOverTask(args.key, context)),
    },
    summary: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) => privateReply(...(await buildSeasonSummary(args, context))),
    },
    trade: {
      policy: allowAll,
      ackMode: 'update',
      run: async (_interaction, context) => showToday(await tradeBasics(context)),
    },
    skip: {
      policy: allowAll,
      ackMode: 'update',
      async run({ selectedValues: [key = ''] }, context) {
        const { blocks } = await showToday(await setTaskSkipped(key, true, context));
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
        showToday(await setTaskSkipped(key, false, context)),
    },
    mock: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) => showMockOptions(context, args.problemId),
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
        const show = args.next === 'mock' ? showMockOptions : showToday;
        return show(await changeTimezone(choice, context));
      },
    },
  }),
});

export default planCommand;

/** Replies with a view of the plan, or with an offer to create one. */
async function showPlan(
  context: PlanContext,
  buildBlocks: (plan: StudyPlan) => MessageBlock[] | Promise<MessageBlock[]>,
): Promise<Reply> {
  const { learner, now } = context;
  const plan = await loadStudyPlan(context);
  return privateReply(...(plan ? await buildBlocks(plan) : buildNoPlanBlocks(learner, now())));
}

async function showNextTask(
  { unitId, afterStory }: { readonly unitId?: string; readonly afterStory?: string },
  context: PlanContext,
): Promise<Reply> {
  const state = await loadStudyState(context);
  const task = chooseNextTask(state, unitId, afterStory);
  if (task?.kind !== 'puzzle' || state.plan)
    return privateReply(...buildNextTaskBlocks(task, context, createUnitButton(task?.unitId)));
  // A review's puzzle opens at once, as **Break one yourself** promises. Without a plan, chat has no other way to skip it.
  const { blocks } = await resumePuzzleInChat({ puzzleId: task.id }, context);
  const skip = { action: planActions.pass.id({ key: getTaskKey(task), unitId }), label: 'Skip this puzzle' };
  return privateReply(...blocks, buttons(skip));
}

const showCard = async (unitId: string | undefined, context: PlanContext): Promise<Reply> =>
  privateReply(...buildCardBlocks(await loadStudyState(context), unitId, context));

async function showWeek(index: number, context: PlanContext): Promise<Reply> {
  const state = await loadStudyState(context);
  return privateReply(
    ...(state.plan ? buildWeekBlocks(state.plan, index) : buildNoPlanBlocks(context.learner, context.now())),
    ...buildRestoreMenu(listSkippedTasks(state)),
    ...buildBrowserBlocks('plan', context),
  );
}

const showToday = (context: PlanContext) =>
  showPlan(context, (plan) => buildTodayBlocks(plan, context.learner, context.now()));

async function showMockOptions(context: PlanContext, problemId?: string): Promise<Reply> {
  const plan = await loadStudyPlan(context);
  if (plan && (!problemId || findNextMock(plan, problemId)))
    return privateReply(...buildMockOptions(plan, problemId, context));
  const round = getUnitRound(listUnits().find(({ secondProblem }) => secondProblem === problemId));
  return privateReply(
    ...buildUnplannedMockIntro({ id: problemId, isAmazonRound: round === 'amazon' }, context),
  );
}

const showGoal = (context: PlanContext) =>
  showPlan(context, (plan) => [
    text(`${describeGoal(plan.goal)}. To set days off or end the plan, use \`/settings\`.`),
    buttons({ ...createEditButton(plan), style: 'primary' }, TODAY_BUTTON),
  ]);

/** Sets the learner's time zone, moves their reminder into it, and returns the context with the updated learner. */
async function changeTimezone(choice: string, context: PlanContext): Promise<PlanContext> {
  const timezone = parseTimezoneOrThrow(choice);
  const updated = { ...context, learner: { ...context.learner, timezone } };
  await context.store.transaction(async () => {
    await setLearnerTimezone(context.learner, timezone, context.store);
    for (const kind of ['reminder', 'personal'] as const)
      await movePersonalScheduleToZone(kind, timezone, updated);
  });
  return updated;
}

async function showQuiz(
  item: Awaited<ReturnType<typeof startLessonQuiz>>,
  context: PlanContext,
): Promise<Reply> {
  if (!item) return showToday(context);
  return privateReply(...(await renderQuizItem(item, context)));
}
