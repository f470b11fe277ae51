/**
 * Keeps one live card in a thread in step with the round that it describes. It compares the
 * card that should be shown with what was posted, so it can be called at any time, and again after a crash.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { hashBlocks } from '../../../bot/outbox.ts';
import type { Messenger } from '../../../chat/adapter.ts';
import { type Button, buttons, type ChannelRef, type MessageBlock, text } from '../../../chat/index.ts';
import { createKeyedQueue } from '../../../chat/ordering.ts';
import type { Card, CardCue, CardMessage, CardPosts, PostedCard } from '../rules/card-posts.ts';
import type { InterviewServices } from '../services.ts';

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

type CardServices = Pick<InterviewServices, 'messenger' | 'cluster'>;

/** A card has at most this many buttons. */
const MAX_BUTTONS = 5;
/** A message that can't be edited this many times in a row has probably been deleted. */
const MAX_FAILED_EDITS = 3;
const LEASE_POLL_MS = 200;
const MAX_LEASE_POLLS = 150;

/** Builds a row of as many of the first controls as fit, followed by the button that shows them all. */
export const buildCardButtons = (controls: readonly Button[], moreAction: string): MessageBlock =>
  buttons(...controls.slice(0, MAX_BUTTONS - 1), {
    action: moreAction,
    label: 'More',
    role: 'more',
  });

/** Lists the blocks of a card that has to stand alone in a reply, with only its latest cue. */
export const listCardBlocks = (card: Card | undefined): MessageBlock[] =>
  card ? [...card.summary, ...listCueBlocks(card.cues?.slice(-1) ?? [], 0), ...card.status] : [];

/** Lists the cues from index `start` on, with a heading wherever that changes. */
const listCueBlocks = (cues: readonly CardCue[], start: number): MessageBlock[] =>
  cues.slice(start).flatMap(({ heading, blocks }, i) => {
    const lastHeading = cues.slice(0, start + i).findLast((cue) => cue.heading)?.heading;
    return heading && heading !== lastHeading ? [text(`**${heading}**`), ...blocks] : blocks;
  });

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
    const messenger = services.messenger(channelRef.platform);
    if (!messenger || channelRef.isBotAbsent) return listCardBlocks(card);
    try {
      await updateMessages(source, snapshot, messenger);
      return [];
    } catch (error) {
      if (await messenger.checkCanPost(channelRef)) return listCardBlocks(card);
      throw error;
    }
  });

async function updateMessages(
  source: CardSource,
  { channelRef, card, posts: stored }: CardSnapshot,
  messenger: Messenger,
): Promise<void> {
  let posts = stored;
  if (posts.live && posts.live.messageId === undefined) {
    const found = await messenger.findByDedupeKey(posts.live.channelRef, getDedupeKey(source, posts));
    posts = found ? confirmPost(posts, posts.live, found.messageId) : { ...posts, live: undefined };
    // An edit removes the key, so the message could not be found a second time.
    await source.save(posts);
  }
  posts = await editOrRetireLiveCard(posts, card, channelRef, messenger);
  if (card && !posts.live) {
    const planned = planPost(posts, card, channelRef);
    const blocks = listLiveBlocks(posts, planned, card);
    const live = { ...planned, contentHash: hashBlocks(blocks) };
    // Saving first lets the next call look for the message, if this one never learns whether it arrived.
    await source.save({ ...posts, live });
    const { messageId } = await messenger.post(channelRef, {
      blocks,
      dedupeKey: getDedupeKey(source, posts),
    });
    posts = confirmPost(posts, live, messageId);
    // With no button to hide it in, Discord shows the key below the text until an edit removes it.
    if (blocks.every(({ kind }) => kind !== 'buttons')) {
      await source.save(posts);
      await editMessage({ channelRef, messageId }, blocks, messenger);
    }
  }
  // The old controls go last, so that the thread is never without any.
  const retired = await Promise.all(
    (posts.retiring ?? []).map((message) => editMessage(message, message.summary, messenger)),
  );
  const updated = { ...posts, retiring: retired.filter(({ failedEditCount }) => failedEditCount) };
  if (JSON.stringify(updated) !== JSON.stringify(stored)) await source.save(updated);
}

