/** The checks that depend on the timing of requests. Those that depend only on their order are in anomalies.ts. */

import type { CorrectnessProperty, DistributionSampler, TraceEvent } from '@quorum/sim';
import { formatOperationCall, US_PER_MS } from '@quorum/sim';
import { formatUsAsMs, requireDefined } from '@quorum/util';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';
import { findConcurrentOverwrite, findIsolationAnomaly } from './anomalies.ts';
import { type Level, MESSAGE_LATENCY_MS, RESPONSE_DEADLINE_MS, type ValueChoice } from './client.ts';
import {
  buildRunHistory,
  findLastWrite,
  findOutage,
  findReadFrom,
  INITIAL_VALUE,
  type IsolationViolation,
  isSourceOf,
  listReads,
  type RunHistory,
  type Transaction,
  type TransactionOperation,
} from './history.ts';
import { findMissingSerialOrder, findMissingSnapshot, findWrongValue } from './values.ts';

const MAX_WAIT_MS = 50;
const NORMAL_DISK_MS = 1;
const EXPECTED_RESPONSES: Readonly<Record<string, string>> = {
  begin: 'ok',
  write: 'ok',
  commit: 'committed',
  rollback: 'aborted',
};

interface IsolationCheckParams {
  readonly level: Level;
  readonly values: ValueChoice;
  readonly fsync: DistributionSampler & { readonly mean: number };
}

type Check = (history: RunHistory, params: IsolationCheckParams) => IsolationViolation | undefined;

/** Runs a check that identifies writers by their values only if the values are unique, and `otherwise` if not. */
const ifValuesAreUnique =
  (check: Check, otherwise?: Check): Check =>
  (history, params) =>
    (params.values === 'unique' ? check : otherwise)?.(history, params);

function findFirst<T>(
  items: readonly T[],
  check: (item: T) => IsolationViolation | undefined,
): IsolationViolation | undefined {
  for (const item of items) {
    const violation = check(item);
    if (violation) return violation;
  }
  return undefined;
}

const checkEachCall =
  (
    check: (
      call: TransactionOperation,
      transaction: Transaction,
      history: RunHistory,
      params: IsolationCheckParams,
    ) => IsolationViolation | undefined,
  ): Check =>
  (history, params) =>
    findFirst(history.transactions, (transaction) =>
      findFirst(transaction.calls, (call) => check(call, transaction, history, params)),
    );

/** Checks the reads of keys that the transaction had not written itself. */
const checkEachExternalRead =
  (
    check: (
      read: TransactionOperation,
      reader: Transaction,
      history: RunHistory,
    ) => IsolationViolation | undefined,
  ): Check =>
  (history) =>
    findFirst(history.transactions, (reader) =>
      findFirst(listReads(reader), (read) =>
        findLastWrite(reader, read.key, read) ? undefined : check(read, reader, history),
      ),
    );

const describeRead = ({ process, key, response }: TransactionOperation) =>
  `${process} read ${key}=${response}`;
const describeRequest = (call: TransactionOperation) =>
  `${call.process}’s request “${formatOperationCall(call)}”`;

const findInvalidResponse = checkEachCall((call, _transaction, { transactions }) => {
  const { f, response } = call;
  if (response === undefined || response === 'aborted' || response === EXPECTED_RESPONSES[f])
    return undefined;
  if (f !== 'read' || typeof response !== 'number')
    return {
      detail: `Invalid response: ${describeRequest(call)} got ${formatSubmissionValue(response)} instead of ${f === 'read' ? `a number (every key starts at ${INITIAL_VALUE})` : `"${EXPECTED_RESPONSES[f]}"`}`,
      calls: [call],
    };
  if (
    response === INITIAL_VALUE ||
    transactions.some(({ calls }) => calls.some((write) => isSourceOf(write, call)))
  )
    return undefined;
  return {
    detail: `Invalid response: ${describeRead(call)}, but no transaction wrote that value to ${call.key}`,
    calls: [call],
  };
});

const findMissedOwnWrite: Check = ({ transactions }) =>
  findFirst(transactions, (transaction) =>
    findFirst(listReads(transaction), (read) => {
      const write = findLastWrite(transaction, read.key, read);
      if (!write || isSourceOf(write, read)) return undefined;
      return {
        detail: `A transaction missed its own write: ${describeRead(read)} after writing ${write.key}=${write.value}`,
        calls: [write, read],
      };
    }),
  );

