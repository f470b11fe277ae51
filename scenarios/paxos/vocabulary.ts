import type { Vocabulary } from '@quorum/sim';
import { explainPaxosFaults } from './presentation.ts';

export const vocabulary: Vocabulary = {
  explainFaults: explainPaxosFaults,
  nodes: {
    proposer: { name: 'Proposer {number}' },
    leader: { name: 'Proposer {number}' },
    acceptor: { name: 'Acceptor {number}' },
    learner: { name: 'Learner {number}' },
    client: { name: 'Client {number}' },
  },
};
