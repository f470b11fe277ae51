/** The `txn-rw-register` and `txn-list-append` workloads, which differ only in what a key holds. */

import {
  checkTransactions,
  formatAnomalyTitle,
  formatMicroOperation,
  formatTransactionName,
  type IsolationLevel,
  type MicroOperation,
  type Transaction,
  type TransactionAnomaly,
  type TransactionModel,
} from '@quorum/sim/checkers';
import { getElementOrThrow } from '@quorum/util';
import * as z from 'zod';
import { SubmittedProgramError } from '../../program.ts';
import type { MaelstromSettings } from '../settings.ts';
import {
  defineSafetyCheck,
  type MaelstromWorkload,
  type WorkloadCall,
  type WorkloadSession,
  type WorkloadViolation,
} from '../workload.ts';
import { KeyPool } from './key-pool.ts';

/** A micro-operation as it appears in a message. */
type WireOperation = readonly [f: keyof typeof OPERATION_NAMES, key: number, value: number | number[] | null];

const OPERATION_NAMES = { r: 'read', w: 'write', append: 'append' } as const;
const PROTOCOLS = {
  'rw-register': { writeType: 'w', readValueSchema: z.int() },
  'list-append': { writeType: 'append', readValueSchema: z.array(z.int()) },
} as const;
/**
 * This share of transactions reads the busiest keys and then writes one of them. Two such transactions that overlap
 * can cause a lost update or write skew, and the reads reveal it. Purely random transactions rarely do.
 */
const READ_THEN_WRITE_SHARE = 0.4;

export const readWriteRegisterWorkload: MaelstromWorkload = {
  title: 'transactions that read and write registers',
  sendsBursts: true,
  createSession: (settings) => createTransactionSession('rw-register', settings),
};

export const listAppendWorkload: MaelstromWorkload = {
  title: 'transactions that read and append to lists',
  sendsBursts: true,
  createSession: (settings) => createTransactionSession('list-append', settings),
};

function createTransactionSession(model: TransactionModel, settings: MaelstromSettings): WorkloadSession {
  const calls: WorkloadCall[] = [];
  /** The transaction with the id `n` belongs to the `n`th call. */
  const history: Transaction[] = [];
  const generateTransaction = createTransactionGenerator(model, settings);
  return {
    async sendNextRequest(client) {
      const txn = generateTransaction(client.random);
      const call = await client.send({
        body: { type: 'txn', txn },
        reply: createReplySchema(model, txn),
        formatResult: (reply) => reply.txn.map(toMicroOperation).map(formatMicroOperation).join(', '),
      });
      const { process, outcome, invoke } = call;
      const ops = (call.reply?.txn ?? txn).map(toMicroOperation);
      calls.push(call);
      history.push({ id: calls.length, process, outcome, invoke, return: call.return, ops });
    },
    checks: Object.fromEntries(
      settings.isolationLevels.map((level) => [
        level,
        defineSafetyCheck('No anomaly that this level prohibits was found.', () =>
          findIsolationViolation(history, calls, model, level),
        ),
      ]),
    ),
    getWarning: () =>
      settings.nodeIds.length > 1 && history.length > 0 && !hasReplicatedRead(history, calls)
        ? 'No node ever returned a value that was written through another node. Weak isolation allows this, but check that replication is working.'
        : undefined,
  };
}

/** No value is written twice, so that every read identifies its writer. */
function createTransactionGenerator(model: TransactionModel, settings: MaelstromSettings) {
  const { maxTransactionLength } = settings;
  const keys = new KeyPool(settings);
  let lastValue = 0;
  const createRead = (key: number): WireOperation => ['r', key, null];
  const createWrite = (key: number): WireOperation => {
    keys.recordWrite(key);
    return [PROTOCOLS[model].writeType, key, ++lastValue];
  };
  return (random: () => number): WireOperation[] => {
    if (maxTransactionLength > 1 && random() < READ_THEN_WRITE_SHARE) {
      const hotKeys = keys.listHottestKeys(maxTransactionLength - 1);
      const writtenKey = getElementOrThrow(hotKeys, Math.floor(random() * hotKeys.length));
      return [...hotKeys.map(createRead), createWrite(writtenKey)];
    }
    return Array.from({ length: 1 + Math.floor(random() * maxTransactionLength) }, () =>
      (random() < 0.5 ? createRead : createWrite)(keys.pickKey(random)),
    );
  };
}

