import type { NumericQuestionGenerator } from '../../src/sim/scenario.ts';
import { getEventsOfKind } from '../../src/sim/trace-queries.ts';
import type { RaftParams } from './params.ts';

const votesNeeded: NumericQuestionGenerator<RaftParams> = {
  id: 'raft-votes-needed',
  topic: 'consensus',
  level: 1,
  preset: 'election',
  chooseSettings: (pick) => ({ nodes: pick(3, 4, 5, 6, 7, 8, 9), clients: 0, duration: 400 }),
  generate(run) {
    const states = getEventsOfKind(run, 'state');
    const [candidate, rival] = states.filter((e) => e.state === 'candidate');
    const elected = states.find((e) => e.state === 'leader');
    // With no competing candidate, every response is a granted vote.
    if (!candidate || rival || !elected) return undefined;
    const responseIds = new Set(
      getEventsOfKind(run, 'send')
        .filter((e) => e.type === 'RequestVoteResponse')
        .map((e) => e.id),
    );
    const { nodes } = run.params;
    return {
      prompt: `${candidate.node} starts an election in a Raft cluster of ${nodes} servers. How many votes does it need to become leader, including its own?`,
      answer: Math.floor(nodes / 2) + 1,
      measured:
        1 + getEventsOfKind(run, 'deliver').filter((e) => responseIds.has(e.id) && e.at <= elected.at).length,
      explanation: `It needs a majority of all ${nodes} servers. Any two majorities overlap, and a server votes only once per term, so each term has at most one leader.`,
    };
  },
};

export const calculations = [votesNeeded];
