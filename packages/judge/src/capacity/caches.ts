/** Works out the hit rates of caches, and the reads that they pass on. */
import { sumBy } from 'es-toolkit';
import { getContract } from '../catalog/contracts.ts';
import { getSize } from '../catalog/index.ts';
import type { Program } from '../interpreter/program.ts';
import { listLookupColumns } from '../notation/access.ts';
import { listAllCaches, type ManualCache } from '../notation/manual-caches.ts';
import { isPartitioned } from '../notation/memory.ts';
import { getComponent, getTable, listCacheChain } from '../notation/names.ts';
import type { Cache, Statement, TableStatement } from '../notation/syntax.ts';
import { getColumnPopularity, type TrafficContext } from './hot-keys.ts';
import { estimateMisses, getHottestShare, type Popularity, spreadOverKeys } from './popularity.ts';
import type { VisitSample } from './sample.ts';
import { type Access, countShards, countVisitedShards, GB } from './stores.ts';

const CACHE_ENTRY_BYTES = 100;

export interface CacheContext extends TrafficContext {
  /** The caches from which the visit itself deletes. */
  readonly invalidatedCaches: ReadonlySet<string>;
  /** For the statements that run only after a hand-filled cache has missed: that cache, and the keys that miss it. */
  readonly misses: ReadonlyMap<Statement, { readonly cache: Cache; readonly popularity: Popularity }>;
}

const getPlace = ({ program }: TrafficContext, cache: Cache) =>
  getContract(getComponent(program.design, cache.store))?.cache?.place ?? 'server';

/** Counts the copies of a cache, each of which has misses of its own. */
function countCopies(context: TrafficContext, cache: Cache): number {
  const { design } = context.program;
  const { cdnEdges, localCopies } = context.catalog;
  // An origin shield gathers the misses of all edges, so the origin sees only those of a single cache.
  const edges = getSize(getComponent(design, cache.store), 'shield') > 0 ? 1 : cdnEdges;
  const copies = isPartitioned(design, cache.name) ? 1 : localCopies;
  return { instance: copies, edge: edges, server: 1 }[getPlace(context, cache)];
}

/** The caches in a store have equal shares of the memory that its other tables leave. */
function estimateCacheMisses(
  context: TrafficContext,
  cache: Cache,
  popularity: Popularity,
  keysPerSecond: number,
  entryBytes: number,
) {
  const { program, rows, catalog } = context;
  const { design } = program;
  const store = getComponent(design, cache.store);
  const caches = listAllCaches(design).filter((one) => one.store === store.name);
  const tableBytes = sumBy(design.tables, (table) =>
    table.store === store.name && !caches.some(({ name }) => name === table.name)
      ? rows.getTableBytes(table)
      : 0,
  );
  // Instances that are routed to hold different entries, so their memory adds up.
  const host = program.hosts.find(({ tables }) => tables.includes(cache.name));
  const owners = (isPartitioned(design, cache.name) && host?.service.size.instances) || 1;
  const memory = {
    edge: Infinity,
    instance: catalog.localGb * owners * GB,
    server: getSize(store, 'gigabytes') * countShards(store) * GB - tableBytes,
  }[getPlace(context, cache)];
  const maxEntries = memory / caches.length / (entryBytes + CACHE_ENTRY_BYTES);
  return estimateMisses(
    popularity,
    keysPerSecond / countCopies(context, cache),
    cache.ttlSeconds,
    maxEntries,
  );
}

/** Returns how a read spreads over the entries of a cache. */
const getEntryPopularity = (context: CacheContext, statement: TableStatement): Popularity =>
  context.misses.get(statement)?.popularity ??
  getColumnPopularity(
    context,
    getTable(context.program.design, statement.table).name,
    listLookupColumns(statement.where),
  );

/** Returns the share of the lookups that miss a hand-filled cache and any declared ones in front of it. */
export function estimateManualMisses(
  context: CacheContext,
  { lookup, cache }: ManualCache,
  { perSecond, keys, bytes, rowBytes }: Access,
): { missRate: number; missed: Popularity } {
  return [...listCacheChain(context.program.design, lookup.table), cache].reduce(
    (earlier, one) => {
      const entryBytes = one === cache ? Math.max(rowBytes, bytes / keys) : bytes / keys;
      const keysPerSecond = perSecond * keys * earlier.missRate;
      const { missRate, missed } = estimateCacheMisses(
        context,
        one,
        earlier.missed,
        keysPerSecond,
        entryBytes,
      );
      return { missRate: earlier.missRate * missRate, missed };
    },
    { missRate: 1, missed: spreadOverKeys(getEntryPopularity(context, lookup), keys) },
  );
}

