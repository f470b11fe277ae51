import type { NumericQuestionGenerator, QuestionGenerator } from '@quorum/sim';
import { US_PER_MS } from '@quorum/sim';
import { formatPercent } from '@quorum/util';
import type { PlacementParams } from '../params.ts';
import type { PlacementMetrics } from './metrics.ts';
import { CHANGE_AT_MS } from './protocol.ts';

const hotKeyQuestion: QuestionGenerator<PlacementParams, PlacementMetrics> = {
  id: 'sharding-hot-key-after-scaling',
  topic: 'storage',
  level: 3,
  preset: 'hot-key',
  generate({ params: { servers, skew, keys }, metrics }) {
    const [hottest = 0] = skew.shares(keys);
    const before = (metrics.peak_to_mean_before ?? 0) / servers;
    const after = (metrics.peak_to_mean ?? 0) / (servers + 1);
    const expected = hottest + (1 - hottest) / (servers + 1);
    if (Math.abs(after - expected) > 0.02) return undefined;
    const formatChoice = (share: number) => `About ${formatPercent(share)}`;
    return {
      until: (CHANGE_AT_MS - 1) * US_PER_MS,
      prompt: `A cache has ${servers} servers on a ring with virtual nodes. One key gets ${formatPercent(hottest)} of the requests, and the busiest server gets ${formatPercent(before)}. You add a server. What share of the requests does the busiest one get now?`,
      choices: [
        {
          text: formatChoice(expected),
          isCorrect: true,
          explanation: `It has the hot key and its share of the rest. This run measured ${formatPercent(after)}.`,
        },
        {
          text: formatChoice(1 / (servers + 1)),
          isCorrect: false,
          explanation: 'Virtual nodes even out the number of keys, not the number of requests.',
        },
        {
          text: formatChoice(hottest),
          isCorrect: false,
          explanation: 'The hot key’s owner also serves its share of the other keys.',
        },
        {
          text: formatChoice(hottest + 1 / (servers + 1)),
          isCorrect: false,
          explanation: `The other keys account for only ${formatPercent(1 - hottest)} of the requests.`,
        },
      ],
      explanation:
        'Hashing never splits a key, so more servers barely help its owner. Replicate or cache a key that is read heavily, and split one that is written heavily.',
    };
  },
};

const moduloKeysMoved: NumericQuestionGenerator<PlacementParams, PlacementMetrics> = {
  id: 'sharding-modulo-keys-moved',
  topic: 'storage',
  level: 2,
  preset: 'modulo',
  chooseSettings: (pickOne) => ({ servers: pickOne(2, 3, 4, 5, 7, 9) }),
  generate: ({ params: { servers }, metrics }) => ({
    prompt: `A cache assigns each key to server hash(key) mod ${servers}. You add a server and switch to mod ${servers + 1}. What percentage of the keys changes server?`,
    answer: (100 * servers) / (servers + 1),
    unit: '%',
    tolerance: 2,
    measured: 100 * (metrics.moved_share ?? 0),
    explanation: `A key stays only if both remainders are equal, which is true for 1 hash in ${servers + 1}.`,
  }),
};

const ringKeysMoved: NumericQuestionGenerator<PlacementParams, PlacementMetrics> = {
  id: 'sharding-ring-keys-moved',
  topic: 'storage',
  level: 2,
  preset: 'virtual-nodes',
  chooseSettings: (pickOne) => ({ servers: pickOne(2, 3, 4, 5, 7), vnodes: 1000, keys: 20_000 }),
  generate: ({ params: { servers, vnodes }, metrics }) => ({
    prompt: `A consistent hashing ring has ${servers} servers with ${vnodes} virtual nodes each. You add another one like them. What percentage of the keys changes server, on average?`,
    answer: 100 / (servers + 1),
    unit: '%',
    tolerance: 1.9,
    measured: 100 * (metrics.moved_share ?? 0),
    explanation: `The only keys that move are those that the new server takes, and it is one of ${servers + 1} equal servers.`,
  }),
};

export const placementQuestionGenerators = [hotKeyQuestion];
export const placementCalculations = [moduloKeysMoved, ringKeysMoved];
