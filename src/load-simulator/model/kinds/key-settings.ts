import { type KeyDistribution, numberParam, parseKeyDistribution } from '@quorum/sim';
import type { ComponentSetting, PhraseRewrite } from '../kind.ts';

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

export const defineKeysSetting = (noun: 'rows' | 'keys'): ComponentSetting<KeyDistribution> => ({
  param: {
    type: 'skew',
    description: `how requests spread over ${noun}: \`typical\` (none is hot), \`uniform\`, \`zipf:1\`, or a phrase such as \`hot ${noun.slice(0, -1)} 80%\``,
    unit: '',
    default: TYPICAL_KEYS.text,
    parse: (text, name) => (text === TYPICAL_KEYS.text ? TYPICAL_KEYS : parseKeyDistribution(text, name)),
  },
  phrase: `${noun} #`,
  ...(noun === 'rows' && { alternativePhrases: ['keys #'] }),
});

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

export const HOT_KEY_REWRITES: readonly PhraseRewrite[] = [
  {
    examples: ['hot key 20%', 'hot row 20%'],
    pattern: /^hot (?:key|row) (\d+(?:\.\d+)?) ?%$/i,
    toPhrases: ([, percent]) => [`keys hot:${Number((Number(percent) / 100).toPrecision(12))}`],
  },
  {
    examples: ['one hot key', 'one hot row'],
    pattern: /^one hot (?:key|row)$/i,
    toPhrases: () => ['keys hot:1'],
    assumption:
      'is taken to mean that every request is for the same key. To give a share, write `hot key 20%`',
  },
  {
    examples: ['zipf:1', 'uniform'],
    pattern: /^(?:zipf:\d+(?:\.\d+)?|uniform)$/i,
    toPhrases: ([distribution]) => [`keys ${distribution}`],
  },
];

export const WRITE_SHARE_REWRITE: PhraseRewrite = {
  examples: ['90% writes'],
  pattern: /^(\d+(?:\.\d+)?) ?% writes$/i,
  toPhrases: ([, percent]) => [`${Number((100 - Number(percent)).toPrecision(12))}% reads`],
};

/** The name of a partition key is kept as a note, because only the skew of its values affects a run. */
export const PARTITION_KEY_REWRITE: PhraseRewrite = {
  examples: ['sharded by user id'],
  pattern: /^sharded by [\p{L}(][^%]*$/iu,
  toPhrases: () => [],
  assumption:
    'does not tell the simulation how popular each key is, so traffic is spread evenly unless you also give a skew, such as `keys zipf:1` or `hot key 20%`',
};
