/** Turns the phrases of a line that only make sense together, such as `median 20 ms, p99 300 ms`, into settings. */

import { formatCountWithNoun } from '../../lib/format.ts';
import { numberParam } from '../../sim/params.ts';
import { formatDesignDuration, formatRequestRate } from '../model/format.ts';
import type { ComponentSettingDefinitions } from '../model/kind.ts';
import search from '../model/kinds/search.ts';
import { parseDesignSettingValue, SettingValueParseError } from '../model/values.ts';
import { isValidSettingPhrase, parseSettingPhrase } from './phrases.ts';
import { rewriteSettingPhrase } from './rewrites.ts';
import { matchWording } from './wordings.ts';

interface CombinedPhrases {
  readonly phrases: readonly string[];
  /** Sentences that tell the user how the phrases were interpreted. */
  readonly assumptions: readonly string[];
}

type Combiner = (
  name: string,
  definitions: ComponentSettingDefinitions,
  phrases: readonly string[],
) => CombinedPhrases | undefined;

const TIME = String.raw`\d[\d.,]* ?(?:ms|s|secs?|seconds?|min)`;
const DURATION = numberParam({ description: 'time', unit: 'ms', default: 1, min: 0.001, max: 3_600_000 });

function parseMs(text: string | undefined): number | undefined {
  try {
    return text === undefined ? undefined : Number(parseDesignSettingValue(DURATION, text).value);
  } catch (error) {
    if (error instanceof SettingValueParseError) return undefined;
    throw error;
  }
}

/** Returns the first phrase that matches in any wording, followed by the pattern's groups. */
function findPhrase(pattern: RegExp, phrases: readonly string[]): readonly (string | undefined)[] {
  for (const phrase of phrases) {
    const match = matchWording(pattern, phrase);
    if (match) return [phrase, ...match.slice(1)];
  }
  return [];
}

const omit = (phrases: readonly string[], ...used: readonly (string | undefined)[]): readonly string[] =>
  phrases.filter((phrase) => !used.includes(phrase));

/** The quantiles of the standard normal distribution. */
const Z_SCORES: Readonly<Record<string, number>> = {
  median: 0,
  p50: 0,
  p90: 1.2816,
  p95: 1.6449,
  p99: 2.3263,
  'p99.9': 3.0902,
  p999: 3.0902,
};
const PERCENTILE = String.raw`(?<p>median|p(?:50|9[059]|99\.?9))`;
const PERCENTILE_FORMS = [
  `(?:latency |SLA )?${PERCENTILE}(?: latency)?(?: of| is)? (?<time>${TIME})`,
  `(?:latency )?(?<time>${TIME}) (?:at )?${PERCENTILE}(?: latency)?`,
].map((source) => new RegExp(`^${source}$`, 'i'));
/** One percentile does not give the spread. We assume that of a third party, whose p99 is 3.2 times its median. */
const DEFAULT_SIGMA = 0.5;

