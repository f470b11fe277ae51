/**
 * The transactional outbox, through which the bot sends messages by itself. A feature enqueues a message in the
 * transaction that changes its subject, and defines a `MessageKind` that says what the message shows now. Only
 * `deliverMessage` posts, edits, deletes and retries. Times are epoch milliseconds.
 *
 * @example
 * const pauseNotice: MessageKind<Services> = {
 *   name: 'pause-notice',
 *   render: async ({ subject }, { store }) =>
 *     (await store.schedules.isPaused(subject)) ? { blocks: [text('Paused.')], isFinal: true } : undefined,
 * };
 * await store.transaction(async () => {
 *   await store.schedules.pause(id);
 *   await store.outbox.enqueue({ kind: pauseNotice.name, subject: id, place: channelRef });
 * });
 * // Call this in the feature's tick, and also right away if the message shouldn't wait for that.
 * await deliverDueMessages([pauseNotice], services);
 */

import { hash } from 'node:crypto';
import { MINUTE_MS } from '@quorum/util';
import {
  MessageNotFoundError,
  type Messenger,
  type PostedMessage,
  PostRefusedError,
  ThreadNotFoundError,
} from '../chat/adapter.ts';
import type { ClusterCoordination } from '../chat/cluster.ts';
import type { ChannelRef, ChatUser, MessageBlock, Platform, Reply } from '../chat/index.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import { runWithWorkClaim } from '../chat/request-context.ts';
import type { OutboxMessage, OutboxRepository, TransactionalStore } from '../infra/db/index.ts';

export interface OutboxStore extends TransactionalStore {
  readonly outbox: OutboxRepository;
}

export interface OutboxServices {
  readonly store: OutboxStore;
  readonly cluster?: ClusterCoordination | undefined;
  now(): number;
  messenger(platform: Platform): Messenger | undefined;
}

/** What a message shows now. */
interface MessageContent {
  /** With none, the message is deleted. */
  readonly blocks: readonly MessageBlock[];
  /** Where to post it, if not where it was enqueued for. A user gets a direct message. */
  readonly to?: ChannelRef | ChatUser;
  /** Set if it is no longer worth posting, though one that exists is still edited. */
  readonly isEditOnly?: boolean;
  /** Set if nothing will mark it as stale, so that its row can go. */
  readonly isFinal?: boolean;
  /** When to render it again, even if nothing has changed. */
  readonly nextAt?: number | undefined;
  /** What an edit adds. By default, it removes the deduplication key, and `dedupeKey: undefined` keeps it. */
  readonly edit?: Pick<Reply, 'dedupeKey' | 'thread'>;
  /** Runs in the transaction that records the post or the edit. */
  onSent?(posted: PostedMessage): Promise<unknown>;
}

/** The callbacks whose names start with `on` run in the transaction that drops the message's row. */
export interface MessageKind<Services, Details = unknown> {
  /** It is stored, so changing it takes a migration. */
  readonly name: string;
  /**
   * Set if a message isn't posted until those that were enqueued before it for its subject have been, even if one fails.
   * They all go to one place, so they are canceled together if that thread is deleted.
   */
  readonly isOrdered?: boolean;
  /**
   * Returns `undefined` if there is nothing left to say: the message isn't sent, and one that was stays as it is. A result
   * without blocks sends nothing now, and says when to ask again, or null for at the next change.
   */
  render(
    message: OutboxMessage<Details>,
    services: Services,
  ): Promise<MessageContent | { readonly nextAt: number | null } | undefined>;
  /** Someone has deleted the message, so its edits have stopped. Enqueue it again to replace it. */
  onDeleted?(message: OutboxMessage<Details>, services: Services): Promise<unknown>;
  /**
   * The message can't be posted: its recipient takes no direct messages, the retries have run out, its thread was
   * deleted, or the bot may not post in the channel that it was enqueued for. `reason` explains the last two. Without this
   * callback, the last is retried too.
   */
  onUndeliverable?(message: OutboxMessage<Details>, services: Services, reason?: string): Promise<unknown>;
}

