/** Every change to a lobby is decided, saved and shown under its lock, so that replies can't overtake each other. */

import { UserError } from '../../../bot/command.ts';
import { EMPTY_REPLY, type Reply, reply, text } from '../../../chat/index.ts';
import { isGeneralProblem } from '../../../content/problems/index.ts';
import { runExclusively, syncCard } from '../card/live-card.ts';
import { isSameConversation } from '../card/thread.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { Lobby, LobbyChange, RoundSetup } from '../store/lobbies.ts';
import { loadLobby } from './access.ts';
import { buildLobbyCard, canBookIn, countSeats, createLobbyCardSource, LOBBY_SECTION } from './card.ts';
import { deliverNotices } from './deliver.ts';
import { announce, seatInterviewer, unseatInterviewers } from './lifecycle.ts';

export const lockLobby = <T>(id: number, services: InterviewServices, work: () => Promise<T>): Promise<T> =>
  runExclusively(`lobby-${id}`, services, work);

/** @throws UserError if the lobby has closed, or another request has started it. */
export const lockOpenLobby = <T>(
  id: number,
  context: InterviewContext,
  work: (lobby: Lobby) => Promise<T>,
): Promise<T> =>
  lockLobby(id, context, async () => {
    const lobby = await loadLobby(id, context);
    if (lobby.stage === 'started' && lobby.startEvent !== context.eventKey)
      throw new UserError('This interview has already started. You can follow it in its thread.');
    return work(lobby);
  });

export const getPressedMessageId = ({ chatEvent }: InterviewContext): string | undefined =>
  'message' in chatEvent && !chatEvent.private ? chatEvent.message : undefined;

/** A card that was sent as a reply has no known message until someone presses it. */
export async function adoptPressedCard(
  { id, channelRef, cardPosts }: Lobby,
  context: InterviewContext,
): Promise<void> {
  const messageId = getPressedMessageId(context);
  const outbox = context.outbox(channelRef.platform);
  if (cardPosts || !messageId || !outbox || !canBookIn(channelRef)) return;
  if (!isSameConversation(channelRef, context.channelRef) || (await outbox.checkCanPost(channelRef))) return;
  const live = {
    channelRef,
    messageId,
    section: LOBBY_SECTION,
    summary: [],
    hasOpening: false,
    isReply: true,
  };
  await context.store.lobbies.update(id, { cardPosts: { live } });
}

/** Saves a change, and updates the card. The reply carries the card only if the bot can't do that by itself. */
export const changeLobby = (
  id: number,
  decide: (lobby: Lobby) => Promise<LobbyChange> | LobbyChange,
  context: InterviewContext,
): Promise<Reply> =>
  lockOpenLobby(id, context, async (before) => {
    const { lobbies } = context.store;
    await lobbies.update(id, { ...(await decide(before)), activeAt: context.now() });
    await adoptPressedCard(before, context);
    const unposted = await syncCard(createLobbyCardSource(id, context), context);
    // The next tick sends whatever fails now.
    await deliverNotices(id, context).catch(() => undefined);
    const lobby = await lobbies.get(id);
    if (!lobby || (lobby.cardPosts && unposted.length === 0)) return EMPTY_REPLY;
    return lobby.stage === 'closed'
      ? reply(text('This card has closed.'))
      : reply(...(await buildLobbyCard(lobby, context)));
  });

/** Changes what the candidate has chosen, from the card or from a form. `undefined` clears a field. */
export const changeLobbySetup = (
  id: number,
  decide: (lobby: Lobby) => Promise<Partial<RoundSetup>>,
  context: InterviewContext,
): Promise<Reply> =>
  changeLobby(
    id,
    async (lobby) => {
      const setup = { ...lobby.setup, ...(await decide(lobby)) };
      const extra = lobby.interviewers.slice(countSeats(setup.round));
      if (setup.round === 'behavioral' && extra.length > 0)
        return { setup, ...unseatInterviewers(lobby, extra, 'unseated') };
      const mayHavePrepared = lobby.startsAt !== null && lobby.interviewers.length > 0;
      const isNew = (['round', 'problem', 'question'] as const).some(
        (key) => setup[key] !== lobby.setup[key],
      );
      return { setup, ...(mayHavePrepared && isNew && announce(lobby, 'changed')) };
    },
    context,
  );

/** Whether a seat would show the requester the answers to their own running interview. */
export const isInterviewedOn = async (
  { round, problem }: RoundSetup,
  { store, learner }: InterviewContext,
): Promise<boolean> =>
  round !== 'behavioral' &&
  !isGeneralProblem(problem) &&
  (await store.interviews.findActive(learner.id))?.state.problem === problem;

/** Joining twice changes nothing, but it is news when someone who was only named joins. */
export const joinLobby = (id: number, context: InterviewContext): Promise<Reply> =>
  changeLobby(
    id,
    async (lobby) => {
      const { store, learner, now } = context;
      if (lobby.interviewers.includes(learner.id)) {
        if (await store.lobbies.hasJoined(id, learner.id)) return {};
      } else if (lobby.interviewers.length >= countSeats(lobby.setup.round))
        throw new UserError('This interview is full. You can watch in its thread once it starts.');
      if (await isInterviewedOn(lobby.setup, context))
        throw new UserError(
          'You are being interviewed on this problem. Finish that interview before you join.',
        );
      return seatInterviewer(lobby, learner.id, now());
    },
    context,
  );
