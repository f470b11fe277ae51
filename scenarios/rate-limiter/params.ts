import {
  type ArrivalProcess,
  choiceParam,
  intParam,
  numberParam,
  type ParamDefinition,
  type ParamValues,
  parseArrivals,
  US_PER_MS,
} from '@quorum/sim';
import { getElementOrThrow, InvalidInputError } from '@quorum/util';

/** Limits are per second, and every window is one second long. */
export const WINDOW_US = 1_000_000;
const BURST_GAP_MS = 4;
export const MAX_REQUESTS_PER_SECOND = 500;

/**
 * Parses an arrival process, or bursts such as `20@800+5@1500`, which is 20 requests at 800 ms and 5 at
 * 1,500 ms.
 * @throws InvalidInputError if the text is neither.
 */
function parseTraffic(text: string, name: string): ArrivalProcess {
  if (!text.includes('@')) return parseArrivals(text, name, undefined, MAX_REQUESTS_PER_SECOND);
  const bursts = text.trim().split('+');
  if (bursts.length > 10 || !bursts.every((burst) => /^[1-9]\d{0,2}@\d{1,5}$/.test(burst)))
    throw new InvalidInputError(
      `${name} takes up to 10 bursts of 1 to 999 requests, written as count@ms. For example, 20@800+5@1500.`,
    );
  const timesMs = bursts
    .map((burst) => burst.split('@').map(Number))
    .flatMap(([count = 0, atMs = 0]) => Array.from({ length: count }, (_, i) => atMs + i * BURST_GAP_MS))
    .sort((a, b) => a - b);
  return {
    text: text.trim(),
    rate: (timesMs.length * 1000) / Math.max(1, getElementOrThrow(timesMs, -1)),
    start() {
      const gapsUs = timesMs.map((atMs, i) => (atMs - (timesMs[i - 1] ?? 0)) * US_PER_MS);
      return () => gapsUs.shift();
    },
  };
}

const trafficParam: ParamDefinition<ArrivalProcess> = {
  type: 'phrase',
  description: `an arrival process such as poisson:30, or bursts as count@ms, such as 20@800+5@1500, with ${BURST_GAP_MS} ms between requests`,
  unit: '',
  default: '15@200+15@700+15@2200',
  parse: parseTraffic,
};

export const rateLimiterParams = {
  algorithm: choiceParam({
    description: 'rate-limiting algorithm',
    choices: ['token-bucket', 'leaky-bucket', 'fixed-window', 'sliding-log', 'sliding-counter'],
    default: 'token-bucket',
  }),
  limit: intParam({
    description: 'the client’s rate limit',
    unit: 'per second',
    min: 1,
    max: 200,
    default: 10,
  }),
  capacity: intParam({
    description: 'the largest burst that a token bucket or leaky bucket accepts',
    unit: 'requests',
    min: 1,
    max: 200,
    default: 10,
  }),
  traffic: trafficParam,
  gateways: intParam({
    description: 'number of gateways, which receive the requests in turn',
    unit: 'nodes',
    min: 1,
    max: 6,
    default: 1,
  }),
  counters: choiceParam({
    description: 'whether each gateway counts requests by itself or asks a shared store',
    choices: ['local', 'shared'],
    default: 'local',
  }),
  fallback: choiceParam({
    description:
      'what a gateway does if the store times out: fail open, fail closed, or enforce its share of the limit locally',
    choices: ['open', 'closed', 'local'],
    default: 'open',
  }),
  storeTimeout: intParam({
    description: 'how long a gateway waits for the store',
    unit: 'ms',
    min: 1,
    max: 1000,
    default: 20,
  }),
  latency: intParam({ description: 'one-way network latency', unit: 'ms', min: 1, max: 100, default: 1 }),
  simSeconds: numberParam({
    description: 'how long the client sends requests',
    unit: 's',
    min: 0.1,
    max: 60,
    default: 3,
  }),
};
export type RateLimiterParams = ParamValues<typeof rateLimiterParams>;
