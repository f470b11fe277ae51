import type * as z from 'zod';
import type {
  AssistantEndpointSpec,
  AssistantToolSpec,
  InterimReply,
  PostedMessage,
  WorkspaceMembership,
  WorkspaceRef,
} from '../chat/adapter.ts';
import type { ApiContract } from '../chat/endpoints.ts';
import type { GuestSessions } from '../chat/guest-sessions.ts';
import type {
  AttachmentsByField,
  ChannelRef,
  ChatEvent,
  ChatMessageEvent,
  ChatUser,
  Form,
  MessageBlock,
  Reply,
  ReplyThread,
  SelectOption,
} from '../chat/index.ts';
import { UserError } from '../chat/user-error.ts';
import type { Learner, PlatformIdentity, WorkspaceIdentity } from '../infra/db/index.ts';
import type { ActionParser } from './action-id.ts';

/**
 * A chat command. It is defined once, in its feature's `commands/` folder, with its options as a zod object.
 * Platform registration, parsing, autocompletion, help and argument errors are all derived from that
 * definition. The order of the schema's fields is the order of positional arguments, and `.describe()`
 * supplies their help text.
 *
 * @typeParam Services What its handlers need besides the request, as declared in the feature's `services.ts`.
 */
export interface Command<in Services = unknown> {
  readonly name: string;
  /** Other names that people try for this command. They don't run it, but the reply suggests it. */
  readonly synonyms?: readonly string[];
  /** A one-line description of at most 100 characters, which is Discord's limit. */
  readonly summary: string;
  /** Whether only the requesting user sees the reply. */
  readonly private?: boolean;
  /** Declares that the command has no side effects. */
  readonly readOnly?: true;
  /** Declares that others take part through its public replies, which therefore stay public outside the home channel. */
  readonly isGroupActivity?: true;
  /** Declares that its replies name no other member, so their Details and Share buttons outlive anyone else's erasure. */
  readonly isImpersonal?: true;
  /** Hides the command from ordinary members in Discord's picker. Only policies decide who may use it. */
  readonly isForManagers?: true;
  readonly assistantTool?: AssistantToolSpec;
  /** Builds a form that opens if the command has no options. `run` is called instead if there is none or it can't open. */
  form?(event: ChatEvent): Form | undefined;
  readonly input?: CommandInputSchema;
  /** Required whenever `input` and `run` are set. */
  readonly policy?: AuthorizationPolicy<Services, never>;
  run?(input: never, context: RequestContext & Services): Promise<Reply> | Reply;
  /**
   * A command with subcommands has no input of its own. `defaultSubcommand` runs when the user names none.
   */
  readonly subcommands?: Readonly<Record<string, Subcommand<Services>>>;
  readonly defaultSubcommand?: string;
  /**
   * The subcommands that Discord's picker lists, which by default is only the default one. The others can still be typed
   * as text, and each needs a button (see `command-buttons.ts`).
   */
  readonly pickerSubcommands?: readonly string[];
  /** Handlers for the buttons, selects and forms whose action id starts with `<command>:<action>`. */
  readonly actions?: Readonly<Record<string, BoundAction<Services>>>;
  /** The JSON endpoints of the command's views in the web app. Create these with `defineEndpoints`. */
  readonly endpoints?: Readonly<Record<string, Endpoint<Services>>>;
  /**
   * Handles anyone's messages in a thread that this command opened with `RequestContext.createThread`. Return
   * an empty reply to consume the message silently. Return `undefined` to decline it, in which case a mention
   * or direct message is routed as usual. Some platforms deliver only mentions, so offer buttons and forms as
   * well.
   */
  onThreadMessage?(
    message: ThreadMessage,
    context: RequestContext & Services,
  ): Promise<Reply | undefined> | Reply | undefined;
  /**
   * Sees a mention or direct message that names no command, before it is treated as a question. Return `undefined` to
   * decline it.
   */
  onFreeText?(text: string, context: RequestContext & Services): Promise<Reply | undefined>;
  /**
   * Like `onFreeText`, and before it, for a message that replies to `post` or is in its thread. The post may be anyone's,
   * so return `undefined` unless it is this command's.
   */
  onPostMention?(
    post: PostedMessage,
    text: string,
    context: RequestContext & Services,
  ): Promise<Reply | undefined>;
  /**
   * Called about once a minute in every process, and whenever a process leaves the cluster. Errors are
   * logged. `services.messenger` returns a given platform in only one process, so skip work for the platforms
   * that it does not return.
   */
  onTick?(services: Services): Promise<void>;
  /** Builds the bot's first message in a channel that it has joined, or returns `undefined` if the channel needs none. */
  buildGreeting?(channelRef: ChannelRef, services: Services): Promise<Reply | undefined>;
  /**
   * Ends the command's ongoing activity in channels from which the bot was removed. It must be idempotent.
   */
  onBotRemoved?(isRemoved: RemovedChannelPredicate, services: Services): Promise<void>;
  /**
   * Set by a command that posts on a schedule, so that its posts pause while the bot is not a member of a
   * workspace.
   */
  readonly schedules?: ScheduleHooks<Services>;
  /**
   * Suggests values for an option that has no fixed list of choices. At most 25 are shown. No policy guards
   * this method, so it has no access to the store.
   */
  complete?(
    option: string,
    partialValue: string,
    content: Omit<Services, 'store'> & Pick<RequestContext, 'commands'>,
    /** The other options as typed so far. */
    otherOptions: Readonly<Record<string, string | number | boolean>>,
    subcommand?: string,
  ): Promise<readonly SelectOption[]> | readonly SelectOption[];
  readonly examples?: readonly string[];
}

