/** Reconstructs the transactions of a run from what their clients sent and received. */
import { getElementOrThrow, getOrThrow } from '../../src/lib/invariants.ts';
import { US_PER_MS } from '../../src/sim/protocol.ts';
import type { OperationValue, TraceEvent, TraceEventOfKind } from '../../src/sim/trace.ts';
import { MESSAGE_LATENCY_MS } from './client.ts';

export const INITIAL_VALUE = 0;

/** A request and its response. All times in this file are in microseconds. */
export interface Call extends TraceEventOfKind<'invoke'> {
  /** When the response arrived or the client gave up. It is infinite if the run ended first. */
  end: number;
  response?: OperationValue;
}

export interface Transaction {
  readonly id: string;
  readonly calls: readonly Call[];
  readonly first: Call;
  readonly last: Call;
  /** When it got its last response, or when a crash cut it off. */
  readonly end: number;
  /** `aborted` is the store's decision, and `rolled back` is the client's. */
  readonly outcome: 'committed' | 'aborted' | 'rolled back' | 'unanswered';
}

export interface Outage {
  readonly from: number;
  to: number;
}

export interface RunHistory {
  readonly transactions: readonly Transaction[];
  /** The transactions that took effect, in commit order. An unanswered commit counts if one of its writes was read. */
  readonly commits: readonly Transaction[];
  readonly outages: readonly Outage[];
}

/** `detail` has the form `What happened: the evidence`, and `calls` are the requests that the diagram highlights. */
export interface Violation {
  readonly detail: string;
  readonly calls: readonly Call[];
}

export const findOutage = (outages: readonly Outage[], from: number, to: number): Outage | undefined =>
  outages.find((outage) => outage.from <= to && outage.to >= from);

/** Returns the transaction's last write to the key, or its last one before `before`. */
export const findLastWrite = ({ calls }: Transaction, key: string, before?: Call): Call | undefined =>
  calls.findLast((call) => call.f === 'write' && call.key === key && (!before || call.op < before.op));

/** Lists the reads that returned a value. */
export const listReads = ({ calls }: Transaction): Call[] =>
  calls.filter(({ f, response }) => f === 'read' && typeof response === 'number');

export const isSourceOf = (write: Call, read: Call): boolean =>
  write.f === 'write' && write.key === read.key && write.value === read.response;

/** Finds a read by another transaction that returned one of the writer's values. */
export const findReadFrom = (writer: Transaction, transactions: readonly Transaction[]): Call | undefined =>
  transactions
    .flatMap(listReads)
    .find((read) => read.process !== writer.id && writer.calls.some((call) => isSourceOf(call, read)));

function buildTransaction(id: string, calls: readonly Call[], outages: readonly Outage[]): Transaction {
  const last = getElementOrThrow(calls, -1);
  const common = { id, calls, first: getElementOrThrow(calls, 0), last, end: last.end };
  if (last.response === 'committed') return { ...common, outcome: 'committed' };
  if (last.response === 'aborted')
    return { ...common, outcome: last.f === 'rollback' ? 'rolled back' : 'aborted' };
  const outage = findOutage(outages, last.at, last.end);
  // Responses that left before the crash are still arriving for one more trip, and this one was behind them.
  const end = outage ? Math.max(last.at, outage.from) + MESSAGE_LATENCY_MS * US_PER_MS + 1 : last.end;
  return { ...common, end, outcome: 'unanswered' };
}

export function buildRunHistory(events: readonly TraceEvent[]): RunHistory {
  const callsByOp = new Map<number, Call>();
  const callsByClient = new Map<string, Call[]>();
  const outages: Outage[] = [];
  /** The position of each request's response among all events, which orders responses that arrive together. */
  const positions = new Map<number, number>();
  for (const [position, event] of events.entries()) {
    const outage = outages.at(-1);
    const isDown = outage?.to === Number.POSITIVE_INFINITY;
    if (event.kind === 'invoke') {
      const call = { ...event, end: Number.POSITIVE_INFINITY };
      callsByOp.set(event.op, call);
      callsByClient.set(event.process, [...(callsByClient.get(event.process) ?? []), call]);
    } else if (event.kind === 'return') {
      const call = getOrThrow(callsByOp, event.op);
      call.end = event.at;
      if (event.outcome === 'ok') call.response = event.value;
      positions.set(event.op, position);
    } else if (event.kind === 'fault') {
      if (event.fault === 'crash' && !isDown) outages.push({ from: event.at, to: Number.POSITIVE_INFINITY });
      if (event.fault === 'restart' && isDown) outage.to = event.at;
    }
  }
  const transactions = [...callsByClient].map(([id, calls]) => buildTransaction(id, calls, outages));
  const hasTakenEffect = (transaction: Transaction) =>
    transaction.outcome === 'unanswered'
      ? transaction.last.f === 'commit' && findReadFrom(transaction, transactions) !== undefined
      : transaction.outcome === 'committed';
  const getPosition = ({ last }: Transaction) => positions.get(last.op) ?? events.length;
  const commits = transactions
    .filter(hasTakenEffect)
    .sort((a, b) => a.end - b.end || getPosition(a) - getPosition(b));
  return { transactions, commits, outages };
}
