/** What the bot and an adapter are to each other. */
import type { Accepts } from './file.ts';
import type { Block, Incoming, Option, Person, Place, Plan, Platform, Reply } from './index.ts';

/** What an adapter registers and completes; derived from the command definitions. */
export interface CommandSpec {
  readonly name: string;
  readonly summary: string;
  /** whatever is typed after it, it only shows or asks: where a text names it, one press runs it */
  readonly harmless?: true;
  readonly options: readonly OptionSpec[];
  /** where there are verbs, `options` is empty */
  readonly verbs?: readonly {
    readonly name: string;
    readonly summary: string;
    readonly options: readonly OptionSpec[];
  }[];
}

export interface OptionSpec {
  readonly name: string;
  readonly summary: string;
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'file' | 'channel' | 'member';
  readonly required: boolean;
  readonly min?: number;
  readonly max?: number;
  /** a fixed list of at most 25 */
  readonly choices?: readonly string[];
  /** of a file */
  readonly accepts?: Accepts;
  /** ask `Bot.complete` while the person types */
  readonly completes: boolean;
}

/** What stands in the place of an answer until it is ready. */
export interface Notice extends Reply {
  /**
   * It tells how far a private answer is: more follow, each in place of the one before, and at last the answer. An adapter
   * leaves out as many as it must, see `latest.ts`. Any other notice comes once.
   */
  readonly progress?: true;
}

/** The bot as adapters see it. */
export interface Bot {
  readonly commands: readonly CommandSpec[];
  /** At once, from the definitions alone: no store, no work. Never throws. */
  plan(incoming: Incoming): Plan;
  /**
   * Whether to hand over what people write there without a mention, in a thread that a reply has opened. For every
   * other thread, and for channels, it is false: that is their own conversation. Never rejects.
   */
  listens(thread: Place): Promise<boolean>;
  /**
   * The answer; undefined when there is nothing to show (this delivery was handled before, or `plan` was `form` or
   * `nothing`). Never rejects: what goes wrong becomes a private reply in plain words. An adapter asks for it when the
   * delivery's turn has come: see `conversations`. Where the answer takes long, `meanwhile` is handed what to
   * show until then in its place: what it waits for, with a button to cancel it. Where that is `silence`, the bot
   * waits because somebody may go on speaking: others are heard meanwhile, and nothing says that it is at work.
   */
  handle(incoming: Incoming, meanwhile?: (notice: Notice) => void): Promise<Reply | undefined>;
  /** what could follow what was typed; never rejects */
  complete(request: Completion): Promise<readonly Option[]>;
  /** of a form that is turned away unhandled: what was written, and the way back to it; nothing of anything else */
  back?(incoming: Incoming): readonly Block[];
  readonly spaces?: Spaces;
}

/** A server or workspace, or a place in one. */
export type Whereabouts = Pick<Place, 'platform' | 'space' | 'direct' | 'guest'>;

/** The bot is removed from servers and workspaces, and added again. Each may be told twice; none ever rejects. */
export interface Spaces {
  /** Schedules there stop; rounds, interviews and meetings end. What people have learnt stays theirs. */
  removed(space: Whereabouts): Promise<void>;
  /** Schedules that a removal has stopped go on. */
  added(space: Whereabouts): Promise<void>;
  /** Both for many at once, after a time without connection. `member` is undefined where the caller cannot tell. */
  settle(platform: Platform, member: (place: Whereabouts) => boolean | undefined): Promise<void>;
}

export type { Inbox, Left } from './inbox.ts';

export interface Completion {
  readonly name: string;
  readonly sub?: string;
  readonly option: string;
  readonly typed: string;
  /** the options typed before it, where the platform tells: presets depend on the scenario */
  readonly given?: Readonly<Record<string, string>>;
  readonly person: Person;
  readonly place: Place;
}

/** A running adapter. */
export interface Adapter extends Outbox {
  /** connected and ready to answer */
  ready(): boolean;
  /** From now on takes up what a process acknowledged and did not answer: see `Inbox`. Never rejects. */
  resume(): Promise<void>;
  /** where the platform calls over HTTP: answers its own requests, undefined for every other path */
  handle?(request: Request): Promise<Response> | undefined;
  close(): Promise<void>;
}

/** What an adapter needs of a logger; pino fits. */
export interface Log {
  debug(details: object, message: string): void;
  info(details: object, message: string): void;
  warn(details: object, message: string): void;
  error(details: object, message: string): void;
}

/** A message the bot has posted: enough to change it later or to look for it. */
export interface Posted {
  readonly place: Place;
  readonly message: string;
}

/** What the core may ask of an adapter without anybody having spoken. */
export interface Outbox {
  readonly platform: Platform;
  post(place: Place, reply: Reply): Promise<Posted>;
  /** With a thread, it is opened below the message; one that is there already is gone on with. */
  edit(posted: Posted, reply: Reply): Promise<void>;
  /**
   * A message to one person alone; undefined where they do not accept any. `again`: it may have arrived before, and is
   * then found by its marker instead of being sent twice.
   */
  direct(person: Person, reply: Reply, again?: boolean): Promise<Posted | undefined>;
  /**
   * Where a platform takes its time over pictures: hands them over ahead of their message, unseen. Never rejects.
   * @param awaited a whole group waits for them now, which is worth more of the rate limit
   */
  prepare?(place: Place, blocks: readonly Block[], awaited?: boolean): Promise<void>;
  /** the message with that marker in the channel's recent history */
  find(place: Place, marker: string): Promise<Posted | undefined>;
  /** posts a second the platform takes from all of the bot together; undefined where it sets no limit */
  readonly pace?: number;
  /** where the pace holds for each server or workspace by itself */
  readonly paceIn?: 'space';
  /** undefined if the bot may post there, else which permission or membership is missing, in words */
  obstacle(place: Place): Promise<string | undefined>;
}
