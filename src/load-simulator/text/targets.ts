/** Parses and formats targets (SLOs) such as `p99 < 300 ms`, `availability 99.9%` or `at most $2,000 per month`. */

import { numberParam } from '@quorum/sim';
import { computeEditDistance, DAY_MS } from '@quorum/util';
import type { DesignTarget } from '../model/design.ts';
import {
  formatDesignSettingValue,
  parseDesignSettingValue,
  SettingValueParseError,
} from '../model/values.ts';

const YEAR_MS = 365 * DAY_MS;
const time = numberParam({ description: 'time', unit: 'ms', default: 100, min: 0.001, max: YEAR_MS });
const share = numberParam({ description: 'share', unit: 'share', default: 0.99, min: 0, max: 1 });
const money = numberParam({ description: 'money', unit: 'dollars', default: 1000, min: 0, max: 1e12 });
const rate = numberParam({ description: 'rate', unit: 'per second', default: 100, min: 0.001, max: 1e12 });

/** The examples that help and error messages show. */
export const EXAMPLE_DESIGN_TARGETS = [
  'p99 < 300 ms',
  'mean latency < 100 ms',
  'availability 99.9%',
  'throughput >= 5,000/s',
  'message age < 1 min',
  'at most 1% stale reads',
  'at most $2,000 per month',
] as const;

const BELOW = ' ?<=? ?';
const DURATION = String.raw`(?<ms>[\d.][\d.,]* ?[a-zµ]*)`;
const PERCENT = String.raw`(?<percent>[\d.,]+ ?%?)`;
const PERCENTILE = String.raw`p(?<percentile>\d+(?:\.\d+)?)`;
const FOR_SCOPE = '(?: for (?<scope>[^,:<>]+?))?';
const IN_SCOPE = '(?: in (?<scope>[^,:<>]+?))?';
const NINES = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

type Captures = Readonly<Record<string, string | undefined>>;

/** One way to write a target. */
interface TargetForm {
  /** The wordings that `pattern` accepts, as the reference lists them. */
  readonly examples: readonly string[];
  readonly pattern: RegExp;
  /** @throws SettingValueParseError if a captured value is invalid. */
  create(captures: Captures): DesignTarget;
}

const parseAmount = (param: typeof time, text: string | undefined) =>
  parseDesignSettingValue(param, text ?? '').value as number;
const toScope = (scope: string | undefined) => (scope === undefined ? {} : { scope });
const compile = (source: string) => new RegExp(`^${source}$`, 'i');
const complement = (fraction: number) => Number((1 - fraction).toPrecision(12));

function createLatencyTarget({ percentile = '', scope, ms }: Captures): DesignTarget {
  // By convention, p999 is the 99.9th percentile.
  const percent = Number(percentile.replace(/^(?!100$)(\d\d)(\d+)$/, '$1.$2'));
  if (!(percent > 0 && percent <= 100))
    throw new SettingValueParseError('a percentile must be above 0 and at most 100');
  return {
    kind: 'latency',
    share: Number((percent / 100).toPrecision(12)),
    ms: parseAmount(time, ms),
    ...toScope(scope),
  };
}

const createAvailabilityTarget = ({ percent, scope }: Captures): DesignTarget => ({
  kind: 'availability',
  share: parseAmount(share, percent),
  ...toScope(scope),
});
const createMessageAgeTarget = ({ scope, ms }: Captures): DesignTarget => ({
  kind: 'message-age',
  ms: parseAmount(time, ms),
  ...toScope(scope),
});

