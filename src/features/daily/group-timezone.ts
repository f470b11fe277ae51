import type { ChannelRef } from '../../chat/index.ts';
import type { ScheduleRepository } from './store/schedules.ts';

/** Returns the IANA time zone of this channel's daily post, or else of the workspace's first, if there is one. */
export async function findGroupTimezone(
  { platform, workspaceId, channel }: ChannelRef,
  store: { readonly schedules: ScheduleRepository },
): Promise<string | undefined> {
  const schedules = await store.schedules.listByWorkspace(platform, workspaceId);
  return (schedules.find(({ channelRef }) => channelRef.channel === channel) ?? schedules[0])?.timezone;
}
