/** Erasure deletes a member's bookings and interviews, so the others have to be told first. Nothing here names the member. */

import { pick } from 'es-toolkit';
import { deliverDueMessages, type MessageKind } from '../../../bot/outbox.ts';
import { text } from '../../../chat/index.ts';
import { buildMentionBlocks } from '../card/invitation.ts';
import { syncCard } from '../card/live-card.ts';
import { createCardSource } from '../card/round-card.ts';
import { creditPartners } from '../credit/conclude.ts';
import type { RoundPart } from '../credit/round.ts';
import { getSubject, isPartOver, listActiveParts, listInterviewers, loadPart } from '../credit/round.ts';
import { forgetFormAuthor } from '../running/form-authors.ts';
import type { InterviewServices } from '../services.ts';
import type { Lobby, LobbyChange } from '../store/lobbies.ts';
import { loadDisplayNames } from '../views/display-names.ts';
import { lockLobby, showLobbyChanges } from './change.ts';
import { cancelLobby, isOpenStage, listPeople } from './lifecycle.ts';
import { findPartner, reopenLobby } from './turns.ts';

const GONE_TEXT = 'This interview has closed, because its candidate has left.';
/** Older rounds have no feedback left to ask for. */
const MAX_RECENT_ROUNDS = 5;

/** Call this just before erasing a learner. A platform's failure doesn't hold up the erasure. */
export async function withdrawFromInterviews(learner: number, services: InterviewServices): Promise<void> {
  const { interviews, behavioralRounds, lobbies } = services.store;
  await creditPartners(learner, services);
  await forgetFormAuthor(learner, services);
  const own = [
    ...(await interviews.listByLearner(learner, MAX_RECENT_ROUNDS)),
    ...(await behavioralRounds.listByLearner(learner, MAX_RECENT_ROUNDS)),
  ];
  await Promise.allSettled(own.map((round) => closeCard(round, services)));
  for (const round of await listActiveParts(services))
    if ((await listInterviewers(round, services)).includes(learner))
      await tellCandidate(round, services).catch(() => undefined);

  for (const { id } of await lobbies.listUnfinished(learner))
    await lockLobby(id, services, async () => {
      const lobby = await lobbies.get(id);
      if (lobby) await lobbies.update(id, removeErasedMember(lobby, learner, services.now()));
      await showLobbyChanges(id, services);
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
      setup: pick(setup, ['round', 'level', 'problem', 'isMutual']),
    }),
  };
}

async function mentionLearners(
  learners: readonly number[],
  { channelRef }: RoundPart,
  services: InterviewServices,
) {
  const people = await loadDisplayNames(
    learners.map((learner) => ({ learner })),
    channelRef,
    services,
  );
  return buildMentionBlocks(people, channelRef, services);
}

/** Takes the controls off a round's card, and tells its interviewers if they are still at work. */
async function closeCard(round: RoundPart, services: InterviewServices): Promise<void> {
  const source = createCardSource(round, services);
  const status = isPartOver(round, services.now())
    ? []
    : await mentionLearners(await listInterviewers(round, services), round, services);
  const card = status.length > 0 ? { section: 'gone', summary: [text(GONE_TEXT)], status } : undefined;
  const load = () => source.load().then((snapshot) => snapshot && { ...snapshot, card });
  await syncCard({ ...source, load }, services);
}

async function tellCandidate(round: RoundPart, services: InterviewServices): Promise<void> {
  const { learner, channelRef: place } = round;
  await services.store.outbox.enqueue({
    kind: departureNotice.name,
    subject: getSubject(round),
    learner,
    place,
  });
  await deliverDueMessages([departureNotice], services, getSubject(round));
}

export const departureNotice: MessageKind<InterviewServices> = {
  name: 'interviewer-left',
  async render({ subject }, services) {
    const round = await loadPart(subject, services);
    if (!round || isPartOver(round, services.now())) return undefined;
    const notice = text('An interviewer has left. Press *More* for the ways to go on.');
    return { blocks: [...(await mentionLearners([round.learner], round, services)), notice], isFinal: true };
  },
};
