/**
 * Delivers a lobby's notices through a transactional outbox. Each is saved with the change that it reports, then leased,
 * sent and deleted. A retry first checks whether the message was already posted.
 */

import { listUserIds } from '../../../bot/access.ts';
import { sendDurably } from '../../../bot/durable-sender.ts';
import type { Messenger } from '../../../chat/adapter.ts';
import { type ChatUser, markChatOnly, mention } from '../../../chat/index.ts';
import { postOnce } from '../../../chat/post-once.ts';
import type { InterviewServices } from '../services.ts';
import type { Lobby, LobbyNotice } from '../store/lobbies.ts';
import { loadPeople } from './card.ts';
import { lacksChannel } from './lifecycle.ts';
import { isNews, postNews } from './news.ts';
import { buildNotice } from './notices.ts';
import { openLobbyThread } from './post.ts';

/** These attempts span about four and a half hours. */
const MAX_ATTEMPTS = 15;

/** @throws Error if a notice could not be sent. It stays queued for a retry, and doesn't hold up the others. */
export async function deliverNotices({ id }: Lobby, services: InterviewServices): Promise<void> {
  const { lobbies } = services.store;
  const failures: unknown[] = [];
  for (const notice of await lobbies.listNotices(id)) {
    const lobby = await lobbies.get(id);
    const messenger = lobby && services.messenger(lobby.channelRef.platform);
    if (!lobby || !messenger || notice.leaseExpiresAt > services.now()) continue;
    await sendDurably(services, {
      leaseName: `lobby notice ${notice.id}`,
      attemptCount: notice.attemptCount,
      maxAttempts: MAX_ATTEMPTS,
      claim: async (leaseExpiresAt) =>
        (await lobbies.leaseNotice(notice, leaseExpiresAt)) ? { ...notice, leaseExpiresAt } : undefined,
      async send() {
        const { kind, learner: actor, attemptCount } = notice;
        const attempt = { dedupeKey: `booking ${notice.id}`, isRetry: attemptCount > 0 };
        const tidy = isNews(kind)
          ? await postNews({ kind, actor, ...attempt }, lobby, messenger, services)
          : await sendToPerson({ ...notice, ...attempt }, lobby, messenger, services);
        await lobbies.deleteNotice(notice);
        await tidy?.();
      },
      postpone: lobbies.leaseNotice,
      giveUp: lobbies.deleteNotice,
    }).catch((error) => failures.push(error));
  }
  if (failures.length > 0) throw failures[0];
}

/** Returns a learner's account in the lobby's workspace. */
export async function findAccount(
  learner: number,
  lobby: Lobby,
  services: InterviewServices,
): Promise<ChatUser | undefined> {
  const { platform, workspaceId } = lobby.channelRef;
  const [id] = await listUserIds(learner, lobby.channelRef, services.store);
  const [person] = await loadPeople(lobby, services, [learner]);
  return id === undefined ? undefined : person && { platform, workspaceId, id, name: person.name };
}

/** Someone who blocks direct messages is mentioned in the card's thread instead. */
async function sendToPerson(
  { dedupeKey, isRetry, ...notice }: LobbyNotice & { dedupeKey: string; isRetry: boolean },
  lobby: Lobby,
  messenger: Messenger,
  services: InterviewServices,
): Promise<undefined> {
  const learner = notice.learner ?? lobby.learner;
  const user = await findAccount(learner, lobby, services);
  const blocks = user ? await buildNotice(notice, lobby, user, services) : [];
  if (!user || blocks.length === 0) return;
  const { id, channelRef } = lobby;
  const sent = await messenger.sendDirect(user, { blocks, dedupeKey }, isRetry);
  if (sent && lacksChannel(lobby))
    await services.store.lobbies.update(id, {
      channelRef: { ...sent.channelRef, isDirect: true },
      card: {},
    });
  if (sent || channelRef.isDirect || !lobby.card) return;
  const place = await openLobbyThread(lobby, messenger, services);
  await postOnce(
    messenger,
    place,
    { blocks: [mention(user), ...blocks].map(markChatOnly), dedupeKey },
    isRetry,
  );
}
