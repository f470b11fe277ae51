/**
 * The state of a design in the middle of a scenario. Every part is immutable JSON, and is interned: equal parts are
 * one object with a small id. The search then compares ids, and computes each step only once.
 */
import type { Observations } from '../problem/history.ts';
import type { Fields } from '../problem/specification.ts';

/** The column that holds the time at which a row with a TTL disappears. */
export const EXPIRES = '$expires';

/** Rows by address. Null stands for a row that is absent. */
export type RowChanges = Readonly<Record<string, Fields | null>>;

/** Everything that the runs of flows share. */
export interface World {
  /** The time in seconds. */
  readonly now: number;
  /** The committed rows of all tables, by address. */
  readonly rows: Readonly<Record<string, Fields>>;
  /** The rows that open transactions have locked, as those transactions see them. */
  readonly locked: RowChanges;
  /** The older versions that a replica or an index may still return. */
  readonly lagging: RowChanges;
  /** The entries of all caches. Each holds the result of one query. */
  readonly cached: Readonly<Record<string, CacheEntry>>;
  /** What Redis held before its last write. It is null if no failover can happen anymore. */
  readonly beforeLastRedisWrite: RowChanges | null;
  /** For each ordered lane that has a run in progress, the messages that wait behind it. */
  readonly lanes: Readonly<Record<string, readonly Run[]>>;
  /** The sources of `uuid()` and `:offset`, and the count of short waits. */
  readonly counters: Readonly<Record<string, number>>;
}

export interface CacheEntry {
  readonly cache: string;
  /** The values that the query looked up, which a `delete` can match. */
  readonly key: Fields;
  readonly rows: readonly Fields[];
  readonly expires: number;
  /** Its table has been written since it was filled. */
  readonly isOutdated?: true;
}

/** One run of a flow: a request, a message, a change or a timer's tick. */
export interface Run {
  readonly flow: number;
  /** The index of its next instruction. */
  readonly next: number;
  /** The names that it knows and will still use. */
  readonly names: Fields;
  /** Where it began and with which names, for a retry or a redelivery. */
  readonly start: { readonly next: number; readonly names: Fields };
  readonly hasStarted?: true;
  /** The request that it answers, as a position in a client's script. */
  readonly request?: { readonly script: string; readonly index: number };
  readonly hasReplied?: true;
  /** The time before which it cannot run. */
  readonly wakesAt?: number;
  readonly isRetry?: true;
  /** The ordered lane that it occupies. */
  readonly lane?: string;
  /** The address of the lease that it holds. */
  readonly lease?: string;
  /** The addresses that its open transaction has locked. */
  readonly locks?: Readonly<Record<string, true>>;
  /** The rows that its statement had matched when it began to wait for a lock. It will see no others. */
  readonly awaitedRows?: Readonly<Record<string, true>>;
  /** The rows that it has read after a cache miss, and not yet cached. */
  readonly loaded?: readonly Fields[];
  /** The timer and row that it descends from. This keeps a timer from piling up copies of the same work. */
  readonly tick?: string;
}

export interface Interned<Value> {
  readonly id: number;
  readonly value: Value;
  /** The same value with clients A and B exchanged. It is computed on first use. */
  mirror?: Interned<Value>;
}

export interface State {
  readonly world: Interned<World>;
  readonly observations: Interned<Observations>;
  /** The runs that have not finished, oldest first. */
  readonly runs: readonly Interned<Run>[];
}

/** Like `JSON.stringify`, but equal objects give equal text whatever the order of their keys. */
function toCanonicalJson(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(toCanonicalJson).join()}]`;
  let text = '';
  for (const key of Object.keys(value).sort()) {
    const property = (value as Record<string, unknown>)[key];
    if (property !== undefined) text += `${text && ','}${JSON.stringify(key)}:${toCanonicalJson(property)}`;
  }
  return `{${text}}`;
}

/** Every value that belongs to a client ends in its letter, as `seat-A` does, and nothing else can. */
export const CLIENT_SUFFIX = /-([ABC])\b/g;

const swapClients = (text: string): string =>
  text.replace(CLIENT_SUFFIX, (suffix, client) => (client === 'C' ? suffix : client === 'A' ? '-B' : '-A'));

/** Counts what a search has stored, and ends it when that is too much. */
export interface SearchBudget {
  /** @throws SearchLimitError once the search has used too much memory or time. */
  spend(bytes: number): void;
}

export class SearchLimitError extends Error {}

/** This is an estimate of the heap that a search holds. It doesn't depend on the machine, so neither does the verdict. */
const MAX_SEARCH_BYTES = 200e6;

export function createSearchBudget(shouldStop?: () => boolean): SearchBudget {
  let spentBytes = 0;
  let calls = 0;
  return {
    spend(bytes) {
      spentBytes += bytes;
      if (spentBytes > MAX_SEARCH_BYTES)
        throw new SearchLimitError(
          'The design can run in too many orders to try them all. Those that were tried broke no rule. Fewer steps, queues or timers would make the search smaller.',
        );
      if (calls++ % 256 === 0 && shouldStop?.())
        throw new SearchLimitError('The judge ran out of time before it had tried every order of events.');
    },
  };
}

export class Interner {
  readonly #byJson = new Map<string, Interned<unknown>>();
  readonly #budget: SearchBudget;

  constructor(budget: SearchBudget) {
    this.#budget = budget;
  }

  intern<Value>(value: Value): Interned<Value> {
    const json = toCanonicalJson(value);
    let interned = this.#byJson.get(json);
    if (!interned) {
      this.#budget.spend(2 * json.length);
      interned = { id: this.#byJson.size, value };
      this.#byJson.set(json, interned);
    }
    return interned as Interned<Value>;
  }

  getMirror<Value>(interned: Interned<Value>): Interned<Value> {
    if (!interned.mirror) {
      interned.mirror = this.intern<Value>(JSON.parse(swapClients(JSON.stringify(interned.value))));
      interned.mirror.mirror = interned;
    }
    return interned.mirror;
  }
}