const findDirtyRead = checkEachExternalRead((read, _reader, { transactions }) =>
  findFirst(transactions, (writer) => {
    const write = writer.calls.find((call) => isSourceOf(call, read));
    if (!write) return undefined;
    const { id, lastCall, outcome } = writer;
    const report = (reason: string, ...evidence: TransactionOperation[]) => ({
      detail: `Dirty read: ${describeRead(read)}, which ${id} wrote ${reason}`,
      calls: [write, read, ...evidence],
    });
    if (outcome === 'aborted' || outcome === 'rolled back')
      return report(`but never committed, because it ${outcome}`, lastCall);
    if (lastCall.f !== 'commit') return report('but never committed');
    if (lastCall.at > read.endUs) return report('but had not committed yet', lastCall);
    const finalWrite = findLastWrite(writer, read.key) ?? write;
    return finalWrite === write ? undefined : report('but replaced before it committed', finalWrite);
  }),
);

/** Finds a read that missed an earlier commit. A crash between the two makes it a failure of durability. */
const findMissedCommit = (isAcrossCrash: boolean) =>
  checkEachExternalRead((read, reader, { transactions, committedTransactions, outages }) => {
    const sourceIndex = committedTransactions.findIndex(({ calls }) =>
      calls.some((call) => isSourceOf(call, read)),
    );
    if (sourceIndex < 0 && read.response !== INITIAL_VALUE) return undefined;
    return findFirst(committedTransactions.slice(sourceIndex + 1).reverse(), (writer) => {
      const write = findLastWrite(writer, read.key);
      if (!write || writer.endUs > reader.firstCall.at) return undefined;
      if ((findOutage(outages, write.at, read.endUs) !== undefined) !== isAcrossCrash) return undefined;
      const commit = `${writer.id} committed ${write.key}=${write.value}`;
      if (!isAcrossCrash)
        return {
          detail: `Stale read: ${describeRead(read)}, although ${commit} before ${reader.id} began`,
          calls: [write, writer.lastCall, reader.firstCall, read],
        };
      const loss = `but after a crash, ${describeRead(read)}`;
      if (writer.outcome === 'committed')
        return {
          detail: `A committed write was lost: ${commit}, ${loss}`,
          calls: [write, writer.lastCall, read],
        };
      const witness = requireDefined(findReadFrom(writer, transactions), 'a read of the unanswered commit');
      return {
        detail: `A commit was not fully recovered: ${describeRead(witness)}, which ${writer.id} wrote, so ${writer.id}’s ${write.key}=${write.value} had to survive, ${loss}`,
        calls: [...writer.calls.filter((call) => isSourceOf(call, witness)), write, witness, read],
      };
    });
  });

/** Returns whether two transactions conflict, as the brief defines it, through the requests sent before `until`. */
function haveConflict(
  a: Transaction,
  b: Transaction,
  level: Level,
  until = Number.POSITIVE_INFINITY,
): boolean {
  if (a === b || a.endUs < b.firstCall.at || b.endUs < a.firstCall.at) return false;
  return a.calls.some((one) =>
    b.calls.some((other) => {
      const writeCount = [one, other].filter(({ f }) => f === 'write').length;
      return (
        one.key === other.key &&
        Math.max(one.at, other.at) < until &&
        writeCount >= (level === 'serializable' ? 1 : 2)
      );
    }),
  );
}

const describeNoConflict = ({ id }: Transaction, level: Level) =>
  level === 'serializable'
    ? `no concurrent transaction had written a key that ${id} used, or read one that it wrote`
    : `${id} had no write conflict, which is the only kind at ${level.replace('-', ' ')}`;

const findNeedlessAbort: Check = ({ transactions, outages }, { level }) => {
  const isStoreDecision = ({ outcome, firstCall, endUs }: Transaction) =>
    outcome === 'aborted' && !findOutage(outages, firstCall.at, endUs);
  return findFirst(transactions.filter(isStoreDecision), (transaction) => {
    const { id, calls, endUs } = transaction;
    if (!transactions.some((other) => haveConflict(transaction, other, level, endUs)))
      return {
        detail: `Needless abort: ${id} was aborted, although ${describeNoConflict(transaction, level)}`,
        calls,
      };
    // The loop also visits the transactions that it adds, so this follows chains of conflicts.
    const group = new Set([transaction]);
    for (const member of group)
      for (const other of transactions) if (haveConflict(member, other, level)) group.add(other);
    if (![...group].every(isStoreDecision)) return undefined;
    const aborts = [...group].map((member) => `${member.id} at “${formatOperationCall(member.lastCall)}”`);
    return {
      detail: `Every conflicting transaction was aborted: ${aborts.join(', ')}. At least one of them must be allowed to commit`,
      calls: [...group].flatMap((member) => member.calls.slice(1)),
    };
  });
};

