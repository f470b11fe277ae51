/** The runs of flows, which are a state together with the world that they share. */

import type { SearchBudget } from '../problem/budget.ts';
import { CLIENT_SUFFIX } from '../problem/history.ts';
import type { Fields } from '../problem/specification.ts';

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
  /** Time has passed since it could have taken its next step. */
  readonly isHeldUp?: true;
  /** It runs on a server whose clock is behind. */
  readonly hasSlowClock?: true;
  /** It is only a call or a workflow's step whose result nobody waits for anymore. */
  readonly isAbandoned?: true;
  /** It was abandoned because it timed out, and takes effect by this time. */
  readonly landsBy?: number;
  /** The address of the engine's record, if this is a workflow. */
  readonly execution?: string;
  /** It has begun its `wait`, or is a workflow that has handed its next step to a worker. */
  readonly isScheduled?: true;
  /** The ordered lane that it occupies. */
  readonly lane?: string;
  /** The instance of its service that it is on, if that matters. */
  readonly instance?: number;
  /** The address of the lease that it holds. */
  readonly lease?: string;
  /** The addresses that its open transaction has locked, in the order in which it locked them. */
  readonly locks?: readonly string[];
  /** The id of its open transaction's snapshot, once a statement has taken one. */
  readonly snapshot?: string;
  /** The rows that its statement had matched when it began to wait for a lock. It will see no others. */
  readonly awaitedRows?: readonly string[];
  /** The rows that it has read after a cache miss, and not yet cached. */
  readonly loaded?: readonly Fields[];
  /** The names for each row that its loop has yet to reach. */
  readonly remainingRows?: readonly Fields[];
  /** The counters and counts of the IDs that a timer has made, until it does anything that could show them. */
  readonly unusedDraws?: readonly (readonly [counter: string, count: number])[];
  /** The timer and row that it descends from. This keeps a timer from piling up copies of the same work. */
  readonly tick?: string;
}

/** Whether an ordinary run is in a `wait`, during which it keeps its locks, its lease and its turn. */
export const isAsleep = ({ isScheduled, wakesAt, execution }: Run): boolean =>
  isScheduled === true && wakesAt !== undefined && !execution;

/** Equal runs are one object, so the search compares them by identity and computes each of their steps only once. */
export interface InternedRun {
  readonly id: number;
  readonly hash: number;
  readonly value: Run;
  mirror: InternedRun | undefined;
}

/** Scatters the bits of an integer, as the finalizer of MurmurHash3 does. The result has 30 bits, which V8 needn't box. */
export function mixBits(value: number): number {
  let bits = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (bits ^ (bits >>> 16)) >>> 2;
}

export const swapClients = (text: string): string =>
  text.replace(CLIENT_SUFFIX, (suffix, client) => (client === 'A' ? '-B' : client === 'B' ? '-A' : suffix));

/** Gives a run every property in one order, so that equal runs have equal JSON and all runs have the same shape. */
export const normalizeRun = (run: Run): Run & Record<keyof Run, unknown> => ({
  flow: run.flow,
  next: run.next,
  names: run.names,
  start: run.start,
  hasStarted: run.hasStarted,
  request: run.request,
  hasReplied: run.hasReplied,
  wakesAt: run.wakesAt,
  isRetry: run.isRetry,
  isHeldUp: run.isHeldUp,
  hasSlowClock: run.hasSlowClock,
  isAbandoned: run.isAbandoned,
  landsBy: run.landsBy,
  execution: run.execution,
  isScheduled: run.isScheduled,
  lane: run.lane,
  instance: run.instance,
  lease: run.lease,
  locks: run.locks,
  snapshot: run.snapshot,
  awaitedRows: run.awaitedRows,
  loaded: run.loaded,
  remainingRows: run.remainingRows,
  unusedDraws: run.unusedDraws,
  tick: run.tick,
});

const BYTES_PER_RUN = 400;

/** Interns the runs of one search. */
export class RunStore {
  readonly #byJson = new Map<string, InternedRun>();
  readonly #byId: InternedRun[] = [];
  readonly #budget: SearchBudget;

  constructor(budget: SearchBudget) {
    this.#budget = budget;
  }

  get(id: number): InternedRun {
    return this.#byId[id] as InternedRun;
  }

  intern(run: Run): InternedRun {
    const value = normalizeRun(run);
    const json = JSON.stringify(value);
    let interned = this.#byJson.get(json);
    if (!interned) {
      this.#budget.spend(BYTES_PER_RUN + json.length);
      const id = this.#byId.length;
      interned = { id, hash: mixBits(~id), value, mirror: undefined };
      this.#byJson.set(json, interned);
      this.#byId.push(interned);
    }
    return interned;
  }

  /** Returns the same run with clients A and B exchanged. */
  getMirror(run: InternedRun): InternedRun {
    if (!run.mirror) {
      run.mirror = this.intern(JSON.parse(swapClients(JSON.stringify(run.value))));
      run.mirror.mirror = run;
    }
    return run.mirror;
  }
}
