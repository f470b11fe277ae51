import type { CorrectnessProperty, Exemption, PureMonitorReducer } from '@quorum/sim';
import { createHistoryConsistencyMonitor } from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { paxosLivenessProperties } from './liveness.ts';
import { getPhase2QuorumSize, hasIntersectingQuorums, type PaxosParams } from './params.ts';
import type { PaxosStates } from './protocol.ts';
import { PAXOS_NO_OP_COMMAND } from './state.ts';
import {
  EMPTY_PAXOS_VOTE_HISTORY,
  findChosenBallot,
  listSlotsWithChangedVotes,
  type PaxosBallotRecord,
  type PaxosVoteHistory,
  updatePaxosVoteHistory,
} from './vote-history.ts';

/**
 * The safety properties are folds over node states, so that simulation and the explorer check them the same
 * way.
 */

const disjointQuorums: Exemption<PaxosParams> = {
  applies: (params) => !hasIntersectingQuorums(params),
  reason:
    'If a phase 1 quorum can miss a phase 2 quorum, a proposer can overlook a value that was already chosen.',
};

/** Builds a fold that runs `check` on each slot affected by a state change. */
const checkChangedSlots =
  (
    check: (
      slot: number,
      history: PaxosVoteHistory,
      before: PaxosVoteHistory,
      params: PaxosParams,
    ) => string | undefined,
  ) =>
  (params: PaxosParams): PureMonitorReducer<PaxosVoteHistory, PaxosStates> => ({
    start: EMPTY_PAXOS_VOTE_HISTORY,
    changed(previous, change) {
      const history = updatePaxosVoteHistory(previous, change);
      if (history === previous) return previous;
      for (const slot of listSlotsWithChangedVotes(previous, history)) {
        const violation = check(slot, history, previous, params);
        if (violation !== undefined) return violation;
      }
      return history;
    },
  });

const formatSlotSuffix = (slot: number, params: PaxosParams) => (params.multi ? ` in slot ${slot}` : '');
const formatBallot = (ballot: PaxosBallotRecord) =>
  `${ballot.commandId} (ballot ${ballot.ballot}, accepted by ${ballot.acceptedBy.join(' and ')})`;

const agreement: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'always',
  description:
    'Only one value is ever chosen. A value is chosen when a phase 2 quorum accepts it in the same ballot (Lamport 2001, §2.1).',
  fold: checkChangedSlots((slot, history, _before, params) => {
    const [first, ...later] = (history.votes[slot] ?? []).filter(
      (b) => b.acceptedBy.length >= getPhase2QuorumSize(params),
    );
    if (!first) return undefined;
    const other = later.find((b) => b.commandId !== first.commandId);
    return (
      other &&
      `two values are chosen${formatSlotSuffix(slot, params)}: ${formatBallot(first)} and ${formatBallot(other)}`
    );
  }),
  exemptions: [disjointQuorums],
};

const staysChosen: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'always',
  description:
    'Once a value is chosen, every proposal with a higher ballot has the same value (Lamport 2001, §2.2, P2b).',
  fold: checkChangedSlots((slot, history, _before, params) => {
    const first = findChosenBallot(history, slot, getPhase2QuorumSize(params));
    const other =
      first &&
      history.votes[slot]?.find(
        (b) => b.isProposed && b.ballot > first.ballot && b.commandId !== first.commandId,
      );
    return (
      other &&
      `${formatBallot(first)} was chosen${formatSlotSuffix(slot, params)}, but ballot ${other.ballot} proposes ${other.commandId}`
    );
  }),
  exemptions: [disjointQuorums],
};

const oneValuePerBallot: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'always',
  description: 'Each ballot belongs to one proposer and has one value (Lamport 2001, §2.4).',
  fold: checkChangedSlots((slot, history, _before, params) => {
    const ballots = history.votes[slot] ?? [];
    const duplicate = ballots.find((b, i) => b.ballot === ballots[i + 1]?.ballot);
    const other = duplicate && ballots.find((b) => b.ballot === duplicate.ballot && b !== duplicate);
    return (
      other &&
      `ballot ${other.ballot} proposes both ${duplicate.commandId} and ${other.commandId}${formatSlotSuffix(slot, params)}`
    );
  }),
};

