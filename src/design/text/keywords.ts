/**
 * Reads a phrase that matches no pattern by its amount and its keywords, in any order. For example,
 * `account concurrency limit 1000` becomes `concurrency 1,000`. The caller must tell the user about the reading.
 */
import type { ComponentSetting, ComponentSettingDefinitions } from '../model/kind.ts';
import { parseDesignSettingValue, SettingValueParseError } from '../model/values.ts';
import { formatSettingPhrase } from './phrases.ts';
import { formatTruncatedInlineCode } from './remark.ts';
import { listWordings } from './wordings.ts';

const AMOUNT =
  /(?<![\w.$-])\d[\d,]*(?:\.\d+)?(?: ?[km]\b|[km](?=[rqt]ps))?(?: ?(?:%|\/ ?(?:s|sec|second|min|minute)\b|(?:per second|[rqt]ps|ms|s|secs?|seconds?|mins?|minutes?|h|hrs?|hours?|days?|weeks?|months?|years?|[kmg]b)\b))?/gi;

const toWordSet = (words: string): ReadonlySet<string> => new Set(words.split(' '));

const SYNONYMS: Readonly<Record<string, string>> = {
  maximum: 'max',
  cap: 'limit',
  capped: 'limit',
  limited: 'limit',
  ceiling: 'limit',
  throttled: 'throttle',
  throttling: 'throttle',
  interval: 'every',
  ratio: 'rate',
  concurrently: 'concurrent',
  simultaneous: 'concurrent',
  healthcheck: 'health check',
  probe: 'check',
  expire: 'expiry',
  expiration: 'expiry',
  delay: 'latency',
  wcu: 'write capacity unit',
  rcu: 'read capacity unit',
};
const FILLER = toWordSet('a an the of is are has have with in its it set get');
const MACHINES = toWordSet(
  'instance node server host pod box machine vm container shard broker copy replica master',
);
const UNITS_OF_WORK = toWordSet(
  'request req query call message msg job lookup op operation transaction event invocation execution',
);
/** These words leave the meaning of a count or a rate unchanged. With a time, `max` would describe a timeout. */
const SIZE_WORDS = toWordSet(
  'at to max limit account size count number configured default hard allow allowed accept',
);
const SHARE_WORDS = toWordSet('at load traffic all only');
const TIME_WORDS = toWordSet('time take period automatic auto');
const BYTE_WORDS = toWordSet('per size');
/** These words name the work that a processing time is spent on, as in `5 ms to publish`. */
const ACTIVITY_WORDS = toWordSet(
  'produce publish enqueue send ack append put fetch handle process serve route routing proxy auth jwt tls first byte ttfb edge network hop added extra',
);

interface Keywords {
  readonly words: readonly string[];
  /** Whether the amount is said to be for each instance or for all of them together. */
  readonly scope?: 'each' | 'total';
  /** The amount is said to be per request, which only a time or a size can be. */
  readonly isPerRequest: boolean;
}

const toSingular = (word: string): string => word.replace(/(?<=..)ies$/, 'y').replace(/(?<=.[^s])s$/, '');

