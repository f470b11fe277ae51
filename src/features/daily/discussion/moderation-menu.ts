/** Shows a moderator a channel's discussions and authors, since the platform's own tools see only the answers in a thread. */

import { formatCountWithNoun, truncateAtWord } from '@quorum/util';
import { chunk, differenceBy } from 'es-toolkit';
import { disambiguateNames } from '../../../chat/display-names.ts';
import { buttons, type MessageBlock, type SelectOption, text } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { SAY_IT_LABEL } from '../../practice/index.ts';
import { dailyActions } from '../actions.ts';
import type { DailyContext } from '../services.ts';
import type { DailySchedule } from '../store/schedules.ts';
import { loadDiscussion } from './discussion.ts';
import { MENU_LIMITS, toMemberOption } from './present.ts';

/** Lists whom a channel's moderators have stopped, and the other `authors` whose answers they have seen there. */
export async function listModeratedMembers({ id, channelRef }: DailySchedule, { store }: DailyContext) {
  const stopped = await store.sharingStops.list(channelRef);
  const all = await store.discussions.listAuthors(id, getWorkspaceScope(channelRef));
  const authors = differenceBy(all, stopped, ({ learner }) => learner);
  const everyone = [...stopped, ...authors];
  return { stopped: disambiguateNames(stopped, everyone), authors: disambiguateNames(authors, everyone) };
}

async function listDiscussionOptions(scheduleId: number, context: DailyContext): Promise<SelectOption[]> {
  const options = [];
  for (const { postId, answerCount } of await context.store.discussions.listLatest(
    scheduleId,
    MENU_LIMITS.options,
  )) {
    const discussion = await loadDiscussion(postId, context);
    if (discussion)
      options.push({
        value: `post:${postId}`,
        label: truncateAtWord(discussion.title, MENU_LIMITS.length),
        description: formatCountWithNoun(answerCount, 'answer'),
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
  context: DailyContext,
  page = 0,
): Promise<MessageBlock[]> {
  const args = { scheduleId: schedule.id };
  const discussions = await listDiscussionOptions(schedule.id, context);
  const members = await listModeratedMembers(schedule, context);
  const authors = chunk(members.authors.map(toMemberOption), MENU_LIMITS.options);
  const stopped = chunk(members.stopped.map(toMemberOption), MENU_LIMITS.options);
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
