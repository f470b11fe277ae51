import type { QuestionGenerator } from '@quorum/sim';
import { formatPercent, formatUsAsSeconds } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { AsyncInvocationMetrics } from './metrics.ts';
import type { AsyncInvocationParams } from './params.ts';

/** Asks when Lambda stops retrying an asynchronous event that always fails. */
const exhaustedRetriesQuestion: QuestionGenerator<AsyncInvocationParams, AsyncInvocationMetrics> = {
  id: 'lambda-async-given-up',
  topic: 'aws',
  level: 3,
  preset: 'async-retries-dlq',
  generate(run) {
    const first = findEvents(run, 'retry').find((e) => e.errors === 1);
    const end = findEvents(run, 'give up').find((e) => e.event === first?.event);
    if (!first || !end) return undefined;
    return {
      until: first.at,
      prompt: `A Lambda function is invoked asynchronously with event e${first.event}, which always causes a function error. The first attempt fails at ${formatUsAsSeconds(first.at)}. When does Lambda stop retrying?`,
      choices: [
        {
          text: `After two retries, at ${formatUsAsSeconds(end.at)}`,
          isCorrect: true,
          explanation:
            'Lambda waits one minute before the first retry and two minutes before the second, and each attempt also takes time to run.',
        },
        {
          text: 'After about six hours of retries',
          isCorrect: false,
          explanation:
            'Six hours is the limit for throttled events. A function error gets three attempts in total.',
        },
        {
          text: 'Immediately, with no retries',
          isCorrect: false,
          explanation: 'By default, Lambda retries an asynchronous invocation twice.',
        },
        {
          text: 'Never, so later events are blocked',
          isCorrect: false,
          explanation:
            'The asynchronous event queue is unordered, so a bad event does not block others the way a bad record blocks a shard.',
        },
      ],
      explanation: `In this run, ${formatPercent(run.metrics.events_dead ? run.metrics.events_dead / Math.max(1, run.metrics.events_done + run.metrics.events_dead) : 0)} of finished events ended up in the dead-letter queue. Without one, they would have been lost.`,
    };
  },
};

export const asyncLambdaQuestionGenerators: readonly QuestionGenerator<
  AsyncInvocationParams,
  AsyncInvocationMetrics
>[] = [exhaustedRetriesQuestion];
