/** Parses and formats targets (SLOs) such as `p99 < 300 ms`, `availability 99.9%` or `at most $2,000 per month`. */

import { computeEditDistance } from '../../lib/text.ts';
import { numberParam } from '../../sim/params.ts';
import type { DesignTarget } from '../model/design.ts';
import {
  formatDesignSettingValue,
  parseDesignSettingValue,
  SettingValueParseError,
} from '../model/values.ts';
import { FAILURE_TARGET_FORMS, formatFailureTarget } from './failure-targets.ts';

const YEAR_MS = 31_536_000_000;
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
  'no data loss',
  'message age < 1 min',
  'at most 1% stale reads',
  'at most $2,000 per month',
  'survives losing an instance',
  'survives losing a zone',
  'survives losing a Region',
  'RTO < 2 min',
  'RPO < 5 s',
] as const;

const VERB = '(?:is|stays|must be|should be|must stay|should stay|of)';
const BELOW = String.raw`(?:\s*(?:<=?|≤|:)\s*|\s+${VERB}?\s*(?:<=?\s*|(?:below|under|within|at most|less th[ae]n|no more than|up to|in)\s+))`;
const ABOVE = String.raw`(?:\s*(?:>=?|≥|:|=)\s*|\s+${VERB}?\s*(?:(?:above|over|at least|more than)\s+)?)`;
const OF = String.raw`(?:\s+(?:of|for|in)\s+(?!at least|over|more than)(?<scope>[^,:<>]+?))?`;
const PERCENTILE = String.raw`(?<p>t?p\d+(?:\.\d+)?|median|mean|average|avg|\d+(?:\.\d+)?(?:th|st|nd|rd) percentile)`;
const LATENCY = '(?:(?:end[- ]to[- ]end |request )?latency|response time)';
const DURATION = String.raw`(?<ms>[\d.][\d.,]*\s*[a-zµ]*)`;
/** Words before the percentile name the client, as in `checkout p99 < 1 s`. */
const LEADING_SCOPE = String.raw`(?:(?<leadingScope>[^,:<>\s]+(?: [^,:<>\s]+)??)\s+)??`;
const NINES = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const AVAILABILITY = '(?:availability|available|avail\\.?|uptime|answered|success(?: rate| ratio)?)';

type Captures = Readonly<Record<string, string | undefined>>;

/** One way to write a target. */
interface TargetForm {
  readonly pattern: RegExp;
  /** @throws SettingValueParseError if a captured value is invalid. */
  create(captures: Captures): DesignTarget;
}

const parseAmount = (param: typeof time, text: string | undefined) =>
  parseDesignSettingValue(param, text ?? '').value as number;
