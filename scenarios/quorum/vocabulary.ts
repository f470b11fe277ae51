import type { Vocabulary } from '@quorum/sim';
import { explainQuorumFaults } from './presentation.ts';

export const vocabulary: Vocabulary = {
  explainFaults: explainQuorumFaults,
  nodes: {
    replica: { name: 'Replica {letter}' },
    client: { name: 'Client {number}' },
    standin: { name: 'Fallback {number}' },
  },
};
