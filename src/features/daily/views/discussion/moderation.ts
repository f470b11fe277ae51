/**
 * Shows a moderator a channel's discussions and authors, since the platform's own tools see only the answers in a thread,
 * and words what they have done.
 */

import { escapeMarkdown, formatCountWithNoun, truncateAtWord } from '@quorum/util';
import { chunk, differenceBy } from 'es-toolkit';
import { type ActionInteraction, UserError } from '../../../../bot/command.ts';
import { SELECT_MENU_LIMITS } from '../../../../bot/paged-menu.ts';
import { disambiguateNames } from '../../../../chat/display-names.ts';
import {
  buttons,
  type ChannelRef,
  formatChannelTag,
  type MessageBlock,
  privateReply,
  type Reply,
  type SelectOption,
  text,
} from '../../../../chat/index.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import { SAY_IT_LABEL } from '../../../practice/index.ts';
import { dailyActions, type SharingArgs } from '../../actions.ts';
import type { DailyPost } from '../../rules/post.ts';
import type { DailySchedule } from '../../rules/schedule.ts';
import type { DailyViewContext } from '../../services.ts';
import { requireScheduleById } from '../setup/find-schedule.ts';
import { loadDiscussion } from './access.ts';
import { toMemberOption } from './answers.ts';

/** The posts of a team's own question have a schedule of their own. */
export const requireModeratedSchedule = (id: number, context: DailyViewContext): Promise<DailySchedule> =>
  requireScheduleById(id, context, ['channel', 'team']);

/** Lists whom a channel's moderators have stopped, and the other `authors` whose answers they have seen there. */
async function listModeratedMembers({ channelRef }: DailySchedule, { store }: DailyViewContext) {
  const stopped = await store.sharingStops.list(channelRef);
  const all = await store.discussions.listAuthors(
    await store.schedules.listIdsInChannel(channelRef),
    getWorkspaceScope(channelRef),
  );
  const authors = differenceBy(all, stopped, ({ learner }) => learner);
  const everyone = [...stopped, ...authors];
  return { stopped: disambiguateNames(stopped, everyone), authors: disambiguateNames(authors, everyone) };
}

async function listDiscussionOptions(
  { channelRef }: DailySchedule,
  context: DailyViewContext,
): Promise<SelectOption[]> {
  const { schedules, discussions } = context.store;
  const latest = await discussions.listLatest(
    await schedules.listIdsInChannel(channelRef),
    SELECT_MENU_LIMITS.options,
  );
  const options = [];
  for (const { postId, answerCount } of latest) {
    const discussion = await loadDiscussion(postId, context);
    if (discussion)
      options.push({
        value: `post:${postId}`,
        label: truncateAtWord(discussion.title, SELECT_MENU_LIMITS.label),
        description: `${formatCountWithNoun(answerCount, 'answer')}${discussion.question ? '' : `, posted on ${discussion.post.day}`}`,
      });
  }
  return options;
}

const buildMenu = (
  action: string,
  placeholder: string,
  options: readonly SelectOption[] = [],
): MessageBlock[] =>
  options.length > 0 ? [{ kind: 'select', role: 'compact-menu', action, placeholder, options }] : [];

/** @param page The page of members, counting from 0. */
export async function buildModerationMenu(
  schedule: DailySchedule,
  context: DailyViewContext,
  page = 0,
): Promise<MessageBlock[]> {
  const args = { scheduleId: schedule.id };
  const discussions = await listDiscussionOptions(schedule, context);
  const members = await listModeratedMembers(schedule, context);
  const authors = chunk(members.authors.map(toMemberOption), SELECT_MENU_LIMITS.options);
  const stopped = chunk(members.stopped.map(toMemberOption), SELECT_MENU_LIMITS.options);
  return [
    text(
      discussions.length > 0
        ? 'You can read and remove shared answers, or stop a member from sharing. Only its author can read one that wasn’t shared.'
        : `No answers are shared here. Members write one with **${SAY_IT_LABEL}**, after they play.`,
    ),
    ...buildMenu(dailyActions.moderate.id(args), 'Choose a question', discussions),
    ...buildMenu(dailyActions['stop-sharing'].id(args), 'Stop a member from sharing', authors[page]),
    ...buildMenu(dailyActions['allow-sharing'].id(args), 'Allow a member to share again', stopped[page]),
    ...(authors[page + 1] || stopped[page + 1]
      ? [buttons({ action: dailyActions.moderate.id({ ...args, page: page + 1 }), label: 'More members' })]
      : []),
  ];
}

/** @throws UserError unless the menu could list the member, so that a forged ID reveals nobody's name. */
export async function requireMember(
  { args, selectedValues }: ActionInteraction<SharingArgs>,
  context: DailyViewContext,
) {
  const schedule = await requireModeratedSchedule(args.scheduleId, context);
  const learner = args.learner ?? Number(selectedValues[0]);
  const { stopped, authors } = await listModeratedMembers(schedule, context);
  const member = [...stopped, ...authors].find((one) => one.learner === learner);
  if (!member) throw new UserError('That member has no shared answer here, and isn’t stopped from sharing.');
  const { id: scheduleId, channelRef } = schedule;
  const tag = formatChannelTag(channelRef.channel);
  return { scheduleId, channelRef, learner, name: escapeMarkdown(member.name), tag };
}

type ModeratedMember = Awaited<ReturnType<typeof requireMember>>;

export const buildRemovalNotice = (answer: string, channelRef: ChannelRef): MessageBlock =>
  text(
    `An organizer removed your answer from ${formatChannelTag(channelRef.channel)}, so only you can read it: “${escapeMarkdown(answer)}”`,
  );

export const buildRemovedBlocks = (
  post: DailyPost,
  learner: number,
  warning: readonly MessageBlock[],
): MessageBlock[] => [
  text('That answer was removed, and its author can’t share it again.'),
  ...warning,
  buttons({
    action: dailyActions['stop-sharing'].id({ scheduleId: post.schedule, learner }),
    label: 'Stop its author from sharing',
  }),
];

export const buildStoppedNotice = ({ tag }: ModeratedMember): MessageBlock =>
  text(
    `A moderator has stopped you from sharing in ${tag}. You can still play, and write answers for yourself.`,
  );

export const buildStoppedReply = ({ scheduleId, learner, name, tag }: ModeratedMember): Reply =>
  privateReply(
    text(
      `**${name}** can no longer share in ${tag}. Their answers to closed questions stay until you remove them. To undo this later, use \`/progress group\` and press **Read answers**.`,
    ),
    buttons({
      action: dailyActions['allow-sharing'].id({ scheduleId, learner }),
      label: 'Allow sharing again',
    }),
  );
