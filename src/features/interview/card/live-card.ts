/**
 * Keeps one live card in a thread in step with the round that it describes. It compares the
 * card that should be shown with what was posted, so it can be called at any time, and again after a crash.
 */

import { hash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Outbox } from '../../../chat/adapter.ts';
import { type Button, buttons, type ChannelRef, footnote, type MessageBlock } from '../../../chat/index.ts';
import { createKeyedQueue } from '../../../chat/ordering.ts';
import type { InterviewServices } from '../services.ts';
import type { Card, CardMessage, CardPosts } from './posts.ts';

interface CardSnapshot {
  readonly channelRef: ChannelRef;
  /** It is absent if no card should be live. */
  readonly card: Card | undefined;
  readonly posts: CardPosts;
}

/** An interview or a behavioral round. */
export interface CardSource {
  /** Unique among sources, in at most 18 characters. */
  readonly key: string;
  /** Reads the latest state. It resolves to undefined if that has been erased. */
  load(): Promise<CardSnapshot | undefined>;
  save(posts: CardPosts): Promise<unknown>;
}

type CardServices = Pick<InterviewServices, 'outbox' | 'cluster'>;

/** A card has at most this many buttons. */
const MAX_BUTTONS = 5;
/** A message that can't be edited this many times in a row has probably been deleted. */
const MAX_FAILED_EDITS = 3;
/** A message can't be empty. */
const MOVED_NOTE = footnote('The controls have moved to a newer message.');
const LEASE_POLL_MS = 200;
const MAX_LEASE_POLLS = 150;

/** Builds a row of as many of the first controls as fit, followed by the button that shows them all. */
export const buildCardButtons = (controls: readonly Button[], moreAction: string): MessageBlock =>
  buttons(...controls.slice(0, MAX_BUTTONS - 1), {
    action: moreAction,
    label: 'More',
    role: 'more',
  });

export const listCardBlocks = (card: Card | undefined): MessageBlock[] =>
  card ? [...card.summary, ...card.status] : [];

export const hashBlocks = (blocks: readonly MessageBlock[]): string =>
  hash('sha256', JSON.stringify(blocks)).slice(0, 12);

/**
 * Posts or edits the card, and retires the previous one.
 *
 * @returns The card's blocks if the bot can't post in the thread, so that a reply can carry them, and otherwise none.
 * @throws Error if a post fails for another reason. The next call finishes the work.
 */
export const syncCard = (source: CardSource, services: CardServices): Promise<MessageBlock[]> =>
  runExclusively(source.key, services, async () => {
    const snapshot = await source.load();
    if (!snapshot) return [];
    const { channelRef, card } = snapshot;
    const outbox = services.outbox(channelRef.platform);
    if (!outbox || channelRef.isBotAbsent) return listCardBlocks(card);
    try {
      await updateMessages(source, snapshot, snapshot.posts, outbox);
      return [];
    } catch (error) {
      if (await outbox.checkCanPost(channelRef)) return listCardBlocks(card);
      throw error;
    }
  });

