import type { MetricDefinitions, MetricsCollector, RunMetrics, StateChange } from '@quorum/sim';
import { computeMean, countMessages } from '@quorum/sim';
import { getOrThrow } from '@quorum/util';
import { InDoubtTracker } from './properties.ts';
import { COMMIT_PROTOCOL_MESSAGE_TYPES, COORDINATOR_NODE_ID } from './protocol.ts';
import type { TwoPhaseCommitStates } from './roles.ts';

export const metrics = {
  blocked_ms: {
    title: 'longest time in doubt while running',
    unit: 'ms',
    description: 'longest time a participant was in doubt with its row locked',
  },
  decided_ms: {
    title: 'time from the coordinator’s first message to the last decision',
    unit: 'ms',
    description:
      'mean time from the coordinator’s first message about a transaction until the last participant decides',
  },
  read_ms: {
    title: 'longest blocked read',
    unit: 'ms',
    description: 'longest time a local read waited for a response',
  },
  messages: {
    title: 'protocol messages',
    unit: 'messages',
    description: 'commit protocol messages (4 per participant for a commit)',
    counter: countMessages(...COMMIT_PROTOCOL_MESSAGE_TYPES),
  },
  forced_writes: {
    title: 'forced log writes',
    unit: 'writes',
    description: 'log records that had to reach disk before the protocol could continue',
  },
  committed: { unit: 'transactions', description: 'transactions committed' },
  aborted: { unit: 'transactions', description: 'transactions aborted' },
  inquiries: {
    unit: 'messages',
    description: 'requests for the decision sent by in-doubt participants',
    counter: countMessages('Inquire'),
  },
} satisfies MetricDefinitions;

const FORCED_WRITE_STAGES = ['starting', 'committing', 'aborting', 'preparing'];
export function createMetricsCollector() {
  const doubts = new InDoubtTracker();
  let longestDoubtUs = 0;
  let forcedWrites = 0;
  let longestReadUs = 0;
  const startedAtUs = new Map<string, number>();
  const decidedAtUs = new Map<string, number>();
  const outcome = new Map<string, string>();
  const readStartsUs = new Map<number, number>();
  const getStages = (
    change: StateChange<TwoPhaseCommitStates>,
    moment: 'before' | 'after',
  ): Record<string, string> => {
    if (change.role === 'participant')
      return Object.fromEntries(
        Object.entries(change[moment]?.branches ?? {}).map(([tx, b]) => [tx, b.stage]),
      );
    if (change.role === 'coordinator')
      return Object.fromEntries(
        Object.entries(change[moment]?.transactions ?? {}).map(([tx, t]) => [tx, t.phase]),
      );
    return {};
  };
  return {
    eventKinds: ['invoke', 'return'],
    changed(change, world) {
      const { node, before, after } = change;
      for (const doubt of doubts.onStateChange(change, world.now))
        longestDoubtUs = Math.max(longestDoubtUs, doubt.durationUs);
      if (after === undefined) return undefined;
      const oldStages = getStages(change, 'before');
      for (const [tx, stage] of Object.entries(getStages(change, 'after'))) {
        if (oldStages[tx] === stage) continue;
        if (FORCED_WRITE_STAGES.includes(stage)) forcedWrites++;
        if (node === COORDINATOR_NODE_ID && !startedAtUs.has(tx)) startedAtUs.set(tx, world.now);
        if (stage !== 'committed' && stage !== 'aborted') continue;
        if (node !== COORDINATOR_NODE_ID && before !== undefined) decidedAtUs.set(tx, world.now);
        outcome.set(tx, stage);
      }
      return undefined;
    },
    event(event) {
      if (event.kind === 'invoke' && event.f === 'get') readStartsUs.set(event.op, event.at);
      else if (event.kind === 'return' && readStartsUs.has(event.op)) {
        longestReadUs = Math.max(longestReadUs, event.at - getOrThrow(readStartsUs, event.op));
        readStartsUs.delete(event.op);
      }
      return undefined;
    },
    end(world) {
      for (const doubt of doubts.ongoing.values())
        longestDoubtUs = Math.max(longestDoubtUs, world.now - doubt.at);
      for (const at of readStartsUs.values()) longestReadUs = Math.max(longestReadUs, world.now - at);
      const times = [...decidedAtUs].flatMap(([tx, at]) => {
        const startUs = startedAtUs.get(tx);
        return startUs === undefined ? [] : [at - startUs];
      });
      const countOutcomes = (expected: string) => [...outcome.values()].filter((o) => o === expected).length;
      return {
        blocked_ms: longestDoubtUs / 1000,
        ...(times.length > 0 && {
          decided_ms: computeMean(times) / 1000,
        }),
        ...(longestReadUs > 0 && { read_ms: longestReadUs / 1000 }),
        forced_writes: forcedWrites,
        committed: countOutcomes('committed'),
        aborted: countOutcomes('aborted'),
      };
    },
  } satisfies MetricsCollector<TwoPhaseCommitStates>;
}

export type TwoPhaseCommitMetrics = RunMetrics<typeof metrics, typeof createMetricsCollector>;
