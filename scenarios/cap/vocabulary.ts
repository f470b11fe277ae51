import type { Vocabulary } from '@quorum/sim';
import { explainCapFaults } from './presentation.ts';

export const vocabulary: Vocabulary = {
  explainFaults: explainCapFaults,
  nodes: {
    quorum: {
      name: 'Replica {number}',
      bars: [
        { event: '{node} is now serving', label: 'serves', tone: 'good' },
        { event: '{node} is now serving, x={held}', label: 'x={held}', tone: 'good' },
        { event: '{node} is now rejecting', label: 'refuses', tone: 'bad' },
      ],
    },
    eventual: { name: 'Replica {number}' },
    client: { name: 'Client {number}' },
  },
};
