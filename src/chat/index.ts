/**
 * The types that the bot and its platform adapters share.
 *
 * An adapter decodes a platform payload into a `ChatEvent`, asks the bot for an `AckMode`, acknowledges the
 * event, then asks for the `Reply` and displays it. Adapters contain no business logic. Events, replies and
 * blocks are stored as JSON, so renaming a field needs a migration. Forms, buttons and
 * select options are also part of the web API, whose shapes must not change.
 *
 * Read next: `adapter.ts` (the bot and adapter interfaces), `ordering.ts` (reply order), `attachments.ts`
 * (uploaded files), `platforms.ts` (differences that users see), `post-once.ts` (posts that are safe to retry) and
 * `request-context.ts` (per-request state).
 */
import type { Attachment, FileConstraints } from './attachments.ts';

/** `page` is the web app. The value is part of stored keys, `/healthz` and `/metrics`. */
export type Platform = 'page' | 'discord' | 'slack' | 'mcp';

/**
 * Identifies a channel or thread. `workspaceId` is the workspace: a Discord server, a Slack workspace or the web
 * app. A conversation outside any workspace counts as its own workspace. `isDirect` is set for direct messages.
 */
export interface ChannelRef {
  readonly platform: Platform;
  readonly workspaceId: string;
  readonly channel: string;
  /** The thread's id, if this refers to a thread within the channel. */
  readonly thread?: string;
  /** True for a thread that the bot opened under a private message, which only the web app allows, and false under a public one. */
  readonly isPrivateThread?: boolean;
  readonly isDirect?: boolean;
  /** True if the bot is not a member here, so it can answer commands but cannot post on its own. */
  readonly isBotAbsent?: boolean;
}

/** A user's account on a chat platform. `workspaceId` is the id of the workspace. */
export interface ChatUser {
  readonly platform: Platform;
  readonly workspaceId: string;
  readonly id: string;
  readonly name: string;
  /**
   * True if the platform considers the user a manager, which allows them to set up the channel's schedules.
   */
  readonly isManager?: boolean;
  /** True if the user manages only this channel, like anyone who creates a channel in Slack. */
  readonly managesChannelOnly?: true;
  /** True if the user is no manager, but may delete other people's messages in this channel. */
  readonly isModerator?: true;
  /** True if the user may be unable to write in this channel or its threads. See `reportsRestrictions` in `platforms.ts`. */
  readonly isRestricted?: true;
}

export type NamedUser = Pick<ChatUser, 'id' | 'name'>;

interface ChatEventBase {
  /** The platform's id for this event. A redelivered event has the same id. */
  readonly id: string;
  readonly channelRef: ChannelRef;
  readonly user: ChatUser;
  /** The user's language as a BCP 47 tag, if the platform provides it. */
  readonly locale?: string;
  /**
   * An opaque id for the sender's network, set where anyone can create a new identity. Users with the same
   * source share one slot in fair queues. It is omitted on platforms that have real accounts.
   */
  readonly networkId?: string;
  /** The IANA time zone of the user's device or profile, if known. It becomes a new learner's default. */
  readonly timezone?: string;
  /** The color theme of the user's screen, if known. Diagrams in the reply match it, and are dark without it. */
  readonly theme?: 'light' | 'dark';
  /**
   * True if the button, select menu or form belongs to a private message, so the reply must be private too.
   */
  readonly private?: boolean;
  /**
   * Waits up to about a minute for the user's permissions, and resolves to undefined if they do not arrive.
   * It is present only if the platform was too slow to report them, in which case `user` may understate
   * them.
   */
  resolvePermissions?(): Promise<ChatUser | undefined>;
  /**
   * How many processes died while handling this event (at least 1). It is omitted on the
   * first attempt.
   */
  readonly crashedAttemptCount?: number;
}

/** Uploaded files, keyed by the name of the command option or form field. */
export type AttachmentsByField = Readonly<Record<string, readonly Attachment[]>>;

/**
 * A platform-independent user action: a command, button click, selection, form submission, message or visit
 * to the home screen.
 */
