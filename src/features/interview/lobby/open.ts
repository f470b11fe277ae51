/** The ways into a lobby: `/mock start`, the buttons that stand for it, Interview each other and Swap roles. */

import { joinWithAnd } from '@quorum/util';
import { partition } from 'es-toolkit';
import { assertBotCanJoin, buildThreadWarning } from '../../../bot/access.ts';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import {
  type ChannelRef,
  EMPTY_REPLY,
  footnote,
  formatChannelTag,
  markChatOnly,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { getUnitRound, listUnits } from '../../../content/syllabus.ts';
import { getWorkspaceScope, type Learner } from '../../../infra/db/index.ts';
import type { InterviewIdArgs } from '../actions.ts';
import { runExclusively } from '../card/live-card.ts';
import { assertCanShowSetup } from '../card/publishing.ts';
import { assertThreadIsFree, isSameConversation } from '../card/thread.ts';
import { drawNextTurn, drawProblem } from '../flows/choose-problem.ts';
import { addReminder } from '../flows/focus-sharing.ts';
import { offerRunningInterview } from '../flows/start-design.ts';
import { getTargetLevel } from '../rules/agenda.ts';
import type { Lobby, RoundSetup } from '../rules/lobby.ts';
import { canBookIn, isSharedPlace } from '../rules/lobby.ts';
import { findPartner, reopenLobby } from '../rules/lobby-pairs.ts';
import { isLobbyOpen, LOBBY_RETENTION_MS, listPeople, needsProblem } from '../rules/lobby-rules.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewContext } from '../services.ts';
import { getRoundKey, listInterviewers, loadFinishedInterview } from '../store/rounds.ts';
import { buildLobbyCard, countSeats, loadPeople } from '../views/lobby-card.ts';
import { buildMentionBlocks, formatBoldName } from '../views/names.ts';
import { offerPairing } from '../views/pairs.ts';
import { finishTurnIfOver } from './advance.ts';
import { isInterviewedOn, joinLobby, loadLobby, lockLobby, publishLobbyChanges } from './change.ts';
import { parseStartOptions, resolveNamedPeople, type StartOptions } from './options.ts';
import { assertCanHostInterview, createCannotPostError } from './post-card.ts';
import { beginRound } from './start.ts';

const TURN_TAKEN_TEXT = 'The next turn already has a candidate. Use its card to take part.';

/**
 * Opens a lobby, unless there is nobody to wait for and no problem to choose. Then the round begins at once.
 *
 * @param options.usesWaitingRoom Always opens a lobby, because its link may go to someone who has yet to sign up.
 */
export async function requestRound(
  options: StartOptions & Pick<RoundSetup, 'usesWaitingRoom'>,
  context: InterviewContext,
): Promise<Reply> {
  const { people, ...choices } = await parseStartOptions(options, context);
  const interviewers = await resolveNamedPeople(people, countSeats(choices.round), context);
  if (choices.level)
    await context.store.learners.updatePreferences(
      context.learner.id,
      interviewPreferences.change({ interviewLevel: choices.level }),
    );
  const isDecided = (choices.problem !== undefined && !choices.isUndecided) || choices.round === 'behavioral';
  if (isDecided && !options.usesWaitingRoom && interviewers.length === 0 && !(await canOthersJoin(context))) {
    await assertCanHostInterview(context);
    const response = await beginRound(await completeSetup(choices, context.learner, context), [], context);
    return response.thread ? addReminder(response, context) : response;
  }
  return openLobby({ ...choices, usesWaitingRoom: options.usesWaitingRoom }, context, { interviewers });
}

/** Where the bot is a guest, it knows only the members who have used it, so it assumes that there are others. */
const canOthersJoin = async ({ channelRef, messenger }: InterviewContext): Promise<boolean> =>
  isSharedPlace(channelRef) &&
  (PLATFORM_TRAITS[channelRef.platform].isBotGuest ??
    (await messenger(channelRef.platform)?.hasSeveralMembers?.()) ??
    false);

export async function completeSetup(
  choices: Partial<RoundSetup>,
  candidate: Learner,
  context: InterviewContext,
  preferredId?: string,
): Promise<RoundSetup> {
  const { round = 'design', level = getTargetLevel(candidate) } = choices;
  if (choices.problem !== undefined) return { ...choices, round, level, problem: choices.problem };
  const scope = getWorkspaceScope(context.channelRef);
  const drawn = await drawProblem(candidate.id, level, context, { preferredId, scope });
  return { ...choices, ...drawn, round, level };
}

/**
 * Opens a lobby, by default for the requester, and posts its card. Where the bot can't post, the reply is the card.
 *
 * @throws UserError if nobody else could see that reply, the thread is in use, or another request has opened the lobby with this `dedupeKey`.
 */
export async function openLobby(
  choices: Partial<RoundSetup>,
  context: InterviewContext,
  {
    candidate = context.learner,
    interviewers = [],
    dedupeKey = context.eventKey,
    preferredId,
  }: Partial<Pick<Lobby, 'interviewers' | 'dedupeKey'> & { candidate: Learner; preferredId: string }> = {},
): Promise<Reply> {
  const { store, learner, channelRef, eventKey, now } = context;
  assertBotCanJoin(channelRef);
  await assertThreadIsFree(candidate.id, context);
  await assertCanShowSetup(choices, channelRef, context);
  if (
    choices.round !== 'behavioral' &&
    !choices.isMutual &&
    candidate.id === learner.id &&
    (await store.interviews.findActive(learner.id)) &&
    // A request that is repeated after a crash may find the interview that was started from its own card.
    !(await store.lobbies.listUnfinished(learner.id)).some(({ openEvent }) => openEvent === eventKey)
  )
    return offerRunningInterview(context);
  const setup = await completeSetup(choices, candidate, context, preferredId);
  const invited = [candidate.id, ...interviewers].filter((id) => id !== learner.id);
  const messenger = canBookIn(channelRef) ? context.messenger(channelRef.platform) : undefined;
  const lobby = await store.lobbies.open(
    {
      learner: candidate.id,
      channelRef,
      setup,
      interviewers,
      dedupeKey,
      openEvent: eventKey,
      card: messenger ? {} : null,
      at: now(),
    },
    invited,
  );
  if (lobby.openEvent !== eventKey) throw new UserError(TURN_TAKEN_TEXT);
  const { card } = await lockLobby(lobby.id, context, async () => {
    // A crash during the post leaves the card waiting for a retry, and any update makes it due at once.
    if (context.chatEvent.crashedAttemptCount) await context.store.lobbies.update(lobby.id, {});
    // The next tick repeats a post that failed, so asking the member to try again would give them two cards.
    await publishLobbyChanges(lobby.id, context);
    return loadLobby(lobby.id, context);
  });
  const people = await loadPeople(lobby, context, invited);
  if (!card) {
    const reason = await messenger?.checkCanPost(channelRef).catch(() => undefined);
    if (messenger && PLATFORM_TRAITS[channelRef.platform].needsAccessToReply) {
      await store.lobbies.delete(lobby.id);
      throw createCannotPostError(reason);
    }
    return reply(
      ...(await buildMentionBlocks(people, channelRef, context)),
      ...(await buildLobbyCard(lobby, context)),
      ...(reason ? [text(`⚠ **I can’t book a time here, or say when someone joins.** ${reason}`)] : []),
    );
  }
  if (!card.message)
    return privateReply(text('I haven’t posted your card yet, but I’ll try again in a minute.'));
  if (channelRef.isDirect) return EMPTY_REPLY;
  if (setup.isMutual && !(await store.lobbies.hasPartnerRequest(lobby.id)))
    return privateReply(
      text(
        'I’ve posted your card, but had nobody to ask. I ask only members who played in the last week, and each only once a week. Anyone who sees the card can still join.',
      ),
      ...(await offerPairing(context)),
      ...(await buildThreadWarning(channelRef, context, listPeople(lobby))),
    );
  const receipt =
    people.length > 0
      ? `invited ${joinWithAnd(people.map(formatBoldName))}`
      : 'I’ll tell you when someone joins';
  return privateReply(
    markChatOnly(footnote(`I’ve posted your card, and ${receipt}.`)),
    ...(await buildThreadWarning(channelRef, context, listPeople(lobby))),
  );
}

/**
 * Pairs the requester with the member who has waited longest in this channel, or else opens a card.
 *
 * @param preferredId The unit's interview problem.
 * @param round A unit's card supplies it, because it names no problem that the member has seen.
 */
export async function interviewEachOther(
  preferredId: string | undefined,
  request: InterviewContext,
  round = getUnitRound(listUnits().find(({ secondProblem }) => secondProblem === preferredId)),
): Promise<Reply> {
  const context = { ...request, channelRef: await findPairingPlace(request) };
  const { store, learner, channelRef, now } = context;
  if (!isSharedPlace(channelRef)) return openLobby({ round }, context, { preferredId });
  return runExclusively(
    `pairing ${getWorkspaceScope(channelRef)} ${channelRef.channel}`,
    context,
    async () => {
      // A card that the bot didn't post can't be edited, so nobody is sent to it.
      const cards = (await store.lobbies.listOpen()).filter(
        (lobby) =>
          lobby.card && isLobbyOpen(lobby, now()) && isSameConversation(lobby.channelRef, channelRef),
      );
      const showOwn = (lobby: Lobby) =>
        showCardPrivately('You already have a card in this channel.', lobby, context);
      const paired = cards.find((lobby) =>
        lobby.setup.isMutual
          ? listPeople(lobby).includes(learner.id)
          : lobby.setup.turnCount && lobby.learner === learner.id,
      );
      if (paired) return showOwn(paired);
      const [[own], others] = partition(
        cards.filter(isWaitingForPartner),
        (lobby) => lobby.learner === learner.id,
      );
      for (const lobby of others) {
        if (await isInterviewedOn(lobby, context)) continue;
        await joinLobby(lobby.id, context, true);
        return showCardPrivately(
          'You have a partner, and I’ve told them.',
          await loadLobby(lobby.id, context),
          context,
        );
      }
      return own ? showOwn(own) : openLobby({ round, isMutual: true }, context, { preferredId });
    },
  );
}

/**
 * A press in a thread of the group's channel counts as one in the channel. A card in the thread would never meet the
 * others, and its interview would take over a discussion, or the thread of another pair.
 */
async function findPairingPlace({ channelRef, store: { schedules } }: InterviewContext): Promise<ChannelRef> {
  const { thread, isPrivateThread, ...parent } = channelRef;
  if (thread === undefined || (await schedules.findByChannel(channelRef))) return channelRef;
  return (await schedules.findByChannel(parent)) ? parent : channelRef;
}

/** Someone who has booked a time by themselves isn't waiting for anyone. */
const isWaitingForPartner = (lobby: Lobby): boolean =>
  lobby.interviewers.length === 0 &&
  !needsProblem(lobby) &&
  (lobby.setup.isMutual ?? lobby.startsAt === null);

/** The card may be days up the channel, so a copy saves the search for it. */
const showCardPrivately = async (headline: string, lobby: Lobby, context: InterviewContext): Promise<Reply> =>
  privateReply(
    text(headline),
    ...(await buildThreadWarning(lobby.channelRef, context, listPeople(lobby))),
    ...(await buildLobbyCard(lobby, context, context.learner.id)),
  );

export const showOwnCard = (lobby: Lobby, context: InterviewContext): Promise<Reply> =>
  showCardPrivately(
    `Your interview’s card is ${lobby.channelRef.isDirect ? 'in your direct messages' : `in ${formatChannelTag(lobby.channelRef.channel)}`}.`,
    lobby,
    context,
  );

/** A solo interview can be paused for days, so a partner who turns up during one can move their turn to a card of its own. */
export const takeOwnTurn = (id: number, context: InterviewContext): Promise<Reply> =>
  lockLobby(id, context, async () => {
    const { store, learner } = context;
    const lobby = await loadLobby(id, context);
    const { nextTurn, ...setup } = lobby.setup;
    if (lobby.stage !== 'started' || !nextTurn || findPartner(lobby) !== learner.id)
      throw new UserError('Only a partner whose turn is waiting behind a running interview can do that.');
    if (await store.interviews.findActive(learner.id)) return offerRunningInterview(context);
    // The press may come from the thread, which the running interview is using.
    const response = await openLobby(
      { ...nextTurn, round: setup.round },
      { ...context, channelRef: lobby.channelRef },
    );
    await store.lobbies.update(id, { setup, leaving: [learner.id] });
    await publishLobbyChanges(id, context);
    return response;
  });

/** The participant who asks becomes the candidate. If the candidate asks, the first interviewer does. */
export async function swapRoles(
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const { store, learner, channelRef, now } = context;
  const record = await loadFinishedInterview(args.interviewId, context);
  if (!isSameConversation(record.channelRef, channelRef))
    throw new UserError('Press *Swap roles* in the interview’s thread.');
  await assertThreadIsFree(undefined, context);
  const panel = await listInterviewers(record, context);
  const candidateId = learner.id === record.learner ? panel[0] : learner.id;
  const candidate = candidateId === undefined ? undefined : await store.learners.get(candidateId);
  if (!candidate)
    throw new UserError('There is nobody to swap with. Use `/mock start` for another interview.');
  const round = record.state.stories ? 'amazon' : 'design';
  const interviewers = [record.learner, ...panel.filter((id) => id !== candidate.id)].slice(
    0,
    countSeats(round),
  );
  const turn = await drawNextTurn(candidate, record.state.problem, channelRef, context);

  const { id, stage, activeAt = 0 } = (await store.lobbies.findByRound(getRoundKey(record))) ?? {};
  const isLongOver = (stage === 'ended' || stage === 'closed') && activeAt < now() - LOBBY_RETENTION_MS;
  // The interview's card has expired, or has gone on to another round.
  if (id === undefined || isLongOver) {
    const dedupeKey = `swap ${record.id} ${record.at} ${candidate.id}`;
    return openLobby({ ...turn, round }, context, { candidate, interviewers, dedupeKey });
  }
  return lockLobby(id, context, async () => {
    await finishTurnIfOver(id, context);
    const before = await store.lobbies.get(id);
    if (!before || before.stage === 'started') throw new UserError(TURN_TAKEN_TEXT);
    // The interviewers may have prepared a turn that was canceled or expired.
    const kept = before.stage !== 'ended' && before.learner === candidate.id ? before.setup : turn;
    if (!isLobbyOpen(before, now()))
      await store.lobbies.update(id, { ...reopenLobby(before, candidate.id, kept, now()), interviewers });
    await publishLobbyChanges(id, context);
    const lobby = await loadLobby(id, context);
    if (!listPeople(lobby).includes(learner.id)) throw new UserError(TURN_TAKEN_TEXT);
    if (!lobby.card) return reply(...(await buildLobbyCard(lobby, context)));
    return before.card?.prompt ? showCardPrivately('The next turn is ready.', lobby, context) : EMPTY_REPLY;
  });
}
