import type { NumericQuestionGenerator, QuestionGenerator } from '@quorum/sim';
import { getFaultEvents } from '@quorum/sim';
import type { ConsumerParams } from './params.ts';
import { findEvents } from './protocol.ts';

const zombieBatch: QuestionGenerator<ConsumerParams> = {
  id: 'kafka-zombie-batch',
  topic: 'patterns',
  level: 4,
  preset: 'zombie-consumer',
  generate(run) {
    const [resume] = getFaultEvents(run, 'resume');
    const [rejection] = findEvents(run, 'reject commit');
    const late = findEvents(run, 'process').find(
      ({ node, at }) => node === rejection?.member && resume && at >= resume.at,
    );
    if (!resume || !rejection || !late || late.at > rejection.at) return undefined;
    return {
      until: resume.at - 1,
      prompt: `${late.node} froze in the middle of a batch from p${late.partition}, and Kafka has given that partition to another consumer. ${late.node} is about to resume. What happens to the rest of its batch?`,
      choices: [
        {
          text: 'It is processed, and then the commit fails',
          isCorrect: true,
          explanation: 'The records are already in memory, and Kafka can only fence the commit.',
        },
        {
          text: 'It is discarded before any more work is done',
          isCorrect: false,
          explanation: 'The application only learns of the rebalance when it next commits or polls.',
        },
        {
          text: 'It is processed, and the offset moves back',
          isCorrect: false,
          explanation: 'The coordinator rejects commits from a consumer that has lost the partition.',
        },
        {
          text: 'It waits until the new owner has committed',
          isCorrect: false,
          explanation: 'Consumers don’t coordinate with each other while they process records.',
        },
      ],
      explanation:
        'Kafka protects its own offsets from a zombie consumer, but not your database. Side effects must be idempotent or conditional.',
    };
  },
};

/** Asks where the next owner starts after a crash, which depends on when offsets are committed. */
const createResumeOffsetCalculation = (
  commit: 'before' | 'after',
): NumericQuestionGenerator<ConsumerParams> => ({
  id: `kafka-resume-offset-${commit}`,
  topic: 'patterns',
  level: 3,
  preset: `commit-${commit}`,
  chooseSettings: (pick) => ({
    maxPollRecords: pick(3, 4, 5),
    work: pick(4, 6, 8, 10, 15, 20),
    records: 60,
    interval: 1,
  }),
  generate(run) {
    const [crash] = getFaultEvents(run, 'crash');
    if (!crash) return undefined;
    const last = findEvents(run, 'process').findLast(({ node }) => crash.nodes.includes(node));
    const { maxPollRecords } = run.params;
    // Between batches, the prompt wouldn't say whether the commit had arrived.
    if (!last || (last.offset + 1) % maxPollRecords === 0) return undefined;
    const batchStart = last.offset - (last.offset % maxPollRecords);
    const batchEnd = batchStart + maxPollRecords;
    return {
      prompt: `A Kafka consumer reads a partition from offset 0 in full batches of ${maxPollRecords} and commits ${commit} processing each batch. It crashes just after processing offset ${last.offset}. At which offset does the next consumer start?`,
      answer: commit === 'after' ? batchStart : batchEnd,
      measured: findEvents(run, 'assign').find(
        ({ at, partition }) => at > crash.at && partition === last.partition,
      )?.offset,
      explanation: `The interrupted batch covers offsets ${batchStart} to ${batchEnd - 1}. ${commit === 'after' ? 'It was not committed, so all of it is delivered again.' : 'It was already committed, so the rest of it is skipped.'}`,
    };
  },
});

export const groupQuestionGenerators = [zombieBatch];
export const groupCalculations = [
  createResumeOffsetCalculation('after'),
  createResumeOffsetCalculation('before'),
];
