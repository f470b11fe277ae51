/** Which words of a text stand under a "not": "we do not need a fencing token" says the opposite of "we need" one. */

import { getElementOrThrow } from '@quorum/util';
import type { WordToken } from './text.ts';

export const NEGATION_WORDS: ReadonlySet<string> = new Set(
  `not no never without none nobody nothing neither nor hardly`.split(/\s+/),
);
/** these deny only in front of their word: `wrong to assume` */
const DENIES_BEFORE = new Map([
  ['wrong', 'to'],
  ['mistake', 'to'],
  ['instead', 'of'],
  ['rather', 'than'],
]);
/** `not only`, `no doubt`, `or not`, … deny nothing */
const EMPTY_AFTER = new Set(['only', 'just', 'doubt', 'matter', 'sure', 'idea', 'longer', 'surprise']);
/** a new statement begins */
const TURNS = new Set(
  `but because since so if when whenever while until unless although though which who whose where whether as then
  after before once`.split(/\s+/),
);
/** after `and` these begin a new statement */
const SUBJECTS = new Set(
  `it he she they we i you there this that then still so also now the a one others another its their`.split(
    ' ',
  ),
);
/** "a token is not needed" denies what stands before it */
const VERDICTS = new Set(
  `need needed necessary required require help helpful work solve happen issue problem useful sense worth possible
  relevant matter true enough
  change prevent affect save`.split(/\s+/),
);
/** "he does not know that x" leaves x standing; "I do not think that x" does not */
const OPINIONS = new Set(['think', 'believe', 'say', 'mean', 'assume', 'want', 'agree']);
/** how many words a "not" reaches, at most */
const REACH = 9;

/** "There is no moment in which x" goes on */
const OCCASIONS = new Set([
  'moment',
  'time',
  'way',
  'case',
  'point',
  'situation',
  'reason',
  'chance',
  'need',
]);

/** `negated`: it is not so. `dismissed`: it is not needed, does not help, is no problem. */
export const WordNegationKind = { stands: 0, negated: 1, dismissed: 2 } as const;

/** For each word how it stands. */
export function classifyWordNegation(words: readonly WordToken[]): Uint8Array {
  const found = new Uint8Array(words.length);
  for (let i = 0; i < words.length; i++) {
    const verdict = dismissal(words, i);
    if (verdict === undefined && !isDenial(words, i)) continue;
    const to = verdict === undefined ? forward(words, i) : i + 1;
    found.fill(WordNegationKind.negated, i + 1, to);
    const judged =
      verdict ??
      words.findIndex(({ normalized }, j) => j > i && j < Math.min(to, i + 5) && VERDICTS.has(normalized));
    if (judged < 0) continue;
    found.fill(WordNegationKind.dismissed, judged + 1, Math.max(to, judged + 1));
    for (let j = i - 1; j >= 0; j--) {
      found[j] = WordNegationKind.dismissed;
      if (
        getElementOrThrow(words, j).precededBy !== 'word' ||
        TURNS.has(getElementOrThrow(words, j).normalized)
      )
        break;
    }
  }
  return found;
}

function isDenial(words: readonly WordToken[], i: number): boolean {
  const { normalized } = getElementOrThrow(words, i);
  const next = words[i + 1];
  const before = DENIES_BEFORE.get(normalized);
  if (!NEGATION_WORDS.has(normalized) && (before === undefined || next?.normalized !== before)) return false;
  if (next !== undefined && next.precededBy === 'word' && EMPTY_AFTER.has(next.normalized)) return false;
  return words[i - 1]?.normalized !== 'or' && words[i - 1]?.normalized !== 'if';
}

/** "x is pointless", "x would only slow us down": the place of the word that says so */
function dismissal(words: readonly WordToken[], i: number): number | undefined {
  if (/^(?:unnecessary|pointless|useless|needless|impossible)$/.test(getElementOrThrow(words, i).normalized))
    return i;
  return getElementOrThrow(words, i).normalized === 'only' && words[i - 1]?.normalized === 'would'
    ? i
    : undefined;
}

/** The place of the first word that a denial at `i` no longer reaches. */
function forward(words: readonly WordToken[], i: number): number {
  let open = false;
  for (let j = i + 1; j < words.length; j++) {
    const { normalized, precededBy } = getElementOrThrow(words, j);
    if (j - i > REACH || precededBy !== 'word') return j;
    if (OPINIONS.has(normalized) || OCCASIONS.has(normalized)) open = true;
    else if (open && (normalized === 'that' || normalized === 'which' || normalized === 'when')) open = false;
    else if (TURNS.has(normalized) || (normalized === 'that' && j > i + 1)) return j;
    if (normalized === 'and' && SUBJECTS.has(words[j + 1]?.normalized ?? '')) return j;
  }
  return words.length;
}
