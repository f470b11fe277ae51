import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { computeMean, defineMessageCountMetric, MetricCounters, PendingOperationTracker } from '@quorum/sim';
import { matchEvent } from './event-data.ts';
import { ByzantineNodeTracker } from './monitors.ts';
import type { PbftStates } from './roles.ts';

export const metrics = {
  request_ms: {
    title: 'mean latency',
    unit: 'ms',
    description: 'mean time until a client has enough matching replies',
  },
  request_max_ms: {
    title: 'slowest request',
    unit: 'ms',
    description: 'longest time until a client has enough matching replies',
  },
  ops_ok: { unit: 'operations', description: 'operations that completed' },
  ops_open: { unit: 'operations', description: 'operations still pending at the end of the run' },
  executed: { unit: 'requests', description: 'highest sequence number executed by any replica' },
  view_changes: { unit: 'views', description: 'views that honest replicas entered after the first one' },
  view_change_ms: {
    title: 'view change duration',
    unit: 'ms',
    description: 'time from the first ViewChange message until an honest replica enters a new view',
  },
  agreement_messages: {
    title: 'consensus overhead',
    unit: 'messages per request',
    description:
      'PrePrepare, Prepare and Commit messages per request executed by all replicas; 2n(n-1) when there are no faults',
  },
  messages: defineMessageCountMetric('total messages sent'),
  messages_lost: { unit: 'messages', description: 'messages that were not delivered' },
  sent_request: defineMessageCountMetric(
    'client requests, including retries and forwarded requests',
    'Request',
  ),
  sent_pre_prepare: defineMessageCountMetric('PrePrepare: n-1 per request', 'PrePrepare'),
  sent_prepare: defineMessageCountMetric('Prepare: (n-1)² per request', 'Prepare'),
  sent_commit: defineMessageCountMetric('Commit: n(n-1) per request', 'Commit'),
  sent_reply: defineMessageCountMetric('Reply: n per request', 'Reply'),
  sent_checkpoint: defineMessageCountMetric('Checkpoint', 'Checkpoint'),
  sent_view_change: defineMessageCountMetric('ViewChange', 'ViewChange'),
  sent_new_view: defineMessageCountMetric('NewView', 'NewView'),
  sent_state: defineMessageCountMetric('state transfer requests and responses', 'Fetch', 'State'),
} satisfies MetricDefinitions;

export function createPbftMetricsCollector() {
  const tally = new MetricCounters<keyof typeof metrics>();
  const { counts } = tally;
  const calls = new PendingOperationTracker();
  const latenciesMs: number[] = [];
  const startedViews: Set<number> = new Set();
  const byzantine = new ByzantineNodeTracker();
  let viewChangeStartUs: number | undefined;
  /** The number of agreement messages sent for each sequence number. */
  const messagesBySeq = new Map<number, number>();
  return {
    changed({ role, node, before, after }, world) {
      if (role !== 'replica' || !after || byzantine.has(node)) return undefined;
      if (after.lastExecutedSeq > (counts.executed ?? 0)) counts.executed = after.lastExecutedSeq;
      const hasEnteredView = before && (before.mode === 'changing' || before.view < after.view);
      if (after.mode === 'changing' && !startedViews.has(after.view)) viewChangeStartUs ??= world.now;
      if (after.mode === 'normal' && hasEnteredView && !startedViews.has(after.view)) {
        startedViews.add(after.view);
        if (viewChangeStartUs !== undefined) counts.view_change_ms ??= (world.now - viewChangeStartUs) / 1000;
        viewChangeStartUs = undefined;
      }
      return undefined;
    },
    event(event) {
      byzantine.onEvent(event);
      if (event.kind === 'send') {
        const seq = matchEvent(event, 'agreement message')?.seq;
        if (seq !== undefined) messagesBySeq.set(seq, (messagesBySeq.get(seq) ?? 0) + 1);
      } else if (event.kind === 'drop') tally.add('messages_lost');
      const call = calls.track(event);
      if (call) latenciesMs.push((event.at - call.at) / 1000);
      return undefined;
    },
    end(world) {
      if (latenciesMs.length > 0) {
        counts.request_ms = computeMean(latenciesMs);
        counts.request_max_ms = Math.max(...latenciesMs);
      }
      // Count only requests that every replica has executed. Otherwise the mean would depend on when the run
      // ends.
      const executedSeqs = world
        .listStates('replica')
        .filter(({ id }) => !byzantine.has(id))
        .map(({ state }) => state.lastExecutedSeq);
      const executedEverywhere = executedSeqs.length > 0 ? Math.min(...executedSeqs) : 0;
      let sum = 0;
      for (let seq = 1; seq <= executedEverywhere; seq++) sum += messagesBySeq.get(seq) ?? 0;
      if (executedEverywhere > 0) counts.agreement_messages = sum / executedEverywhere;
      return {
        ...counts,
        ops_ok: latenciesMs.length,
        ops_open: calls.open.size,
        view_changes: startedViews.size,
      };
    },
  } satisfies MetricsCollector<PbftStates>;
}

export type PbftMetrics = RunMetrics<typeof metrics, typeof createPbftMetricsCollector>;
