/**
 * How a scenario reads its runs, for properties, headlines, questions and meters: events by kind, clients' operations as
 * a history, the facts that nodes told, and the figures counted from them.
 */

import { causal } from './histories/causal.ts';
import { linearizable } from './histories/linearizable.ts';
import { type ModelName, models } from './histories/models.ts';
import { type Culprit, type Judgement, type Op, reading } from './histories/operation.ts';
import { sequential } from './histories/sequential.ts';
import { type SessionGuarantee, sessionGuarantee } from './histories/sessions.ts';
import { type Effect, note } from './protocol.ts';
import type { Verdict } from './recipe.ts';
import type { MetricInfo, Monitor } from './scenario.ts';
import type { EventOf, Fact, FaultName, TraceEvent } from './trace.ts';

interface Trace {
  readonly events: readonly TraceEvent[];
}

/** All events of one kind, in order. */
export const eventsOf = <K extends TraceEvent['kind']>(run: Trace, kind: K): EventOf<K>[] =>
  run.events.filter((e): e is EventOf<K> => e.kind === kind);

type FaultEvent<N extends FaultName, F = EventOf<'fault'>> = F extends { readonly fault: infer Of }
  ? N & Of extends never
    ? never
    : F
  : never;

/** The faults of these names, in order. */
export const faults = <N extends FaultName>(run: Trace, ...names: readonly N[]): FaultEvent<N>[] =>
  eventsOf(run, 'fault').filter((e): e is FaultEvent<N> => (names as readonly FaultName[]).includes(e.fault));

/** A client's operation from its beginning to its end. */
export interface Operation {
  readonly call: EventOf<'invoke'>;
  readonly end: EventOf<'return'>;
}

/** The operations that ended, in the order in which they began. */
export function operations(run: Trace): Operation[] {
  const ends = new Map(eventsOf(run, 'return').map((end) => [end.op, end]));
  return eventsOf(run, 'invoke').flatMap((call) => {
    const end = ends.get(call.op);
    return end ? [{ call, end }] : [];
  });
}

export type Consistency = 'linearizable' | 'sequential' | 'causal' | SessionGuarantee;

/** Judges operations by a model of consistency. Session guarantees and causal order need writes of different values. */
function judge(ops: readonly Op[], model: ModelName, consistency: Consistency): Judgement {
  const object = models(model);
  switch (consistency) {
    case 'linearizable':
      return linearizable(ops, object);
    case 'sequential':
      return sequential(ops, object);
    case 'causal':
      return causal(ops, object.initial);
    default:
      return sessionGuarantee(consistency, ops, object.initial);
  }
}

/**
 * Collects the operations of a run and judges them when it is over. `keep` says which functions belong to the history.
 * A search that was given up accuses nobody. A history of at most `dated` operations is judged at every read that
 * returns, too: what it had shown by then is judged as a history of its own, and the violation has a time.
 */
export function historyMonitor(
  model: ModelName,
  consistency: Consistency,
  keep?: (f: string) => boolean,
  dated = 0,
): Monitor {
  const ops = new Map<number, Op>();
  const { reads } = models(model);
  let culprit: Culprit | undefined;
  const blame = () => {
    culprit = judge([...ops.values()], model, consistency).culprit;
    return culprit?.detail;
  };
  return {
    listens: ['invoke', 'return'],
    event(event) {
      if (event.kind !== 'invoke' && event.kind !== 'return') return undefined;
      hear(ops, event, keep);
      if (event.kind === 'invoke' || ops.size > dated) return undefined;
      const op = ops.get(event.op);
      if (op?.outcome !== 'ok' || !reads(op)) return undefined;
      return blame();
    },
    end: blame,
    culprit: () => culprit?.ops,
  };
}

/** The operations of a trace, in the order they were called. */
export function historyOf(events: readonly TraceEvent[], keep?: (f: string) => boolean): Op[] {
  const ops = new Map<number, Op>();
  for (const event of events) hear(ops, event, keep);
  return [...ops.values()];
}

/** Takes one more event into a history; others are ignored. */
function hear(ops: Map<number, Op>, event: TraceEvent, keep?: (f: string) => boolean): void {
  if (event.kind === 'invoke') {
    if (keep && !keep(event.f)) return;
    const { op, process, f, key, value } = event;
    ops.set(op, { op, process, f, key, value, outcome: 'unknown', invoke: event.at, return: null });
  } else if (event.kind === 'return') {
    const open = ops.get(event.op);
    if (!open) return;
    const value = reading.has(open.f) ? event.value : open.value;
    ops.set(event.op, { ...open, value, outcome: event.outcome, return: event.at });
  }
}

