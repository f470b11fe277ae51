import { type KeyDistribution, parseKeyDistribution } from '../../../sim/keys.ts';
import { numberParam } from '../../../sim/params.ts';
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
  alternativePhrases: [noun === 'rows' ? 'keys #' : 'rows #', 'skew #', 'key distribution #'],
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
  alternativePhrases: ['reads #'],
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
  alternativePhrases: ['hot shard #', 'hottest shard #', '# hot shard'],
};

const NUMBER = String.raw`(\d+(?:\.\d+)?)`;
const PERCENT = `${NUMBER} ?%`;
const TRAFFIC =
  '(?: of)?(?: the| all)?(?: traffic| requests| writes| reads| load| queries| updates| events| messages| records| orders| ops| operations| lookups| gets| hits| views| transactions| txns| volume| calls)?';
const GOES_TO = '(?:(?:go(?:es)?|lands?) )?(?:on|to|for|hits?|targets?|touch(?:es)?|updates?)';
const ONE = '(?:one|1|a|a single|single|the|the same)';
const KEY =
  '(?:key|row|partition|partition key|item|counter|record|sku|product|user|account|tenant|celebrity|merchant|customer|seller|channel|room|post|tweet|video|link|url|page|city|symbol|device|campaign|ad|game|match|show|event|hashtag|document|doc|auction|listing|creator|org)';
const HOT = '(?:hot|hottest|top|busiest|biggest|largest|most popular|popular|viral)';
const GETS =
  '(?:gets|takes|receives|sees|has|is|with|at|of|sends|produces|generates|makes up|accounts for|carries|handles|draws)';
const createPattern = (source: string) => new RegExp(`^(?:${source})$`, 'i');
const toHotKeyPhrases = ([, percent]: readonly string[]) => [
  `keys hot:${Number((Number(percent) / 100).toPrecision(12))}`,
];

export const HOT_KEY_REWRITES: readonly PhraseRewrite[] = [
  ...[
    `(?:${ONE} )?${HOT}[ -]?${KEY}s?(?: ${GETS})? ${PERCENT}${TRAFFIC}`,
    `${ONE} ${KEY} ${GETS} ${PERCENT}${TRAFFIC}`,
    `${PERCENT}${TRAFFIC} ${GOES_TO} ${ONE} (?:${HOT} )?${KEY}`,
    `${PERCENT} hot ${KEY}s?`,
    // What follows names the key, unless it speaks of several.
    `(?:${ONE} )?hot[ -]?${KEY} ${PERCENT}${TRAFFIC} ${GOES_TO} ${ONE} (?!.*(?:s|%)$)[\\w -]+`,
  ].map((source) => ({ pattern: createPattern(source), toPhrases: toHotKeyPhrases })),
  {
    pattern: createPattern(
      `(?:${ONE} )?hot[ -]?${KEY}|(?:all${TRAFFIC} ${GOES_TO} )?(?:one|a single|single|the same) (?:key|row|counter)`,
    ),
    toPhrases: () => ['keys hot:1'],
    assumption:
      'is taken to mean that every request is for the same key. To give a share, write `hot key 20%`',
  },
  {
    pattern: createPattern(`(?:zipf(?:ian)?|skewed)(?:[ :]${NUMBER})?(?: keys| rows| distribution)?`),
    toPhrases: ([, exponent = '1']) => [`keys zipf:${exponent}`],
  },
  {
    pattern: createPattern(
      'uniform(?: keys| rows| distribution)?|(?:keys )?(?:(?:uniformly|evenly) (?:distributed|spread)|(?:spread|distributed) evenly)|even (?:spread|distribution)|no (?:skew|hot (?:keys?|rows?|partitions?|spots?))',
    ),
    toPhrases: () => ['keys uniform'],
  },
];

export const HOT_SHARD_REWRITES: readonly PhraseRewrite[] = [
  `${PERCENT}${TRAFFIC} ${GOES_TO} ${ONE} (?:${HOT} )?shard`,
  `(?:${ONE} )?(?:${HOT} )?shard ${GETS} ${PERCENT}${TRAFFIC}`,
].map((source) => ({
  pattern: createPattern(source),
  toPhrases: ([, percent]) => [`${percent}% on one shard`],
}));

const toReadPhrases = (reads: number, writes: number) => [
  `${Number(((100 * reads) / (reads + writes)).toPrecision(12))}% reads`,
];

export const READ_SHARE_REWRITES: readonly PhraseRewrite[] = [
  {
    pattern: createPattern(`${PERCENT} (?:writes?|updates|inserts)|writes? ${PERCENT}`),
    toPhrases: ([, before, after]) => toReadPhrases(100 - Number(before ?? after), Number(before ?? after)),
  },
  {
    pattern: createPattern(`(?:read[ /:-](?:to[ -])?write(?: ratio)? )${NUMBER}[:/]${NUMBER}`),
    toPhrases: ([, reads, writes]) => toReadPhrases(Number(reads), Number(writes)),
  },
  {
    pattern: createPattern(`${NUMBER}[:/]${NUMBER} reads?[ /:-](?:to[ -])?writes?(?: ratio)?`),
    toPhrases: ([, reads, writes]) => toReadPhrases(Number(reads), Number(writes)),
  },
  { pattern: createPattern('writes?[ -]only|(?:all|only) writes'), toPhrases: () => ['0% reads'] },
  { pattern: createPattern('reads?[ -]only|(?:all|only) reads'), toPhrases: () => ['100% reads'] },
];

const PARTITION_KEY_ASSUMPTION =
  'does not tell the simulation how popular each key is, so traffic is spread evenly unless you also give a skew, such as `keys zipf:1` or `hot key 20%`';
const KEY_NAME = String.raw`[\p{L}(][^%]*`;

/** The name of a partition key is kept as a note, because only the skew of its values affects a run. */
export const PARTITION_KEY_REWRITES: readonly PhraseRewrite[] = [
  {
    pattern: new RegExp(
      `^(?:(?:partition|shard|sharding|routing) key[ :=]+|(?:hash[ -])?(?:shard|partition|key)(?:ed)? (?:by|on) )${KEY_NAME}$`,
      'iu',
    ),
    toPhrases: () => [],
    assumption: PARTITION_KEY_ASSUMPTION,
  },
  {
    pattern:
      /^(?:pk|(?:(?:hash|primary|message|record) )?key)(?: is)?[ :=]+(?!uniform|typical|zipf|hot|skew|dist|random)[a-z_]\w*(?: id)?$/i,
    toPhrases: () => [],
    assumption: PARTITION_KEY_ASSUMPTION,
  },
  {
    pattern: new RegExp(
      String.raw`^(\d[\d,]* (?:shards|partitions)|sharded \d+ ways) (?:by|on|keyed by) ${KEY_NAME}$`,
      'iu',
    ),
    toPhrases: ([, shards = '']) => [shards],
    assumption: PARTITION_KEY_ASSUMPTION,
  },
];
