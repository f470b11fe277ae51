import type { QuestionGenerator } from '@quorum/sim';
import { formatUsAsSeconds } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { KinesisLoadMetrics } from './metrics.ts';
import type { KinesisLoadParams } from './params.ts';

/** Asks how splitting a hot shard changes the throughput of its hot key. */
const hotShardSplitQuestion: QuestionGenerator<KinesisLoadParams, KinesisLoadMetrics> = {
  id: 'kinesis-split-of-a-hot-key',
  topic: 'aws',
  level: 4,
  preset: 'hot-shard',
  generate(run) {
    const [split] = findEvents(run, 'split');
    const { hot_key_before: before, hot_key_after: after } = run.metrics;
    if (!split || before === undefined || after === undefined) return undefined;
    const { parent } = split;
    const share = Math.round((run.params.skew.shares(run.params.keys)[0] ?? 0) * 100);
    return {
      until: split.at,
      prompt: `A stream with ${run.params.shards} shards receives about ${Math.round(run.params.arrivals.rate)} records per second, and ${share}% of them have the same partition key. ${parent} is throttling and accepts about ${Math.round(before)} records per second for that key. At ${formatUsAsSeconds(split.at)}, you split ${parent} in half. What is the hot key’s throughput after the split?`,
      choices: [
        {
          text: `About the same, ${Math.round(after / 10) * 10} per second`,
          isCorrect: true,
          explanation:
            'The key hashes to just one of the two child shards, which has the same limits as any other shard.',
        },
        {
          text: 'About double, with half on each child shard',
          isCorrect: false,
          explanation:
            'A split divides a range of hash keys, and a single partition key hashes to one point in that range.',
        },
        {
          text: `Up to the stream’s new limit, ${(run.params.shards + 1) * run.params.recordsPerSecond} per second`,
          isCorrect: false,
          explanation: 'The limit applies to each shard, not to the stream as a whole.',
        },
      ],
      explanation:
        'Resharding cannot fix a hot key. Add a suffix to spread it across shards (which gives up ordering across suffixes), aggregate records in the producer, or move it to its own stream.',
    };
  },
};

export const kinesisLoadQuestionGenerators: readonly QuestionGenerator<
  KinesisLoadParams,
  KinesisLoadMetrics
>[] = [hotShardSplitQuestion];
