/** A card, and the record of the messages that show it. */

import type { ChannelRef, MessageBlock } from '../../../chat/index.ts';

/** Something that an interviewer has said with a press. */
export interface CardCue {
  /** It is shown only if it differs from the last heading in the thread. */
  readonly heading?: string | undefined;
  readonly blocks: readonly MessageBlock[];
}

/**
 * A card is what is being said, followed by the controls. It is posted again if it has a new section, topic, alert or
 * cue, so that the controls follow the conversation. Any other change is an edit.
 */
export interface Card {
  /** Identifies the summary, which is said once each time that this changes. */
  readonly section: string;
  /** Identifies news for the people whom the status mentions, because an edit notifies nobody. */
  readonly alert?: string | undefined;
  readonly topic?: string | undefined;
  /** It stays in the thread and is stored, so it must name nobody. */
  readonly summary: readonly MessageBlock[];
  /** Every cue so far, oldest first. Each is said once, and stays in the thread. */
  readonly cues?: readonly CardCue[] | undefined;
  /** The people, the time and the controls. Only the live card has them. */
  readonly status: readonly MessageBlock[];
}

export interface CardMessage {
  readonly channelRef: ChannelRef;
  readonly messageId: string;
  /** A hash of the blocks that the message has. */
  readonly contentHash?: string;
  readonly failedEditCount?: number;
}

/** Its `summary` is all that this message said, including cues. */
export interface PostedCard extends Omit<CardMessage, 'messageId'>, Omit<Card, 'status' | 'cues'> {
  /** It is absent until the platform has confirmed the post. */
  readonly messageId?: string;
  readonly hasOpening: boolean;
  /** Whether it only continues the conversation, and so leaves out the mentions. */
  readonly isSilent?: boolean;
  /** The number of cues in its summary. */
  readonly cueCount?: number;
}

/** What has been posted. It is stored as JSON. */
export interface CardPosts {
  /** The blocks that lead the first card in a thread, and stay there. */
  readonly opening?: readonly MessageBlock[];
  /** The messages that have the opening, which may quote the candidate's own question. */
  readonly openings?: readonly CardMessage[];
  /** The number of cards whose post was confirmed. */
  readonly count?: number;
  /** The number of cues in those cards. */
  readonly cueCount?: number;
  readonly live?: PostedCard | undefined;
  /** The last card that was retired, which the next one must not repeat. */
  readonly previous?: Pick<PostedCard, 'channelRef' | 'section' | 'alert'>;
  /** The messages whose buttons have yet to be removed. One with an empty summary is deleted. */
  readonly retiring?: readonly (CardMessage & Pick<Card, 'summary'>)[];
}

/** Returns the place whose readers can also read a round's thread. */
export const getCardAudience = (channelRef: ChannelRef): ChannelRef =>
  channelRef.isPrivateThread === false ? { ...channelRef, thread: undefined } : channelRef;