/** How a command keeps its scheduled posts in step with the workspaces that the bot belongs to. */
interface ScheduleHooks<in Services> {
  /** Resumes the schedules of a workspace that has added the bot again. */
  resume(workspace: WorkspaceIdentity, services: Services): Promise<void>;
  /** Suspends the schedules of a workspace that has removed the bot, and returns how many there were. */
  suspend(workspace: WorkspaceIdentity, services: Services): Promise<number>;
  /** Catches up with changes that happened while the bot was offline, and returns how many schedules it suspended. */
  reconcile(membership: WorkspaceMembership, services: Services): Promise<number>;
}

export type RemovedChannelPredicate = (channelRef: WorkspaceRef) => boolean;

/** All commands, keyed by name. */
export type CommandRegistry = ReadonlyMap<string, Command>;

export type CommandInputSchema = z.ZodObject;

/**
 * Decides who may use a command, subcommand or action. The router checks it before any handler runs. Button
 * arguments can be forged, so a policy must not trust them. `access.ts` has the building blocks.
 */
export interface AuthorizationPolicy<in Services = unknown, in Subject = ActionInteraction> {
  /** Who is allowed, as shown in help after "Only for". */
  readonly audienceDescription: string;
  /** Throws a `UserError` if the user is not allowed. It must have no side effects. */
  check(subject: Subject, context: RequestContext & Services): unknown;
  /**
   * For actions, loads what `check` will need while the learner is being looked up. On Postgres the two share
   * a round trip.
   */
  prefetch?(subject: Subject, services: Services): Promise<unknown>;
}

/** The user lacks the required administrative permission. It must be thrown before anything is changed. */
export class PermissionError extends UserError {}

/**
 * The policy for operations on the user's own data or on public data, such as content, and runs and designs
 * fetched by id.
 */
export const allowAll: AuthorizationPolicy<unknown, unknown> = { audienceDescription: 'anybody', check() {} };

export interface Subcommand<in Services = unknown> {
  readonly policy: AuthorizationPolicy<Services, never>;
  readonly summary: string;
  readonly private?: boolean;
  readonly assistantTool?: AssistantToolSpec;
  readonly input: CommandInputSchema;
  run(input: never, context: RequestContext & Services): Promise<Reply> | Reply;
}

