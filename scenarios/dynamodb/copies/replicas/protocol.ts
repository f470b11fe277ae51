import {
  addTraceNote,
  broadcast,
  cancelTimer,
  getFirstNodeIdWithRole,
  type Protocol,
  recordAttemptIfNew,
  saveToDisk,
  send,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { sendDynamoDbRejection, sendDynamoDbResponse } from '../messages.ts';
import {
  becomeDynamoDbPartitionLeader,
  commitAndAcknowledgeWrites,
  hasValidLeaderLease,
  sendUnreplicatedLogEntries,
} from './leader.ts';
import type { ReplicationGroupParams } from './params.ts';
import {
  appendLogEntry,
  CORRECT_REPLICATION_GROUP_RULES,
  createNoOpEntry,
  type DynamoDbReplicaEffects,
  getCommittedValue,
  mergeLogEntries,
  type PartitionLogEntry,
  type PartitionReplicaContext,
  type PartitionReplicaHandlerResult,
  type PartitionReplicaState,
  type PartitionReplicaTimer,
  type ReplicaDurableState,
  type ReplicationGroupMessage,
  type ReplicationGroupRules,
  showReplicaStatus,
} from './state.ts';

export function createPartitionReplicaProtocol(
  rules: ReplicationGroupRules = CORRECT_REPLICATION_GROUP_RULES,
): Protocol<
  PartitionReplicaState,
  ReplicationGroupMessage,
  PartitionReplicaTimer,
  ReplicationGroupParams,
  'Replicate' | 'Stored' | 'Elect' | 'Elected' | 'Request'
> {
  const resetElectionTimer = (ctx: PartitionReplicaContext) =>
    setTimer('electionTimeout', ctx.sampleUs(ctx.params.detect));

  const stepDown = (
    state: PartitionReplicaState,
    term: number,
    ctx: PartitionReplicaContext,
  ): PartitionReplicaHandlerResult => {
    const disk = term > state.disk.term ? { term, votedFor: null, log: state.disk.log } : state.disk;
    if (state.role === 'follower') return [{ ...state, disk }];
    const next: PartitionReplicaState = {
      ...state,
      disk,
      role: 'follower',
      remainingLeaseUsByVoter: {},
      isServing: false,
      pendingWrites: {},
      matchIndex: {},
      lastAckedSendTimeUs: {},
    };
    const notes: DynamoDbReplicaEffects =
      state.role === 'leader' ? [addTraceNote('sees a higher term and steps down')] : [];
    return [
      next,
      showReplicaStatus(next),
      cancelTimer('heartbeat'),
      cancelTimer('startServing'),
      ...notes,
      resetElectionTimer(ctx),
    ];
  };

  return {
    start(ctx, saved) {
      const first = getFirstNodeIdWithRole(ctx, 'replica');
      const disk = (saved as ReplicaDurableState | undefined) ?? { term: 1, votedFor: first, log: [] };
      const state: PartitionReplicaState = {
        role: 'follower',
        disk,
        commitIndex: 0,
        leader: null,
        // A restarted replica has forgotten which lease it granted, so it assumes a full one.
        leaseGrantedUntilUs: ctx.uptimeUs > 0 ? ctx.uptimeUs + ctx.params.lease * US_PER_MS : 0,
        remainingLeaseUsByVoter: {},
        isServing: false,
        matchIndex: {},
        lastAckedSendTimeUs: {},
        pendingWrites: {},
        latestAttempts: {},
      };
      if (ctx.uptimeUs > 0 || ctx.nodeId !== first)
        return [state, showReplicaStatus(state), resetElectionTimer(ctx)];
      // The run starts in a steady state, with the first replica leading term 1.
      const leaderState = appendLogEntry(
        { ...state, role: 'leader', leader: first, isServing: true },
        createNoOpEntry(disk.term),
      );
      return [
        leaderState,
        showReplicaStatus(leaderState),
        saveToDisk(leaderState.disk),
        ...sendUnreplicatedLogEntries(leaderState, ctx.peers, ctx),
        setTimer('heartbeat', 1),
      ];
    },

    beforeMessage: (state, message, _from, ctx) =>
      'term' in message && message.term > state.disk.term ? stepDown(state, message.term, ctx) : [state],

    onMessage: {
      Replicate(state, message, from, ctx) {
        if (message.term < state.disk.term)
          return [
            state,
            send(from, {
              type: 'Stored',
              term: state.disk.term,
              ok: false,
              length: 0,
              sentAt: message.sentAt,
            } as const),
          ];
        const [follower, ...effects] = stepDown(state, message.term, ctx);
        const localLog = follower.disk.log;
        const leaseGrantedUntilUs = Math.max(
          follower.leaseGrantedUntilUs,
          ctx.uptimeUs + ctx.params.lease * US_PER_MS,
        );
        const following: PartitionReplicaState = { ...follower, leader: from, leaseGrantedUntilUs };
        if (message.prevLogIndex > 0 && localLog[message.prevLogIndex - 1]?.term !== message.prevLogTerm)
          return [
            following,
            ...effects,
            resetElectionTimer(ctx),
            saveToDisk(following.disk),
            send(from, {
              type: 'Stored',
              term: message.term,
              ok: false,
              length: Math.min(localLog.length, message.prevLogIndex - 1),
              sentAt: message.sentAt,
            } as const),
          ];
        const log = mergeLogEntries(localLog, message.prevLogIndex, message.entries);
        const length = message.prevLogIndex + message.entries.length;
        const commitIndex = Math.max(following.commitIndex, Math.min(message.commit, length));
        const next: PartitionReplicaState = {
          ...following,
          disk: log === localLog ? following.disk : { ...following.disk, log },
          commitIndex,
        };
        return [
          next,
          ...effects,
          ...(commitIndex > following.commitIndex ? [showReplicaStatus(next)] : []),
          resetElectionTimer(ctx),
          saveToDisk(next.disk),
          send(from, {
            type: 'Stored',
            term: message.term,
            ok: true,
            length,
            sentAt: message.sentAt,
          } as const),
        ];
      },
      Stored(state, message, from, ctx) {
        if (state.role !== 'leader' || message.term !== state.disk.term) return [state];
        const lastAckedSendTimeUs = {
          ...state.lastAckedSendTimeUs,
          [from]: Math.max(state.lastAckedSendTimeUs[from] ?? 0, message.sentAt),
        };
        if (!message.ok) {
          const behind = {
            ...state,
            lastAckedSendTimeUs,
            matchIndex: { ...state.matchIndex, [from]: message.length },
          };
          return [behind, ...sendUnreplicatedLogEntries(behind, [from], ctx, 'catch up')];
        }
        const next = {
          ...state,
          lastAckedSendTimeUs,
          matchIndex: { ...state.matchIndex, [from]: Math.max(state.matchIndex[from] ?? 0, message.length) },
        };
        return commitAndAcknowledgeWrites(next, rules, ctx);
      },
      Elect(state, message, from, ctx) {
        const { disk } = state;
        const lastTerm = disk.log.at(-1)?.term ?? 0;
        const granted =
          message.term === disk.term &&
          (disk.votedFor ?? from) === from &&
          (message.lastTerm > lastTerm ||
            (message.lastTerm === lastTerm && message.length >= disk.log.length));
        const next: PartitionReplicaState = granted ? { ...state, disk: { ...disk, votedFor: from } } : state;
        const leaseUs = Math.max(0, state.leaseGrantedUntilUs - ctx.uptimeUs);
        return [
          next,
          ...(granted ? [resetElectionTimer(ctx)] : []),
          saveToDisk(next.disk),
          send(
            from,
            { type: 'Elected', term: disk.term, granted, leaseUs } as const,
            granted ? 'vote' : 'no',
          ),
        ];
      },
      Elected(state, message, from, ctx) {
        if (state.role !== 'candidate' || message.term !== state.disk.term || !message.granted)
          return [state];
        const next = {
          ...state,
          remainingLeaseUsByVoter: { ...state.remainingLeaseUsByVoter, [from]: message.leaseUs },
        };
        return Object.keys(next.remainingLeaseUsByVoter).length >= 2
          ? becomeDynamoDbPartitionLeader(next, rules, ctx)
          : [next];
      },
      Request(state, message, from, ctx) {
        const latestAttempts = recordAttemptIfNew(state.latestAttempts, from, message);
        if (!latestAttempts) return [state];
        const withRequestSeen: PartitionReplicaState = { ...state, latestAttempts };
        const committedValue = getCommittedValue(state.disk.log, state.commitIndex, message.key);
        if (message.f === 'read')
          return [withRequestSeen, sendDynamoDbResponse(from, message, committedValue)];
        if (message.f === 'get' && !rules.onlyLeaderReads)
          return [withRequestSeen, sendDynamoDbResponse(from, message, committedValue)];
        if (state.role !== 'leader') {
          const leader = state.leader === ctx.nodeId ? null : state.leader;
          return [
            withRequestSeen,
            sendDynamoDbRejection(from, message, leader ? 'elsewhere' : 'unavailable', leader),
          ];
        }
        if (!state.isServing) return [withRequestSeen, sendDynamoDbRejection(from, message, 'unavailable')];
        if (message.f === 'get') {
          if (hasValidLeaderLease(state, ctx.uptimeUs, ctx.params))
            return [withRequestSeen, sendDynamoDbResponse(from, message, committedValue)];
          return [
            withRequestSeen,
            addTraceNote('rejects a strongly consistent read because its lease has expired'),
            sendDynamoDbRejection(from, message, 'unavailable'),
          ];
        }
        // This is a duplicate of a request that was logged before this replica crashed.
        if (state.disk.log.some((event) => event.op === message.serial)) return [withRequestSeen];
        const entry: PartitionLogEntry = {
          term: state.disk.term,
          op: message.serial,
          key: message.key,
          value: message.value,
        };
        const appended = appendLogEntry(withRequestSeen, entry);
        const waiting = {
          ...appended.pendingWrites,
          [appended.disk.log.length - 1]: { clientId: from, request: message },
        };
        const [next, ...effects] = commitAndAcknowledgeWrites(
          { ...appended, pendingWrites: waiting },
          rules,
          ctx,
        );
        return [
          next,
          saveToDisk(next.disk),
          ...effects,
          ...sendUnreplicatedLogEntries(next, ctx.peers, ctx, `${message.key}=${message.value}`),
        ];
      },
    },

    onTimer: {
      heartbeat: (state, ctx) =>
        state.role === 'leader'
          ? [
              state,
              ...sendUnreplicatedLogEntries(state, ctx.peers, ctx, 'again'),
              setTimer('heartbeat', ctx.params.heartbeat * US_PER_MS),
            ]
          : [state],
      electionTimeout(state, ctx) {
        if (state.role === 'leader') return [state];
        const term = state.disk.term + 1;
        const disk = { ...state.disk, term, votedFor: ctx.nodeId };
        const remainingLeaseUsByVoter = {
          [ctx.nodeId]: Math.max(0, state.leaseGrantedUntilUs - ctx.uptimeUs),
        };
        const next: PartitionReplicaState = {
          ...state,
          role: 'candidate',
          disk,
          remainingLeaseUsByVoter,
          leader: null,
        };
        return [
          next,
          showReplicaStatus(next),
          addTraceNote(`stops hearing from the leader and starts an election for term ${term}`),
          saveToDisk(disk),
          ...broadcast<ReplicationGroupMessage>(
            ctx.peers,
            { type: 'Elect', term, length: disk.log.length, lastTerm: disk.log.at(-1)?.term ?? 0 },
            `term ${term}`,
          ),
          resetElectionTimer(ctx),
        ];
      },
      startServing(state, ctx) {
        if (state.role !== 'leader' || state.isServing) return [state];
        const [next, ...effects] = commitAndAcknowledgeWrites(
          appendLogEntry(state, createNoOpEntry(state.disk.term)),
          rules,
          ctx,
        );
        return [
          next,
          saveToDisk(next.disk),
          ...effects,
          ...sendUnreplicatedLogEntries(next, ctx.peers, ctx, 'begin'),
        ];
      },
    },
  };
}
