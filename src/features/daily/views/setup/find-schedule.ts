/** Resolves which schedule a request refers to. */

import { UserError } from '../../../../bot/command.ts';
import type { ChannelRef } from '../../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import { type DailySchedule, isStopped } from '../../rules/schedule.ts';
import type { DailyViewContext } from '../../services.ts';

export const USE_IN_CHANNEL_MESSAGE =
  'Run this command in that channel so I can check your permissions there.';

/** Resolves a channel given as an id, a mention or `#name`. The default is the current channel. */
export function resolveNamedOrCurrentChannel(
  channelArg: string | undefined,
  { channelRef, user }: DailyViewContext,
): ChannelRef {
  const { thread: _, ...currentChannel } = channelRef;
  const id =
    /^<#([^>|]+)(?:\|[^>]*)?>$/.exec(channelArg?.trim() ?? '')?.[1] ?? channelArg?.trim().replace(/^#/, '');
  if (id === undefined || id === '' || id === currentChannel.channel) return currentChannel;
  // Managing this channel says nothing about another one, unless the platform's managers are workspace-wide.
  if (channelRef.isDirect || !PLATFORM_TRAITS[user.platform].isManagerWorkspaceWide)
    throw new UserError(USE_IN_CHANNEL_MESSAGE);
  return { platform: currentChannel.platform, workspaceId: currentChannel.workspaceId, channel: id };
}

/**
 * Loads the schedule that a button refers to.
 * @throws UserError if it is not in this workspace, or of another kind.
 */
export async function requireScheduleById(
  scheduleId: number,
  context: DailyViewContext,
  kinds: readonly DailySchedule['kind'][] = ['channel'],
): Promise<DailySchedule> {
  const schedule = await context.store.schedules.get(scheduleId);
  const { platform, workspaceId } = context.channelRef;
  if (
    !schedule ||
    !kinds.includes(schedule.kind) ||
    schedule.channelRef.platform !== platform ||
    schedule.channelRef.workspaceId !== workspaceId
  )
    throw new UserError(
      // Discord delivers the reply to a mention as a direct message, which belongs to no server.
      context.channelRef.isDirect
        ? 'I can check your permissions only in the channel, so use `/setup schedules` there.'
        : 'That daily question schedule no longer exists. Use `/setup` to create one.',
    );

  return schedule;
}

/**
 * Loads the schedule of the named or current channel.
 * @throws UserError if there is none or it is stopped.
 */
export async function requireScheduleForChannel(
  channelArg: string | undefined,
  context: DailyViewContext,
): Promise<DailySchedule> {
  const channelRef = resolveNamedOrCurrentChannel(channelArg, context);

  const schedule = channelRef.isDirect
    ? await context.store.schedules.findByOwner(context.learner.id, 'personal')
    : await context.store.schedules.findByChannel(channelRef);
  if (!schedule || isStopped(schedule))
    throw new UserError('No daily question is scheduled here. Use `/setup` to set one up.');
  return schedule;
}
