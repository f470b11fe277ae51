/**
 * The words the core and the adapters share, and all that an adapter may import. This room needs no other.
 *
 * An adapter turns what its platform sends into an `Incoming`, asks the bot for a `Plan` (how to acknowledge, at
 * once), acknowledges, then asks for the `Reply` and shows it. It decides nothing else.
 *
 * Then read: `adapter.ts`, what the bot and an adapter ask of each other; `order.ts`, in which order people are
 * answered; `file.ts`, what people hand over; `platforms.ts`, what differs between them for people; `request.ts`, what
 * goes with a request through every call.
 */
import type { Accepts, HandedFile } from './file.ts';

export type Platform = 'page' | 'discord' | 'slack' | 'mcp';

/**
 * Where something is said. `space` is a Discord server, a Slack workspace or the page; a conversation that belongs to
 * none of them is its own space. A direct message has `direct`.
 */
export interface Place {
  readonly platform: Platform;
  readonly space: string;
  readonly channel: string;
  /** inside a thread of that channel */
  readonly thread?: string;
  readonly direct?: boolean;
  /** the bot is no member there: it can answer who asks, and post nothing by itself */
  readonly guest?: boolean;
}

export interface Person {
  readonly platform: Platform;
  readonly space: string;
  readonly id: string;
  readonly name: string;
  /** may set up schedules for the channel: the platform's own notion of a manager */
  readonly manages?: boolean;
  /** manages this conversation and no more, as anybody does who opens one in Slack */
  readonly channelOnly?: true;
}

export type Named = Pick<Person, 'id' | 'name'>;

interface Heard {
  /** the platform's own id of this event: the same delivery twice has the same id */
  readonly id: string;
  readonly place: Place;
  readonly person: Person;
  /** where it was said in the person's language, BCP 47, where the platform tells */
  readonly locale?: string;
  /**
   * What a person cannot cheaply make new, where anyone may take another name: people of one source share their turns
   * with each other first. Where accounts are the platform's, it is left out.
   */
  readonly source?: string;
  /** the zone their device or profile is in, IANA, where the platform tells; where somebody new begins */
  readonly timezone?: string;
  /** the message a button, select or form sits on is seen by this person alone: so is what answers it */
  readonly private?: boolean;
  /**
   * Where the platform has not said in time what the person manages, so that they may count for less: waits for that, about a
   * minute at most. Undefined if it does not come.
   */
  ranked?(): Promise<Person | undefined>;
  /** it is taken up again: how many processes have died over it, at least 1; left out for what has just come */
  readonly ends?: number;
}

/** Files handed over, by the name of the option or field. Where people can choose several, all are listed. */
export type HandedFiles = Readonly<Record<string, readonly HandedFile[]>>;

export type Incoming = Heard &
  (
    | {
        readonly kind: 'command';
        readonly name: string;
        /** typed options (Discord), `sub` first where there is one … */
        readonly options?: Readonly<Record<string, string | number | boolean>>;
        readonly sub?: string;
        /** … or what was typed after the name (Slack, page) */
        readonly line?: string;
        readonly files?: HandedFiles;
      }
    /** a button; `message` names the message it sits on */
    | { readonly kind: 'press'; readonly action: string; readonly message?: string }
    | {
        readonly kind: 'choose';
        readonly action: string;
        readonly values: readonly string[];
        readonly message?: string;
      }
    /** a form handed in; fields by name, a list for several choices */
    | {
        readonly kind: 'submit';
        readonly action: string;
        readonly fields: Readonly<Record<string, string | readonly string[]>>;
        readonly files?: HandedFiles;
        /** who was chosen in it */
        readonly people?: readonly Named[];
        readonly message?: string;
      }
    /**
     * The bot was mentioned or written to; the mention itself is removed. `overheard`: neither, but it was said in a
     * thread in which the bot listens (see `Bot.listens`), and silence is an answer.
     */
    | { readonly kind: 'say'; readonly text: string; readonly overheard?: true }
    /** the person opened the bot's own page (Slack's App Home, the panel beside the page's chat) */
    | { readonly kind: 'home' }
  );

/** a delivery's name over all platforms */
export const deliveryKey = ({ place, id }: Pick<Heard, 'place' | 'id'>): string => `${place.platform}:${id}`;
export const accountOf = ({ platform, id }: Person): string => `${platform}:${id}`;

/** How the adapter acknowledges, before any work is done. */
export type Plan =
  /** a new message for everybody; `private` for the person alone */
  | { readonly how: 'reply'; readonly private: boolean }
  /**
   * The message the button or select sits on will be changed in place. `now`: it waits for nobody's turn, since it ends
   * what may hold the turn.
   */
  | { readonly how: 'update'; readonly now?: true }
  /** a form opens now; the bot has it ready without waiting for anything */
  | { readonly how: 'form'; readonly form: Form }
  /** nothing will be shown */
  | { readonly how: 'nothing' };

export interface Reply {
  /** none: `silence` is the answer */
  readonly blocks: readonly Block[];
  /**
   * For the person alone. Where the plan said public and the reply is private (an error), the adapter makes it so; where
   * a message was to be changed, it stays as it is and this stands by itself.
   */
  readonly private?: boolean;
  /** it says why what was asked for was not done */
  readonly refused?: true;
  readonly thread?: Thread;
  /** kept with the message, so that a repeated post can be recognised (Discord nonce, Slack metadata); at most 25 characters */
  readonly marker?: string;
}

/**
 * Opened under the reply, with a first message in it, unless that is empty. Where there can be none, the first message
 * follows the reply.
 */
