import type { Vocabulary } from '@quorum/sim';
import { explainCapFaults } from './presentation.ts';

export const vocabulary: Vocabulary = {
  explainFaults: explainCapFaults,
  // A replica learns that it has no majority only when a request times out, so an idle one is only known to be up.
  terms: [[/(^|is now |[“(])serving\b/g, '$1up']],
  nodes: {
    quorum: {
      name: 'Replica {number}',
      bars: [
        { event: '{node} is now serving', label: 'up', tone: 'quiet' },
        { event: '{node} is now serving, x={held}', label: 'x={held}', tone: 'quiet' },
        { event: '{node} is now rejecting', label: 'refuses', tone: 'bad' },
      ],
    },
    eventual: { name: 'Replica {number}' },
    client: { name: 'Client {number}' },
  },
};
