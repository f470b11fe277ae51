/** Finds the requests that a slice keeps, although they have nothing to do with how the scenario went wrong. */
import { difference, groupBy, intersection, partition } from 'es-toolkit';
import type { Machine } from '../interpreter/machine.ts';
import { isStranger } from '../problem/text/plan.ts';
import { isEffect } from './causes/kinds.ts';
import { type Relevance, readsFrom } from './relevance.ts';
import { getArguments } from './step-values.ts';
import { isStatementEvent, listWrittenCells, type TraceEvent } from './trace.ts';

/** Lists the events of the requests that the rule didn't look at, and that were refused without changing anything. */
function listRefusedRequests({ events, observed }: Relevance, kept: readonly TraceEvent[]): TraceEvent[] {
  const listOrigins = (some: readonly TraceEvent[]) => new Set(some.map(({ attempt }) => attempt?.origin));
  const refused = listOrigins(
    events.filter(
      ({ event, phase }) => phase !== 'clients' && event.kind === 'reply' && event.reply.status !== 'ok',
    ),
  );
  const effects = events.filter(
    ({ event }) =>
      event.kind === 'fill cache' ||
      (event.kind === 'statement' && event.isFound && isEffect(event.statement)),
  );
  const involved = listOrigins([...observed, ...kept, ...effects]);
  return events.filter(({ attempt }) => refused.has(attempt?.origin) && !involved.has(attempt?.origin));
}

/** Lists each later visit's requests, with the work that they lead to. */
function listLaterVisits(trace: readonly TraceEvent[]): TraceEvent[][] {
  const scripts = new Map(
    trace.flatMap(({ event, attempt }) =>
      attempt?.origin.phase === 'later' && 'run' in event && event.run.request
        ? [[attempt.origin, event.run.request.script] as const]
        : [],
    ),
  );
  const getScript = ({ attempt }: TraceEvent) => attempt && scripts.get(attempt.origin);
  const events = trace.filter((one) => getScript(one) !== undefined);
  return Object.values(groupBy(events, (one) => String(getScript(one))));
}

const listCallValues = (events: readonly TraceEvent[]) =>
  events
    .filter(isStatementEvent)
    .flatMap(({ event }) => (event.statement.verb === 'call' ? Object.values(event.values ?? {}) : []));

/**
 * Lists the events of the visits that only wrote rows of their own, such as a fan who buys another seat.
 *
 * @param kept The events that the explanation needs.
 */
function listSeparateVisits(
  machine: Machine,
  { events, observed }: Relevance,
  symptom: TraceEvent | undefined,
  kept: readonly TraceEvent[],
): TraceEvent[] {
  const last = observed.at(-1);
  // Otherwise, the rule may be about a call of any visit.
  const outcome = symptom ?? (last?.event.kind === 'reply' ? last : undefined);
  if (!outcome) return [];
  // A rule may count other replies, as against a quota. But a visit that shares no row can't have caused a refusal.
  const isRefusal = outcome.event.kind === 'reply' && outcome.event.reply.status !== 'ok';
  const counted = isRefusal ? [] : observed.filter(({ event }) => event.kind === 'reply');
  const needed = [outcome, ...kept, ...counted];
  const isSeparate = (visit: readonly TraceEvent[]) => {
    const own = visit.filter(isStatementEvent);
    const others = events.filter(isStatementEvent).filter((one) => !own.includes(one));
    return (
      intersection(visit, needed).length === 0 &&
      own.some((one) => 'table' in one.event.statement && listWrittenCells(one).length > 0) &&
      intersection(listCallValues(visit), listCallValues([outcome])).length === 0 &&
      !own.some((a) => others.some((b) => readsFrom(machine, a, b) || readsFrom(machine, b, a)))
    );
  };
  return listLaterVisits(events).filter(isSeparate).flat();
}

/** Lists all other events if a read of something that nobody wrote breaks the rule by itself, as `play` of an unknown video can. */
function listAroundStranger(
  machine: Machine,
  { events, observed }: Relevance,
  symptom: TraceEvent | undefined,
  kept: readonly TraceEvent[],
): TraceEvent[] {
  if (symptom?.event.kind !== 'reply') return [];
  if (!isStranger(getArguments(machine, symptom.event.run, symptom.world))) return [];
  const [own, others] = partition(events, ({ attempt }) => attempt?.origin === symptom.attempt?.origin);
  const needed = [...kept, ...observed.filter(({ event }) => event.kind === 'reply')];
  const isAlone =
    difference(needed, own).length === 0 && !own.some((a) => others.some((b) => readsFrom(machine, a, b)));
  return isAlone ? others : [];
}

/** What an explanation rests on. */
interface Explanation {
  /** Whether the rule reported what it looked at, which one in code doesn't. */
  readonly hasFinding: boolean;
  readonly symptom: TraceEvent | undefined;
  /** The decisive events and the faults. */
  readonly kept: readonly TraceEvent[];
  /** The events that its cause refers to. */
  readonly cited: readonly TraceEvent[];
}

/** Lists the events that a counterexample can leave out. */
export function listBystanders(
  machine: Machine,
  relevance: Relevance,
  { hasFinding, symptom, kept, cited }: Explanation,
): TraceEvent[] {
  // A rule in code that misses a call doesn't say whose, so a refusal may be the very reason.
  const canBlameRefusal = !hasFinding && relevance.callNames.size > 0;
  return [
    ...(canBlameRefusal ? [] : listRefusedRequests(relevance, kept)),
    ...(hasFinding ? listSeparateVisits(machine, relevance, symptom, [...kept, ...cited]) : []),
    ...(hasFinding ? listAroundStranger(machine, relevance, symptom, [...kept, ...cited]) : []),
  ];
}
