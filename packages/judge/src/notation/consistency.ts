/** Reads the word `consistent`, in the spellings that people bring from DynamoDB's API and documentation. */
import type { Consistency } from './syntax.ts';
import type { TokenReader } from './token-reader.ts';
import { isWord } from './tokens.ts';

const WORDS = ['consistent', 'consistently', 'strongly-consistent', 'strongly_consistent'];
const PARAMETERS = ['consistentread', 'consistent_read', 'consistent-read'];

/**
 * Looks ahead for a phrase such as `strongly consistent`, `with consistent read` or `(ConsistentRead = true)`.
 *
 * @returns The offset of the token after it, and what it asks for.
 */
export function peekConsistency(
  reader: TokenReader,
  offset = 0,
): { end: number; isConsistent: boolean } | undefined {
  let end = offset;
  function skip(...words: string[]): boolean {
    const isNext = isWord(reader.peek(end), ...words);
    if (isNext) end++;
    return isNext;
  }
  skip(',');
  skip('with', 'using');
  const isEnclosed = skip('(', '[', '{');
  let isConsistent = !skip('eventually', 'eventual');
  const hasDegree = !isConsistent || skip('strongly', 'strong');
  if (!skip(...WORDS, ...PARAMETERS) && !(hasDegree && skip('consistency'))) return undefined;
  skip('read', 'reads');
  if (isWord(reader.peek(end + 1), 'true', 'false')) skip('=', ':');
  if (!skip('true') && skip('false')) isConsistent = false;
  return !isEnclosed || skip(')', ']', '}') ? { end, isConsistent } : undefined;
}

/** Consumes such a phrase where errors, completions and menus don't suggest it. */
export function acceptConsistency(reader: TokenReader): Consistency | undefined {
  const phrase = peekConsistency(reader);
  if (phrase) reader.skipSql(phrase.end);
  return phrase && { isConsistent: phrase.isConsistent };
}

/** Consumes such a phrase at the end of a read, which is where the notation itself has the keyword. */
export function acceptFinalConsistency(reader: TokenReader, keyword = 'consistent'): Consistency | undefined {
  const words = keyword.split(' ');
  const phrase = peekConsistency(reader);
  const isKeyword = phrase?.end === words.length && words.every((word, offset) => reader.isAt(word, offset));
  if (phrase && !isKeyword) return acceptConsistency(reader);
  return reader.accept(keyword) ? { isConsistent: true } : undefined;
}
