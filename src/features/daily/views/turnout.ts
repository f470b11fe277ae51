/** Shows how a group is doing, and whether it takes part. Every member may see the counts, which the weekly board publishes too. */

import { canManageChannel, canModerateChannel } from '../../../bot/access.ts';
import { createSubcommandButton } from '../../../bot/command-buttons.ts';
import {
  buttons,
  footnote,
  formatTimeTag,
  heading,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { findSeasonSpan, getWeekSpan } from '../../season/index.ts';
import { createModerateButton, dailyActions, SET_UP_BUTTON } from '../actions.ts';
import type { DailyViewContext } from '../services.ts';
import { buildGroupResults } from './group-results.ts';
import { describeNextPostTime } from './setup/schedule.ts';
import { describePosition } from './setup/season.ts';

const WEEK_COUNT = 4;
const COUNTS = [
  ['played', 'Played'],
  ['wrote', 'Shared an answer'],
  ['interviewed', 'Interviewed'],
] as const;

export const TURNOUT_BUTTON = createSubcommandButton('/progress group', 'Group’s progress');

/** Returns the week of `at` (epoch milliseconds) and those before it, oldest first. */
function listWeeks(timezone: string, at: number, count: number): ReturnType<typeof getWeekSpan>[] {
  const week = getWeekSpan(timezone, at);
  return count > 1 ? [...listWeeks(timezone, week.from - 1, count - 1), week] : [week];
}

/** Shows the workspace's counts. An organizer also gets the controls of this channel's schedule, or else the season's. */
export async function buildTurnoutReply(context: DailyViewContext): Promise<Reply> {
  const { store, channelRef, user, now } = context;
  const schedules = await store.schedules.listByWorkspace(channelRef.platform, channelRef.workspaceId);
  const scope = getWorkspaceScope(channelRef);
  const { timezone, season } = await store.seasons.getGroup(scope);
  // A channel without a daily question may still have answers to the team's own.
  const [moderated] = canModerateChannel(channelRef, context)
    ? await store.schedules.listIdsInChannel(channelRef)
    : [];
  const moderation = moderated === undefined ? [] : [buttons(createModerateButton(moderated))];
  // The results of a season outlast its posts.
  if (schedules.length === 0 && !(season && findSeasonSpan(season))) {
    // On Discord, a direct message belongs to no server, so the member may well have a group.
    if (channelRef.isDirect)
      return privateReply(
        text('There is no daily question here. Use `/progress group` in your group’s channel.'),
      );
    return privateReply(
      text('Your group has no daily question yet. An organizer can start one with `/setup`.'),
      ...(user.isManager ? [buttons(SET_UP_BUTTON)] : []),
      ...moderation,
    );
  }
  const spans = listWeeks(timezone, now(), WEEK_COUNT);
  const weeks = await Promise.all(spans.map((week) => store.leaderboards.countTurnout({ scope, ...week })));
  const lines = COUNTS.map(([key, label]) => `**${label}:** ${weeks.map((week) => week[key]).join(' · ')}`);
  const schedule =
    schedules.find((one) => one.channelRef.channel === channelRef.channel) ??
    schedules.find(({ id }) => id === season?.schedule);
  return privateReply(
    heading('Your group'),
    ...(await buildGroupResults({ season, scheduleId: schedule?.id, since: spans[0]?.from ?? 0 }, context)),
    text(
      [`Members in each of the last ${WEEK_COUNT} weeks, ending with this week so far:`, ...lines].join('\n'),
    ),
    footnote('Hidden members aren’t counted.'),
    ...(season ? [text(`The season ${describePosition(season, now())}.`)] : []),
    ...(schedule && canManageChannel(schedule.channelRef, context)
      ? [
          text(
            schedule.nextDueAt === undefined
              ? `The schedule is ${describeNextPostTime(schedule)}.`
              : `The next post is due ${formatTimeTag(schedule.nextDueAt)}.`,
          ),
          buttons(createModerateButton(moderated ?? schedule.id), {
            action: dailyActions.manage.id({ scheduleId: schedule.id }),
            label: 'Edit schedule',
          }),
        ]
      : moderation),
  );
}
