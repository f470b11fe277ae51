import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import {
  allowAll,
  type Command,
  defineCommandGroup,
  defineEndpoints,
  defineSubcommand,
  UserError,
} from '../../../../bot/command.ts';
import { privateReply, type Reply } from '../../../../chat/index.ts';
import { buildTurnoutReply } from '../../../daily/index.ts';
import { cacheFocusForm } from '../../../interview/index.ts';
import { renderQuizItem, startWeakDrill, toQuizItemArgs } from '../../../practice/index.ts';
import { progressActions } from '../../actions.ts';
import type { ProgressApi } from '../../api.ts';
import { recordReread, updateStudyState } from '../../flows/plan.ts';
import { practiceLesson, practiceProblem } from '../../flows/quizzes.ts';
import type { PlanContext, PlanServices } from '../../services.ts';
import {
  buildMemberProgressReply,
  buildOwnProgressReply,
  findMember,
  loadProgress,
} from '../../views/progress.ts';
import { buildWeakSpotBlocks, hasFocusButton } from '../../views/weak-spot-pages.ts';
import { loadPriorities, loadWeakSpots, loadWeakSpotsOutline } from '../../views/weak-spots.ts';

const progressCommand: Command<PlanServices> = defineCommandGroup({
  name: 'progress',
  synonyms: ['stats', 'dashboard'],
  readOnly: true,
  summary: 'See your marks in each unit, your weak spots and what to do next.',
  private: true,
  defaultSubcommand: 'me',
  examples: ['/progress', '/progress weak', '/progress group'],
  endpoints: defineEndpoints<ProgressApi, PlanServices>({
    'progress/overview': {
      input: z.object({}),
      policy: allowAll,
      run: async (_input, context) => (await loadProgress(await updateStudyState(context), context)).overview,
    },
    'progress/priorities': {
      input: z.object({}),
      policy: allowAll,
      run: async (_input, context) => ({ priorities: await loadPriorities(context) }),
    },
    'progress/weak-spots': {
      input: z.object({}),
      policy: allowAll,
      async run(_input, context) {
        await recordReread(context);
        return loadWeakSpots(context);
      },
    },
    'progress/practice': {
      input: z.object({ problem: z.string().max(100) }),
      policy: allowAll,
      run: async ({ problem }, context) => ({
        sessionId: (await practiceProblem(problem, context)).sessionItem.session.id,
      }),
    },
    'progress/practice-lesson': {
      input: z.object({ lesson: z.string().max(100) }),
      policy: allowAll,
      async run({ lesson }, context) {
        const item = await practiceLesson(lesson, context);
        return item
          ? { item: toQuizItemArgs(item) }
          : { message: 'You have no missed questions in this topic right now.' };
      },
    },
  }),
  actions: bindActionHandlers(progressActions, {
    weak: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => recordAndShowWeakSpots(context),
    },
    page: {
      policy: allowAll,
      ackMode: 'update',
      run: ({ args, selectedValues: [pageId = args.pageId] }, context) =>
        recordAndShowWeakSpots(context, pageId),
    },
    practice: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) =>
        privateReply(...(await renderQuizItem(await practiceProblem(args.problemId, context), context))),
    },
    drill: {
      policy: allowAll,
      ackMode: 'private',
      async run(_interaction, context) {
        const item = await startWeakDrill(context);
        if (!item) throw new UserError('You have no missed questions right now. Use `/quiz` for new ones.');
        return privateReply(...(await renderQuizItem(item, context)));
      },
    },
  }),
  subcommands: {
    me: defineSubcommand({
      summary: 'View your progress or another member’s',
      private: true,
      policy: allowAll,
      input: z.object({
        member: z
          .string()
          .optional()
          .describe('The member to look up (default: you)')
          .meta({ chat: 'member' }),
      }),
      async run({ member }, context) {
        if (member === undefined || member === context.user.id)
          return buildOwnProgressReply(await updateStudyState(context), context);
        return buildMemberProgressReply(await findMember(member, context), context);
      },
    }),
    weak: defineSubcommand({
      summary: 'Reread your advice, the points that you still miss and your weak topics',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => recordAndShowWeakSpots(context),
    }),
    group: defineSubcommand({
      summary: 'See how many members played, wrote and interviewed in the last four weeks',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => buildTurnoutReply(context),
    }),
  },
});

export default progressCommand;

async function recordAndShowWeakSpots(context: PlanContext, pageId?: string): Promise<Reply> {
  await recordReread(context);
  const spots = await loadWeakSpotsOutline(context);
  if (hasFocusButton(spots, context)) await cacheFocusForm(context.learner, context);
  return privateReply(...(await buildWeakSpotBlocks(spots, pageId, context)));
}
