/** The settings and rules for sizing a component by the rate that it handles instead of by its threads or cores. */

import { numberParam } from '../../../sim/params.ts';
import type { ComponentSetting, PhraseRewrite } from '../kind.ts';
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
});

const RATE = String.raw`(\d[\d.,]* ?[km]?) ?(?:(?:reads|writes|inserts|ops|docs) ?)?(?:/ ?s(?:ec(?:ond)?)?|per sec(?:ond)?|[rqtw]ps|iops)`;
const VERB = `(?:(?:can )?(?:handles?|serves?|sustains?|supports?|process(?:es)?|does|do|takes?)|(?:max )?(?:capacity|throughput)(?: of)?|good for|rated(?: at| for)?|max(?:es out at)?|tops out at|limit(?:ed to)?|rate[ -]limit(?:ed)?(?: to| at| of)?|quota)`;
const CAPACITY = `(?:${VERB} )?(?:up to )?${RATE}(?: (?:capacity|throughput|limit|max))?`;
const UNIT = '(?:instance|node|shard|broker|replica|worker|consumer|server|pod)';

/** Matches a rate that does not say whether it is for each instance or for all of them. */
export const UNSCOPED_CAPACITY = new RegExp(`^${CAPACITY}$`, 'i');

/** Rewrites `each handles 5k rps` and the like as `5k/s per node`. */
export const createCapacityRewrites = (noun: string): readonly PhraseRewrite[] =>
  [`${CAPACITY} (?:each|per ${UNIT})`, `(?:each(?: ${UNIT})?|per[ -]${UNIT}) ${CAPACITY}`].map((source) => ({
    pattern: new RegExp(`^${source}$`, 'i'),
    toPhrases: ([, amount = '']) => [`${amount.trim()}/s per ${noun}`],
  }));

/** Rewrites `capacity 100k rps` and the like for a kind that has one limit on all of its requests. */
export const LIMIT_REWRITES: readonly PhraseRewrite[] = [
  { pattern: UNSCOPED_CAPACITY, toPhrases: ([, amount = '']) => [`limit ${amount.trim()}/s`] },
  { pattern: /^(?:no (?:rate )?limit|unlimited(?: capacity)?)$/i, toPhrases: () => ['limit 0/s'] },
];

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
  alternativePhrases: ['limited to #', 'at most #', 'throttles at #', 'rate limit #', 'quota #'],
});

/** Returns the part of a station that enforces a rate limit, which is nothing for a limit of 0. */
export const toRateLimitSpec = (perSecond: number): Pick<QueueingStationSpec, 'createGate'> =>
  perSecond > 0 ? { createGate: () => new RateLimitGate(perSecond) } : {};

/** Models a capacity per second as the CPU time that makes an instance's cores saturate at that rate. */
export const toCapacityCpuSpec = (capacity: number, cores: number): QueueingStationSpec['cpu'] =>
  capacity === 0 ? undefined : { cores: cores || 1, timeMs: (1000 * (cores || 1)) / capacity };