/** What a button, select or form does. `Args` are the arguments in its id, parsed before any of this runs. */
export interface ActionHandler<in Services, in Args> {
  readonly policy: AuthorizationPolicy<Services, ActionInteraction<Args>>;
  /**
   * How the interaction is acknowledged. `update` edits the message, and `private` replies to the user alone.
   * `reply` is visible to everyone who could see the button. `form` opens a form, which is built
   * synchronously from the arguments and services.
   */
  readonly ackMode: 'update' | 'reply' | 'private' | 'form';
  /** Turns `update` into `private` for a control whose message has other content that must stay. */
  keepsMessage?(args: Args): boolean;
  /**
   * With `reply` or `private`, deletes the control's message if that is private, unless the request is refused. Unlike
   * with `update`, the reply appears at the bottom, below whatever the handler has posted.
   */
  readonly replacesMessage?: true;
  /**
   * With `form`, makes the reply to the submitted form visible to everyone who could see the button. It is
   * private by default.
   */
  readonly isResultPublic?: true;
  /** With `reply`, makes the reply public even under a private message. The button's label must say so. */
  readonly isAlwaysPublic?: true;
  /**
   * The most characters in a field of the submitted form, 4,000 by default. It applies when the form's own limits are no
   * longer known, as after a restart.
   */
  readonly maxFieldLength?: number;
  /** Marks a destructive action, which runs only from a button that `offerConfirmation` built for this user. */
  readonly requiresConfirmation?: true;
  /**
   * Builds the form. Returning `undefined` falls back to a private reply from `run`. The policy guards only
   * the submission and is not checked before the form opens, so the form must reveal nothing about other
   * users.
   */
  readonly form?: (
    interaction: ActionInteraction<Args>,
    services: Services,
    user: ChatUser,
    event: ChatEvent,
  ) => Form | undefined;
  readonly run: (
    interaction: ActionInteraction<Args>,
    context: RequestContext & Services,
  ) => Promise<Reply> | Reply;
}

/** A handler together with the parser of its arguments. Create these with `bindActionHandlers`. */
export interface BoundAction<in Services = unknown> extends ActionHandler<Services, unknown> {
  readonly definition: ActionParser & {
    /** Parses the id of the button that opens a form, if its arguments differ from those of the submitted form. */
    readonly opener?: ActionParser;
  };
}

/** One endpoint of the web app's JSON API. Its input is validated and authorized before `run` is called. */
export interface Endpoint<in Services = unknown> {
  readonly input: z.ZodType;
  readonly assistantTool?: AssistantEndpointSpec;
  readonly policy: AuthorizationPolicy<Services, never>;
  readonly run: (input: never, context: EndpointContext<object> & Services) => Promise<object> | object;
}

/** `channelRef` is the user's private channel, unless the browser named a conversation that the user can access. */
export interface EndpointContext<Progress = never> extends RequestContext {
  /** Sends an update ahead of the result, if the browser asked for updates. */
  reportProgress(update: Progress): void;
}

export interface ActionInteraction<Args = unknown> {
  /** The arguments in the action's id. They match its schema, but anyone can forge them. */
  readonly args: Args;
  /** The values chosen in a select. */
  readonly selectedValues: readonly string[];
  /** The submitted form fields, by name. */
  readonly fields: Readonly<Record<string, string | readonly string[]>>;
  /** The id of the message that holds the control. */
  readonly messageId?: string;
}

export interface ThreadMessage {
  readonly text: string;
  /** The subject that was passed to `RequestContext.createThread`. */
  readonly threadSubject: string;
  /** Whether the message was addressed to the bot, by a mention or as a direct message. */
  readonly isMention: boolean;
  /** What the user sent besides the text, which may then be empty. Any files are in `RequestContext.files`. */
  readonly ignoredContent?: ChatMessageEvent['ignoredContent'];
}

/** Returns the text or first choice of a submitted form field, or an empty string if it was left blank. */
export const getFormFieldValue = ({ fields }: ActionInteraction, name: string): string => {
  const value = fields[name];
  return typeof value === 'string' ? value : (value?.[0] ?? '');
};

/** Returns a parser's result, or throws a `UserError` if the parser returned an error message instead. */
export function unwrapOrThrow<T>(parsed: T | string): T {
  if (typeof parsed === 'string') throw new UserError(parsed);
  return parsed;
}

