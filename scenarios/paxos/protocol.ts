import type { StatesByRole } from '@quorum/sim';
import { createRetryingClient, GET_AND_PUT, getFirstNodeIdWithRole } from '@quorum/sim';
import { createPaxosAcceptor } from './acceptor.ts';
import { createMultiPaxosLeader } from './leader.ts';
import { createPaxosLearner } from './learner.ts';
import type { PaxosParams } from './params.ts';
import { createPaxosProposer } from './proposer.ts';
import { DEFAULT_PAXOS_RULES, type PaxosRules } from './rules.ts';

/**
 * Creates the Paxos roles, following Lamport, "Paxos Made Simple" (2001): §2 for a single value and §3 for a
 * log (Multi-Paxos). Quorum sizes follow Howard, Malkhi & Spiegelman, "Flexible Paxos" (2016). Of k
 * proposers, the i-th uses ballots i, i + k, i + 2k and so on.
 *
 *   Prepare    proposer → acceptors  Asks them to reject lower ballots from a slot on.       phase 1a
 *   Promise    acceptor → proposer   Agrees, and reports what it has accepted so far.        phase 1b
 *   Accept     proposer → acceptors  Proposes a value for a slot under a ballot.             phase 2a
 *   Accepted   acceptor → proposer   Accepts it. In basic Paxos, learners get a copy.        phase 2b
 *   Refused    acceptor → proposer   Reports that a higher ballot was promised.              §2.2
 *   Chosen     leader → learners     Announces chosen values.                                §2.3
 *   Missing    learner → any         Asks acceptors or the leader for missed values.         §2.3
 *   Heartbeat  leader → learners     Asserts leadership and reports the highest chosen slot. §3
 *
 * In Multi-Paxos, standby proposers are learners too, and clients use Request, Answer and Refusal.
 *
 * @param rules The safety rules. A mutant replaces one of them; see `rules.ts`.
 * @example
 * const { proposer, acceptor, learner } = createPaxosRoleProtocols();
 */
export const createPaxosRoleProtocols = (rules: PaxosRules = DEFAULT_PAXOS_RULES) => ({
  proposer: createPaxosProposer(rules),
  leader: createMultiPaxosLeader(rules),
  acceptor: createPaxosAcceptor(rules),
  learner: createPaxosLearner(rules),
});

const paxosClientProtocol = createRetryingClient<PaxosParams>({
  servers: (ctx) => ctx.nodesWithRole('leader'),
  initialServer: (ctx) => getFirstNodeIdWithRole(ctx, 'leader'),
  thinkTime: (params) => params.think,
  retryMs: (params) => params.retry,
  timeoutMs: (params) => params.clientTimeout,
  userOperations: GET_AND_PUT,
  nextOperation: (ctx, _n, op) =>
    ctx.random() < ctx.params.writes
      ? { f: 'put', key: 'x', value: op }
      : { f: 'get', key: 'x', value: null },
});

export const paxosRoles = { ...createPaxosRoleProtocols(), client: paxosClientProtocol };

export type PaxosStates = StatesByRole<typeof paxosRoles>;