/** Fits a lognormal processing time to the outermost percentiles, or to a mean and a percentile. */
const combinePercentiles: Combiner = (name, definitions, phrases) => {
  const points = phrases
    .flatMap((phrase) => {
      const { p = '', time } =
        PERCENTILE_FORMS.map((form) => matchWording(form, phrase)).find(Boolean)?.groups ?? {};
      const [z, ms] = [Z_SCORES[p.toLowerCase()], parseMs(time)];
      return z === undefined || ms === undefined ? [] : [{ phrase, z, log: Math.log(ms) }];
    })
    .sort((a, b) => a.z - b.z);
  const [low, high] = [points[0], points.at(-1)];
  if (definitions.work === undefined || low === undefined || high === undefined) return undefined;
  const [mean] = phrases.flatMap((phrase) => {
    const parsed = parseSettingPhrase(definitions, phrase);
    const isTime = 'setting' in parsed && parsed.setting === 'work' && typeof parsed.value === 'object';
    return isTime && 'mean' in parsed.value ? [{ phrase, log: Math.log(parsed.value.mean) }] : [];
  });
  // The mean is exp(mu + sigma^2 / 2), which gives a quadratic equation in sigma.
  const root = mean && Math.sqrt(high.z ** 2 - 2 * (high.log - mean.log));
  const isMeanUsed = low.z === high.z && mean !== undefined && Boolean(root) && high.log > mean.log;
  const sigma =
    low.z < high.z
      ? (high.log - low.log) / (high.z - low.z)
      : isMeanUsed
        ? high.z - Number(root)
        : mean && high.z > 0
          ? (high.log - mean.log) / high.z
          : DEFAULT_SIGMA;
  if (!(sigma >= 0 && sigma <= 5)) return undefined;
  const mu = high.log - high.z * sigma;
  const used = [...points.map(({ phrase }) => phrase), mean?.phrase];
  const describe = (z = 0) => formatDesignDuration(Math.exp(mu + z * sigma));
  return {
    phrases: [...omit(phrases, ...used), `lognormal:${Number(mu.toFixed(4))}:${Number(sigma.toFixed(4))}`],
    assumptions: [
      `The processing time of \`${name}\` is assumed to be lognormal, with a median of ${describe()} and a p99 of ${describe(Z_SCORES.p99)}.`,
    ],
  };
};

const SLOW_SHARE = new RegExp(
  `^(\\d[\\d.]*) ?%(?: of(?: the)? [a-z]+)? (?:takes?|stalls? for|pauses? for) (${TIME})$`,
  'i',
);

/** Reads `20 ms, 1% of calls take 2 s` as a mixture of the two times. */
const combineSlowShare: Combiner = (name, definitions, phrases) => {
  const [slowPhrase, percent, slowTime] = findPhrase(SLOW_SHARE, phrases);
  const [usualPhrase, usualTime] = findPhrase(new RegExp(`^(${TIME})$`, 'i'), phrases);
  const [slowMs, usualMs, share] = [parseMs(slowTime), parseMs(usualTime), Number(percent) / 100];
  if (!definitions.work || slowMs === undefined || usualMs === undefined || !(share > 0 && share < 1))
    return undefined;
  const weights = [1 - share, share].map((weight) => Number(weight.toPrecision(12)));
  return {
    phrases: [
      ...omit(phrases, slowPhrase, usualPhrase),
      `mix:${weights[0]}*exp:${usualMs}+${weights[1]}*fixed:${slowMs}`,
    ],
    assumptions: [`The other requests to \`${name}\` take ${formatDesignDuration(usualMs)} on average.`],
  };
};

const CHECK_INTERVAL = new RegExp(
  `^(?:health[ -]?)?checks?(?: interval| every)? (${TIME})(?: (?:x|×) ?(\\d+))?$`,
  'i',
);
const FAILED_CHECKS =
  /^(?:(?:(?:marked )?(?:unhealthy|down)|ejects?|ejected|removed|evicted|fails? over) after |(?:unhealthy|failure) threshold )?(\d+)(?: (?:consecutive |failed |missed )*(?:failures?|fails?|checks?|misses|strikes?))(?: to \w+(?: \w+)?)?$|^(?:(?:unhealthy|failure) (?:threshold|after)|threshold)(?: of)? (\d+)$/i;

/** A failure is detected after the interval between health checks times the number that must fail. */
const combineHealthChecks: Combiner = (name, definitions, phrases) => {
  const [intervalPhrase, interval, inlineCount] = findPhrase(CHECK_INTERVAL, phrases);
  const [countPhrase, count = inlineCount, threshold = count] = findPhrase(FAILED_CHECKS, phrases);
  const intervalMs = parseMs(interval);
  if (definitions.notices === undefined || intervalMs === undefined || threshold === undefined)
    return undefined;
  const delayMs = intervalMs * Number(threshold);
  return {
    phrases: [...omit(phrases, intervalPhrase, countPhrase), `health checks ${delayMs} ms`],
    assumptions: [
      `\`${name}\` detects a failure after ${threshold} checks, or ${formatDesignDuration(delayMs)}.`,
    ],
  };
};

