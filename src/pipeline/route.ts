/** Routes typed commands, free text and interactions to a command, subcommand or action. */

import { findClosestMatch, formatTruncatedInlineCode } from '@quorum/util';
import { splitActionId } from '../bot/action-id.ts';
import {
  coerceOptionValue,
  getCommandOptionSpecs,
  parseArgumentLine,
  readFirstToken,
  unwrapOptionValues,
  validateCommandOptions,
} from '../bot/argument-parser.ts';
import {
  type ActionInteraction,
  type AuthorizationPolicy,
  type BoundAction,
  type ChatEventHandler,
  type Command,
  type CommandInputSchema,
  type CommandRegistry,
  type InterimReplyListener,
  PermissionError,
  type RequestContext,
  UserError,
} from '../bot/command.ts';
import {
  buildSubcommandForm,
  COMMAND_BUTTON_PREFIX,
  SUBCOMMAND_ACTION_PATTERN,
} from '../bot/command-buttons.ts';
import { type ConfirmationServices, runIfConfirmed } from '../bot/confirmation.ts';
import { formatUnknownCommandMessage, replyToSmallTalk, stripGreeting } from '../bot/fallback-reply.ts';
import { unwrapCommandLine } from '../bot/pasted-formatting.ts';
import type { ParsedCommandLine, PostedMessage } from '../chat/adapter.ts';
import { isClickableCommand } from '../chat/command-links.ts';
import {
  type ChatEvent,
  EMPTY_REPLY,
  type Form,
  type MessageBlock,
  type Reply,
  text,
} from '../chat/index.ts';
import { isOneEditAway } from '../content/questions/index.ts';
import { savedReplyCommand } from './saved-replies.ts';

export type RouteMatch =
  | { readonly isIgnored: true }
  | { readonly errorBlocks: readonly MessageBlock[] }
  | {
      readonly command: Command;
      readonly private: boolean;
      /** A form to open instead of running the command. */
      readonly form?: Form;
      run(context: RequestContext): Promise<Reply> | Reply;
    }
  | {
      readonly command: Command;
      readonly action: BoundAction<ConfirmationServices>;
      readonly interaction: ActionInteraction;
      readonly isSubmission: boolean;
    };

/**
 * Whether the event is a click on one of the framework's own buttons, which cancel a long run or reopen a
 * rejected form.
 */
export const isBuiltInButtonPress = (event: ChatEvent, name: 'cancel' | 'form'): event is ButtonPressEvent =>
  event.kind === 'press' && /^(\w+):\w+$/.exec(event.action)?.[1] === name;

export type ButtonPressEvent = Extract<ChatEvent, { readonly kind: 'press' }> & {
  readonly action: `${string}:${string}`;
};

export function routeEvent(event: ChatEvent, commands: CommandRegistry): RouteMatch {
  switch (event.kind) {
    case 'command': {
      const line = unwrapCommandLine(`${event.name} ${event.argumentText ?? ''}`.trim(), commands);
      const [, name = event.name, argumentText = event.argumentText] =
        /^\/?(\S+)\s*(.*)$/s.exec(line ?? '') ?? [];
      const match = routeCommand(commands, name, argumentText, event.subcommand, event.options);
      const hasOptions = argumentText?.trim() || Object.keys(event.options ?? {}).length > 0;
      return 'run' in match && !hasOptions ? { ...match, form: match.command.form?.(event) } : match;
    }
    case 'message':
      return routeMessage(event.text.trim(), commands);
    case 'press': {
      const line = event.action.slice(COMMAND_BUTTON_PREFIX.length);
      const isCommand =
        event.action.startsWith(COMMAND_BUTTON_PREFIX) && isClickableCommand(line, [...commands.values()]);
      return isCommand ? routeMessage(line, commands) : routeInteraction(event, commands);
    }
    case 'choose':
    case 'submit':
      return routeInteraction(event, commands);
    // Help builds the home tab too, because both lead with the same uses.
    case 'home':
      return commands.has('help') ? routeCommand(commands, 'help', '') : { isIgnored: true };
  }
}

/** Every handler is invoked through this wrapper, so none can skip authorization. */
const withAuthorization =
  <Subject, Context extends RequestContext>(
    policy: AuthorizationPolicy<unknown, Subject>,
    run: (subject: Subject, context: Context) => Promise<Reply> | Reply,
  ) =>
  async (subject: Subject, context: Context): Promise<Reply> => {
    await policy.check(subject, context);
    return run(subject, context);
  };

