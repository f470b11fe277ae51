/** Recognizes the tables that a flow uses as caches, and fills by hand. */

import { SECONDS_PER_DAY } from '@quorum/util';
import { uniq, uniqBy } from 'es-toolkit';
import { findStore, getTable, listCounterColumns } from './names.ts';
import {
  findTtl,
  flattenStatements,
  listAssignments,
  listOperands,
  listReferences,
  toRowQuery,
} from './queries.ts';
import {
  CACHE_TYPES,
  type Cache,
  type Flow,
  type FlowDesign,
  type Statement,
  type StatementOf,
} from './syntax.ts';

type Read = StatementOf<'select'>;

/** A flow looks in one table, looks for the same key in others, and stores what it found there in the first. */
export interface ManualFill {
  readonly table: string;
  /** It may read the table through a declared cache. */
  readonly lookup: Read;
  readonly loads: readonly Read[];
  readonly writes: readonly StatementOf<'insert' | 'update'>[];
  /** The names that are loaded and then stored. */
  readonly copiedNames: readonly string[];
  /** It also stores names that follow neither from the key nor from the loads. */
  readonly storesOtherNames: boolean;
}

/** A fill of a table in memory, with the cache that the table amounts to. */
export interface ManualCache extends ManualFill {
  readonly cache: Cache;
}

/** Without a TTL, only eviction removes an entry. The hit rate then hardly depends on this figure. */
const UNLIMITED_TTL_SECONDS = 365 * SECONDS_PER_DAY;

const listLookupNames = ({ where }: Read): string[] => listReferences('name', listOperands(where));

const canStore = (one: Statement) => one.verb === 'insert' || one.verb === 'update';

/** Lists a flow's fills, in the order of their lookups. */
export function listManualFills(design: FlowDesign, flow: Flow): ManualFill[] {
  const all = flattenStatements(flow.statements);
  const reads = all.filter((one) => one.verb === 'select');
  const getTableName = (read: Read) => getTable(design, read.table).name;
  return uniq(reads.map(getTableName)).flatMap((table) => {
    const writes = all.filter(canStore).filter((one) => one.table === table);
    const [lookup, lastWrite] = [reads.find((read) => getTableName(read) === table), writes.at(-1)];
    if (!lookup || !lastWrite || listCounterColumns(design, table).length > 0) return [];
    const between = all.slice(all.indexOf(lookup), all.indexOf(lastWrite));
    const loads = reads.filter((read) => between.includes(read) && getTableName(read) !== table);
    const loaded = loads.flatMap(({ outputs }) => outputs.map(({ name }) => name));
    const values = writes.flatMap(listAssignments).map(({ value }) => value);
    const stored = listReferences('name', values);
    const copiedNames = loaded.filter((name) => stored.includes(name));
    // What is loaded must follow from the key alone. Otherwise it is a decision, such as the door that a package gets.
    const isKnown = (name: string) => loaded.includes(name) || listLookupNames(lookup).includes(name);
    if (copiedNames.length === 0 || !loads.flatMap(listLookupNames).every(isKnown)) return [];
    return { table, lookup, loads, writes, copiedNames, storesOtherNames: !stored.every(isKnown) };
  });
}

/**
 * Lists the fills of tables that hold nothing but copies in memory. Such a table evicts rows when it is full, and loses
 * nothing with its server. One that starts with the problem's data, or is also read without a fallback, has to keep them.
 */
export function listManualCaches(design: FlowDesign): ManualCache[] {
  const fills = design.flows.flatMap((flow) =>
    listManualFills(design, flow).map((fill) => ({ flow, ...fill })),
  );
  const reliesOn = (flow: Flow, table: string) =>
    !fills.some((fill) => fill.flow === flow && fill.table === table) &&
    [toRowQuery(flow), ...flattenStatements(flow.statements)].some(
      (one) => one?.verb === 'select' && getTable(design, one.table).name === table,
    );
  return fills.flatMap((fill) => {
    const {
      name,
      store,
      line,
      initialRows,
      loadedFrom,
      ageSeconds = Infinity,
    } = getTable(design, fill.table);
    const inserts = fill.writes.filter((one) => one.verb === 'insert');
    const isInMemory = CACHE_TYPES.some((type) => type === findStore(design, name)?.type);
    if (!isInMemory || initialRows || loadedFrom || inserts.length === 0 || fill.storesOtherNames) return [];
    if (design.flows.some((flow) => reliesOn(flow, name))) return [];
    const ttlSeconds = Math.min(
      ageSeconds,
      ...fill.writes.flatMap((one) => findTtl(one) ?? (one.verb === 'insert' ? UNLIMITED_TTL_SECONDS : [])),
    );
    return { ...fill, cache: { name, source: fill.loads[0]?.table ?? name, store, ttlSeconds, line } };
  });
}

/** Lists the declared caches, and the tables that are filled like one. */
export const listAllCaches = (design: FlowDesign): Cache[] =>
  uniqBy([...design.caches, ...listManualCaches(design).map(({ cache }) => cache)], ({ name }) => name);

export const isManualCache = (design: FlowDesign, table: string): boolean =>
  listManualCaches(design).some((one) => one.table === table);
