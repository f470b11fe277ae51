import { sum } from 'es-toolkit/math';
import type { CrdtParams } from './params.ts';

/**
 * The state-based CRDTs (Shapiro, Preguiça, Baquero & Zawirski, INRIA RR-7506, 2011). Each is a join
 * semilattice: updates only move a state upward and `merge` is the least upper bound, so reordering,
 * duplication, and delay do not matter.
 *
 *   g-counter     Has one slot per replica. Merge takes the maximum; the value is the sum (spec. 6).
 *   pn-counter    Has two grow-only counters. The value is their difference (spec. 7).
 *   or-set        Tags each add. A remove deletes only observed tags, so a concurrent add wins (§3.3.5).
 *   lww-register  Keeps the write with the greater (time, replica) pair (spec. 8).
 *
 * `delta` returns the part of a state that is missing from a replica that has seen `base`. A delta is itself
 * a state (Almeida, Shoker & Baquero 2018).
 */
export type CrdtTypeName = CrdtParams['type'];

/** The number of updates seen from each replica identity. */
export type CrdtVersionVector = Readonly<Record<string, number>>;

export interface CrdtCounterState {
  readonly inc: Readonly<Record<string, number>>;
  readonly dec?: Readonly<Record<string, number>>;
}
export interface OrSetState {
  /** Maps each tag to its element. A tag is the dot (unique id) of the add. */
  readonly adds: Readonly<Record<string, string>>;
  /** The tombstones, which map each removed tag to the dot (unique id) of the remove. */
  readonly gone: Readonly<Record<string, string>>;
}
interface LwwRegisterWrite {
  readonly value: string;
  /** The write's timestamp, in ms. */
  readonly time: number;
  /** The identity of the replica that accepted the write. */
  readonly by: string;
  readonly dot: string;
}
export type LwwRegisterState = { readonly latest: LwwRegisterWrite | null };
export type CrdtState = CrdtCounterState | OrSetState | LwwRegisterState;

/**
 * An update at its origin replica. Its `dot` is the pair (identity, counter), which is unique as long as no
 * identity is reused.
 */
export interface CrdtUpdate {
  readonly f: string;
  readonly arg: string | number;
  readonly dot: string;
  readonly by: string;
  /** The origin replica's wall clock, in ms. */
  readonly time: number;
}

export interface CrdtDefinition<D> {
  readonly initialState: D;
  update(data: D, update: CrdtUpdate): D;
  merge(local: D, remote: D): D;
  delta(data: D, base: CrdtVersionVector, current: CrdtVersionVector): D;
  /** Formats the value that a client sees. */
  value(data: D): string;
  /**
   * Returns the part of the state that must be equal after the same updates, leaving out collectible
   * tombstones.
   */
  observableState(data: D): unknown;
}

export const formatCrdtUpdateId = (by: string, n: number) => `${by}:${n}`;
export function hasSeenCrdtUpdateId(versions: CrdtVersionVector, dot: string): boolean {
  const colon = dot.lastIndexOf(':');
  return (versions[dot.slice(0, colon)] ?? 0) >= Number(dot.slice(colon + 1));
}
export const dominatesVersionVector = (a: CrdtVersionVector, b: CrdtVersionVector): boolean =>
  Object.entries(b).every(([by, n]) => (a[by] ?? 0) >= n);
export function joinVersionVectors(a: CrdtVersionVector, b: CrdtVersionVector): CrdtVersionVector {
  if (dominatesVersionVector(a, b)) return a;
  const joined: Record<string, number> = { ...a };
  for (const [by, n] of Object.entries(b)) joined[by] = Math.max(joined[by] ?? 0, n);
  return joined;
}

type Slots = Readonly<Record<string, number>>;
const sumSlots = (slots: Slots = {}) => sum(Object.values(slots));
const incrementSlot = (slots: Slots = {}, by: string, n: number): Slots => ({
  ...slots,
  [by]: (slots[by] ?? 0) + n,
});
const filterEntries = <T>(
  slots: Readonly<Record<string, T>>,
  shouldKeep: (key: string, value: T) => boolean,
): Record<string, T> =>
  Object.fromEntries(Object.entries(slots).filter(([key, value]) => shouldKeep(key, value)));
/** Sorts the entries by key, so that equal states serialize to equal text. */
const toSortedEntries = <T>(record: Readonly<Record<string, T>> = {}) =>
  Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1));

const gCounter: CrdtDefinition<CrdtCounterState> = {
  initialState: { inc: {} },
  update: (data, update) => ({ ...data, inc: incrementSlot(data.inc, update.by, Number(update.arg)) }),
  merge: (local, remote) => ({ inc: joinVersionVectors(local.inc, remote.inc) }),
  delta: (data, base, current) => ({
    inc: filterEntries(data.inc, (by) => (current[by] ?? 0) > (base[by] ?? 0)),
  }),
  value: (data) => String(sumSlots(data.inc)),
  observableState: (data) => toSortedEntries(data.inc),
};

