/** Asks recent players to take the free seat of a card that Interview each other has opened. */

import { formatCountWithNoun, WEEK_MS } from '@quorum/util';
import { compact, sortBy } from 'es-toolkit';
import { canBeNotified } from '../../../bot/access.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import type { MessageKind } from '../../../bot/outbox.ts';
import { type Button, buttons, footnote, markChatOnly, text } from '../../../chat/index.ts';
import { getWorkspaceScope, type Learner } from '../../../infra/db/index.ts';
import { isSharedPlace, type Lobby } from '../rules/lobby.ts';
import { isOpenStage } from '../rules/lobby-rules.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewServices } from '../services.ts';
import { createPartnerRequest, LOBBY_MESSAGES } from '../store/lobbies.ts';
import { highlightFirst } from '../views/controls.ts';
import { createLobbyButton, loadPeople } from '../views/lobby-card.ts';
import { buildMentionBlocks, formatBoldName } from '../views/names.ts';
import { findAccount } from './direct-notices.ts';
import { openLobbyThread } from './post-card.ts';

const MAX_ASKED_MEMBERS = 5;
/** This bounds the calls to the platform for a card in a channel that few of the players are in. */
const MAX_MEMBER_LOOKUPS = 20;

const OPT_OUT_BUTTON: Button = {
  action: crossFeatureActions.settings['partner-requests'].id({ state: 'off' }),
  label: 'Stop asking me',
};

/** Its details are the IDs of the learners whom it asks, or null until they have been chosen. */
export const partnerRequest: MessageKind<InterviewServices, readonly number[] | null> = {
  name: LOBBY_MESSAGES.partnerRequest,
  async render({ subject, messageId, details }, services) {
    const lobby = await services.store.lobbies.get(Number(subject));
    if (lobby && !lobby.card) return undefined;
    const isTaken = lobby !== undefined && lobby.interviewers.length > 0;
    if (!lobby || isTaken || !isOpenStage(lobby)) {
      // This text names nobody, so that no later erasure has to change it. Those who come late can still opt out.
      const words = `I asked for a partner here, ${isTaken ? 'and someone took the seat' : 'but the seat is no longer open'}.`;
      return {
        blocks: [text(words), buttons(OPT_OUT_BUTTON)].map(markChatOnly),
        // A post that was never confirmed is looked for there.
        to: messageId === null ? lobby?.card?.thread : undefined,
        isEditOnly: true,
        isFinal: true,
      };
    }
    // The thread goes under the card, and posting that makes this message due again.
    if (!lobby.card?.message) return { nextAt: null };

    const chosen = await loadLearners(details ?? (await claimMembers(lobby, services)), services);
    const visibleIds = chosen.filter(({ hidden }) => !hidden).map(({ id }) => id);
    const asked = await loadPeople(lobby, services, visibleIds);
    if (asked.length === 0 && messageId === null) return undefined;
    const [opener] = (await loadPeople(lobby, services)).map(formatBoldName);
    // The outbox ignores a change to the mentions alone, so it is the count that makes hiding or an erasure edit it.
    const count = formatCountWithNoun(asked.length, 'member');
    return {
      to: messageId === null ? await openLobbyThread(lobby, services) : undefined,
      blocks: [
        ...(await buildMentionBlocks(asked, lobby.channelRef, services)),
        ...[
          text(
            `${opener} is looking for a partner. Join, and you’ll interview each other at a time that suits you both.`,
          ),
          footnote(`I asked ${count} who played in the last week. I ask nobody more than once a week.`),
          buttons(...highlightFirst(createLobbyButton(lobby, 'join'), OPT_OUT_BUTTON)),
        ].map(markChatOnly),
      ],
    };
  },
  // The card works without it.
  onUndeliverable: async () => undefined,
};

const loadLearners = async (ids: readonly number[], { store }: InterviewServices): Promise<Learner[]> =>
  compact(await Promise.all(ids.map((id) => store.learners.get(id))));

function mayAsk(learner: Learner, now: number): boolean {
  const { declinesPartnerRequests, partnerRequestedAt = 0 } = interviewPreferences.of(learner);
  return !learner.hidden && !declinesPartnerRequests && now - partnerRequestedAt >= WEEK_MS;
}

/**
 * Chooses whom to ask, and returns their IDs. Only playing a post counts, because the group can already see who did that.
 * Whoever was asked longest ago comes first, so that a large group takes turns.
 */
async function claimMembers(lobby: Lobby, services: InterviewServices): Promise<number[]> {
  const { store, now } = services;
  const ids = await store.leaderboards.listPlayers(getWorkspaceScope(lobby.channelRef), now() - WEEK_MS);
  const seated = (await store.lobbies.listUnfinished())
    .filter(({ channelRef }) => isSharedPlace(channelRef))
    .flatMap(({ learner, interviewers }) => [learner, ...interviewers]);
  const players = (await loadLearners(ids, services)).filter(
    (player) => !seated.includes(player.id) && mayAsk(player, now()),
  );
  const queue = sortBy(players, [(player) => interviewPreferences.of(player).partnerRequestedAt ?? 0]);
  const chosen: number[] = [];
  for (const { id } of queue.slice(0, MAX_MEMBER_LOOKUPS)) {
    if (chosen.length === MAX_ASKED_MEMBERS) break;
    const user = await findAccount(id, lobby, services);
    if (!user || !(await canBeNotified(user, lobby.channelRef, services))) continue;
    if (await claimMember(id, chosen, lobby, services)) chosen.push(id);
  }
  return chosen;
}

/**
 * Records that a member is being asked, unless another card has just done so. The message is saved in the same
 * transaction, so that a retry asks the same members.
 */
const claimMember = (
  id: number,
  chosen: readonly number[],
  lobby: Lobby,
  { store, now }: InterviewServices,
): Promise<boolean> =>
  store.transaction(async () => {
    // This write locks the learner.
    await store.learners.updatePreferences(id);
    const learner = await store.learners.get(id);
    if (!learner || !mayAsk(learner, now())) return false;
    await store.learners.updatePreferences(id, interviewPreferences.change({ partnerRequestedAt: now() }));
    await store.outbox.enqueue({ ...createPartnerRequest(lobby), details: [...chosen, id] });
    return true;
  });
