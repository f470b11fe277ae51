import type { StoryBar, Vocabulary } from '@quorum/sim';
import { explainRaftFaults } from './presentation.ts';

const LOG_BARS: readonly StoryBar[] = [
  { event: '{node} is now leader', label: 'leader', tone: 'secondary' },
  { event: '{node} is now follower', label: 'follower', tone: 'faded' },
  { event: '{node} sends AppendEntries (x={value})', label: 'x={value} in log', tone: 'strong' },
  { event: '{node} receives AppendEntries (x={value})', label: 'x={value} in log', tone: 'strong' },
];

export const vocabulary: Vocabulary = {
  explainFaults: explainRaftFaults,
  nodes: {
    client: { name: 'Client {number}' },
  },
  // The followers' states never change in this preset, so its lanes show their logs.
  listLanes: ({ runConfig, actors }) =>
    runConfig.preset === 'log-replication'
      ? actors.map(({ id, role }) => ({ node: id, bars: role === 'client' ? undefined : LOG_BARS }))
      : undefined,
  terms: [[/\bT(\d+)\b/g, 'term $1']],
};
