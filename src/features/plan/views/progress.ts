/** Presents a learner's marks, points and streak, to them or to another member. */

import {
  escapeMarkdown,
  formatCountWithNoun,
  formatThousands,
  formatTruncatedInlineCode,
  getElementOrThrow,
} from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import {
  createContinueButton,
  createUnitButton,
  crossFeatureActions,
  WEAK_SPOTS_BUTTON,
} from '../../../bot/links.ts';
import {
  disambiguateName,
  formatNameWithLearnerId,
  getLookalikeNameKey,
} from '../../../chat/display-names.ts';
import {
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { getWorkspaceScope, type Learner } from '../../../infra/db/index.ts';
import { TURNOUT_BUTTON } from '../../daily/index.ts';
import { describeStanding } from '../../leaderboard/index.ts';
import { isMiss, type LearnerProgress } from '../../practice/index.ts';
import type { ProgressOverview, UnitProgress } from '../api.ts';
import {
  describeUnitCount,
  keepUnits,
  listCountedUnits,
  type MarkedUnit,
  markUnits,
  measureMarks,
} from '../rules/marks.ts';
import { chooseNextTask, findCurrentUnit } from '../rules/next-task.ts';
import { measureProgress, type StudyState } from '../rules/plan.ts';
import type { PlanViewContext } from '../services.ts';
import { loadStudyHistory } from './history.ts';
import { buildNextTaskBlocks } from './next-task.ts';

function describeUnits(state: StudyState, units: readonly MarkedUnit[]): UnitProgress[] {
  const current = findCurrentUnit(state);
  return units.map(({ id, number, title, marks }) => ({
    id,
    number,
    title,
    isCurrent: id === current.id,
    marks: marks.map(({ kind, label, share }) => ({ kind, label, share })),
  }));
}

export async function loadProgress(state: StudyState, context: PlanViewContext) {
  const { learning, learner, channelRef, now } = context;
  const workspace = await context.store.answers.findCreditedWorkspace(learner.id, channelRef);
  const memory = await learning.getProgress(learner, getWorkspaceScope(workspace), now());
  const overview: ProgressOverview = {
    ...measureProgress(state),
    // A member's own plan covers every unit.
    units: describeUnits(state, state.plan ? state.units : listCountedUnits(state.units, state.history)),
    topics: memory.topics.map(({ topic, seenCount, questionCount }) => ({
      id: topic.id,
      name: topic.title,
      seen: seenCount,
      total: questionCount,
    })),
    due: state.plan?.dueCount ?? (await learning.countDueReviews(learner, now())),
    hasMissedQuestions: (await learning.listRecalls(learner, now(), state.history.answers)).some(
      ({ isMissed }) => isMissed,
    ),
    hasPracticedToday: memory.lastPracticedOn === state.history.today,
    streak: { length: memory.streak.lengthDays, freezes: memory.streak.remainingFreezes },
    points: memory.points,
  };
  return { memory, overview };
}

/** The symbols differ in shape and are equally wide, so they form columns at the start of a line. */
const MARKS = {
  done: { symbol: '✅', label: 'done' },
  started: { symbol: '🔶', label: 'partly done' },
  open: { symbol: '➖', label: 'not done' },
};

/** Builds a row of marks for each unit, and the legend. */
function buildMarkGrid(
  units: readonly (Omit<UnitProgress, 'isCurrent'> & { readonly isCurrent?: boolean })[],
): MessageBlock[] {
  const columns = units[0]?.marks.map(({ label }) => label) ?? [];
  const rows = units.map(({ number, title, isCurrent, marks }) => ({
    // A whole title would wrap on a phone and break the columns, so a row names the unit's first subject.
    name: `${number}. ${title.replace(/(,| and) .*/, '')}`,
    isCurrent,
    cells: marks.map(({ share }) => (share === 1 ? MARKS.done : share > 0 ? MARKS.started : MARKS.open)),
  }));
  const lines = rows.map(
    ({ name, isCurrent, cells }) =>
      `${cells.map(({ symbol }) => symbol).join('')} ${isCurrent ? `**${name}**` : name}`,
  );
  const grid = {
    columns: ['Unit', ...columns],
    rows: rows.map(({ name, isCurrent, cells }) => [isCurrent ? `${name} (current)` : name, ...cells]),
  };
  const legend = Object.values(MARKS).map(({ symbol, label }) => `${symbol} ${label}`);
  return [
    { kind: 'text', markdown: lines.join('\n'), grid },
    footnote(`Left to right: ${columns.join(', ').toLowerCase()}`),
    footnote(legend.join(' · ')),
  ];
}

/** Sums up the learner's own season, which ran from `from` until `to` (epoch milliseconds). */
export async function buildSeasonSummary(
  state: StudyState,
  { from, to }: { from: number; to: number },
  context: PlanViewContext,
): Promise<MessageBlock[]> {
  const { store, learner, channelRef } = context;
  const board = { scope: getWorkspaceScope(channelRef), from, to };
  const answers = state.history.answers.filter(
    ({ at, question }) =>
      at >= from &&
      at < to &&
      (context.learning.isRetiredQuestion(question) || context.learning.isKnownQuestion(question)),
  );
  const rightCount = answers.filter((answer) => !isMiss(answer)).length;
  const points = await store.leaderboards.sumPoints(board, learner.id);
  const { season } = await store.seasons.getGroup(board.scope);
  const units = keepUnits(state.units, season?.pastSpans.find((span) => span.from === from)?.unitIds);
  return [
    heading(`Your season: ${measureMarks(units)}% ${describeUnitCount(units)}`),
    text(
      `You got **${rightCount}** of ${formatCountWithNoun(answers.length, 'answer')} right, and earned **${formatThousands(points)}** points.`,
    ),
    text(await describeStanding(context, { board, phrase: 'for the season' })),
    ...buildMarkGrid(describeUnits(state, units)),
    buttons(createContinueButton()),
  ];
}

export async function buildOwnProgressReply(state: StudyState, context: PlanViewContext): Promise<Reply> {
  const { memory, overview } = await loadProgress(state, context);
  const { percent, caption, units, due } = overview;
  const task = chooseNextTask(state);
  const hiddenNote = context.learner.hidden ? '\nYou’re hidden from the leaderboards.' : '';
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
    text(`${formatPointsAndStreak(memory)}${hiddenNote}`),
    buttons(...otherButtons),
  );
}

