import type { NumericQuestionGenerator } from '@quorum/sim';
import { getEventsOfKind } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import type { TimeoutRetryMetrics } from './metrics.ts';
import type { TimeoutRetryParams } from './params.ts';

const retryAmplification: NumericQuestionGenerator<TimeoutRetryParams, TimeoutRetryMetrics> = {
  id: 'retries-multiply',
  topic: 'patterns',
  level: 2,
  preset: 'nested-retries',
  chooseSettings: (pickOne) => ({
    layers: pickOne(2, 3, 4),
    attempts: pickOne(2, 3, 4),
    errors: 1,
    arrivals: 'constant:1',
    service: 'fixed:1',
    triggerUntil: 0,
    simSeconds: 2.9,
  }),
  generate({ params: { layers, attempts }, metrics }) {
    if (attempts ** layers === attempts * layers) return undefined;
    return {
      prompt: `A request passes through ${layers} layers of callers to a service that fails every call. Each layer makes ${attempts} attempts in total before it reports a failure. How many calls reach the service for one request?`,
      answer: attempts ** layers,
      measured: metrics.amplification,
      explanation: `Each attempt at one layer repeats all the attempts below it, so they multiply: ${Array(layers).fill(attempts).join(' × ')}. To avoid this retry amplification, retry at only one layer.`,
    };
  },
};

const callRateUnderRetryBudget: NumericQuestionGenerator<TimeoutRetryParams, TimeoutRetryMetrics> = {
  id: 'retries-under-budget',
  topic: 'patterns',
  level: 3,
  preset: 'retry-budget',
  chooseSettings: (pickOne) => ({
    arrivals: `constant:${pickOne(100, 120, 160, 200, 240)}`,
    budget: pickOne(0.1, 0.2, 0.25),
    attempts: pickOne(3, 4, 5),
    errors: 1,
    service: 'fixed:2',
    triggerUntil: 0,
    simSeconds: 2,
  }),
  generate: ({
    params: {
      arrivals: { rate },
      attempts,
      budget,
    },
    metrics,
  }) => ({
    prompt: `A client sends ${rate} new requests per second to a service that fails every call, with up to ${attempts} attempts per request. Each new request adds ${budget} tokens to a token bucket, and each retry costs one token. How many calls per second reach the service in steady state?`,
    answer: rate * (1 + budget),
    tolerance: 2,
    measured: requireDefined(metrics.amplification, 'the amplification metric') * rate,
    explanation: `First attempts cost no tokens, and the retry budget allows another ${rate} × ${budget} retries per second. With only the attempt limit, the service would get ${rate * attempts} calls per second.`,
  }),
};

const backlogDrainTime: NumericQuestionGenerator<TimeoutRetryParams> = {
  id: 'backlog-drain-time',
  topic: 'operations',
  level: 4,
  preset: 'no-timeout',
  chooseSettings: (pickOne) => ({
    arrivals: `constant:${pickOne(30, 35, 40)}`,
    servers: 1,
    service: 'fixed:20',
    slowdown: pickOne(2, 4, 5),
    triggerFrom: 1000,
    triggerUntil: pickOne(5000, 6000, 7000),
    simSeconds: 27,
  }),
  generate(run) {
    const {
      arrivals: { rate },
      service,
      slowdown,
      triggerFrom,
      triggerUntil,
    } = run.params;
    const capacity = 1000 / service.mean;
    const slowdownSeconds = (triggerUntil - triggerFrom) / 1000;
    const backlog = (rate - capacity / slowdown) * slowdownSeconds;
    const answer = backlog / (capacity - rate);
    const firstEmptySample = getEventsOfKind(run, 'sample').find(
      (event) => event.series === 'queue' && event.at > triggerUntil * 1000 && event.value === 0,
    );
    return {
      prompt: `A single worker takes ${service.mean} ms per request, and requests arrive at a steady ${rate} per second. For ${slowdownSeconds} s, each request takes ${slowdown} times as long. Requests wait in a queue, with no timeouts or retries. How many seconds after the slowdown ends is the queue empty again?`,
      answer,
      unit: 's',
      tolerance: Math.max(0.3, answer * 0.05),
      measured: firstEmptySample && firstEmptySample.at / 1e6 - triggerUntil / 1000,
      explanation: `The backlog grows to (${rate} − ${capacity / slowdown}) × ${slowdownSeconds} = ${backlog} requests. New requests keep arriving, so it drains only at the spare capacity of ${capacity - rate} per second. Headroom determines how long recovery takes.`,
    };
  },
};

export const timeoutRetryCalculations = [retryAmplification, callRateUnderRetryBudget, backlogDrainTime];
