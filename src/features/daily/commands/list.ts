import { isWorkspaceAdmin } from '../../../bot/access.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  footnote,
  formatChannelTag,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { dailyActions } from '../actions.ts';
import type { DailyContext } from '../services.ts';
import type { DailySchedule } from '../store/schedules.ts';
import { buildAdvancedScheduleActionId, buildScheduleFormActionId } from './forms.ts';
import { describeNextPostTime, describeSchedule } from './setup.ts';

/** Builds the buttons shown under a schedule to those who may change it. */
export const buildScheduleControls = (schedule: DailySchedule, { learner }: DailyContext): MessageBlock => {
  const actionButtons: Button[] = [
    { action: buildScheduleFormActionId(schedule, learner.timezone ?? 'UTC'), label: 'Edit' },
    { action: buildAdvancedScheduleActionId(schedule), label: 'More options' },
  ];
  if (schedule.nextDueAt !== undefined)
    actionButtons.push({
      action: dailyActions.stop.id({ scheduleId: schedule.id }),
      label: 'Stop',
      style: 'danger',
    });
  return buttons(...actionButtons);
};

/** Lists the schedules of the channels that the user is known to see, and the user's personal schedules. */
export async function buildScheduleListReply(context: DailyContext): Promise<Reply> {
  const { store, channelRef, user, learner, now } = context;
  const schedules = await store.schedules.listByWorkspace(channelRef.platform, channelRef.workspaceId);
  const currentSchedule = schedules.find(
    (s) => s.channelRef.channel === channelRef.channel && s.channelRef.thread === undefined,
  );
  // Another channel may be private, and asking the platform about each one would take too many requests.
  const canSeeAllChannels =
    isWorkspaceAdmin(getWorkspaceScope(channelRef), context) ||
    !context.outbox(channelRef.platform)?.getChannelAccess;
  const others = canSeeAllChannels ? schedules.filter((s) => s !== currentSchedule) : [];
  const personalSchedules = (
    await Promise.all(
      (['personal', 'reminder'] as const).map((kind) => store.schedules.findByOwner(learner.id, kind)),
    )
  ).filter((s) => s?.nextDueAt !== undefined);
  const canManage = user.isManager === true && !channelRef.isDirect;
  const blocks: MessageBlock[] = [heading('Question of the day')];
  if (currentSchedule) blocks.push(text(formatScheduleLine('This channel', currentSchedule, now())));
  else if (!channelRef.isDirect) blocks.push(text('This channel doesn’t have a daily question.'));
  else if (personalSchedules.length === 0)
    blocks.push(
      text('You don’t have a daily question yet. Use `/daily post at=09:00` to get one here every day.'),
    );
  if (others.length > 0)
    blocks.push(
      text(
        others
          .slice(0, 15)
          .map((s) => `- ${formatScheduleLine(formatChannelTag(s.channelRef.channel), s, now())}`)
          .join('\n'),
      ),
      ...(others.length > 15 ? [footnote(`and ${others.length - 15} more`)] : []),
    );
  for (const schedule of personalSchedules)
    if (schedule)
      blocks.push(
        text(
          formatScheduleLine(
            schedule.kind === 'personal' ? 'Your personal question' : 'Your reminder',
            schedule,
            now(),
          ),
        ),
      );
  if (canManage)
    blocks.push(
      currentSchedule
        ? buildScheduleControls(currentSchedule, context)
        : buttons({
            action: buildScheduleFormActionId(undefined, learner.timezone ?? 'UTC'),
            label: 'Set up',
            style: 'primary',
          }),
    );
  else if (!currentSchedule)
    blocks.push(buttons({ action: crossFeatureActions.quiz.start.id(), label: 'Start a quiz' }));
  return privateReply(...blocks);
}

const formatScheduleLine = (name: string, schedule: DailySchedule, now: number): string =>
  `${name}: ${describeSchedule(schedule, now)} · ${describeNextPostTime(schedule)}${schedule.lastError === undefined ? '' : `\n⚠ The last post failed: ${schedule.lastError}`}`;
