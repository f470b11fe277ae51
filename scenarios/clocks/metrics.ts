import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { highlightLostOperations, MetricCounters, PendingOperationTracker } from '@quorum/sim';
import {
  CAUSALITY_EVENT_KINDS,
  HappensBeforeOracle,
  listNonClientNodes,
  WallClockReconstructor,
} from './oracle.ts';
import type { ClocksParams } from './params.ts';
import { createLostWriteMonitor } from './register-properties.ts';
import type { ClocksStates } from './roles.ts';
import { isTimestampBefore } from './timestamps.ts';

export const clocksMetrics = {
  skew_ms: {
    title: 'maximum clock skew',
    unit: 'ms',
    description: 'largest difference between any two wall clocks',
  },
  events: { unit: 'events', description: 'events that were given a timestamp' },
  inversions: {
    title: 'causality violations',
    unit: 'events',
    description:
      'events whose timestamp is not higher than that of the previous event on the node or of the matching send',
  },
  concurrent_pairs: {
    title: 'concurrent event pairs',
    unit: 'pairs',
    description: 'pairs of events in which neither happened before the other',
  },
  ahead_ms: { unit: 'ms', description: 'furthest a hybrid timestamp got ahead of its node’s wall clock' },
  writes: { unit: 'operations', description: 'acknowledged writes' },
  write_ms: {
    title: 'mean write latency',
    unit: 'ms',
    description: 'mean time a client waited for a write',
  },
  lost_writes: {
    title: 'acknowledged writes lost',
    unit: 'operations',
    description: 'acknowledged writes that were immediately discarded in favor of an earlier write',
  },
  commit_wait_ms: {
    title: 'mean commit wait',
    unit: 'ms',
    description: 'mean time a write waited for its timestamp to be in the past',
  },
  grants: { unit: 'leases', description: 'leases granted' },
  overlap_ms: {
    title: 'time with two holders',
    unit: 'ms',
    description: 'longest time a holder kept working after a newer lease was granted',
  },
  false_durations: {
    unit: 'tasks',
    description: 'tasks whose measured duration was off by more than 1 ms',
  },
} satisfies MetricDefinitions;

type TalliedMetricName = Exclude<
  keyof typeof clocksMetrics,
  'skew_ms' | 'concurrent_pairs' | 'commit_wait_ms'
>;

export function createClocksMetricsCollector(params: ClocksParams) {
  const tally = new MetricCounters<TalliedMetricName>();
  const { counts } = tally;
  const recordMax = (name: TalliedMetricName, n: number) => {
    counts[name] = Math.max(counts[name] ?? 0, n);
  };
  const oracle = new HappensBeforeOracle();
  const lostOps: number[] = [];
  const lostWriteMonitor = createLostWriteMonitor(params, (text, op) => {
    lostOps.push(op);
    tally.add('lost_writes');
    return text;
  });
  const calls = new PendingOperationTracker();
  const commitWaits = { sum: 0, n: 0 };
  let clocks: WallClockReconstructor | undefined;
  let grant = { n: 0, at: 0 };
  const taskByNode = new Map<string, { taskId: number; at: number }>();
  return {
    eventKinds: [...CAUSALITY_EVENT_KINDS, 'invoke', 'return'],
    event(event, world) {
      if (event.kind === 'fault') {
        clocks ??= new WallClockReconstructor(listNonClientNodes(world));
        clocks.observe(event.at, event);
      }
      if (params.work === 'messages') {
        const current = oracle.observe(event);
        if (!current) return undefined;
        tally.add('events');
        for (const [node, count] of current.causalPast) {
          const predecessor =
            oracle.history.get(node)?.[(node === current.node ? current.positionOnNode - 1 : count) - 1];
          if (!predecessor || isTimestampBefore(predecessor.stamp, current.stamp, params.clock)) continue;
          tally.add('inversions');
          break;
        }
      }
      const call = calls.track(event);
      if (event.kind === 'return') {
        if (call?.f === 'put' && event.outcome === 'ok') {
          tally.add('writes');
          tally.add('write_ms', (event.at - call.at) / 1000);
        }
      }
      if (event.kind === 'invoke' || event.kind === 'return') lostWriteMonitor.event?.(event, world);
      return undefined;
    },
    changed({ role, node, before, after }, world) {
      if (!after) return undefined;
      if (role === 'process' && params.clock === 'hybrid' && before !== undefined) {
        clocks ??= new WallClockReconstructor(listNonClientNodes(world));
        recordMax('ahead_ms', after.stamp[0] - Math.floor(clocks.read(node, world.now) / 1000));
      } else if (role === 'replica') {
        const previousWaitUs = before?.lastCommitWaitUs ?? 0;
        if (after.lastCommitWaitUs === previousWaitUs || after.lastCommitWaitUs === 0) return undefined;
        commitWaits.sum += after.lastCommitWaitUs;
        commitWaits.n++;
      } else if (role === 'lock' && after.latestGrantNumber > grant.n) {
        grant = { n: after.latestGrantNumber, at: world.now };
        counts.grants = after.latestGrantNumber;
      } else if (role === 'holder') {
        if (after.lastTask && after.lastTask !== before?.lastTask && after.lastTask.grantNumber < grant.n)
          recordMax('overlap_ms', (world.now - grant.at) / 1000);
        const start = taskByNode.get(node);
        if (
          after.lastDuration &&
          after.lastDuration !== before?.lastDuration &&
          start?.taskId === after.lastDuration.taskId
        )
          tally.add(
            'false_durations',
            Math.abs(after.lastDuration.durationUs - (world.now - start.at)) > 1000 ? 1 : 0,
          );
        if (after.currentTask && start?.taskId !== after.currentTask.taskId)
          taskByNode.set(node, { taskId: after.currentTask.taskId, at: world.now });
      }
      return undefined;
    },
    evidence: () => highlightLostOperations(lostOps),
    end(world) {
      clocks ??= new WallClockReconstructor(listNonClientNodes(world));
      clocks.sampleClocks(world.now);
      const { writes = 0, write_ms = 0, ...rest } = counts;
      return {
        skew_ms: clocks.maxSkewUs / 1000,
        ...(params.work === 'messages' && { inversions: 0, concurrent_pairs: oracle.concurrentPairs }),
        ...(params.work === 'register' && {
          writes,
          lost_writes: 0,
          ...(writes > 0 && { write_ms: write_ms / writes }),
        }),
        ...(commitWaits.n > 0 && { commit_wait_ms: commitWaits.sum / commitWaits.n / 1000 }),
        ...(params.work === 'lease' && { overlap_ms: 0, false_durations: 0 }),
        ...rest,
      };
    },
  } satisfies MetricsCollector<ClocksStates>;
}

export type ClocksMetrics = RunMetrics<typeof clocksMetrics, typeof createClocksMetricsCollector>;
