/** Adds, changes, moves and removes the lines of a design. The rest of the text, with its comments, stays as written. */
import { AwsTranslation } from '../notation/aws/translate.ts';
import { splitIntoLines } from '../notation/lines.ts';
import { COMMENT, isWord, type Token } from '../notation/tokens.ts';
import { listBranchOpenings } from './branch-openings.ts';
import { type Entry, findParent, flattenEntries, listEntries, listOwnLines } from './entries.ts';
import { layOut } from './layout.ts';
import { formatPhrases, type Phrase, splitIntoPhrases } from './phrases.ts';

const INDENT = 2;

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
  const own = listOwnLines(text, entry);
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

/** The parser reads a branch only after a call. */
const listPhrases = ({ kind, text }: Entry): Phrase[] =>
  kind === 'branch' ? splitIntoPhrases(`call party ${text}`).slice(2) : splitIntoPhrases(text);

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
    const phrases = listPhrases(other);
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

/** Returns the token at which the heading of an entry's children starts. What comes before it can do without them. */
function findHeading(tokens: readonly Token[]): Token | undefined {
  if (isWord(tokens[0], 'if', 'for')) return tokens[0];
  // AWS spells an `else` as `on` or `catch` and the name of an exception.
  const index = listBranchOpenings(tokens).at(-1)?.index;
  return index === undefined
    ? (tokens.findLast((one) => isWord(one, 'on', 'catch')) ?? tokens[0])
    : tokens[index];
}

/**
 * Takes an entry out of the text. A block without statements is a syntax error, so its heading goes with its last one.
 *
 * @param receiver The block to which the entry moves, and which therefore stays.
 * @returns What remains of each line. A line that is gone leaves an empty list, so the others keep their positions.
 */
function cutOut(text: string, entry: Entry, receiver?: Entry): string[][] {
  const entries = listEntries(text);
  const sources = splitText(text);
  const remains = sources.map((source) => [source]).fill([], entry.line - 1, entry.lastLine);
  for (let removed = entry; removed.kind !== 'branch'; ) {
    const parent = findParent(entries, removed);
    if (!parent || parent.kind === 'flow' || parent.children.length > 1 || parent.line === receiver?.line)
      break;
    const tokens = listOwnLines(text, parent).flatMap((line) => line.tokens);
    const heading = findHeading(tokens);
    if (!heading) break;
    remains.fill([], heading.line - 1, tokens.at(-1)?.line);
    if (heading !== tokens[0]) {
      const source = sources[heading.line - 1] ?? '';
      const before = source.slice(0, heading.column - 1).trimEnd();
      if (before) remains[heading.line - 1] = [[before, ...(source.match(COMMENT) ?? [])].join(' ')];
      break;
    }
    removed = parent;
  }
  return remains;
}

/** Removes an entry with the rows below it, except that the statements of a transaction stay. */
export function removeEntry(text: string, entry: Entry): string {
  const { kind, line, lastLine, indent, children } = entry;
  if (kind === 'flow') return spliceLines(text, line, findEndOfFlow(text, entry) - line);
  if (kind !== 'transaction' || !children[0]) return cutOut(text, entry).flat().join('\n');
  const endOfHeading = listOwnLines(text, entry)[0]?.tokens.at(-1)?.line ?? line;
  const kept = shiftLines(splitText(text).slice(endOfHeading, lastLine), indent - children[0].indent);
  return spliceLines(text, line, lastLine - line + 1, kept);
}

/** Returns the lines that a step has once it is edited. An edit can merge rows, so the step may have none afterward. */
function readEditedLines(text: string, step: Entry, edited: string): string[] {
  const result = replaceEntry(text, step, edited);
  const lastLine = step.lastLine + splitText(result).length - splitText(text).length;
  return readLines(result, { ...step, lastLine });
}

/** @param edited What the step's text becomes. */
export const wrapInTransaction = (text: string, step: Entry, edited = step.text): string =>
  spliceLines(text, step.line, step.lastLine - step.line + 1, [
    `${' '.repeat(step.indent)}transaction:`,
    ...shiftLines(readEditedLines(text, step, edited), INDENT),
  ]);

interface Destination {
  /** The number, in the unchanged text, of the line before which the entry goes. */
  readonly line: number;
  readonly indent: number;
  readonly parent: Entry | undefined;
}

function relocate(
  text: string,
  entry: Entry,
  { line, indent, parent }: Destination,
  edited = entry.text,
): string {
  const lines = shiftLines(readEditedLines(text, entry, edited), indent - entry.indent);
  return cutOut(text, entry, parent)
    .toSpliced(line - 1, 0, lines)
    .flat()
    .join('\n');
}

/** @param edited What the step's text becomes. */
export const moveToFlow = (text: string, step: Entry, flow: Entry, edited = step.text): string =>
  relocate(
    text,
    step,
    { line: findLineForStep(text, flow), indent: getStepIndent(flow), parent: flow },
    edited,
  );

/** Lists the rows of a step that have statements below them. */
const listBlocks = (step: Entry) => [step, ...step.branches].filter(({ children }) => children.length > 0);

/**
 * Moves an entry past its neighbor of the same kind. A statement enters a transaction or another block that it meets,
 * and leaves at its edge. A branch moves only with its call.
 *
 * @returns The new text, or undefined if the entry can't go further.
 */
export function moveEntry(text: string, entry: Entry, direction: 'up' | 'down'): string | undefined {
  if (entry.kind === 'branch') return undefined;
  const entries = listEntries(text);
  const parent = findParent(entries, entry);
  const isUp = direction === 'up';
  const findNext = (rows: readonly Entry[], { line }: Entry) =>
    rows[rows.findIndex((row) => row.line === line) + (isUp ? -1 : 1)];
  const placeBeside = (other: Entry, isBefore: boolean) =>
    relocate(text, entry, {
      line: isBefore ? other.line : other.lastLine + 1,
      indent: other.indent,
      parent: findParent(entries, other),
    });
  const enterOrPass = (block: Entry | undefined, passed: Entry) => {
    const isPlain = entry.kind === 'statement' && entry.branches.length === 0;
    const nearest = isPlain && block?.children.at(isUp ? -1 : 0);
    return nearest ? placeBeside(nearest, !isUp) : placeBeside(passed, isUp);
  };
  const neighbor = findNext(parent?.children ?? entries.filter(({ kind }) => kind === entry.kind), entry);
  if (neighbor) return enterOrPass(listBlocks(neighbor).at(isUp ? -1 : 0), neighbor);
  if (!parent || parent.kind === 'flow') return undefined;
  // Nothing can come between a call and its branches.
  const owner = (parent.kind === 'branch' && findParent(entries, parent)) || parent;
  return enterOrPass(findNext(listBlocks(owner), parent), owner);
}
