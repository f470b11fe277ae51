/** Splits a phrase that says several things, such as `1 primary + 5 read replicas` or `sharded MySQL x4`. */

const CONNECTOR = /^(?:[+&/@x×–-]|and|with|w\/|of|at|plus|then|each)$/i;
/** A number needs its noun. Otherwise `50k users` would be a rate of 50k and the type `users`. */
const BARE_AMOUNT = /^[~\d.,\s]+[kmb%]?$/i;
/** The number of parts to try grows with the square of the number of words. */
const MAX_WORDS = 12;

/** Returns the understood parts that make up the phrase, longest first, or `undefined` if it has no such split. */
export function splitCompoundPhrase(
  phrase: string,
  isUnderstood: (part: string) => boolean,
): readonly string[] | undefined {
  const words = phrase
    .replace(/(?<=\S)\+(?=\S)/g, ' + ')
    .replace(/^(\d+) ?[x×] ?(?=\d+[ -](?:v?cpu|core|thread))/i, '$1 instances x ')
    .split(' ');
  if (words.length > MAX_WORDS) return undefined;
  const deadEnds = new Set<number>();
  const splitFrom = (start: number): readonly string[] | undefined => {
    if (start === words.length) return [];
    if (deadEnds.has(start)) return undefined;
    for (let end = words.length - (start === 0 ? 1 : 0); end > start; end--) {
      const part = words.slice(start, end).join(' ');
      if (BARE_AMOUNT.test(part) || CONNECTOR.test(words[end - 1] ?? '') !== /\beach$/i.test(part)) continue;
      if (!isUnderstood(part)) continue;
      const hasConnector = end + 1 < words.length && CONNECTOR.test(words[end] ?? '');
      const rest = (hasConnector ? splitFrom(end + 1) : undefined) ?? splitFrom(end);
      if (rest !== undefined) return [part, ...rest];
    }
    deadEnds.add(start);
    return undefined;
  };
  return splitFrom(0);
}