const getDedupeKey = ({ key }: CardSource, { count = 0 }: CardPosts): string => `${key}-${count}`;

const confirmPost = (posts: CardPosts, live: PostedCard, messageId: string): CardPosts => ({
  ...posts,
  live: { ...live, messageId },
  ...(live.hasOpening && {
    openings: [...(posts.openings ?? []), { channelRef: live.channelRef, messageId }],
  }),
  count: (posts.count ?? 0) + 1,
  cueCount: (posts.cueCount ?? 0) + (live.cueCount ?? 0),
});

const countNewCues = ({ cues = [] }: Card, { cueCount = 0 }: CardPosts): number =>
  cues.slice(cueCount).length;

/** An alert that has passed is no news. */
const hasNews = (card: Card, shown: CardPosts['previous']): boolean =>
  card.section !== shown?.section || (card.alert !== undefined && card.alert !== shown.alert);

/** Lists what stays in a message once its controls have moved. */
const listLastingBlocks = ({ opening = [] }: CardPosts, { hasOpening, summary }: PostedCard) =>
  hasOpening ? [...opening, ...summary] : summary;

const listLiveBlocks = (posts: CardPosts, live: PostedCard, { status }: Card): MessageBlock[] => [
  ...listLastingBlocks(posts, live),
  ...status.filter(({ kind }) => !live.isSilent || kind !== 'mention'),
];

/** Brings the live card up to date where it is, or else adds it to those that are retiring. */
async function editOrRetireLiveCard(
  posts: CardPosts,
  card: Card | undefined,
  { thread }: ChannelRef,
  messenger: Messenger,
): Promise<CardPosts> {
  if (posts.live?.messageId === undefined) return posts;
  const live = { ...posts.live, messageId: posts.live.messageId };
  const { channelRef, section, alert, topic } = live;
  const staysInPlace =
    card &&
    channelRef.thread === thread &&
    card.topic === topic &&
    !hasNews(card, live) &&
    countNewCues(card, posts) === 0;
  if (staysInPlace) {
    const edited = await editMessage(live, listLiveBlocks(posts, live, card), messenger);
    // A card that can't be edited is replaced, so that deleting it doesn't take the controls away.
    if (!edited.failedEditCount) return { ...posts, live: { ...edited, alert: card.alert } };
  }
  return {
    ...posts,
    live: undefined,
    previous: { channelRef, section, alert },
    retiring: [...(posts.retiring ?? []), { ...live, summary: listLastingBlocks(posts, live) }],
  };
}

/** Describes the next message, which says only what its thread doesn't have yet. */
function planPost(posts: CardPosts, card: Card, channelRef: ChannelRef): PostedCard {
  const { previous, count = 0, cueCount = 0 } = posts;
  const { section, topic, alert, cues = [] } = card;
  const hasOpening = previous ? previous.channelRef.thread !== channelRef.thread : count === 0;
  return {
    channelRef,
    section,
    topic,
    alert,
    hasOpening,
    isSilent: !hasOpening && !hasNews(card, previous),
    summary: [
      ...(hasOpening || section !== previous?.section ? card.summary : []),
      ...listCueBlocks(cues, hasOpening ? 0 : cueCount),
    ],
    cueCount: countNewCues(card, posts),
  };
}

/**
 * Edits a message unless it already has these blocks, and deletes it if there are none. It counts a failure, and gives
 * up on the blocks after too many.
 */
async function editMessage<Message extends CardMessage>(
  message: Message,
  blocks: readonly MessageBlock[],
  messenger: Messenger,
): Promise<Message> {
  const contentHash = hashBlocks(blocks);
  if (contentHash === message.contentHash) return message;
  try {
    if (blocks.length === 0) await messenger.delete(message);
    else await messenger.edit(message, { blocks, dedupeKey: '' });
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
