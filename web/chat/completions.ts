/** Completes slash commands from their definitions. The server supplies only the values that those do not list. */

import type { WebAutocompleteQuery } from '../../adapters/web/wire.ts';
import type { CommandOptionSpec, CommandSpec } from '../../src/chat/adapter.ts';

export interface CommandCompletions {
  /** A suggestion replaces the text from this index up to the caret. */
  readonly replaceFromIndex: number;
  readonly suggestions: readonly CompletionSuggestion[];
  readonly usage?: CommandUsage;
  /** Set if the server can suggest more values. */
  readonly query?: Omit<WebAutocompleteQuery, 'channel' | 'thread'>;
}

export interface CompletionSuggestion {
  readonly insertText: string;
  readonly label: string;
  readonly detail?: string;
  /** True if it finishes the word being typed, so that Enter accepts it without the user selecting it first. */
  readonly isPreselected?: boolean;
}

export interface CommandUsage {
  /** The command and its subcommand, as in `/design submit`. */
  readonly command: string;
  readonly options: readonly {
    readonly option: CommandOptionSpec;
    readonly state: 'given' | 'current' | 'open';
  }[];
  /** Says what belongs at the caret. */
  readonly help: string;
}

interface CommandToken {
  readonly word: string;
  readonly startIndex: number;
}

const NO_COMPLETIONS: CommandCompletions = { replaceFromIndex: 0, suggestions: [] };
const MAX_SUGGESTIONS = 12;

export function getCommandCompletions(
  text: string,
  caret: number,
  commands: readonly CommandSpec[],
): CommandCompletions {
  const line = text.slice(0, caret);
  if (!line.startsWith('/') || line.includes('\n')) return NO_COMPLETIONS;
  const [first, ...args] = tokenize(line);
  const name = first?.word.slice(1).toLowerCase() ?? '';
  const [subToken, ...subArgs] = args;
  if (!subToken) return { replaceFromIndex: 0, suggestions: suggestNames(name, commands, '/') };
  const command = commands.find((candidate) => candidate.name === name);
  if (!command) return NO_COMPLETIONS;
  if (!command.subcommands) return completeOptions({ name }, command.options, args);
  if (subArgs.length === 0)
    return {
      replaceFromIndex: subToken.startIndex,
      suggestions: suggestNames(subToken.word, command.subcommands),
      usage: {
        command: `/${name}`,
        options: [],
        help: `one of ${command.subcommands.map((verb) => verb.name).join(', ')}`,
      },
    };
  const subcommand = command.subcommands.find((verb) => verb.name === subToken.word);
  return subcommand
    ? completeOptions({ name, subcommand: subcommand.name }, subcommand.options, subArgs)
    : NO_COMPLETIONS;
}

