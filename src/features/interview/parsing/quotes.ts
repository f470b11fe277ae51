/** Checks a language model's quotes. Code can tell that words were said, but not that they show what is claimed. */

/** Apostrophes go too, so that "I can" is not found in "I can't". The rest is Markdown. */
const IGNORED_MARKS = /['‘’ʼ*`~\\]|^[ \t]*(?:>+|\+|\d+\.) |\]\([^\s()]*\)/gm;
/** A figure stays whole, and the symbols that change a claim count as words. */
const WORD = /\p{Ideographic}|\d+(?:[.,]\d+)*|(?:(?!\p{Ideographic})[\p{L}\p{M}])+|!=|[<>=≠≤≥+%$]/gu;

const normalize = (text: string): string =>
  (text.normalize('NFKC').toLowerCase().replace(IGNORED_MARKS, '').match(WORD) ?? []).join(' ');

/**
 * Whether one of the messages has the quote's words, whole and in a row. Case, whitespace, Markdown and punctuation are
 * ignored. A quote with no words is never found, and any other minimum length is up to the caller.
 */
export function containsQuote(messages: readonly string[], quote: string): boolean {
  const words = normalize(quote);
  return words !== '' && messages.some((message) => ` ${normalize(message)} `.includes(` ${words} `));
}
