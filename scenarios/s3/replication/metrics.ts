import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { highlightLostOperations } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { findWriteMissedByRead, S3KeyOperationRecorder } from '../history.ts';
import { UnreplicatedWriteTracker } from './properties.ts';
import { REPLICA_REGION, type S3ReplicationStates, SOURCE_REGION } from './protocol.ts';

export const s3ReplicationMetrics = {
  versions: { unit: 'versions', description: 'versions acknowledged in the source Region' },
  replicated: { unit: 'versions', description: 'versions that reached the replica Region' },
  lag_p50_s: {
    title: 'median replication lag',
    unit: 's',
    description: 'median time for a write to reach the replica Region',
  },
  lag_max_s: {
    title: 'maximum replication lag',
    unit: 's',
    description: 'maximum time for a write to reach the replica Region',
  },
  missed_threshold: {
    unit: 'versions',
    description: 'versions that were not replicated within the RTC threshold',
  },
  lost_writes: {
    title: 'acknowledged versions lost',
    unit: 'versions',
    description: 'acknowledged versions that were lost when the source Region failed',
  },
  rpo_s: {
    title: 'recovery point',
    unit: 's',
    description: 'age of the oldest lost version when the source Region failed',
  },
  stale_remote_reads: {
    unit: 'reads',
    description: 'GET requests in the replica Region that missed a write acknowledged in the source Region',
  },
} satisfies MetricDefinitions;

export function createS3ReplicationMetricsCollector() {
  const unreplicated = new UnreplicatedWriteTracker();
  const history = new S3KeyOperationRecorder();
  const writtenAt = new Map<number, number>();
  const lags: number[] = [];
  let acknowledged = 0;
  const puts = new Set<number>();
  return {
    eventKinds: ['invoke', 'return'],
    changed(change, world) {
      const { role, node, before, after } = change;
      unreplicated.onStateChange(change, world.now);
      if (role !== 'site') return undefined;
      if (node === SOURCE_REGION)
        for (const version of after?.replicationQueue ?? []) writtenAt.set(version.id, version.writtenAt);
      const previouslyReceived = before?.receivedVersionIds.length ?? 0;
      if (node === REPLICA_REGION)
        for (const id of after?.receivedVersionIds.slice(previouslyReceived) ?? []) {
          const writtenAtUs = writtenAt.get(id);
          if (writtenAtUs !== undefined) lags.push(world.now - writtenAtUs);
        }
      return undefined;
    },
    event(event) {
      history.observe(event);
      if (event.kind === 'invoke' && event.f === 'put') puts.add(event.op);
      if (event.kind === 'return' && event.outcome === 'ok' && puts.has(event.op) && writtenAt.has(event.op))
        acknowledged++;
      return undefined;
    },
    evidence: (world) =>
      highlightLostOperations(unreplicated.getLostVersions(world)?.versions.map(({ id }) => id) ?? []),
    end(world) {
      const all = history.all;
      const lost = unreplicated.getLostVersions(world);
      const oldest = lost?.versions[0];
      const source = world.getState('site', SOURCE_REGION);
      const sorted = [...lags].sort((a, b) => a - b);
      return {
        versions: acknowledged,
        replicated: lags.length,
        ...(sorted.length > 0 && {
          lag_p50_s: getElementOrThrow(sorted, sorted.length >> 1) / 1e6,
          lag_max_s: getElementOrThrow(sorted, -1) / 1e6,
        }),
        ...(source && { missed_threshold: source.missedThresholdCount }),
        ...(lost && { lost_writes: lost.versions.length }),
        ...(lost && oldest && { rpo_s: (lost.at - oldest.writtenAt) / 1e6 }),
        stale_remote_reads: all.filter((read) => findWriteMissedByRead(read, all)).length,
      };
    },
  } satisfies MetricsCollector<S3ReplicationStates>;
}

export type S3ReplicationMetrics = RunMetrics<
  typeof s3ReplicationMetrics,
  typeof createS3ReplicationMetricsCollector
>;
