import type { QuestionGenerator } from '@quorum/sim';
import type { TimeoutRetryMetrics } from './metrics.ts';
import type { TimeoutRetryParams } from './params.ts';

const metastableFailureQuestion: QuestionGenerator<TimeoutRetryParams> = {
  id: 'after-the-trigger',
  topic: 'patterns',
  level: 4,
  preset: 'metastable',
  generate(run) {
    const verdict = run.verdicts.find((v) => v.property === 'recovery after the slowdown');
    if (!verdict) return undefined;
    const recovers = verdict.holds;
    const { triggerUntil, attempts, arrivals, servers, service, timeout } = run.params;
    return {
      until: triggerUntil * 1000 + 1,
      prompt: `Clients send ${arrivals.rate} requests per second and make up to ${attempts} attempts at each, with a ${timeout} ms timeout and no backoff. A slowdown has left seconds of work in the service’s FIFO queue, which never drops an attempt. The service can now handle ${Math.round((1000 * servers) / service.mean)} attempts per second again. What happens next?`,
      choices: [
        {
          text: 'The backlog drains and latency returns to normal',
          isCorrect: recovers,
          explanation: recovers
            ? 'In this run, the load including retries stayed below the service’s capacity.'
            : 'It would drain if only new requests arrived, but every request that times out is retried.',
        },
        {
          text: 'The backlog persists and most requests time out',
          isCorrect: !recovers,
          explanation: recovers
            ? 'That can happen, but it did not in this run.'
            : 'The service spends all of its capacity on requests that have already timed out. This is a metastable failure.',
        },
        {
          text: 'The backlog grows until the service runs out of memory',
          isCorrect: false,
          explanation: 'A queue of this length fits easily in memory. The problem is the queueing delay.',
        },
        {
          text: 'Clients detect the recovery and stop retrying',
          isCorrect: false,
          explanation: 'A client sees only its own timeouts, so it cannot tell that the slowdown has ended.',
        },
      ],
      explanation:
        'In a metastable failure, a trigger starts the overload and a feedback loop sustains it. Removing the trigger is not enough. Break the loop with a retry budget, deadline propagation, or load shedding.',
    };
  },
};

const attemptCountQuestion: QuestionGenerator<TimeoutRetryParams, TimeoutRetryMetrics> = {
  id: 'how-many-attempts',
  topic: 'patterns',
  level: 3,
  preset: 'backoff-no-jitter',
  generate(run) {
    const calls = run.metrics.calls;
    if (calls === undefined) return undefined;
    const clientCount = run.params.clients;
    const options = [
      ...new Set([clientCount, calls, clientCount * clientCount, Math.round(calls / 2 + clientCount / 2)]),
    ].sort((a, b) => a - b);
    if (options.length < 3) return undefined;
    return {
      until: 60_000,
      prompt: `${clientCount} clients each update the same row with compare-and-set, starting at the same time. After a conflict, a client backs off for min(cap, ${run.params.base} ms · 2ⁿ), with no jitter. How many attempts do they make in total?`,
      choices: options.map((count) => ({
        text: `${count}`,
        isCorrect: count === calls,
        explanation:
          count === calls
            ? 'This is the number of attempts in this run.'
            : count === clientCount
              ? 'That would be one attempt per client, but only the first write in each round succeeds.'
              : count === clientCount * clientCount
                ? 'That is an upper bound, which assumes that every client makes an attempt in every round.'
                : 'This run had a different number of attempts.',
      })),
      explanation:
        'Without jitter, the clients that conflict in one round all retry at the same time and conflict again. Jitter spreads their retries out.',
    };
  },
};

export const timeoutRetryQuestionGenerators = [metastableFailureQuestion, attemptCountQuestion];