/** Splits a line into words. The last token is the one at the caret, and is empty after a space. */
function tokenize(line: string): CommandToken[] {
  const tokens = [...line.matchAll(/(?:[^\s"']|"[^"]*"?|'[^']*'?)+/g)].map(({ 0: word, index }) => ({
    word,
    startIndex: index,
  }));
  const last = tokens.at(-1);
  const endsInWord = last && last.startIndex + last.word.length === line.length;
  return endsInWord ? tokens : [...tokens, { word: '', startIndex: line.length }];
}

function completeOptions(
  command: { readonly name: string; readonly subcommand?: string },
  options: readonly CommandOptionSpec[],
  tokens: readonly CommandToken[],
): CommandCompletions {
  const given: Record<string, string> = {};
  const findPositional = () =>
    options.find(({ name, type }) => given[name] === undefined && type !== 'boolean' && type !== 'file');
  const findNamed = (word: string) => options.find(({ name }) => word.toLowerCase().startsWith(`${name}=`));
  for (const { word } of tokens.slice(0, -1)) {
    const named = findNamed(word);
    const flag = options.find(({ name, type }) => type === 'boolean' && name === word.toLowerCase());
    const option = named ?? flag ?? findPositional();
    if (named) given[named.name] = word.slice(named.name.length + 1);
    else if (option) given[option.name] = flag ? 'on' : unquote(word);
  }

  const { word, startIndex } = tokens.at(-1) ?? { word: '', startIndex: 0 };
  const named = findNamed(word);
  const current = named ?? findPositional();
  const prefixLength = named ? named.name.length + 1 : 0;
  const typed = unquote(word.slice(prefixLength));
  const choices = current?.type === 'boolean' ? ['on', 'off'] : (current?.choices ?? []);
  const valueSuggestions = findMatches(typed, choices, (choice) => choice).map((choice) => ({
    insertText: formatValue(choice),
    label: choice,
    isPreselected: isPrefix(typed, choice),
  }));
  // Option names are never preselected, because free text may well start like one.
  const remaining = options.filter(
    (option) => !named && given[option.name] === undefined && (option !== current || option.hasAutocomplete),
  );
  const nameSuggestions = findMatches(typed, remaining, ({ name }) => name).map(({ name, summary }) => ({
    insertText: `${name}=`,
    label: `${name}=`,
    detail: summary,
  }));
  return {
    replaceFromIndex: startIndex + prefixLength,
    suggestions: [...valueSuggestions, ...nameSuggestions].slice(0, MAX_SUGGESTIONS),
    usage: {
      command: `/${command.name} ${command.subcommand ?? ''}`.trim(),
      options: options.map((option) => ({
        option,
        state: option === current ? 'current' : given[option.name] === undefined ? 'open' : 'given',
      })),
      help: current ? `${current.name}: ${describeOption(current)}` : '',
    },
    ...(current?.hasAutocomplete && {
      query: { ...command, option: current.name, partialValue: typed, enteredOptions: given },
    }),
  };
}

const suggestNames = (
  typed: string,
  commands: readonly Pick<CommandSpec, 'name' | 'summary'>[],
  prefix = '',
): CompletionSuggestion[] =>
  findMatches(typed, commands, ({ name }) => name).map(({ name, summary }) => ({
    insertText: `${prefix}${name} `,
    label: `${prefix}${name}`,
    detail: summary,
    isPreselected: isPrefix(typed, name),
  }));

/** Lists the items that start with the text, and then those that contain it. An exact match needs no suggestions. */
function findMatches<T>(typed: string, items: readonly T[], getName: (item: T) => string): T[] {
  const text = typed.toLowerCase();
  if (items.some((item) => getName(item).toLowerCase() === text)) return [];
  return items
    .filter((item) => getName(item).toLowerCase().includes(text))
    .sort((a, b) => Number(isPrefix(typed, getName(b))) - Number(isPrefix(typed, getName(a))));
}

const isPrefix = (typed: string, name: string) =>
  typed !== '' && name.toLowerCase().startsWith(typed.toLowerCase());

const unquote = (word: string) => word.replace(/^(["'])(.*?)\1?$/s, '$2');

/** Returns the text that inserts a value into a command line, including the space after it. */
export const formatValue = (value: string): string =>
  /\s/.test(value) ? `"${value.replaceAll('"', '')}" ` : `${value} `;

const TYPE_NAMES: Readonly<Record<CommandOptionSpec['type'], string>> = {
  integer: 'whole number',
  number: 'number',
  boolean: 'on or off',
  file: 'a file',
  string: 'text',
  channel: 'a channel',
  member: 'a person',
};

/** Says what an option accepts and what it is for, as in "whole number, 1 to 9, optional. The cluster size". */
export function describeOption({ type, choices, min, max, required, summary }: CommandOptionSpec): string {
  const parts = [choices ? 'choose from the list' : TYPE_NAMES[type]];
  if (min !== undefined) parts.push(max === undefined ? `${min} or more` : `${min} to ${max}`);
  else if (max !== undefined) parts.push(`at most ${max}`);
  if (!required) parts.push('optional');
  return `${parts.join(', ')}. ${summary}`;
}

/** Returns the first command that accepts a file with this name, as in `/design submit`. */
export function findCommandForFile(fileName: string, commands: readonly CommandSpec[]): string | undefined {
  const acceptsFile = ({ accepts }: CommandOptionSpec) =>
    accepts?.endings.some((ending) => fileName.toLowerCase().endsWith(ending));
  for (const command of commands)
    for (const { name, options } of command.subcommands ?? [{ name: '', options: command.options }])
      if (options.some(acceptsFile)) return `/${command.name} ${name}`.trim();
  return undefined;
}
