import * as z from 'zod';
import { adminsOnlyPolicy } from '../../../../bot/access.ts';
import { defineSubcommand, UserError } from '../../../../bot/command.ts';
import { createSubcommandButton } from '../../../../bot/command-buttons.ts';
import { HOME_CHANNEL_TOPIC } from '../../../../bot/publishing.ts';
import { buttons, formatChannelTag, privateReply, type Reply, text } from '../../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import type { AccountContext, AccountServices } from '../../services.ts';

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
    return describeHomeChannel(context);
  },
});

const findPostingProblem = (
  channel: string,
  { messenger, channelRef: { platform, workspaceId } }: AccountContext,
) =>
  messenger(platform)
    ?.checkCanPost({ platform, workspaceId, channel })
    .catch(() => undefined);

async function describeHomeChannel(context: AccountContext): Promise<Reply> {
  const { store, channelRef } = context;
  await store.workspaces.loadHomeChannels(channelRef);
  const home = store.workspaces.getCachedHomeChannel(channelRef);
  const changeButton = buttons(createSubcommandButton('/settings home', 'Change'));
  if (home === undefined)
    return privateReply(
      text('There is no home channel, so I reply publicly in every channel.'),
      changeButton,
    );
  const problem = await findPostingProblem(home, context);
  return privateReply(
    text(
      `My home channel is ${formatChannelTag(home)}. Outside it and its threads, my replies are private and have a Share button. Interviews and scheduled posts stay public wherever they are started.`,
    ),
    ...(problem === undefined ? [] : [text(`**I can’t reach it.** ${problem}`)]),
    changeButton,
  );
}
