/** Starts a lobby's round in the card's thread. */

import { requireDefined } from '@quorum/util';
import { compact } from 'es-toolkit';
import { buildThreadWarning, isRequestFromChannel } from '../../../bot/access.ts';
import { UserError } from '../../../bot/command.ts';
import { deliverDueMessages } from '../../../bot/outbox.ts';
import type { Messenger } from '../../../chat/adapter.ts';
import {
  buttons,
  EMPTY_REPLY,
  formatTimeTag,
  type MessageBlock,
  privateReply,
  type Reply,
  type ReplyThread,
  reply,
  text,
} from '../../../chat/index.ts';
import { postOnce } from '../../../chat/post-once.ts';
import { lobbyActions } from '../actions.ts';
import { syncRoundCard } from '../card/sync.ts';
import { addReminder } from '../flows/focus-sharing.ts';
import { startAmazonRound, startBehavioralRound } from '../flows/start-behavioral.ts';
import { startInterview } from '../flows/start-design.ts';
import { isSharedPlace, type Lobby, type RoundSetup } from '../rules/lobby.ts';
import { isLongBeforeBooking, markStarted, needsProblem } from '../rules/lobby-rules.ts';
import type { InterviewContext } from '../services.ts';
import { getRoundKey, hasCard, type RoundPart } from '../store/rounds.ts';
import { countSeats } from '../views/lobby-card.ts';
import { isPressOnCard, loadLobby, lockOpenLobby, publishLobbyChanges, takeCandidateSeat } from './change.ts';
import { lobbyCard, openLobbyThread } from './post-card.ts';

interface StartRequest extends Pick<RoundSetup, 'usesWaitingRoom'> {
  readonly lobbyId: number;
  readonly confirmedAt?: number;
}

/**
 * Handles Start and Start alone. In a pair, whoever presses is the candidate.
 *
 * @param args.confirmedAt The booked time that the candidate has agreed to give up.
 */
export const startFromLobby = (
  { lobbyId, confirmedAt, usesWaitingRoom }: StartRequest,
  isAlone: boolean,
  context: InterviewContext,
): Promise<Reply> =>
  lockOpenLobby(lobbyId, context, async (open) => {
    const { store, eventKey, now } = context;
    const lobby = await takeCandidateSeat(await finishPostingCard(open, context), context);
    const { setup, channelRef, startsAt, stage } = lobby;
    if (needsProblem(lobby)) throw new UserError('Choose the problem first.');
    if (isSharedPlace(channelRef) && !isRequestFromChannel(channelRef, context))
      throw new UserError('Press *Start* on the interview’s card.');
    if (startsAt !== null && startsAt !== confirmedAt && isLongBeforeBooking(lobby, now()))
      return askBeforeStarting(lobbyId, startsAt, isAlone);

    const messenger = lobby.card ? context.messenger(channelRef.platform) : undefined;
    const place = messenger ? await openLobbyThread(lobby, context) : context.channelRef;
    // The turn is the idempotency key, so that if a later step fails, the next press gets the same round.
    const turnKey = compact(['lobby', lobbyId, setup.turnCount]).join(' ');
    const interviewers = isAlone ? [] : lobby.interviewers.slice(0, countSeats(setup.round));
    const roundContext = { ...context, channelRef: place, eventKey: turnKey };
    const response = await beginRound(setup, interviewers, roundContext);
    if (!response.thread) return response;

    const rounds = setup.round === 'design' ? store.interviews : store.behavioralRounds;
    const round = requireDefined((await rounds.listByLearner(lobby.learner, 1))[0], 'the new round');
    if (stage !== 'started')
      await store.lobbies.update(lobbyId, {
        ...(usesWaitingRoom && { setup: { ...setup, usesWaitingRoom } }),
        ...markStarted(lobby, isAlone, now()),
        startEvent: eventKey,
        roundKey: getRoundKey(round),
      });
    const unposted = messenger ? await postOpening(round, response.thread, messenger, roundContext) : [];
    const people = [lobby.learner, ...interviewers];
    const warning = messenger && place.thread ? await buildThreadWarning(place, context, people) : [];
    await publishLobbyChanges(lobbyId, context);
    if (!messenger) return addReminder(response, context);
    // The card says what the first block does.
    const notes = [...response.blocks.slice(1), ...unposted, ...warning];
    if (isPressOnCard(lobby, context))
      return addReminder(notes.length > 0 ? privateReply(...notes) : EMPTY_REPLY, context);
    const receipt = text(`The interview has started${place.thread ? ' in the card’s thread' : ''}.`);
    return addReminder(reply(receipt, ...notes), context);
  });

/** The thread goes under the card, whose message is unknown if posting it was interrupted. */
async function finishPostingCard(lobby: Lobby, context: InterviewContext): Promise<Lobby> {
  if (!lobby.card || lobby.card.message) return lobby;
  // Any update makes the card due at once, even if it is waiting for a retry.
  await context.store.lobbies.update(lobby.id, {});
  await deliverDueMessages([lobbyCard], context, lobby.id);
  return loadLobby(lobby.id, context);
}

const askBeforeStarting = (lobbyId: number, confirmedAt: number, isAlone: boolean): Reply =>
  privateReply(
    text(
      `This interview is booked for ${formatTimeTag(confirmedAt)}. Start it now instead? That cancels the booking and its calendar entries.`,
    ),
    buttons(
      { action: lobbyActions['lobby-keep'].id({ lobbyId }), label: 'Keep the booking', style: 'primary' },
      {
        action: lobbyActions[isAlone ? 'lobby-alone' : 'lobby-start'].id({ lobbyId, confirmedAt }),
        label: 'Start now',
      },
    ),
  );

/**
 * Does what an adapter does with a reply's thread. The timer is running by now, so if that fails, it returns the opening
 * for the reply to carry. The next tick posts a team's.
 */
async function postOpening(
  round: RoundPart,
  { onOpened, firstMessage, firstMessageWithoutThread = firstMessage }: ReplyThread,
  messenger: Messenger,
  context: InterviewContext,
): Promise<readonly MessageBlock[]> {
  const { channelRef, eventKey, chatEvent } = context;
  const hasThread = channelRef.thread !== undefined || channelRef.isDirect;
  const blocks = hasThread && !hasCard(round) ? firstMessage : firstMessageWithoutThread;
  try {
    // A thread is claimed together with its round, so a failure to record it again must not hold up the opening.
    if (hasThread) await onOpened?.(channelRef).catch(() => undefined);
    if (hasCard(round)) return await syncRoundCard(round, context);
    await postOnce(
      messenger,
      channelRef,
      { blocks, dedupeKey: eventKey },
      Boolean(chatEvent.crashedAttemptCount),
    );
    return [];
  } catch {
    return [text('The interview has started, but I couldn’t post its opening just now.'), ...blocks];
  }
}

/**
 * Begins any kind of round, with the requester as the candidate, in a thread under the reply. A redelivered request gets
 * the same round.
 *
 * @param interviewers Learner ids. With none, Quorum or its model is the interviewer.
 * @returns A reply that has no thread if the round could not begin.
 */
export function beginRound(
  setup: RoundSetup,
  interviewers: readonly number[],
  context: InterviewContext,
): Promise<Reply> {
  const { round, level, principle, problem, question } = setup;
  if (round === 'amazon')
    return startAmazonRound({ level, problem, question, principle }, interviewers, context);
  if (round === 'behavioral')
    return startBehavioralRound({ level, principle, partner: interviewers[0] }, context);
  return startInterview({ level, problem, question, interviewers }, context);
}
