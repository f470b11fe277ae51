import { union } from 'es-toolkit';
import type { RemovedChannelPredicate } from '../../../bot/command.ts';
import { deliverDueMessages } from '../../../bot/outbox.ts';
import { findInterviewProblem } from '../../../content/problems/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { drawProblem } from '../flows/choose-problem.ts';
import type { Lobby, LobbyChange } from '../rules/lobby.ts';
import { findPartner, reopenLobby } from '../rules/lobby-pairs.ts';
import {
  cancelLobby,
  getDueChange,
  isOpenStage,
  LOBBY_RETENTION_MS,
  listPeople,
  unseatInterviewers,
} from '../rules/lobby-rules.ts';
import type { InterviewServices } from '../services.ts';
import { LOBBY_MESSAGES } from '../store/lobbies.ts';
import type { RoundPart } from '../store/rounds.ts';
import { getRoundKey, loadRoundByKey } from '../store/rounds.ts';
import { lockLobby, syncLobby } from './change.ts';
import { findAccount } from './direct-notices.ts';
import { lobbyCard } from './post-card.ts';

/** Runs once a minute to remind people, follow each round to its end, close unused cards, and finish what a crash interrupted. */
export async function advanceLobbies(services: InterviewServices): Promise<void> {
  const { store, now, messenger } = services;
  const failures: unknown[] = [];
  const unfinished = (await store.lobbies.listUnfinished()).filter(({ channelRef }) =>
    messenger(channelRef.platform),
  );
  const due = (await store.outbox.listDue(Object.values(LOBBY_MESSAGES), now())).filter(({ platform }) =>
    messenger(platform),
  );
  for (const id of union(
    unfinished.map((lobby) => lobby.id),
    due.map(({ subject }) => Number(subject)),
  ))
    await lockLobby(id, services, () => advanceLobby(id, services)).catch((error) => failures.push(error));
  await store.lobbies.deleteEndedBefore(now() - LOBBY_RETENTION_MS);
  if (failures.length > 0)
    throw new Error(`Failed to update ${failures.length} lobbies`, { cause: failures[0] });
}

async function advanceLobby(id: number, services: InterviewServices): Promise<void> {
  const { lobbies } = services.store;
  const apply = async (
    decide: (lobby: Lobby) => Promise<LobbyChange | undefined> | LobbyChange | undefined,
  ) => {
    const lobby = await lobbies.get(id);
    const change = lobby && isOpenStage(lobby) ? await decide(lobby) : undefined;
    if (change) await lobbies.update(id, change);
    return change;
  };
  await apply((lobby) => replaceMissingProblem(lobby, services));
  const due = await apply((lobby) => getDueChange(lobby, services.now()));
  if (due?.stage === 'reminded') await apply((lobby) => removeAbsentPeople(lobby, services));
  await finishTurnIfOver(id, services);
  // The card of a running round names its interviewers, who come and go without changing the lobby.
  if ((await lobbies.get(id))?.stage === 'started') await lobbies.markCardStale(id);
  await syncLobby(id, services);
}

/** Once a lobby's round is over, this ends the lobby, or gives a pair their second turn. Call it under the lock. */
export async function finishTurnIfOver(id: number, services: InterviewServices): Promise<void> {
  const { store, now } = services;
  const lobby = await store.lobbies.get(id);
  if (lobby?.stage !== 'started' || (await loadRoundByKey(lobby.roundKey, services))?.isOver === false)
    return;
  const partner = findPartner(lobby);
  const { nextTurn } = lobby.setup;
  await store.lobbies.update(
    id,
    partner && nextTurn ? reopenLobby(lobby, partner, nextTurn, now()) : { stage: 'ended', activeAt: now() },
  );
}

/**
 * Shows a round's end on the channel's card at once. Any news waits for the tick, so that it follows the closing message.
 * The end is already saved, so a failure must not cost the member that message. The next tick repeats the work, and logs it.
 */
export async function publishEndOnCard(round: RoundPart, services: InterviewServices): Promise<void> {
  const { lobbies } = services.store;
  const { id, stage } = (await lobbies.findByRound(getRoundKey(round))) ?? {};
  if (id === undefined || stage !== 'started') return;
  await lockLobby(id, services, async () => {
    await finishTurnIfOver(id, services);
    await deliverDueMessages([lobbyCard], services, id);
  }).catch(() => undefined);
}

/** A problem can leave the catalog between the booking and the interview. */
async function replaceMissingProblem({ learner, setup, channelRef }: Lobby, services: InterviewServices) {
  if (findInterviewProblem(setup)) return undefined;
  const drawn = await drawProblem(learner, setup.level, services, { scope: getWorkspaceScope(channelRef) });
  return { setup: { ...setup, ...drawn } };
}

/** Finds out who can no longer read the channel. If the platform doesn't answer, the interview goes ahead. */
async function removeAbsentPeople(lobby: Lobby, services: InterviewServices) {
  const { channelRef } = lobby;
  const messenger = services.messenger(channelRef.platform);
  const absent: number[] = [];
  for (const learner of channelRef.isDirect ? [] : listPeople(lobby)) {
    const user = await findAccount(learner, lobby, services);
    const access = user && (await messenger?.getChannelAccess?.(user, channelRef).catch(() => undefined));
    if (access === 'departed' || access === 'denied') absent.push(learner);
  }
  if (absent.includes(lobby.learner)) return cancelLobby(lobby, services.now());
  return absent.length > 0 ? unseatInterviewers(lobby, absent, 'left') : undefined;
}

/** Nobody is notified, and no card is edited, because the bot can no longer reach them. */
export async function closeLobbiesInRemovedChannels(
  isRemoved: RemovedChannelPredicate,
  { store, now }: InterviewServices,
): Promise<void> {
  for (const { id, channelRef } of await store.lobbies.listUnfinished())
    if (isRemoved(channelRef))
      await store.lobbies.update(id, { stage: 'closed', activeAt: now(), card: null });
}