const durablePromises: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'always',
  description:
    'Once an acceptor has sent a promise or an acceptance, it never loses it, even after a restart (Lamport 2001, §2.5).',
  fold: () => ({
    start: EMPTY_PAXOS_VOTE_HISTORY,
    changed(history: PaxosVoteHistory, change) {
      const { role, node, before, after } = change;
      if (role === 'acceptor' && after) {
        const { disk } = after;
        if (before && before.disk.promisedBallot > disk.promisedBallot)
          return `${node} promised ballot ${before.disk.promisedBallot} but reverted to ballot ${disk.promisedBallot}`;
        const acknowledged = before ? undefined : history.acknowledgmentsByAcceptor[node];
        if (acknowledged && acknowledged.highestPromisedBallot > disk.promisedBallot)
          return `${node} promised ballot ${acknowledged.highestPromisedBallot} but recovered ${disk.promisedBallot ? `only ballot ${disk.promisedBallot}` : 'no promise'} after a restart`;
        for (const [slot, ballot] of Object.entries(acknowledged?.highestAcceptedBallotBySlot ?? {}))
          if ((disk.acceptedVoteBySlot[Number(slot)]?.ballot ?? 0) < ballot)
            return `${node} reported accepting a value in ballot ${ballot} but lost it in a restart`;
      }
      return updatePaxosVoteHistory(history, change);
    },
  }),
};

interface ProposedCommandIds {
  readonly ids: readonly string[];
}

const validity: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'always',
  description:
    'Acceptors only accept values that were proposed, or no-ops in Multi-Paxos (Lamport 2001, §2.1).',
  fold: () => ({
    start: { ids: [PAXOS_NO_OP_COMMAND.id] } as ProposedCommandIds,
    changed(proposed: ProposedCommandIds, { role, node, before, after }) {
      const add = (id: string) => (proposed.ids.includes(id) ? proposed : { ids: [...proposed.ids, id] });
      if (role === 'proposer' && after) return add(after.ownCommand.id);
      if (role === 'client' && after?.pending) return add(`${node}.${after.pending.op}`);
      if (role !== 'acceptor' || !after || !before) return proposed;
      if (before.disk.acceptedVoteBySlot === after.disk.acceptedVoteBySlot) return proposed;
      const unproposed = Object.values(after.disk.acceptedVoteBySlot).find(
        (v) => !proposed.ids.includes(v.command.id),
      );
      return unproposed ? `${node} accepts ${unproposed.command.id}, which was never proposed` : proposed;
    },
  }),
};

const learnedMeansChosen: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'always',
  description: 'A node treats a value as chosen only if a phase 2 quorum has accepted it in the same ballot.',
  fold: (params) => ({
    start: EMPTY_PAXOS_VOTE_HISTORY,
    changed(previous: PaxosVoteHistory, change) {
      const { role, node, before, after } = change;
      const history = updatePaxosVoteHistory(previous, change);
      const checkChosen = (slot: number, id: string) => {
        const acceptanceCounts =
          history.votes[slot]?.filter((b) => b.commandId === id).map((b) => b.acceptedBy.length) ?? [];
        return Math.max(0, ...acceptanceCounts) >= getPhase2QuorumSize(params)
          ? undefined
          : `${node} treats ${id} as chosen${formatSlotSuffix(slot, params)}, but it was never accepted by ${getPhase2QuorumSize(params)} acceptors in the same ballot`;
      };
      if (role === 'proposer' && after?.phase === 'done' && before?.phase !== 'done')
        return (
          checkChosen(1, requireDefined(after.command, 'the command of a finished proposer').id) ?? history
        );
      if (role !== 'learner' && role !== 'leader') return history;
      const [log, previousLog] = [after?.replica.log, before?.replica.log];
      if (log && log !== previousLog)
        for (const [slot, command] of Object.entries(log)) {
          const violation = previousLog?.[Number(slot)] ? undefined : checkChosen(Number(slot), command.id);
          if (violation !== undefined) return violation;
        }
      return history;
    },
  }),
};

/** The command id in each slot, according to the first replica that applied it. */
type Applied = readonly string[];