const PERMISSION_LOOKUP_FAILED =
  'I couldn’t check your permissions. If you should have access, please try again in a minute.';

/**
 * Runs the handler, and if it fails for lack of permission, looks up the user's permissions and tries again.
 * The lookup can be slow, so only requests that need it pay for it.
 */
export const runWithPermissionLookupRetry = (
  handler: ChatEventHandler,
  event: ChatEvent,
  onProgress: InterimReplyListener,
) =>
  handler(event, onProgress).catch(async (error) => {
    if (!(error instanceof PermissionError && event.resolvePermissions)) throw error;
    onProgress(EMPTY_REPLY);
    const user = await event.resolvePermissions();
    if (!user) throw new UserError(`${error.message}\n\n${PERMISSION_LOOKUP_FAILED}`);
    return handler({ ...event, user }, onProgress);
  });

/** Matches a sentence that merely starts with the name of a command, such as "quiz me on caching". */
const SENTENCE_PATTERN = /^\w+ (?:me|my|an?|the|on|about|for|interviews?)\b[^=>\n]*$/i;

/** Whether a message that starts with a command's name is ordinary words, like "mock anyone?" or "quiz was hard today". */
function isSentence(line: string, commands: CommandRegistry): boolean {
  // As a command, "help" would be answered privately, which on Discord is a direct message that knows no group.
  if (SENTENCE_PATTERN.test(line) || /^help$/i.test(line)) return true;
  if (/^ask |[=\n]/i.test(line)) return false;
  // A single wrong option is more likely a typo, which deserves the command's own error.
  return (
    /(?:[?!]| please| pls)$/i.test(line) || (line.split(/\s+/).length > 2 && !hasValidOptions(line, commands))
  );
}