export type ChatEvent = ChatEventBase &
  (
    | {
        readonly kind: 'command';
        readonly name: string;
        /**
         * The parsed options, on platforms that provide them (Discord). `subcommand` is the subcommand, if there is
         * one.
         */
        readonly options?: Readonly<Record<string, string | number | boolean>>;
        readonly subcommand?: string;
        /**
         * The raw text after the command name, on platforms that do not parse options (Slack and the web
         * app).
         */
        readonly argumentText?: string;
        readonly files?: AttachmentsByField;
      }
    /** A button click. `message` is the id of the message that contains the button. */
    | { readonly kind: 'press'; readonly action: string; readonly message?: string }
    | {
        readonly kind: 'choose';
        readonly action: string;
        readonly values: readonly string[];
        readonly message?: string;
      }
    /** A form submission. `fields` is keyed by field name, and a multi-select field holds a list. */
    | {
        readonly kind: 'submit';
        readonly action: string;
        readonly fields: Readonly<Record<string, string | readonly string[]>>;
        readonly files?: AttachmentsByField;
        /** The users who were selected in the form. */
        readonly selectedUsers?: readonly NamedUser[];
        readonly message?: string;
      }
    /**
     * A typed mention or direct message, with the mention removed. `overheard` marks an ordinary message in
     * a thread that the bot follows (see `Bot.isListening`), which needs no reply.
     */
    | {
        readonly kind: 'message';
        readonly text: string;
        readonly overheard?: true;
        /** The ID of the message that this one replies to, on platforms that have replies as well as threads. */
        readonly replyTo?: string;
        /**
         * What the user sent that is missing from `text`. `attachment` covers files, voice clips, stickers and
         * forwarded messages. `edit` reports that an earlier message changed, so it is overheard and has no text.
         * `text` means that the platform withheld the whole message.
         */
        readonly ignoredContent?: 'attachment' | 'edit' | 'text';
        /** The uploaded files, under `file`. Nothing is downloaded unless a handler reads one. */
        readonly files?: AttachmentsByField;
      }
    /** The user opened the bot's home screen, which is App Home in Slack. */
    | { readonly kind: 'home' }
  );

export type ChatMessageEvent = Extract<ChatEvent, { readonly kind: 'message' }>;

/** Returns a key for the event that is unique across platforms. */
export const getChatEventKey = ({ channelRef, id }: Pick<ChatEventBase, 'channelRef' | 'id'>): string =>
  `${channelRef.platform}:${id}`;
export const getAccountKey = ({ platform, id }: ChatUser): string => `${platform}:${id}`;

/** Tells the adapter how to acknowledge an event before any work is done. */
export type AckMode =
  /**
   * A new message will be posted. If `private` is true, only the user sees it. `replacesForm` means that the click
   * would have opened a form if this process had its contents in memory, as another process may.
   */
  | { readonly type: 'reply'; readonly private: boolean; readonly replacesForm?: true }
  /**
   * The message that contains the button or select menu will be edited in place. Some of these events skip
   * the conversation's queue, because they cancel the task that may be blocking it.
   */
  | { readonly type: 'update'; readonly skipsQueue?: true }
  /** A form opens immediately. The bot builds it synchronously. */
  | { readonly type: 'form'; readonly form: Form }
  /** Nothing will be displayed. */
  | { readonly type: 'nothing' };

export interface Reply {
  /** The content. An empty list means that the bot deliberately does not respond. */
  readonly blocks: readonly MessageBlock[];
  /**
   * What a Discord or Slack channel sees instead of `blocks`: a headline, the image and up to four buttons. The bot
   * adds a Details button that shows the rest privately. Adapters never receive this field.
   */
  readonly summary?: readonly MessageBlock[];
  /** A second message that only the user sees. Discord can send it only after an interaction, and MCP never does. */
  readonly privateFollowUp?: readonly MessageBlock[];
  /**
   * True if only the user may see the reply. This overrides a public acknowledgment, as happens with errors.
   * If a message was going to be edited, it stays unchanged and this reply is sent separately.
   */
  readonly private?: boolean;
  /** True if this private reply takes the place of the private message whose control was used, which is deleted. */
  readonly replacesMessage?: true;
  /**
   * Names a series of private replies, of which a user needs only the latest. The one before is deleted if this process
   * sent it and the platform allows that: Discord does for 15 minutes, and Slack never does.
   */
  readonly series?: string;
  /** True if the reply explains why the request was rejected. */
  readonly isRejection?: true;
  readonly thread?: ReplyThread;
  /**
   * Renders the images that this reply's buttons are likely to show next. Slack takes seconds to accept a new image, so
   * its adapter uploads them while the user reads. They must hold nobody's data, and a stored reply loses this field.
   */
  renderNextImages?(): AsyncIterable<MessageBlock>;
  /**
   * A deduplication key of at most 25 characters. It is stored with the message (as a Discord nonce or Slack
   * metadata) so that a repeated post can be detected. An edit with an empty key removes it.
   */
  readonly dedupeKey?: string;
}

