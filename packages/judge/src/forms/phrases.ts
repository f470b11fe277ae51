/** Splits one line into phrases, and asks the parser what may follow them. Forms need no grammar of their own. */
import { SIZE_UNITS } from '../catalog/index.ts';
import { listBranches } from '../notation/branches.ts';
import { CURSOR_MARK } from '../notation/complete.ts';
import { splitIntoLines } from '../notation/lines.ts';
import { listStatements } from '../notation/names.ts';
import { parseFlowDesign } from '../notation/parse.ts';
import { VERBS } from '../notation/statements.ts';
import type { Expectation, Slot } from '../notation/token-reader.ts';
import type { Token } from '../notation/tokens.ts';
import { listBranchOpenings } from './branch-openings.ts';

/** A keyword such as `on conflict do`, a symbol, or the content of a slot. */
export interface Phrase {
  /** In lowercase, except for a string. The tokens of a keyword are separated by spaces. */
  readonly text: string;
  /** A keyword or a symbol has none. */
  readonly slot?: Slot;
}

/** Returns the phrases as a person would write them. */
export function formatPhrases(phrases: readonly Phrase[]): string {
  const words = phrases.map(({ text, slot }, i) => {
    const isCounted = phrases[1]?.text === ':' && phrases[i - 1]?.slot === 'a number';
    const unit = Object.values(SIZE_UNITS).find(
      ({ singular, plural }) =>
        !slot && plural && (plural.toLowerCase() === text || (isCounted && singular.toLowerCase() === text)),
    );
    return (phrases[i - 1]?.text === '1' ? unit?.singular : unit?.plural) ?? text;
  });
  return words
    .join(' ')
    .replace(/ (?=[,;)]|:(?!\w))|(?<=\() /g, '')
    .replace(/(?<=(?:^|[ (])(?:count|sum|max|min|floor|uuid)) \((?![:\w]+ =|:)/g, '(')
    .replace(/(?<=(?<!into|table)[ (](?:uuidv7|snowflake|nextval|random|hash|base62)) \(/g, '(');
}

export const isStatement = ([first, second]: readonly Phrase[]): boolean =>
  VERBS.some((verb) => verb === first?.text) && (second?.text !== ':' || !first?.slot);

function parsePhrases(phrases: readonly Phrase[], ending = '') {
  const line = `${formatPhrases(phrases)} ${ending}`;
  return parseFlowDesign(isStatement(phrases) ? `every 1 s:\n  ${line}` : line);
}

/** The parser would take a `return` in mid-step for a name, and an `else` before `on timeout` for a part of that keyword. */
function isMisread({ text, slot }: Phrase, previous: Phrase | undefined): boolean {
  if (slot || !previous) return false;
  if (text === 'on timeout') return previous.text === 'else';
  return text === 'return' && ![';', ':', ')', 'else'].includes(previous.text);
}

/**
 * The parser ignores a semicolon at the end of a line, but a form must not stop there. Forms leave the spellings of SQL and AWS alone,
 * and branches that rejoin too, so that a new `if` or `else` always gets its `return`.
 */
export function isComplete(phrases: readonly Phrase[]): boolean {
  if (phrases.some((phrase, index) => isMisread(phrase, phrases[index - 1]))) return false;
  const { design, errors, usesSql, usesAws } = parsePhrases(phrases);
  const branches = listStatements(design).flatMap(listBranches);
  const hasOnlyExits = branches.every((branch) =>
    branch.every(({ verb }, index) =>
      index === branch.length - 1 ? ['return', 'run', 'if'].includes(verb) : verb !== 'return',
    ),
  );
  return phrases.at(-1)?.text !== ';' && errors.length === 0 && !usesSql && !usesAws && hasOnlyExits;
}

/** Returns undefined if no line starts with these phrases. */
export function findExpectation(phrases: readonly Phrase[]): Expectation | undefined {
  const { errors, usesSql } = parsePhrases(phrases, CURSOR_MARK);
  const unexpected = errors[0]?.unexpected;
  return !usesSql && unexpected?.token?.value === CURSOR_MARK ? unexpected : undefined;
}

export const listKeywords = (expected: Expectation | undefined): string[] => [
  ...new Set([...(expected?.keywords ?? []), ...(expected?.rareKeywords ?? [])]),
];

const LITERAL_SLOTS: Partial<Record<Token['kind'], Slot>> = {
  name: 'a :name',
  number: 'a number',
  string: "a 'string'",
};

function formatToken({ kind, value }: Token): string {
  return kind === 'name' ? `:${value}` : kind === 'string' ? `'${value}'` : value;
}

/** @param line One line without indentation. It may be unfinished. */
export function splitIntoPhrases(line: string): Phrase[] {
  const tokens = splitIntoLines(line)[0]?.tokens ?? [];
  const words = tokens.map(formatToken);
  // The first word decides what the line is, together with the colon in the case of a component.
  const isCompensation = words[0] === 'compensate' && VERBS.some((verb) => verb === words[2]);
  const phrases: Phrase[] =
    words[1] === ':' && !isCompensation
      ? [{ text: words[0] ?? '', slot: 'a new name' }, { text: ':' }]
      : words.slice(0, 1).map((text) => ({ text }));
  const openings = listBranchOpenings(tokens);
  let position = phrases.length;
  for (let token = tokens[position]; token; token = tokens[position]) {
    // A branch has several spellings, and after a bare `return` its keyword would pass for the reply.
    const opening = openings.find(({ index }) => index === position);
    if (opening) {
      phrases.push({ text: opening.keyword }, ...(opening.keyword === 'else' ? [] : [{ text: ':' }]));
      position += opening.length;
      continue;
    }
    const expected = findExpectation(phrases);
    const rest = `${words.slice(position).join(' ')} `;
    const keyword = listKeywords(expected).find((one) => rest.startsWith(`${one} `));
    const slot =
      token.kind === 'word'
        ? expected?.slots.find((one) => !Object.values(LITERAL_SLOTS).includes(one))
        : LITERAL_SLOTS[token.kind];
    phrases.push(keyword ? { text: keyword } : { text: formatToken(token), slot });
    position += keyword?.split(' ').length ?? 1;
  }
  return phrases;
}
