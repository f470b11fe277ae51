/** Maps the words of the notation, such as `redis` or `third party`, to kinds. Each kind lists its own aliases. */
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';

const KIND_IDS = Object.keys(componentKinds) as ComponentKindId[];

/** Turns text such as `OrdersDB (Postgres)` into `orders db postgres`. */
export const normalizeToLowercaseWords = (text: string): string =>
  text
    .replace(/(\p{Ll}|\d)(\p{Lu})/gu, '$1 $2')
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
    .toLowerCase();

/** Splits text into lowercase words without their plural endings. */
const splitIntoSingularWords = (text: string): string[] =>
  normalizeToLowercaseWords(text)
    .replace(/(\p{L}{2,}[^s\s])s\b/gu, '$1')
    .split(' ');

/** Returns the kind as it is written in a design, such as `third party`. */
export const formatComponentKind = (id: ComponentKindId): string => componentKinds[id].notationName ?? id;

/** The keys have no spaces, so that `MySQL`, `my-sql` and `mysql` are the same alias. */
const KINDS_BY_ALIAS: ReadonlyMap<string, ComponentKindId> = new Map(
  KIND_IDS.flatMap((id) =>
    // A payment processor is a service, so the id `processor` does not name the stream processor.
    [
      ...(id === 'processor' ? [] : [id]),
      componentKinds[id].title,
      formatComponentKind(id),
      ...componentKinds[id].aliases,
    ].map((alias) => [splitIntoSingularWords(alias).join(''), id] as const),
  ),
);

/** Returns the kind that has exactly this name or alias, ignoring an article. */
export const findComponentKindByAlias = (text: string): ComponentKindId | undefined =>
  KINDS_BY_ALIAS.get(splitIntoSingularWords(text.replace(/^(?:an?|the)\s+/i, '')).join(''));

/** The longest aliases, such as `content delivery network`, have this many words. */
const MAX_ALIAS_WORDS = 3;

/** Returns the kind of the last alias in a name, because an `order cache service` is a service. */
export function inferComponentKindFromName(name: string): ComponentKindId | undefined {
  const words = splitIntoSingularWords(name);
  for (let end = words.length; end > 0; end--)
    for (let start = Math.max(0, end - MAX_ALIAS_WORDS); start < end; start++) {
      const kind = KINDS_BY_ALIAS.get(words.slice(start, end).join(''));
      if (kind !== undefined) return kind;
    }
  return undefined;
}

/** The name of each kind, for error messages. */
export const COMPONENT_KIND_NAMES: readonly string[] = KIND_IDS.map(formatComponentKind);
