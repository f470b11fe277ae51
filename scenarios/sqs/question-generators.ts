import type { QuestionGenerator } from '@quorum/sim';
import { getFaultEvents } from '@quorum/sim';
import { findEvents } from './event-data.ts';
import { formatRoundedSeconds } from './messages.ts';
import type { SqsParams } from './params.ts';

/** Asks what happens when a slow consumer outlasts the visibility timeout. */
const slowConsumerQuestion: QuestionGenerator<SqsParams> = {
  id: 'sqs-slow-consumer',
  topic: 'aws',
  level: 2,
  preset: 'visibility-timeout',
  generate(run) {
    const [overrun] = findEvents(run, 'exceed visibility timeout');
    if (!overrun) return undefined;
    const { node, key } = overrun;
    return {
      // The queue's timer started one network delay before the consumer's, so stop the trace early.
      until: overrun.at - 500_000,
      prompt: `${node} received ${key} ${formatRoundedSeconds(run.params.visibility * 1000)} ago and is still processing it when the visibility timeout expires. What happens to ${key}?`,
      choices: [
        {
          text: `SQS makes ${key} visible again, and ${node} keeps processing it`,
          isCorrect: true,
          explanation:
            'SQS knows only that the timeout expired. Nothing stops the first consumer, so two consumers may apply the side effect.',
        },
        {
          text: `SQS tells ${node} to stop and delivers ${key} to another consumer`,
          isCorrect: false,
          explanation: 'Consumers poll the queue, and SQS has no way to interrupt them.',
        },
        {
          text: `SQS keeps ${key} invisible until ${node} finishes processing it`,
          isCorrect: false,
          explanation:
            'SQS does not know that the consumer is still alive. Only ChangeMessageVisibility extends the timeout.',
        },
        {
          text: `SQS moves ${key} to the dead-letter queue`,
          isCorrect: false,
          explanation: `That happens only after maxReceiveCount (${run.params.maxReceives}) receives, and this was the first.`,
        },
      ],
      explanation: `${key} becomes visible again at ${formatRoundedSeconds(overrun.at)}. Set the visibility timeout above your processing time and extend it during long jobs. Neither rules out duplicates, so make the consumer idempotent too.`,
    };
  },
};

/** Asks after how many receives the poison message moves to the dead-letter queue. */
const poisonMessageQuestion: QuestionGenerator<SqsParams> = {
  id: 'sqs-poison-receives',
  topic: 'aws',
  level: 2,
  preset: 'dead-letter',
  generate(run) {
    const [failed] = findEvents(run, 'poisoned');
    const [moved] = findEvents(run, 'dead letter');
    if (!failed || moved?.key !== failed.key || moved.receives < 2) return undefined;
    const { key, receives } = moved;
    const formatReceives = (n: number) => `${n} receive${n === 1 ? '' : 's'} in total`;
    return {
      until: failed.at,
      prompt: `${key} is a poison message, and its first processing attempt has just failed. maxReceiveCount is ${run.params.maxReceives}. How many times is ${key} received before it moves to the dead-letter queue?`,
      choices: [
        {
          text: formatReceives(receives),
          isCorrect: true,
          explanation: `SQS moved it at ${formatRoundedSeconds(moved.at)}.`,
        },
        {
          text: formatReceives(receives + 1),
          isCorrect: false,
          explanation: 'maxReceiveCount counts every receive, including the first.',
        },
        {
          text: formatReceives(receives - 1),
          isCorrect: false,
          explanation: 'At that point, the message is still allowed one more receive.',
        },
        {
          text: 'Indefinitely, unless a consumer moves it',
          isCorrect: false,
          explanation: 'SQS counts the receives and moves the message automatically.',
        },
      ],
      explanation: `Every receive counts, whether the consumer failed, crashed or was just slow. Each retry waits for the ${formatRoundedSeconds(run.params.visibility * 1000)} visibility timeout, so ${key} stayed in the queue for another ${formatRoundedSeconds(moved.at - failed.at)}.`,
    };
  },
};

/** Asks when a FIFO message group continues after its consumer crashes. */
const blockedGroupQuestion: QuestionGenerator<SqsParams> = {
  id: 'sqs-blocked-group',
  topic: 'aws',
  level: 3,
  preset: 'fifo-groups',
  generate(run) {
    const crash = getFaultEvents(run, 'crash')[0];
    if (crash?.kind !== 'fault') return undefined;
    const crashedConsumer = crash.nodes[0];
    const processing = findEvents(run, 'process').findLast(
      (e) => e.node === crashedConsumer && e.at < crash.at,
    );
    const reappeared = findEvents(run, 'reappear').find(
      (e) => e.at > crash.at && e.holder === crashedConsumer,
    );
    if (!processing || reappeared?.key !== processing.key) return undefined;
    const { key } = reappeared;
    const group = key.charAt(0);
    const nextKey = `${group}${Number(key.slice(1)) + 1}`;
    const findDelivery = (k: string) => findEvents(run, 'deliver').find((e) => e.key === k);
    const nextDelivery = findDelivery(nextKey);
    const otherGroupDelivery = findEvents(run, 'deliver').find(
      (e) => e.at > crash.at && !e.key.startsWith(group),
    );
    if (
      !nextDelivery ||
      nextDelivery.at < reappeared.at ||
      !otherGroupDelivery ||
      otherGroupDelivery.at > reappeared.at
    )
      return undefined;
    return {
      until: crash.at,
      prompt: `${crashedConsumer} has just crashed while processing ${key} from a FIFO queue. The other consumers are idle. When is ${nextKey}, the next message in group ${group}, delivered?`,
      choices: [
        {
          text: `After ${key} is redelivered and then deleted`,
          isCorrect: true,
          explanation: `${key} became visible again at ${formatRoundedSeconds(reappeared.at)}, and ${nextKey} was delivered at ${formatRoundedSeconds(nextDelivery.at)}.`,
        },
        {
          text: `Immediately, because SQS skips ${key}`,
          isCorrect: false,
          explanation: 'While a message is in flight, SQS delivers no later messages from the same group.',
        },
        {
          text: `As soon as SQS detects that ${crashedConsumer} has crashed`,
          isCorrect: false,
          explanation: 'SQS does not monitor consumers. It only waits for the visibility timeout to expire.',
        },
        {
          text: 'Never, because the whole queue is blocked',
          isCorrect: false,
          explanation: `Only that group is blocked. ${otherGroupDelivery.key} was delivered at ${formatRoundedSeconds(otherGroupDelivery.at)}.`,
        },
      ],
      explanation: `FIFO ordering is per message group, so one stuck message causes head-of-line blocking for its whole group. Here, group ${group} was blocked until ${formatRoundedSeconds(reappeared.at)}. Using more groups limits the impact.`,
    };
  },
};

export const questionGenerators = [slowConsumerQuestion, poisonMessageQuestion, blockedGroupQuestion];
