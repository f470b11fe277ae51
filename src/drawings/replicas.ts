/** Finds the boxes that are a store's standby or replicas, which a design writes as settings of that store. */
import type { ComponentType } from '@quorum/judge/notation';
import { intersection, maxBy, memoize } from 'es-toolkit';
import { type ParsedArrow, type ParsedBox, splitLabelIntoLines } from './parsed-diagram.ts';
import { findProductTerm } from './vocabulary.ts';

export interface Copies {
  readonly standbys: number;
  readonly replicas: number;
}

interface TypedBox extends ParsedBox {
  /** The type that the box would have by itself, or `other` for a client or the like. */
  readonly type?: ComponentType | 'other';
}

const REPLICATED_TYPES: readonly TypedBox['type'][] = [
  'postgres',
  'redis',
  'dynamodb',
  'cassandra',
  'opensearch',
];

const STANDBY = /\b(?:stand ?bys?|fail ?over|passive|spare|multi az|sync(?:hronous)? replica)\b|备库/;
const REPLICA = /\b(?:r[eé]plicas?|slaves?)\b|从库/;
/** These can also name what a store holds, as in `Follower DB`. */
const POSSIBLE_REPLICA = /\b(?:secondary|secondaries|followers?|readers?|read(?: only)?|ro|mirror)\b/;
const PRIMARY = /\b(?:primary|master|leader|writer)\b|主库/;
const REPLICATION = /replica|\b(?:wal|binlog|streaming|log shipping)\b/;
const SYNCHRONOUS = /(?<!semi )\bsync(?:hronous(?:ly)?)?\b/;

const COUNT =
  /[x×] ?(\d+)\b|\b(\d+) ?[x×]|(?<!(?:az|shard|zone|region|db) )\b(\d+) (?:read )?(?:replicas|slaves|followers|readers|secondaries)/;

/** Turns `ordersDB_replica1` into `orders db replica 1`. */
const normalize = (text: string): string =>
  text
    .replace(/(\p{Ll})(\p{Lu})|(\p{L}{2})(\d)/gu, '$1$3 $2$4')
    .replace(/[-_]/g, ' ')
    .toLowerCase();

const getText = ({ id, text }: ParsedBox): string =>
  normalize((text.length > 0 ? text : splitLabelIntoLines(id)).join(', '));

function countReplicas(text: string): number {
  const stated = COUNT.exec(text)?.slice(1).find(Boolean);
  return Number(stated ?? (/replicas|slaves|followers|readers|secondaries/.test(text) ? 2 : 1));
}

/** Returns the copies that a store's own label lists, as in `Postgres (primary + 2 replicas)`. */
export function findListedCopies(box: ParsedBox): Copies | undefined {
  const text = getText(box);
  const isWhole =
    (PRIMARY.test(text) && !/\b(?:of|from|for)\b/.test(text)) ||
    /\bwith\b|\+|, \d+ (?:read )?replica|\(\d+ (?:read )?replica/.test(text) ||
    (/multi az/.test(text) && !/stand ?by|replica/.test(text));
  if (!isWhole) return undefined;
  return { standbys: Number(STANDBY.test(text)), replicas: REPLICA.test(text) ? countReplicas(text) : 0 };
}

/** @returns For the id of each box that is a copy, the id of its store and what it adds to that store. */
export function findCopies(
  boxes: readonly TypedBox[],
  arrows: readonly ParsedArrow[],
): Map<string, Copies & { readonly storeId: string }> {
  const isStore = ({ type }: TypedBox) => REPLICATED_TYPES.includes(type);
  const links = new Set(arrows.flatMap(({ from, to }) => [`${from}\n${to}`, `${to}\n${from}`]));
  const areLinked = (a: ParsedBox, b: ParsedBox) => links.has(`${a.id}\n${b.id}`);
  const stores = boxes.filter(isStore);

  // A box that names no product can be a copy of any store, except that a database is no copy of a cache.
  const isVague = memoize(
    (box: TypedBox) => findProductTerm(getText(box))?.isHeadOnly ?? !findProductTerm(getText(box)),
  );
  const canCopy = (box: TypedBox, store: TypedBox) =>
    box !== store &&
    (box.type === store.type ||
      (isVague(box) &&
        box.type !== 'redis' &&
        !(store.type === 'redis' && /\b(?:db|database)\b/.test(getText(box)))));

  function describeCopy(box: TypedBox): Copies | undefined {
    const text = getText(box);
    const sources = stores.filter((store) => canCopy(box, store));
    const labels = arrows
      .filter(({ from, to }) => to === box.id && sources.some(({ id }) => id === from))
      .map(({ label = '' }) => normalize(label));
    const replication = labels.find((label) => REPLICATION.test(label) || STANDBY.test(label));
    const isBare = /^(?:secondary|secondaries|follower|reader)(?: node| instance)?[\s\d]*$/.test(text);
    if (findListedCopies(box) || !(isStore(box) || !box.type || isBare)) return undefined;
    const isPossible = POSSIBLE_REPLICA.test(text) || /\bbackup\b/.test(text);
    const isImplied =
      isPossible &&
      (labels.length > 0 || (/secondary|read only/.test(text) && sources.some(findListedCopies)));
    if (!(STANDBY.test(text) || REPLICA.test(text) || replication || isImplied)) return undefined;
    const isStandby =
      STANDBY.test(text) ||
      (!/\bread/.test(text) && (STANDBY.test(replication ?? '') || SYNCHRONOUS.test(`${text} ${labels}`))) ||
      (/\bbackup\b/.test(text) && !REPLICA.test(text));
    return isStandby ? { standbys: 1, replicas: 0 } : { standbys: 0, replicas: countReplicas(text) };
  }

  const copies = new Map(boxes.map((box) => [box, describeCopy(box)]));
  const primaries = stores.filter((store) => !copies.get(store));
  const listWords = memoize((box: ParsedBox) => getText(box).match(/[\p{L}\d]+/gu) ?? []);

  /** An arrow decides, even through another copy. Next come a shared group, the type, shared words and the word `primary`. */
  function rate(box: TypedBox, store: TypedBox): number {
    const isLinked = (one: TypedBox) => areLinked(one, store);
    const relays = boxes.filter((one) => copies.get(one) && areLinked(box, one));
    return (
      1000 * Number(isLinked(box)) +
      500 * Number(relays.some(isLinked)) +
      100 * Number(box.group !== undefined && box.group === store.group) +
      50 * Number(box.type === store.type) +
      2 * intersection(listWords(box), listWords(store)).length +
      Number(PRIMARY.test(getText(store)))
    );
  }

  const result = new Map<string, Copies & { storeId: string }>();
  for (const [box, copy] of copies) {
    const store =
      copy &&
      maxBy(
        primaries.filter((one) => canCopy(box, one)),
        (one) => rate(box, one),
      );
    if (copy && store) result.set(box.id, { ...copy, storeId: store.id });
    // In a drawing that has only copies, the first stands for the store.
    else if (copy && isStore(box)) primaries.push(box);
  }
  return result;
}