const FORMS: readonly TargetForm[] = [
  {
    examples: ['p99 < 300 ms', 'p99 below 300 ms', 'p99 latency < 300 ms', 'p99 for shoppers < 300 ms'],
    pattern: compile(`${PERCENTILE}(?: latency)?${FOR_SCOPE}(?:${BELOW}| below )${DURATION}`),
    create: createLatencyTarget,
  },
  {
    examples: ['Latency: under 200ms p99'],
    pattern: compile(`latency under ${DURATION} ${PERCENTILE}`),
    create: createLatencyTarget,
  },
  {
    examples: ['mean latency < 100 ms', 'mean latency for shoppers < 100 ms'],
    pattern: compile(`mean latency${FOR_SCOPE}${BELOW}${DURATION}`),
    create: ({ scope, ms }) => ({ kind: 'mean-latency', ms: parseAmount(time, ms), ...toScope(scope) }),
  },
  {
    examples: ['availability 99.9%', 'availability 99.9% for shoppers'],
    pattern: compile(`availability ${PERCENT}${FOR_SCOPE}`),
    create: createAvailabilityTarget,
  },
  {
    examples: ['availability for shoppers 99.9%'],
    pattern: compile(`availability${FOR_SCOPE} ${PERCENT}`),
    create: createAvailabilityTarget,
  },
  {
    examples: ['99.9% availability', '99.9% availability for shoppers'],
    pattern: compile(`${PERCENT} availability${FOR_SCOPE}`),
    create: createAvailabilityTarget,
  },
  {
    examples: ['four nines'],
    pattern: compile(`(?<count>${NINES.join('|')}) nines`),
    create: ({ count = '' }) => ({
      kind: 'availability',
      share: complement(10 ** -(NINES.indexOf(count.toLowerCase()) + 1)),
    }),
  },
  {
    examples: ['error rate < 0.1%', 'error rate for shoppers < 0.1%'],
    pattern: compile(String.raw`error rate${FOR_SCOPE}${BELOW}(?<percent>[\d.,]+ ?%)`),
    create: ({ percent, scope }) => ({
      kind: 'availability',
      share: complement(parseAmount(share, percent)),
      ...toScope(scope),
    }),
  },
  {
    examples: ['throughput >= 5,000/s', 'throughput for shoppers >= 5,000/s'],
    pattern: compile(String.raw`throughput${FOR_SCOPE} ?>=? ?(?<perSecond>\d.*)`),
    create: ({ perSecond, scope }) => ({
      kind: 'throughput',
      perSecond: parseAmount(rate, perSecond),
      ...toScope(scope),
    }),
  },
  {
    examples: ['message age < 1 min', 'message age in emails < 1 min'],
    pattern: compile(`message age${IN_SCOPE}${BELOW}${DURATION}`),
    create: createMessageAgeTarget,
  },
  {
    examples: ['consumer lag < 10 s', 'consumer lag of mailer < 10 s'],
    pattern: compile(`consumer lag(?: of (?<scope>[^,:<>]+?))?${BELOW}${DURATION}`),
    create: createMessageAgeTarget,
  },
  {
    examples: ['freshness < 2 min', 'freshness in emails < 2 min'],
    pattern: compile(`freshness${IN_SCOPE}${BELOW}${DURATION}`),
    create: ({ scope, ms }) => ({
      kind: 'message-age',
      ms: parseAmount(time, ms),
      isEndToEnd: true,
      ...toScope(scope),
    }),
  },
  {
    examples: ['at most 1% stale reads', 'no stale reads', 'no stale reads in orders'],
    pattern: compile(String.raw`(?:no|at most (?<percent>[\d.,]+ ?%)) stale reads${IN_SCOPE}`),
    create: ({ percent = '0%', scope }) => ({
      kind: 'stale-reads',
      share: parseAmount(share, percent),
      ...toScope(scope),
    }),
  },
  {
    examples: ['at most $2,000 per month'],
    pattern: compile(String.raw`at most \$(?<dollars>[\d.,]+ ?[km]?) per month`),
    create: ({ dollars }) => ({ kind: 'cost', dollars: parseAmount(money, dollars) }),
  },
];

/** Lists every way to write a target, with the wordings of one form in one array. */
export const listTargetWordings = (): readonly (readonly string[])[] => FORMS.map(({ examples }) => examples);

/** Even a target that includes a name is much shorter than this. */
const MAX_TARGET_LENGTH = 200;

export type DesignTargetParseResult = { readonly target: DesignTarget } | { readonly reason: string };

/** Returns the target, the reason why its value is invalid, or undefined if the text has no known form. */
export function parseDesignTarget(written: string): DesignTargetParseResult | undefined {
  const text = written.trim().replace(/\s+/g, ' ');
  if (text.length > MAX_TARGET_LENGTH) return undefined;
  let failure: DesignTargetParseResult | undefined;
  for (const { pattern, create } of FORMS) {
    const match = pattern.exec(text);
    if (!match) continue;
    try {
      return { target: create(match.groups ?? {}) };
    } catch (error) {
      if (!(error instanceof SettingValueParseError)) throw error;
      failure ??= { reason: error.message };
    }
  }
  return failure;
}

/** The words that mark a line as an SLO, each with the example to suggest if the line is invalid. */
const TARGET_TOPICS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:mean|average|avg) (?:latency|response time)\b/i, 'mean latency < 100 ms'],
  [/\b(?:t?p\d{2,}|percentile|median|latency|response times?|responds? (?:with)?in)\b/i, 'p99 < 300 ms'],
  [/\b(?:error|failure) rate\b|^(?:errors|failures|5xx)\b/i, 'error rate < 0.1%'],
  [/\b(?:availability(?! zones?)|available|uptime|downtime|nines|success|answered)\b/i, 'availability 99.9%'],
  [/\bthroughput\b|^(?:handle|sustain|support)s? \d/i, 'throughput >= 5,000/s'],
  [/\b(?:message age|consumer lag|older than|(?:delivered|processed) (?:with)?in)\b/i, 'message age < 1 min'],
  [/\bfreshness\b/i, 'freshness < 2 min'],
  [/\b(?:stale|staleness)\b/i, 'at most 1% stale reads'],
  [/\b(?:budget|costs?)\b|\$[\d.,]+k? ?(?:a |per |\/)mo/i, 'at most $2,000 per month'],
];