function formatPointsAndStreak({
  points,
  streak: { lengthDays, remainingFreezes },
}: LearnerProgress): string {
  const freezes =
    remainingFreezes > 0 ? `, ${formatCountWithNoun(remainingFreezes, 'streak freeze')} left` : '';
  return `Points: **${points.week}** this week, **${formatThousands(points.all)}** total · ${lengthDays > 0 ? `${lengthDays}-day streak${freezes}` : 'no streak'}`;
}

/** Resolves a member given as an id, a mention or, on platforms without ids to type, a name. */
export async function findMember(member: string, context: PlanViewContext): Promise<Learner> {
  const { store, user } = context;
  const id = /^<@!?([^>|]+)(?:\|[^>]*)?>$/.exec(member.trim())?.[1] ?? member.trim();
  const other =
    (await store.learners.find({ platform: user.platform, workspaceId: user.workspaceId, id })) ??
    (await findMemberByName(id.replace(/^@/, ''), context));
  // A Discord account has the same id in every server, so the member must also be on this server's
  // leaderboard.
  const board = { scope: getWorkspaceScope(context.channelRef) };
  if (other === undefined || other.hidden || (await store.leaderboards.sumPoints(board, other.id)) === 0)
    throw new UserError(describeMissingMember(member.trim()));
  return other;
}

/** The answer depends only on what was typed, so that it doesn't reveal whether a private member exists. */
const describeMissingMember = (typed: string): string =>
  /^(?:<@.*>|#?\d+)$/.test(typed)
    ? 'That member has no points here yet or keeps their progress private. Use `/leaderboard` to see who has points.'
    : `No member has the name ${formatTruncatedInlineCode(typed.replace(/[\s`]+/g, ' '))} on this leaderboard. It leaves out anyone who has no points yet or keeps their progress private. Use \`/progress\` by itself, with a name from \`/leaderboard\`, or as \`/progress weak\` or \`/progress group\`.`;

/**
 * Finds a member of this leaderboard by name or number.
 * @throws UserError if the name is ambiguous.
 */
async function findMemberByName(name: string, context: PlanViewContext): Promise<Learner | undefined> {
  const scope = getWorkspaceScope(context.channelRef);
  const rows = await context.store.leaderboards.list({ scope });
  const [, number] = /#(\d+)$/.exec(name) ?? [];
  const nameSkeleton = getLookalikeNameKey(name);
  const matches = rows.filter((row) =>
    number ? row.learner === Number(number) : getLookalikeNameKey(row.name) === nameSkeleton,
  );
  if (matches.length > 1) {
    const names = matches.slice(0, 10).map((row) => escapeMarkdown(formatNameWithLearnerId(row)));
    throw new UserError(
      `${matches.length} members have that name: ${names.join(', ')}. Use a member number instead, as in \`/progress member=#${getElementOrThrow(matches, 0).learner}\`.`,
    );
  }
  return matches[0] && context.store.learners.get(matches[0].learner);
}

/** Shows how far another member has come, but not what they get wrong or whether they have an interview ahead. */
export async function buildMemberProgressReply(other: Learner, context: PlanViewContext): Promise<Reply> {
  const history = await loadStudyHistory({ ...context, learner: other });
  const units = listCountedUnits(markUnits(history), history);
  const { learning, channelRef, now } = context;
  const memory = await learning.getProgress(other, getWorkspaceScope(channelRef), now());
  return privateReply(
    heading(`${disambiguateName(other)}’s progress: ${measureMarks(units)}% ${describeUnitCount(units)}`),
    ...buildMarkGrid(units),
    text(formatPointsAndStreak(memory)),
  );
}
