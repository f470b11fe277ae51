import { cancelTimer, send, setTimer, US_PER_MS } from '@quorum/sim';
import { sendDynamoDbResponse } from '../messages.ts';
import { logEvent } from './event-data.ts';
import type { ReplicationGroupParams } from './params.ts';
import {
  type DynamoDbReplicaEffects,
  type PartitionReplicaContext,
  type PartitionReplicaHandlerResult,
  type PartitionReplicaState,
  type ReplicationGroupMessage,
  type ReplicationGroupRules,
  showReplicaStatus,
} from './state.ts';

/**
 * A leader replicates its log, tracks how much of it each replica has, and serves requests while it holds the
 * lease.
 */

/** Clock rates differ slightly between nodes, so a leader uses only this fraction of its lease. */
export const LEASE_SAFETY_FACTOR = 0.98;

export const hasValidLeaderLease = (
  state: PartitionReplicaState,
  uptime: number,
  params: ReplicationGroupParams,
): boolean => {
  // One follower makes a majority with the leader, so the latest acknowledgment counts.
  const [leaseStart] = Object.values(state.lastAckedSendTimeUs).sort((a, b) => b - a);
  return leaseStart !== undefined && uptime < leaseStart + params.lease * US_PER_MS * LEASE_SAFETY_FACTOR;
};

export const sendUnreplicatedLogEntries = (
  state: PartitionReplicaState,
  to: readonly string[],
  ctx: PartitionReplicaContext,
  label?: string,
): DynamoDbReplicaEffects =>
  to.map((node) => {
    const prevLogIndex = state.matchIndex[node] ?? 0;
    const entries = state.disk.log.slice(prevLogIndex);
    return send<ReplicationGroupMessage>(
      node,
      {
        type: 'Replicate',
        term: state.disk.term,
        prevLogIndex,
        prevLogTerm: state.disk.log[prevLogIndex - 1]?.term ?? 0,
        entries,
        commit: state.commitIndex,
        sentAt: ctx.uptimeUs,
      },
      entries.length > 0 ? label : undefined,
    );
  });

/**
 * Commits the entries that enough replicas have stored and responds to the writes that were waiting for them.
 */
export function commitAndAcknowledgeWrites(
  state: PartitionReplicaState,
  rules: ReplicationGroupRules,
  ctx: PartitionReplicaContext,
): PartitionReplicaHandlerResult {
  const { log, term } = state.disk;
  const lengths = [log.length, ...ctx.peers.map((node) => Math.min(state.matchIndex[node] ?? 0, log.length))];
  const commitIndex = lengths.sort((a, b) => b - a)[rules.writeQuorum - 1] ?? 0;
  if (commitIndex <= state.commitIndex || log[commitIndex - 1]?.term !== term) return [state];
  const waiting = { ...state.pendingWrites };
  const effects: DynamoDbReplicaEffects = [];
  for (let i = state.commitIndex; i < commitIndex; i++) {
    const pendingWrite = waiting[i];
    if (pendingWrite) effects.push(sendDynamoDbResponse(pendingWrite.clientId, pendingWrite.request, null));
    delete waiting[i];
  }
  const next: PartitionReplicaState = { ...state, commitIndex, pendingWrites: waiting, isServing: true };
  return [
    next,
    showReplicaStatus(next),
    ...(state.isServing
      ? []
      : [logEvent(`starts serving as leader for term ${term}`, { eventType: 'serve' })]),
    ...effects,
  ];
}

/** Takes over as leader after winning a majority of the votes. */
export function becomeDynamoDbPartitionLeader(
  state: PartitionReplicaState,
  rules: ReplicationGroupRules,
  ctx: PartitionReplicaContext,
): PartitionReplicaHandlerResult {
  const remainingLeaseUs = Math.max(...Object.values(state.remainingLeaseUsByVoter), 0);
  const waitUs = rules.waitsForLease ? remainingLeaseUs : 0;
  const next: PartitionReplicaState = {
    ...state,
    role: 'leader',
    leader: ctx.nodeId,
    isServing: false,
    matchIndex: {},
    lastAckedSendTimeUs: {},
    pendingWrites: {},
  };
  // The leader first assumes that every replica has its whole log. Their responses reveal what is missing.
  const matchIndex = Object.fromEntries(ctx.peers.map((node) => [node, state.disk.log.length]));
  const leaderState = { ...next, matchIndex };
  return [
    leaderState,
    showReplicaStatus(leaderState),
    cancelTimer('electionTimeout'),
    logEvent(
      waitUs > 0
        ? `is elected for term ${state.disk.term} and waits ${Math.ceil(waitUs / US_PER_MS)} ms for the old lease to expire`
        : `is elected for term ${state.disk.term}`,
      { eventType: 'elected' },
    ),
    ...sendUnreplicatedLogEntries(leaderState, ctx.peers, ctx),
    setTimer('heartbeat', ctx.params.heartbeat * US_PER_MS),
    setTimer('startServing', waitUs),
  ];
}
