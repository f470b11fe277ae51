import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { countMessages, highlightLostOperations } from '@quorum/sim';
import { QuorumStaleReadTracker } from './history.ts';
import type { QuorumParams } from './params.ts';
import { listHomeReplicaIds } from './properties.ts';
import type { QuorumStates } from './roles.ts';

export const quorumMetrics = {
  fresh: {
    unit: '',
    description:
      '1 if the read that starts readAfter ms after the last commit saw that write, otherwise 0; the mean over --runs is the probability of a fresh read',
  },
  read_ms: {
    title: 'read latency',
    unit: 'ms',
    description: 'latency of the read that follows the last commit',
  },
  write_ms: {
    title: 'write latency',
    unit: 'ms',
    description: 'latency of the last write, from request to commit',
  },
  window_ms: {
    title: 'inconsistency window',
    unit: 'ms',
    description: 'time from the last commit until every replica had that write',
  },
  copies_at_read: {
    unit: 'replicas',
    description: 'replicas that had the last write when the following read started',
  },
  stale_reads: {
    title: 'stale reads',
    unit: 'reads',
    description: 'reads that missed a write committed before the read started',
  },
  lost_writes: {
    title: 'acknowledged writes lost',
    unit: 'writes',
    description:
      'acknowledged writes that are not stored on any replica or in any hint at the end of the run',
  },
  repairs: {
    unit: 'messages',
    description: 'read repair messages sent to stale replicas',
    counter: countMessages('Repair'),
  },
  hints: {
    unit: 'messages',
    description: 'hinted writes sent to fallback nodes',
    counter: countMessages('Hint'),
  },
  messages: { unit: 'messages', description: 'total messages sent', counter: countMessages() },
} satisfies MetricDefinitions;

export function createQuorumMetricsCollector(params: QuorumParams) {
  const history = new QuorumStaleReadTracker();
  const lastValue = params.writes;
  const values: Partial<Record<keyof typeof quorumMetrics, number>> = {};
  const holders = new Set<string>();
  let fullyReplicatedAt: number | undefined;
  let lostValues: number[] = [];
  let staleReads = 0;
  let writer: string | undefined;
  let copiesAtRead: number | undefined;
  return {
    eventKinds: ['invoke', 'return'],
    changed({ role, node, before, after }, world) {
      if (role === 'client' || !after) return undefined;
      if (before?.disk.version === after.disk.version) return undefined;
      if (after.disk.version.value === lastValue && listHomeReplicaIds(world).includes(node))
        holders.add(node);
      else holders.delete(node);
      if (fullyReplicatedAt === undefined && holders.size === params.n) fullyReplicatedAt = world.now;
      return undefined;
    },
    event(event) {
      if (event.kind === 'invoke' && event.f === 'read' && event.process === writer)
        copiesAtRead ??= holders.size;
      const operation = history.observe(event);
      if (!operation) return undefined;
      const durationMs = (operation.returnedAtUs - operation.invokedAtUs) / 1000;
      if (operation.operationName === 'write') {
        if (operation.value !== lastValue) return undefined;
        values.write_ms = durationMs;
        writer = operation.process;
        return undefined;
      }
      if (operation.missedValue !== undefined) staleReads++;
      if (operation.process !== writer || values.fresh !== undefined) return undefined;
      const committedAt = history.getCommitTime(lastValue);
      if (committedAt === undefined || operation.invokedAtUs < committedAt) return undefined;
      values.fresh = operation.missedValue === undefined ? 1 : 0;
      values.read_ms = durationMs;
      return undefined;
    },
    evidence: (_world, { events }) =>
      highlightLostOperations(
        events.flatMap((e) =>
          e.kind === 'invoke' && e.f === 'write' && lostValues.includes(Number(e.value)) ? e.op : [],
        ),
      ),
    end(world) {
      const committedAt = history.getCommitTime(lastValue);
      if (committedAt !== undefined && fullyReplicatedAt !== undefined)
        values.window_ms = Math.max(0, fullyReplicatedAt - committedAt) / 1000;
      if (values.fresh !== undefined && copiesAtRead !== undefined) values.copies_at_read = copiesAtRead;
      const storedValues = world
        .listStates('replica', 'standin')
        .flatMap(({ state }) => [state.disk.version.value, ...state.disk.hints.map((h) => h.version.value)]);
      if (world.actors.every((a) => world.isUp(a.id))) {
        lostValues = history
          .listCommittedValues()
          .filter(
            (value) => !storedValues.some((h) => h === value || (h !== 0 && !history.isOlder(h, value))),
          );
        values.lost_writes = lostValues.length;
      }
      return { ...values, stale_reads: staleReads };
    },
  } satisfies MetricsCollector<QuorumStates>;
}

export type QuorumMetrics = RunMetrics<typeof quorumMetrics, typeof createQuorumMetricsCollector>;
