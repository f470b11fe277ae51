/**
 * Queries that properties, headlines, questions, and metrics use to read a run: events by kind, client
 * operations as a history, structured event data, and counters.
 */

import { sum } from 'es-toolkit/math';
import { checkCausalConsistency } from './histories/causal.ts';
import { checkLinearizability } from './histories/linearizable.ts';
import { createSequentialSpec, type SequentialSpecName } from './histories/models.ts';
import {
  type ConsistencyResult,
  type Counterexample,
  type HistoryOperation,
  READ_OPERATION_NAMES,
} from './histories/operation.ts';
import { checkSequentialConsistency } from './histories/sequential.ts';
import { checkSessionGuarantee, type SessionGuarantee } from './histories/sessions.ts';
import type { MetricCounter, MetricDefinitions } from './metrics.ts';
import { addTraceNote, type ProtocolEffect } from './protocol.ts';
import type { PropertyResult } from './run-types.ts';
import type { PropertyMonitor } from './scenario.ts';
import type { FaultName, TraceEvent, TraceEventData, TraceEventOfKind } from './trace.ts';

interface Trace {
  readonly events: readonly TraceEvent[];
}

/** Returns all events of one kind, in order. */
export const getEventsOfKind = <K extends TraceEvent['kind']>(run: Trace, kind: K): TraceEventOfKind<K>[] =>
  run.events.filter((e): e is TraceEventOfKind<K> => e.kind === kind);

type FaultEvent<N extends FaultName, F = TraceEventOfKind<'fault'>> = F extends { readonly fault: infer Of }
  ? N & Of extends never
    ? never
    : F
  : never;

/** Returns the fault events with the given names, in order. */
export const getFaultEvents = <N extends FaultName>(run: Trace, ...names: readonly N[]): FaultEvent<N>[] =>
  getEventsOfKind(run, 'fault').filter((e): e is FaultEvent<N> =>
    (names as readonly FaultName[]).includes(e.fault),
  );

/** A client operation's invocation and return events. */
export interface CompletedOperation {
  readonly call: TraceEventOfKind<'invoke'>;
  readonly end: TraceEventOfKind<'return'>;
}

/** Returns the operations that ended, in invocation order. */
export function getCompletedOperations(run: Trace): CompletedOperation[] {
  const ends = new Map(getEventsOfKind(run, 'return').map((end) => [end.op, end]));
  return getEventsOfKind(run, 'invoke').flatMap((call) => {
    const end = ends.get(call.op);
    return end ? [{ call, end }] : [];
  });
}

export type ConsistencyModel = 'linearizable' | 'sequential' | 'causal' | SessionGuarantee;

/**
 * Checks operations against a consistency model. Session guarantees and causal consistency require distinct
 * written values.
 */
function checkConsistency(
  ops: readonly HistoryOperation[],
  model: SequentialSpecName,
  consistency: ConsistencyModel,
): ConsistencyResult {
  const objectModel = createSequentialSpec(model);
  switch (consistency) {
    case 'linearizable':
      return checkLinearizability(ops, objectModel);
    case 'sequential':
      return checkSequentialConsistency(ops, objectModel);
    case 'causal':
      return checkCausalConsistency(ops, objectModel.initial);
    default:
      return checkSessionGuarantee(consistency, ops, objectModel.initial);
  }
}

/**
 * Creates a monitor that collects a run's operations and checks them at the end. `shouldInclude` selects
 * operations by function name. An abandoned search reports no violation. While the history has at most
 * `maxIncrementalOps` operations, it is also checked after every read, which gives the violation a time.
 */
export function createHistoryConsistencyMonitor(
  model: SequentialSpecName,
  consistency: ConsistencyModel,
  shouldInclude?: (f: string) => boolean,
  maxIncrementalOps = 0,
): PropertyMonitor {
  const ops = new Map<number, HistoryOperation>();
  const { isReadOnly } = createSequentialSpec(model);
  let counterexample: Counterexample | undefined;
  const checkHistory = () => {
    counterexample = checkConsistency([...ops.values()], model, consistency).counterexample;
    return counterexample?.detail;
  };
  return {
    eventKinds: ['invoke', 'return'],
    event(event) {
      if (event.kind !== 'invoke' && event.kind !== 'return') return undefined;
      addToHistory(ops, event, shouldInclude);
      if (event.kind === 'invoke' || ops.size > maxIncrementalOps) return undefined;
      const op = ops.get(event.op);
      if (op?.outcome !== 'ok' || !isReadOnly(op)) return undefined;
      return checkHistory();
    },
    end: checkHistory,
    // Any order explains a history of blind writes.
    wasChecked: () =>
      [...ops.values()].some(({ f, outcome }) => outcome === 'ok' && f !== 'put' && f !== 'write'),
    getCounterexample: () => counterexample?.ops,
  };
}

/** Returns the operations of a trace in invocation order. */
export function extractOperationHistory(
  events: readonly TraceEvent[],
  shouldInclude?: (f: string) => boolean,
): HistoryOperation[] {
  const ops = new Map<number, HistoryOperation>();
  for (const event of events) addToHistory(ops, event, shouldInclude);
  return [...ops.values()];
}

/** Adds an invoke or return event to the history and ignores other events. */
function addToHistory(
  ops: Map<number, HistoryOperation>,
  event: TraceEvent,
  shouldInclude?: (f: string) => boolean,
): void {
  if (event.kind === 'invoke') {
    if (shouldInclude && !shouldInclude(event.f)) return;
    const { op, process, f, key, value } = event;
    ops.set(op, { op, process, f, key, value, outcome: 'unknown', invoke: event.at, return: null });
  } else if (event.kind === 'return') {
    const pending = ops.get(event.op);
    if (!pending) return;
    const value = READ_OPERATION_NAMES.has(pending.f) ? event.value : pending.value;
    ops.set(event.op, { ...pending, value, outcome: event.outcome, return: event.at });
  }
}