function toCacheAccess({ program }: TrafficContext, cache: Cache, access: Access): Access {
  const store = getComponent(program.design, cache.store);
  return {
    ...access,
    store,
    table: cache.name,
    cache,
    rows: access.keys,
    writtenRows: access.isWrite ? access.keys : 0,
    shards: countVisitedShards(store, access.keys),
    hottestRowPerSecond: 0,
    indexes: 0,
  };
}

/** Each cache passes its misses on to the next, and the last one to the table. */
function readThrough(
  context: TrafficContext,
  [cache, ...behind]: readonly Cache[],
  read: Access,
  popularity: Popularity,
  hottestPerSecond: number,
): Access[] {
  if (!cache) return [read];
  const { missRate, missed } = estimateCacheMisses(
    context,
    cache,
    popularity,
    read.perSecond * read.keys,
    read.bytes / read.keys,
  );
  const anyMiss = Math.max(1e-12, 1 - (1 - missRate) ** read.keys);
  const keys = Math.max(1, (read.keys * missRate) / anyMiss);
  const hottestMisses = Math.min(hottestPerSecond, countCopies(context, cache) / cache.ttlSeconds);
  const miss: Access = {
    ...read,
    perSecond: read.perSecond * anyMiss,
    // The most popular keys are the ones that hit.
    indexKeyShares: undefined,
    workingSet: read.workingSet && missed,
    keys,
    rows: (read.rows * keys) / read.keys,
    bytes: (read.bytes * keys) / read.keys,
    shards: read.keys > 1 ? countVisitedShards(read.store, keys) : read.shards,
    hottestPartitionPerSecond: Math.min(
      read.hottestPartitionPerSecond,
      read.perSecond * anyMiss,
      read.hottestPartitionPerSecond * (hottestMisses / hottestPerSecond),
    ),
  };
  const lookup = { ...read, hitRate: 1 - missRate, hottestPartitionPerSecond: hottestPerSecond };
  const fills = getPlace(context, cache) === 'server' ? [{ ...miss, isWrite: true }] : [];
  return [
    toCacheAccess(context, cache, lookup),
    ...readThrough(context, behind, miss, missed, hottestMisses),
    ...fills.map((fill) => toCacheAccess(context, cache, fill)),
  ];
}

/** The most popular keys are the ones that hit, so each of them misses only when its entry expires. */
function limitToMisses(context: CacheContext, statement: TableStatement, access: Access): Access {
  const miss = context.misses.get(statement);
  if (!miss) return access;
  const missesPerKeyPerSecond = countCopies(context, miss.cache) / miss.cache.ttlSeconds;
  return {
    ...access,
    indexKeyShares: undefined,
    workingSet: access.workingSet && miss.popularity,
    hottestPartitionPerSecond: Math.min(access.hottestPartitionPerSecond, missesPerKeyPerSecond),
    hottestRowPerSecond: Math.min(access.hottestRowPerSecond, missesPerKeyPerSecond),
  };
}

/**
 * Turns what a statement would ask of its table into the accesses to the caches in front of it, and to the table.
 *
 * @param isMissing It looks for a row that doesn't exist, and so has nothing to store.
 * @param readsPerRun The reads of one run, with this one, among which the hottest key comes up only once.
 */
export function passThroughCaches(
  context: CacheContext,
  statement: TableStatement,
  direct: Access,
  isMissing: boolean,
  readsPerRun: number,
): Access[] {
  const access = limitToMisses(context, statement, direct);
  const caches = listCacheChain(context.program.design, statement.table);
  if (!caches[0]) return [access];
  if (access.isWrite) return [toCacheAccess(context, caches[0], { ...access, bytes: 0 })];
  const usedCaches = caches.map((cache) =>
    isMissing || context.invalidatedCaches.has(cache.name) ? { ...cache, ttlSeconds: 0 } : cache,
  );
  const popularity = spreadOverKeys(getEntryPopularity(context, statement), readsPerRun);
  // No entry is hotter than its partition, which a lookup by another field than the column's spreads out.
  const hottestPerSecond = Math.min(
    access.perSecond * getHottestShare(popularity),
    direct.hottestPartitionPerSecond || Infinity,
  );
  return readThrough(context, usedCaches, access, spreadOverKeys(popularity, access.keys), hottestPerSecond);
}

/** A `delete` that names no key empties a whole cache, so its entries last only until the next one. */
export function shortenFlushedCaches(program: Program, visits: readonly VisitSample[]): Program {
  const caches = program.design.caches.map((cache) => {
    const isFlush = (statement: Statement) =>
      statement.verb === 'delete' &&
      statement.table === cache.name &&
      listLookupColumns(statement.where).length === 0;
    const flushesPerSecond = sumBy(visits, ({ traffic, flows }) =>
      flows.some(({ statements }) => [...statements.keys()].some(isFlush)) ? traffic.perSecond : 0,
    );
    return { ...cache, ttlSeconds: Math.min(cache.ttlSeconds, 1 / flushesPerSecond) };
  });
  return { ...program, design: { ...program.design, caches } };
}