const toScope = (scope: string | undefined) =>
  scope === undefined || /^(?:overall|all requests)$/i.test(scope)
    ? {}
    : { scope: scope.trim().replace(/['’]s?$/, '') };
const compile = (source: string) => new RegExp(`^${source}$`, 'i');
const complement = (fraction: number) => Number((1 - fraction).toPrecision(12));

function createLatencyTarget({ p = '', scope, leadingScope, ms }: Captures): DesignTarget {
  const rest = { ms: parseAmount(time, ms), ...toScope(scope ?? leadingScope) };
  if (/^(?:mean|average|avg)$/i.test(p)) return { kind: 'mean-latency', ...rest };
  // By convention, p999 is the 99.9th percentile.
  const digits = p.replace(/^t?p(?!100$)(\d\d)(\d+)$/i, '$1.$2').replace(/^\D+/, '');
  const percent = /^median$/i.test(p) ? 50 : Number.parseFloat(digits);
  if (!(percent > 0 && percent <= 100))
    throw new SettingValueParseError('a percentile must be above 0 and at most 100');
  return { kind: 'latency', share: Number((percent / 100).toPrecision(12)), ...rest };
}

const createAvailabilityTarget = ({ percent, scope }: Captures): DesignTarget => ({
  kind: 'availability',
  share: parseAmount(share, percent),
  ...toScope(scope),
});
const createThroughputTarget = ({ perSecond, scope }: Captures): DesignTarget => ({
  kind: 'throughput',
  perSecond: parseAmount(rate, perSecond),
  ...toScope(scope),
});

const FORMS: readonly TargetForm[] = [
  ...FAILURE_TARGET_FORMS,
  {
    pattern: compile(
      `(?:all )?(?:message|job|event|task|notification)s (?:are |must be )?(?:delivered|processed)${BELOW}${DURATION}`,
    ),
    create: ({ ms }) => ({ kind: 'message-age', ms: parseAmount(time, ms) }),
  },
  {
    pattern: compile(
      String.raw`${LEADING_SCOPE}(?:${LATENCY}\s+(?:at\s+)?)?${PERCENTILE}(?:\s+${LATENCY})?${OF}(?:${BELOW}|\s*=\s*|\s+(?:${VERB}\s+)?)(?<ms>[\d.][\d.,]*(?:\s*[a-zµ]+)?)`,
    ),
    create: createLatencyTarget,
  },
  {
    pattern: compile(String.raw`(?:${LATENCY}\s+)?${PERCENTILE}(?:\s+${LATENCY})?${BELOW}${DURATION}${OF}`),
    create: createLatencyTarget,
  },
  {
    pattern: compile(
      String.raw`(?:${LEADING_SCOPE}${LATENCY}(?:${BELOW}|\s+)|(?:<=?|≤|under|below)\s*)?${DURATION}(?:\s+${LATENCY})?\s+(?:(?:at|for|on|@)\s*(?:the\s+)?)?\(?${PERCENTILE}\)?(?:\s+${LATENCY})?${OF}`,
    ),
    create: createLatencyTarget,
  },
  {
    pattern: compile(
      String.raw`(?<percent>[\d.,]+\s*%)(?:\s+(?:of\s+)?(?:all\s+)?requests|\s+of\s+(?<scope>[^,]+?))?(?:\s+(?:are\s+)?(?:answered|served|complete|finish))?(?:\s+in)?${BELOW}${DURATION}`,
    ),
    create: ({ percent, scope, ms }) => ({
      kind: 'latency',
      share: parseAmount(share, percent),
      ms: parseAmount(time, ms),
      ...toScope(scope),
    }),
  },
  {
    pattern: compile(
      String.raw`(?:(?:>=?|≥|at least)\s*)?(?<percent>[\d.,]+\s*%?)(?:\s+of\s+(?:all\s+)?requests|\s+of\s+(?<scope>[^,]+?))?\s+(?:${AVAILABILITY}|(?:must |should )?succeeds?|successful(?: requests)?)`,
    ),
    create: createAvailabilityTarget,
  },
  {
    pattern: compile(String.raw`(?<percent>[\d.,]+\s*%)\s+${AVAILABILITY}${OF}`),
    create: createAvailabilityTarget,
  },
  {
    pattern: compile(String.raw`${AVAILABILITY}${OF}${ABOVE}(?<percent>[\d.,]+\s*%?)`),
    create: createAvailabilityTarget,
  },
  {
    pattern: compile(String.raw`${AVAILABILITY}${ABOVE}(?<percent>[\d.,]+\s*%)${OF}`),
    create: createAvailabilityTarget,
  },
  {
    pattern: compile(
      String.raw`(?:${AVAILABILITY}${ABOVE})?(?<count>[1-9]|${NINES.join('|')})[ -](?:nines|9['’]?s)(?:\s+(?:of\s+)?${AVAILABILITY})?(?:\s+for\s+(?<scope>[^,]+))?`,
    ),
    create: ({ count = '', scope }) => ({
      kind: 'availability',
      share: complement(10 ** -(Number(count) || NINES.indexOf(count.toLowerCase()) + 1)),
      ...toScope(scope),
    }),
  },
  ...[
    String.raw`(?:(?:error|failure) rate|errors|failures|5xx(?: rate)?)${OF}${BELOW}(?<percent>[\d.,]+\s*%)`,
    String.raw`(?:<=?|≤|at most|below|under|less than)\s*(?<percent>[\d.,]+\s*%)\s+(?:errors|error rate|failures|(?:of )?requests fail)${OF}`,
  ].map(
    (source): TargetForm => ({
      pattern: compile(source),
      create: ({ percent, scope }) => ({
        kind: 'availability',
        share: complement(parseAmount(share, percent)),
        ...toScope(scope),
      }),
    }),
  ),
  { pattern: compile(String.raw`throughput${OF}${ABOVE}(?<perSecond>\d.*)`), create: createThroughputTarget },
  {
    pattern: compile(
      String.raw`(?:handle|sustain|support)s?\s+(?:at least\s+)?(?<perSecond>\d.*(?:/s|/sec|[rqt]ps|second))`,
    ),
    create: createThroughputTarget,
  },
  {
    pattern:
      /^(?:nothing|(?:no|zero) (?:message|record|data|order|event|write)s?)(?:\s+(?:is|are))?\s+(?:lost|loss)(?:\s+in\s+(?<scope>[^,]+))?$/i,
    create: ({ scope }) => ({ kind: 'no-data-loss', ...toScope(scope) }),
  },
  {
    pattern: /^(?:no lost|never lose(?: an?| any)?) (?:message|record|data|order|event|write)s?$/i,
    create: () => ({ kind: 'no-data-loss' }),
  },
  {
    pattern:
      /^nothing(?:\s+in\s+(?<scope>[^,]+?))?\s+(?:is\s+)?(?:older than|waits longer than|waits more than)\s+(?<ms>[\d.][^,]*)$/i,
    create: ({ scope, ms }) => ({ kind: 'message-age', ms: parseAmount(time, ms), ...toScope(scope) }),
  },
  {
    pattern: compile(
      String.raw`(?:(?:data )?freshness|end[- ]to[- ]end (?:lag|delay))${OF}${BELOW}(?<ms>[\d.][^,%]*)`,
    ),
    create: ({ scope, ms }) => ({
      kind: 'message-age',
      ms: parseAmount(time, ms),
      isEndToEnd: true,
      ...toScope(scope),
    }),
  },
  {
    pattern: compile(
      String.raw`(?:max(?:imum)? )?(?:(?:age of (?:the )?)?oldest (?:message|job|event|item)(?: age)?|(?:message |backlog |queue )?age|(?:consumer |queue |processing )?lag|(?:queue(?:ing)? |delivery |processing )?delay|queue wait(?: time)?|time in (?:the )?queue)${OF}${BELOW}(?<ms>[\d.][^,]*)`,
    ),
    create: ({ scope, ms }) => ({ kind: 'message-age', ms: parseAmount(time, ms), ...toScope(scope) }),
  },
  {
    pattern: compile(
      `(?:message|job|event|task)s? (?:waits?|(?:are |is )?picked up)${BELOW}${DURATION}(?: in (?:the queue|(?<scope>[^,]+)))?`,
    ),
    create: ({ scope, ms }) => ({ kind: 'message-age', ms: parseAmount(time, ms), ...toScope(scope) }),
  },
  {
    pattern:
      /^(?:(?<none>no)|(?:at most|below|under|less than|up to|<=?)\s*(?<percent>[\d.,]+\s*%))(?:\s+of)?\s+(?:(?:stale|outdated|old)\s+reads?|reads?(?:\s+are)?\s+(?:stale|outdated|old))(?:\s+in\s+(?<scope>[^,]+))?$/i,
    create: ({ none, percent, scope }) => ({
      kind: 'stale-reads',
      share: none === undefined ? parseAmount(share, percent) : 0,
      ...toScope(scope),
    }),
  },
  {
    pattern: compile(String.raw`stale reads${OF}${BELOW}(?<percent>[\d.,]+\s*%)`),
    create: ({ percent, scope }) => ({
      kind: 'stale-reads',
      share: parseAmount(share, percent),
      ...toScope(scope),
    }),
  },
  {
    pattern:
      /^(?:(?:total |monthly |infra )?(?:budget|costs?|bill|spend)\s*(?::|of)?\s*)?(?:(?:at most|below|under|less than|up to|<=?|≤)\s*)?(?=.*(?:\$|dollars?|usd))\$?\s*(?<dollars>[\d.,]+\s*[kKM]?)\s*(?:\$|us dollars?|dollars?|usd)?\s*(?:\/\s*|per\s+|an?\s+|each\s+)mo(?:nth)?$/i,
    create: ({ dollars }) => ({ kind: 'cost', dollars: parseAmount(money, dollars) }),
  },
  {
    pattern:
      /^(?:survive|tolerate|withstand)s?\s+(?:(?:losing|(?:the\s+)?(?:loss|failure) of)\s+)?(?:(?:an?|one|1|any|any one|a single)\s+)?(?<loss>instance|server|node|(?:availability\s+)?zone|az)(?:\s+(?:failure|outage|loss)s?)?$/i,
    create: ({ loss = '' }) => ({ kind: 'survives', loss: /zone|az/i.test(loss) ? 'zone' : 'instance' }),
  },
  {
    pattern: /^no (?:single points? of failure|spofs?)$/i,
    create: () => ({ kind: 'survives', loss: 'instance' }),
  },
];

/** Even a target that includes a name is much shorter than this. */
const MAX_TARGET_LENGTH = 200;

export type DesignTargetParseResult = { readonly target: DesignTarget } | { readonly reason: string };

/** Returns the target, the reason why its value is invalid, or undefined if the text has no known form. */
export function parseDesignTarget(written: string): DesignTargetParseResult | undefined {
  const text = written
    .trim()
    .replace(/^(?:(?:it|we|(?:the )?system|must|should|has to|needs?(?: to)?|want|have|be|target)\s+)+/i, '')
    .replace(/:\s*(?=[<>≤≥])/, ' ')
    .replace(/\s+(?:sl[oa]|target)\b(?=\s*(?:$|[<>:\d]))|\.$/gi, '');
  if (text.length > MAX_TARGET_LENGTH) return undefined;
  const result = matchTargetForms(
    text
      .replace(/^(t?p\d[\d.]*|median) (\w+) (?=latency)/i, '$2 $1 ')
      .replace(/^max(?:imum)? ((?:consumer |queue )?(?:lag|delay|age)) (?=\d)/i, '$1 < ')
      .replace(
        /^(?:(?:each|every|all) )?(message|job|event|task)s? (?:is |are )?(?:done|finish(?:ed|es)?|completed?|processed|delivered)\b/i,
        '$1s processed',
      )
      .replace(/^end[- ]to[- ]end delivery\b/i, 'freshness')
      .replace(/^no (?:acknowledged|acked|committed) /i, 'no ')
      .replace(/ (?:going down|failing|dying)$/i, ' failure')
      .replace(/\bany single\b/i, 'any')
      .replace(/^monthly (.*\$ ?[\d.,]+ ?[km]?)$/i, '$1 per month'),
  );
  if (result !== undefined) return result;
  // The scope may come first or last in any form, as in `buyers availability 99.9%` or `lag < 5 s for mailers`.
  const leading = /^(?<scope>[\p{L}][\w-]*?)(?:['’]s?)? (?<rest>.+)$/u.exec(text)?.groups;
  const trailing = /^(?<rest>.+?) (?:(?:for|on) (?<scope>[\w-]+)|\((?<aside>[\w-]+)\))$/i.exec(text)?.groups;
  for (const { rest = '', aside, scope = aside } of [leading ?? {}, trailing ?? {}]) {
    const inner = matchTargetForms(rest);
    // Replication lag is a setting, and the delay of a retry is not the age of a message.
    if (inner === undefined || !('target' in inner) || /^(?:replica(?:tion)?|retry)$/i.test(scope ?? ''))
      continue;
    if (/^(?:overall|total|global|all|everyone)$/i.test(scope ?? '')) return inner;
    if (canScopeTarget(inner.target)) return { target: { ...inner.target, ...toScope(scope) } };
  }
  return undefined;
}

/** Checks whether a target can be limited to one component and is not yet. */
export const canScopeTarget = (
  target: DesignTarget,
): target is Extract<
  DesignTarget,
  { kind: 'latency' | 'mean-latency' | 'availability' | 'throughput' | 'message-age' }
> =>
  ['latency', 'mean-latency', 'availability', 'throughput', 'message-age'].includes(target.kind) &&
  !('scope' in target);

function matchTargetForms(text: string): DesignTargetParseResult | undefined {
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
  [/\b(?:t?p\d{2,}|percentile|median|latency|response times?|responds? (?:with)?in)\b/i, 'p99 < 300 ms'],
  [
    /\b(?:availability(?! zones?)|available|uptime|downtime|nines|error rate|success rate)\b/i,
    'availability 99.9%',
  ],
  [/\bthroughput\b/i, 'throughput >= 5,000/s'],
  [/\b(?:durability|durable|data loss)\b/i, 'no data loss'],
  [/\b(?:message age|consumer lag|(?:delivered|processed) (?:with)?in)\b/i, 'message age < 1 min'],
  [/\b(?:stale|staleness|freshness)\b/i, 'at most 1% stale reads'],
  [/\b(?:budget|costs?)\b/i, 'at most $2,000 per month'],
  [/\b(?:survives?|tolerates?|fault[- ]toleran\w+)\b/i, 'survives losing a zone'],
  [/\brpo\b/i, 'RPO < 5 s'],
  [/\brto\b/i, 'RTO < 2 min'],
];

/** A label that introduces SLOs without saying what they measure, as in `SLO: p95 200ms`. */
const GENERIC_LABEL = /^(?:sl[oa]|target|goal|objective|nfr|(?:non[- ]?functional )?requirement)s?$/i;
const METRIC_LABEL =
  /^(?:\S+ )?(?:t?p\d[\d.]*|latency|response time|availability|uptime|error rate|throughput|durability|freshness|budget|cost|fault tolerance|rpo|rto|sl[oa])(?: (?:sl[oa]|target|goal))?$/i;

/** Checks whether the text before a colon introduces SLOs instead of naming a component. */
export const isTargetLabel = (label: string): boolean =>
  GENERIC_LABEL.test(label) || METRIC_LABEL.test(label);

/** Checks whether text that could not be parsed was probably meant as an SLO. */
export const looksLikeTarget = (text: string): boolean =>
  /\bsl[oa]s?\b/i.test(text) ||
  TARGET_TOPICS.some(([topic]) => topic.test(text)) ||
  findMisspelledTarget(text) !== undefined;

/** Parses one phrase of a line such as `Latency: p50 20 ms, p99 200 ms`, where the label may be part of the SLO. */
export function parseLabeledTarget(label: string, phrase: string): DesignTargetParseResult | undefined {
  if (GENERIC_LABEL.test(label)) return parseDesignTarget(phrase);
  const metric = label.replace(/ (?:sl[oa]|target|goal)$/i, '');
  const withLabel = parseDesignTarget(`${metric} ${phrase}`);
  if (withLabel !== undefined && 'target' in withLabel && !isScopedTo(withLabel.target, metric))
    return withLabel;
  // A label such as `Read latency` narrows the SLO, so dropping it would change the meaning.
  const canDropLabel = !/\s/.test(metric) || /^(?:response time|error rate|fault tolerance)$/i.test(metric);
  return (canDropLabel ? parseDesignTarget(phrase) : undefined) ?? withLabel;
}

const isScopedTo = (target: DesignTarget, label: string): boolean =>
  'scope' in target && target.scope === label && METRIC_LABEL.test(label) && !/\s/.test(label);

/** The help does not show these spellings, but typos in them still get a suggestion. */
const ALTERNATIVE_SPELLINGS = [
  'p99 below 300 ms',
  '99.9% availability',
  '99.9% answered',
  'nothing lost',
  'nothing older than 1 min',
];

const NUMBER = /[\d.,]*\d/g;

/** Returns the example that the text misspells, filled in with the text's own numbers. */
function findMisspelledTarget(text: string): string | undefined {
  const maskNumbers = (one: string) => one.toLowerCase().replace(NUMBER, '#');
  const typed = maskNumbers(text.slice(0, 60));
  const example = [...EXAMPLE_DESIGN_TARGETS, ...ALTERNATIVE_SPELLINGS].find(
    (one) => computeEditDistance(typed, maskNumbers(one)) <= Math.min(3, typed.length / 6),
  );
  const numbers = text.match(NUMBER) ?? [];
  return example?.replace(NUMBER, (own) => numbers.shift() ?? own);
}

/** Returns a valid SLO that is as close as possible to text that was not understood. */
export function suggestDesignTargetCorrection(text: string): string {
  const example = TARGET_TOPICS.find(([topic]) => topic.test(text))?.[1] ?? EXAMPLE_DESIGN_TARGETS[0];
  const percentile = /\bp\d[\d.]*/i.exec(text)?.[0] ?? 'p99';
  const [, amount, unit = 'ms'] = /(?<![\w.])(\d[\d.,]*)\s*(ms|s|sec|seconds?|min)?\b/i.exec(text) ?? [];
  const candidates = [
    findMisspelledTarget(text),
    example.startsWith('p99')
      ? `${percentile} < ${amount} ${unit}`
      : example.replace(/[\d.,]*\d/, amount ?? '$&'),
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
    case 'no-data-loss':
      return `no data loss${scope ? ` in ${scope}` : ''}`;
    case 'message-age':
      return `${target.isEndToEnd ? 'freshness' : 'message age'}${scope ? ` in ${scope}` : ''} < ${formatDesignSettingValue(time, target.ms)}`;
    case 'stale-reads':
      return `${target.share === 0 ? 'no' : `at most ${formatDesignSettingValue(share, target.share)}`} stale reads${scope ? ` in ${scope}` : ''}`;
    case 'cost':
      return `at most $${formatDesignSettingValue(money, target.dollars)} per month`;
    case 'survives':
    case 'rto':
    case 'rpo':
      return formatFailureTarget(target);
  }
}
