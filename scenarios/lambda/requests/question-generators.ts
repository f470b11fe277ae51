import type { NumericQuestionGenerator, QuestionGenerator } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsSeconds } from '@quorum/util';
import type { InvocationMetrics } from '../invocations.ts';
import type { LambdaFunctionParams } from '../params.ts';
import { findEvents } from './event-data.ts';

/** Asks whether a request from this run gets a cold start. */
const coldStartQuestion: QuestionGenerator<LambdaFunctionParams> = {
  id: 'lambda-cold-or-warm',
  topic: 'aws',
  level: 2,
  preset: 'cold-start',
  generate(run, rng) {
    const starts = findEvents(run, 'serve');
    // Count each request once. A cold start emits both `INIT` and `running` for the same request.
    const firstStarts = starts.filter(
      (s, i) => !starts.slice(0, i).some((x) => x.node === s.node && x.request === s.request),
    );
    const candidates = firstStarts.slice(3);
    const chosen = candidates[Math.floor(rng() * candidates.length)];
    if (!chosen) return undefined;
    const findStateBefore = (node: string) =>
      run.events.filter((e) => e.kind === 'state' && e.node === node && e.at < chosen.at - 10).at(-1);
    const lanes = run.actors.filter((a) => a.role === 'env').map((a) => findStateBefore(a.id));
    const idle = lanes.filter((e) => e?.kind === 'state' && e.state === 'idle').length;
    const busy = lanes.filter(
      (e) => e?.kind === 'state' && (e.state === 'running' || e.state === 'INIT'),
    ).length;
    const isCold = chosen.cold;
    if (isCold !== (idle === 0)) return undefined;
    return {
      until: chosen.at - 10,
      prompt: `Request ${chosen.request} arrives at ${formatUsAsSeconds(chosen.at)}, when a Lambda function has ${formatCountWithNoun(idle + busy, 'execution environment')} and ${formatCountWithNoun(busy, 'other request')} in progress. Does it cause a cold start?`,
      choices: [
        {
          text: 'Yes, because no warm environment is idle',
          isCorrect: isCold,
          explanation: isCold
            ? `${busy} environment${busy === 1 ? ' is' : 's are'} busy, and none is idle.`
            : `${idle} environment${idle === 1 ? ' is' : 's are'} idle and can handle it.`,
        },
        {
          text: 'No, because a warm environment is idle',
          isCorrect: !isCold,
          explanation: isCold
            ? 'A busy environment cannot take a second request, and any others have been shut down.'
            : `${chosen.node} was used most recently, so it gets the request.`,
        },
        {
          text: 'No, because cold starts happen only after a deployment',
          isCorrect: false,
          explanation:
            'Every new execution environment has a cold start, not just the first one after a deployment.',
        },
      ],
      explanation:
        'A cold start happens whenever a request arrives and no initialized environment is idle. That is the case after a quiet period and each time concurrency increases.',
    };
  },
};

/** Asks which limit causes the throttling in this run. */
const throttlingCauseQuestion: QuestionGenerator<LambdaFunctionParams> = {
  id: 'lambda-which-limit',
  topic: 'aws',
  level: 4,
  preset: 'scaling-rate',
  generate(run) {
    const [throttle] = findEvents(run, 'throttle');
    if (!throttle) return undefined;
    const { inUse } = throttle;
    const { concurrencyLimit, scalingRate } = run.params;
    const isScalingRate = throttle.why === 'scaling rate';
    return {
      until: throttle.at - 1,
      prompt: `During a traffic spike, Lambda starts returning 429s at ${formatUsAsSeconds(throttle.at)}. The concurrency limit is ${concurrencyLimit}, and ${inUse} environments are in use. What is causing the throttling?`,
      choices: [
        {
          text: 'The function’s scaling rate',
          isCorrect: isScalingRate,
          explanation: `A function can add at most ${scalingRate} environments every ten seconds, and that allowance refills continuously.`,
        },
        {
          text: 'The account’s concurrency limit',
          isCorrect: !isScalingRate,
          explanation: `${inUse} of the ${concurrencyLimit} allowed environments are in use.`,
        },
        {
          text: 'The function’s queue depth limit',
          isCorrect: false,
          explanation: 'Lambda never queues synchronous requests. It either runs them or throttles them.',
        },
      ],
      explanation:
        'Lambda has two limits: account concurrency, which all functions share, and a per-function scaling rate. Raising the concurrency quota does not increase the scaling rate. For sudden spikes, use provisioned concurrency or put a queue in front.',
    };
  },
};

export const syncLambdaQuestionGenerators: readonly QuestionGenerator<LambdaFunctionParams>[] = [
  coldStartQuestion,
  throttlingCauseQuestion,
];

const concurrencyCalculation: NumericQuestionGenerator<LambdaFunctionParams, InvocationMetrics> = {
  id: 'lambda-concurrency-used',
  topic: 'aws',
  level: 2,
  preset: 'cold-start',
  chooseSettings: (pick) => ({
    arrivals: `constant:${pick(20, 30, 40, 60)}`,
    duration: `fixed:${pick(200, 300, 500, 800, 1500)}`,
    coldStart: 'fixed:100',
    warmup: 3000,
    simSeconds: 6,
  }),
  generate: ({
    params: {
      arrivals: { rate },
      duration,
    },
    metrics,
  }) => ({
    prompt: `A Lambda function receives a steady ${rate} requests per second, and each request takes ${duration.mean} ms. Once the function is warm, what is its average concurrency?`,
    answer: (rate * duration.mean) / 1000,
    tolerance: 0.5,
    measured: metrics.concurrency_mean,
    explanation: `Each execution environment handles one request at a time, so by Little’s law, concurrency is rate × duration: ${rate} × ${duration.mean / 1000} s. This means a slow dependency can exhaust your concurrency limit with no increase in traffic.`,
  }),
};

export const lambdaCalculations = [concurrencyCalculation];
