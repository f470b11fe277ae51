import {
  findClosestMatch,
  formatThousands,
  formatTruncatedInlineCode,
  getElementOrThrow,
  readSetting,
} from '@quorum/util';
import { takeWhile } from 'es-toolkit/array';
import { omit } from 'es-toolkit/object';
import * as z from 'zod';
import type { CommandOptionSpec, CommandSpec } from '../chat/adapter.ts';
import { describeAcceptedFiles, type FileConstraints } from '../chat/attachments.ts';
import { isIsoDate } from '../lib/time/index.ts';
import { readTimeOfDay } from '../lib/time/read/time-of-day.ts';
import { describeExpectedValue } from '../lib/validation.ts';
import { type Command, type CommandInputSchema, UserError } from './command.ts';
import { unwrapLeadingName, unwrapLeadingSpan } from './pasted-formatting.ts';

/**
 * Derives command specs, text parsing and error messages from a command's zod schema. An option's `.meta()`
 * may contain:
 * - `chat: 'file' | 'channel' | 'member'` for a platform type, and `accepts` for the allowed files.
 * - `title` for its label in a form.
 * - `hasAutocomplete: true` to ask the command for suggestions while the user types.
 * - `takesRemainingTokens: true` to collect all remaining tokens, such as `nodes=5 loss=0.1`.
 * - `takesFollowingWords: true` to also take the bare words after a named option, as in `days=mon wed fri`.
 * - `takesPhrase: true` to take several words by position, as in `/mock start food delivery`.
 * - `takesDate: true` to take a date of several words by position, as in `/daily pause March 5`.
 * - `takesOwnWords: true` to take everything up to the next option verbatim, as in `question=Design 3*4 shards`.
 * - `takesWholeInput: true` to take the entire input verbatim, including line breaks.
 */