/**
 * A thread to open under a reply, with an optional first message. Where threads are unavailable, the first
 * message is posted after the reply instead.
 */
export interface ReplyThread {
  readonly title: string;
  readonly firstMessage: readonly MessageBlock[];
  /** Replaces `firstMessage` where no thread can be opened, because the bot will not hear replies there. */
  readonly firstMessageWithoutThread?: readonly MessageBlock[];
  /**
   * Called with the thread's location before anything is posted there, so that the bot can start following
   * it. In a direct conversation without threads, it receives that conversation. It is not called if a
   * channel's thread cannot be created.
   */
  onOpened?(channelRef: ChannelRef): Promise<void>;
  /** Called instead if this kind of channel has no threads, so that trying again would be useless. */
  onUnsupported?(): void;
}

export type MessageBlock = BlockContent & { readonly role?: BlockRole };

/** A table of plain text and marks. Each row starts with its heading, and a screen reader says a mark's `label`. */
export interface MarkGrid {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly (string | { readonly symbol: string; readonly label: string })[])[];
}

type BlockContent =
  /**
   * Markdown text with paragraphs, **bold**, *italic*, `code`, lists, > quotes and [links](https://…), but no
   * headings, tables or HTML. `{time:1763800000000}` shows an epoch-millisecond timestamp in each reader's
   * time zone (see `formatTimeTag`). `{channel:123}` shows the name of the channel with that id (see
   * `formatChannelTag`). A member's text goes in through `escapeMarkdown`. Every other text of a block is plain.
   */
  | {
      readonly kind: 'text';
      readonly markdown: string;
      /** The same content as a table, which the web app draws instead. */
      readonly grid?: MarkGrid;
    }
  | { readonly kind: 'heading'; readonly text: string }
  | { readonly kind: 'code'; readonly source: string; readonly language?: string }
  /**
   * A few short columns of plain text. Each row has one cell for every column. Discord has no tables, so there a row
   * is a line without its empty cells, which should therefore come last.
   */
  | {
      readonly kind: 'table';
      readonly columns: readonly { readonly title: string; readonly align?: 'right' }[];
      readonly rows: readonly (readonly string[])[];
    }
  /** An image. `alt` must convey the same information as text. */
  | {
      readonly kind: 'image';
      readonly name: string;
      readonly bytes: Uint8Array;
      readonly mime: ImageMimeType;
      readonly alt: string;
      readonly title?: string;
    }
  | { readonly kind: 'file'; readonly name: string; readonly bytes: Uint8Array; readonly title?: string }
  | { readonly kind: 'buttons'; readonly buttons: readonly Button[] }
  | {
      readonly kind: 'select';
      readonly action: string;
      readonly placeholder: string;
      readonly options: readonly SelectOption[];
      readonly min?: number;
      readonly max?: number;
    }
  /** A footnote, displayed as small gray text below the other blocks. */
  | { readonly kind: 'footnote'; readonly markdown: string }
  /**
   * Notifies the given users, or a role or user group by its id. Names in ordinary text never notify anyone.
   * Neither does an edit, so a public reply with a mention is sent as a new message instead of filling its
   * placeholder. An in-place update and `Messenger.edit` stay edits, and notify nobody.
   */
  | { readonly kind: 'mention'; readonly users: readonly NamedUser[]; readonly group?: string };

/** Says what a block is for, so that the interview room can treat it specially. Chat platforms ignore it. */
export type BlockRole =
  /** The latest of these rows is pinned above the message box. */
  | 'interview-controls'
  /** It is left out, because it says what the room already shows. */
  | 'chat-only'
  /** It is removed once the interview has moved on. */
  | 'turn'
  /** This menu becomes checkboxes, with which a candidate ticks their points during an interview. */
  | 'assessment'
  /** It is left out while those checkboxes show it beside the candidate's answer. */
  | 'strong-answer'
  /** This heading starts a debrief, which has a view of its own. */
  | 'debrief'
  /** It stays on the screen after an erasure has cleared everything else. */
  | 'erasure-warning'
  /** This menu stays a dropdown, however few its options are. */
  | 'compact-menu';