/** This is under a minute, so that the next tick makes the first retry. */
const FIRST_RETRY_DELAY_MS = 30_000;
const MAX_RETRY_DELAY_MS = 30 * MINUTE_MS;
/** With these delays, this many attempts span about a day. */
const MAX_ATTEMPTS = 54;

export const isLastAttempt = ({ attemptCount }: OutboxMessage): boolean => attemptCount >= MAX_ATTEMPTS;

/**
 * Returns how long to wait after a failed attempt. The first seven attempts span about half an hour, and each further
 * one adds another half hour.
 *
 * @param attemptCount The number of attempts before the one that failed.
 */
export const computeRetryDelayMs = (attemptCount: number): number =>
  Math.min(MAX_RETRY_DELAY_MS, FIRST_RETRY_DELAY_MS * 2 ** attemptCount);

/** Identifies what a message shows. Mentions are left out, because only a post notifies anyone. */
export function hashBlocks(blocks: readonly MessageBlock[]): string {
  const shown = blocks
    .filter(({ kind }) => kind !== 'mention')
    .map((block) => ('bytes' in block ? { ...block, bytes: hash('sha256', block.bytes) } : block));
  return hash('sha256', JSON.stringify(shown)).slice(0, 12);
}

/**
 * Delivers the due messages of these kinds, and then any that their callbacks have enqueued. Each subject's go in order,
 * and no subject waits for another. It skips the platforms for which `services` has no messenger.
 *
 * @throws The first failure, which doesn't hold up the other messages. A later call retries it.
 */
export async function deliverDueMessages<Services extends OutboxServices>(
  kinds: readonly MessageKind<Services>[],
  services: Services,
  subject?: string | number,
): Promise<void> {
  const names = kinds.map(({ name }) => name);
  const tried = new Set<string>();
  const failures: unknown[] = [];
  const getVersion = ({ id, revision, messageId }: OutboxMessage) => `${id} ${revision} ${messageId}`;
  const deliverInOrder = async (messages: readonly OutboxMessage[]) => {
    for (const message of messages) {
      tried.add(getVersion(message));
      await deliverMessage(kinds, message, services).catch((error) => failures.push(error));
    }
  };
  for (;;) {
    const due = await services.store.outbox.listDue(names, services.now(), { subject });
    const untried = due.filter((message) => !tried.has(getVersion(message)));
    if (untried.length === 0) break;
    await Promise.all([...Map.groupBy(untried, (message) => message.subject).values()].map(deliverInOrder));
  }
  if (failures.length > 0) throw failures[0];
}

/**
 * Claims a due message, renders it, and posts, edits or deletes it. It does nothing while another attempt is under way,
 * or if the platform isn't connected. Don't call it in a transaction.
 *
 * @throws Whatever the platform, the database or the kind threw. The retry is already scheduled.
 */
export async function deliverMessage<Services extends OutboxServices>(
  kinds: readonly MessageKind<Services>[],
  due: OutboxMessage,
  services: Services,
): Promise<void> {
  const { store, cluster, now } = services;
  const kind = kinds.find(({ name }) => name === due.kind);
  const messenger = services.messenger(due.platform);
  if (!kind || !messenger) return;
  if (kind.isOrdered && (await store.outbox.postponeIfBehind(due.id, now() + FIRST_RETRY_DELAY_MS))) return;
  const claimAndSend = async () => {
    const message = await store.outbox.claim(due.id, now(), now() + computeRetryDelayMs(due.attemptCount));
    if (!message) return;
    await send(kind, message, messenger, services).catch(async (error: unknown) => {
      const { channelRef, messageId } = message;
      if (error instanceof MessageNotFoundError)
        return drop(message, services, () => kind.onDeleted?.(message, services));
      const mayBeBlocked = channelRef && messageId === null && kind.onUndeliverable;
      const refusal = error instanceof PostRefusedError ? error.message : undefined;
      const reason =
        mayBeBlocked && (refusal ?? (await messenger.checkCanPost(channelRef).catch(() => undefined)));
      if (reason) return giveUp(kind, message, services, reason);
      // A message that its kind only routes to a thread may be given another place next time.
      if (error instanceof ThreadNotFoundError && channelRef?.thread !== undefined) {
        if (kind.isOrdered) await store.outbox.removeUnposted(message);
        return giveUp(kind, message, services, error.message);
      }
      if (isLastAttempt(message)) await giveUp(kind, message, services);
      throw error;
    });
  };
  if (!cluster) return claimAndSend();
  // A change can make a message due while it is being sent, so only a lease keeps a second attempt away.
  const lease = await cluster.tryAcquireLease(`outbox ${due.id}`);
  if (lease) await runWithWorkClaim({ lease }, claimAndSend).finally(lease.release);
}

