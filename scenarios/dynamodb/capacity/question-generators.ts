import type { QuestionGenerator, SimulationRun } from '@quorum/sim';
import { computeMean } from '@quorum/sim';
import { formatPercent, formatThousands, formatUsAsSeconds } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { TableCapacityParams } from './params.ts';
import type { TableCapacityMetrics } from './properties.ts';
import { getInitialPartitionCount } from './table-model.ts';

/** Returns the mean of the samples in a series after `from` and up to `to` (µs). */
function averageSeries(
  run: SimulationRun<TableCapacityParams>,
  series: string,
  from: number,
  to: number,
): number {
  const values = run.events.flatMap((event) =>
    event.kind === 'sample' && event.series === series && event.at > from && event.at <= to
      ? [event.value]
      : [],
  );
  return computeMean(values);
}

/** Asks whether splitting a partition helps a single hot key. */
const hotKeyQuestion: QuestionGenerator<TableCapacityParams> = {
  id: 'dynamodb-hot-key-split',
  topic: 'aws',
  level: 3,
  preset: 'hot-partition',
  generate(run) {
    const params = run.params;
    const [split] = findEvents(run, 'isolate');
    if (!split) return undefined;
    const { from, to } = split;
    const hotKeyThrottledBefore = averageSeries(run, 'refused hot', 0, split.at);
    const hotKeyThrottledAfter = averageSeries(run, 'refused hot', split.at, run.durationUs);
    const otherKeysThrottled = averageSeries(run, 'refused others', split.at, run.durationUs);
    if (hotKeyThrottledAfter < 50 || otherKeysThrottled > 20) return undefined;
    const served = averageSeries(run, 'write served', 0, split.at);
    return {
      until: split.at,
      prompt: `Partition ${from} is throttling ${formatThousands(hotKeyThrottledBefore)} WCU of writes to key 1, along with writes to other keys on the same partition. The table is using ${formatThousands(served)} of its ${formatThousands(params.writeCapacity)} WCU. At ${formatUsAsSeconds(split.at, 0)}, DynamoDB splits the partition and isolates key 1 on ${to}. What happens to writes to key 1?`,
      choices: [
        {
          text: `They are still throttled above ${formatThousands(params.partitionWrites)} WCU, even on ${to}`,
          isCorrect: true,
          explanation: `After the split, ${formatThousands(hotKeyThrottledAfter)} WCU of writes to key 1 are still throttled, compared with ${formatThousands(otherKeysThrottled)} for all other keys.`,
        },
        {
          text: 'They all succeed, thanks to adaptive capacity',
          isCorrect: false,
          explanation:
            'Adaptive capacity can raise a partition’s throughput only as far as the partition limit.',
        },
        {
          text: `They are still throttled until ${to} is split once or twice more`,
          isCorrect: false,
          explanation: 'A single item lives in one partition, so it cannot be split any further.',
        },
        {
          text: 'They all succeed once you provision more WCU',
          isCorrect: false,
          explanation: 'The partition limit does not depend on the table’s provisioned capacity.',
        },
      ],
      explanation:
        'Isolating a hot key helps the keys that shared its partition, but the hot key is still limited to one partition’s throughput. Use write sharding to spread it across suffixes, or write it less often.',
    };
  },
};

