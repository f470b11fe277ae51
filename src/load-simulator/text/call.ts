/** Parses and formats the settings on an arrow, such as `on a miss, timeout 200 ms, 2 retries`. */

import { booleanParam, intParam, numberParam } from '@quorum/sim';
import { HOUR_MS } from '@quorum/util';
import type { DesignCall, DesignSettingValue } from '../model/design.ts';
import type { ComponentSettingDefinitions } from '../model/kind.ts';
import { type ParsedSettingPhrase, parseSettingPhrase, type SettingPhraseParseFailure } from './phrases.ts';

const time = (description: string, fallback: number) =>
  numberParam({ description, unit: 'ms', default: fallback, min: 0.001, max: HOUR_MS });
const share = (description: string, fallback: number) =>
  numberParam({ description, unit: 'share', default: fallback, min: 0, max: 1 });
const flag = (description: string) => booleanParam({ description, default: false });

export const DESIGN_CALL_SETTINGS = {
  onMiss: {
    param: flag('the call is made only after a cache miss'),
    phrase: 'on a miss',
    alternativePhrases: ['miss', 'on miss', 'cache miss', 'on cache miss'],
  },
  share: {
    param: share('the percentage of requests that make this call', 1),
    phrase: '#',
  },
  times: {
    param: intParam({ description: 'the number of calls per request', default: 1, min: 1, max: 1000 }),
    phrase: '# times',
  },
  fanOut: {
    param: intParam({
      description: 'the number of calls that are sent at once, after which the caller waits for the slowest',
      default: 10,
      min: 2,
      max: 1000,
    }),
    phrase: 'fan-out #',
  },
  toAllInstances: {
    param: flag('the call is sent to every instance at once, unless a number of calls is given'),
    phrase: 'to all instances',
  },
  requiredResponses: {
    param: intParam({
      description: 'how many of the calls that were sent at once must succeed before the caller continues',
      default: 2,
      min: 1,
      max: 100_000,
    }),
    phrase: 'waits for the first #',
    alternativePhrases: ['first #'],
  },
  runsBeforeRouting: {
    param: flag('a gateway or load balancer makes this call on every request, before it chooses a route'),
    phrase: 'first',
  },
  isOptional: {
    param: flag('the caller has a fallback, so a failure of this call does not fail the request'),
    phrase: 'optional',
    alternativePhrases: ['best effort'],
  },
  onReads: {
    param: flag('only read requests make this call'),
    phrase: 'on reads',
    alternativePhrases: ['read requests'],
  },
  onWrites: {
    param: flag('only write requests make this call'),
    phrase: 'on writes',
    alternativePhrases: ['write requests'],
  },
  async: {
    param: flag('the caller does not wait for the response'),
    phrase: 'asynchronous',
    alternativePhrases: ['async'],
  },
  isParallel: {
    param: flag(
      'the call is made in parallel with the previous call or, with `50 times`, all 50 are sent at once',
    ),
    phrase: 'in parallel',
  },
  timeout: {
    param: time('how long the caller waits for a response', 1000),
    phrase: 'timeout #',
  },
  retries: {
    param: intParam({
      description: 'the number of retries after the first attempt',
      default: 0,
      min: 0,
      max: 100,
    }),
    phrase: '# retries',
  },
  backoff: {
    param: numberParam({
      description: 'the initial delay for exponential backoff with jitter',
      unit: 'ms',
      default: 50,
      min: 0,
      max: HOUR_MS,
    }),
    phrase: 'backoff #',
  },
  budget: {
    param: share('the maximum number of retries, as a percentage of calls', 0.1),
    phrase: 'retry budget #',
  },
  failureThreshold: {
    param: share('the error rate at which the circuit breaker opens', 0.5),
    phrase: 'circuit breaker at #',
  },
  breaker: {
    param: flag('a circuit breaker with default settings'),
    phrase: 'circuit breaker',
  },
  openDurationMs: {
    param: time('how long the circuit breaker stays open before it allows a trial call', 5000),
    phrase: 'breaker open for #',
  },
  bulkhead: {
    param: intParam({
      description: 'the maximum number of in-flight calls per instance',
      default: 10,
      min: 1,
      max: 100_000,
    }),
    phrase: 'bulkhead of #',
  },
  hedgeDelayMs: {
    param: time('the delay before a hedged request is sent (the first response wins)', 50),
    phrase: 'hedged after #',
  },
  idempotent: {
    param: flag('the receiver deduplicates repeated requests'),
    phrase: 'idempotent',
    alternativePhrases: ['idempotency key'],
  },
} as const satisfies ComponentSettingDefinitions;

export type DesignCallSettingValues = Readonly<
  Partial<Record<keyof typeof DESIGN_CALL_SETTINGS, DesignSettingValue>>
>;

/** Returns what a phrase on an arrow sets, or why it sets nothing. */
export const parseCallSettingPhrase = (phrase: string): ParsedSettingPhrase | SettingPhraseParseFailure =>
  parseSettingPhrase(DESIGN_CALL_SETTINGS, phrase);

const getDefault = (name: keyof typeof DESIGN_CALL_SETTINGS) =>
  Number(DESIGN_CALL_SETTINGS[name].param.default);

/** Creates a call from its parsed settings. */
export function createDesignCall(
  ends: Pick<DesignCall, 'from' | 'to' | 'label' | 'line'>,
  values: DesignCallSettingValues,
): DesignCall {
  const getNumber = (name: keyof DesignCallSettingValues) => values[name] as number | undefined;
  const breaks =
    values.breaker === true || values.failureThreshold !== undefined || values.openDurationMs !== undefined;
  const times = getNumber('fanOut') ?? getNumber('times') ?? 1;
  const isFanOut =
    values.fanOut !== undefined || values.toAllInstances === true || values.requiredResponses !== undefined;
  return {
    ...ends,
    share: getNumber('share') ?? 1,
    times,
    onMiss: values.onMiss === true,
    async: values.async === true,
    isParallel: values.isParallel === true || (isFanOut && times > 1),
    ...(isFanOut && times === 1 && { toAllInstances: true }),
    ...(values.requiredResponses !== undefined && { requiredResponses: getNumber('requiredResponses') }),
    ...(values.runsBeforeRouting === true && { runsBeforeRouting: true }),
    ...(values.isOptional === true && { isOptional: true }),
    ...(values.onReads !== values.onWrites && { operation: values.onReads ? 'reads' : 'writes' }),
    ...(values.timeout !== undefined && { timeout: getNumber('timeout') }),
    retries: {
      maxRetries: getNumber('retries') ?? 0,
      backoff: getNumber('backoff') ?? getDefault('backoff'),
      ...(values.budget !== undefined && { budget: getNumber('budget') }),
    },
    ...(breaks && {
      breaker: {
        failureThreshold: getNumber('failureThreshold') ?? getDefault('failureThreshold'),
        openDurationMs: getNumber('openDurationMs') ?? getDefault('openDurationMs'),
      },
    }),
    ...(values.bulkhead !== undefined && { bulkhead: getNumber('bulkhead') }),
    ...(values.hedgeDelayMs !== undefined && { hedgeDelayMs: getNumber('hedgeDelayMs') }),
    idempotent: values.idempotent === true,
  };
}