/** Says what a button is for, as `BlockRole` does for a block. */
export type ButtonRole =
  | Extract<BlockRole, 'chat-only' | 'turn'>
  /** It makes or takes back a move in a game, so the web chat keeps the message's buttons where they are. */
  | 'move'
  /** It finishes an answer, so the room first sends what is in the message box. */
  | 'done'
  /** It moves a team on. The room treats it as `done` for the candidate, and sends nothing for anyone else. */
  | 'next'
  /** It is like `done`, and takes the place of the room's Send button, so that an answer takes one press. */
  | 'send'
  /** It is like `send`, but with an empty message box it would skip the question. */
  | 'send-or-skip'
  /** The room shows it only to interviewers. */
  | 'interviewer-only'
  /** It pauses or ends the interview. The room pins its own buttons for that. */
  | 'stop'
  /** It lists the remaining controls, and is the only one that is pinned for those who watch. */
  | 'more';

export type TableBlock = Extract<MessageBlock, { readonly kind: 'table' }>;

type ImageMimeType = 'image/png' | 'image/gif';

export interface Button {
  /**
   * The action id, at most 100 characters long. It names the handler and its arguments, as in
   * `simulate:step:9f3k2:+1`.
   */
  readonly action: string;
  readonly label: string;
  readonly style?: 'primary' | 'danger';
  readonly disabled?: boolean;
  readonly role?: ButtonRole;
  /** Set if the message only asks to confirm this button. The web app shows this plain text in a dialog instead. */
  readonly confirmation?: { readonly question: string; readonly consequence: string };
  /** A page of the web app, relative to its root. In the web app's own chat, the button is a link to it. */
  readonly path?: string;
}

export interface SelectOption {
  readonly value: string;
  readonly label: string;
  readonly description?: string;
}

export interface Form {
  /** The action id, at most 100 characters long, in the same format as a button's. */
  readonly action: string;
  readonly title: string;
  /** Markdown that repeats the context, because an open form hides the message it came from. */
  readonly about?: string;
  readonly submit?: string;
  /** Discord allows at most five fields, or four if `about` is set. */
  readonly fields: readonly FormField[];
}

export type FormField = {
  readonly name: string;
  readonly label: string;
  readonly hint?: string;
  readonly required?: boolean;
} & (
  | {
      readonly kind: 'line' | 'paragraph';
      readonly value?: string;
      /** The most characters that the feature accepts (4,000 by default). The bot lowers it to the platform's limit. */
      readonly maxLength?: number;
      /** States the limit, in at most 100 characters. The bot sets it, and adapters show it with the hint. */
      readonly limitNotice?: string;
    }
  | {
      readonly kind: 'one' | 'several';
      readonly options: readonly SelectOption[];
      readonly value?: readonly string[];
    }
  /**
   * A single file upload, returned in the event's `files`. The accepted types are shown next to the field.
   */
  | { readonly kind: 'file'; readonly accepts: FileConstraints; readonly value?: undefined }
  /**
   * A picker for up to `maxSelected` workspace members. It returns a list of ids, and the names arrive in the
   * event's `people`.
   */
  | { readonly kind: 'people'; readonly maxSelected: number; readonly value?: undefined }
  /** A picker for one channel or, on Discord only, one role or voice channel. Its value is the id. */
  | { readonly kind: 'channel' | 'role'; readonly value?: string; readonly isVoice?: true }
);

export const text = (markdown: string): MessageBlock => ({ kind: 'text', markdown });
/** Returns a text block without surrounding whitespace, or no block if the text is blank. */
export const buildTextIfNotEmpty = (markdown: string): MessageBlock[] =>
  markdown.trim() === '' ? [] : [text(markdown.trim())];
