import type { MetricDefinitions, MetricsCollector, SimulationRun } from '@quorum/sim';
import {
  computeMean,
  defineMessageCountMetric,
  KEY_VALUE_CLIENT_METRICS,
  MetricCounters,
  OUTCOME_METRIC_NAMES,
  PendingOperationTracker,
} from '@quorum/sim';
import { PaxosLeaderChangeVoteRecorder } from './evidence.ts';
import { getPhase2QuorumSize, type PaxosParams } from './params.ts';
import { findHeadlineNoOpSlots } from './presentation.ts';
import type { PaxosStates } from './protocol.ts';
import { PAXOS_NO_OP_COMMAND } from './state.ts';
import {
  EMPTY_PAXOS_VOTE_HISTORY,
  findChosenBallot,
  listSlotsWithChangedVotes,
  type PaxosVoteHistory,
  updatePaxosVoteHistory,
} from './vote-history.ts';

export const metrics = {
  chosen_ms: {
    title: 'time to choose a value',
    unit: 'ms',
    description: 'time from the first Prepare until a quorum accepts a ballot for the first slot',
  },
  learned_ms: {
    title: 'time to reach all learners',
    unit: 'ms',
    description: 'time from the first Prepare until every learner knows the first chosen value',
  },
  ballots: { title: 'ballots started', unit: 'ballots', description: 'ballots started' },
  ballots_lost: { unit: 'ballots', description: 'ballots that were rejected or timed out' },
  slots_chosen: { unit: 'slots', description: 'slots with a chosen value' },
  out_of_order: { unit: 'slots', description: 'slots chosen before an earlier slot' },
  no_ops: { unit: 'slots', description: 'slots a new leader filled with a no-op' },
  unavailable_ms: {
    title: 'time without a leader',
    unit: 'ms',
    description: 'time from the leader’s crash until a new leader takes over',
  },
  ...KEY_VALUE_CLIENT_METRICS,
  messages: defineMessageCountMetric('total messages sent'),
  messages_lost: { unit: 'messages', description: 'messages that were not delivered' },
  sent_prepare: defineMessageCountMetric('Prepare', 'Prepare'),
  sent_promise: defineMessageCountMetric('Promise', 'Promise'),
  sent_accept: defineMessageCountMetric('Accept', 'Accept'),
  sent_accepted: defineMessageCountMetric('Accepted, sent to proposers and learners', 'Accepted'),
  sent_refused: defineMessageCountMetric('rejections of Prepare or Accept', 'Refused'),
  sent_chosen: defineMessageCountMetric('Chosen', 'Chosen'),
  sent_heartbeat: defineMessageCountMetric('Heartbeat', 'Heartbeat'),
  sent_missing: defineMessageCountMetric('catch-up requests', 'Missing'),
  sent_client: defineMessageCountMetric('client requests and responses', 'Request', 'Answer', 'Refusal'),
} satisfies MetricDefinitions;

export function createPaxosMetricsCollector(params: PaxosParams) {
  const tally = new MetricCounters<keyof typeof metrics>();
  const { counts } = tally;
  const calls = new PendingOperationTracker();
  const latenciesUs = { put: [] as number[], get: [] as number[] };
  const slotRecorder = new PaxosLeaderChangeVoteRecorder();
  let history: PaxosVoteHistory = EMPTY_PAXOS_VOTE_HISTORY;
  let firstBallotUs: number | undefined;
  let leaderLostUs: number | undefined;
  const uninformed = new Set(Array.from({ length: params.learners }, (_, i) => `l${i + 1}`));

  return {
    changed(change, world) {
      const { role, node, before, after } = change;
      slotRecorder.onStateChange(change);
      const previous = history;
      history = updatePaxosVoteHistory(history, change);
      for (const slot of listSlotsWithChangedVotes(previous, history)) {
        if (
          !findChosenBallot(history, slot, getPhase2QuorumSize(params)) ||
          findChosenBallot(previous, slot, getPhase2QuorumSize(params))
        )
          continue;
        tally.add('slots_chosen');
        if (slot === 1 && firstBallotUs !== undefined) counts.chosen_ms = (world.now - firstBallotUs) / 1000;
        for (let earlier = slot - 1; earlier > 0; earlier--)
          if (!findChosenBallot(history, earlier, getPhase2QuorumSize(params))) {
            tally.add('out_of_order');
            break;
          }
      }
      if (
        role === 'learner' &&
        after &&
        after.replica.log[1] &&
        uninformed.delete(node) &&
        uninformed.size === 0
      )
        if (firstBallotUs !== undefined) counts.learned_ms = (world.now - firstBallotUs) / 1000;
      if (role === 'proposer' && after && before && after.abandonedBallotCount > before.abandonedBallotCount)
        tally.add('ballots_lost', after.abandonedBallotCount - before.abandonedBallotCount);
      if (role === 'leader' && before?.role === 'leading' && !after) leaderLostUs ??= world.now;
      if (role === 'leader' && after?.role === 'leading' && before?.role !== 'leading') {
        slotRecorder.recordTakeover(world.now);
        tally.add(
          'no_ops',
          Object.values(after.inFlight).filter((f) => f.command.id === PAXOS_NO_OP_COMMAND.id).length,
        );
        if (leaderLostUs !== undefined) counts.unavailable_ms ??= (world.now - leaderLostUs) / 1000;
      }
      if ((role === 'proposer' || role === 'leader') && before && after && after.ballot > before.ballot) {
        firstBallotUs ??= world.now;
        tally.add('ballots');
      }
      return undefined;
    },
    event(event) {
      if (event.kind === 'drop') tally.add('messages_lost');
      const call = calls.track(event);
      if (call && event.kind === 'return') {
        tally.add(OUTCOME_METRIC_NAMES[event.outcome]);
        if (event.outcome === 'ok') latenciesUs[call.f === 'get' ? 'get' : 'put'].push(event.at - call.at);
      }
      return undefined;
    },
    evidence(_world, run) {
      const gap = findHeadlineNoOpSlots(run as SimulationRun<PaxosParams>);
      if (gap) return slotRecorder.buildEvidence(gap);
      return run.params.multi ? slotRecorder.buildFinalLogs() : undefined;
    },
    end() {
      for (const f of ['put', 'get'] as const)
        if (latenciesUs[f].length > 0) counts[`${f}_ms`] = computeMean(latenciesUs[f]) / 1000;
      return counts;
    },
  } satisfies MetricsCollector<PaxosStates>;
}
