/** Recognizes where an `else` or an `on timeout` begins, in any of its spellings. */
import { isInCase } from '../notation/lines.ts';
import { hasTimeoutClause, measureTimeoutKeyword } from '../notation/timeouts.ts';
import { isWord, type Token } from '../notation/tokens.ts';

export interface BranchOpening {
  readonly keyword: 'else' | 'on timeout';
  /** The position of its first token on the line. */
  readonly index: number;
  /** How many tokens it takes, including its colon if it has one. */
  readonly length: number;
}

/** @param tokens Those of a whole line, since `timeout` is a keyword only on some lines. */
export function listBranchOpenings(tokens: readonly Token[]): BranchOpening[] {
  const canTimeOut = hasTimeoutClause(tokens);
  const openings: BranchOpening[] = [];
  for (let index = 0; index < tokens.length; index++) {
    const timeoutLength = canTimeOut ? measureTimeoutKeyword(tokens, index) : 0;
    if (!timeoutLength && (!isWord(tokens[index], 'else') || isInCase(tokens.slice(0, index)))) continue;
    const keywordLength = timeoutLength || 1;
    const length = keywordLength + Number(isWord(tokens[index + keywordLength], ':'));
    openings.push({ keyword: timeoutLength ? 'on timeout' : 'else', index, length });
    index += length - 1;
  }
  return openings;
}
