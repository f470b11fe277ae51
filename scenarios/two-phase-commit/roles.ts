import type { NodeContext, StatesByRole } from '@quorum/sim';
import {
  createRetryingClient,
  describeList,
  describeNodesByRole,
  describeRetryingClient,
  type NodeLogEntry,
  pickRoundRobin,
} from '@quorum/sim';
import { createCommitCoordinatorProtocol } from './coordinator.ts';
import type { TwoPhaseCommitParams } from './params.ts';
import { createCommitParticipantProtocol } from './participant.ts';
import { COORDINATOR_NODE_ID } from './protocol.ts';

const getClientIndex = (ctx: NodeContext<TwoPhaseCommitParams>) => Number(ctx.nodeId.slice(1)) - 1;

const createTransfer = (ctx: NodeContext<TwoPhaseCommitParams>, index: number) => ({
  f: 'transfer',
  key: `${'abcd'[getClientIndex(ctx)]}${index + 1}`,
  value: null,
});

/**
 * Starts transactions `a1`, `a2` and so on (`b1`, `b2` for the second client). It never retries, because a
 * retry would be a second transaction, so a timeout leaves the outcome unknown.
 */
const transactionClient = createRetryingClient<TwoPhaseCommitParams>({
  servers: () => [COORDINATOR_NODE_ID],
  thinkTime: (params) => params.think,
  retryMs: (params) => params.clientTimeout,
  timeoutMs: (params) => params.clientTimeout,
  failover: 'up',
  userOperations: { transfer: createTransfer },
  nextOperation: (ctx, index) => (index < ctx.params.transactions ? createTransfer(ctx, index) : undefined),
});

/** A client that restarts skips ahead, because reusing a transaction ID would confuse two transactions. */
const applicationProtocol: typeof transactionClient = {
  ...transactionClient,
  start(ctx, disk) {
    const [state, ...effects] = transactionClient.start(ctx, disk);
    return [ctx.uptimeUs > 0 ? { ...state, startedCount: ctx.nextId() } : state, ...effects];
  },
};

function getHomeParticipant(ctx: NodeContext<TwoPhaseCommitParams>): string {
  const participants = ctx.nodesWithRole('participant');
  return pickRoundRobin(participants, getClientIndex(ctx) + 1);
}

const createRead = (ctx: NodeContext<TwoPhaseCommitParams>) => ({
  f: 'get',
  key: getHomeParticipant(ctx),
  value: null,
});

/** Reads the row at one participant. The read blocks while a transaction holds the lock. */
const rowReaderClient = createRetryingClient<TwoPhaseCommitParams>({
  servers: (ctx) => ctx.nodesWithRole('participant'),
  initialServer: getHomeParticipant,
  thinkTime: (params) => params.readEvery,
  retryMs: (params) => params.clientTimeout,
  timeoutMs: (params) => params.clientTimeout,
  failover: 'up',
  userOperations: { get: createRead },
  nextOperation: createRead,
});

export const twoPhaseCommitRoles = {
  coordinator: createCommitCoordinatorProtocol(),
  participant: createCommitParticipantProtocol(),
  application: applicationProtocol,
  reader: rowReaderClient,
};

export type TwoPhaseCommitStates = StatesByRole<typeof twoPhaseCommitRoles>;

/** What the live simulator shows about each node. */
const RECORD_STATUSES = {
  started: 'uncommitted',
  prepared: 'uncommitted',
  committed: 'committed',
  aborted: 'rejected',
} as const;

const describeRecord = (transaction: string, status: keyof typeof RECORD_STATUSES): NodeLogEntry => ({
  label: `${transaction} ${status}`,
  status: RECORD_STATUSES[status],
});

export const describeNode = describeNodesByRole<TwoPhaseCommitStates>({
  coordinator({ log, transactions }) {
    const [id, latest] = Object.entries(transactions).at(-1) ?? [];
    return {
      fields: {
        'Latest transaction': id ?? null,
        Phase: latest?.phase,
        'Responses from': latest?.respondedParticipants,
        'Voted no': latest?.votedNo,
      },
      log: describeList({ title: 'Log' }, Object.entries(log.records), ([transaction, status]) =>
        describeRecord(transaction, status),
      ),
    };
  },
  participant: ({ disk, lockHolder, lockWaiters }) => ({
    fields: {
      Balance: disk.balance,
      'Lock holder': lockHolder,
      'In doubt': Object.keys(disk.records).filter((id) => disk.records[id]?.status === 'prepared'),
      'Waiting for the lock': lockWaiters.length,
    },
    log: describeList({ title: 'Log' }, Object.entries(disk.records), ([transaction, { status }]) =>
      describeRecord(transaction, status),
    ),
  }),
  application: describeRetryingClient,
  reader: describeRetryingClient,
});