/** The first promise that was broken, in the headline's words for it; undefined if all were kept. */
export function violated(
  run: { readonly verdicts: readonly Verdict[] },
  words: Readonly<Record<string, string>>,
): string | undefined {
  const broken = run.verdicts.find((v) => !v.holds && v.promised);
  return broken && (words[broken.property] ?? `Violated: ${broken.property}`);
}

/** A fact as it stands in the trace: whose, when (µs), and in which words. */
export type Told<F extends Fact> = F extends Fact
  ? Omit<F, 'at' | 'kind' | 'node' | 'text'> & {
      readonly at: number;
      readonly node: string;
      readonly text: string;
    }
  : never;

/** Whoever says it: a note holds its fact itself; the teller of an arrow's fact is the sender. */
function factIn(event: TraceEvent): Told<Fact> | undefined {
  if (event.kind === 'note') return event.did === undefined ? undefined : (event as Told<Fact>);
  if (event.kind === 'send')
    return event.fact && { ...event.fact, at: event.at, node: event.from, text: event.label };
  if (event.kind === 'state')
    return event.fact && { ...event.fact, at: event.at, node: event.node, text: event.detail };
  return undefined;
}

/**
 * What one scenario tells, typed by its own union of facts:
 *
 *   type Did = { did: 'vote'; for: string; term: number } | { did: 'stand'; term: number };
 *   export const { tell, fact, told, factOf } = facts<Did>();
 *   tell(`votes for ${id} in term ${term}`, { did: 'vote', for: id, term })   // in a handler
 *   send(to, vote, `${term}`, fact({ did: 'vote', for: id, term }))           // the same with an arrow, or with `become`
 *   told(run, 'vote').at(-1)?.term                                            // in a headline
 */
export const facts = <F extends Fact>() => {
  /** The event's fact if it has one of these: for meters and monitors. */
  const factOf = <D extends F['did']>(
    event: TraceEvent,
    ...did: readonly D[]
  ): Told<Extract<F, { did: D }>> | undefined => {
    const found = factIn(event);
    return found && (did as readonly string[]).includes(found.did)
      ? (found as unknown as Told<Extract<F, { did: D }>>)
      : undefined;
  };
  return {
    tell: (text: string, fact: F): Effect<never, never> => note(text, fact),
    /** Checks a fact that goes with an arrow or a bar. */
    fact: (fact: F): F => fact,
    factOf,
    /** The run's facts of these names, in order. */
    told: <D extends F['did']>(run: Trace, ...did: readonly D[]) =>
      run.events.flatMap((event) => factOf(event, ...did) ?? []),
  };
};

/** The arithmetic mean; 0 of nothing. */
export const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length);

/** A figure that counts messages. */
export const messages = (what: string): MetricInfo => ({ unit: 'messages', what });

/** Figures that grow by name; one never counted is left out. */
export class Tally {
  readonly figures: Record<string, number> = {};

  add(name: string, by = 1): void {
    this.figures[name] = (this.figures[name] ?? 0) + by;
  }
}

/** Operations under way: hears every event and gives back, at the end of one, how it began. */
export class Calls {
  readonly open = new Map<number, EventOf<'invoke'>>();

  ended(event: TraceEvent): EventOf<'invoke'> | undefined {
    if (event.kind === 'invoke') this.open.set(event.op, event);
    if (event.kind !== 'return') return undefined;
    const call = this.open.get(event.op);
    this.open.delete(event.op);
    return call;
  }
}

/** How an operation ended, as the name of the figure that counts it: see `served`. */
export const ENDED = { ok: 'ops_ok', fail: 'ops_failed', unknown: 'ops_unknown' } as const;

/** What clients of a key-value store felt: mean waits, and how their operations ended. */
export const served: Readonly<Record<string, MetricInfo>> = {
  put_ms: {
    title: 'mean write latency',
    unit: 'ms',
    what: 'what a client waited for a successful write, mean',
  },
  get_ms: {
    title: 'mean read latency',
    unit: 'ms',
    what: 'what a client waited for a successful read, mean',
  },
  ops_ok: { unit: 'operations', what: 'operations that succeeded' },
  ops_failed: { unit: 'operations', what: 'operations that certainly did not happen' },
  ops_unknown: {
    title: 'operations in doubt',
    unit: 'operations',
    what: 'operations nobody can say of whether they happened',
  },
};
