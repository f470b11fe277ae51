/** Adds, changes, moves and removes the lines of a design. The rest of the text, with its comments, stays as written. */
import { partition } from 'es-toolkit';
import { AwsTranslation } from '../notation/aws/translate.ts';
import { flattenLines, type Line, splitIntoLines, startsTransaction } from '../notation/lines.ts';
import { hasTimeoutClause, startsTimeoutClause } from '../notation/timeouts.ts';
import { isWord, joinTokens } from '../notation/tokens.ts';
import { layOut } from './layout.ts';
import { formatPhrases, splitIntoPhrases } from './phrases.ts';

/** A declaration, a trigger or a statement with its exit, however many lines it is written on. */
export interface Entry {
  /** A block of compensating steps is edited as a `transaction` is. */
  readonly kind: 'component' | 'table' | 'cache' | 'flow' | 'transaction' | 'statement';
  /** The entry as one line, without its children. */
  readonly text: string;
  /** Line numbers start at 1. `lastLine` includes the children. */
  readonly line: number;
  readonly lastLine: number;
  readonly indent: number;
  /** The statements of a flow, a transaction or a branch that has blocks of its own. */
  readonly children: readonly Entry[];
}

const INDENT = 2;

function findLastLine({ block, tokens, number }: Line): number {
  const last = block.at(-1);
  return last ? findLastLine(last) : (tokens.at(-1)?.line ?? number);
}

/** A branch is shown on the line of its statement, unless it branches again or has a transaction. */
const hasNestedBlock = ({ block }: Line) =>
  block.some(
    ({ tokens }) =>
      startsTransaction(tokens) ||
      tokens.some((token) => isWord(token, 'if', 'else', ':')) ||
      hasTimeoutClause(tokens),
  );

function findKind(line: Line, isTopLevel: boolean): Entry['kind'] {
  const [first, second, third] = line.tokens;
  const word = first?.value;
  const isBlock =
    word?.startsWith('transact') ||
    word === 'for' ||
    (word === 'compensate' && !third) ||
    hasNestedBlock(line);
  if (!isTopLevel) return isBlock ? 'transaction' : 'statement';
  if (second?.value === ':') return 'component';
  if (['on', 'every', 'workflow', 'steps', 'state', 'statemachine'].includes(word ?? '')) return 'flow';
  return word === 'table' || word === 'cache' ? word : 'component';
}

function toEntry(line: Line, isTopLevel: boolean): Entry {
  const kind = findKind(line, isTopLevel);
  const hasChildren = kind === 'flow' || kind === 'transaction';
  const exit = hasChildren ? '' : line.block.map(({ tokens }) => joinTokens(tokens)).join('; ');
  return {
    kind,
    text: `${joinTokens(line.tokens)} ${exit}`.trim(),
    line: line.number,
    lastLine: findLastLine(line),
    indent: line.indent,
    children: hasChildren ? joinCallBranches(line.block) : [],
  };
}

/** A call's `on timeout` and `else` can have lines of their own. They are part of its entry, unless one has nested blocks. */
function joinCallBranches(lines: readonly Line[]): Entry[] {
  const entries: Entry[] = [];
  const pending = [...lines];
  for (let line = pending.shift(); line; line = pending.shift()) {
    const end = isWord(line.tokens[0], 'call')
      ? pending.findIndex(({ tokens }) => !startsTimeoutClause(tokens) && !isWord(tokens[0], 'else'))
      : 0;
    const call = toEntry(line, false);
    const branches = pending.splice(0, end === -1 ? pending.length : end).map((one) => toEntry(one, false));
    // The `else` must come first, because after the steps of `on timeout` it could belong to the last of them.
    const [elses, timeouts] = partition(branches, ({ text }) => /^else\b(?! on time)/i.test(text));
    if ([call, ...branches].every(({ kind }) => kind === 'statement'))
      entries.push({
        ...call,
        text: [call, ...elses, ...timeouts].map(({ text }) => text).join(' '),
        lastLine: (branches.at(-1) ?? call).lastLine,
      });
    else entries.push(call, ...branches);
  }
  return entries;
}

/** Lists the entries at the top level, including those that have mistakes. */
export const listEntries = (text: string): Entry[] => splitIntoLines(text).map((line) => toEntry(line, true));

export const flattenEntries = (entries: readonly Entry[]): Entry[] =>
  entries.flatMap((entry) => [entry, ...flattenEntries(entry.children)]);

/** Whether a line of the text belongs to an entry, and not to one of its children. */
export const isOwnLine = ({ line, lastLine, children }: Entry, number: number): boolean =>
  number >= line && number < (children[0]?.line ?? lastLine + 1);