/** Asks how long the burst capacity lasts. */
const burstDurationQuestion: QuestionGenerator<TableCapacityParams> = {
  id: 'dynamodb-burst-length',
  topic: 'aws',
  level: 2,
  preset: 'burst-then-throttle',
  generate(run) {
    const params = run.params;
    const [burstStart] = findEvents(run, 'burst');
    const [burstEnd] = findEvents(run, 'exhaust burst');
    if (!burstStart || !burstEnd) return undefined;
    const actualSeconds = burstEnd.seconds;
    const from = burstEnd.at - actualSeconds * 1e6;
    const requestedUnits = Math.round(averageSeries(run, 'write asked', from, burstEnd.at) / 10) * 10;
    const burstUnits = params.burstSeconds * params.writeCapacity;
    const expectedSeconds = burstUnits / (requestedUnits - params.writeCapacity);
    if (Math.abs(expectedSeconds - actualSeconds) > 0.1 * actualSeconds) return undefined;
    const roundToFive = (n: number) => Math.round(n / 5) * 5;
    return {
      until: burstStart.at,
      prompt: `A table has ${params.writeCapacity} provisioned WCU and ${params.burstSeconds} s of burst capacity. At ${formatUsAsSeconds(from, 0)}, traffic rises to about ${requestedUnits} WCU and stays there. How long is it until writes are throttled?`,
      choices: [
        {
          text: `About ${roundToFive(expectedSeconds)} s`,
          isCorrect: true,
          explanation: `The ${formatThousands(burstUnits)} burst units drain at ${requestedUnits} − ${params.writeCapacity} per second. In this run, they lasted ${actualSeconds} s.`,
        },
        {
          text: `About ${roundToFive(burstUnits / requestedUnits)} s`,
          isCorrect: false,
          explanation: `This ignores the ${params.writeCapacity} provisioned units that the table still gets every second.`,
        },
        {
          text: `${params.burstSeconds} s`,
          isCorrect: false,
          explanation:
            'That is how long the burst capacity took to accumulate. How fast it drains depends on the traffic.',
        },
        {
          text: 'About 1 s',
          isCorrect: false,
          explanation: 'DynamoDB retains up to 300 seconds of unused capacity on a best-effort basis.',
        },
      ],
      explanation:
        'Burst capacity is a token bucket, so it lasts tokens ÷ (request rate − refill rate). It can hide a spike for a few minutes. If a table is fine for two minutes and then starts throttling, it has probably exhausted its burst capacity.',
    };
  },
};

/** Asks why a table with spare capacity throttles writes. */
const indexBackPressureQuestion: QuestionGenerator<TableCapacityParams, TableCapacityMetrics> = {
  id: 'dynamodb-who-is-short',
  topic: 'aws',
  level: 4,
  preset: 'gsi-backpressure',
  generate(run) {
    const params = run.params;
    const [firstThrottle] = findEvents(run, 'throttle');
    const throttledShare = run.metrics.throttled_share ?? 0;
    if (!firstThrottle || (run.metrics.throttled_index ?? 0) === 0) return undefined;
    const requestedUnits = averageSeries(run, 'write asked', 0, firstThrottle.at);
    return {
      until: firstThrottle.at - 1,
      prompt: `A table with ${formatThousands(params.writeCapacity)} provisioned WCU and ${getInitialPartitionCount(params)} partitions receives about ${formatThousands(requestedUnits)} WCU of writes. It has one global secondary index (GSI) with ${formatThousands(params.indexCapacity)} WCU. Writes to the table succeed at first but are throttled starting at ${formatUsAsSeconds(firstThrottle.at, 0)}. Why?`,
      choices: [
        {
          text: 'The GSI has exhausted its burst capacity',
          isCorrect: true,
          explanation: `The exception names the index. In this run, ${formatPercent(throttledShare)} of writes are throttled even though table utilization is only ${formatPercent(requestedUnits / params.writeCapacity)}.`,
        },
        {
          text: 'A table partition has reached its throughput limit',
          isCorrect: false,
          explanation: `Spread across ${getInitialPartitionCount(params)} partitions, ${formatThousands(requestedUnits)} WCU is far below the limit of 1,000 per partition.`,
        },
        {
          text: 'The table has exhausted its burst capacity',
          isCorrect: false,
          explanation:
            'Traffic is below the table’s provisioned capacity, so the table never uses its burst capacity.',
        },
        {
          text: 'The table is the bottleneck, since a GSI can only lag',
          isCorrect: false,
          explanation: 'A GSI can fall only so far behind before backpressure throttles writes to the table.',
        },
      ],
      explanation:
        'Give a GSI at least as much write capacity as its table, and choose an index key that spreads writes evenly. The throttling reason (IndexWriteProvisionedThroughputExceeded) and the ARN in the exception identify the index.',
    };
  },
};

export const capacityQuestionGenerators: readonly QuestionGenerator<
  TableCapacityParams,
  TableCapacityMetrics
>[] = [hotKeyQuestion, burstDurationQuestion, indexBackPressureQuestion];
