/** Two members who interview each other share one lobby. Its candidate has `setup`, and their partner has `setup.nextTurn`. */

import { type Lobby, type LobbyChange, type LobbySide, listRoundKeys, type Turn } from './lobby.ts';
import { listPeople } from './lobby-rules.ts';

/** Returns the learner ID of the interviewer who has the next turn, if there is one. */
export const findPartner = ({ setup, interviewers }: Lobby): number | undefined =>
  setup.isMutual && interviewers[0];

/** Only a candidate may change or start a round, because a mention seats the others without asking them. In a pair, both are. */
export const isCandidate = (lobby: Lobby, learner: number): boolean =>
  lobby.learner === learner || findPartner(lobby) === learner;

/** In a pair, both are interviewers. */
export const isInterviewer = (lobby: Lobby, learner: number): boolean =>
  lobby.interviewers.includes(learner) || (lobby.learner === learner && findPartner(lobby) !== undefined);

export const getSide = (lobby: Lobby, learner: number): LobbySide =>
  lobby.learner === learner ? 'candidate' : 'interviewer';

/** A time is accepted by the side that didn't propose it. */
export const canAcceptTime = (lobby: Lobby, learner: number): boolean =>
  getSide(lobby, learner) !== lobby.proposedBy;

/** Returns the columns that make an interviewer the candidate, with a turn of their own. */
function exchangeSeats(lobby: Lobby, candidate: number, turn: Turn) {
  const { round, turnCount, earlierRoundKeys } = lobby.setup;
  const interviewers = listPeople(lobby).filter((learner) => learner !== candidate);
  return { learner: candidate, interviewers, setup: { ...turn, round, turnCount, earlierRoundKeys } };
}

/**
 * Until Start, a pair's order means nothing, so either member can act as the candidate. This returns the columns that put
 * a learner first, or none if they aren't the partner.
 */
export function putFirst(lobby: Lobby, learner: number | undefined): Partial<Lobby> {
  const { round, turnCount, earlierRoundKeys, isMutual, nextTurn, ...turn } = lobby.setup;
  if (!nextTurn || learner === undefined || learner !== findPartner(lobby)) return {};
  const exchanged = exchangeSeats(lobby, learner, nextTurn);
  return {
    ...exchanged,
    setup: { ...exchanged.setup, isMutual, nextTurn: turn },
    proposedBy: lobby.proposedBy && (lobby.proposedBy === 'candidate' ? 'interviewer' : 'candidate'),
  };
}

/** Opens a lobby again after its round, with a new candidate and no booking. */
export function reopenLobby(lobby: Lobby, candidate: number, turn: Turn, now: number): LobbyChange {
  const exchanged = exchangeSeats(lobby, candidate, turn);
  const turnCount = (lobby.setup.turnCount ?? 0) + 1;
  return {
    ...exchanged,
    setup: { ...exchanged.setup, turnCount, earlierRoundKeys: listRoundKeys(lobby) },
    stage: 'waiting',
    activeAt: now,
    startEvent: null,
    startsAt: null,
    // A later booking must not move the first turn's calendar entry.
    calendarId: `quorum-lobby-${now.toString(36)}-${lobby.id}-${turnCount}`,
    notices: [{ kind: 'next-turn', learner: null }],
  };
}