/**
 * Returns the headline for the first guaranteed property that was violated, or undefined if all of them held.
 */
export function getViolationHeadline(
  run: { readonly verdicts: readonly PropertyResult[] },
  headlines: Readonly<Record<string, string>>,
): string | undefined {
  const violation = run.verdicts.find((v) => !v.holds && v.isGuaranteed);
  return violation && (headlines[violation.property] ?? `Check failed: ${violation.property}`);
}

/** Structured event data as found in the trace, with its node, its time in µs, and its text. */
export type RecordedScenarioEvent<F extends TraceEventData> = F extends TraceEventData
  ? Omit<F, 'at' | 'kind' | 'node' | 'text'> & {
      readonly at: number;
      readonly node: string;
      readonly text: string;
    }
  : never;

/**
 * Extracts the structured data of a note, a message, or a state change. A message's data is attributed to its
 * sender.
 */
function extractEventData(event: TraceEvent): RecordedScenarioEvent<TraceEventData> | undefined {
  if (event.kind === 'note')
    return event.eventType === undefined ? undefined : (event as RecordedScenarioEvent<TraceEventData>);
  if (event.kind === 'send')
    return event.eventData && { ...event.eventData, at: event.at, node: event.from, text: event.label };
  if (event.kind === 'state')
    return event.eventData && { ...event.eventData, at: event.at, node: event.node, text: event.detail };
  return undefined;
}

/**
 * Creates helpers that record and query a scenario's structured events, typed by the scenario's own union.
 * @example
 * type ElectionEvent = { eventType: 'vote'; for: string; term: number } | { eventType: 'stand'; term: number };
 * export const { logEvent, toEventData, findEvents, matchEvent } = createScenarioEventHelpers<ElectionEvent>();
 * logEvent(`votes for ${id}`, { eventType: 'vote', for: id, term }); // In a handler.
 * send(to, vote, `${term}`, toEventData({ eventType: 'vote', for: id, term })); // With a message.
 * findEvents(run, 'vote').at(-1)?.term; // In a headline.
 */
export const createScenarioEventHelpers = <F extends TraceEventData>() => {
  /** Returns the event's data if it has one of the given types. Monitors and metrics collectors use this. */
  const matchEvent = <D extends F['eventType']>(
    event: TraceEvent,
    ...types: readonly D[]
  ): RecordedScenarioEvent<Extract<F, { eventType: D }>> | undefined => {
    const found = extractEventData(event);
    return found && (types as readonly string[]).includes(found.eventType)
      ? (found as unknown as RecordedScenarioEvent<Extract<F, { eventType: D }>>)
      : undefined;
  };
  return {
    logEvent: (text: string, data: F): ProtocolEffect<never, never> => addTraceNote(text, data),
    /** Type-checks data that is attached to a message or a state label. */
    toEventData: (data: F): F => data,
    matchEvent,
    /** Makes a metric count the events of the given types. */
    countEvents: (...types: readonly F['eventType'][]): MetricCounter => ({
      matchesEvent: (event) => matchEvent(event, ...types) !== undefined,
    }),
    /** Returns the run's events of the given types, in order. */
    findEvents: <D extends F['eventType']>(run: Trace, ...types: readonly D[]) =>
      run.events.flatMap((event) => matchEvent(event, ...types) ?? []),
  };
};

/** Returns the arithmetic mean, or 0 for an empty list. */
export const computeMean = (values: readonly number[]): number => sum(values) / Math.max(1, values.length);

/** A set of named counters. A counter that was never incremented is absent. */
export class MetricCounters<Name extends string> {
  readonly counts: Partial<Record<Name, number>> = {};

  add(name: Name, amount = 1): void {
    this.counts[name] = (this.counts[name] ?? 0) + amount;
  }
}

/**
 * Tracks operations in progress. Pass every event to `track`, which returns the matching invocation for a
 * return event.
 */
export class PendingOperationTracker {
  readonly open = new Map<number, TraceEventOfKind<'invoke'>>();

  track(event: TraceEvent): TraceEventOfKind<'invoke'> | undefined {
    if (event.kind === 'invoke') this.open.set(event.op, event);
    if (event.kind !== 'return') return undefined;
    const call = this.open.get(event.op);
    this.open.delete(event.op);
    return call;
  }
}

/** Maps each operation outcome to the metric in `KEY_VALUE_CLIENT_METRICS` that counts it. */
export const OUTCOME_METRIC_NAMES = { ok: 'ops_ok', fail: 'ops_failed', unknown: 'ops_unknown' } as const;

/** The metrics that clients of a key-value store observe: mean latencies and operation outcomes. */
export const KEY_VALUE_CLIENT_METRICS = {
  put_ms: {
    title: 'mean write latency',
    unit: 'ms',
    description: 'mean client latency of successful writes',
  },
  get_ms: {
    title: 'mean read latency',
    unit: 'ms',
    description: 'mean client latency of successful reads',
  },
  ops_ok: { unit: 'operations', description: 'operations that succeeded' },
  ops_failed: { unit: 'operations', description: 'operations that failed and had no effect' },
  ops_unknown: {
    title: 'unknown outcomes',
    unit: 'operations',
    description: 'operations that may or may not have taken effect',
  },
} satisfies MetricDefinitions;
