import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import {
  countMessages,
  highlightLostOperations,
  OUTCOME_METRIC_NAMES,
  PendingOperationTracker,
} from '@quorum/sim';
import type { CapParams } from './params.ts';
import { AcknowledgedWriteTracker, formatCapReplicaData } from './properties.ts';
import type { CapStates } from './roles.ts';

export const capMetrics = {
  ops_ok: {
    title: 'successful operations',
    unit: 'operations',
    description: 'successful operations',
  },
  ops_failed: {
    title: 'rejected operations',
    unit: 'operations',
    description: 'operations that were rejected and definitely did not take effect',
  },
  ops_unknown: { unit: 'operations', description: 'operations that may or may not have taken effect' },
  put_ms: {
    title: 'mean write latency',
    unit: 'ms',
    description: 'mean latency of successful writes, measured at the client',
  },
  get_ms: {
    title: 'mean read latency',
    unit: 'ms',
    description: 'mean latency of successful reads, measured at the client',
  },
  stale_reads: {
    title: 'stale reads',
    unit: 'operations',
    description: 'reads that missed a write acknowledged before the read started',
  },
  lost_writes: {
    title: 'acknowledged writes lost',
    unit: 'operations',
    description: 'acknowledged writes that were overwritten by a concurrent write (AP mode)',
  },
  siblings: {
    title: 'siblings to resolve',
    unit: 'versions',
    description: 'the largest number of conflicting versions of one key left for a client to resolve',
  },
  converged_ms: {
    title: 'convergence time after healing',
    unit: 'ms',
    description: 'time from the end of the last partition until the replicas converged, if they did',
  },
  messages: { unit: 'messages', description: 'total messages sent', counter: countMessages() },
} satisfies MetricDefinitions;

export function createCapMetricsCollector(params: CapParams) {
  const counts = { ops_ok: 0, ops_failed: 0, ops_unknown: 0, stale_reads: 0 };
  let siblings: number | undefined;
  let convergedMs: number | undefined;
  const calls = new PendingOperationTracker();
  /** The acknowledged writes of each key, with their invocation and return times in µs. */
  const writes = new Map<string, { value: string; invokedAt: number; returnedAt: number }[]>();
  const latencies = { put: { sum: 0, n: 0 }, get: { sum: 0, n: 0 } };
  const writeTracker = new AcknowledgedWriteTracker();
  let healedAt: number | undefined;
  return {
    changed(change, world) {
      const { role, after } = change;
      writeTracker.onStateChange(change);
      if (role === 'client' || !after) return undefined;
      if (role === 'eventual')
        for (const copies of Object.values(after.versionsByKey))
          if (copies.length > 1) siblings = Math.max(siblings ?? 0, copies.length);
      if (healedAt === undefined || convergedMs !== undefined) return undefined;
      const replicaContents = world
        .listStates('quorum', 'eventual')
        .map(({ state }) => formatCapReplicaData(state));
      if (replicaContents.every((data) => data === replicaContents[0]))
        convergedMs = (world.now - healedAt) / 1000;
      return undefined;
    },
    event(event) {
      writeTracker.event(event);
      const call = calls.track(event);
      switch (event.kind) {
        case 'fault':
          if (event.fault === 'heal') {
            healedAt = event.at;
            convergedMs = undefined;
          }
          break;
        case 'return': {
          if (!call) break;
          counts[OUTCOME_METRIC_NAMES[event.outcome]]++;
          if (event.outcome !== 'ok') break;
          const latency = call.f === 'put' ? latencies.put : latencies.get;
          latency.sum += event.at - call.at;
          latency.n++;
          const keyWrites = writes.get(call.key) ?? [];
          writes.set(call.key, keyWrites);
          if (call.f === 'put')
            keyWrites.push({ value: JSON.stringify(call.value), invokedAt: call.at, returnedAt: event.at });
          else {
            const readValue = JSON.stringify(event.value);
            const sourceWrite = keyWrites.find((w) => w.value === readValue);
            const since = sourceWrite ? sourceWrite.returnedAt : event.value === null ? 0 : undefined;
            if (
              since !== undefined &&
              keyWrites.some((w) => w !== sourceWrite && w.invokedAt >= since && w.returnedAt < call.at)
            )
              counts.stale_reads++;
          }
          break;
        }
      }
      return undefined;
    },
    evidence: () => highlightLostOperations(writeTracker.findLostWrites().map(({ op }) => op)),
    end() {
      const { put, get } = latencies;
      return {
        ...counts,
        ...(put.n > 0 && { put_ms: put.sum / put.n / 1000 }),
        ...(get.n > 0 && { get_ms: get.sum / get.n / 1000 }),
        ...(params.mode === 'ap' && { lost_writes: writeTracker.findLostWrites().length }),
        siblings,
        converged_ms: convergedMs,
      };
    },
  } satisfies MetricsCollector<CapStates>;
}

export type CapMetrics = RunMetrics<typeof capMetrics, typeof createCapMetricsCollector>;