const splitText = (text: string) => text.split(/\r\n?|\n/);
const readLines = (text: string, { line, lastLine }: Entry) => splitText(text).slice(line - 1, lastLine);

function spliceLines(text: string, line: number, count: number, added: readonly string[] = []): string {
  const lines = splitText(text);
  lines.splice(line - 1, count, ...added);
  return lines.join('\n');
}

const shiftLines = (lines: readonly string[], columns: number) =>
  lines.map((line) => {
    const indent = line.replaceAll('\t', '    ').search(/\S/);
    return indent < 0 ? line : ' '.repeat(Math.max(0, indent + columns)) + line.trimStart();
  });

/** A transaction without statements is a syntax error, so it goes when its last statement does. */
function removeEmptyTransaction(text: string): string {
  const empty = flattenEntries(listEntries(text)).find(
    ({ kind, children }) => kind === 'transaction' && children.length === 0,
  );
  return empty ? spliceLines(text, empty.line, 1) : text;
}

/** Returns the number of the line after a flow, which includes the indented comments at its end. */
function findEndOfFlow(text: string, flow: Entry): number {
  const following = [...splitText(text).slice(flow.lastLine), ''];
  return flow.lastLine + 1 + following.findIndex((line) => !/^\s+(#|--|\/\/)/.test(line));
}

const isReturn = (step: string) => /^return\b/i.test(step);

/** Whether a step marks the row that started its flow as done, which an outbox does after its work. */
function isMarkingDone(flow: Entry, step: string): boolean {
  const table = /^on change in (\w+)/.exec(flow.text)?.[1];
  return step.startsWith(`update ${table} set status = 'done'`) && !step.includes(' else ');
}

/**
 * Returns the number that a new step will have. It goes at the end of its flow, but before a final step that returns or
 * marks the work as done.
 */
export function findLineForStep(text: string, flow: Entry): number {
  const last = flow.children.at(-1);
  return last && (isReturn(last.text) || isMarkingDone(flow, last.text))
    ? last.line
    : findEndOfFlow(text, flow);
}

const getStepIndent = (flow: Entry) => flow.children[0]?.indent ?? flow.indent + INDENT;

/** A new `return` takes the place of a final one, because a flow has only one reply. */
export function addSteps(text: string, flow: Entry, steps: readonly string[]): string {
  const last = flow.children.at(-1);
  const [first = ''] = steps;
  if (last && isReturn(last.text) && isReturn(first)) return replaceEntry(text, last, first);
  const line = isReturn(first) ? findEndOfFlow(text, flow) : findLineForStep(text, flow);
  return spliceLines(text, line, 0, shiftLines(steps, getStepIndent(flow)));
}

/** Adds a flow at the end of the text, or anything else after the last declaration. */
export function addDeclaration(text: string, lines: readonly string[]): string {
  if (listEntries(lines.join('\n'))[0]?.kind === 'flow')
    return `${text.trimEnd()}\n\n${lines.join('\n')}\n`.trimStart();
  const last = listEntries(text).findLast(({ kind }) => kind !== 'flow');
  const afterHeading = [...splitText(text), ''].findIndex((line) => !/^(#|--|\/\/)/.test(line));
  return spliceLines(text, (last?.lastLine ?? afterHeading) + 1, 0, lines);
}

const listQueues = (line: string) =>
  splitIntoPhrases(line).flatMap(({ text, slot }) => (slot === 'a queue' ? text : []));

/** Adds an empty flow for each queue that a step sends to and that nothing receives from. */
export function addMissingConsumers(text: string, step: string): string {
  const consumed = listEntries(text).flatMap((entry) =>
    entry.kind === 'flow' ? listQueues(entry.text) : [],
  );
  return [...new Set(listQueues(step))]
    .filter((queue) => !consumed.includes(queue))
    .reduce((result, queue) => addDeclaration(result, [`on message in ${queue}:`]), text);
}

function rewriteEntry(text: string, entry: Entry, edited: string): string {
  const own = flattenLines(splitIntoLines(text)).filter(({ number }) => isOwnLine(entry, number));
  const lastLine = own.at(-1)?.tokens.at(-1)?.line ?? entry.line;
  return spliceLines(text, entry.line, lastLine - entry.line + 1, layOut(splitText(text), own, edited));
}

const usesAwsWords = ({ text, indent }: Entry) =>
  new AwsTranslation(splitIntoLines(indent > 0 ? `every 1 s:\n  ${text}` : text)).hasChanges;

/** Such a line has no phrases, so a reference is known by the words before it. The rest stays as written. */
function renameInAwsLine(
  { text }: Entry,
  kind: Entry['kind'],
  oldName: string | undefined,
  newName: string,
): string {
  const isComponent =
    /(?:^(?:table|cache) .* in|, in|(?:message|record|event)s?(?: in| from| on)?| to|publish) $/i;
  const isTable = /(?:\b(?:from|into|in|of|put|update|query|scan|stream)|item|object|check) $/i;
  return text.replace(/[\w-]+/g, (word, offset: number) => {
    const before = text.slice(0, offset);
    const isReference = isComponent.test(before)
      ? kind === 'component'
      : kind !== 'component' && isTable.test(before);
    return isReference && word.toLowerCase() === oldName ? newName : word;
  });
}

/** If the line gives a component, a table or a cache another name, the lines that refer to it follow. */
export function replaceEntry(text: string, entry: Entry, line: string): string {
  if (line === entry.text) return text;
  let result = rewriteEntry(text, entry, line);
  if (!['component', 'table', 'cache'].includes(entry.kind)) return result;
  const [oldName, newName] = [entry.text, line].map(
    (one) => splitIntoPhrases(one).find(({ slot }) => slot === 'a new name')?.text,
  );
  if (!newName || newName === oldName) return result;
  const slots = entry.kind === 'component' ? ['a component', 'a queue'] : ['a table'];
  // Going from the bottom up keeps the line numbers of the remaining entries valid.
  for (const other of flattenEntries(listEntries(result)).reverse()) {
    if (usesAwsWords(other)) {
      const renamed = renameInAwsLine(other, entry.kind, oldName, newName);
      if (renamed !== other.text) result = rewriteEntry(result, other, renamed);
      continue;
    }
    const phrases = splitIntoPhrases(other.text);
    const references = phrases.filter(
      ({ text: name, slot = '' }) => name === oldName && slots.includes(slot),
    );
    const renamed = phrases.map((phrase) =>
      references.includes(phrase) ? { ...phrase, text: newName } : phrase,
    );
    if (references.length > 0) result = rewriteEntry(result, other, formatPhrases(renamed));
  }
  return result;
}

/** Removes a flow with its statements, but a transaction without them. */
export function removeEntry(text: string, entry: Entry): string {
  const { kind, line, indent, children } = entry;
  const end = kind === 'flow' ? findEndOfFlow(text, entry) : entry.lastLine + 1;
  const kept =
    kind === 'transaction'
      ? shiftLines(readLines(text, entry).slice(1), indent - (children[0]?.indent ?? 0))
      : [];
  return removeEmptyTransaction(spliceLines(text, line, end - line, kept));
}

export const wrapInTransaction = (text: string, entry: Entry): string =>
  spliceLines(text, entry.line, entry.lastLine - entry.line + 1, [
    `${' '.repeat(entry.indent)}transaction:`,
    ...shiftLines(readLines(text, entry), INDENT),
  ]);

/** @param line The number, in the unchanged text, of the line before which the entry goes. */
function relocate(text: string, entry: Entry, line: number, indent: number): string {
  const lines = shiftLines(readLines(text, entry), indent - entry.indent);
  const without = spliceLines(text, entry.line, lines.length);
  return removeEmptyTransaction(
    spliceLines(without, line > entry.line ? line - lines.length : line, 0, lines),
  );
}

export const moveToFlow = (text: string, entry: Entry, flow: Entry): string =>
  relocate(text, entry, findLineForStep(text, flow), getStepIndent(flow));

/**
 * Moves an entry past its neighbor of the same kind. A statement enters a transaction that it meets, and leaves at its edge.
 *
 * @returns The new text, or undefined if the entry can't go further.
 */
export function moveEntry(text: string, entry: Entry, direction: 'up' | 'down'): string | undefined {
  const entries = listEntries(text);
  const parent = flattenEntries(entries).find(({ children }) =>
    children.some(({ line }) => line === entry.line),
  );
  const siblings = parent?.children ?? entries.filter(({ kind }) => kind === entry.kind);
  const isUp = direction === 'up';
  const neighbor = siblings[siblings.findIndex(({ line }) => line === entry.line) + (isUp ? -1 : 1)];
  const passed = neighbor ?? (parent?.kind === 'transaction' ? parent : undefined);
  if (!passed) return undefined;
  const inner = entry.kind === 'statement' && neighbor?.kind === 'transaction' && neighbor.children[0];
  if (inner) return relocate(text, entry, isUp ? passed.lastLine + 1 : inner.line, inner.indent);
  return relocate(text, entry, isUp ? passed.line : passed.lastLine + 1, passed.indent);
}
