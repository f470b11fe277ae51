// biome-ignore-all lint/style/noNonNullAssertion: The parser looks up only keys from its own tables.

/**
 * Parses and formats values with units, such as `200 ms`, `95%`, `10,000/s`, `exactly 8 ms` and `5 to 10 ms`.
 * The parameter's definition (see `packages/sim/src/params.ts`) says what the value measures.
 */

import type { ParamDefinition } from '@quorum/sim';
import { getUnitSeconds } from '@quorum/util';
import { convertQuantity, parseQuantityInterpretations, type Quantity } from '../../lib/units.ts';
import type { DesignSettingValue } from './kind.ts';

export interface ParsedSettingValue {
  readonly value: DesignSettingValue;
  /** How an ambiguous value was interpreted, as a sentence without its final period. */
  readonly assumption?: string;
}

/** Thrown for an invalid value. The message is a clause that tells the user what is accepted. */
export class SettingValueParseError extends Error {}

/** A physical quantity, with the unit that input is converted to and the units used for output. */
interface PhysicalQuantity {
  readonly unit: string;
  readonly displayUnits: readonly (readonly [unit: string, size: number])[];
  readonly example: string;
}

const MEASURES: Readonly<Record<string, PhysicalQuantity>> = {
  ms: {
    unit: 'ms',
    displayUnits: ['days', 'h', 'min', 's', 'ms'].map((unit) => [` ${unit}`, getUnitSeconds(unit) * 1000]),
    example: '200 ms or 2 s',
  },
  KB: {
    unit: 'KB',
    displayUnits: [
      [' TB', 1e9],
      [' GB', 1e6],
      [' MB', 1000],
      [' KB', 1],
    ],
    example: '4 KB or 2 MB',
  },
  MB: { unit: 'MB', displayUnits: [[' MB', 1]], example: '512 MB' },
  'per second': { unit: 'rps', displayUnits: [['/s', 1]], example: '300/s' },
  share: { unit: '%', displayUnits: [['%', 0.01]], example: '5%' },
};
const COUNT: PhysicalQuantity = { unit: '', displayUnits: [['', 1]], example: '6' };
const getMeasure = (param: ParamDefinition<unknown>): PhysicalQuantity => MEASURES[param.unit] ?? COUNT;

/** Rounds to 12 digits, which removes the floating-point error of a unit conversion. */
const roundOffNoise = (value: number): number => Number(value.toPrecision(12));

/**
 * Parses a value for a parameter.
 *
 * @throws SettingValueParseError if the value is invalid.
 */
export function parseDesignSettingValue(param: ParamDefinition<unknown>, text: string): ParsedSettingValue {
  const written = text.trim();
  // `$0.40/hr` would otherwise pass for a rate.
  if (written.includes('$') && param.unit !== 'dollars')
    throw new SettingValueParseError('the value must not be a price');
  switch (param.type) {
    case 'choice': {
      const normalize = (word: string) => word.toLowerCase().replace(/(?<=\w)[\s_-]+/g, '');
      const found = param.choices?.find((choice) => normalize(choice) === normalize(written));
      if (found === undefined)
        throw new SettingValueParseError(
          `the value must be one of ${param.choices?.map(formatChoice).join(', ')}`,
        );
      return { value: found };
    }
    case 'flag':
      return { value: true };
    case 'skew':
      return { value: parseWithParam(param, /^zipf$/i.test(written) ? 'zipf:1' : written.toLowerCase()) };
    case 'distribution':
      return parseDistribution(param, written);
    case 'arrivals':
      return parseArrivals(param, written);
    default:
      // Ignoring the word in `exactly 5 ms of CPU` would leave the processing time random.
      if (EXACTLY.test(written))
        throw new SettingValueParseError('only a processing time or a request rate can be exact');
      return parseQuantity(param, written);
  }
}

function parseWithParam(param: ParamDefinition<unknown>, text: string): DesignSettingValue {
  try {
    return param.parse(text, 'value') as DesignSettingValue;
  } catch (error) {
    throw new SettingValueParseError((error as Error).message.replace(/\.$/, ''));
  }
}