function extractKeywords(text: string): Keywords {
  const tokens = text
    .toLowerCase()
    .replaceAll('/', ' per ')
    .split(/[\s:=_#-]+/)
    .filter((word) => word !== '' && !FILLER.has(word))
    .map(toSingular)
    .flatMap((word) => ((Object.hasOwn(SYNONYMS, word) && SYNONYMS[word]) || word).split(' '))
    .filter((word) => !FILLER.has(word));
  const words: string[] = [];
  let scope: Keywords['scope'];
  let isPerRequest = false;
  for (let i = 0; i < tokens.length; i++) {
    const [word = '', next = ''] = tokens.slice(i);
    if ((word === 'per' || word === 'each') && (MACHINES.has(next) || UNITS_OF_WORK.has(next))) {
      if (MACHINES.has(next)) scope = 'each';
      else isPerRequest = true;
      i++;
    } else if (word === 'each') scope = 'each';
    else if (word === 'total' || word === 'overall') scope = 'total';
    else words.push(word);
  }
  return { words, scope, isPerRequest };
}

interface SettingKeywords {
  readonly definition: ComponentSetting<unknown>;
  /** The keywords of each of the setting's phrases. */
  readonly forms: readonly Keywords[];
  readonly vocabulary: ReadonlySet<string>;
}

const keywordCache = new WeakMap<ComponentSettingDefinitions, readonly SettingKeywords[]>();

function getSettingKeywords(settings: ComponentSettingDefinitions): readonly SettingKeywords[] {
  const known =
    keywordCache.get(settings) ??
    Object.values(settings)
      .filter(({ param }) => ['int', 'number', 'distribution', 'arrivals'].includes(param.type))
      .map((definition) => {
        const forms = [definition.phrase, ...(definition.alternativePhrases ?? [])].map(extractKeywords);
        return { definition, forms, vocabulary: new Set(forms.flatMap(({ words }) => words)) };
      });
  keywordCache.set(settings, known);
  return known;
}

/** Checks that a phrase has all the keywords of one form, and no other word that could change its meaning. */
function fitsSetting({ definition, forms, vocabulary }: SettingKeywords, phrase: Keywords): boolean {
  const { type, unit } = definition.param;
  const isTime = type === 'distribution' || unit === 'ms';
  // A time, a size or a percentage is the same for one instance as for all of them.
  const isAdditive = !isTime && unit !== 'share' && unit !== 'KB';
  if (phrase.isPerRequest && isAdditive) return false;
  const harmless = isTime
    ? TIME_WORDS
    : unit === 'share'
      ? SHARE_WORDS
      : isAdditive
        ? SIZE_WORDS
        : BYTE_WORDS;
  const isActivity = (word: string) =>
    type === 'distribution' &&
    (ACTIVITY_WORDS.has(word) ||
      (/^(?:to|at|per)$/.test(word) && phrase.words.some((other) => ACTIVITY_WORDS.has(other))));
  return forms.some((form) => {
    const isPerInstance = form.scope === 'each' || definition.isPerInstance === true;
    const hasSameScope =
      phrase.scope === undefined ? form.scope === undefined : (phrase.scope === 'each') === isPerInstance;
    return (
      (isAdditive ? hasSameScope : phrase.scope !== 'total') &&
      form.words.every((word) => phrase.words.includes(word)) &&
      phrase.words.every(
        (word) =>
          UNITS_OF_WORK.has(word) ||
          isActivity(word) ||
          (harmless.has(word) && (form.words.length > 0 || !isAdditive)) ||
          (form.words.length > 0 && vocabulary.has(word)),
      )
    );
  });
}

/** Returns the standard phrase of the only setting that the text can be about, or `undefined` if there is none. */
export function matchSettingByKeywords(
  settings: ComponentSettingDefinitions,
  text: string,
): string | undefined {
  // The plainest wordings drop words such as `max` and `per request`, which the match must see.
  const wordings = listWordings(text).filter(({ isComplete }) => isComplete);
  for (const { text: wording } of wordings) {
    const [amount, otherAmount] = wording.match(AMOUNT) ?? [];
    if (amount === undefined || otherAmount !== undefined) continue;
    const keywords = extractKeywords(wording.replace(AMOUNT, ' '));
    const readings = getSettingKeywords(settings)
      .filter((setting) => fitsSetting(setting, keywords))
      .flatMap(({ definition }) => formatReading(definition, amount) ?? []);
    if (readings.length > 0) return readings.length === 1 ? readings[0] : undefined;
  }
  return undefined;
}

function formatReading(definition: ComponentSetting<unknown>, amount: string): string | undefined {
  const { type, unit } = definition.param;
  // Guessing the unit as well as the setting would be one guess too many.
  const needsUnit = type === 'arrivals' || unit === 'share' || unit === 'per second';
  if (needsUnit && /^[\d.,]+ ?[km]?$/i.test(amount)) return undefined;
  try {
    return formatSettingPhrase(definition, parseDesignSettingValue(definition.param, amount).value);
  } catch (error) {
    if (error instanceof SettingValueParseError) return undefined;
    throw error;
  }
}

/** Returns the sentence that shows the user how a phrase was read. */
export const describeKeywordReading = (phrase: string, standardPhrase: string): string =>
  `${formatTruncatedInlineCode(phrase)} was interpreted as ${formatTruncatedInlineCode(standardPhrase)}.`;
