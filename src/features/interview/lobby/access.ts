import { assertCanReadChannel, isRequestFromChannel } from '../../../bot/access.ts';
import { type AuthorizationPolicy, UserError } from '../../../bot/command.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { Lobby } from '../store/lobbies.ts';
import { isLobbyOpen, isOpenStage, listPeople } from './lifecycle.ts';
import { isSharedPlace } from './places.ts';
import { isCandidate, isInterviewer } from './turns.ts';

export const createExpiredError = () =>
  new UserError('This card has expired. Use `/mock start` to open a new one.');

/** @throws UserError if the lobby is gone or has closed, but not if it has started. */
export async function loadLobby(id: number, { store, now }: InterviewContext): Promise<Lobby> {
  const lobby = await store.lobbies.get(id);
  if (!lobby || lobby.stage === 'closed' || (isOpenStage(lobby) && !isLobbyOpen(lobby, now())))
    throw createExpiredError();
  return lobby;
}

/** Those on a card can also act from a notice in a direct message, for as long as they can read its channel. */
const definePolicy = (
  audienceDescription: string,
  isAllowed: (lobby: Lobby, learner: number) => boolean,
  refusal: string,
): AuthorizationPolicy<InterviewServices, { readonly args: { readonly lobbyId: number } }> => ({
  audienceDescription,
  async check({ args }, context) {
    const lobby = await loadLobby(args.lobbyId, context);
    const isShared = isSharedPlace(lobby.channelRef);
    if (listPeople(lobby).includes(context.learner.id)) {
      if (isShared) await assertCanReadChannel(lobby.channelRef, context);
    } else if (!isShared || !isRequestFromChannel(lobby.channelRef, context)) throw createExpiredError();
    if (!isAllowed(lobby, context.learner.id)) throw new UserError(refusal);
  },
});

export const NOT_CANDIDATE_TEXT =
  'Only the candidate can change or start this interview. If they aren’t here, press *Propose a time*, or use `/mock start` for your own.';

export const lobbyCandidatePolicy = definePolicy('the candidate', isCandidate, NOT_CANDIDATE_TEXT);

export const lobbyInterviewerPolicy = definePolicy(
  'the interviewers',
  isInterviewer,
  'This is only for interviewers. Anyone but the candidate can press *Join* to become one.',
);

export const lobbyReaderPolicy = definePolicy('people in its channel', () => true, '');

export const lobbyMemberPolicy = definePolicy(
  'the candidate and the interviewers',
  (lobby, learner) => listPeople(lobby).includes(learner),
  'You aren’t on this card. Press *Join* to take part.',
);

export const lobbyJoinPolicy = definePolicy(
  'people in its channel',
  (lobby, learner) => lobby.learner !== learner,
  'You are the candidate. Press *Start* when you’re ready, with or without others.',
);