const BARE_NUMBER = /^[\d.,\s]+$/;
const EXACTLY = /^(?:exactly|always|fixed|evenly|constant)\s+(?=[\d.])/i;
const RANGE = /^(?:between\s+)?([\d.,]+)\s*(\p{L}*)\s*(?:to|and|-|–|\.\.)\s*([\d.,]+\s*\p{L}+)$/iu;
const NAMED_DISTRIBUTION = /^(?:fixed|uniform|exp|normal|lognormal|pareto|mix):/i;

function parseDistribution(param: ParamDefinition<unknown>, text: string): ParsedSettingValue {
  if (NAMED_DISTRIBUTION.test(text))
    return {
      value: parseWithParam(
        param,
        text
          .toLowerCase()
          .replace(/\s*ms$/, '')
          .replace(/\s+/g, ''),
      ),
    };
  const range = RANGE.exec(text);
  if (range) {
    const [, low = '', unit, high = ''] = range;
    const maxMs = convertToUnit(MEASURES.ms!, high);
    const minMs = convertToUnit(
      MEASURES.ms!,
      `${low} ${unit === '' ? high.replace(/^[\d.,\s]+/, '') : unit}`,
    );
    return { value: parseWithParam(param, `uniform:${minMs}:${maxMs}`) };
  }
  if (EXACTLY.test(text))
    return {
      value: parseWithParam(param, `fixed:${convertToUnit(MEASURES.ms!, text.replace(EXACTLY, ''))}`),
    };
  const mean = convertToUnit(MEASURES.ms!, text);
  return {
    value: parseWithParam(param, `exp:${mean}`),
    assumption: 'Processing times are treated as averages and are exponentially distributed',
  };
}

function parseArrivals(param: ParamDefinition<unknown>, text: string): ParsedSettingValue {
  // A rate may name what it counts, so `1M users per day` or `500 read requests/s` would pass for the total rate.
  if (/\b(?:each|reads?|writes?)\b|\busers?(?: per |\/)day/i.test(text))
    throw new SettingValueParseError('the value must be the total rate of requests');
  if (/^(?:constant|poisson|burst|trace):/i.test(text))
    return { value: parseWithParam(param, text.toLowerCase().replace(/\s+/g, '')) };
  if (/(?:\/ ?|\b(?:per|each) )(?:user|client|device|connection|person)/i.test(text))
    rejectValue('a rate must be for all users together, or be written as `20 requests per user per day`');
  const perSecond = MEASURES['per second']!;
  if (EXACTLY.test(text))
    return {
      value: parseWithParam(param, `constant:${convertToUnit(perSecond, text.replace(EXACTLY, ''))}`),
    };
  const bare = BARE_NUMBER.test(text);
  if (bare)
    return {
      value: parseWithParam(param, `poisson:${convertToUnit(COUNT, text)}`),
      assumption: `${text} was interpreted as ${text}/s`,
    };
  return {
    // Four digits are enough. For example, 2 million per day becomes 23.15 per second.
    value: parseWithParam(param, `poisson:${Number(convertToUnit(perSecond, text).toPrecision(4))}`),
    assumption: 'Request rates are treated as averages, with random (Poisson) arrivals',
  };
}

function parseQuantity(param: ParamDefinition<unknown>, text: string): ParsedSettingValue {
  const measure = getMeasure(param);
  const bare = BARE_NUMBER.test(text) ? convertToUnit(COUNT, text) : undefined;
  if (bare !== undefined && measure === MEASURES.share && bare >= 1)
    // 95 can only mean 95%, but 1 could mean 1% or 100%.
    return bare === 1
      ? rejectValue('1 is ambiguous, so write either 1% or 100%')
      : {
          value: requireInRange(param, roundOffNoise(bare / 100)),
          assumption: `${bare} was interpreted as ${bare}%`,
        };
  if (bare !== undefined && measure === MEASURES['per second'])
    return {
      value: requireInRange(param, bare),
      assumption: `${bare} was interpreted as ${formatAmount(measure, bare)}`,
    };
  return {
    value: requireInRange(
      param,
      roundOffNoise(convertToUnit(measure, text) * (measure === MEASURES.share ? 0.01 : 1)),
    ),
  };
}

