import type { Mutant } from '@quorum/sim';
import type { params } from './params.ts';
import { createPaxosRoleProtocols } from './protocol.ts';
import { DEFAULT_PAXOS_RULES, type PaxosRules } from './rules.ts';

/** Builds Paxos with one rule broken. Each mutant is a mistake that implementers have really made. */
const mutateRules = (overrides: Partial<PaxosRules>) =>
  createPaxosRoleProtocols({ ...DEFAULT_PAXOS_RULES, ...overrides });

export const mutants: Readonly<Record<string, Mutant<typeof params>>> = {
  'forgets-promises': {
    description: 'an acceptor persists accepted values but loses its promises when it restarts',
    breaks: 'promises survive restarts',
    roles: mutateRules({
      recoverDisk: ({ acceptedVoteBySlot }) => ({
        acceptedVoteBySlot,
        promisedBallot: Math.max(0, ...Object.values(acceptedVoteBySlot).map((v) => v.ballot)),
      }),
    }),
    preset: 'acceptor-crash',
    settings: { gap: 0 },
  },
  'no-durable-state': {
    description: 'an acceptor persists nothing and loses all its state when it restarts',
    breaks: 'agreement',
    roles: mutateRules({ recoverDisk: () => ({ promisedBallot: 0, acceptedVoteBySlot: {} }) }),
    preset: 'acceptor-crash',
  },
  'responds-before-fsync': {
    description: 'an acceptor responds before its state is written to disk',
    breaks: 'promises survive restarts',
    roles: mutateRules({ persistsBeforeReplying: false }),
    preset: 'acceptor-crash',
    settings: { fsync: 'fixed:60', timeout: 400, duration: 600 },
  },
  'ignores-accepted-values': {
    description: 'a proposer ignores the values that acceptors report and proposes its own',
    breaks: 'chosen values are final',
    roles: mutateRules({ chooseValue: (_reported, own) => own }),
    preset: 'acceptor-crash',
  },
  'any-reported-value': {
    description: 'a proposer uses the first reported value instead of the one with the highest ballot',
    breaks: 'agreement',
    roles: mutateRules({ chooseValue: (reported, own) => reported[0]?.command ?? own }),
    preset: 'dueling',
    settings: { proposers: 3, backoff: 'random', latency: 'exp:15', loss: 0.15, duration: 3000 },
  },
  'duplicate-ballots': {
    description: 'ballot numbers are not unique, because every proposer counts 1, 2, 3 and so on',
    breaks: 'one value per ballot',
    roles: mutateRules({
      getNextBallot: (above) => above + 1,
      canPromise: (ballot, promised) => ballot >= promised,
    }),
    preset: 'dueling',
    settings: { gap: 5, latency: 'uniform:5:15' },
  },
  'ignores-promises': {
    description: 'an acceptor accepts a lower ballot than the one it promised',
    breaks: 'chosen values are final',
    roles: mutateRules({ canAccept: () => true }),
    preset: 'dueling',
    settings: { latency: 'uniform:5:25', backoff: 'random' },
  },
  'half-is-enough': {
    description: 'exactly half of the acceptors counts as a quorum in both phases',
    breaks: 'agreement',
    roles: mutateRules({
      getPhase1QuorumSize: (params) => Math.ceil(params.acceptors / 2),
      getPhase2QuorumSize: (params) => Math.ceil(params.acceptors / 2),
    }),
    preset: 'dueling',
    settings: { acceptors: 4, phase2: 2, phase1: 3, latency: 'exp:15' },
  },
  'no-intersection': {
    description: 'both phases use a quorum of two out of five, so the quorums may not overlap',
    breaks: 'agreement',
    roles: mutateRules({ getPhase1QuorumSize: () => 2 }),
    preset: 'dueling',
    settings: { acceptors: 5, phase1: 4, phase2: 2, latency: 'exp:15' },
  },
  'counts-across-ballots': {
    description: 'a learner counts acceptances from different ballots toward the same quorum',
    breaks: 'only chosen values are learned',
    roles: mutateRules({ canCountTogether: () => true }),
    preset: 'dueling',
    settings: { proposers: 3, acceptors: 5, backoff: 'random', latency: 'exp:15', loss: 0.2, duration: 2000 },
  },
  'merges-values': {
    description: 'a proposer merges a reported value with its own and proposes the result',
    breaks: 'validity',
    roles: mutateRules({
      chooseValue: (reported, own) => (reported[0] ? { id: `${reported[0].command.id}+${own.id}` } : own),
    }),
    preset: 'acceptor-crash',
  },
  'applies-out-of-order': {
    description: 'a slot is applied as soon as it is chosen, even if earlier slots are missing',
    breaks: 'slots applied in order',
    roles: mutateRules({ appliesInOrder: false }),
    preset: 'multi',
  },
  'leaves-gaps': {
    description: 'a new leader does not fill gaps in the log with no-ops',
    breaks: 'recovery after faults',
    roles: mutateRules({ fillsGaps: false }),
    preset: 'multi',
    settings: { duration: 2500 },
  },
  'local-reads': {
    description: 'a leader serves reads from its local state without contacting a quorum',
    breaks: 'linearizable',
    roles: mutateRules({ readsThroughLog: false }),
    preset: 'multi',
    settings: { retry: 60 },
    seed: 73,
  },
  'no-catch-up': {
    description: 'a learner never requests the values it missed',
    breaks: 'learners catch up',
    roles: mutateRules({ catchesUp: false }),
    preset: 'learner-lag',
    settings: { duration: 2500 },
  },
  'no-backoff': {
    description: 'a rejected proposer retries immediately, even when random backoff is configured',
    breaks: 'termination',
    roles: mutateRules({ chooseBackoffUs: () => 0 }),
    preset: 'dueling',
    settings: { backoff: 'random', duration: 2500 },
  },
};
