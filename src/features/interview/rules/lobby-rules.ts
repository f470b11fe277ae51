/** How a lobby changes. This is pure and depends only on the current time, so one tick catches up on any that were missed. */

import { DAY_MS, HOUR_MS } from '@quorum/util';
import type { NewsKind } from './lobby.ts';
import { isSharedPlace, type Lobby, type LobbyChange, type LobbyNotice, OPEN_STAGES } from './lobby.ts';

const REMINDER_LEAD_MS = HOUR_MS;
const MAX_START_DELAY_MS = 2 * HOUR_MS;
const MAX_IDLE_MS = 3 * DAY_MS;
/** For this long after its end, a lobby is kept, and Swap roles reopens its card. */
export const LOBBY_RETENTION_MS = 7 * DAY_MS;
const NO_PROPOSAL = { proposedAt: null, proposedBy: null };

export const listPeople = ({ learner, interviewers }: Lobby): number[] => [learner, ...interviewers];

export const isOpenStage = ({ stage }: Lobby): boolean => OPEN_STAGES.some((open) => open === stage);

export const getClosingTime = ({ startsAt, proposedAt, activeAt }: Lobby): number =>
  startsAt === null
    ? Math.max(activeAt, proposedAt ?? 0) + MAX_IDLE_MS
    : Math.max(startsAt + MAX_START_DELAY_MS, proposedAt ?? 0);

export const isLobbyOpen = (lobby: Lobby, now: number): boolean =>
  isOpenStage(lobby) && now < getClosingTime(lobby);

/** A behavioral round needs no problem. */
export const needsProblem = ({ setup }: Lobby): boolean =>
  setup.isUndecided === true && setup.round !== 'behavioral';

/**
 * Version 3.0 didn't record where a solo slot was booked. No migration can, because only the platform knows a direct
 * message's channel, so the lobby's first notice supplies it.
 */
export const lacksChannel = ({ channelRef }: Lobby): boolean => channelRef.channel === '';

/** Starting this early is probably a slip, so it takes a confirmation. */
export const isLongBeforeBooking = ({ startsAt }: Lobby, now: number): boolean =>
  startsAt !== null && startsAt - now > REMINDER_LEAD_MS;

const notify = (learners: readonly number[], kind: LobbyNotice['kind']) =>
  learners.map((learner) => ({ learner, kind }));

/** A calendar applies an update only if its revision is newer than that of the file it already has. */
const updateCalendars = (
  lobby: Lobby,
  learners: readonly number[],
  kind: LobbyNotice['kind'],
): LobbyChange =>
  lobby.startsAt === null ? {} : { revision: lobby.revision + 1, notices: notify(learners, kind) };

export const bookTime = (lobby: Lobby, startsAt: number, now: number): LobbyChange => ({
  ...NO_PROPOSAL,
  ...updateCalendars({ ...lobby, startsAt }, listPeople(lobby), 'agreed'),
  startsAt,
  stage: startsAt - now > REMINDER_LEAD_MS ? 'waiting' : 'reminded',
});

/** Gives a change a new place to meet. If a time is booked, everyone's calendar entry is sent again. */
export const movePlace = (
  lobby: Lobby,
  place: Lobby['place'],
  giver: number,
  change: LobbyChange,
): LobbyChange => {
  const update = change.revision === undefined ? updateCalendars(lobby, listPeople(lobby), 'agreed') : {};
  const notices = [...(change.notices ?? []), ...(update.notices ?? [])];
  return { ...change, ...update, notices, place, placeGiver: giver };
};

/** Adds news for the card's thread to a change. `actor` is whoever made it, and so needn't be told. */
export const announce = (kind: NewsKind, actor: number | null, change: LobbyChange): LobbyChange => ({
  ...change,
  notices: [...(change.notices ?? []), { kind, learner: actor }],
});

export const seatInterviewer = (lobby: Lobby, learner: number, at: number): LobbyChange =>
  announce('joined', learner, {
    ...(!lobby.interviewers.includes(learner) && updateCalendars(lobby, [learner], 'agreed')),
    joining: { learner, at },
  });

/** Those who were `unseated` didn't choose to leave, so they are told even if no time was booked. */
export function unseatInterviewers(
  lobby: Lobby,
  leaving: readonly number[],
  reason: 'left' | 'unseated',
): LobbyChange {
  const { setup, interviewers, proposedBy } = lobby;
  const change = {
    ...updateCalendars(lobby, leaving, 'canceled'),
    ...(proposedBy === 'interviewer' && leaving.length === interviewers.length && NO_PROPOSAL),
    setup: leaving.some((learner) => learner === interviewers[0]) ? { ...setup, nextTurn: undefined } : setup,
    leaving,
  };
  return reason === 'left'
    ? announce('left', leaving[0] ?? null, change)
    : { ...change, notices: notify(leaving, 'canceled') };
}

/** @param actor Whoever canceled. They are told only if their calendar needs it. */
export const cancelLobby = (lobby: Lobby, now: number, actor?: number): LobbyChange => ({
  stage: 'closed',
  activeAt: now,
  notices: notify(
    listPeople(lobby).filter((learner) => learner !== actor),
    'canceled',
  ),
  ...updateCalendars(lobby, listPeople(lobby), 'canceled'),
});

/** A partner keeps their own turn when the candidate starts alone, and any other interviewer loses their seat. */
export function markStarted(lobby: Lobby, isAlone: boolean, now: number): LobbyChange {
  const { learner, setup, interviewers } = lobby;
  const change: LobbyChange = {
    ...(isAlone && !setup.nextTurn && unseatInterviewers(lobby, interviewers, 'unseated')),
    ...(isLongBeforeBooking(lobby, now) && updateCalendars(lobby, listPeople(lobby), 'canceled')),
    ...NO_PROPOSAL,
    stage: 'started',
    activeAt: now,
  };
  return isAlone && setup.nextTurn ? announce('started-alone', learner, change) : change;
}

/** Returns the change that is due at `now`, if there is one. */
export function getDueChange(lobby: Lobby, now: number): LobbyChange | undefined {
  const { stage, startsAt, proposedAt } = lobby;
  if (!isOpenStage(lobby)) return undefined;
  if (!isLobbyOpen(lobby, now)) {
    // Nobody was waiting on a private card that had no time.
    const wasAwaited = startsAt !== null || isSharedPlace(lobby.channelRef);
    const isRecent = now - getClosingTime(lobby) <= DAY_MS;
    return {
      stage: 'closed',
      activeAt: now,
      notices: wasAwaited && isRecent ? notify(listPeople(lobby), 'missed') : [],
    };
  }
  // Nobody can be called where the bot can no longer post.
  if (stage === 'called' && !lobby.card) return cancelLobby(lobby, now);
  if (proposedAt !== null && proposedAt <= now) return { ...NO_PROPOSAL, activeAt: proposedAt };
  if (startsAt === null || stage === 'called') return undefined;
  if (now >= startsAt && !lacksChannel(lobby)) return announce('opened', null, { stage: 'called' });
  if (stage === 'waiting' && now >= startsAt - REMINDER_LEAD_MS)
    return { stage: 'reminded', notices: notify(listPeople(lobby), 'reminder') };
  return undefined;
}