function rejectValue(why: string): never {
  throw new SettingValueParseError(why);
}

function requireInRange(param: ParamDefinition<unknown>, value: number): number {
  const { min = value, max = value } = param;
  const whole = param.type !== 'int' || Number.isInteger(value);
  if (whole && value >= min && value <= max) return value;
  return rejectValue(
    `the value must be ${whole ? '' : 'a whole number '}between ${formatDesignSettingValue(param, min)} and ${formatDesignSettingValue(param, max)}`,
  );
}

/** @throws SettingValueParseError if the text is not an amount of this measure. */
function convertToUnit(measure: PhysicalQuantity, text: string): number {
  // Months and years vary in length, so the units library does not convert them. We use 30 and 365 days.
  const [, count, period] = /^(\d+(?:\.\d+)?)\s*(month|year)s?$/i.exec(text) ?? [];
  if (period !== undefined && measure === MEASURES.ms)
    return convertToUnit(measure, `${Number(count) * (/^m/i.test(period) ? 30 : 365)} days`);
  let quantities: readonly Quantity[];
  try {
    // This also accepts `1,000 requests a second` and `5 million a day`.
    quantities = parseQuantityInterpretations(
      text.replace(/\s+(?:an?|each|every)\s+(?=(?:second|minute|hour|day|week|month|year)\b)/gi, '/'),
    );
  } catch {
    throw new SettingValueParseError(`the value must be a number, such as ${measure.example}`);
  }
  for (const { value, unit } of quantities) {
    const bare = unit === '' && measure !== COUNT && measure !== MEASURES.share;
    const converted = bare ? undefined : convertQuantity({ value, unit }, measure.unit);
    if (converted !== undefined && !(measure === COUNT && unit !== '')) return roundOffNoise(converted);
  }
  const { value, unit } = quantities[0]!;
  throw new SettingValueParseError(
    unit === ''
      ? `${value} needs a unit, as in ${measure.example}`
      : `\`${unit}\` is not a valid unit here, so use a value such as ${measure.example}`,
  );
}

const formatChoice = (choice: string) => choice.replaceAll('-', ' ');

/** Formats a value so that `parseDesignSettingValue` reads it back unchanged. */
export function formatDesignSettingValue(param: ParamDefinition<unknown>, value: DesignSettingValue): string {
  if (typeof value === 'number') return formatAmount(getMeasure(param), value);
  if (typeof value === 'string') return formatChoice(value);
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  const [kind = '', ...args] = value.text.split(':');
  const formatFirstArgument = (measure: string) => formatAmount(MEASURES[measure]!, Number(args[0]));
  if (kind === 'exp') return formatFirstArgument('ms');
  if (kind === 'fixed') return `exactly ${formatFirstArgument('ms')}`;
  if (kind === 'uniform' && args.length === 2) return `${args[0]} to ${args[1]} ms`;
  if (kind === 'poisson') return formatFirstArgument('per second');
  if (kind === 'constant') return `exactly ${formatFirstArgument('per second')}`;
  return value.text;
}

/** Uses the largest unit that keeps the number short, as in `90 s`, `1.5 KB` or `200 ms`. */
function formatAmount({ displayUnits }: PhysicalQuantity, value: number): string {
  for (const [unit, size] of displayUnits) {
    const amount = roundOffNoise(value / size);
    const short =
      Math.abs(amount) >= 1 && Number.isInteger(amount * 10) && (amount < 100 || amount % 10 === 0);
    if (short || size === displayUnits.at(-1)![1])
      return `${groupDigits(amount)}${amount === 1 ? unit.replace('days', 'day') : unit}`;
  }
  return String(value);
}

/** Adds thousands separators to whole numbers. */
const groupDigits = (value: number): string =>
  Number.isInteger(value) && value < 1e15 ? String(value).replace(/\B(?=(\d{3})+$)/g, ',') : String(value);
