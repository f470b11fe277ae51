import { formatCountWithNoun, formatThousands, getElementOrThrow } from '@quorum/util';
import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import type { Command } from '../../../../bot/command.ts';
import {
  allowAll,
  defineCommandGroup,
  defineEndpoints,
  defineSubcommand,
  UserError,
} from '../../../../bot/command.ts';
import { createUnitButton, crossFeatureActions } from '../../../../bot/links.ts';
import {
  disambiguateName,
  escapeDisplayName,
  formatNameWithLearnerId,
  getLookalikeNameKey,
} from '../../../../chat/display-names.ts';
import { buttons, heading, privateReply, type Reply, text } from '../../../../chat/index.ts';
import { getWorkspaceScope, type Learner } from '../../../../infra/db/index.ts';
import { buildTurnoutReply, TURNOUT_BUTTON } from '../../../daily/index.ts';
import { type LearnerProgress, renderQuizItem, startWeakDrill } from '../../../practice/index.ts';
import { progressActions, WEAK_SPOTS_BUTTON } from '../../actions.ts';
import type { ProgressApi, WeakSpots } from '../../api.ts';
import { buildNextTaskBlocks } from '../../card.ts';
import { loadStudyHistory } from '../../history.ts';
import { recordReread } from '../../last-week.ts';
import { markUnits, measureMarks } from '../../marks.ts';
import { chooseNextTask } from '../../next-task.ts';
import { loadProgress } from '../../progress.ts';
import { buildMarkGrid } from '../../progress-view.ts';
import type { PlanContext, PlanServices } from '../../services.ts';
import { loadPriorities, loadWeakSpots, practiceProblem } from '../../weak-spots.ts';
import { buildWeakSpotBlocks } from '../../weak-spots-view.ts';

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
      run: async (_input, context) => (await loadProgress(context)).overview,
    },
    'progress/priorities': {
      input: z.object({}),
      policy: allowAll,
      run: async (_input, context) => ({ priorities: await loadPriorities(context) }),
    },
    'progress/weak-spots': {
      input: z.object({}),
      policy: allowAll,
      run: (_input, context) => readWeakSpots(context),
    },
    'progress/practice': {
      input: z.object({ problem: z.string().max(100) }),
      policy: allowAll,
      run: async ({ problem }, context) => ({
        sessionId: (await practiceProblem(problem, context)).sessionItem.session.id,
      }),
    },
  }),
  actions: bindActionHandlers(progressActions, {
    weak: { policy: allowAll, ackMode: 'private', run: (_interaction, context) => showWeakSpots(context) },
    page: {
      policy: allowAll,
      ackMode: 'update',
      run: ({ args, selectedValues: [pageId = args.pageId] }, context) => showWeakSpots(context, pageId),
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
        if (member === undefined || member === context.user.id) return showOwnProgress(context);
        return showMemberProgress(await findMember(member, context), context);
      },
    }),
    weak: defineSubcommand({
      summary: 'Reread your advice, the points that you still miss and your weak topics',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => showWeakSpots(context),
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

async function showOwnProgress(context: PlanContext): Promise<Reply> {
  const { state, memory, overview } = await loadProgress(context);
  const { percent, caption, units, due } = overview;
  const task = chooseNextTask(state);
  const otherButtons = [
    createUnitButton(),
    ...(due > 0 && task?.kind !== 'review'
      ? [{ action: crossFeatureActions.review.start.id(), label: `Review ${due} due` }]
      : []),
    WEAK_SPOTS_BUTTON,
    ...(context.channelRef.isDirect ? [] : [TURNOUT_BUTTON]),
  ];
  return privateReply(
    heading(`${percent}% ${caption}`),
    ...buildMarkGrid(units),
    ...buildNextTaskBlocks(task, context),
    text(
      [
        formatPointsAndStreak(memory),
        ...(context.learner.hidden ? ['You’re hidden from the leaderboards.'] : []),
      ].join('\n'),
    ),
    buttons(...otherButtons),
  );
}

async function readWeakSpots(context: PlanContext): Promise<WeakSpots> {
  await recordReread(context);
  return loadWeakSpots(context);
}

const showWeakSpots = async (context: PlanContext, pageId?: string): Promise<Reply> =>
  privateReply(...(await buildWeakSpotBlocks(await readWeakSpots(context), pageId, context)));

function formatPointsAndStreak({
  points,
  streak: { lengthDays, remainingFreezes },
}: LearnerProgress): string {
  const freezes =
    remainingFreezes > 0 ? `, ${formatCountWithNoun(remainingFreezes, 'streak freeze')} left` : '';
  return `Points: **${points.week}** this week, **${formatThousands(points.all)}** total · ${lengthDays > 0 ? `${lengthDays}-day streak${freezes}` : 'no streak'}`;
}

/** Resolves a member given as an id, a mention or, on platforms without ids to type, a name. */
async function findMember(member: string, context: PlanContext): Promise<Learner> {
  const { store, user } = context;
  const id = /^<@!?([^>|]+)(?:\|[^>]*)?>$/.exec(member.trim())?.[1] ?? member.trim();
  const other =
    (await store.learners.find({ platform: user.platform, workspaceId: user.workspaceId, id })) ??
    (await findMemberByName(id.replace(/^@/, ''), context));
  // A Discord account has the same id in every server, so the member must also be on this server's
  // leaderboard.
  const board = { scope: getWorkspaceScope(context.channelRef) };
  if (other === undefined || other.hidden || (await store.leaderboards.sumPoints(board, other.id)) === 0)
    throw new UserError(
      'That member has no points here yet or keeps their progress private. Use `/leaderboard` to see who has points.',
    );
  return other;
}

/**
 * Finds a member of this leaderboard by name or number.
 * @throws UserError if the name is ambiguous.
 */
async function findMemberByName(name: string, context: PlanContext): Promise<Learner | undefined> {
  const scope = getWorkspaceScope(context.channelRef);
  const rows = await context.store.leaderboards.list({ scope });
  const [, number] = /#(\d+)$/.exec(name) ?? [];
  const nameSkeleton = getLookalikeNameKey(name);
  const matches = rows.filter((row) =>
    number ? row.learner === Number(number) : getLookalikeNameKey(row.name) === nameSkeleton,
  );
  if (matches.length > 1)
    throw new UserError(
      `${matches.length} members have that name: ${matches
        .slice(0, 10)
        .map((row) => escapeDisplayName(formatNameWithLearnerId(row)))
        .join(
          ', ',
        )}. Use a member number instead, as in \`/progress member=#${getElementOrThrow(matches, 0).learner}\`.`,
    );
  return matches[0] && context.store.learners.get(matches[0].learner);
}

/** Shows how far another member has come, but not what they get wrong or whether they have an interview ahead. */
async function showMemberProgress(other: Learner, context: PlanContext): Promise<Reply> {
  const units = markUnits(await loadStudyHistory({ ...context, learner: other }));
  const memory = await context.learning.getProgress(
    other,
    getWorkspaceScope(context.channelRef),
    context.now(),
  );
  return privateReply(
    heading(`${disambiguateName(other)}’s progress: ${measureMarks(units)}% of the ${units.length} units`),
    ...buildMarkGrid(units),
    text(formatPointsAndStreak(memory)),
  );
}
