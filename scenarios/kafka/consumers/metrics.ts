import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { MAX_VISIBLE_LOG_ENTRIES, type ReplicaLogCell, US_PER_MS } from '@quorum/sim';
import { GroupAudit } from './audit.ts';
import { countEvents, matchEvent, type TopicRecord } from './protocol.ts';
import type { ConsumerGroupStates } from './roles.ts';

export const groupMetrics = {
  records_processed: { title: 'processed', unit: 'records', description: 'records processed at least once' },
  records_reprocessed: {
    title: 'processed again',
    unit: 'records',
    description: 'records processed more than once',
  },
  records_skipped: {
    title: 'skipped',
    unit: 'records',
    description: 'records below the committed offset that were never processed',
  },
  records_reordered: {
    unit: 'records',
    description: 'records processed after a newer one with the same key',
  },
  partitions_revoked: {
    unit: 'partitions',
    description: 'partitions that a live consumer had to give up',
    counter: countEvents('revoke'),
  },
  longest_pause_ms: {
    unit: 'ms',
    description: 'longest time from a consumer giving up a partition until the partition was assigned again',
  },
  commits_rejected: {
    unit: 'requests',
    description: 'commits from a consumer that had lost the partition',
    counter: countEvents('reject commit'),
  },
} satisfies MetricDefinitions;

export function createGroupMetricsCollector() {
  const audit = new GroupAudit();
  const revokedAtUs = new Map<number, number>();
  let longestPauseUs = 0;
  return {
    eventKinds: ['note'],
    changed: (change) => void audit.observeState(change),
    event(event) {
      audit.observeEvent(event);
      const found = matchEvent(event, 'revoke', 'assign');
      if (found?.eventType === 'revoke') revokedAtUs.set(found.partition, event.at);
      if (found?.eventType === 'assign') {
        longestPauseUs = Math.max(longestPauseUs, event.at - (revokedAtUs.get(found.partition) ?? event.at));
        revokedAtUs.delete(found.partition);
      }
      return undefined;
    },
    end: (world) => ({
      records_processed: audit.processors.size,
      records_reprocessed: [...audit.processors.values()].filter((consumers) => consumers.length > 1).length,
      records_skipped: audit.listSkipped(world).length,
      records_reordered: audit.reordered.length,
      longest_pause_ms: Math.round(
        Math.max(longestPauseUs, world.now - Math.min(...revokedAtUs.values())) / US_PER_MS,
      ),
    }),
    evidence(world) {
      const skipped = audit.listSkipped(world);
      const findings = new Set<string>();
      const buildCell = (record: TopicRecord): ReplicaLogCell => {
        const consumers = audit.processors.get(record.sequence) ?? [];
        const term = world.actors.findIndex(({ id }) => id === consumers[0]);
        const cell = consumers[0] ? { text: consumers[0], term } : { text: '' };
        const mark = (finding: string, text = cell.text) => {
          findings.add(finding);
          return { ...cell, text, isHighlighted: true };
        };
        if (consumers.length > 1) return mark('Processed more than once. ', `×${consumers.length}`);
        if (skipped.includes(record)) return mark('Never processed. ');
        if (audit.reordered.some(({ sequence }) => sequence === record.sequence))
          return mark('Overtaken by a newer record with the same key. ');
        return cell;
      };
      const rows = audit.partitions.map(({ records }, partition) => ({
        node: `p${partition}`,
        cells: records.slice(0, MAX_VISIBLE_LOG_ENTRIES).map(buildCell),
        hiddenEntryCount: Math.max(0, records.length - MAX_VISIBLE_LOG_ENTRIES),
      }));
      return {
        text: `${[...findings].join('')}Rows are partitions, and columns are offsets.`,
        logs: [{ title: 'Which consumer processed each record', firstIndex: 0, rows }],
      };
    },
  } satisfies MetricsCollector<ConsumerGroupStates>;
}

export type GroupMetrics = RunMetrics<typeof groupMetrics, typeof createGroupMetricsCollector>;
