/** Parses the phrases on a client's line that do not fit the pattern of one name and one value. */
import { numberParam, type ParamDefinition } from '../../../sim/params.ts';
import type { ComponentSetting } from '../kind.ts';
import { parseDesignSettingValue, SettingValueParseError } from '../values.ts';

/** A phrase as it was written, with the share, rate or priority that it states. */
interface StatedAmount {
  readonly text: string;
  readonly amount: number;
}

/** A phrase that states a rate, either per second or as a multiple of the client's base rate. */
export interface StatedLoad extends StatedAmount {
  readonly isMultiple: boolean;
}

export interface StatedLoadChange extends StatedLoad {
  readonly atMs: number;
  readonly durationMs: number;
}

/** Defines a setting with a parser of its own. Its value is 0 if the design does not state it. */
export const definePhraseSetting = <V extends { readonly text: string }>(
  example: string,
  description: string,
  parsePhrase: (text: string) => V | undefined,
): ComponentSetting<V | 0> => ({
  param: { type: 'phrase', description, unit: '', default: '', parse: (text) => parsePhrase(text) ?? 0 },
  phrase: example,
  parsePhrase,
});

const createNumberParam = (unit: string, min: number, max: number) =>
  numberParam({ description: unit, unit, default: min, min, max });
const SHARE = createNumberParam('share', 0, 1);
const RATE = createNumberParam('per second', 0, 1e12);
const MULTIPLE = createNumberParam('', 0, 1e6);
const START_TIME = createNumberParam('ms', 0, 3_600_000);
const DURATION = createNumberParam('ms', 100, 3_600_000);

const parseNumber = (param: ParamDefinition<number>, text: string): number =>
  Number(parseDesignSettingValue(param, text).value);

/** Parses `90% reads`, `read-only`, `100:1 read/write ratio` and the like as the share of one class. */
export function parseClassShare(text: string, noun: 'read' | 'write'): StatedAmount | undefined {
  const words = text.toLowerCase();
  const other = noun === 'read' ? 'write' : 'read';
  if (new RegExp(`^(?:${noun}s?[ -]?only|(?:only|all) ${noun}s)$`).test(words)) return { text, amount: 1 };
  // Neither phrase names a figure, so 90% is our assumption.
  if (new RegExp(`^(?:${noun}[ -]heavy|mostly ${noun}s)$`).test(words)) return { text, amount: 0.9 };
  const [, before, after] =
    new RegExp(
      `^(?:([\\d.]+ ?%) (?:are |of requests are )?${noun}s?(?: requests| traffic)?(?: ?/? ?[\\d.]+ ?% ${other}s?)?|${noun}s?(?: share| ratio)?:? ([\\d.]+ ?%))$`,
    ).exec(words) ?? [];
  const percentage = before ?? after;
  if (percentage !== undefined) return { text, amount: parseNumber(SHARE, percentage) };
  const [ratio, first = '', second = ''] = /(\d[\d.,]*) ?(?::|\/|to) ?(\d[\d.,]*)/.exec(words) ?? [];
  const label = new RegExp(
    `^${noun[0]}(?:${noun.slice(1)}s?)?\\W*(?:to|vs)?\\W*${other[0]}(?:${other.slice(1)}s?)?(?: +ratio)?(?: of| is|:)?$`,
  );
  if (ratio === undefined || !label.test(words.replace(ratio, '').trim())) return undefined;
  const [own, others] = [parseNumber(MULTIPLE, first), parseNumber(MULTIPLE, second)];
  return own + others > 0 ? { text, amount: own / (own + others) } : undefined;
}

/** Parses `10k reads/s`, `100M writes per day` or `500/s writes` as requests per second. */
export function parseClassRate(text: string, noun: 'read' | 'write'): StatedAmount | undefined {
  const nounPattern = new RegExp(`\\s*\\b${noun}s?\\b:?`, 'i');
  const isRate = /\d.*(?:\/ ?[a-z]|\b(?:per|an?) (?:sec|min|hour|day|month)|[qrt]ps\b)/i.test(text);
  if (!isRate || !nounPattern.test(text) || /%|\bper user\b|\/user/i.test(text)) return undefined;
  return { text, amount: parseNumber(RATE, text.replace(nounPattern, '')) };
}

const PRIORITY_LEVELS: Readonly<Record<string, number>> = {
  critical: 0,
  highest: 0,
  top: 0,
  high: 1,
  higher: 1,
  normal: 2,
  medium: 2,
  default: 2,
  low: 3,
  lower: 3,
  lowest: 9,
};

/** Parses `high priority`, `priority 1` or `P1`. A lower number is more important. */
export function parsePriority(text: string): StatedAmount | undefined {
  const words = text.toLowerCase();
  if (/^best[ -]effort$/.test(words)) return { text, amount: 3 };
  const level = /^(?:priority:? (\w+)|(\w+)[ -]priority|p(\d)|(critical))$/.exec(words)?.slice(1).join('');
  if (level === undefined) return undefined;
  const amount = /^\d$/.test(level) ? Number(level) : PRIORITY_LEVELS[level];
  if (typeof amount === 'number') return { text, amount };
  throw new SettingValueParseError(
    'the priority must be critical, high, normal, low or a number from 0 to 9',
  );
}

