/** The weekly summary: the leaderboard, the longest streaks and the coming week's sessions. */

import { formatCountWithNoun, formatThousands, joinWithAnd, WEEK_MS } from '@quorum/util';
import { orderBy } from 'es-toolkit';
import { disambiguateNames, escapeDisplayName, shortenDisplayName } from '../../chat/display-names.ts';
import { footnote, formatTimeTag, heading, type Reply, reply, text } from '../../chat/index.ts';
import { getWorkspaceScope } from '../../infra/db/index.ts';
import { getLeaderboardPeriodKey, loadCurrentStreak, takeCurrentMembers } from '../practice/index.ts';
import type { WeekServices } from './services.ts';
import type { Week } from './store/weeks.ts';

const MAX_ITEMS_PER_LINE = 3;
/** Each streak takes a few queries, so only this many members from the top of the leaderboard are considered. */
const MAX_STREAK_CANDIDATES = 250;

export async function buildSummaryPost(week: Week, services: WeekServices): Promise<Reply> {
  const { store } = services;
  const closedAt = week.closedAt ?? week.closesAt;
  // Leaderboards follow the calendar week in UTC, so this takes the one that overlaps the past seven days most.
  const period = getLeaderboardPeriodKey('week', closedAt - WEEK_MS / 2);
  const board = { scope: getWorkspaceScope(week.channelRef), period };
  const members = [];
  for (const row of disambiguateNames(await store.leaderboards.listTop(board, MAX_STREAK_CANDIDATES))) {
    const learner = await store.learners.get(row.learner);
    const streakDays = learner ? (await loadCurrentStreak(store, learner, closedAt)).lengthDays : 0;
    members.push({ ...row, name: escapeDisplayName(shortenDisplayName(row.name)), streakDays });
  }
  const takeBest = async <Row extends { learner: number }>(rows: readonly Row[]) =>
    (await takeCurrentMembers(rows, MAX_ITEMS_PER_LINE, week.channelRef, services)).members;
  const leaders = await takeBest(members);
  const streaks = await takeBest(
    orderBy(members, ['streakDays'], ['desc']).filter(({ streakDays }) => streakDays > 1),
  );
  // An entry is how this post is found again if one of them erases their data or leaves the leaderboard.
  for (const { learner } of [...leaders, ...streaks]) await store.weekEntries.update(week.id, learner);
  const formatLine = (label: string, items: readonly string[]) =>
    items.length > 0 ? [`**${label}:** ${joinWithAnd(items)}.`] : [];
  const lines = [
    formatLine(
      'Leaderboard',
      leaders.map(({ name, points }) => `${name} (${formatThousands(points)} points)`),
    ),
    formatLine(
      'Streaks',
      streaks.map(({ name, streakDays }) => `${name} (${streakDays} days)`),
    ),
    formatLine('Next week’s sessions', await describeSessions(week, closedAt, services)),
  ].flat();
  return reply(
    heading('The week in review'),
    text(lines.join('\n') || 'No one earned points, and no sessions are scheduled.'),
    footnote(
      'Earn points with `/design submit` or `/quiz`, see everyone with `/leaderboard`, and plan a session with `/mock schedule`.',
    ),
  );
}

/** Only the team sessions in this channel are listed, because the others may not be meant for everyone here. */
async function describeSessions(
  { channelRef }: Week,
  from: number,
  { store }: WeekServices,
): Promise<string[]> {
  const meetings = (await store.meetings.listActive()).filter(
    (meeting) =>
      getWorkspaceScope(meeting.channelRef) === getWorkspaceScope(channelRef) &&
      meeting.at >= from &&
      meeting.at < from + WEEK_MS,
  );
  const listed = meetings
    .filter((meeting) => meeting.kind === 'team' && meeting.channelRef.channel === channelRef.channel)
    .slice(0, MAX_ITEMS_PER_LINE);
  const otherCount = meetings.length - listed.length;
  return [
    ...listed.map(({ at }) => formatTimeTag(at)),
    ...(otherCount > 0
      ? [formatCountWithNoun(otherCount, `${listed.length > 0 ? 'other ' : ''}mock interview`)]
      : []),
  ];
}
