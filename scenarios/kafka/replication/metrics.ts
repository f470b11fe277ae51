import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import {
  MAX_VISIBLE_LOG_ENTRIES,
  PendingOperationTracker,
  type ReplicaLogsAtMoment,
  US_PER_MS,
} from '@quorum/sim';
import { PartitionAudit } from './audit.ts';
import type { ReplicationParams } from './params.ts';
import { countEvents, type KafkaLogEntry, matchEvent } from './protocol.ts';
import type { ReplicationStates } from './roles.ts';

export const replicationMetrics = {
  records_written: {
    title: 'reported as written',
    unit: 'records',
    description: 'records that the producer reported to the application as written',
  },
  records_lost: {
    title: 'lost',
    unit: 'records',
    description: 'records reported as written that are not in the leader’s log',
  },
  records_duplicated: {
    title: 'duplicates',
    unit: 'records',
    description: 'extra copies in the leader’s log',
  },
  writes_rejected: {
    unit: 'requests',
    description: 'writes rejected because the ISR was too small',
    counter: countEvents('reject'),
  },
  offline_ms: { unit: 'ms', description: 'time for which no replica could be elected leader' },
  slowest_write_ms: {
    title: 'slowest write',
    unit: 'ms',
    description: 'longest time from sending a record to its acknowledgment, including retries',
  },
} satisfies MetricDefinitions;

type BrokerLogs = ReadonlyMap<string, readonly KafkaLogEntry[]>;

function buildLogsView(title: string, logs: BrokerLogs, marked: readonly number[]): ReplicaLogsAtMoment {
  const firstMarked = [...logs.values()].map((log) => log.findIndex(({ record }) => marked.includes(record)));
  const firstIndex = Math.max(0, Math.max(...firstMarked) - 4);
  const end = firstIndex + MAX_VISIBLE_LOG_ENTRIES;
  const rows = [...logs].map(([node, log]) => ({
    node,
    cells: log.slice(firstIndex, end).map(({ record, epoch }) => ({
      text: record < 100 ? `r${record}` : `${record}`,
      term: epoch,
      isHighlighted: marked.includes(record),
    })),
    hiddenEntryCount: Math.max(0, log.length - end),
  }));
  return { title, firstIndex, rows };
}

export function createReplicationMetricsCollector(params: ReplicationParams) {
  const audit = new PartitionAudit();
  const operations = new PendingOperationTracker();
  const completedAtUs: number[] = [];
  let election: { readonly title: string; readonly logs: BrokerLogs } | undefined;
  let offlineSinceUs: number | undefined;
  let offlineUs = 0;
  let slowestUs = 0;
  // With acks=0, a record that was sent just before the end may still be on its way.
  const listLost = (nowUs: number) =>
    audit
      .listMissing()
      .filter(
        (record) =>
          params.acks !== '0' ||
          nowUs - (completedAtUs[record - 1] ?? nowUs) > params.requestTimeout * US_PER_MS,
      );
  return {
    eventKinds: ['invoke', 'return', 'note'],
    changed: (change) => void audit.observe(change),
    event(event) {
      const call = operations.track(event);
      if (call) {
        completedAtUs.push(event.at);
        slowestUs = Math.max(slowestUs, event.at - call.at);
      }
      const found = matchEvent(event, 'go offline', 'elect');
      if (found?.eventType === 'go offline') offlineSinceUs = event.at;
      if (found?.eventType === 'elect') {
        offlineUs += event.at - (offlineSinceUs ?? event.at);
        offlineSinceUs = undefined;
        if (!election || audit.listMissing().length === 0)
          election = { title: `Logs when ${found.leader} is elected`, logs: new Map(audit.logs) };
      }
      return undefined;
    },
    end: ({ now }) => ({
      records_written: audit.completed,
      records_lost: listLost(now).length,
      records_duplicated: audit.listDuplicates().length,
      offline_ms: Math.round((offlineUs + now - (offlineSinceUs ?? now)) / US_PER_MS),
      slowest_write_ms: Math.round(slowestUs / US_PER_MS),
    }),
    evidence({ now }) {
      const lost = listLost(now);
      const marked = lost.length > 0 ? lost : audit.listDuplicates();
      const finding = lost.length > 0 ? 'Reported as written, then lost. ' : 'Stored twice. ';
      const isShown = (log: readonly KafkaLogEntry[]) => log.some(({ record }) => marked.includes(record));
      const hasMarks = [...(election?.logs.values() ?? []), ...audit.logs.values()].some(isShown);
      return {
        text: `${hasMarks ? finding : ''}Columns are offsets, and each leader epoch has its own color.`,
        logs: [
          ...(election ? [buildLogsView(election.title, election.logs, marked)] : []),
          buildLogsView('Logs at the end', audit.logs, marked),
        ],
      };
    },
  } satisfies MetricsCollector<ReplicationStates>;
}

export type ReplicationMetrics = RunMetrics<
  typeof replicationMetrics,
  typeof createReplicationMetricsCollector
>;
