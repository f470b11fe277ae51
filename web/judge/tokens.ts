/** Splits the design notation into the pieces that get a color, in the editor and in listings. */
import { COMPONENT_TYPES } from '@quorum/judge/notation';

const KEYWORDS = new Set(
  `after and batch by cache call change conflict delete desc do each else every for found from idempotency if in index
  insert into is key lease limit locked message newest not nothing now null of on or order repeatable return returning row select
  send serializable set skip split starts table timeout to transaction ttl unique update where with
  begin between case check elsif loop when commit create default end interval primary references rollback then values`.split(
    /\s+/,
  ),
);
const TYPES = new Set<string>(COMPONENT_TYPES);

/** Each group is named after a highlighting tag. */
const TOKEN =
  /(?<comment>(?:#|--|\/\/).*)|(?<string>'[^']*'?)|(?<number>\d[\d.]*(?: ?(?:ms|s|min|h|hours?|days?|GB)\b)?)|(?<variable>:[a-zA-Z_]\w*)|\w+|\s+|./g;

/** Yields every character of a line as part of one token. Plain text has no tag. */
export function* readDesignTokens(line: string): Generator<{ text: string; tag: string | null }> {
  for (const { 0: text, groups = {} } of line.matchAll(TOKEN)) {
    const word = text.toLowerCase();
    const wordTag = KEYWORDS.has(word) ? 'keyword' : TYPES.has(word) ? 'typeName' : null;
    yield { text, tag: Object.keys(groups).find((name) => groups[name]) ?? wordTag };
  }
}
