/** `/settings home`, with which an admin chooses where the bot replies publicly. */

import * as z from 'zod';
import { adminsOnlyPolicy } from '../../../../bot/access.ts';
import { defineSubcommand, UserError } from '../../../../bot/command.ts';
import { HOME_CHANNEL_TOPIC } from '../../../../bot/publishing.ts';
import { PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import type { AccountServices } from '../../services.ts';
import { buildHomeChannelReply, findPostingProblem } from '../../views/settings.ts';

const input = z
  .object({
    channel: z
      .enum(['here', 'off'])
      .optional()
      .describe('Use this channel, or have no home channel (default: show the setting)'),
  })
  .meta({ title: 'Home channel' });

export const homeChannelSubcommand = defineSubcommand<AccountServices, typeof input>({
  summary: 'Choose the one channel where I reply publicly',
  private: true,
  policy: adminsOnlyPolicy,
  input,
  async run({ channel }, context) {
    const { store, cluster, channelRef } = context;
    if (!PLATFORM_TRAITS[channelRef.platform].isBotGuest || channelRef.isDirect || channelRef.isBotAbsent)
      throw new UserError('Run this command in a Discord server or Slack channel that I have been added to.');
    if (channel !== undefined) {
      const home = channel === 'here' ? channelRef.channel : undefined;
      const problem = home && (await findPostingProblem(home, context));
      if (problem) throw new UserError(`This can’t be my home channel. ${problem}`);
      await store.workspaces.setHomeChannel(channelRef, home);
      await cluster?.publish(HOME_CHANNEL_TOPIC, null);
    }
    return buildHomeChannelReply(context);
  },
});