/** One request. A handler receives it merged with the services that its feature declares. */
export interface RequestContext {
  readonly channelRef: ChannelRef;
  readonly user: ChatUser;
  readonly learner: Learner;
  /** The unique key of this delivery. Use it as an idempotency key for writes. */
  readonly eventKey: string;
  /** Uploaded files, keyed by the name of their option or form field. */
  readonly files: AttachmentsByField;
  readonly chatEvent: ChatEvent;
  /** Every command, to be listed or described. `never` as their services keeps a handler from calling another by accident. */
  readonly commands: readonly Command<never>[];
  /** Signs people in to the web app from chat. It is absent unless `PUBLIC_URL` and `WEB_TOKEN` are set. */
  readonly guestSessions?: GuestSessions;
  /**
   * Waits without showing anything, while later messages in the conversation are handled. After a restart,
   * the handler runs again from the beginning.
   */
  sleep(ms: number): Promise<void>;
  /**
   * Silently cancels the learner's other requests in every process, because their data is being erased.
   * @param eventKeys The learner's unanswered events, some of which may not have started yet.
   */
  cancelOtherRequests(eventKeys: readonly string[]): Promise<void>;
  /** Forgets what **Back to form** would show these accounts. Features call `clearFormDrafts`, which includes this. */
  clearRejectedForms(identities: readonly PlatformIdentity[]): Promise<void>;
  /**
   * Builds a value for `Reply.thread`. The command receives the thread's messages through `onThreadMessage`,
   * across restarts, until `store.threads.release` is called. `threadSubject` is any string that helps the command
   * identify the thread, such as an id.
   */
  createThread(title: string, firstMessage: readonly MessageBlock[], subject?: string): ReplyThread;
}

/** The fields of a command or subcommand whose types follow from the schema of its options. */
interface TypedHandler<Services, Schema extends CommandInputSchema> {
  readonly input: Schema;
  readonly policy: AuthorizationPolicy<Services, z.infer<Schema>>;
  run(input: z.infer<Schema>, context: RequestContext & Services): Promise<Reply> | Reply;
}

type HandlerField = 'input' | 'policy' | 'run';
type GroupField = 'subcommands' | 'defaultSubcommand' | 'pickerSubcommands';

/**
 * Defines a command and infers the type of its input from the schema. The router validates the input before
 * it calls `run`.
 *
 * @example
 * export default defineCommand({
 *   name: 'echo',
 *   summary: 'Repeats a message',
 *   input: z.object({ message: z.string().describe('What to repeat') }),
 *   policy: allowAll,
 *   run: ({ message }) => reply(text(message)),
 * });
 */
export function defineCommand<Services, Schema extends CommandInputSchema>(
  definition: Omit<Command<NoInfer<Services>>, HandlerField | GroupField> &
    TypedHandler<NoInfer<Services>, Schema>,
): Command<Services> {
  return definition as unknown as Command<Services>;
}

export function defineSubcommand<Services, Schema extends CommandInputSchema>(
  definition: Omit<Subcommand, HandlerField> & TypedHandler<NoInfer<Services>, Schema>,
): Subcommand<Services> {
  return definition as unknown as Subcommand<Services>;
}

/** Defines a command that consists of subcommands, each created with `defineSubcommand`. */
export function defineCommandGroup<Services>(
  definition: Omit<Command<NoInfer<Services>>, HandlerField | 'form'> &
    Required<Pick<Command<NoInfer<Services>>, 'subcommands'>>,
): Command<Services> {
  return definition;
}

export { UserError };

/** Receives an interim notice to show until the reply is ready. */
export type InterimReplyListener = (notice: InterimReply) => void;
/** Produces the reply to a chat event, or `undefined` if nothing should be shown. */
export type ChatEventHandler = (
  event: ChatEvent,
  onProgress: InterimReplyListener,
) => Promise<Reply | undefined>;

/**
 * Implements a feature's API contract. Pass the result as a command's `endpoints`. A handler throws `UserError` to
 * reject a request. Requests are retried, so a handler that writes must be idempotent (see `RequestContext.eventKey`).
 *
 * @example
 * const endpoints = defineEndpoints<CourseApi, CourseServices>({
 *   'learn/lesson': { input: z.object({ id: z.string() }), policy: allowAll, run: ({ id }) => buildArticle(id) },
 * });
 */
export const defineEndpoints = <Api extends ApiContract, Services>(
  endpoints: {
    readonly [Name in keyof Api]: {
      readonly input: z.ZodType<Api[Name]['input']>;
      readonly policy: AuthorizationPolicy<Services, Api[Name]['input']>;
      run(
        input: Api[Name]['input'],
        context: EndpointContext<Api[Name]['progress']> & Services,
      ): Promise<Api[Name]['output']> | Api[Name]['output'];
    };
  },
) => endpoints as Readonly<Record<string, Endpoint<Services>>>;
