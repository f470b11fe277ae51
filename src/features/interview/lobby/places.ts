/** What a lobby can do in each kind of conversation. */

import type { ChannelRef } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';

/** Whether the bot can post there by itself, as a booked card needs. */
export const canBookIn = ({ platform, isBotAbsent }: ChannelRef): boolean =>
  !isBotAbsent && !PLATFORM_TRAITS[platform].isSingleUser;

export const isSharedPlace = (channelRef: ChannelRef): boolean =>
  !channelRef.isDirect && canBookIn(channelRef);
