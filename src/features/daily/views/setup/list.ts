/** The list under `/setup schedules` and `/daily list`. */

import { compact } from 'es-toolkit';
import { isWorkspaceAdmin } from '../../../../bot/access.ts';
import {
  buttons,
  footnote,
  formatChannelTag,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../../chat/index.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import { dailyActions, QUIZ_BUTTON, SET_UP_BUTTON } from '../../actions.ts';
import type { DailySchedule } from '../../rules/schedule.ts';
import type { DailyViewContext } from '../../services.ts';
import { buildDeletionWarning } from '../post.ts';
import { TURNOUT_BUTTON } from '../turnout.ts';
import { buildResumeButton, formatScheduleLine } from './schedule.ts';
import { buildSeasonStatus, loadSeason } from './season.ts';

interface WorkspaceSchedules {
  readonly schedules: readonly DailySchedule[];
  /** The one of the request's channel. The two flags are about it. */
  readonly currentSchedule: DailySchedule | undefined;
  readonly canManage: boolean;
  readonly isPostDeleted: boolean;
}

const MAX_LISTED_SCHEDULES = 15;

/** Lists the schedules of the channels that the user is known to see, and the user's personal schedules. */
export async function buildScheduleListReply(
  { schedules, currentSchedule, canManage, isPostDeleted }: WorkspaceSchedules,
  context: DailyViewContext,
): Promise<Reply> {
  const { store, channelRef, learner, now } = context;
  // Another channel may be private, and asking the platform about each one would take too many requests.
  const canSeeAllChannels =
    isWorkspaceAdmin(getWorkspaceScope(channelRef), context) ||
    !context.messenger(channelRef.platform)?.getChannelAccess;
  const others = canSeeAllChannels ? schedules.filter((s) => s !== currentSchedule) : [];
  const personalSchedules = (
    await Promise.all(
      (['personal', 'reminder'] as const).map((kind) => store.schedules.findByOwner(learner.id, kind)),
    )
  ).filter((s) => s?.nextDueAt !== undefined);
  const blocks: MessageBlock[] = [heading('Question of the day')];
  if (currentSchedule) blocks.push(text(formatScheduleLine('This channel', currentSchedule, now())));
  else if (!channelRef.isDirect) blocks.push(text('This channel doesn’t have a daily question.'));
  else if (personalSchedules.length === 0)
    blocks.push(
      text('You don’t have a daily question yet. Use `/settings daily=09:00` to get one here every day.'),
    );
  if (currentSchedule && isPostDeleted) blocks.push(...buildDeletionWarning(currentSchedule));
  const listed = others.slice(0, MAX_LISTED_SCHEDULES);
  if (others.length > 0)
    blocks.push(
      text(
        listed
          .map((s, i) => `${i + 1}. ${formatScheduleLine(formatChannelTag(s.channelRef.channel), s, now())}`)
          .join('\n'),
      ),
      ...(others.length > listed.length ? [footnote(`and ${others.length - listed.length} more`)] : []),
    );
  const season = await loadSeason(context);
  if (season) blocks.push(...buildSeasonStatus(season, context));
  for (const schedule of compact(personalSchedules)) {
    const name = schedule.kind === 'personal' ? 'Your personal question' : 'Your reminder';
    blocks.push(text(formatScheduleLine(name, schedule, now())));
  }
  if (canManage && others.length > 0)
    blocks.push({
      kind: 'select',
      action: dailyActions.manage.id(),
      placeholder: 'Edit another channel’s schedule',
      options: listed.map(({ id }, i) => ({ value: String(id), label: `Schedule ${i + 1}` })),
    });
  if (currentSchedule?.autoPausedAt !== undefined) blocks.push(buttons(buildResumeButton(currentSchedule)));
  if (canManage)
    blocks.push(
      buttons(
        currentSchedule
          ? { action: dailyActions.manage.id({ scheduleId: currentSchedule.id }), label: 'Edit' }
          : SET_UP_BUTTON,
        ...(schedules.length > 0 ? [TURNOUT_BUTTON] : []),
      ),
    );
  else if (!currentSchedule) blocks.push(buttons(QUIZ_BUTTON));
  return privateReply(...blocks);
}