export interface Thread {
  readonly title: string;
  readonly first: readonly Block[];
  /**
   * Told the thread's place before anything is posted in it, for a bot that will hear what people write there. Where a
   * direct conversation has no threads, it is that conversation. In a channel without the thread nobody is told.
   */
  opened?(place: Place): Promise<void>;
}

export type Block =
  /**
   * Markdown: paragraphs, **bold**, *italic*, `code`, lists, > quotes, [links](https://…). No headings, no tables, no
   * HTML. `{time:1763800000000}` is a moment (epoch ms) that each reader sees in their own zone, see `moment`;
   * `{channel:123}` a channel by its id, which each platform shows by its name, see `channelMark`.
   */
  | { readonly kind: 'text'; readonly markdown: string }
  | { readonly kind: 'heading'; readonly text: string }
  | { readonly kind: 'code'; readonly source: string; readonly language?: string }
  /** `alt` tells the whole story in words */
  | {
      readonly kind: 'image';
      readonly name: string;
      readonly bytes: Uint8Array;
      readonly mime: ImageType;
      readonly alt: string;
      readonly title?: string;
    }
  | { readonly kind: 'file'; readonly name: string; readonly bytes: Uint8Array; readonly title?: string }
  | { readonly kind: 'buttons'; readonly buttons: readonly Button[] }
  | {
      readonly kind: 'select';
      readonly action: string;
      readonly placeholder: string;
      readonly options: readonly Option[];
      readonly min?: number;
      readonly max?: number;
    }
  /** small grey print under the rest */
  | { readonly kind: 'aside'; readonly markdown: string }
  /** Calls people of that platform, or a role or user group by its id: they are told, as by no name in a text. */
  | { readonly kind: 'mention'; readonly people: readonly Named[]; readonly group?: string };

export type ImageType = 'image/png' | 'image/gif';

export interface Button {
  /** at most 100 characters: who handles it and the recipe or id it needs, `simulate:step:9f3k2:+1` */
  readonly action: string;
  readonly label: string;
  readonly style?: 'primary' | 'danger';
  readonly disabled?: boolean;
}

export interface Option {
  readonly value: string;
  readonly label: string;
  readonly description?: string;
}

export interface Form {
  /** at most 100 characters, as a button's */
  readonly action: string;
  readonly title: string;
  /** Markdown, as of a text: what the form asks about, repeated since a form hides the message it was opened from */
  readonly about?: string;
  readonly submit?: string;
  /** at most five, four with `about` (Discord) */
  readonly fields: readonly Field[];
}

export type Field = {
  readonly name: string;
  readonly label: string;
  readonly hint?: string;
  readonly required?: boolean;
} & (
  | { readonly kind: 'line' | 'paragraph'; readonly value?: string; readonly maxLength?: number }
  | {
      readonly kind: 'one' | 'several';
      readonly options: readonly Option[];
      readonly value?: readonly string[];
    }
  /** one file, which comes back among `files`; what it may be is told beside it */
  | { readonly kind: 'file'; readonly accepts: Accepts; readonly value?: undefined }
  /** people of that server, workspace or page; they come back as a list of ids, with their names among `people` */
  | { readonly kind: 'people'; readonly most: number; readonly value?: undefined }
);

export const text = (markdown: string): Block => ({ kind: 'text', markdown });
/** A moment in the words of a text: each reader sees it as their own clock shows it. */
export const moment = (at: number): string => `{time:${Math.round(at)}}`;
/** a moment as it stands in Markdown; its first group is epoch ms */
export const MOMENT = /\{time:(\d{1,15})\}/;
/** A channel in the words of a text, by its id. */
export const channelMark = (id: string): string => `{channel:${id}}`;
/** a channel as it stands in Markdown; its first group is the id */
export const CHANNEL = /\{channel:([^\s{}]{1,80})\}/;
export const heading = (words: string): Block => ({ kind: 'heading', text: words });
export const code = (source: string, language?: string): Block => ({ kind: 'code', source, language });
export const aside = (markdown: string): Block => ({ kind: 'aside', markdown });
export const buttons = (...list: readonly Button[]): Block => ({ kind: 'buttons', buttons: list });
export const mention = (...people: readonly Named[]): Block => ({ kind: 'mention', people });
export const reply = (...blocks: readonly Block[]): Reply => ({ blocks });
/** Heard, and nothing is to be shown for it. */
export const silence: Reply = { blocks: [] };
export const privately = (...blocks: readonly Block[]): Reply => ({ blocks, private: true });

/** moments and channels written out */
const written = (markdown: string): string =>
  markdown
    .replace(new RegExp(MOMENT, 'g'), (_, at: string) => utc(Number(at)))
    .replace(new RegExp(CHANNEL, 'g'), '#$1');

/** Plain words of a reply, for logs' counterparts: alt text, notifications, tests. */
export const plain = (blocks: readonly Block[]): string => blocks.map(plainWords).join('\n');

function plainWords(b: Block): string {
  switch (b.kind) {
    case 'text':
    case 'aside':
      return written(b.markdown);
    case 'heading':
      return b.text;
    case 'code':
      return b.source;
    case 'image':
      return b.alt;
    case 'file':
      return b.title ?? b.name;
    case 'buttons':
      return b.buttons.map((x) => `[${x.label}]`).join(' ');
    case 'select':
      return `(${b.placeholder}: ${b.options.map((o) => o.label).join(' | ')})`;
    case 'mention':
      return b.people.map(({ name }) => `@${name}`).join(' ');
  }
}

/** `2026-11-22 09:00 UTC`, where no reader's zone is known */
export const utc = (at: number): string =>
  Number.isNaN(new Date(at).getTime())
    ? ''
    : `${new Date(at).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

export { unwritable } from './unwritable.ts';
