import type { Vocabulary } from '@quorum/sim';

export const vocabulary: Vocabulary = {
  nodes: {
    participant: { name: 'Database {number}' },
    application: { name: 'Client {number}' },
    reader: { name: 'Reader {number}' },
  },
  terms: [
    [/\b(?:transfer |transaction |Transactions )?a(\d+)\b/g, 'transfer $1'],
    [/\bb(\d+)\b/g, 'Client 2’s transfer $1'],
  ],
};
