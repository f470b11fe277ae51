/** The state of a lobby, and what it can do in each kind of conversation. Times are epoch milliseconds. */

import type { PostedMessage } from '../../../chat/adapter.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import type { InterviewLevel } from '../../../content/problems/index.ts';
import type { MeetingPlace } from './meeting-place.ts';
import type { RoundKind } from './round-kinds.ts';

/** What one candidate has chosen. */
export interface Turn {
  readonly level: InterviewLevel;
  /** A behavioral round has one too, in case the candidate changes the kind of round. */
  readonly problem: string;
  /** The problems that the candidate has turned down. */
  readonly skippedProblems?: readonly string[];
  /** The name of a Leadership Principle. */
  readonly principle?: string;
  /** The candidate's own question, or a copy of `teamQuestion`, as plain text. */
  readonly question?: string;
  /** The ID of a question of the team's own, whose strong answer goes in the prep sheet. */
  readonly teamQuestion?: number;
  /** The text matched no problem, so the card has no Start, time or sheet yet. */
  readonly isUndecided?: true;
  /** When the candidate last saw the drawn problem, in epoch milliseconds. */
  readonly seenAt?: number;
  /** The interviewers have been told of a change, and haven't opened the prep sheet since. */
  readonly isChangeAnnounced?: true;
}

/** A lobby's round and its candidate's turn. It is stored as JSON. */
export interface RoundSetup extends Turn {
  readonly round: RoundKind;
  /** The card came from Interview each other, so the first interviewer gets a turn too. */
  readonly isMutual?: true;
  /** That turn, which is drawn when the pair forms. */
  readonly nextTurn?: Turn;
  /** It was opened or started through the web app's waiting room, so whoever waits in its chat is taken to the room too. */
  readonly usesWaitingRoom?: boolean;
  /** How often the card has been reopened for another turn. */
  readonly turnCount?: number;
  /** The rounds that it held before it was reopened, oldest first. See `getRoundKey`. */
  readonly earlierRoundKeys?: readonly string[];
}

/** What a lobby has posted. It is stored as JSON, and names nobody. */
export interface LobbyCard {
  readonly message?: PostedMessage;
  /** The message began as a reply, and became known when someone pressed it. */
  readonly wasReply?: true;
  readonly thread?: ChannelRef;
  /** Every piece of news in the thread, so that it can be deleted with an unused card. */
  readonly news?: readonly PostedMessage[];
  /** The latest news, which alone has buttons and names. `words` are what it says once it has lost both. */
  readonly prompt?: { readonly message: PostedMessage; readonly words: string; readonly kind: NewsKind };
}

/** A booked lobby is `reminded` an hour ahead, and `called` at its time. */
export const OPEN_STAGES = ['waiting', 'reminded', 'called'] as const;

export type LobbySide = 'candidate' | 'interviewer';
/** These notices go to the card's thread. `opened` calls everyone at the booked time. */
const NEWS_KINDS = ['joined', 'left', 'changed', 'proposed', 'opened', 'started-alone', 'next-turn'] as const;
export type NewsKind = (typeof NEWS_KINDS)[number];

export interface LobbyNotice {
  readonly kind: NewsKind | 'agreed' | 'reminder' | 'canceled' | 'missed';
  /** The recipient or, for news, whoever made it. */
  readonly learner: number | null;
}

export const isNews = (kind: LobbyNotice['kind']): kind is NewsKind => NEWS_KINDS.some((one) => one === kind);

export interface Lobby {
  readonly id: number;
  /** The candidate. */
  readonly learner: number;
  /** Learner IDs, in the order in which they joined. */
  readonly interviewers: readonly number[];
  readonly channelRef: ChannelRef;
  readonly setup: RoundSetup;
  /** Each key has one lobby that hasn't closed. It names a swap of roles or else the opening event. */
  readonly dedupeKey: string;
  /** The keys of the events that opened the lobby and started its round. */
  readonly openEvent: string;
  readonly startEvent: string | null;
  /** A lobby has `ended` once its round is over, and is `closed` if it was canceled or never used. */
  readonly stage: (typeof OPEN_STAGES)[number] | 'started' | 'ended' | 'closed';
  /** When the lobby last changed. */
  readonly activeAt: number;
  /** The agreed time. It stands until another is accepted. */
  readonly startsAt: number | null;
  /** The time that one side has proposed, and the other has yet to accept. */
  readonly proposedAt: number | null;
  readonly proposedBy: LobbySide | null;
  /** It leaves the lobby with the member who gave it. */
  readonly place: MeetingPlace | null;
  /** The calendar entry's SEQUENCE. */
  readonly revision: number;
  /** The calendar entry's UID, if it isn't the one derived from the lobby, as for a pair's second turn. */
  readonly calendarId: string | null;
  /** This is null where the bot can't post, so that the card is a reply, whose message is unknown. */
  readonly card: LobbyCard | null;
  /** The latest round that it started. See `getRoundKey`. */
  readonly roundKey: string | null;
  readonly at: number;
}

/** A change to a lobby, which is applied atomically. */
export interface LobbyChange extends Partial<Omit<Lobby, 'id'>> {
  /** Whoever gave `place`. */
  readonly placeGiver?: number;
  readonly joining?: { readonly learner: number; readonly at: number };
  readonly leaving?: readonly number[];
  readonly notices?: readonly LobbyNotice[];
}

/** Lists the keys of the rounds that a lobby has started, oldest first. */
export const listRoundKeys = ({ setup, roundKey }: Lobby): string[] => [
  ...new Set([...(setup.earlierRoundKeys ?? []), ...(roundKey === null ? [] : [roundKey])]),
];

export const hasClosedUnused = (lobby: Lobby): boolean =>
  lobby.stage === 'closed' && listRoundKeys(lobby).length === 0;

/** Whether the bot can post there by itself, as a booked card needs. */
export const canBookIn = ({ platform, isBotAbsent }: ChannelRef): boolean =>
  !isBotAbsent && !PLATFORM_TRAITS[platform].isSingleUser;

export const isSharedPlace = (channelRef: ChannelRef): boolean =>
  !channelRef.isDirect && canBookIn(channelRef);
