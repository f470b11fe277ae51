/** The one explanation of what a member does here. `/help`, the welcome and **How it works** all show it. */

import { compact } from 'es-toolkit';
import { createCommandButton } from '../../../bot/command-buttons.ts';
import {
  createInterviewEachOtherButton,
  createStartInterviewButton,
  crossFeatureActions,
  PAIR_ME_BUTTON,
  TODAYS_QUESTION_BUTTON,
} from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  type ChatEvent,
  formatChannelTag,
  formatTimeTag,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { SET_UP_BUTTON } from '../../daily/index.ts';
import { listUnitsAhead, type Season } from '../../season/index.ts';
import { helpActions } from '../actions.ts';
import type { HelpViewContext } from '../services.ts';

type Context = Pick<ChatEvent, 'user' | 'channelRef'> & Pick<HelpViewContext, 'store' | 'now'>;

const MAIN_USES = [
  'I’m a bot that helps you prepare for system design interviews.',
  '- `/daily` asks today’s question.',
  '- `/simulate` shows a protocol under failure, on a timeline.',
  '- `/mock start` begins an interview, with me or with your team.',
  '- `/leaderboard` shows who leads this week and this season.',
].join('\n');

const LEADERBOARD_BUTTON = createCommandButton('/leaderboard', 'Leaderboard');

/** Explains the group's routine, or the four main uses if it has no season or has stopped it. */
export async function buildRoutine(context: Context): Promise<MessageBlock[]> {
  const { season } = await context.store.seasons.getGroup(getWorkspaceScope(context.channelRef));
  const { markdown, offers } = await (season && !season.isStopped
    ? describeSeason(season, context)
    : describeMainUses(context));
  return [
    text(markdown),
    buttons(TODAYS_QUESTION_BUTTON, ...offers, { action: helpActions.all.id(), label: 'All commands' }),
  ];
}

interface Explanation {
  readonly markdown: string;
  readonly offers: readonly Button[];
}

async function describeSeason(season: Season, { store, channelRef, now }: Context): Promise<Explanation> {
  const { channel } = season.channelRef;
  const place = channel === channelRef.channel ? '' : ` in ${formatChannelTag(channel)}`;
  const nextDueAt = (await store.schedules.get(season.schedule))?.nextDueAt;
  const next = nextDueAt === undefined ? '' : ` The next one comes ${formatTimeTag(nextDueAt)}.`;
  const problemId = listUnitsAhead(season, now())[0]?.unit.secondProblem;
  return {
    markdown: [
      'I’m a bot that helps you prepare for system design interviews. Here’s your group’s routine:',
      `1. **Play the day’s question**${place}, in private.${next}`,
      '2. **Explain it in two sentences,** and compare with the others.',
      '3. **Hold the week’s interview** with another member.',
      '4. **Check the board.** Questions and interviews earn points.',
    ].join('\n'),
    offers: compact([
      // A card in a direct message would reach nobody.
      !channelRef.isDirect && !channelRef.isBotAbsent && createInterviewEachOtherButton(problemId),
      PAIR_ME_BUTTON,
      LEADERBOARD_BUTTON,
    ]),
  };
}

async function describeMainUses({ store, channelRef, user }: Context): Promise<Explanation> {
  const { platform, workspaceId, isDirect, isBotAbsent } = channelRef;
  const isInGroup = !isDirect && !isBotAbsent;
  const needsSetup =
    isInGroup &&
    user.isManager &&
    (await store.schedules.listByWorkspace(platform, workspaceId)).length === 0;
  return {
    markdown: needsSetup ? `${MAIN_USES}\n\n**Set up** schedules your group’s daily question.` : MAIN_USES,
    offers: compact([
      createCommandButton('/simulate', 'Simulate'),
      {
        ...createStartInterviewButton(crossFeatureActions.mock.solo.id(), 'Interview', channelRef),
        style: undefined,
      },
      needsSetup ? SET_UP_BUTTON : isInGroup && LEADERBOARD_BUTTON,
    ]),
  };
}
