import type { NumericQuestionGenerator, QuestionGenerator } from '@quorum/sim';
import { getFaultEvents } from '@quorum/sim';
import type { ReplicationMetrics } from './metrics.ts';
import type { ReplicationParams } from './params.ts';
import { findEvents, formatRecords } from './protocol.ts';

const unreplicatedRecords: QuestionGenerator<ReplicationParams, ReplicationMetrics> = {
  id: 'kafka-unreplicated-records',
  topic: 'patterns',
  level: 3,
  preset: 'acks-1',
  generate(run) {
    const [cut] = getFaultEvents(run, 'cut');
    const [crash] = getFaultEvents(run, 'crash');
    const [election] = findEvents(run, 'elect');
    if (!cut || !crash || !election) return undefined;
    const records = findEvents(run, 'acknowledge')
      .filter(({ at }) => at > cut.at && at < crash.at)
      .map(({ record }) => record);
    if (records.length === 0 || records.length !== run.metrics.records_lost) return undefined;
    return {
      until: crash.at + 1,
      prompt: `A Kafka producer uses acks=1. b1 acknowledges ${formatRecords(records)} while its followers receive nothing, and then it crashes. ${election.leader} will take over, and b1 will restart later with its disk intact. What happens to those records?`,
      choices: [
        {
          text: 'b1 deletes them when it rejoins',
          isCorrect: true,
          explanation: 'The new leader’s log is authoritative, so b1 truncates whatever that log lacks.',
        },
        {
          text: `${election.leader} fetches them once b1 is back`,
          isCorrect: false,
          explanation: 'Records only flow from the leader to its followers, and b1 returns as a follower.',
        },
        {
          text: 'The producer sends them again',
          isCorrect: false,
          explanation: 'It has its acknowledgments, so it has no reason to retry.',
        },
        {
          text: 'They stay readable on b1 only',
          isCorrect: false,
          explanation: 'They were never below the high watermark, so no consumer could ever read them.',
        },
      ],
      explanation:
        'With acks=1, an acknowledgment only means that the leader has the record. A follower can be in the ISR without having it, so even a clean election can lose it.',
    };
  },
};

const stalledFollower: QuestionGenerator<ReplicationParams> = {
  id: 'kafka-stalled-follower',
  topic: 'patterns',
  level: 4,
  preset: 'slow-follower',
  generate(run) {
    const [cut] = getFaultEvents(run, 'cut');
    const [shrink] = findEvents(run, 'shrink isr');
    const ack = findEvents(run, 'acknowledge').find(({ at }) => cut && at > cut.at + 60_000);
    const [heal] = getFaultEvents(run, 'heal');
    if (!cut || !shrink || !ack || !heal || ack.at < shrink.at || ack.at > heal.at) return undefined;
    return {
      until: cut.at + 1,
      prompt: `A Kafka partition has three in-sync replicas, acks=all and min.insync.replicas=2. b3 can no longer reach the leader, b1, but b2 is healthy. When does b1 acknowledge r${ack.record}?`,
      choices: [
        {
          text: 'Once the controller has shrunk the ISR',
          isCorrect: true,
          explanation:
            'acks=all waits for every member of the ISR, and b3 is one until the lag timeout removes it.',
        },
        {
          text: 'As soon as b2 has fetched the record',
          isCorrect: false,
          explanation:
            'min.insync.replicas is a floor on the size of the ISR, not the number of replicas to wait for.',
        },
        {
          text: 'Once b3 has reconnected and caught up',
          isCorrect: false,
          explanation: 'acks=all means all in-sync replicas, and b3 doesn’t stay in that set.',
        },
        {
          text: 'Right after it flushes the record to disk',
          isCorrect: false,
          explanation: 'Kafka relies on replication for durability and doesn’t flush each write by default.',
        },
      ],
      explanation:
        'Unlike a majority quorum, the ISR can’t skip its slowest member. One stalled follower blocks acks=all writes until it has lagged for replica.lag.time.max.ms.',
    };
  },
};

const recordsAtRisk: NumericQuestionGenerator<ReplicationParams, ReplicationMetrics> = {
  id: 'kafka-records-at-risk',
  topic: 'patterns',
  level: 3,
  preset: 'acks-1',
  chooseSettings: (pick) => ({ interval: pick(25, 30, 34, 40, 50), records: 20 }),
  generate(run) {
    const [cut] = getFaultEvents(run, 'cut');
    const [crash] = getFaultEvents(run, 'crash');
    if (!cut || !crash) return undefined;
    const stallMs = (crash.at - cut.at) / 1000;
    const { interval } = run.params;
    return {
      prompt: `A Kafka producer with acks=1 sends a record every ${interval} ms. Replication stalls for ${stallMs} ms, and then the leader crashes and an in-sync follower takes over. About how many acknowledged records are lost?`,
      answer: Math.round(stallMs / interval),
      measured: run.metrics.records_lost,
      unit: 'records',
      tolerance: 1,
      explanation: `Everything that the leader acknowledged during the stall is lost: ${stallMs} ms ÷ ${interval} ms per record. With acks=all, those records would have been retried instead.`,
    };
  },
};

export const replicationQuestionGenerators = [unreplicatedRecords, stalledFollower];
export const replicationCalculations = [recordsAtRisk];
