/** Reconstructs the transactions of a run from what their clients sent and received. */

import type { OperationValue, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { US_PER_MS } from '@quorum/sim';
import { getElementOrThrow, getOrThrow } from '@quorum/util';
import { MESSAGE_LATENCY_MS } from './client.ts';

export const INITIAL_VALUE = 0;

/** A request and its response. All times in this file are in microseconds. */
export interface TransactionOperation extends TraceEventOfKind<'invoke'> {
  /** When the response arrived or the client gave up. It is infinite if the run ended first. */
  endUs: number;
  response?: OperationValue;
}

export interface Transaction {
  readonly id: string;
  readonly calls: readonly TransactionOperation[];
  readonly firstCall: TransactionOperation;
  readonly lastCall: TransactionOperation;
  /** When it got its last response, or when a crash cut it off. */
  readonly endUs: number;
  /** `aborted` is the store's decision, and `rolled back` is the client's. */
  readonly outcome: 'committed' | 'aborted' | 'rolled back' | 'unanswered';
}

export interface StoreOutage {
  readonly startUs: number;
  endUs: number;
}

export interface RunHistory {
  readonly transactions: readonly Transaction[];
  /** The transactions that took effect, in commit order. An unanswered commit counts if one of its writes was read. */
  readonly committedTransactions: readonly Transaction[];
  readonly outages: readonly StoreOutage[];
}

/** `detail` has the form `What happened: the evidence`, and `calls` are the requests that the diagram highlights. */
export interface IsolationViolation {
  readonly detail: string;
  readonly calls: readonly TransactionOperation[];
}

export const findOutage = (
  outages: readonly StoreOutage[],
  from: number,
  to: number,
): StoreOutage | undefined => outages.find((outage) => outage.startUs <= to && outage.endUs >= from);

/** Returns the transaction's last write to the key, or its last one before `before`. */
export const findLastWrite = (
  { calls }: Transaction,
  key: string,
  before?: TransactionOperation,
): TransactionOperation | undefined =>
  calls.findLast((call) => call.f === 'write' && call.key === key && (!before || call.op < before.op));

/** Lists the reads that returned a value. */
export const listReads = ({ calls }: Transaction): TransactionOperation[] =>
  calls.filter(({ f, response }) => f === 'read' && typeof response === 'number');

export const isSourceOf = (write: TransactionOperation, read: TransactionOperation): boolean =>
  write.f === 'write' && write.key === read.key && write.value === read.response;

/** Finds a read by another transaction that returned one of the writer's values. */
export const findReadFrom = (
  writer: Transaction,
  transactions: readonly Transaction[],
): TransactionOperation | undefined =>
  transactions
    .flatMap(listReads)
    .find((read) => read.process !== writer.id && writer.calls.some((call) => isSourceOf(call, read)));

function buildTransaction(
  id: string,
  calls: readonly TransactionOperation[],
  outages: readonly StoreOutage[],
): Transaction {
  const lastCall = getElementOrThrow(calls, -1);
  const common = { id, calls, firstCall: getElementOrThrow(calls, 0), lastCall, endUs: lastCall.endUs };
  if (lastCall.response === 'committed') return { ...common, outcome: 'committed' };
  if (lastCall.response === 'aborted')
    return { ...common, outcome: lastCall.f === 'rollback' ? 'rolled back' : 'aborted' };
  const outage = findOutage(outages, lastCall.at, lastCall.endUs);
  // Responses that left before the crash are still arriving for one more trip, and this one was behind them.
  const endUs = outage
    ? Math.max(lastCall.at, outage.startUs) + MESSAGE_LATENCY_MS * US_PER_MS + 1
    : lastCall.endUs;
  return { ...common, endUs, outcome: 'unanswered' };
}

export function buildRunHistory(events: readonly TraceEvent[]): RunHistory {
  const callsByOp = new Map<number, TransactionOperation>();
  const callsByClient = new Map<string, TransactionOperation[]>();
  const outages: StoreOutage[] = [];
  /** The position of each request's response among all events, which orders responses that arrive together. */
  const positions = new Map<number, number>();
  for (const [position, event] of events.entries()) {
    const outage = outages.at(-1);
    const isDown = outage?.endUs === Number.POSITIVE_INFINITY;
    if (event.kind === 'invoke') {
      const call = { ...event, endUs: Number.POSITIVE_INFINITY };
      callsByOp.set(event.op, call);
      callsByClient.set(event.process, [...(callsByClient.get(event.process) ?? []), call]);
    } else if (event.kind === 'return') {
      const call = getOrThrow(callsByOp, event.op);
      call.endUs = event.at;
      if (event.outcome === 'ok') call.response = event.value;
      positions.set(event.op, position);
    } else if (event.kind === 'fault') {
      if (event.fault === 'crash' && !isDown)
        outages.push({ startUs: event.at, endUs: Number.POSITIVE_INFINITY });
      if (event.fault === 'restart' && isDown) outage.endUs = event.at;
    }
  }
  const transactions = [...callsByClient].map(([id, calls]) => buildTransaction(id, calls, outages));
  const hasTakenEffect = (transaction: Transaction) =>
    transaction.outcome === 'unanswered'
      ? transaction.lastCall.f === 'commit' && findReadFrom(transaction, transactions) !== undefined
      : transaction.outcome === 'committed';
  const getPosition = ({ lastCall }: Transaction) => positions.get(lastCall.op) ?? events.length;
  const committedTransactions = transactions
    .filter(hasTakenEffect)
    .sort((a, b) => a.endUs - b.endUs || getPosition(a) - getPosition(b));
  return { transactions, committedTransactions, outages };
}
