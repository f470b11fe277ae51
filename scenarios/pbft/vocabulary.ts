import type { Vocabulary } from '@quorum/sim';
import { explainPbftFaults } from './presentation.ts';

export const vocabulary: Vocabulary = {
  explainFaults: explainPbftFaults,
  nodes: {
    // The replicas are named for the roles that they start in.
    r0: { name: 'Primary' },
    replica: { name: 'Backup {number}' },
    client: { name: 'Client {number}' },
  },
};
