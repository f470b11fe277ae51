import type { QuestionGenerator, SimulationRun } from '@quorum/sim';
import { getCompletedOperations, getFaultEvents } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents, matchEvent } from './event-data.ts';
import type { CapParams } from './params.ts';

/** Asks what a client on the minority side of a partitioned CP register is told. */
const minorityClientQuestion: QuestionGenerator<CapParams> = {
  id: 'cap-minority-client',
  topic: 'consistency',
  level: 2,
  preset: 'cp-partition',
  generate(run) {
    const partition = getFaultEvents(run, 'partition')[0];
    const heal = getFaultEvents(run, 'heal')[0];
    if (!partition || !heal) return undefined;
    const failedRead = getCompletedOperations(run).find(
      ({ call, end }) => call.f === 'get' && call.at > partition.at && end.outcome === 'fail',
    );
    if (!failedRead || failedRead.end.at > heal.at) return undefined;
    const { call: read, end } = failedRead;
    const request = run.events.find(
      (event) => event.kind === 'send' && event.from === read.process && event.at === read.at,
    );
    if (request?.kind !== 'send') return undefined;
    const localData = getReplicaDataAt(run, request.to, read.at);
    return {
      until: end.at - 1,
      prompt: `${request.to} guarantees linearizable reads and is on the minority side of a network partition. It has ${localData} stored locally. What happens when ${read.process} reads ${read.key} from it?`,
      choices: [
        {
          text: 'The read fails with a quorum error',
          isCorrect: true,
          explanation: `${request.to} cannot tell whether ${localData} is still current, because the majority side may have accepted a write.`,
        },
        {
          text: localData,
          isCorrect: false,
          explanation: 'That could be a stale read, which linearizability does not allow.',
        },
        {
          text: 'The read blocks until the partition heals',
          isCorrect: false,
          explanation: `This replica does not wait indefinitely. It rejects the request after its ${run.params.quorumTimeout} ms quorum timeout.`,
        },
        {
          text: 'The read is forwarded to the majority side',
          isCorrect: false,
          explanation: 'No messages can cross the partition.',
        },
      ],
      explanation:
        'This is the CAP trade-off. To stay consistent, the minority side gives up availability for both reads and writes. The majority side keeps serving requests.',
    };
  },
};

/** Asks which write survives under last-writer-wins after both sides of a partition have written. */
const survivingWriteQuestion: QuestionGenerator<CapParams> = {
  id: 'cap-which-write-survives',
  topic: 'consistency',
  level: 3,
  preset: 'ap-partition',
  generate(run) {
    const heal = getFaultEvents(run, 'heal')[0];
    if (!heal) return undefined;
    const dropped = findEvents(run, 'discard version').find((event) => event.at >= heal.at);
    if (!dropped) return undefined;
    const { lost, kept } = dropped;
    const sides = [
      getReplicaDataAt(run, 'n1', heal.at),
      getReplicaDataAt(run, `n${run.params.nodes}`, heal.at),
    ] as const;
    if (!sides.includes(lost) || !sides.includes(kept)) return undefined;
    const formatWriteTime = (label: string) => {
      const write = run.events.find(
        (event) => event.kind === 'invoke' && event.f === 'put' && `${event.key}=${event.value}` === label,
      );
      return write ? formatUsAsMs(write.at) : 'before';
    };
    return {
      until: heal.at,
      prompt: `The partition heals. One side has ${sides[0]} (written at ${formatWriteTime(sides[0])}) and the other has ${sides[1]} (written at ${formatWriteTime(sides[1])}). Both writes were acknowledged, and conflicts are resolved by last write wins. What do the replicas converge to?`,
      choices: [
        {
          text: kept,
          isCorrect: true,
          explanation: `It has the later timestamp, so ${dropped.node} overwrites ${lost} with ${kept} from ${dropped.from}.`,
        },
        {
          text: lost,
          isCorrect: false,
          explanation: 'It has the earlier timestamp, so it is discarded even though it was acknowledged.',
        },
        {
          text: 'Both, as siblings',
          isCorrect: false,
          explanation: 'That would happen with merge=siblings. Last write wins keeps only one version.',
        },
        {
          text: 'Neither; they stay diverged',
          isCorrect: false,
          explanation:
            'The replicas exchange data through anti-entropy and all apply the same rule, so they converge.',
        },
      ],
      explanation:
        'Last write wins converges because every replica picks the same winner, but it silently discards an acknowledged write. With clock skew, the discarded write can even be the more recent one.',
    };
  },
};

function getReplicaDataAt(run: SimulationRun<CapParams>, node: string, at: number): string {
  let label = '';
  for (const event of run.events) {
    if (event.at > at) break;
    const snapshot = matchEvent(event, 'hold data');
    if (snapshot?.node === node) label = snapshot.data;
  }
  return label === '' ? 'nothing' : label;
}

export const capQuestionGenerators: readonly QuestionGenerator<CapParams>[] = [
  minorityClientQuestion,
  survivingWriteQuestion,
];
