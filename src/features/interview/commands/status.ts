/** `/mock status`, for any kind of round and any role in it. */

import { escapeMarkdown } from '@quorum/util';
import { compact, sortBy } from 'es-toolkit';
import { canReadChannel } from '../../../bot/access.ts';
import { UserError } from '../../../bot/command.ts';
import { buildBrowserBlocks } from '../../../bot/links.ts';
import {
  appendBlocks,
  formatTimeTag,
  markChatOnly,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { isSameConversation } from '../card/thread.ts';
import { offerFocusReminder } from '../flows/focus-sharing.ts';
import { offerTeamControls } from '../flows/team-status.ts';
import { showOwnCard } from '../lobby/open.ts';
import { getCardAudience } from '../rules/card-posts.ts';
import { isInterviewOver, isTeamInterview } from '../rules/design.ts';
import { formatPrompt } from '../rules/design-transitions.ts';
import { isSharedPlace } from '../rules/lobby.ts';
import { isLobbyOpen } from '../rules/lobby-rules.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import {
  isDesign,
  isPartOver,
  listInterviewers,
  type RoundPart,
  requireInterviewProblem,
} from '../store/rounds.ts';
import { showRoundStatus } from '../views/behavioral.ts';
import { buildInterviewEndBlocks, buildInterviewStatusBlocks } from '../views/design.ts';

/**
 * Returns the running round that `/mock status` and `/mock end` refer to, whatever the requester's role in it. Of several,
 * that is the one in this conversation, or else the one that started last.
 *
 * @param prefersOwn Puts a round in which they are the candidate before a later one.
 */
async function findCurrentPart(
  context: InterviewContext,
  prefersOwn: boolean,
): Promise<RoundPart | undefined> {
  const { store, learner, channelRef, now } = context;
  const parts: RoundPart[] = compact([await store.interviews.findActive(learner.id)]);
  parts.push(...(await store.interviews.listJoined(learner.id)));
  for (const round of await store.behavioralRounds.listActive())
    if ([round.learner, ...(await listInterviewers(round, context))].includes(learner.id)) parts.push(round);
  const running = parts.filter((part) => !isPartOver(part, now()));
  const ranked = sortBy(running, [
    (part) => Number(!isSameConversation(part.channelRef, channelRef)),
    (part) => Number(prefersOwn && part.learner !== learner.id),
    (part) => -part.at,
  ]);
  for (const part of ranked)
    if (part.learner === learner.id || (await canReadChannel(getCardAudience(part.channelRef), context)))
      return part;
  return undefined;
}

const createNoInterviewError = (): UserError =>
  new UserError(
    'You don’t have an interview in progress. Use `/mock start` to start one or `/mock history` to see past interviews.',
  );

/** @throws UserError if `findCurrentPart` finds none. */
export async function requirePartToEnd(context: InterviewContext): Promise<RoundPart> {
  const part = await findCurrentPart(context, true);
  if (!part) throw createNoInterviewError();
  return part;
}

/** Shows the requester's running round, or else their card that starts next. */
export async function offerStatus(context: InterviewContext): Promise<Reply> {
  const { store, learner, now } = context;
  const part = await findCurrentPart(context, false);
  if (part) return offerRoundControls(part, context);
  const cards = (await store.lobbies.listOpen(learner.id)).filter((lobby) => isLobbyOpen(lobby, now()));
  for (const lobby of sortBy(cards, [
    ({ startsAt }) => startsAt ?? Number.POSITIVE_INFINITY,
    ({ id }) => -id,
  ]))
    if (!isSharedPlace(lobby.channelRef) || (await canReadChannel(lobby.channelRef, context)))
      return showOwnCard(lobby, context);
  throw createNoInterviewError();
}

/**
 * Shows where any kind of round stands, with the controls of the requester's role. `/mock status` also repeats the
 * candidate's reminder. More is pressed often, so it does that only while there is someone to share the focus with.
 */
export async function offerRoundControls(part: RoundPart, context: InterviewContext): Promise<Reply> {
  const status = isDesign(part)
    ? await offerInterviewControls(part, context)
    : showRoundStatus(part, context);
  const isPress = context.chatEvent.kind === 'press';
  return appendBlocks(status, await offerFocusReminder(part, context, { isOnlyToShare: isPress }));
}

export async function offerInterviewControls(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<Reply> {
  if (isTeamInterview(record.state)) return privateReply(...(await offerTeamControls(record, context)));
  if (isInterviewOver(record.state))
    return privateReply(text('This interview is over.'), ...buildInterviewEndBlocks(record.id));
  const problem = requireInterviewProblem(record);
  return privateReply(
    markChatOnly(
      text(`Your *${escapeMarkdown(problem.title)}* interview started ${formatTimeTag(record.at)}.`),
    ),
    ...(record.state.interviewer.kind === 'quorum'
      ? [markChatOnly(text(formatPrompt(record.state, problem)))]
      : []),
    ...buildInterviewStatusBlocks(record, problem, context.now(), { showsAll: true }),
    ...buildBrowserBlocks(`interviews/${record.id}`, context),
  );
}
