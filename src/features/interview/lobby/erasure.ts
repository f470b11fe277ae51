/** Erasure deletes a member's bookings and interviews, so the others have to be told first. Nothing here names the member. */

import { pick } from 'es-toolkit';
import { addPlatformDeadline } from '../../../bot/platform-deadline.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { creditPartners } from '../flows/conclude.ts';
import { closeCard, tellCandidate } from '../flows/departures.ts';
import { forgetQuotedWords } from '../flows/focus-sharing.ts';
import { forgetFormAuthor } from '../flows/form-authors.ts';
import type { Lobby, LobbyChange } from '../rules/lobby.ts';
import { findPartner, reopenLobby } from '../rules/lobby-pairs.ts';
import { cancelLobby, isOpenStage, listPeople } from '../rules/lobby-rules.ts';
import type { InterviewServices } from '../services.ts';
import { listActiveParts, listInterviewers } from '../store/rounds.ts';
import { lockLobby, publishLobbyChanges } from './change.ts';
import { removeNamesFromPrompt } from './thread-news.ts';

/** Older rounds have no feedback left to ask for. */
const MAX_RECENT_ROUNDS = 5;

/** Call this just before erasing a learner. A platform's failure doesn't hold up the erasure. */
export async function withdrawFromInterviews(learner: number, context: InterviewServices): Promise<void> {
  const services = addPlatformDeadline(context);
  const { interviews, behavioralRounds, lobbies, learners } = services.store;
  await creditPartners(learner, services);
  await forgetFormAuthor(learner, services);
  await forgetQuotedWords(learner, services);
  const own = [
    ...(await interviews.listByLearner(learner, MAX_RECENT_ROUNDS)),
    ...(await behavioralRounds.listByLearner(learner, MAX_RECENT_ROUNDS)),
  ];
  await Promise.allSettled(own.map((round) => closeCard(round, services)));
  for (const round of await listActiveParts(services))
    if ((await listInterviewers(round, services)).includes(learner))
      await tellCandidate(round, services).catch(() => undefined);

  // News can name someone who has left its card, and a lobby doesn't record whom, so all of it loses its names.
  const scopes = await learners.listWorkspaceScopes(learner);
  for (const lobby of await lobbies.listUnfinished())
    if (scopes.includes(getWorkspaceScope(lobby.channelRef))) await removeNamesFromPrompt(lobby, services);

  for (const { id } of await lobbies.listUnfinished(learner))
    await lockLobby(id, services, async () => {
      const lobby = await lobbies.get(id);
      if (lobby) await lobbies.update(id, removeErasedMember(lobby, learner, services.now()));
      await publishLobbyChanges(id, services);
    });
}

function removeErasedMember(lobby: Lobby, learner: number, now: number): LobbyChange {
  const { setup } = lobby;
  if (learner !== lobby.learner && !isOpenStage(lobby))
    return { leaving: [learner], setup: { ...setup, nextTurn: undefined } };
  if (learner !== lobby.learner && learner !== findPartner(lobby))
    return { leaving: [learner], notices: [{ kind: 'left', learner: null }] };

  const [heir, ...interviewers] = listPeople(lobby).filter((one) => one !== learner);
  if (heir && setup.nextTurn && !isOpenStage(lobby))
    return { ...reopenLobby(lobby, heir, setup.nextTurn, now), interviewers };
  const change: LobbyChange = isOpenStage(lobby)
    ? cancelLobby(lobby, now, learner)
    : { stage: 'closed', activeAt: now };
  // A lobby is deleted with its candidate, so another member holds it until its card and its notices are out.
  return {
    ...change,
    notices: change.notices?.filter((notice) => notice.learner !== learner),
    ...(heir && {
      learner: heir,
      interviewers,
      setup: pick(setup, ['round', 'level', 'problem', 'isMutual', 'earlierRoundKeys']),
    }),
  };
}