function routeMessage(message: string, commands: CommandRegistry): RouteMatch {
  // Slack has no slash commands in threads, so users repeat the whole of `/quorum quiz` after a mention.
  const line = unwrapCommandLine(message, commands) ?? message.replace(/^\/quorum\b\s*\/?(?=\w)/i, '/');
  const firstToken = readFirstToken(line);
  const name = firstToken.replace(/^\//, '').toLowerCase();
  if (
    firstToken.startsWith('/') ||
    (commands.has(name) && !(commands.has('ask') && isSentence(line, commands)))
  )
    return routeCommand(commands, name, line.slice(firstToken.length));
  const smallTalk = replyToSmallTalk(message);
  const match = routeCommand(commands, commands.has('ask') ? 'ask' : name, stripGreeting(message));
  if (!('run' in match)) return smallTalk ? { errorBlocks: smallTalk.blocks } : match;
  return {
    ...match,
    async run(context) {
      if (smallTalk) return smallTalk;
      for (const post of listParentPosts(context.chatEvent))
        for (const command of commands.values()) {
          const reply = await command.onPostMention?.(post, message, context);
          if (reply) return reply;
        }
      for (const command of commands.values()) {
        const reply = await command.onFreeText?.(message, context);
        if (reply) return reply;
      }
      return match.run(context);
    },
  };
}

/** Lists the post that a message replies to, and then the one that began its thread, whose ID the thread shares. */
function listParentPosts(event: ChatEvent): PostedMessage[] {
  if (event.kind !== 'message') return [];
  const { thread, ...channelRef } = event.channelRef;
  return [
    ...(event.replyTo ? [{ channelRef: event.channelRef, messageId: event.replyTo }] : []),
    ...(thread ? [{ channelRef, messageId: thread }] : []),
  ];
}

/**
 * Whether a message to the bot, where a command is listening, is itself a command. Unless it plainly starts with a
 * slash, it has to be brief and valid, like `mock status` or `simulate raft seed=2`, because "design a cache first" and
 * "`/leaderboard` reads from a cache" are answers.
 */
export function isCommandInThread(message: string, commands: CommandRegistry, needsSlash: boolean): boolean {
  if (message.startsWith('/')) return true;
  const line = unwrapCommandLine(message, commands);
  if (line === undefined) return false;
  if (!line.startsWith('/')) return !needsSlash && isBriefCommand(line, commands);
  const isFormattedAsWhole = /^[`*_]{1,6}[^`*]+[`*_]{1,6}$/.test(message);
  return isFormattedAsWhole || isBriefCommand(line.slice(1), commands);
}

function isBriefCommand(message: string, commands: CommandRegistry): boolean {
  const [name = '', ...words] = message.split(/\s+/);
  const command = commands.get(name.toLowerCase());
  if (!command || SENTENCE_PATTERN.test(message)) return false;
  if (words.length === 0) return true;
  if (command.subcommands && !Object.hasOwn(command.subcommands, words.shift() ?? '')) return false;
  return words.filter((word) => !word.includes('=')).length <= 1 && hasValidOptions(message, commands);
}

/**
 * Any words are a valid phrase, so several count only after a subcommand's name, as in "mock start food delivery."
 *
 * @param line A command line without its slash.
 */
function hasValidOptions(line: string, commands: CommandRegistry): boolean {
  const name = readFirstToken(line);
  const rest = line.slice(name.length);
  const selection = findInput(commands.get(name.toLowerCase()), rest);
  if (!selection) return false;
  const { input, remainingText } = selection;
  const values = parseValidOptions(remainingText, input);
  const phrase = remainingText === rest ? values?.[findPhraseOption(input)?.name ?? ''] : undefined;
  return values !== undefined && !phrase?.includes(' ');
}

/** Finds the schema that the text after a command's name must match, which may be a subcommand's. */
function findInput(command: Command | undefined, argumentText: string) {
  const selection = command && selectSubcommand(command, undefined, argumentText);
  if (!selection || 'errorBlocks' in selection) return undefined;
  const { input } = command.subcommands?.[selection.subcommand ?? ''] ?? command;
  return input && { ...selection, input };
}

const findPhraseOption = (input: CommandInputSchema | undefined) =>
  input && getCommandOptionSpecs(input).find(({ takesPhrase }) => takesPhrase);

/** Returns the options as they were typed, or `undefined` if they aren't valid. */
function parseValidOptions(argumentText: string, input: CommandInputSchema | undefined) {
  if (!input) return undefined;
  try {
    const values = parseArgumentLine(argumentText, '', input);
    validateCommandOptions(values, '', input);
    return values;
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

type InteractionEvent = Extract<ChatEvent, { readonly kind: 'press' | 'choose' | 'submit' }>;

/** Routes the button of a subcommand, or the form that it opened. It returns `undefined` for any other action. */
function routeSubcommandAction(event: InteractionEvent, commands: CommandRegistry): RouteMatch | undefined {
  const [, name = '', subcommandName = ''] = SUBCOMMAND_ACTION_PATTERN.exec(event.action) ?? [];
  const subcommand = commands.get(name)?.subcommands?.[subcommandName];
  if (!subcommand?.input) return undefined;
  const entered = Object.entries(event.kind === 'submit' ? event.fields : {})
    .map(([field, value]) => [field, [value].flat().join(' ').trim()])
    .filter(([, value]) => value !== '');
  const match = routeCommand(commands, name, '', subcommandName, Object.fromEntries(entered));
  return 'run' in match && event.kind !== 'submit'
    ? { ...match, form: buildSubcommandForm(event.action, subcommand, event.channelRef.platform) }
    : match;
}

function routeInteraction(event: InteractionEvent, commands: CommandRegistry): RouteMatch {
  const subcommandMatch = routeSubcommandAction(event, commands);
  if (subcommandMatch) return subcommandMatch;
  const id = splitActionId(event.action);
  const command =
    id.command === savedReplyCommand.name ? (savedReplyCommand as Command) : commands.get(id.command);
  const action = command?.actions?.[id.name];
  if (!command || !action?.policy)
    return rejectWith('This button has expired. Please run the command again.');
  const submitted = event.kind === 'submit';
  const { definition } = action;
  const args = (submitted ? definition : (definition.opener ?? definition)).parse(id.segments);
  if (args === undefined)
    return rejectWith(`This button is invalid or has expired. Run \`/${command.name}\` to start again.`);
  const interaction: ActionInteraction = {
    args,
    selectedValues: event.kind === 'choose' ? event.values : [],
    fields: event.kind === 'submit' ? event.fields : {},
    ...(event.message !== undefined && { messageId: event.message }),
  };
  const run = withAuthorization(
    action.policy,
    (subject: ActionInteraction, context: RequestContext & ConfirmationServices) =>
      action.requiresConfirmation
        ? runIfConfirmed(event.action, context, () => action.run(subject, context))
        : action.run(subject, context),
  );
  return { command, action: { ...action, run }, interaction, isSubmission: submitted };
}

function routeCommand(
  commands: CommandRegistry,
  typedName: string,
  line = '',
  subcommandName?: string,
  options?: Readonly<Record<string, string | number | boolean>>,
): RouteMatch {
  const command = commands.get(typedName.toLowerCase());
  // Treat `/quorum what is a quorum` as a question. Input with options is excluded, because it may be meant
  // for a private command.
  if (!command && commands.has('ask') && line.trim().includes(' ') && !line.includes('='))
    return routeCommand(commands, 'ask', `${typedName} ${line}`);
  if (!command) return rejectWith(formatUnknownCommandMessage(typedName, [...commands.values()]));
  const selection = selectSubcommand(command, subcommandName, line);
  if ('errorBlocks' in selection) return selection;
  const { remainingText, subcommand: selectedName } = selection;
  const subcommand = selectedName === undefined ? undefined : command.subcommands?.[selectedName];
  const { input, run, policy } = subcommand ?? command;
  const name = subcommand ? `${command.name} ${selectedName}` : command.name;
  if (!run || !input || !policy)
    return rejectWith(`/${name} can’t be used that way. Use \`/help ${command.name}\` to see its options.`);
  return {
    command,
    private: subcommand?.private ?? command.private ?? false,
    run(context) {
      const rawOptions = options
        ? unwrapOptionValues(options, input)
        : parseArgumentLine(remainingText, name, input);
      // Only examples of the same subcommand are helpful.
      const examples = command.examples?.filter(
        (example) => selectedName === command.defaultSubcommand || example.startsWith(`/${name} `),
      );
      return withAuthorization(policy, run)(
        validateCommandOptions(rawOptions, name, input, examples) as never,
        context,
      );
    },
  };
}

interface SubcommandSelection {
  readonly subcommand?: string;
  /** The text after the subcommand. */
  readonly remainingText: string;
}

/**
 * Selects the named subcommand, or the default one. A word that looks like a misspelled subcommand is
 * rejected.
 */
function selectSubcommand(
  { name, defaultSubcommand: fallback, subcommands }: Command,
  subcommandName: string | undefined,
  line: string,
): SubcommandSelection | { readonly errorBlocks: readonly MessageBlock[] } {
  if (!subcommands) return { remainingText: line };
  if (subcommandName !== undefined) return { subcommand: subcommandName, remainingText: line };
  const firstToken = readFirstToken(line);
  if (Object.hasOwn(subcommands, firstToken))
    return { subcommand: firstToken, remainingText: line.trimStart().slice(firstToken.length) };
  const names = Object.keys(subcommands);
  const suggestion =
    firstToken === '' || firstToken.includes('=') ? undefined : findClosestMatch(firstToken, names);
  // A subject's first word may resemble a subcommand, as in `/exercise read repair` and `/exercise lost updates`.
  // So may a member's name, as in `/progress Ben`.
  const fallbackInput = subcommands[fallback ?? '']?.input;
  const takesAnyWord =
    findPhraseOption(fallbackInput) ||
    (fallbackInput && getCommandOptionSpecs(fallbackInput)[0]?.type === 'member');
  const isTypo =
    suggestion !== undefined &&
    (!takesAnyWord ||
      (suggestion !== fallback &&
        isOneEditAway(firstToken.toLowerCase(), suggestion) &&
        parseValidOptions(line.trimStart().slice(firstToken.length), subcommands[suggestion]?.input)));
  if (fallback !== undefined && !isTypo) return { subcommand: fallback, remainingText: line };
  return rejectWith(
    firstToken === ''
      ? Object.entries(subcommands)
          .map(([n, { summary }]) => `\`/${name} ${n}\` ${summary}`)
          .join('\n')
      : `/${name} has no subcommand ${formatTruncatedInlineCode(firstToken)}.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Available subcommands: ${names.join(', ')}.`,
  );
}

const rejectWith = (message: string) => ({ errorBlocks: [text(message)] });

/** Implements `Bot.parseCommandLine`. */
export function parseCommandLine(line: string, commands: CommandRegistry): ParsedCommandLine | undefined {
  const [, name = '', rest = ''] = /^\/(\S+)(.*)$/.exec(line) ?? [];
  const selection = findInput(commands.get(name), rest);
  if (!selection) return undefined;
  const { subcommand, remainingText, input } = selection;
  try {
    const values = parseArgumentLine(remainingText, name, input);
    const options = getCommandOptionSpecs(input).flatMap((option) => {
      const value = values[option.name];
      return value === undefined ? [] : [[option.name, coerceOptionValue(value, option)]];
    });
    return { name, subcommand, options: Object.fromEntries(options) };
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}
