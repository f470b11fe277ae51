/** Every change to a lobby is decided, saved and shown under its lock, so that replies can't overtake each other. */

import { UserError } from '../../../bot/command.ts';
import { deliverDueMessages } from '../../../bot/outbox.ts';
import { EMPTY_REPLY, type Reply, reply, text } from '../../../chat/index.ts';
import { findInterviewProblem, isGeneralProblem } from '../../../content/problems/index.ts';
import { runExclusively } from '../card/live-card.ts';
import { assertCanShowSetup } from '../card/publishing.ts';
import { isSameConversation } from '../card/thread.ts';
import { drawNextTurn } from '../flows/choose-problem.ts';
import { canBookIn, type Lobby, type LobbyChange, type RoundSetup } from '../rules/lobby.ts';
import { findPartner, putFirst } from '../rules/lobby-pairs.ts';
import {
  announce,
  isLobbyOpen,
  isOpenStage,
  listPeople,
  seatInterviewer,
  unseatInterviewers,
} from '../rules/lobby-rules.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { buildLobbyCard, buildLobbySettings, countSeats, hasFreeSeat } from '../views/lobby-card.ts';
import { directNotice, publicNotice } from './direct-notices.ts';
import { partnerRequest } from './partner-request.ts';
import { lobbyCard } from './post-card.ts';
import { lobbyNews, oldPrompt, retireOldPrompt } from './thread-news.ts';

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
    if (lobby.stage === 'ended')
      throw new UserError('This interview has ended. Use `/mock start` for another.');
    if (lobby.stage === 'started' && lobby.startEvent !== context.eventKey)
      throw new UserError('This interview has already started.');
    await adoptPressedCard(lobby, context);
    await drawPartnersTurn(lobby, context);
    return work(await loadLobby(id, context));
  });

const getPressedMessageId = ({ chatEvent }: InterviewContext): string | undefined =>
  'message' in chatEvent && !chatEvent.private ? chatEvent.message : undefined;

/** Whether the pressed message is one that the bot keeps up to date, which a reply must therefore not replace. */
export const isPressOnCard = ({ card }: Lobby, context: InterviewContext): boolean =>
  context.channelRef.isDirect
    ? [card?.message, card?.prompt?.message].some(
        (one) => one && one.messageId === getPressedMessageId(context),
      )
    : !context.chatEvent.private;

/** A card that was sent as a reply has no known message until someone presses it. */
async function adoptPressedCard({ id, channelRef, card }: Lobby, context: InterviewContext): Promise<void> {
  const messageId = getPressedMessageId(context);
  const messenger = context.messenger(channelRef.platform);
  if (card || !messageId || !messenger || !canBookIn(channelRef)) return;
  if (!isSameConversation(channelRef, context.channelRef) || (await messenger.checkCanPost(channelRef)))
    return;
  await context.store.lobbies.update(id, { card: { message: { channelRef, messageId }, wasReply: true } });
}

/** Draws the second problem of a pair that has just formed, or whose problem has left the catalog. */
export async function drawPartnersTurn(lobby: Lobby, services: InterviewServices): Promise<void> {
  const { id, setup, channelRef } = lobby;
  const partnerId = findPartner(lobby);
  if (partnerId === undefined || (setup.nextTurn && findInterviewProblem(setup.nextTurn))) return;
  const partner = await services.store.learners.get(partnerId);
  const nextTurn = partner && (await drawNextTurn(partner, setup.problem, channelRef, services));
  await services.store.lobbies.update(id, { setup: { ...setup, nextTurn } });
}

/**
 * Puts the requester first if they are the second of a pair. Call it under the lock.
 *
 * @throws UserError if they have stopped being a candidate since their policy was checked.
 */
export async function takeCandidateSeat(lobby: Lobby, { store, learner }: InterviewContext): Promise<Lobby> {
  if (lobby.learner === learner.id) return lobby;
  const change = putFirst(lobby, learner.id);
  if (change.learner === undefined) throw new UserError(NOT_CANDIDATE_TEXT);
  await store.lobbies.update(lobby.id, change);
  return { ...lobby, ...change };
}

/**
 * Brings a lobby's messages up to date, and sends its notices. Call it under the lock.
 *
 * @throws Error if something failed, which doesn't hold up the other messages.
 */
export async function syncLobby(id: number, services: InterviewServices): Promise<void> {
  try {
    for (const step of [drawPartnersTurn, retireOldPrompt]) {
      const lobby = await services.store.lobbies.get(id);
      if (lobby) await step(lobby, services);
    }
  } finally {
    // News goes under the card, so a deleted one is replaced first.
    await deliverDueMessages([lobbyCard], services, id).finally(() =>
      deliverDueMessages(
        [lobbyCard, partnerRequest, oldPrompt, lobbyNews, directNotice, publicNotice],
        services,
        id,
      ),
    );
  }
}

/** Like `syncLobby`, for a request whose change is already saved. The next tick repeats whatever fails, and logs it. */
export const publishLobbyChanges = (id: number, services: InterviewServices): Promise<void> =>
  syncLobby(id, services).catch(() => undefined);