interface OptionJsonSchema extends Partial<ParsingRules> {
  readonly type?: string;
  readonly description?: string;
  readonly enum?: readonly unknown[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly chat?: 'file' | 'channel' | 'member';
  readonly accepts?: FileConstraints;
  readonly hasAutocomplete?: boolean;
}

interface ParsingRules {
  readonly maxLength: number;
  readonly takesRemainingTokens: boolean;
  readonly takesFollowingWords: boolean;
  readonly takesPhrase: boolean;
  readonly takesDate: boolean;
  readonly takesOwnWords: boolean;
  readonly takesWholeInput: boolean;
}

type ParsableOption = CommandOptionSpec & ParsingRules;

/** The limit of an option whose schema has none. At this length, even a parser that takes quadratic time is fast. */
const DEFAULT_MAX_OPTION_LENGTH = 1000;

const cache = new WeakMap<CommandInputSchema, readonly ParsableOption[]>();

export function getCommandOptionSpecs(input: CommandInputSchema): readonly ParsableOption[] {
  let options = cache.get(input);
  if (options === undefined) {
    const schema = z.toJSONSchema(input, { io: 'input', unrepresentable: 'any' }) as {
      properties?: Record<string, OptionJsonSchema>;
      required?: readonly string[];
    };
    options = Object.entries(schema.properties ?? {}).map(([name, property]) => {
      const choices = property.enum?.map(String);
      const type =
        property.chat ??
        (property.type === 'integer' || property.type === 'number' || property.type === 'boolean'
          ? property.type
          : 'string');
      return {
        name,
        summary: `${property.description ?? name}${property.accepts ? `: ${describeAcceptedFiles(property.accepts)}` : ''}`,
        type,
        required: schema.required?.includes(name) ?? false,
        ...(isExplicitBound(property.minimum) && { min: property.minimum }),
        ...(isExplicitBound(property.maximum) && { max: property.maximum }),
        ...(choices && choices.length <= 25 && { choices }),
        ...(property.accepts && { accepts: property.accepts }),
        hasAutocomplete: property.hasAutocomplete ?? (choices !== undefined && choices.length > 25),
        maxLength: property.maxLength ?? DEFAULT_MAX_OPTION_LENGTH,
        takesRemainingTokens: property.takesRemainingTokens ?? false,
        takesFollowingWords: property.takesFollowingWords ?? false,
        takesPhrase: property.takesPhrase ?? false,
        takesDate: property.takesDate ?? false,
        takesOwnWords: property.takesOwnWords ?? false,
        takesWholeInput: property.takesWholeInput ?? false,
      };
    });
    cache.set(input, options);
  }
  return options;
}

/** Zod emits the safe-integer range when no bounds are set, which is not worth showing to users. */
const isExplicitBound = (value: number | undefined): value is number =>
  value !== undefined && Math.abs(value) < Number.MAX_SAFE_INTEGER;

export function toCommandSpec(command: Command<never>): CommandSpec {
  const toPublicOptions = (input: CommandInputSchema | undefined): CommandOptionSpec[] =>
    (input ? getCommandOptionSpecs(input) : []).map((option) =>
      omit(option, [
        'maxLength',
        'takesRemainingTokens',
        'takesFollowingWords',
        'takesPhrase',
        'takesDate',
        'takesOwnWords',
        'takesWholeInput',
      ]),
    );
  const { defaultSubcommand, pickerSubcommands = defaultSubcommand ? [defaultSubcommand] : undefined } =
    command;
  return {
    name: command.name,
    summary: command.summary,
    ...(command.readOnly && { readOnly: true }),
    ...(command.isForManagers && { isForManagers: true }),
    options: command.subcommands ? [] : toPublicOptions(command.input),
    assistantTool: command.assistantTool,
    ...(command.subcommands && {
      subcommands: Object.entries(command.subcommands).map(([name, subcommand]) => ({
        name,
        summary: subcommand.summary,
        isInPicker: pickerSubcommands?.includes(name) ?? true,
        options: toPublicOptions(subcommand.input),
        assistantTool: subcommand.assistantTool,
      })),
    }),
  };
}

/** Formats a usage line, such as `/simulate scenario [preset] [seed]`. */
export function formatCommandUsage(name: string, input: CommandInputSchema | undefined): string {
  const options = input ? getCommandOptionSpecs(input) : [];
  return [`/${name}`, ...options.map((o) => (o.required ? o.name : `[${o.name}]`))].join(' ');
}

/** Matches a time such as `9 am`, which is treated as one token. */
const TIME_OF_DAY = /(\b\d{1,2}(?:[:.]\d{2})?) +([ap]m)\b/gi;

/** Matches text in quotes, including the curly ones that phones and Slack substitute. */
const QUOTED = `(?:"[^"]*"|“[^“”]*”|["“”][^"“”]*["“”]|'[^']*'|‘[^‘’]*’)`;
const TOKEN = new RegExp(`(?:[^\\s"“”'‘]+|${QUOTED}|["“”'‘])+`, 'g');
const QUOTED_VALUE = new RegExp(`^${QUOTED}$`);
const QUOTED_NAME_BEFORE_TEXT = new RegExp(`^${QUOTED}(?= *(?:[\\r\\n]|\`{3}))`);

const stripQuotes = (quoted: string) => quoted.slice(1, -1);

/** Returns the first token of a line, without reading more of it than any command name needs. */
export const readFirstToken = (line: string): string =>
  tokenizeArguments(line.trimStart().slice(0, 100))[0] ?? '';

/** Splits a line on whitespace. Quoted text stays together, including after `name=`. */
export function tokenizeArguments(line: string): string[] {
  const tokens = line.replace(TIME_OF_DAY, '$1$2').match(TOKEN) ?? [];
  return tokens.map((token) => token.replace(/^(\w+=)?["“”'‘](.*)["“”'’]$/s, '$1$2'));
}

/** An option with a raised limit holds a learner's own text, such as a design, in which every character counts. */
const isOwnText = ({ maxLength, takesOwnWords }: ParsableOption) =>
  takesOwnWords || maxLength > DEFAULT_MAX_OPTION_LENGTH;

/** Matches formatted arguments or a formatted value. It also matches quoted text, in order to skip it. */
const FORMATTED_ARGUMENTS = new RegExp(
  `${QUOTED}|(?<!\\S)(\\w+=)?(([\`*_]).{1,${DEFAULT_MAX_OPTION_LENGTH}}?\\3)(?!\\S)`,
  'gs',
);

const unwrapArguments = (line: string, options: readonly ParsableOption[]): string =>
  line.replace(FORMATTED_ARGUMENTS, (match, key: string | undefined, span: string | undefined) => {
    if (!span || options.some((o) => isOwnText(o) && `${o.name}=` === key?.toLowerCase())) return match;
    const plain = unwrapLeadingSpan(span);
    return key ? `${key}"${plain}"` : plain;
  });

/** Removes pasted formatting from values that arrive in fields of their own, as those of a Discord command do. */
export function unwrapOptionValues(
  values: Readonly<Record<string, string | number | boolean>>,
  input: CommandInputSchema,
): Record<string, string | number | boolean> {
  const plain = { ...values };
  for (const option of getCommandOptionSpecs(input)) {
    const value = values[option.name];
    if (typeof value !== 'string' || value.length > option.maxLength) continue;
    if (option.takesWholeInput) plain[option.name] = unwrapLeadingName(value);
    else if (!isOwnText(option)) plain[option.name] = unwrapArguments(value, []);
  }
  return plain;
}

/**
 * Parses typed arguments into option values, keyed by name.
 * @throws UserError if an option is unknown or repeated, or if there are extra arguments.
 */
export function parseArgumentLine(
  line: string,
  name: string,
  input: CommandInputSchema,
): Record<string, string> {
  const options = getCommandOptionSpecs(input);
  const rawOption = options.find((o) => o.takesWholeInput);
  if (rawOption && !namesAnotherOption(line, options)) return parseRawLine(line, rawOption.name);
  const restOption = options.find((o) => o.takesRemainingTokens);
  const [values, rest] = cutOwnText(line, options);
  const extraPairs: string[] = [];
  const positional: string[] = [];
  let openPhrase: string | undefined;
  for (const token of tokenizeArguments(unwrapArguments(rest, options))) {
    const equalsIndex = token.indexOf('=');
    const key = equalsIndex > 0 ? token.slice(0, equalsIndex).toLowerCase() : '';
    const option = options.find((o) => o.name === key);
    if (option) {
      if (values[option.name] !== undefined && !option.takesRemainingTokens)
        throw new UserError(
          `You specified \`${option.name}\` twice. Usage: \`${formatCommandUsage(name, input)}\``,
        );
      const value = token.slice(equalsIndex + 1);
      values[option.name] =
        option.takesRemainingTokens && values[option.name] ? `${values[option.name]} ${value}` : value;
      openPhrase = option.takesFollowingWords && value !== '' ? option.name : undefined;
    } else if (equalsIndex > 0 && restOption) extraPairs.push(token);
    else if (equalsIndex > 0 && /^[a-z_]+$/i.test(key))
      throw new UserError(
        `${describeUnknownOption(name, key, options, '=')} Usage: \`${formatCommandUsage(name, input)}\``,
      );
    else {
      const flag = options.find((o) => o.type === 'boolean' && o.name === token.toLowerCase());
      if (flag) values[flag.name] = 'on';
      else if (isChannelMention(token, options)) positional.push(token);
      else if (openPhrase !== undefined) values[openPhrase] = `${values[openPhrase]} ${token}`;
      else positional.push(token);
    }
  }
  for (const option of options) {
    const [token] = positional;
    if (token === undefined) break;
    if (
      option.takesRemainingTokens ||
      option.type === 'boolean' ||
      option.type === 'file' ||
      // The channel may be left out, as in `/daily post 09:00`.
      (option.type === 'channel' && readTimeOfDay(token).kind !== 'not-understood') ||
      values[option.name] !== undefined
    )
      continue;
    // A non-numeric token, such as `2pc`, in the position of an integer goes to the rest option.
    if (restOption && option.type === 'integer' && !/^[-+]?[\d.]+$/.test(token)) break;
    const count = option.takesDate
      ? countDateWords(positional, options)
      : option.takesPhrase
        ? countPhraseWords(positional)
        : 1;
    if (count > 0) values[option.name] = positional.splice(0, count).join(' ');
  }
  if (restOption) {
    const namedValue = values[restOption.name];
    const restTokens = [...(namedValue ? [namedValue] : []), ...extraPairs, ...positional.splice(0)];
    if (restTokens.length > 0) values[restOption.name] = restTokens.join(' ');
  }
  if (positional.length > 0)
    throw new UserError(
      `Unexpected argument ${formatTruncatedInlineCode(positional.join(' '))}. Usage: \`${formatCommandUsage(name, input)}\``,
    );
  return values;
}

/** A channel is no part of the phrase before it, as in `at=9 am #general`. */
const isChannelMention = (token: string, options: readonly ParsableOption[]): boolean =>
  /^<?#/.test(token) && options.some(({ type }) => type === 'channel');

/** A date runs up to a channel's mention. One such as `2027-01-07` is complete, so a bare name may follow it. */
function countDateWords(tokens: readonly string[], options: readonly ParsableOption[]): number {
  if (isIsoDate(tokens[0] ?? '')) return 1;
  return takeWhile(tokens, (token) => !isChannelMention(token, options)).length;
}

/**
 * Takes a learner's own words out of a line, from their option's name to the next option's, so that their quotation
 * marks, formatting and equals signs stay as typed. Returns them by name, and the rest of the line.
 */
function cutOwnText(line: string, options: readonly ParsableOption[]): [Record<string, string>, string] {
  const own = options.find((option) => option.takesOwnWords);
  if (!own) return [{}, line];
  const names = options.map(({ name }) => name).join('|');
  const words = new RegExp(`(?<!\\S)${own.name}=(?!${QUOTED})(\\S.*?)(?=\\s(?:${names})=|$)`, 'is');
  const [match, typed] = words.exec(line) ?? [];
  return match && typed ? [{ [own.name]: typed.trim() }, line.replace(match, '')] : [{}, line];
}

/** A digit that no word follows is left for a later option, as in `chat 4`, but not in `top 5 songs`. */
function countPhraseWords(tokens: readonly string[]): number {
  const end = tokens.findIndex(
    (token, i) => /^\d$/.test(token) && !/^(?!with$)\p{L}/u.test(tokens[i + 1] ?? ''),
  );
  return end < 0 ? tokens.length : end;
}

/** Whether a line that would be taken whole has separate options, as in `payments design="…"`. */
function namesAnotherOption(line: string, options: readonly ParsableOption[]): boolean {
  const head = line.slice(0, line.search(/\n|```|$/));
  return options.some(
    ({ name, type, takesWholeInput }) =>
      !takesWholeInput && type !== 'file' && new RegExp(`(?:^|\\s)${name}=["“”'‘]`, 'i').test(head),
  );
}

function parseRawLine(line: string, name: string): Record<string, string> {
  const unnamed = unwrapLeadingName(line.trim()).replace(new RegExp(`^${name}=`, 'i'), '');
  const value = unwrapLeadingName(unnamed.trim());
  return value === '' ? {} : { [name]: value.replace(QUOTED_NAME_BEFORE_TEXT, stripQuotes) };
}

/**
 * Coerces option values and validates them against the command's schema.
 * @throws UserError with a message that says what is accepted.
 */
export function validateCommandOptions(
  rawOptions: Readonly<Record<string, string | number | boolean>>,
  name: string,
  input: CommandInputSchema,
  examples: readonly string[] = [],
): unknown {
  const options = getCommandOptionSpecs(input);
  const values: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(rawOptions)) {
    const option = options.find((o) => o.name === key);
    if (!option) throw new UserError(describeUnknownOption(name, key, options));
    if (typeof value === 'string' && value.length > option.maxLength)
      throw new UserError(
        `${key} can have up to ${formatThousands(option.maxLength)} characters, but you entered ${formatThousands(value.length)}. Please shorten it.`,
      );
    values[key] = typeof value === 'string' ? coerceOptionValue(value, option) : value;
  }
  const parsed = input.safeParse(values, { error: describeExpectedValue });
  if (parsed.success) return parsed.data;
  const issue = getElementOrThrow(parsed.error.issues, 0);
  const option = options.find((o) => o.name === issue.path[0]);
  const example = examples[0] ? ` Try \`${examples[0]}\`.` : ` Usage: \`${formatCommandUsage(name, input)}\``;
  if (!option) throw new UserError(`${issue.message}.${example}`);
  const value = values[option.name];
  if (value === undefined)
    throw new UserError(`Missing option \`${option.name}\`: ${toClause(option.summary)}.${example}`);
  const isUnread = typeof value === 'string' && (option.type === 'integer' || option.type === 'number');
  throw new UserError(
    `${isUnread ? readSetting(value).problem : ''}${option.name} must be ${describeAcceptedValues(option, issue)}, but you entered ${formatTruncatedInlineCode(String(value))}.${formatSuggestion(option, value)}${example}`,
  );
}

export function coerceOptionValue(typed: string, option: CommandOptionSpec): unknown {
  // A whole input, or a field of a Discord command, still has its quotes.
  const value = typed.replace(QUOTED_VALUE, stripQuotes);
  if (option.type === 'boolean') {
    if (/^(on|true|yes|1)$/i.test(value)) return true;
    if (/^(off|false|no|0)$/i.test(value)) return false;
  }
  if (option.type === 'integer' || option.type === 'number')
    return readSetting(value, { isWhole: option.type === 'integer' }).value ?? value;
  return value;
}

/** @param suffix What follows a suggested option's name where the user would type it. */
function describeUnknownOption(
  name: string,
  key: string,
  options: readonly ParsableOption[],
  suffix = '',
): string {
  const optionNames = options.map((option) => option.name);
  const suggestion = findClosestMatch(key, optionNames);
  return `/${name} has no option ${formatTruncatedInlineCode(key)}.${suggestion ? ` Did you mean \`${suggestion}${suffix}\`?` : ''}`;
}

function describeAcceptedValues(option: CommandOptionSpec, issue: z.core.$ZodIssue): string {
  if (option.choices) return `one of ${option.choices.join(', ')}`;
  if (option.type === 'boolean') return 'on or off';
  if (option.type !== 'integer' && option.type !== 'number')
    return toClause(issue.message).replace(/^must be /, '');
  if (issue.code === 'too_big' && option.max === undefined) return `at most ${issue.maximum}`;
  const range =
    option.min !== undefined && option.max !== undefined
      ? ` from ${option.min} to ${option.max}`
      : option.min !== undefined
        ? ` that is at least ${option.min}`
        : option.max !== undefined
          ? ` that is at most ${option.max}`
          : '';
  return `${option.type === 'integer' ? 'a whole number' : 'a number'}${range}`;
}

function formatSuggestion(option: CommandOptionSpec, value: unknown): string {
  const suggestion = option.choices && findClosestMatch(String(value), option.choices);
  return suggestion ? ` Did you mean \`${suggestion}\`?` : '';
}

const toClause = (sentence: string) =>
  sentence.charAt(0).toLowerCase() + sentence.slice(1).replace(/\.$/, '');
