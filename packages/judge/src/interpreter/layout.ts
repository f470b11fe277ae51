/** The parts that a design's world has. */
import { getOrThrow } from '@quorum/util';
import { sortBy } from 'es-toolkit';
import { type Condition, type FlowDesign, LEASES_TABLE } from '../notation/syntax.ts';
import type { Reply, ThirdPartyCall } from '../problem/history.ts';
import type { Fields } from '../problem/specification.ts';
import type { Run } from './run.ts';
import { getContents, type Part, toRecord, type World, type WorldStore } from './world.ts';

/** The column that holds the time at which a row with a TTL disappears. */
export const EXPIRES = '$expires';

/**
 * The column that tells a row from the one that it replaced, when one transaction has deleted and inserted it. It
 * alternates between 0 and 1, so that repeating this makes no new states.
 */
export const GENERATION = '$generation';

/** The column that holds the number of the instance in whose memory a row is. */
export const INSTANCE = '$instance';

/** The engine's records of a workflow are the rows of this table. No table of a design can have a space in its name. */
export const getExecutionTable = (workflow: string): string => `workflow ${workflow}`;

export const listExecutionTables = ({ flows }: FlowDesign): string[] =>
  flows.flatMap(({ workflow }) => (workflow ? getExecutionTable(workflow.name) : []));

/** Rows by address. Null stands for a row that is absent. */
export type RowChanges = Readonly<Record<string, Fields | null>>;

export interface CacheEntry {
  readonly cache: string;
  /** The values that the query looked up, which a `delete` can match. */
  readonly key: Fields;
  readonly rows: readonly Fields[];
  readonly expires: number;
  /** Its table has been written since it was filled. */
  readonly isOutdated?: true;
}

/** An older version of a row, which is null if the row didn't exist. */
export interface LaggingRow {
  readonly row: Fields | null;
  /** The time at which the primary replaced it. */
  readonly writtenAt: number;
}

/** What a store held before its last write. It is empty if that write has been replicated. */
export interface LastWrite {
  readonly writtenAt?: number;
  readonly rows?: RowChanges;
  /** The numbers that sequences gave out. */
  readonly draws?: Run['unusedDraws'];
  /** What an invalidation removed, by the id of the entry. */
  readonly cached?: Readonly<Record<string, CacheEntry>>;
  readonly fillLeases?: Readonly<Record<string, CacheEntry>>;
}

/** A query of a serializable transaction, with the values that its condition had. */
export interface PredicateRead {
  readonly table: string;
  readonly where?: Condition;
  readonly names: Fields;
  readonly now: number;
}

export interface RowWrite {
  readonly address: string;
  /** The row before, between and after the transaction's writes, as far as it existed. */
  readonly versions: readonly Fields[];
}

export interface CommittedTransaction {
  readonly reads: readonly PredicateRead[];
  readonly writes: readonly RowWrite[];
  /** One of its reads missed the write of a transaction that committed before it did. */
  readonly hasMissedWrite: boolean;
}

/** What an open transaction at repeatable read or serializable sees. */
export interface Snapshot {
  /** The names with which it starts again after an abort. */
  readonly names: Fields;
  readonly tables: readonly string[];
  /** The rows of those tables that others have written since it was taken, as they were then. */
  readonly replaced: RowChanges;
  /** Only a serializable transaction has these: its reads, and the serializable ones that have committed since, in order. */
  readonly reads?: readonly PredicateRead[];
  readonly concurrent?: readonly CommittedTransaction[];
}

/** Why work is held up while time passes. Slow work stays within its bound, and is not a disturbance. */
export type DelayCause = 'slow work' | 'pause' | 'late call';

export interface Delay {
  readonly seconds: number;
  /** How many times the clock has jumped during it. */
  readonly jumps: number;
}