/**
 * Saves a change and shows it. The reply replaces the pressed message, so it is empty for the card, unless the bot can't
 * edit that by itself. A private copy of the card is brought up to date.
 */
export const changeLobby = (
  id: number,
  decide: (lobby: Lobby) => Promise<LobbyChange> | LobbyChange,
  context: InterviewContext,
  { showsSettings = false } = {},
): Promise<Reply> =>
  lockOpenLobby(id, context, async (before) => {
    const { store, learner, now } = context;
    await store.lobbies.update(id, { ...(await decide(before)), activeAt: now() });
    await publishLobbyChanges(id, context);
    const lobby = await store.lobbies.get(id);
    if (!lobby || (lobby.card && isPressOnCard(before, context))) return EMPTY_REPLY;
    if (lobby.card && showsSettings) return reply(...(await buildLobbySettings(lobby, learner.id, context)));
    if (lobby.card && !listPeople(lobby).includes(learner.id)) return reply(text(LEFT_TEXT));
    return reply(...(await buildLobbyCard(lobby, context, lobby.card ? learner.id : undefined)));
  });

export const LEFT_TEXT = 'You’ve left this interview, and I’ve told the others.';

/** Changes what the requester has chosen for their turn. `undefined` clears a field. */
export const changeLobbySetup = (
  id: number,
  decide: (lobby: Lobby) => Promise<Partial<RoundSetup>>,
  context: InterviewContext,
): Promise<Reply> =>
  changeLobby(
    id,
    async (open) => {
      const lobby = await takeCandidateSeat(open, context);
      const chosen = { ...lobby.setup, ...(await decide(lobby)) };
      if (chosen.question && chosen.question !== lobby.setup.question)
        await assertCanShowSetup(chosen, lobby.channelRef, context);
      const isNew = (['round', 'level', 'problem', 'question'] as const).some(
        (key) => chosen[key] !== lobby.setup[key],
      );
      // Someone who leafs through the problems notifies the interviewers only once.
      const shouldTell = isNew && lobby.interviewers.length > 0 && !chosen.isChangeAnnounced;
      const setup: RoundSetup = shouldTell ? { ...chosen, isChangeAnnounced: true } : chosen;
      const extra = lobby.interviewers.slice(countSeats(setup.round));
      const change = { ...(extra.length > 0 && unseatInterviewers(lobby, extra, 'unseated')), setup };
      return shouldTell ? announce('changed', lobby.learner, change) : change;
    },
    context,
    { showsSettings: true },
  );

/** Whether a seat would show the requester the answers to their own running interview, or to one that a partner awaits. */
export async function isInterviewedOn(
  { id, setup }: Lobby,
  { store, learner }: InterviewContext,
): Promise<boolean> {
  const { round, problem } = setup;
  if (round === 'behavioral' || isGeneralProblem(problem)) return false;
  if ((await store.interviews.findActive(learner.id))?.state.problem === problem) return true;
  return (await store.lobbies.listUnfinished(learner.id))
    .filter((other) => other.id !== id && other.interviewers.length > 0 && other.setup.round !== 'behavioral')
    .map((other) => ({ ...other, ...putFirst(other, learner.id) }))
    .some((own) => own.learner === learner.id && own.setup.problem === problem);
}

/**
 * Joining twice changes nothing, but it is news when someone who was only named joins.
 *
 * @param wantsTurn Whether the requester came through Interview each other, which makes a pair of them and the candidate.
 */
export const joinLobby = (id: number, context: InterviewContext, wantsTurn = false): Promise<Reply> =>
  changeLobby(
    id,
    async (lobby) => {
      const { store, learner, now } = context;
      if (lobby.interviewers.includes(learner.id)) {
        if (await store.lobbies.hasJoined(id, learner.id)) return {};
      } else if (!hasFreeSeat(lobby))
        throw new UserError('This interview is full. You can watch in its thread once it starts.');
      if (await isInterviewedOn(lobby, context))
        throw new UserError(
          'You are being interviewed on this problem, or soon will be. Finish that interview before you join.',
        );
      const { setup, interviewers } = lobby;
      const isMutual = wantsTurn || setup.isMutual;
      return {
        ...seatInterviewer(lobby, learner.id, now()),
        ...(isMutual && interviewers.length === 0 && { setup: { ...setup, isMutual, nextTurn: undefined } }),
      };
    },
    context,
  );

export const createExpiredError = () =>
  new UserError('This card has expired. Use `/mock start` to open a new one.');

/** @throws UserError if the lobby is gone or has closed, but not if it has started. */
export async function loadLobby(id: number, { store, now }: InterviewContext): Promise<Lobby> {
  const lobby = await store.lobbies.get(id);
  if (!lobby || lobby.stage === 'closed' || (isOpenStage(lobby) && !isLobbyOpen(lobby, now())))
    throw createExpiredError();
  return lobby;
}

export const NOT_CANDIDATE_TEXT =
  'Only the candidate can change or start this interview. If they aren’t here, press *Propose a time*, or use `/mock start` for your own.';