/** Returns a Markdown tag that displays a timestamp in each reader's own time zone. */
export const formatTimeTag = (epochMs: number): string => `{time:${Math.round(epochMs)}}`;
/** Matches a time tag in Markdown. The first group is the time in epoch milliseconds. */
export const TIME_TAG_PATTERN = /\{time:(\d{1,15})\}/;
/** Returns a Markdown tag that displays the name of the channel with this id. */
export const formatChannelTag = (id: string): string => `{channel:${id}}`;
/** Matches a channel tag in Markdown. The first group is the channel's id. */
export const CHANNEL_TAG_PATTERN = /\{channel:([^\s{}]{1,80})\}/;
export const heading = (title: string): MessageBlock => ({ kind: 'heading', text: title });
export const code = (source: string, language?: string): MessageBlock => ({ kind: 'code', source, language });
/** Converts Markdown with code fences into text and code blocks, which adapters can split without breaking a fence. */
export const splitCodeBlocks = (markdown: string): MessageBlock[] =>
  markdown
    .split(/^```.*$/m)
    .flatMap((part, i) =>
      part.trim() === '' ? [] : (i % 2 === 0 ? text : code)(part.replace(/^\n+|\s+$/g, '')),
    );
export const table = (columns: TableBlock['columns'], rows: TableBlock['rows']): MessageBlock => ({
  kind: 'table',
  columns,
  rows,
});
/** Returns a table's header and then its rows, with no line break in any cell. */
export const listTableRows = ({ columns, rows }: TableBlock): string[][] =>
  [columns.map(({ title }) => title), ...rows].map((row) =>
    row.map((cell) => cell.replace(/\s+/g, ' ').trim()),
  );
/** Joins a row's cells into a line, for places that can't show a table. */
export const joinTableCells = (cells: readonly string[]): string =>
  cells.filter((cell) => cell.trim() !== '').join(' · ');
export const footnote = (markdown: string): MessageBlock => ({ kind: 'footnote', markdown });
export const markChatOnly = (block: MessageBlock): MessageBlock => ({ ...block, role: 'chat-only' });
export const buttons = (...list: readonly Button[]): MessageBlock => ({ kind: 'buttons', buttons: list });
export const mention = (...users: readonly NamedUser[]): MessageBlock => ({ kind: 'mention', users });
export const reply = (...blocks: readonly MessageBlock[]): Reply => ({ blocks });
/** The reply for an event that was handled but has nothing to display. */
export const EMPTY_REPLY: Reply = { blocks: [] };
export const privateReply = (...blocks: readonly MessageBlock[]): Reply => ({ blocks, private: true });
export const appendBlocks = (response: Reply, blocks: readonly MessageBlock[]): Reply => ({
  ...response,
  blocks: [...response.blocks, ...blocks],
});

/** Builds a reply with a button that opens a form, because a form opens only as the immediate response to a click. */
export const createOpenFormButtonReply = ({ action, title }: Form): Reply =>
  privateReply(text('One more step:'), buttons({ action, label: title, style: 'primary' }));

/** Replaces time and channel tags with plain text. */
const expandTags = (markdown: string): string =>
  markdown
    .replace(new RegExp(TIME_TAG_PATTERN, 'g'), (_, epochMs: string) => formatUtcDateTime(Number(epochMs)))
    .replace(new RegExp(CHANNEL_TAG_PATTERN, 'g'), '#$1');

/** Renders blocks as plain text for alt text, notifications and tests. */
export const toPlainText = (blocks: readonly MessageBlock[]): string =>
  blocks.map(blockToPlainText).join('\n');

function blockToPlainText(block: MessageBlock): string {
  switch (block.kind) {
    case 'text':
    case 'footnote':
      return expandTags(block.markdown);
    case 'heading':
      return block.text;
    case 'code':
      return block.source;
    case 'table':
      return listTableRows(block).map(joinTableCells).join('\n');
    case 'image':
      return block.alt;
    case 'file':
      return block.title ?? block.name;
    case 'buttons':
      return block.buttons.map((x) => `[${x.label}]`).join(' ');
    case 'select':
      return `(${block.placeholder}: ${block.options.map((o) => o.label).join(' | ')})`;
    case 'mention':
      return block.users.map(({ name }) => `@${name}`).join(' ');
  }
}

/** Formats a time as `2026-11-22 09:00 UTC`, for use when the reader's time zone is unknown. */
export const formatUtcDateTime = (epochMs: number): string =>
  Number.isNaN(new Date(epochMs).getTime())
    ? ''
    : `${new Date(epochMs).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

export { describeUnsavedReply, getDatabaseUnwritableReason } from './write-failures.ts';
