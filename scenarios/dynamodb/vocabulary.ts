import type { StoryBar, Vocabulary } from '@quorum/sim';

const PARTITION_BARS: readonly StoryBar[] = [
  { event: '{node} is now serving', label: 'under the limit', tone: 'good' },
  { event: '{node} is now throttling', label: 'throttled', tone: 'bad' },
  { event: '{node} is now unused', tone: 'quiet' },
];

export const vocabulary: Vocabulary = {
  nodes: {
    partition: { name: 'Partition {number}', bars: PARTITION_BARS },
    pRest: { name: 'Busiest other', bars: PARTITION_BARS },
    iRest: { name: 'Busiest other in index' },
    replica: { name: 'Replica {letter}' },
    coordinator: { name: 'Coordinator {number}' },
    'replica app': { name: 'App {number}' },
    'index app': { name: 'App {number}' },
    'transaction app': { name: 'App {number}' },
    'region app': { name: 'App {number}' },
  },
  namesByPreset: {
    // The replicas are named for the roles that they start in.
    'eventual-vs-strong-read': {
      az1: 'Leader',
      az2: 'Other follower',
      az3: 'Follower',
      app1: 'Writer',
      app2: 'Reader A',
      app3: 'Reader B',
    },
  },
  terms: [
    [/\bp(\d+)\b/g, 'Partition $1'],
    [/\b(?:transaction )?T(\d+)\b/g, 'transaction $1'],
    [/\b(?:order )?o(\d+)\b/g, 'order $1'],
    [/\bvirginia\b/g, 'Virginia'],
    [/\bohio\b/g, 'Ohio'],
    [/\boregon\b/g, 'Oregon'],
    [/KeyRangeThroughputExceeded/g, 'a partition is at its limit'],
  ],
};