const pnCounter: CrdtDefinition<CrdtCounterState> = {
  initialState: { inc: {}, dec: {} },
  update: (data, update) =>
    update.f === 'inc'
      ? { ...data, inc: incrementSlot(data.inc, update.by, Number(update.arg)) }
      : { ...data, dec: incrementSlot(data.dec, update.by, Number(update.arg)) },
  merge: (local, remote) => ({
    inc: joinVersionVectors(local.inc, remote.inc),
    dec: joinVersionVectors(local.dec ?? {}, remote.dec ?? {}),
  }),
  delta(data, base, current) {
    const isMissing = (by: string) => (current[by] ?? 0) > (base[by] ?? 0);
    return { inc: filterEntries(data.inc, isMissing), dec: filterEntries(data.dec ?? {}, isMissing) };
  },
  value: (data) => String(sumSlots(data.inc) - sumSlots(data.dec)),
  observableState: (data) => [toSortedEntries(data.inc), toSortedEntries(data.dec)],
};

const listElements = (data: OrSetState): string[] =>
  [
    ...new Set(Object.entries(data.adds).flatMap(([tag, e]) => (data.gone[tag] === undefined ? [e] : []))),
  ].sort();

const orSet: CrdtDefinition<OrSetState> = {
  initialState: { adds: {}, gone: {} },
  update(data, update) {
    if (update.f === 'add') return { ...data, adds: { ...data.adds, [update.dot]: String(update.arg) } };
    const gone: Record<string, string> = { ...data.gone };
    for (const [tag, element] of Object.entries(data.adds))
      if (element === update.arg && gone[tag] === undefined) gone[tag] = update.dot;
    return { ...data, gone };
  },
  merge(local, remote) {
    const gone: Record<string, string> = { ...local.gone };
    // If two removes deleted the same tag, every replica keeps the smaller dot so that they converge.
    for (const [tag, by] of Object.entries(remote.gone))
      gone[tag] = gone[tag] === undefined || by < gone[tag] ? by : gone[tag];
    return { adds: { ...local.adds, ...remote.adds }, gone };
  },
  delta: (data, base) => ({
    adds: filterEntries(data.adds, (tag) => !hasSeenCrdtUpdateId(base, tag)),
    gone: filterEntries(data.gone, (_tag, removedBy) => !hasSeenCrdtUpdateId(base, removedBy)),
  }),
  value: (data) => `{${listElements(data).join(' ')}}`,
  observableState: (data) => toSortedEntries(filterEntries(data.adds, (tag) => data.gone[tag] === undefined)),
};

/** Compares writes by time and then by replica identity, so that all replicas pick the same winner. */
const isLaterLwwWrite = (a: LwwRegisterWrite, b: LwwRegisterWrite): boolean =>
  a.time === b.time ? (a.by === b.by ? a.dot > b.dot : a.by > b.by) : a.time > b.time;

const lwwRegister: CrdtDefinition<LwwRegisterState> = {
  initialState: { latest: null },
  update: (_data, update) => ({
    latest: { value: String(update.arg), time: update.time, by: update.by, dot: update.dot },
  }),
  merge: (local, remote) =>
    remote.latest && (!local.latest || isLaterLwwWrite(remote.latest, local.latest)) ? remote : local,
  delta: (data, base) =>
    data.latest && !hasSeenCrdtUpdateId(base, data.latest.dot) ? data : { latest: null },
  value: (data) => data.latest?.value ?? 'nothing',
  observableState: (data) => data.latest,
};

/** This cast is safe because each definition is only ever given states that it created. */
const eraseStateType = <D extends CrdtState>(definition: CrdtDefinition<D>): CrdtDefinition<CrdtState> =>
  definition as unknown as CrdtDefinition<CrdtState>;

export const CRDT_DEFINITIONS: Readonly<Record<CrdtTypeName, CrdtDefinition<CrdtState>>> = {
  'g-counter': eraseStateType(gCounter),
  'pn-counter': eraseStateType(pnCounter),
  'or-set': eraseStateType(orSet),
  'lww-register': eraseStateType(lwwRegister),
};

/** Drops the OR-Set tags whose removal every replica has seen, since no merge can bring them back. */
export function dropStableTombstones(data: CrdtState, isStable: (dot: string) => boolean): CrdtState {
  if (!('gone' in data)) return data;
  const stableTombstones = Object.entries(data.gone).filter(([, by]) => isStable(by));
  if (stableTombstones.length === 0) return data;
  const adds: Record<string, string> = { ...data.adds };
  const gone: Record<string, string> = { ...data.gone };
  for (const [tag] of stableTombstones) {
    delete adds[tag];
    delete gone[tag];
  }
  return { adds, gone };
}
