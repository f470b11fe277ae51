/** A card, and the record of the messages that show it. */

import type { ChannelRef, MessageBlock } from '../../../chat/index.ts';

export interface Card {
  /** The card is posted again when this changes. Any other change is an edit. */
  readonly section: string;
  /** A new value also posts the card again, because an edit notifies nobody. */
  readonly alert?: string | undefined;
  /** A card that shows cues is also posted again when this changes, because they belong to the earlier topic. */
  readonly topic?: string | undefined;
  /** What remains of the card once it is retired. It is stored, so it must name nobody. */
  readonly summary: readonly MessageBlock[];
  /** The people, the time and the controls. */
  readonly status: readonly MessageBlock[];
  /**
   * Everything that interviewers have posted from their guides so far. New ones lead a new card, so that each is posted
   * once, and the controls follow the conversation.
   */
  readonly cues?: readonly MessageBlock[] | undefined;
}

export interface CardMessage {
  readonly channelRef: ChannelRef;
  readonly messageId: string;
  /** A hash of the blocks that the message has. */
  readonly contentHash?: string;
  readonly failedEditCount?: number;
  /** Whether it was sent as the reply to a request, and so has no deduplication key. */
  readonly isReply?: boolean;
}

interface PostedCard extends Omit<CardMessage, 'messageId'>, Omit<Card, 'status' | 'cues'> {
  /** It is absent until the platform has confirmed the post. */
  readonly messageId?: string;
  readonly hasOpening: boolean;
  /** The number of cues in its summary. */
  readonly cueCount?: number;
}

/** What has been posted. It is stored as JSON. */
export interface CardPosts {
  /** The blocks that lead the first card in a thread, and stay there. */
  readonly opening?: readonly MessageBlock[];
  /** The number of cards whose post was confirmed. */
  readonly count?: number;
  /** The number of cues in those cards. */
  readonly cueCount?: number;
  readonly live?: PostedCard | undefined;
  /** The messages whose buttons have yet to be removed. */
  readonly retiring?: readonly (CardMessage & Pick<Card, 'summary'>)[];
}

/** Returns the place whose readers can also read a round's thread. */
export const getCardAudience = (channelRef: ChannelRef): ChannelRef =>
  channelRef.isPrivateThread === false ? { ...channelRef, thread: undefined } : channelRef;
