/** The runs of flows, which are a state together with the world that they share. */

import type { SearchBudget } from '../problem/budget.ts';
import { CLIENT_SUFFIX } from '../problem/history.ts';
import type { Fields } from '../problem/specification.ts';

/** Where a run is in its life. It cannot go on before `wakesAt`, which the clock removes once that time has come. */
export type Phase =
  /** It has not begun. After `awaiting retry`, it begins again because an earlier attempt failed or asked for that. */
  | { readonly kind: 'queued' | 'awaiting retry'; readonly wakesAt?: number }
  | { readonly kind: 'running'; readonly wakesAt?: never }
  /** It has begun a `wait`, during which it keeps its locks, its lease and its turn. */
  | { readonly kind: 'waiting'; readonly wakesAt?: number }
  /** It is a workflow that has handed its next step to a worker. */
  | { readonly kind: 'scheduled'; readonly wakesAt?: never }
  /** It is a workflow whose step has failed, and will be tried again. */
  | { readonly kind: 'backing off'; readonly wakesAt?: number }
  /** It is only a call or a workflow's step whose result nobody waits for anymore. One that timed out takes effect by `landsBy`. */
  | { readonly kind: 'abandoned'; readonly landsBy?: number; readonly wakesAt?: never };

export const QUEUED: Phase = { kind: 'queued', wakesAt: undefined };
export const RUNNING: Phase = { kind: 'running', wakesAt: undefined };

export interface OpenTransaction {
  /** The addresses that it has locked, in the order in which it locked them. */
  readonly locks: readonly string[];
  /** The id of its snapshot, once a statement has taken one. */
  readonly snapshot?: string;
  /** A condition has failed in a store where that cancels the whole transaction. */
  readonly isCanceled?: true;
}

/** A lock on a row's key, with its mode and the row's address. */
export type KeyLock = `${'shared' | 'exclusive'} ${string}`;

/** One run of a flow: a request, a message, a change or a timer's tick. */
export interface Run {
  readonly flow: number;
  /** The index of its next instruction. */
  readonly next: number;
  /** The names that it knows and will still use. */
  readonly names: Fields;
  /** Where it began and with which names, for a retry or a redelivery. */
  readonly start: { readonly next: number; readonly names: Fields };
  readonly phase: Phase;
  /** Time has passed since it could have taken its next step. */
  readonly isHeldUp?: true;
  /** It runs on a server whose clock is behind. */
  readonly hasSlowClock?: true;
  /** The names for each row that its loop has yet to reach. */
  readonly remainingRows?: readonly Fields[];
  /** The counters and counts of the IDs that a timer has made, until it does anything that could show them. */
  readonly unusedDraws?: readonly (readonly [counter: string, count: number])[];
  /** The timer and row that it descends from. This keeps a timer from piling up copies of the same work. */
  readonly tick?: string;

  // Each property below is changed only by the module that its comment names.

  /** `clients.ts`: the request that it answers, as a position in a client's script. */
  readonly request?: { readonly script: string; readonly index: number };
  readonly hasReplied?: true;
  /** `step.ts`: it has handled the only fault that there can be, so no other attempt at its request exists. */
  readonly isOnlyAttempt?: true;
  /** `transactions.ts`. */
  readonly transaction?: OpenTransaction;
  /** `key-locks.ts`: what its transaction holds. */
  readonly heldKeys?: readonly KeyLock[];
  /** `tables.ts`: the rows that its statement had matched when it began to wait for a lock. It will see no others. */
  readonly awaitedRows?: readonly string[];
  /** `torn-reads.ts`: the rows that its read matched when it began, if that has yet to finish. */
  readonly rowsAtReadStart?: readonly Fields[];
  /** `caches.ts`: the rows that it has read after a miss, and not yet cached. */
  readonly loaded?: readonly Fields[];
  /** `queues.ts`: the ordered lane that it occupies, and the instance of its service that it is on, if that matters. */
  readonly lane?: string;
  readonly instance?: number;
  /** `leases.ts`: the address of the lease that it holds. */
  readonly lease?: string;
  /** `workflows.ts`: the address of the engine's record. */
  readonly execution?: string;
}

export const hasStarted = ({ phase }: Run): boolean =>
  phase.kind !== 'queued' && phase.kind !== 'awaiting retry';

/** Whether the next thing that a run does is to try again. */
export const isRetrying = ({ phase }: Run): boolean =>
  phase.kind === 'awaiting retry' || phase.kind === 'backing off';

/** Whether an ordinary run is in a `wait` that has not ended. A workflow that waits holds nothing, so it never counts. */
export const isAsleep = ({ phase, execution }: Run): boolean =>
  phase.kind === 'waiting' && phase.wakesAt !== undefined && !execution;

/** Whether a workflow has handed its next step to a worker, for the first time or again. */
export const hasStepInFlight = ({ phase }: Run): boolean =>
  phase.kind === 'scheduled' || phase.kind === 'backing off';

export const isAbandoned = ({ phase }: Run): boolean => phase.kind === 'abandoned';

/** Returns the time by which a call or a step that has timed out takes effect, or undefined for any other run. */
export const findLandingTime = ({ phase }: Run): number | undefined =>
  phase.kind === 'abandoned' ? phase.landsBy : undefined;

/** Returns the attempt at a run's next step as a run of its own, which ends with that step. */
export const abandonAttempt = ({ flow, next, names, start }: Run, landsBy?: number): Run => ({
  flow,
  next,
  names,
  start,
  phase: { kind: 'abandoned', landsBy },
});

/** Returns the client on whose behalf a run works, if its names belong to just one. */
export function findClient({ request, start }: Run): string | undefined {
  const suffixes = (request?.script ?? JSON.stringify(start.names)).match(CLIENT_SUFFIX);
  return suffixes?.every((suffix) => suffix === suffixes[0]) ? suffixes[0].slice(1) : undefined;
}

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
  phase: run.phase,
  isHeldUp: run.isHeldUp,
  hasSlowClock: run.hasSlowClock,
  remainingRows: run.remainingRows,
  unusedDraws: run.unusedDraws,
  tick: run.tick,
  request: run.request,
  hasReplied: run.hasReplied,
  isOnlyAttempt: run.isOnlyAttempt,
  transaction: run.transaction && {
    locks: run.transaction.locks,
    snapshot: run.transaction.snapshot,
    isCanceled: run.transaction.isCanceled,
  },
  heldKeys: run.heldKeys,
  awaitedRows: run.awaitedRows,
  rowsAtReadStart: run.rowsAtReadStart,
  loaded: run.loaded,
  lane: run.lane,
  instance: run.instance,
  lease: run.lease,
  execution: run.execution,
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
      interned = this.add(value);
      this.#byJson.set(json, interned);
    }
    return interned;
  }

  protected add(value: Run): InternedRun {
    const id = this.#byId.length;
    const interned = { id, hash: mixBits(~id), value, mirror: undefined };
    this.#byId.push(interned);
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
