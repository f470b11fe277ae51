/** Parses the phrases on a client's line that do not fit the pattern of one name and one value. */
import { numberParam, type ParamDefinition } from '@quorum/sim';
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

/** Parses `90% reads`, `read-only` or `100:1 read/write ratio` as the share of one class. */
export function parseClassShare(text: string, noun: 'read' | 'write'): StatedAmount | undefined {
  const words = text.toLowerCase();
  if (words.replace('-', ' ') === `${noun} only`) return { text, amount: 1 };
  const [, percentage, statedNoun] = /^([\d.]+ ?%) (read|write)s$/.exec(words) ?? [];
  if (percentage !== undefined && statedNoun === noun)
    return { text, amount: parseNumber(SHARE, percentage) };
  const [ratio, first = '', second = ''] = /^(\d[\d.,]*):(\d[\d.,]*) read\/write ratio$/.exec(words) ?? [];
  if (ratio === undefined || noun !== 'read') return undefined;
  const [reads, writes] = [parseNumber(MULTIPLE, first), parseNumber(MULTIPLE, second)];
  return reads + writes > 0 ? { text, amount: reads / (reads + writes) } : undefined;
}

const PRIORITY_LEVELS: Readonly<Record<string, number>> = { critical: 0, high: 1, normal: 2, low: 3 };

/** Parses `high priority` or `priority 1`. A lower number is more important. */
export function parsePriority(text: string): StatedAmount | undefined {
  const level = /^(?:priority (\w+)|(\w+)[ -]priority|(critical))$/
    .exec(text.toLowerCase())
    ?.slice(1)
    .join('');
  if (level === undefined) return undefined;
  const amount = /^\d$/.test(level) ? Number(level) : PRIORITY_LEVELS[level];
  if (typeof amount === 'number') return { text, amount };
  throw new SettingValueParseError(
    'the priority must be critical, high, normal, low or a number from 0 to 9',
  );
}

/** Parses `prioritize reads` or `prioritize writes`. */
export function parseFavoredClass(
  text: string,
): { readonly text: string; readonly operation: 'reads' | 'writes' } | undefined {
  const operation = /^prioritize (\w+)$/.exec(text.toLowerCase())?.[1];
  return operation === 'reads' || operation === 'writes' ? { text, operation } : undefined;
}

function parseLoad(text: string, amount: string): StatedLoad {
  const multiple = /^([\d.,]+) ?[x×]$/i.exec(amount)?.[1];
  if (multiple !== undefined) return { text, amount: parseNumber(MULTIPLE, multiple), isMultiple: true };
  if (!/\d.*[a-z]/i.test(amount))
    throw new SettingValueParseError('it needs a rate or a multiple, such as 10,000/s or 10x');
  return { text, amount: parseNumber(RATE, amount), isMultiple: false };
}

const TIME = String.raw`\d[\d.,]* ?[a-z]+`;
const START = `(?: at (?<start>${TIME}))?`;
const SPIKE = new RegExp(
  String.raw`^(?:spikes? to (?<load>.+?)|(?<leadingLoad>\d\S*) spike)${START}(?: for (?<duration>${TIME}))?$`,
  'i',
);
const RAMP = new RegExp(`^ramps? to (?<load>.+?)${START}(?: over (?<duration>${TIME}))?$`, 'i');
/** A change starts late enough for the run to show normal operation first. */
const DEFAULT_START_MS = 20_000;
const DEFAULT_DURATION_MS = 60_000;

function parseLoadChange(text: string, pattern: RegExp): StatedLoadChange | undefined {
  const { leadingLoad, load = leadingLoad, start, duration } = pattern.exec(text)?.groups ?? {};
  if (load === undefined) return undefined;
  return {
    ...parseLoad(text, load),
    atMs: start === undefined ? DEFAULT_START_MS : parseNumber(START_TIME, start),
    durationMs: duration === undefined ? DEFAULT_DURATION_MS : parseNumber(DURATION, duration),
  };
}

/** Parses `spike to 10x at 60 s for 30 s` or `10x spike for 30 s`. */
export const parseSpike = (text: string): StatedLoadChange | undefined => parseLoadChange(text, SPIKE);

/** Parses `ramps to 5,000/s over 2 min`. */
export const parseRamp = (text: string): StatedLoadChange | undefined => parseLoadChange(text, RAMP);

/** Parses `peak 3x` or `peak 50,000/s`. */
export function parsePeak(text: string): StatedLoad | undefined {
  const load = /^peak (.+)$/i.exec(text)?.[1];
  return load === undefined ? undefined : parseLoad(text, load);
}
