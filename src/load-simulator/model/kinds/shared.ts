import { getCatalog } from '@quorum/judge/catalog';
import type { DistributionSampler } from '@quorum/sim';
import { distributionParam, intParam, numberParam } from '@quorum/sim';
import { DEFAULT_RESPONSE_KB } from '@quorum/sim/aws/cost';
import { sum } from 'es-toolkit/math';
import type { ComponentSetting, ComponentSettingValues } from '../kind.ts';
import type { QueueingStationSpec } from '../mechanisms/station.ts';
import { definePhraseSetting } from './traffic-phrases.ts';

/** The judge's figures. They are the defaults wherever both have one, so that a lesson and a problem agree. */
export const CATALOG = getCatalog();

/** The settings in this file are shared by several kinds, each of which passes its own default. */
export const defineInstancesSetting = (defaultValue: number): ComponentSetting<number> => ({
  param: intParam({
    description: 'the number of instances',
    unit: 'instances',
    default: defaultValue,
    min: 1,
    max: 100_000,
  }),
  phrase: '# instances',
});

/** Defines the size of a cluster in which a replica is a copy of data and not another word for a node. */
export const defineNodesSetting = (defaultValue: number): ComponentSetting<number> => ({
  param: { ...defineInstancesSetting(defaultValue).param, description: 'the number of nodes' },
  phrase: '# nodes',
  alternativePhrases: ['# instances'],
});

export const defineConcurrencySetting = (defaultValue: number): ComponentSetting<number> => ({
  param: intParam({
    description: 'the maximum number of concurrent requests per instance',
    unit: 'requests',
    default: defaultValue,
    min: 1,
    max: 100_000,
  }),
  phrase: 'concurrency #',
});

export const defineQueueLimitSetting = (defaultValue: number): ComponentSetting<number> => ({
  param: intParam({
    description: 'the maximum queue length per instance (additional requests are rejected)',
    unit: 'requests',
    default: defaultValue,
    min: 0,
    max: 100_000,
  }),
  phrase: 'queue of #',
});

/** Defines how long messages are retained, in milliseconds, whether or not they were processed. */
export const defineMessageRetentionSetting = (
  defaultValue: number,
  minMs: number,
  maxMs: number,
): ComponentSetting<number> => ({
  param: numberParam({
    description: 'how long unprocessed messages are kept before they expire',
    unit: 'ms',
    default: defaultValue,
    min: minMs,
    max: maxMs,
  }),
  phrase: 'retention #',
});

/** Defines the service time. A plain number is a mean, and a constant time is written as `fixed:8`. */
export const defineServiceTimeSetting = (defaultValue: string): ComponentSetting<DistributionSampler> => ({
  param: distributionParam({
    description: 'the processing time per request, excluding downstream calls',
    default: defaultValue,
    max: 3_600_000,
  }),
  phrase: '#',
});

/** Defines an exponentially distributed service time whose default is the sum of these means, in milliseconds. */
export const defineMeanServiceTimeSetting = (...partsMs: number[]): ComponentSetting<DistributionSampler> =>
  defineServiceTimeSetting(`exp:${Number(sum(partsMs).toPrecision(6))}`);

export const defineErrorRateSetting = (defaultValue = 0): ComponentSetting<number> => ({
  param: numberParam({
    description: 'the percentage of requests that fail in this component',
    unit: 'share',
    default: defaultValue,
    min: 0,
    max: 1,
  }),
  phrase: '# error rate',
});

/** Defines the size of a response in KB. It affects only the cost of data transfer. */
export const defineResponseSizeSetting = (
  defaultValue: number,
  description: string,
): ComponentSetting<number> => ({
  param: numberParam({ description, unit: 'KB', default: defaultValue, min: 0, max: 5e10 }),
  phrase: 'responses of #',
});

/** The response size of a component that runs application code. */
export const APPLICATION_RESPONSE_SIZE_SETTING = defineResponseSizeSetting(
  DEFAULT_RESPONSE_KB,
  'the response size, for the cost of data transfer (if you omit it, objects read from S3 are added)',
);
/** Defines the number of long-lived connections, which either a client or a WebSocket gateway may state. */
export const defineOpenConnectionsSetting = (description: string): ComponentSetting<number> => ({
  param: intParam({ description, unit: 'connections', default: 0, min: 0, max: 1e10 }),
  phrase: '# connections',
});

/** This is the limit on queueing delay for `sheds load`. The figure is our assumption. */
const DEFAULT_SHEDDING_DELAY_MS = 100;

/** Load shedding refuses requests early, so that those that are admitted still finish in time. */
export const LOAD_SHEDDING_SETTINGS = {
  shedAfter: {
    param: numberParam({
      description: 'refuses requests that have waited this long for a slot (0 means no limit)',
      unit: 'ms',
      default: 0,
      min: 0,
      max: 3_600_000,
    }),
    phrase: 'sheds after #',
  },
  shedAbove: {
    param: intParam({
      description:
        'refuses requests, lowest priority first, when this many are waiting at an instance (0 means only when the queue is full)',
      unit: 'requests',
      default: 0,
      min: 0,
      max: 100_000,
    }),
    phrase: 'sheds above # waiting',
  },
  sheds: definePhraseSetting(
    'sheds load',
    `the same as \`sheds after ${DEFAULT_SHEDDING_DELAY_MS} ms\`, unless another limit for shedding is stated`,
    (text) => (/^sheds load$/i.test(text) ? { text } : undefined),
  ),
} as const;

/** Returns the limits of an instance's wait queue, given its size and the load shedding settings. */
export function getWaitQueueLimits({
  queue,
  sheds,
  shedAbove,
  shedAfter,
}: ComponentSettingValues<typeof LOAD_SHEDDING_SETTINGS> & { readonly queue: number }): Pick<
  QueueingStationSpec,
  'queueLimit' | 'maxQueueDelayMs'
> {
  return {
    queueLimit: shedAbove > 0 ? Math.min(queue, shedAbove) : queue,
    maxQueueDelayMs: shedAfter || (sheds !== 0 && shedAbove === 0 ? DEFAULT_SHEDDING_DELAY_MS : undefined),
  };
}
