/** The settings and rules for sizing a component by the rate that it handles instead of by its threads or cores. */

import { numberParam } from '@quorum/sim';
import type { ComponentSetting } from '../kind.ts';
import { RateLimitGate } from '../mechanisms/gates.ts';
import type { QueueingStationSpec } from '../mechanisms/station.ts';

/** @param noun What has this capacity, such as `node`. */
export const defineCapacitySetting = (noun: string): ComponentSetting<number> => ({
  param: numberParam({
    description: `the most operations that one ${noun} can run (0 leaves that to its other settings)`,
    unit: 'per second',
    default: 0,
    min: 0,
    max: 1e9,
  }),
  phrase: `# per ${noun}`,
  ...(noun !== 'instance' && { alternativePhrases: ['# per instance'] }),
});

/** @param defaultValue The limit per second, or 0 for none. */
export const defineRateLimitSetting = (defaultValue: number): ComponentSetting<number> => ({
  param: numberParam({
    description: 'the rate limit (excess requests are throttled, and 0 means no limit)',
    unit: 'per second',
    default: defaultValue,
    min: 0,
    max: 1e9,
  }),
  phrase: 'limit #',
});

/** Returns the part of a station that enforces a rate limit, which is nothing for a limit of 0. */
export const toRateLimitSpec = (perSecond: number): Pick<QueueingStationSpec, 'createGate'> =>
  perSecond > 0 ? { createGate: () => new RateLimitGate(perSecond) } : {};

/** Models a capacity per second as the CPU time that makes an instance's cores saturate at that rate. */
export const toCapacityCpuSpec = (capacity: number, cores: number): QueueingStationSpec['cpu'] =>
  capacity === 0 ? undefined : { cores: cores || 1, timeMs: (1000 * (cores || 1)) / capacity };
