/** What the live simulator shows about each node. */

import {
  describeList,
  describeNodesByRole,
  formatAssignment,
  getCommitStatus,
  type NodeDescription,
  type NodeLog,
} from '@quorum/sim';
import type { EndpointDnsState } from './dns.ts';
import type { RdsControlPlaneState } from './failover.ts';
import type { DbInstanceState } from './instance.ts';
import type { WriteAheadLog } from './log.ts';
import type { RdsStates } from './roles.ts';

/** Only the primary knows which records are committed, so the other nodes' records have no status. */
const describeWriteAheadLog = (log: WriteAheadLog, committedLsn?: number): NodeLog =>
  describeList(
    { title: 'Write-ahead log', groupName: 'generation', firstIndex: log[0]?.lsn },
    log,
    (record) => ({
      label: record.key ? formatAssignment(record.key, record.value) : `${record.transactionCount} tx`,
      group: record.generation,
      status: committedLsn === undefined ? undefined : getCommitStatus(record.lsn <= committedLsn),
    }),
  );

function describeInstance(state: DbInstanceState): NodeDescription {
  const isPrimary = state.role === 'primary';
  return {
    fields: {
      Role: state.role,
      Generation: state.disk.generation,
      'Flushed LSN': state.flushedLsn,
      ...(isPrimary ? { 'Committed LSN': state.committedLsn } : { 'Applied LSN': state.appliedLsn }),
    },
    log: describeWriteAheadLog(state.disk.log, isPrimary ? state.committedLsn : undefined),
  };
}

const describeControlPlane = ({ disk }: RdsControlPlaneState): NodeDescription => ({
  fields: {
    Phase: disk.phase,
    Writer: disk.writer,
    Generation: disk.generation,
    'In sync': disk.inSyncReplicas,
  },
});

const describeDns = ({ record }: EndpointDnsState): NodeDescription => ({
  fields: { 'Writer endpoint': record.writer, 'Reader endpoint': record.readers },
});

export const describeNode = describeNodesByRole<RdsStates>({
  db: describeInstance,
  store: ({ disk }) => ({
    fields: { Generation: disk.generation, 'Last LSN': disk.log.at(-1)?.lsn ?? 0 },
    log: describeWriteAheadLog(disk.log),
  }),
  rds: describeControlPlane,
  plane: describeControlPlane,
  dns: describeDns,
  names: describeDns,
  proxy: ({ writer, inFlight, waiting }) => ({
    fields: { Writer: writer, 'Requests in flight': inFlight.length, 'Requests waiting': waiting.length },
  }),
  app: ({ connection, transactionTotals }) => ({
    fields: {
      'Connected to': connection.connectedNodeId,
      Committed: transactionTotals.committed,
      Rejected: transactionTotals.refused,
      'Outcome unknown': transactionTotals.unknown,
    },
  }),
  client: ({ writer, reader, pendingOperation }) => ({
    fields: {
      Request: pendingOperation?.operation ?? null,
      'Writer connection': writer.connectedNodeId,
      'Reader connection': reader.connectedNodeId,
    },
  }),
});