/** A part that holds a single value has it under the empty key. */
export class WorldLayout {
  /** The time in seconds, as a single value. */
  readonly clock: Part<number>;
  /** The committed rows of each table, by address. */
  readonly tables: ReadonlyMap<string, Part<Fields>>;
  /** The rows that open transactions have locked, as those transactions see them. Null is a row that they have deleted. */
  readonly locked: Part<Fields | null>;
  /** The locked rows that have also been written, each with its earlier versions if a unique constraint or a snapshot needs them. */
  readonly written: Part<readonly Fields[]>;
  /** How many transactions hold each `KeyLock`. */
  readonly keyLocks: Part<number>;
  /** The snapshots of open transactions, by the ids that their runs hold. */
  readonly snapshots: Part<Snapshot>;
  /** The older versions that a replica or an index may still return. */
  readonly lagging: Part<LaggingRow>;
  /** The timestamps of the rows that a writer with a slow clock could fail to replace. */
  readonly writeTimes: Part<number>;
  /** The entries of all caches. Each holds the result of one query. */
  readonly cached: Part<CacheEntry>;
  /** The entries that readers have loaded after a miss and may still store, in the caches that have leases. */
  readonly fillLeases: Part<CacheEntry>;
  /** What each store that can lose writes held before its last one, by its name. It is empty if no failover can happen anymore. */
  readonly beforeLastWrite: Part<LastWrite>;
  /** The delays so far, by their cause. */
  readonly delays: Part<Delay>;
  /** The time of a timer's next tick, by its flow's index, while that tick is late. */
  readonly lateTicks: Part<number>;
  /** For each ordered lane that has a run in progress, the messages that wait behind it. A run that is `one at a time` also has one. */
  readonly lanes: Part<readonly Run[]>;
  /** The instance that owns each key that has been routed, by its route. */
  readonly owners: Part<number>;
  /** The sources of IDs and `:offset`, and the count of short waits. */
  readonly counters: Part<number>;
  /** The value of each random code and hash so far, by its length and its name. Two that collide have the same. */
  readonly codes: Part<string>;
  /** What the problem's rules can observe. */
  readonly replies: Part<Reply>;
  readonly calls: Part<ThirdPartyCall>;
  readonly notes: Part<Fields>;

  constructor(design: FlowDesign, store: WorldStore) {
    this.clock = store.addPart();
    this.tables = new Map(
      [...design.tables.map(({ name }) => name), LEASES_TABLE, ...listExecutionTables(design)].map((name) => [
        name,
        store.addPart(),
      ]),
    );
    this.locked = store.addPart();
    this.written = store.addPart();
    this.keyLocks = store.addPart();
    this.snapshots = store.addPart();
    this.lagging = store.addPart();
    this.writeTimes = store.addPart();
    this.cached = store.addPart();
    this.fillLeases = store.addPart();
    this.beforeLastWrite = store.addPart();
    this.delays = store.addPart();
    this.lateTicks = store.addPart();
    this.lanes = store.addPart();
    this.owners = store.addPart();
    this.counters = store.addPart();
    this.codes = store.addPart();
    this.replies = store.addPart();
    this.calls = store.addPart();
    this.notes = store.addPart();
  }

  getRows(table: string): Part<Fields> {
    return getOrThrow(this.tables, table);
  }

  getTime(world: World): number {
    return getContents(world, this.clock).entries[0]?.value ?? 0;
  }

  /** Returns what the stores hold, as plain data for code that is not part of the search. */
  describe(world: World): StoredData {
    return {
      now: this.getTime(world),
      rows: toRecord(
        [...this.tables.values()].flatMap((part) =>
          sortBy(getContents(world, part).entries, [({ cell }) => cell.key]),
        ),
      ),
      locked: toRecord(getContents(world, this.locked).entries),
      cached: toRecord(getContents(world, this.cached).entries),
    };
  }
}

export interface StoredData {
  readonly now: number;
  readonly rows: Readonly<Record<string, Fields>>;
  readonly locked: RowChanges;
  readonly cached: Readonly<Record<string, CacheEntry>>;
}
