/** Checks a language model's quotes. Code can tell that words were said, but not that they show what is claimed. */

/** Apostrophes go too, so that "I can" is not found in "I can't". The rest is Markdown. */
const IGNORED_MARKS = /['‘’ʼ*`~\\]|^[ \t]*(?:>+|\+|\d+\.) |\]\([^\s()]*\)/gm;
/** A figure stays whole, and the symbols that change a claim count as words. */
const WORD = /\p{Ideographic}|\d+(?:[.,]\d+)*|(?:(?!\p{Ideographic})[\p{L}\p{M}])+|!=|[<>=≠≤≥+%$]/gu;

/** Returns a text's words, without case, Markdown or punctuation, and with one space between them. */
export const normalizeQuote = (text: string): string =>
  (text.normalize('NFKC').toLowerCase().replace(IGNORED_MARKS, '').match(WORD) ?? []).join(' ');

/**
 * Whether one of the messages has the quote's words, whole and in a row. Case, whitespace, Markdown and punctuation are
 * ignored. A quote with no words is never found, and any other minimum length is up to the caller.
 */
export function containsQuote(messages: readonly string[], quote: string): boolean {
  const words = normalizeQuote(quote);
  return words !== '' && messages.some((message) => ` ${normalizeQuote(message)} `.includes(` ${words} `));
}

export type QuoteFinder = (quote: string) => number[];

/**
 * Creates a search that works like `containsQuote`, but returns the indexes of the sentences that a quote runs through.
 * It takes the last occurrence, because later words correct earlier ones. Each part of a quote with an ellipsis must be found.
 */
export function createQuoteFinder(sentences: readonly string[]): QuoteFinder {
  let text = ' ';
  const spans = sentences.map((sentence) => {
    const start = text.length;
    const words = normalizeQuote(sentence);
    if (words !== '') text += `${words} `;
    return { start, end: text.length };
  });
  const findPart = (words: string) => {
    const from = text.lastIndexOf(` ${words} `) + 1;
    const to = from + words.length;
    return from === 0
      ? []
      : spans.flatMap(({ start, end }, i) => (start < end && start < to && from < end ? i : []));
  };
  return (quote) => {
    const parts = quote
      .split(/…|\.{3}/)
      .map(normalizeQuote)
      .filter(Boolean)
      .map(findPart);
    return parts.some((found) => found.length === 0) ? [] : [...new Set(parts.flat())];
  };
}