/** The reply must have the same operations as the request, with the values of the reads filled in. */
function createReplySchema(model: TransactionModel, requested: readonly WireOperation[]) {
  const { writeType, readValueSchema } = PROTOCOLS[model];
  const operationSchema = z.union(
    [
      z.tuple([z.literal('r'), z.int(), readValueSchema.nullable()]),
      z.tuple([z.literal(writeType), z.int(), z.int()]),
    ],
    `expected ["${writeType}", key, value], or ["r", key, value] with ${model === 'list-append' ? 'a list' : 'an integer'} or null as the value`,
  );
  return z.object({
    txn: z.array(operationSchema).refine(
      (result) =>
        result.length === requested.length &&
        requested.every(([f, key, value], i) => {
          const [actualF, actualKey, actualValue] = getElementOrThrow(result, i);
          return f === actualF && key === actualKey && (f === 'r' || value === actualValue);
        }),
      'expected the requested operations with the read values filled in',
    ),
  });
}

const toMicroOperation = ([f, key, value]: WireOperation): MicroOperation => ({
  f: OPERATION_NAMES[f],
  key: String(key),
  value,
});

function findIsolationViolation(
  history: readonly Transaction[],
  calls: readonly WorkloadCall[],
  model: TransactionModel,
  isolation: IsolationLevel,
): WorkloadViolation | undefined {
  const { anomalies, gaveUp } = checkTransactions(history, { model, isolation });
  const anomaly = chooseClearestAnomaly(anomalies);
  if (!anomaly) {
    if (gaveUp) throw new SubmittedProgramError(gaveUp);
    return undefined;
  }
  const { transactions } = anomaly;
  const clients = transactions.map((txn) => `${formatTransactionName(txn)} by ${txn.process}`).join(', ');
  // A Go map returns 0 for a missing key, and no client ever writes 0.
  const hasReadZero =
    anomaly.type === 'garbage-read' && transactions.some(({ ops }) => ops.some(({ value }) => value === 0));
  const otherTitles = new Set(anomalies.map(formatAnomalyTitle));
  otherTitles.delete(formatAnomalyTitle(anomaly));
  const sentences = [
    `${formatAnomalyTitle(anomaly)}: ${anomaly.detail}`,
    ...anomaly.cycle.map(({ reason }) => reason),
    `Transactions: ${clients}.`,
    ...(hasReadZero ? ['Reading a key that was never written must return null.'] : []),
    ...(otherTitles.size > 0 ? [`Also found: ${[...otherTitles].join(', ')}.`] : []),
  ];
  return {
    detail: sentences.join(' '),
    offendingOps: transactions.map(({ id }) => getElementOrThrow(calls, id - 1)),
    isolationViolation: { isolation, anomaly },
  };
}

/** One bug usually causes several anomalies, and the smallest is the easiest to follow. */
function chooseClearestAnomaly(anomalies: readonly TransactionAnomaly[]): TransactionAnomaly | undefined {
  // Losing an append also makes the list's order inconsistent, so the other anomalies may be mere symptoms.
  const lostUpdate = anomalies.find(({ type }) => type === 'lost-update');
  if (lostUpdate && anomalies.some(({ type }) => type === 'incompatible-order')) return lostUpdate;
  return anomalies.toSorted((a, b) => a.transactions.length - b.transactions.length)[0];
}

function hasReplicatedRead(history: readonly Transaction[], calls: readonly WorkloadCall[]): boolean {
  const getNode = (id: number) => getElementOrThrow(calls, id - 1).node;
  const nodesByValue = new Map<unknown, string>();
  for (const { id, ops } of history)
    for (const { f, value } of ops) if (f !== 'read') nodesByValue.set(value, getNode(id));
  return history.some(({ id, ops }) =>
    ops
      .flatMap(({ value }) => value)
      .some((value) => nodesByValue.has(value) && nodesByValue.get(value) !== getNode(id)),
  );
}
