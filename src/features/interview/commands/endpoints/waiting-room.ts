/** The web app's view of a lobby. It makes the same changes as the card's buttons, so the two stay in step. */

import { type AuthorizationPolicy, UserError } from '../../../../bot/command.ts';
import { type Reply, toPlainText } from '../../../../chat/index.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import type { InterviewApi, WaitingRoom } from '../../api.ts';
import { createExpiredError, loadLobby } from '../../lobby/change.ts';
import { requestRound } from '../../lobby/open.ts';
import { startFromLobby } from '../../lobby/start.ts';
import { LEVEL_NAMES } from '../../rules/agenda.ts';
import { formatBehavioralRoomId } from '../../rules/behavioral.ts';
import type { Lobby } from '../../rules/lobby.ts';
import { isSharedPlace } from '../../rules/lobby.ts';
import { findPartner, putFirst } from '../../rules/lobby-pairs.ts';
import { isLongBeforeBooking, isOpenStage, listPeople } from '../../rules/lobby-rules.ts';
import { ROUNDS } from '../../rules/round-kinds.ts';
import type { InterviewContext, InterviewServices } from '../../services.ts';
import { loadRoundByKey } from '../../store/rounds.ts';
import { formatLobbyTitle, hasFreeSeat, loadPeople } from '../../views/lobby-card.ts';
import type { lobbyReaderPolicy } from '../policies.ts';
import { enterOpenChannel } from '../policies.ts';

type LobbyInput = InterviewApi['mock/lobby']['input'];

/** Each invitation posts a card, and endpoints have a looser rate limit than messages do. */
const MAX_OPEN_INVITATIONS = 10;

/** A thread may be private, which a request from it doesn't say. */
const isPublicLobby = ({ channelRef }: Lobby): boolean =>
  isSharedPlace(channelRef) && channelRef.thread === undefined;

/**
 * Treats a request as if it came from the lobby's card, if the requester can see that.
 *
 * @throws UserError if the lobby has closed, or is on another platform.
 */
async function enterLobby({ lobbyId }: LobbyInput, context: InterviewContext): Promise<InterviewContext> {
  const lobby = await loadLobby(lobbyId, context);
  if (getWorkspaceScope(lobby.channelRef) !== getWorkspaceScope(context.channelRef))
    throw createExpiredError();
  if (listPeople(lobby).includes(context.learner.id)) return { ...context, channelRef: lobby.channelRef };
  return isPublicLobby(lobby) ? enterOpenChannel(lobby.channelRef, context) : context;
}

/** Applies the policy of a card's button to an endpoint. */
export const reuseLobbyPolicy = (
  policy: typeof lobbyReaderPolicy,
): AuthorizationPolicy<InterviewServices, LobbyInput> => ({
  audienceDescription: policy.audienceDescription,
  check: async (args, context) => policy.check({ args }, await enterLobby(args, context)),
});

/** A reply that declines gives its reason first, and then has controls that only chat can show. */
const toRefusal = ({ blocks }: Reply) => new UserError(toPlainText(blocks.slice(0, 1)));

/** @throws UserError if an option is invalid, or the requester has an interview in progress or too many invitations. */
export async function openInvitation(
  options: InterviewApi['mock/invite']['input'],
  context: InterviewContext,
): Promise<LobbyInput> {
  const { store, learner, eventKey } = context;
  const isRequested = ({ openEvent }: Lobby) => openEvent === eventKey;
  const earlier = (await store.lobbies.listOpen(learner.id)).filter(
    (lobby) => lobby.learner === learner.id && !isRequested(lobby),
  );
  if (earlier.length >= MAX_OPEN_INVITATIONS)
    throw new UserError(`You can have up to ${MAX_OPEN_INVITATIONS} open invitations. Close one first.`);
  const response = await requestRound({ ...options, usesWaitingRoom: true }, context);
  const lobby = (await store.lobbies.listOpen(learner.id)).find(isRequested);
  if (!lobby) throw toRefusal(response);
  return { lobbyId: lobby.id };
}

/** @throws UserError if the round could not begin. */
export async function startFromWaitingRoom(
  input: InterviewApi['mock/lobby-start']['input'],
  context: InterviewContext,
) {
  const response = await startFromLobby(
    { ...input, usesWaitingRoom: true },
    false,
    await enterLobby(input, context),
  );
  if (isOpenStage(await loadLobby(input.lobbyId, context))) throw toRefusal(response);
  return {};
}

export async function describeWaitingRoom(
  { lobbyId }: LobbyInput,
  context: InterviewContext,
): Promise<WaitingRoom> {
  const viewer = context.learner.id;
  const stored = await loadLobby(lobbyId, context);
  const hasStarted = !isOpenStage(stored);
  const lobby = hasStarted ? stored : { ...stored, ...putFirst(stored, viewer) };
  const { setup, channelRef } = lobby;
  const [candidate = '', ...interviewers] = (await loadPeople(lobby, context)).map(({ name }) => name);
  return {
    title: formatLobbyTitle(setup),
    details: `${ROUNDS[setup.round].label} round · ${LEVEL_NAMES[setup.level]}`,
    question: setup.round === 'behavioral' ? undefined : setup.question,
    role:
      lobby.learner === viewer
        ? 'candidate'
        : lobby.interviewers.includes(viewer)
          ? 'interviewer'
          : 'onlooker',
    candidate,
    interviewers,
    isMutual: findPartner(lobby) !== undefined,
    isJoinable: isPublicLobby(lobby) && hasFreeSeat(lobby),
    conversation: { channel: channelRef.channel, thread: channelRef.thread },
    startsAt: lobby.startsAt ?? undefined,
    isEarly: isLongBeforeBooking(lobby, context.now()),
    hasStarted,
    isHeldInChat: !setup.usesWaitingRoom,
    roomId: hasStarted ? await findRoomId(lobby, context) : undefined,
  };
}

async function findRoomId(
  { roundKey, learner }: Lobby,
  context: InterviewContext,
): Promise<string | undefined> {
  const round = await loadRoundByKey(roundKey, context);
  if (!round || (!round.isTeam && learner !== context.learner.id)) return undefined;
  return round.design ? String(round.design.id) : formatBehavioralRoomId(round.last.id);
}