const MIN_INSTANCES =
  /^min(?:imum)?\.? (\d+)(?: instances| pods| replicas)?(?: \/? ?max(?:imum)?\.? (\d+)(?: \w+)?)?$/i;
const MAX_INSTANCES = /^max(?:imum)?\.? (\d+)(?: instances| pods| replicas)?$/i;

/** Reads `min 4, max 40` as the bounds of autoscaling. */
const combineScalingBounds: Combiner = (name, definitions, phrases) => {
  const [minPhrase, min, inlineMax] = findPhrase(MIN_INSTANCES, phrases);
  const [maxPhrase, max = inlineMax] = findPhrase(MAX_INSTANCES, phrases);
  if (definitions.upTo === undefined || min === undefined || max === undefined) return undefined;
  return {
    phrases: [...omit(phrases, minPhrase, maxPhrase), `${min} instances`, `scales to ${max}`],
    assumptions: [`\`${name}\` starts with its minimum of ${min} instances.`],
  };
};

const POPULATION =
  /^(\d[\d.,]* ?[kmb]?) (?:(?:active|online|concurrent) )?(?!requests)(?:[a-z]+s|connected)$/i;
const SENDING_INTERVAL = new RegExp(
  `^(?:each )?(?:(?:sends?|sending) )?(?:(?:1|an?) )?(?:[a-z]+ ){0,2}(?:every (${TIME})|(?:per|every|an?) (second|minute|hour))(?: each)?$`,
  'i',
);

/** Reads `1M drivers, 1 update every 4 s` as a request rate. */
const combinePopulation: Combiner = (name, definitions, phrases) => {
  if (definitions.sends === undefined) return undefined;
  const [countPhrase, count] = findPhrase(POPULATION, phrases);
  const [intervalPhrase, stated, unit] = findPhrase(SENDING_INTERVAL, phrases);
  const interval = unit === undefined ? stated : `1 ${unit}`;
  const intervalMs = parseMs(interval);
  const parsed = parseSettingPhrase(definitions, `${count}/s`);
  const sendsOnce =
    'setting' in parsed && typeof parsed.value === 'object' && 'rate' in parsed.value
      ? parsed.value
      : undefined;
  if (sendsOnce === undefined || intervalMs === undefined) return undefined;
  const rate = (sendsOnce.rate * 1000) / intervalMs;
  return {
    phrases: [
      ...omit(
        phrases,
        isValidSettingPhrase(definitions, countPhrase ?? '') ? undefined : countPhrase,
        intervalPhrase,
      ),
      `${rate}/s`,
    ],
    assumptions: [`\`${name}\` sends ${formatRequestRate(rate)} in total.`],
  };
};

const SIZE_PER_INSTANCE = /^(\d[\d.,]*) ?(k?)\/s per instance$/i;

/** A kind that has one limit on all requests gets the sum of what its instances handle. */
const combineLimitPerInstance: Combiner = (name, definitions, phrases) => {
  const plain = phrases.map((phrase) =>
    phrase.replace(/ ?[rqt]ps\b/i, '/s').replace(/ each$/i, ' per instance'),
  );
  const [limitPhrase, amount = '', thousands] = findPhrase(SIZE_PER_INSTANCE, plain);
  const [, count] = findPhrase(/^(\d+) instances?$/i, phrases);
  if (!definitions.limit || !definitions.instances || limitPhrase === undefined || count === undefined)
    return undefined;
  const rate = Number(amount.replaceAll(',', '')) * (thousands ? 1000 : 1) * Number(count);
  return {
    phrases: phrases.with(plain.indexOf(limitPhrase), `limit ${rate}/s`),
    assumptions: [`\`${name}\` is limited to ${formatRequestRate(rate)} in total.`],
  };
};

