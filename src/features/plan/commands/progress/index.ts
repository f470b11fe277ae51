import { formatCountWithNoun, formatThousands, getElementOrThrow } from '@quorum/util';
import * as z from 'zod';
import type { Command } from '../../../../bot/command.ts';
import { allowAll, defineCommandGroup, defineSubcommand, UserError } from '../../../../bot/command.ts';
import { createSubcommandButton } from '../../../../bot/command-buttons.ts';
import { defineEndpoints } from '../../../../bot/endpoints.ts';
import { createUnitButton, crossFeatureActions } from '../../../../bot/links.ts';
import { buildTimezonePrompt } from '../../../../bot/timezone-prompt.ts';
import {
  disambiguateName,
  escapeDisplayName,
  formatNameWithLearnerId,
  getLookalikeNameKey,
} from '../../../../chat/display-names.ts';
import {
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import { getWorkspaceScope, type Learner } from '../../../../infra/db/index.ts';
import { showTurnout, TURNOUT_BUTTON } from '../../../daily/index.ts';
import type { LearnerProgress } from '../../../practice/index.ts';
import type { ProgressApi, ProgressOverview } from '../../api.ts';
import { profileBugs } from '../../bugs.ts';
import { buildNextTaskBlocks } from '../../card.ts';
import { loadStudyHistory } from '../../history.ts';
import { markUnits, measureMarks } from '../../marks.ts';
import { chooseNextTask } from '../../next-task.ts';
import { loadProgress } from '../../progress.ts';
import { buildMarkGrid } from '../../progress-view.ts';
import type { PlanContext, PlanServices } from '../../services.ts';

const { quiz: quizActions, review: reviewActions, puzzle: puzzleActions } = crossFeatureActions;

const progressCommand: Command<PlanServices> = defineCommandGroup({
  name: 'progress',
  synonyms: ['stats', 'dashboard'],
  readOnly: true,
  summary: 'See your marks in each unit, what you remember and what to do next.',
  private: true,
  defaultSubcommand: 'me',
  examples: ['/progress', '/progress bugs', '/progress group'],
  endpoints: defineEndpoints<ProgressApi, PlanServices>({
    'progress/overview': {
      input: z.object({}),
      policy: allowAll,
      run: async (_input, context) => (await loadProgress(context)).overview,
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
    details: defineSubcommand({
      summary: 'See what you remember, your weak spots and your stories',
      private: true,
      policy: allowAll,
      input: z.object({}),
      async run(_input, context) {
        const { overview, memory } = await loadProgress(context);
        const { learner, now } = context;
        return privateReply(
          heading('Your progress in detail'),
          ...buildDetailBlocks(overview, memory),
          ...(learner.timezone === undefined && memory.seenCount > 0
            ? buildTimezonePrompt(learner, now())
            : []),
        );
      },
    }),
    bugs: defineSubcommand({
      summary: 'See which kinds of bug you spot in puzzles and which you write',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => showBugs(context),
    }),
    group: defineSubcommand({
      summary: 'See how many members played, wrote and interviewed in the last four weeks',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => showTurnout(context),
    }),
  },
});

export default progressCommand;

async function showOwnProgress(context: PlanContext): Promise<Reply> {
  const { state, memory, overview } = await loadProgress(context);
  const { percent, caption, units, due } = overview;
  const task = chooseNextTask(state);
  // The grid leaves no room for the details on a phone. An assistant gets them at once, which saves it a call.
  const { isReadByModel } = PLATFORM_TRAITS[context.channelRef.platform];
  const otherButtons = [
    createUnitButton(),
    ...(due > 0 && task?.kind !== 'review'
      ? [{ action: reviewActions.start.id(), label: `Review ${due} due` }]
      : []),
    ...(isReadByModel ? [] : [createSubcommandButton('/progress details', 'Details')]),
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
    ...(isReadByModel ? buildDetailBlocks(overview, memory) : []),
  );
}

function buildDetailBlocks({ details }: ProgressOverview, memory: LearnerProgress): MessageBlock[] {
  const drill = buildDrillActionId(memory.weakestQuestions.map(({ question }) => question.id));
  return [
    text(
      details.map((detail) => `**${detail.title}:** ${detail.text}`).join('\n') ||
        'Answer a few questions with `/quiz` to see what you remember.',
    ),
    buttons(
      ...(drill ? [{ action: drill, label: 'Practice weak spots' }] : []),
      createSubcommandButton('/progress bugs', 'Bugs I spot and write'),
    ),
  ];
}

function formatPointsAndStreak({
  points,
  streak: { lengthDays, remainingFreezes },
}: LearnerProgress): string {
  const freezes =
    remainingFreezes > 0 ? `, ${formatCountWithNoun(remainingFreezes, 'streak freeze')} left` : '';
  return `Points: **${points.week}** this week, **${formatThousands(points.all)}** total · ${lengthDays > 0 ? `${lengthDays}-day streak${freezes}` : 'no streak'}`;
}

async function showBugs(context: PlanContext): Promise<Reply> {
  const lines = profileBugs(await loadStudyHistory(context)).map(
    ({ name, playedCount, spottedCount, writtenCount }) => {
      const facts = [
        playedCount > 0 && `Spotted ${spottedCount} of ${playedCount}.`,
        writtenCount > 0 && `Written in ${formatCountWithNoun(writtenCount, 'problem')}.`,
      ];
      return `- **${name}:** ${facts.filter(Boolean).join(' ')}`;
    },
  );
  return privateReply(
    heading('Bugs you spot and write'),
    text(
      lines.join('\n') || 'There’s nothing to show until you finish a puzzle or the judge rejects a design.',
    ),
    buttons({ action: puzzleActions.review.id(), label: 'Play a puzzle', style: 'primary' }),
    footnote(
      'You spot a bug when your first attempt at a puzzle makes the right call and breaks the design. You write one when the judge rejects your design for it.',
    ),
  );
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

/** Includes as many questions as fit in an action id. */
function buildDrillActionId(ids: readonly string[]): string | undefined {
  let actionId: string | undefined;
  for (let count = 1; count <= ids.length; count++) {
    const args = { questionIds: ids.slice(0, count) };
    if (quizActions.drill.canFit(args)) actionId = quizActions.drill.id(args);
  }
  return actionId;
}
