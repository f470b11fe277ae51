import {
  type HandlerResult,
  type LatestAttemptByClient,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordAttemptIfNew,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import {
  type DynamoDbRejectionReason,
  type DynamoDbRequest,
  sendDynamoDbRejection,
  sendDynamoDbResponse,
  splitMultiItemKey,
} from '../messages.ts';
import { logEvent } from './event-data.ts';
import {
  type DynamoDbTransactionMessage,
  getTransferBalanceChanges,
  type TransactionTimestamp,
} from './messages.ts';
import type { DynamoDbTransactionParams } from './params.ts';

/**
 * A transaction coordinator that keeps its ledger on disk. In DynamoDB, all coordinators share one replicated
 * ledger table.
 */
interface TransactionCoordinatorState {
  readonly ledger: Readonly<Record<string, TransactionLedgerEntry>>;
  /** The latest timestamp assigned to a transaction. No timestamp is assigned twice. */
  readonly lastTimestampUs: number;
  readonly readTransactions: Readonly<Record<string, ReadTransaction>>;
  /** The application that is waiting for each transaction. This is lost in a crash. */
  readonly waitingClients: Readonly<
    Record<string, { readonly clientId: string; readonly request: DynamoDbRequest }>
  >;
  readonly latestAttempts: LatestAttemptByClient;
}

/** The durable record of one transaction, written before any of its messages are sent. */
interface TransactionLedgerEntry {
  readonly stamp: TransactionTimestamp;
  readonly key: string;
  readonly deltas: Readonly<Record<string, number>>;
  readonly decision: 'open' | 'commit' | 'cancel';
  readonly cancelReason: DynamoDbRejectionReason;
  readonly preparedItems: readonly string[];
  readonly finishedItems: readonly string[];
  readonly attemptCount: number;
}

interface ReadTransaction {
  readonly clientId: string;
  readonly request: DynamoDbRequest;
  readonly phase: 1 | 2;
  readonly currentPhaseItems: Readonly<
    Record<string, { readonly version: number; readonly balance: number }>
  >;
  readonly firstPhaseItems: Readonly<Record<string, { readonly version: number; readonly balance: number }>>;
}

/** The rules that a correct coordinator follows. Each mutant turns one of them off. */
export interface TransactionCoordinatorRules {
  /**
   * Items are prepared before they are committed. If false, each item is written as soon as it is contacted.
   */
  readonly usesTwoPhaseCommit: boolean;
  /** A retry whose client request token is already in the ledger gets the original result. */
  readonly deduplicatesByToken: boolean;
  /** TransactGetItems reads every item twice to verify that none has changed. */
  readonly readsTwice: boolean;
}
export const CORRECT_COORDINATOR_RULES: TransactionCoordinatorRules = {
  usesTwoPhaseCommit: true,
  deduplicatesByToken: true,
  readsTwice: true,
};

type Disk = Pick<TransactionCoordinatorState, 'ledger' | 'lastTimestampUs'>;
type CoordinatorStep = HandlerResult<TransactionCoordinatorState, DynamoDbTransactionMessage, 'retransmit'>;
type Effects = ProtocolEffect<DynamoDbTransactionMessage, 'retransmit'>[];
type Context = NodeContext<DynamoDbTransactionParams>;

const RESEND_INTERVAL_MS = 12;
/** If an item has not responded after this many resends of Prepare, the transaction is canceled. */
const MAX_PREPARE_RESENDS = 3;

export function createTransactionCoordinatorProtocol(
  rules: TransactionCoordinatorRules = CORRECT_COORDINATOR_RULES,
): Protocol<
  TransactionCoordinatorState,
  DynamoDbTransactionMessage,
  'retransmit',
  DynamoDbTransactionParams,
  'Request' | 'Prepared' | 'Refused' | 'Ended' | 'Looked'
> {
  const toDisk = ({ ledger, lastTimestampUs }: TransactionCoordinatorState): Disk => ({
    ledger,
    lastTimestampUs,
  });
  const scheduleResend = (tx: string) =>
    scheduleUncancelableTimer<'retransmit'>('retransmit', RESEND_INTERVAL_MS * US_PER_MS, tx);
  const showTransactions = (state: TransactionCoordinatorState) => {
    const unfinished = Object.entries(state.ledger).filter(
      ([, entry]) => entry.finishedItems.length < Object.keys(entry.deltas).length,
    );
    const open = unfinished.filter(([, entry]) => entry.decision !== 'cancel');
    return setStateLabel(open.length > 0 ? 'coordinates' : 'idle', open.map(([tx]) => tx).join(' '));
  };
  const withLedgerEntry = (
    state: TransactionCoordinatorState,
    tx: string,
    entry: TransactionLedgerEntry,
  ): TransactionCoordinatorState => ({
    ...state,
    ledger: { ...state.ledger, [tx]: entry },
  });

  /** Sends the current phase's message to every item that has not responded to it yet. */
  const sendOutstandingMessages = (tx: string, entry: TransactionLedgerEntry): Effects =>
    Object.entries(entry.deltas).flatMap(([to, delta]): Effects => {
      if (entry.decision === 'open')
        return entry.preparedItems.includes(to)
          ? []
          : [
              send(
                to,
                {
                  type: 'Prepare',
                  tx,
                  stamp: entry.stamp,
                  delta,
                  commitsImmediately: !rules.usesTwoPhaseCommit,
                } as const,
                tx,
              ),
            ];
      if (entry.finishedItems.includes(to)) return [];
      return entry.decision === 'commit'
        ? [send(to, { type: 'Commit', tx } as const, tx)]
        : [send(to, { type: 'Cancel', tx } as const, tx)];
    });

  const decide = (
    state: TransactionCoordinatorState,
    tx: string,
    decision: 'commit' | 'cancel',
    reason: DynamoDbRejectionReason,
  ): CoordinatorStep => {
    const entry: TransactionLedgerEntry = {
      ...requireDefined(state.ledger[tx], `the ledger entry of ${tx}`),
      decision,
      cancelReason: reason,
    };
    const waiter = state.waitingClients[tx];
    const next = withLedgerEntry(state, tx, entry);
    const replies: Effects =
      decision === 'cancel' && waiter ? [sendDynamoDbRejection(waiter.clientId, waiter.request, reason)] : [];
    return [
      next,
      saveToDisk(toDisk(next)),
      showTransactions(next),
      ...(decision === 'cancel'
        ? [logEvent(`cancels ${tx} (${reason})`, { eventType: 'cancel', why: reason })]
        : []),
      ...sendOutstandingMessages(tx, entry),
      ...replies,
      scheduleResend(tx),
    ];
  };

  const startWriteTransaction = (
    state: TransactionCoordinatorState,
    message: DynamoDbRequest,
    clientId: string,
    ctx: Context,
  ): CoordinatorStep => {
    const baseId = `T${message.serial}`;
    const original = state.ledger[baseId];
    const isTokenExpired =
      original !== undefined &&
      ctx.clockUs - original.stamp.us > ctx.params.tokenMinutes * 60_000 * US_PER_MS;
    const isNewTransaction = message.token % 100 > 0 || !rules.deduplicatesByToken || isTokenExpired;
    const tx = isNewTransaction ? `${baseId}.${message.attempt}` : baseId;
    const waitingClients = { ...state.waitingClients, [tx]: { clientId, request: message } };
    const entry = state.ledger[tx];
    if (entry) {
      const withRequest = { ...state, waitingClients };
      const isDone = entry.finishedItems.length === Object.keys(entry.deltas).length;
      if (entry.decision === 'cancel')
        return [withRequest, sendDynamoDbRejection(clientId, message, entry.cancelReason)];
      if (!isDone) return [withRequest];
      return [
        withRequest,
        logEvent(`finds ${tx} in its ledger and does not apply it again`, { eventType: 'deduplicate' }),
        sendDynamoDbResponse(clientId, message, null),
      ];
    }
    const last = Math.max(ctx.clockUs, state.lastTimestampUs + 1);
    const opened: TransactionLedgerEntry = {
      stamp: { us: last, coordinatorId: ctx.nodeId },
      key: message.key,
      deltas: getTransferBalanceChanges(message.key, message.value),
      decision: 'open',
      cancelReason: 'conflict',
      preparedItems: [],
      finishedItems: [],
      attemptCount: 0,
    };
    const next = withLedgerEntry({ ...state, waitingClients, lastTimestampUs: last }, tx, opened);
    return [
      next,
      saveToDisk(toDisk(next)),
      showTransactions(next),
      ...sendOutstandingMessages(tx, opened),
      scheduleResend(tx),
    ];
  };

  const startReadTransaction = (
    state: TransactionCoordinatorState,
    message: DynamoDbRequest,
    clientId: string,
    ctx: Context,
  ): CoordinatorStep => {
    const tx = `G${message.serial}.${message.attempt}`;
    const read: ReadTransaction = {
      clientId,
      request: message,
      phase: 1,
      currentPhaseItems: {},
      firstPhaseItems: {},
    };
    return [
      { ...state, readTransactions: { ...state.readTransactions, [tx]: read } },
      ...splitMultiItemKey(message.key)
        .filter((id) => ctx.nodesWithRole('account').includes(id))
        .map((to) => send<DynamoDbTransactionMessage>(to, { type: 'Look', tx, phase: 1 }, 'look')),
    ];
  };

  return {
    start(ctx, saved) {
      const stored = (saved as Disk | undefined) ?? { ledger: {}, lastTimestampUs: ctx.clockUs };
      const state: TransactionCoordinatorState = {
        ...stored,
        readTransactions: {},
        waitingClients: {},
        latestAttempts: {},
      };
      // Transactions that were undecided at the crash are canceled. This is safe because nobody was told that
      // they committed.
      let next = state;
      const effects: Effects = [];
      for (const [tx, entry] of Object.entries(state.ledger)) {
        if (entry.decision === 'open') {
          const [after, ...more] = decide(next, tx, 'cancel', 'unavailable');
          next = after;
          effects.push(...more);
        } else if (entry.finishedItems.length < Object.keys(entry.deltas).length)
          effects.push(...sendOutstandingMessages(tx, entry), scheduleResend(tx));
      }
      return [next, showTransactions(next), ...effects];
    },
    onMessage: {
      Request(state, message, from, ctx) {
        const latestAttempts = recordAttemptIfNew(state.latestAttempts, from, message);
        if (!latestAttempts) return [state];
        const withRequest = { ...state, latestAttempts };
        return message.f === 'transfer'
          ? startWriteTransaction(withRequest, message, from, ctx)
          : startReadTransaction(withRequest, message, from, ctx);
      },
      Prepared(state, message, from) {
        const entry = state.ledger[message.tx];
        if (entry?.decision !== 'open' || entry.preparedItems.includes(from)) return [state];
        const preparedItems = [...entry.preparedItems, from];
        const next = withLedgerEntry(state, message.tx, { ...entry, preparedItems });
        return preparedItems.length === Object.keys(entry.deltas).length
          ? decide(next, message.tx, 'commit', 'conflict')
          : [next];
      },
      Refused(state, message) {
        const entry = state.ledger[message.tx];
        if (entry?.decision !== 'open') return [state];
        return decide(state, message.tx, 'cancel', message.why === 'condition' ? 'condition' : 'conflict');
      },
      Ended(state, message, from) {
        const entry = state.ledger[message.tx];
        if (!entry || entry.decision === 'open' || entry.finishedItems.includes(from)) return [state];
        const finishedItems = [...entry.finishedItems, from];
        const next = withLedgerEntry(state, message.tx, { ...entry, finishedItems });
        if (finishedItems.length < Object.keys(entry.deltas).length) return [next];
        const waiter = state.waitingClients[message.tx];
        const replies: Effects =
          entry.decision === 'commit' && waiter
            ? [sendDynamoDbResponse(waiter.clientId, waiter.request, null)]
            : [];
        return [next, saveToDisk(toDisk(next)), showTransactions(next), ...replies];
      },
      Looked(state, message, from) {
        const read = state.readTransactions[message.tx];
        if (!read || read.phase !== message.phase) return [state];
        const { [message.tx]: _done, ...others } = state.readTransactions;
        const busy = message.busy && rules.readsTwice;
        const hasChanged =
          read.phase === 2 &&
          requireDefined(read.firstPhaseItems[from], `the first read of ${from}`).version !== message.version;
        if (busy || hasChanged)
          return [
            { ...state, readTransactions: others },
            logEvent(
              `cancels a TransactGetItems call because ${from} ${busy ? 'has a transaction in progress' : 'changed during the read'}`,
              { eventType: 'cancel', why: 'conflict' },
            ),
            sendDynamoDbRejection(read.clientId, read.request, 'conflict'),
          ];
        const found = {
          ...read.currentPhaseItems,
          [from]: { version: message.version, balance: message.balance },
        };
        const itemIds = splitMultiItemKey(read.request.key);
        if (Object.keys(found).length < itemIds.length)
          return [
            {
              ...state,
              readTransactions: {
                ...state.readTransactions,
                [message.tx]: { ...read, currentPhaseItems: found },
              },
            },
          ];
        if (read.phase === 1 && rules.readsTwice)
          return [
            {
              ...state,
              readTransactions: {
                ...state.readTransactions,
                [message.tx]: { ...read, phase: 2, firstPhaseItems: found, currentPhaseItems: {} },
              },
            },
            ...itemIds.map((to) =>
              send<DynamoDbTransactionMessage>(to, { type: 'Look', tx: message.tx, phase: 2 }, 'same?'),
            ),
          ];
        const sum = sumBy(Object.values(found), ({ balance }) => balance);
        return [
          { ...state, readTransactions: others },
          sendDynamoDbResponse(read.clientId, read.request, sum),
        ];
      },
    },
    onTimer: {
      retransmit(state, _ctx, tx) {
        const entry = state.ledger[tx as string];
        if (!entry || entry.finishedItems.length === Object.keys(entry.deltas).length) return [state];
        if (entry.decision === 'open' && entry.attemptCount >= MAX_PREPARE_RESENDS)
          return decide(state, tx as string, 'cancel', 'unavailable');
        const next = withLedgerEntry(state, tx as string, { ...entry, attemptCount: entry.attemptCount + 1 });
        return [next, ...sendOutstandingMessages(tx as string, entry), scheduleResend(tx as string)];
      },
    },
  };
}
