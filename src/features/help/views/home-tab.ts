import { createCommandButton, createSubcommandButton } from '../../../bot/command-buttons.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import { buttons, footnote, heading, type Reply, reply, text } from '../../../chat/index.ts';
import { buildTodaysPostBlocks } from '../../daily/index.ts';
import { describeStanding } from '../../leaderboard/index.ts';
import type { HelpViewContext } from '../services.ts';

/** Builds Slack's Home tab. It belongs to no channel, so its buttons answer in a direct message. */
export async function buildHomeTab(context: HelpViewContext): Promise<Reply> {
  const [post, standing] = await Promise.all([buildTodaysPostBlocks(context), describeStanding(context)]);
  return reply(
    heading('Today'),
    text(standing),
    ...post,
    heading('Practice'),
    buttons(
      ...(post.length === 0 ? [createSubcommandButton('/daily now', 'Today’s question')] : []),
      createCommandButton('/simulate', 'Simulate'),
      { action: crossFeatureActions.mock.solo.id(), label: 'Start an interview' },
      createCommandButton('/leaderboard', 'Leaderboard'),
      { action: crossFeatureActions.learn.home.id(), label: 'Course' },
    ),
    footnote(
      'I answer in the Messages tab. For a team interview, use `/mock start` in your group’s channel.',
    ),
  );
}