/** A label that introduces SLOs without saying what they measure, as in `SLO: p95 < 200 ms`. */
const GENERIC_LABEL = /^(?:sl[oa]|target|goal|objective|nfr|(?:non[- ]?functional )?requirement)s?$/i;
const METRIC_LABEL =
  /^(?:\S+ )?(?:t?p\d[\d.]*|latency|response time|availability|uptime|error rate|throughput|freshness|budget|cost|sl[oa])(?: (?:sl[oa]|target|goal))?$/i;

/** Checks whether the text before a colon introduces SLOs instead of naming a component. */
export const isTargetLabel = (label: string): boolean =>
  GENERIC_LABEL.test(label) || METRIC_LABEL.test(label);

/** Checks whether text that could not be parsed was probably meant as an SLO. */
export const looksLikeTarget = (text: string): boolean =>
  /\bsl[oa]s?\b/i.test(text) ||
  TARGET_TOPICS.some(([topic]) => topic.test(text)) ||
  findMisspelledTarget(text) !== undefined;

/** Parses one phrase of a line such as `Latency: p50 < 20 ms, p99 < 200 ms`, where the label may be part of the SLO. */
export function parseLabeledTarget(label: string, phrase: string): DesignTargetParseResult | undefined {
  if (GENERIC_LABEL.test(label)) return parseDesignTarget(phrase);
  const metric = label.replace(/ (?:sl[oa]|target|goal)$/i, '');
  const withLabel = parseDesignTarget(`${metric} ${phrase}`);
  if (withLabel !== undefined && 'target' in withLabel) return withLabel;
  // A label such as `Read latency` narrows the SLO, so dropping it would change the meaning.
  const canDropLabel = !/\s/.test(metric) || /^(?:response time|error rate)$/i.test(metric);
  return (canDropLabel ? parseDesignTarget(phrase) : undefined) ?? withLabel;
}

const NUMBER = /[\d.,]*\d/g;

/** Returns the example that the text misspells, filled in with the text's own numbers. */
function findMisspelledTarget(text: string): string | undefined {
  const maskNumbers = (one: string) => one.toLowerCase().replace(NUMBER, '#');
  const typed = maskNumbers(text.slice(0, 60));
  const example = EXAMPLE_DESIGN_TARGETS.find(
    (one) => computeEditDistance(typed, maskNumbers(one)) <= Math.min(3, typed.length / 6),
  );
  const numbers = text.match(NUMBER) ?? [];
  return example?.replace(NUMBER, (own) => numbers.shift() ?? own);
}

/** Returns a valid SLO that is as close as possible to text that was not understood. */
export function suggestDesignTargetCorrection(text: string): string {
  const example = TARGET_TOPICS.find(([topic]) => topic.test(text))?.[1] ?? EXAMPLE_DESIGN_TARGETS[0];
  const percentile = /\bp\d[\d.]*/i.exec(text)?.[0] ?? (/\bmedian\b/i.test(text) ? 'p50' : 'p99');
  const [, amount, unit = 'ms'] = /(?<![\w.])(\d[\d.,]*)\s*(ms|s|sec|seconds?|min)?\b/i.exec(text) ?? [];
  const candidates = [
    findMisspelledTarget(text),
    example.startsWith('p99')
      ? `${percentile} < ${amount} ${unit}`
      : example.replace(/([\d.,]*\d)( (?:ms|s|min)$)?/, (_, own, ownUnit = '') =>
          amount === undefined ? `${own}${ownUnit}` : `${amount}${ownUnit && ` ${unit}`}`,
        ),
  ];
  for (const candidate of candidates) {
    const parsed = parseDesignTarget(candidate ?? '');
    if (parsed !== undefined && 'target' in parsed) return formatDesignTarget(parsed.target);
  }
  return example;
}

export function formatDesignTarget(target: DesignTarget): string {
  const scope = 'scope' in target && target.scope !== undefined ? target.scope : undefined;
  switch (target.kind) {
    case 'latency': {
      const p = Number((target.share * 100).toPrecision(12));
      return `p${p}${scope ? ` for ${scope}` : ''} < ${formatDesignSettingValue(time, target.ms)}`;
    }
    case 'mean-latency':
      return `mean latency${scope ? ` for ${scope}` : ''} < ${formatDesignSettingValue(time, target.ms)}`;
    case 'availability':
      return `availability ${formatDesignSettingValue(share, target.share)}${scope ? ` for ${scope}` : ''}`;
    case 'throughput':
      return `throughput${scope ? ` for ${scope}` : ''} >= ${formatDesignSettingValue(rate, target.perSecond)}`;
    case 'unrecognized':
      return target.text;
    case 'message-age':
      return `${target.isEndToEnd ? 'freshness' : 'message age'}${scope ? ` in ${scope}` : ''} < ${formatDesignSettingValue(time, target.ms)}`;
    case 'stale-reads':
      return `${target.share === 0 ? 'no' : `at most ${formatDesignSettingValue(share, target.share)}`} stale reads${scope ? ` in ${scope}` : ''}`;
    case 'cost':
      return `at most $${formatDesignSettingValue(money, target.dollars)} per month`;
  }
}