/** Parses `prioritize writes` or `reads first`. */
export function parseFavoredClass(
  text: string,
): { readonly text: string; readonly operation: 'reads' | 'writes' } | undefined {
  const noun =
    /^(?:prioriti[sz]es? (read|write)s(?: over \w+)?|(read|write)s (?:first|have priority|(?:over|before) (?:read|write)s))$/
      .exec(text.toLowerCase())
      ?.slice(1)
      .join('');
  return noun === undefined ? undefined : { text, operation: noun === 'read' ? 'reads' : 'writes' };
}

const FILLER_WORDS =
  /\b(?:an?|the|with|of|to|up|down|at|daily|traffic|load|sudden|linear(?:ly)?|hours?(?=\s*(?:$|\d))|average|normal|factor|ratio)\b/gi;

function parseLoad(text: string, amountText: string): StatedLoad {
  // A filler word may be part of the rate itself, as in `1M a day`, so that form is rewritten first.
  const amount = amountText
    .replace(
      /(?:\s+(?:an?|per)\s+|\/)(second|minute|hour|day)\b/i,
      (_, unit: string) => `/${unit.toLowerCase() === 'hour' ? 'h' : unit}`,
    )
    .replace(FILLER_WORDS, ' ')
    .replace(/^[\s:=-]+/, '')
    .trim();
  const [, before, after] = /^(?:([\d.,]+) ?(?:[x×]|times)|[x×] ?([\d.,]+))$/i.exec(amount) ?? [];
  const multiple = before ?? after;
  if (multiple !== undefined) return { text, amount: parseNumber(MULTIPLE, multiple), isMultiple: true };
  if (!/\d.*[a-z]/i.test(amount))
    throw new SettingValueParseError('it needs a rate or a multiple, such as 10,000/s or 10x');
  return { text, amount: parseNumber(RATE, amount), isMultiple: false };
}

const TIME = String.raw`((?:\d[\d.,]*|an?|one)[ -]?(?:ms|s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?))(?![\w/])`;
const START_CLAUSE = new RegExp(
  String.raw`\b(?:(?:starting |starts )?(?:at|after)|from) (?:t ?= ?)?${TIME}`,
  'i',
);
const DURATION_CLAUSE = new RegExp(String.raw`\b(?:for|lasting|lasts|over|in|within|during) ${TIME}`, 'i');
/** A change starts late enough for the run to show normal operation first. */
const DEFAULT_START_MS = 20_000;
const DEFAULT_DURATION_MS = 60_000;

function parseLoadChange(text: string, keyword: RegExp): StatedLoadChange | undefined {
  if (!keyword.test(text)) return undefined;
  const parseTime = (param: ParamDefinition<number>, clause: RegExp, defaultMs: number) => {
    const time = clause.exec(text)?.[1]?.replace(/^(?:an?|one)\b/i, '1');
    return time === undefined ? defaultMs : parseNumber(param, time.replace('-', ' '));
  };
  return {
    ...parseLoad(text, text.replace(keyword, ' ').replace(START_CLAUSE, ' ').replace(DURATION_CLAUSE, ' ')),
    atMs: parseTime(START_TIME, START_CLAUSE, DEFAULT_START_MS),
    durationMs: parseTime(DURATION, DURATION_CLAUSE, DEFAULT_DURATION_MS),
  };
}

const SPIKE_KEYWORD =
  /\b(?:spik(?:es?|ing)|surg(?:es?|ing)|burst(?:s|ing)?(?!:\d)|jumps?|flash (?:crowd|sale))\b/i;
const RAMP_KEYWORD = /\b(?:ramp(?:s|ing)?|grow(?:s|ing)?|ris(?:es|ing)|climb(?:s|ing)|increas(?:es|ing))\b/i;
const PEAK_KEYWORD = /\bpeak(?:s|ing)?(?:-to-average)?\b/i;

/** Parses `10x spike at 60 s for 30 s`. A peak with a duration is a spike too. */
export const parseSpike = (text: string): StatedLoadChange | undefined =>
  parseLoadChange(text, SPIKE_KEYWORD) ??
  (DURATION_CLAUSE.test(text) ? parseLoadChange(text, PEAK_KEYWORD) : undefined);

/** Parses `ramps to 5,000/s over 2 min`. */
export const parseRamp = (text: string): StatedLoadChange | undefined => parseLoadChange(text, RAMP_KEYWORD);

/** Parses `peak 3x` or `50k rps at peak`. */
export const parsePeak = (text: string): StatedLoad | undefined =>
  PEAK_KEYWORD.test(text) && !DURATION_CLAUSE.test(text)
    ? parseLoad(text, text.replace(PEAK_KEYWORD, ' '))
    : undefined;
