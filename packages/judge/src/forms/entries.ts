/** Groups the lines of a design into the rows that the menus show. */
import { partition, takeWhile } from 'es-toolkit';
import { flattenLines, type Line, splitIntoLines, startsTransaction } from '../notation/lines.ts';
import { hasTimeoutClause } from '../notation/timeouts.ts';
import { isWord, joinTokens } from '../notation/tokens.ts';
import { listBranchOpenings } from './branch-openings.ts';

/** A declaration, a trigger or a statement with its exit, however many lines it is written on. */
export interface Entry {
  /**
   * A `block` is a statement whose steps don't fit on its row, such as an `if` that holds a transaction. A `branch` is a
   * call's `else` or `on timeout` that has a row of its own.
   */
  readonly kind: 'component' | 'table' | 'cache' | 'flow' | 'transaction' | 'block' | 'branch' | 'statement';
  /** The entry as one line, without its children and its `branches`. */
  readonly text: string;
  /** Line numbers start at 1. `lastLine` includes the children and the `branches`. */
  readonly line: number;
  readonly lastLine: number;
  readonly indent: number;
  /** The statements of a flow, a transaction, a block or a branch. */
  readonly children: readonly Entry[];
  /** The branches of a call that are not in its `text`. They come after its children, and go wherever it goes. */
  readonly branches: readonly Entry[];
}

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

function findTopLevelKind({ tokens: [first, second] }: Line): Entry['kind'] {
  const word = first?.value;
  if (second?.value === ':') return 'component';
  if (['on', 'every', 'workflow', 'steps', 'state', 'statemachine'].includes(word ?? '')) return 'flow';
  return word === 'table' || word === 'cache' ? word : 'component';
}

function findStepKind(line: Line): Entry['kind'] {
  const [first, , third] = line.tokens;
  const word = first?.value;
  if (word?.startsWith('transact')) return 'transaction';
  return word === 'for' || (word === 'compensate' && !third) || hasNestedBlock(line) ? 'block' : 'statement';
}

function toEntry(line: Line, kind: Entry['kind']): Entry {
  // The steps of a branch get rows, because its own row has no form in which to change them.
  const hasChildren = ['flow', 'transaction', 'block', 'branch'].includes(kind);
  const exit = hasChildren ? '' : line.block.map(({ tokens }) => joinTokens(tokens)).join('; ');
  return {
    kind,
    text: `${joinTokens(line.tokens)} ${exit}`.trim(),
    line: line.number,
    lastLine: findLastLine(line),
    indent: line.indent,
    children: hasChildren ? listSteps(line.block) : [],
    branches: [],
  };
}

/** Returns the keyword with which a line starts, if it is a branch of the statement above it. */
const findBranchKeyword = ({ tokens }: Line) =>
  listBranchOpenings(tokens).find(({ index }) => index === 0)?.keyword;

/** A call's `on timeout` and `else` can have lines of their own. Those before the first nested block join its text. */
function listSteps(lines: readonly Line[]): Entry[] {
  const entries: Entry[] = [];
  const pending = [...lines];
  for (let line = pending.shift(); line; line = pending.shift()) {
    const branches = isWord(line.tokens[0], 'call')
      ? takeWhile(pending, (one) => !!findBranchKeyword(one))
      : [];
    pending.splice(0, branches.length);
    const step = toEntry(line, findStepKind(line));
    const joined = step.kind === 'statement' ? takeWhile(branches, (one) => !hasNestedBlock(one)) : [];
    // The `else` must come first, because after the steps of `on timeout` it could belong to the last of them.
    const ordered = partition(joined, (one) => findBranchKeyword(one) === 'else').flat();
    entries.push({
      ...step,
      text: [step, ...ordered.map((one) => toEntry(one, 'statement'))].map(({ text }) => text).join(' '),
      lastLine: findLastLine(branches.at(-1) ?? line),
      branches: branches.slice(joined.length).map((one) => toEntry(one, 'branch')),
    });
  }
  return entries;
}

/** Lists the entries at the top level, including those that have mistakes. */
export const listEntries = (text: string): Entry[] =>
  splitIntoLines(text).map((line) => toEntry(line, findTopLevelKind(line)));

export const flattenEntries = (entries: readonly Entry[]): Entry[] =>
  entries.flatMap((entry) => [entry, ...flattenEntries([...entry.children, ...entry.branches])]);

/** Whether a line of the text belongs to an entry, and not to one of the rows below it. */
export const isOwnLine = ({ line, lastLine, children, branches }: Entry, number: number): boolean =>
  number >= line && number < ((children[0] ?? branches[0])?.line ?? lastLine + 1);

export const listOwnLines = (text: string, entry: Entry): Line[] =>
  flattenLines(splitIntoLines(text)).filter(({ number }) => isOwnLine(entry, number));

/** Returns the entry that has this one among its children or its branches. */
export const findParent = (entries: readonly Entry[], entry: Entry): Entry | undefined =>
  flattenEntries(entries).find(({ children, branches }) =>
    [...children, ...branches].some(({ line }) => line === entry.line),
  );