async function updateMessages(
  source: CardSource,
  { channelRef, card, posts: stored }: CardSnapshot,
  posts: CardPosts,
  outbox: Outbox,
): Promise<void> {
  let { live, count = 0, cueCount = 0, retiring = [] } = posts;
  const getDedupeKey = () => `${source.key}-${count}`;
  const getPosts = () => ({ ...posts, count, cueCount, retiring, live });
  const addOpening = (hasOpening: boolean, blocks: readonly MessageBlock[]) => [
    ...((hasOpening && posts.opening) || []),
    ...blocks,
  ];

  if (live && live.messageId === undefined) {
    const found = await outbox.findByDedupeKey(live.channelRef, getDedupeKey());
    live = found && { ...live, messageId: found.messageId };
    if (found) count++;
    cueCount += live?.cueCount ?? 0;
    // An edit removes the key, so the message could not be found a second time.
    await source.save(getPosts());
  }
  const hasMoved = live !== undefined && live.channelRef.thread !== channelRef.thread;
  const hasOldCues = Boolean(live?.cueCount) && live?.topic !== card?.topic;
  const isSameCard =
    card &&
    live &&
    card.section === live.section &&
    (card.alert ?? live.alert) === live.alert &&
    !hasMoved &&
    !hasOldCues;
  const newCues = card?.cues?.slice(cueCount) ?? [];
  if (live?.messageId !== undefined) {
    const message = { ...live, messageId: live.messageId };
    live = undefined;
    if (isSameCard && newCues.length === 0) {
      const shown = message.cueCount ? continueCard(card, message.summary, message.hasOpening) : card;
      const edited = await editMessage(
        message,
        addOpening(message.hasOpening, listCardBlocks(shown)),
        outbox,
      );
      // A card that can't be edited is replaced, so that deleting it doesn't take the controls away.
      if (!edited.failedEditCount) live = { ...edited, alert: card.alert, summary: shown.summary };
    }
    if (!live)
      retiring = [...retiring, { ...message, summary: addOpening(message.hasOpening, message.summary) }];
  }
  if (card && !live) {
    const hasOpening = count === 0 || hasMoved;
    const shown =
      newCues.length > 0
        ? continueCard(card, [...(isSameCard ? [] : card.summary), ...newCues], hasOpening)
        : card;
    const { section, topic, alert, summary } = shown;
    const blocks = addOpening(hasOpening, listCardBlocks(shown));
    live = {
      channelRef,
      section,
      topic,
      alert,
      summary,
      hasOpening,
      cueCount: newCues.length,
      contentHash: hashBlocks(blocks),
    };
    await source.save(getPosts());
    const { messageId } = await outbox.post(channelRef, { blocks, dedupeKey: getDedupeKey() });
    live = { ...live, messageId };
    count++;
    cueCount += newCues.length;
  }

  const retired = await Promise.all(
    retiring.map((message) =>
      editMessage(message, message.summary.length > 0 ? message.summary : [MOVED_NOTE], outbox),
    ),
  );
  retiring = retired.filter(({ failedEditCount }) => failedEditCount);
  const updated = getPosts();
  if (JSON.stringify(updated) !== JSON.stringify(stored)) await source.save(updated);
}

/** A card that only continues the conversation notifies nobody again. */
const continueCard = (card: Card, summary: Card['summary'], isFirst: boolean): Card => ({
  ...card,
  summary,
  status: card.status.filter(({ kind }) => isFirst || kind !== 'mention'),
});

/** Edits a message unless it already has these blocks. It counts a failure, and gives up on the blocks after too many. */
async function editMessage<Message extends CardMessage>(
  message: Message,
  blocks: readonly MessageBlock[],
  outbox: Outbox,
): Promise<Message> {
  const contentHash = hashBlocks(blocks);
  if (contentHash === message.contentHash) return message;
  try {
    // On Slack, removing the key also erases the nonce that keeps an unconfirmed reply from being sent again.
    await outbox.edit(message, { blocks, ...(!message.isReply && { dedupeKey: '' }) });
  } catch {
    const failedEditCount = (message.failedEditCount ?? 0) + 1;
    if (failedEditCount < MAX_FAILED_EDITS) return { ...message, failedEditCount };
  }
  return { ...message, contentHash, failedEditCount: 0 };
}

const enqueue = createKeyedQueue();

/** Presses in the channel, presses in the thread and the timer are not ordered among themselves, in any process. */
export const runExclusively = <T>(
  key: string,
  { cluster }: CardServices,
  work: () => Promise<T>,
): Promise<T> =>
  enqueue(key, '', async () => {
    if (!cluster?.isMultiProcess) return work();
    for (let i = 0; i < MAX_LEASE_POLLS; i++) {
      const lease = await cluster.tryAcquireLease(key);
      if (lease) return work().finally(lease.release);
      await sleep(LEASE_POLL_MS);
    }
    throw new Error(`Timed out waiting for the lease ${key}`);
  });