const appliedInOrder: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'always',
  description:
    'Slots may be chosen in any order, but every replica applies the same commands in slot order (Lamport 2001, §3).',
  fold: () => ({
    start: [] as Applied,
    changed(appliedIds: Applied, { role, node, before, after }) {
      if (role !== 'learner' && role !== 'leader') return appliedIds;
      const [applied, previouslyApplied] = [
        after?.replica.appliedDecisions,
        before?.replica.appliedDecisions,
      ];
      if (!applied || applied === previouslyApplied) return appliedIds;
      let next = appliedIds;
      for (let i = previouslyApplied?.length ?? 0; i < applied.length; i++) {
        const { slot, command } = getElementOrThrow(applied, i);
        if (slot !== i + 1) return `${node} applies slot ${slot} before slot ${i + 1}`;
        if (next[i] === undefined) next = [...next, command.id];
        else if (next[i] !== command.id)
          return `${node} applies ${command.id} in slot ${slot}, but another replica applied ${next[i]} in that slot`;
      }
      return next;
    },
  }),
  exemptions: [disjointQuorums],
  isChecked: (params) => params.multi,
};

const linearizable: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'always',
  description:
    'Every operation appears to take effect atomically at some point between its request and its response (Herlihy & Wing 1990).',
  isChecked: (params) => params.multi && params.clients > 0,
  exemptions: [disjointQuorums],
  monitor: () => createHistoryConsistencyMonitor('map', 'linearizable'),
};

const valueAdopted: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'sometimes',
  description: 'A proposer has to adopt another proposer’s value.',
  fold: () => ({
    start: 0,
    changed: (unchanged: number, { role, node, before, after }) =>
      role === 'proposer' &&
      after?.command &&
      after.command.id !== after.ownCommand.id &&
      before?.command !== after.command
        ? `${node} proposes ${after.command.id} instead of ${after.ownCommand.id}`
        : unchanged,
  }),
};

const ballotRefused: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'sometimes',
  description: 'A ballot is preempted by a higher one.',
  fold: () => ({
    start: 0,
    changed: (unchanged: number, { role, node, before, after }) =>
      role === 'proposer' && after && before && after.abandonedBallotCount > before.abandonedBallotCount
        ? `${node} abandons ballot ${before.ballot}`
        : unchanged,
  }),
};

const chosenOutOfOrder: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'sometimes',
  description: 'A slot is chosen before an earlier slot.',
  fold: (params) => ({
    start: EMPTY_PAXOS_VOTE_HISTORY,
    changed(before: PaxosVoteHistory, change) {
      const history = updatePaxosVoteHistory(before, change);
      for (const slot of listSlotsWithChangedVotes(before, history))
        if (
          slot > 1 &&
          findChosenBallot(history, slot, getPhase2QuorumSize(params)) &&
          !findChosenBallot(before, slot, getPhase2QuorumSize(params))
        )
          for (let earlier = slot - 1; earlier > 0; earlier--)
            if (!findChosenBallot(history, earlier, getPhase2QuorumSize(params)))
              return `slot ${slot} is chosen before slot ${earlier}`;
      return history;
    },
  }),
};

const gapFilled: CorrectnessProperty<PaxosParams, PaxosStates> = {
  kind: 'sometimes',
  description: 'A new leader fills a gap in the log with a no-op.',
  fold: () => ({
    start: 0,
    changed: (unchanged: number, { role, node, before, after }) =>
      role === 'leader' &&
      after?.role === 'leading' &&
      before?.role !== 'leading' &&
      Object.values(after.inFlight).some((p) => p.command.id === PAXOS_NO_OP_COMMAND.id)
        ? `${node} fills a gap`
        : unchanged,
  }),
};

export const properties: Readonly<Record<string, CorrectnessProperty<PaxosParams, PaxosStates>>> = {
  agreement: { ...agreement, testedBy: ['slots_chosen'] },
  'chosen values are final': { ...staysChosen, testedBy: ['slots_chosen'] },
  'one value per ballot': { ...oneValuePerBallot, testedBy: ['sent_accept'] },
  'promises survive restarts': durablePromises,
  validity: { ...validity, testedBy: ['sent_accept'] },
  'only chosen values are learned': { ...learnedMeansChosen, testedBy: ['slots_chosen'] },
  'slots applied in order': { ...appliedInOrder, testedBy: ['slots_chosen'] },
  linearizable,
  ...paxosLivenessProperties,
  'value adoption': { ...valueAdopted, isChecked: (params) => !params.multi },
  'ballot preemption': { ...ballotRefused, isChecked: (params) => !params.multi },
  'slots chosen out of order': { ...chosenOutOfOrder, isChecked: (params) => params.multi },
  'gap filled with a no-op': { ...gapFilled, isChecked: (params) => params.multi },
};