async function send<Services extends OutboxServices>(
  kind: MessageKind<Services>,
  message: OutboxMessage,
  messenger: Messenger,
  services: Services,
): Promise<void> {
  const { store } = services;
  const content = await kind.render(message, services);
  if (!content || !('blocks' in content))
    return store.outbox.finish(message, content ? content.nextAt : 'never');

  const { blocks, isFinal, isEditOnly, nextAt = null, to = message.channelRef } = content;
  const { channelRef, messageId, dedupeKey } = message;
  if (!to) throw new Error(`A ${kind.name} message has nowhere to go.`);
  const isRetry = message.attemptCount > 1;
  const known = channelRef && messageId !== null ? { channelRef, messageId } : undefined;
  const existing =
    known ?? (isRetry && 'channel' in to ? await messenger.findByDedupeKey(to, dedupeKey) : undefined);
  if (blocks.length === 0 || (isEditOnly && !existing)) {
    if (existing) await messenger.delete(existing);
    return store.outbox.finish({ ...message, messageId: null }, 'never');
  }

  const contentHash = hashBlocks(blocks);
  const next = isFinal ? 'never' : nextAt;
  // An attempt that failed may still have changed the message.
  if (known && !isRetry && contentHash === message.contentHash) return store.outbox.finish(message, next);

  if (known) await edit(known, content, messenger);
  const post = { blocks, dedupeKey };
  const posted =
    existing ??
    (await ('channel' in to ? messenger.post(to, post) : messenger.sendDirect(to, post, isRetry)));
  if (!posted) return giveUp(kind, message, services);

  const hasControls = blocks.some(({ kind }) => kind === 'buttons' || kind === 'select');
  const showsKey = !known && !hasControls && PLATFORM_TRAITS[message.platform].showsDedupeKey;
  // What an unconfirmed post shows is unknown. It is edited only once it is recorded, because an edit removes its key.
  const needsEdit = !known && !isFinal && (existing || showsKey);
  const settle = () => store.outbox.finish({ ...message, ...posted, contentHash }, next);
  await store.transaction(async () => {
    await (needsEdit ? store.outbox.finish({ ...message, ...posted }, 0) : settle());
    await content.onSent?.(posted);
  });
  if (!showsKey) return;
  // The post has arrived, so a failed edit is no failure to deliver it.
  await edit(posted, { blocks }, messenger).then(needsEdit ? settle : undefined, () => undefined);
}

const edit = (posted: PostedMessage, content: MessageContent, messenger: Messenger) =>
  messenger.edit(posted, { blocks: content.blocks, dedupeKey: '', ...content.edit });

const drop = ({ id }: OutboxMessage, { store }: OutboxServices, callback: () => unknown): Promise<void> =>
  store.transaction(async () => {
    await store.outbox.remove(id);
    await callback();
  });

/** A message that has been posted keeps its row, so that its next change gets another day of attempts. */
const giveUp = <Services extends OutboxServices>(
  kind: MessageKind<Services>,
  message: OutboxMessage,
  services: Services,
  reason?: string,
): Promise<void> =>
  message.messageId === null
    ? drop(message, services, () => kind.onUndeliverable?.(message, services, reason))
    : services.store.outbox.finish({ ...message, contentHash: null }, null);