const findNeedlessWait = checkEachCall((call, transaction, { transactions }, { level, fsync }) => {
  const waitUs = call.endUs - call.at - 2 * MESSAGE_LATENCY_MS * US_PER_MS;
  if (fsync.mean > NORMAL_DISK_MS || call.response === undefined || waitUs <= MAX_WAIT_MS * US_PER_MS)
    return undefined;
  if (transactions.some((other) => haveConflict(transaction, other, level, call.endUs))) return undefined;
  return {
    detail: `Needless wait: ${describeRequest(call)} waited ${formatUsAsMs(waitUs)}, although ${describeNoConflict(transaction, level)}. The limit is ${MAX_WAIT_MS} ms`,
    calls: [call],
  };
});

const findUnansweredRequest = checkEachCall((call, _transaction, { outages }) =>
  call.response === undefined && Number.isFinite(call.endUs) && !findOutage(outages, call.at, call.endUs)
    ? {
        detail: `A request got no response: ${describeRequest(call)} was still unanswered after ${RESPONSE_DEADLINE_MS} ms`,
        calls: [call],
      }
    : undefined,
);

/** Each check runs when the run ends, because a transaction's outcome decides what its earlier requests meant. */
const defineProperty = (description: string, check: Check): CorrectnessProperty<IsolationCheckParams> => ({
  kind: 'always',
  description,
  monitor(params) {
    const events: TraceEvent[] = [];
    let violation: IsolationViolation | undefined;
    return {
      eventKinds: ['invoke', 'return', 'fault'],
      event: (event) => void events.push(event),
      end() {
        violation = check(buildRunHistory(events), params);
        return violation?.detail;
      },
      getCounterexample: () => violation?.calls.map(({ op }) => op),
      // A violation is certain once the transactions involved have ended. Each client runs one transaction.
      getViolationTimeUs() {
        const clients = new Set(violation?.calls.map(({ process }) => process));
        const ops = new Set(
          events.flatMap((e) => (e.kind === 'invoke' && clients.has(e.process) ? e.op : [])),
        );
        return events.findLast((e) => 'op' in e && ops.has(e.op))?.at;
      },
    };
  },
});

/**
 * The properties that each stage adds. If several are violated, the first one is reported. Durability comes early
 * because a lost commit would otherwise be reported as an isolation anomaly.
 */
export const PROPERTIES_BY_STAGE = {
  'read-committed': {
    'responses are valid': defineProperty(
      'Every response is one that the API allows, and a read returns a value that was written to its key.',
      findInvalidResponse,
    ),
    'transactions read their own writes': defineProperty(
      'A transaction that has written a key reads its own latest write.',
      findMissedOwnWrite,
    ),
    'no dirty reads': defineProperty(
      'A transaction never reads a value that another one has not committed (Berenson et al. 1995, P1).',
      ifValuesAreUnique(findDirtyRead),
    ),
    'no stale reads': defineProperty(
      'A transaction sees every commit that finished before it began.',
      ifValuesAreUnique(findMissedCommit(false), findWrongValue),
    ),
    'every request gets a response': defineProperty(
      `Every request gets a response within ${RESPONSE_DEADLINE_MS} ms, unless the store crashes first.`,
      findUnansweredRequest,
    ),
    'no needless aborts': defineProperty(
      'A transaction is aborted only after a conflict or a crash, and a conflict never aborts every transaction involved.',
      findNeedlessAbort,
    ),
    'no needless waiting': defineProperty(
      `A transaction without a conflict gets each response within ${MAX_WAIT_MS} ms.`,
      findNeedlessWait,
    ),
  },
  durable: {
    'commits survive a crash': defineProperty(
      'After a crash, the store has every write of each transaction that it reported or revealed as committed.',
      ifValuesAreUnique(findMissedCommit(true)),
    ),
  },
  snapshot: {
    'snapshot isolation': defineProperty(
      'At snapshot isolation, a transaction reads from one snapshot, and no update is lost (Adya 1999, PL-SI).',
      (history, { level, values }) => {
        if (level !== 'snapshot-isolation') return undefined;
        const anomaly = values === 'unique' ? findIsolationAnomaly(history, level) : undefined;
        return anomaly ?? findConcurrentOverwrite(history) ?? findMissingSnapshot(history);
      },
    ),
  },
  serializable: {
    serializability: defineProperty(
      'At serializable, the committed transactions are equivalent to some serial order (Adya 1999, PL-3).',
      (history, { level, values }) => {
        if (level !== 'serializable') return undefined;
        return values === 'unique' ? findIsolationAnomaly(history, level) : findMissingSerialOrder(history);
      },
    ),
  },
};