const PRIMARIES =
  /^(\d+) (?:masters|primaries|leaders)(?: ?(?:\+|and|\/) ?(\d+) (?:replicas|slaves|followers))?$/i;

/** In `3 masters + 3 replicas`, the replicas are counted for the whole cluster and not for each primary. */
const combinePrimariesAndReplicas: Combiner = (name, definitions, phrases) => {
  const [primaryPhrase, primaries, inlineReplicas] = findPhrase(PRIMARIES, phrases);
  const replicaPhrase = inlineReplicas
    ? undefined
    : phrases.find((phrase) => /^\d+ (?:read )?(?:replicas|slaves|followers)$/i.test(phrase));
  const perPrimary = Number.parseInt(inlineReplicas ?? replicaPhrase ?? '', 10) / Number(primaries);
  if (!definitions.failover || !Number.isInteger(perPrimary)) return undefined;
  return {
    phrases: [
      ...omit(phrases, primaryPhrase, replicaPhrase),
      `${primaries} shards`,
      `${perPrimary} replicas`,
    ],
    assumptions: [
      `\`${name}\` is assumed to have ${formatCountWithNoun(perPrimary, 'replica')} for each of its ${primaries} primaries.`,
    ],
  };
};

/** A search cluster's threads belong to its nodes, so threads per copy of a shard also say how large it is. */
const combineThreadsPerCopy: Combiner = (name, definitions, phrases) => {
  const [threadPhrase, threads] = findPhrase(
    /^(\d+) (?:search )?threads per (?:shard copy|copy|replica)$/i,
    phrases,
  );
  if (definitions !== search.settings || threads === undefined) return undefined;
  const [nodes, shards, replicas = search.settings.replicas.param.default] = [
    'instances',
    'shards',
    'replicas',
  ].map((setting) =>
    phrases
      .flatMap((phrase) => rewriteSettingPhrase(search, phrase)?.phrases ?? phrase)
      .map((phrase) => parseSettingPhrase(definitions, phrase))
      .flatMap((parsed) => ('setting' in parsed && parsed.setting === setting ? Number(parsed.value) : []))
      .at(0),
  );
  if (shards === undefined) return undefined;
  const copies = shards * (1 + Number(replicas));
  const cores = Math.ceil((Number(threads) * copies) / (nodes ?? copies));
  return {
    phrases: [...omit(phrases, threadPhrase), `${nodes ?? copies} nodes`, `${cores} vCPUs`],
    assumptions: [
      `\`${name}\` is modeled as ${nodes ?? copies} nodes with ${cores} vCPUs each, one for each search thread.`,
    ],
  };
};

/** `read-heavy` stands for an assumed share, so a stated one replaces it. */
const dropVagueMix: Combiner = (_name, _definitions, phrases) => {
  const [vague] = findPhrase(/^(?:(?:read|write)[ -]heavy|mostly (?:reads|writes))$/i, phrases);
  const hasShare = phrases.some((phrase) => /\d ?% (?:read|write)|\d:\d.*read/i.test(phrase));
  return hasShare ? { phrases: omit(phrases, vague), assumptions: [] } : undefined;
};

export const combineSettingPhrases = (
  name: string,
  definitions: ComponentSettingDefinitions,
  phrases: readonly string[],
): CombinedPhrases =>
  [
    combinePercentiles,
    combineSlowShare,
    combineHealthChecks,
    combineScalingBounds,
    combinePopulation,
    combineLimitPerInstance,
    combinePrimariesAndReplicas,
    combineThreadsPerCopy,
    dropVagueMix,
  ].reduce<CombinedPhrases>(
    (earlier, combine) => {
      const next = combine(name, definitions, earlier.phrases);
      return next ? { ...next, assumptions: [...earlier.assumptions, ...next.assumptions] } : earlier;
    },
    { phrases, assumptions: [] },
  );
