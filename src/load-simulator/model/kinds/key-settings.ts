import { type KeyDistribution, numberParam, parseKeyDistribution } from '@quorum/sim';
import type { ComponentSetting } from '../kind.ts';

/**
 * The default popularity of a data store's keys. Reads favor recently written keys as in a Zipf distribution,
 * which decides how many of them are stale, but no key is hot enough to contend for a lock or to unbalance a
 * shard. A true `zipf:1` sends 8% of all requests to one key, which would make most designs fail for a reason
 * that their author never stated.
 */
const TYPICAL_KEYS: KeyDistribution = { ...parseKeyDistribution('zipf:1'), text: 'typical' };

/** Returns the distribution if it makes some keys hot, and otherwise `undefined`. */
export const getSkewedKeys = (keys: KeyDistribution): KeyDistribution | undefined =>
  [TYPICAL_KEYS.text, 'uniform', 'zipf:0', 'hot:0'].includes(keys.text) ? undefined : keys;

export const ROWS_SETTING: ComponentSetting<KeyDistribution> = {
  param: {
    type: 'skew',
    description:
      'how requests spread over rows: `typical` (none is hot), `uniform`, `zipf:1`, or a phrase such as `hot row 80%`',
    unit: '',
    default: TYPICAL_KEYS.text,
    parse: (text, name) => (text === TYPICAL_KEYS.text ? TYPICAL_KEYS : parseKeyDistribution(text, name)),
  },
  phrase: 'rows #',
  alternativePhrases: ['keys #'],
};

export const defineReadShareSetting = (defaultValue: number): ComponentSetting<number> => ({
  param: numberParam({
    description: 'the percentage of requests that are reads, unless the client says which they are',
    unit: 'share',
    default: defaultValue,
    min: 0,
    max: 1,
  }),
  phrase: '# reads',
});

export const HOT_SHARD_SETTING: ComponentSetting<number> = {
  param: numberParam({
    description: 'the percentage of requests that go to one shard (0% spreads them evenly)',
    unit: 'share',
    default: 0,
    min: 0,
    max: 1,
  }),
  phrase: '# on one shard',
  alternativePhrases: ['# of traffic on one shard'],
};
