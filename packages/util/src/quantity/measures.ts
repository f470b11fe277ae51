/** The units that a single word or symbol names. */

import { findTimeUnit } from '../durations.ts';
import type { Token } from './tokens.ts';

export interface Measure {
  readonly dimension:
    | 'count'
    | 'multiple'
    | 'share'
    | 'time'
    | 'data'
    | 'USD'
    | 'EUR'
    | 'GBP'
    | 'INR'
    | 'BRL'
    | 'JPY';
  /** Its size in the dimension's base, which for time is a second and for data is a byte. */
  readonly factor: number;
  /** A spelling that has only one reading. */
  readonly name: string;
  /** The period that the word itself names, as `Gbps` and `rpm` do. */
  readonly period?: Period;
  readonly isBits?: boolean;
  /** How a `b` was typed that could stand for bits or for bytes. */
  readonly looseSpelling?: 'gb' | 'Gb';
}

export interface Period {
  readonly seconds: number;
  readonly name: string;
}

export const COUNT: Measure = { dimension: 'count', factor: 1, name: '' };
export const PERCENT: Measure = { dimension: 'share', factor: 0.01, name: '%' };
const SECOND: Period = { seconds: 1, name: 'second' };

const NAMED_MEASURES = new Map<string, Measure>(
  (
    [
      ['share', 0.01, '% percent pct pc'],
      ['share', 0.001, '‰ permille'],
      ['share', 1e-6, 'ppm'],
      ['multiple', 1, 'times x × fold'],
      ['USD', 1, 'dollars dollar $ us$ usd bucks'],
      ['USD', 0.01, 'cents cent ¢'],
      ['EUR', 1, 'euros euro € eur'],
      ['GBP', 1, 'pounds pound £ gbp quid'],
      ['INR', 1, 'rupees rupee ₹ rs inr'],
      ['BRL', 1, 'reais r$ brl'],
      ['JPY', 1, 'yen ¥ jpy'],
    ] as const
  ).flatMap(([dimension, factor, words]) =>
    words.split(' ').map((word, _, [name = '']) => [word, { dimension, factor, name }] as const),
  ),
);

export const isMoney = ({ dimension }: Measure): boolean => /^[A-Z]{3}$/.test(dimension);

/** Returns the currency that may come before a number, as in `$5` or `Rs 500`. */
export function findCurrency(token: Token | undefined): Measure | undefined {
  const measure = NAMED_MEASURES.get(token?.word ?? '');
  return measure && isMoney(measure) && measure.factor === 1 ? measure : undefined;
}

/** Whether a word such as `daily` names a period by itself. */
export const isAdverb = (word: string): boolean => word.endsWith('ly') && findTimeUnit(word) !== undefined;

/**
 * Lists what a token can name.
 *
 * @param expected The measure that was asked for, without which `G` and `mo` are no sizes.
 */
export function listMeasures(token: Token, expected?: Measure): Measure[] {
  const { word, source } = token;
  const named = NAMED_MEASURES.get(word);
  if (named) return [named];
  const sizes = listSizes(token, expected);
  if (sizes.length > 0) return sizes;
  const [rate, prefix, period = 's'] = /^([km])?(?:[rqtw]p([smhd])|iops|eps|hz)$/.exec(word) ?? [];
  if (rate) {
    const name = prefix === 'k' ? 'thousand' : prefix === 'm' ? 'million' : '';
    return [
      { ...COUNT, factor: prefix === 'k' ? 1e3 : prefix ? 1e6 : 1, name, period: findTimeUnit(period) },
    ];
  }
  const time = isAdverb(word) ? undefined : findTimeUnit(word);
  if (!time || (source === 'M' && expected?.dimension !== 'time')) return [];
  return [{ dimension: 'time', factor: time.seconds, name: `${time.name}s` }];
}

const DECIMAL_PREFIXES = ['', 'kilo', 'mega', 'giga', 'tera', 'peta', 'exa'];
const BINARY_PREFIXES = ['', 'kibi', 'mebi', 'gibi', 'tebi', 'pebi', 'exbi'];
const SIZE = new RegExp(
  `^(${[...DECIMAL_PREFIXES, ...BINARY_PREFIXES].join('|')}|[kmgtpe]i?)(bit|byte|octet|b|o)(ps|s)?$`,
);

function listSizes({ word, source, isForeign }: Token, expected: Measure | undefined): Measure[] {
  const isSizeExpected = expected?.dimension === 'data';
  if (/^(?:gig|meg|tera|giga|mega)s?$/.test(word) || (isSizeExpected && /^[kmgtp]$/.test(word))) {
    // `2k` is 2,000 of the unit that was asked for, unless that is itself about a kilobyte.
    if (word === 'k' && (expected?.factor ?? 0) > 1024) return [];
    return [createSize(word.charAt(0), expected?.isBits ?? false)];
  }
  const [, prefix = '', base, ending] = SIZE.exec(word) ?? [];
  if (base === undefined) return [];
  // The French write `Go` and `Mo`, for octets.
  if (base === 'o' && (ending || prefix === '' || !(isSizeExpected || /^(?:[A-Z]i?|k)o$/.test(source))))
    return [];
  const period = ending === 'ps' ? SECOND : undefined;
  const create = (isBits: boolean, looseSpelling?: Measure['looseSpelling']): Measure => ({
    ...createSize(prefix, isBits),
    period,
    looseSpelling,
  });
  if (base !== 'b' || isForeign) return [create(base === 'bit')];
  if (source.endsWith('BPS')) return [create(true), create(false)];
  if (source.charAt(prefix.length) === 'B') return [create(false)];
  if (period) return [create(true)];
  const spelling = source === word ? 'gb' : 'Gb';
  return [create(true, spelling), create(false, spelling)];
}

function createSize(prefix: string, isBits: boolean): Measure {
  const power = prefix === '' ? 0 : 'kmgtpe'.indexOf(prefix.charAt(0)) + 1;
  const isBinary = prefix.endsWith('i');
  return {
    dimension: 'data',
    factor: (isBinary ? 1024 : 1000) ** power / (isBits ? 8 : 1),
    name: `${(isBinary ? BINARY_PREFIXES : DECIMAL_PREFIXES)[power]}${isBits ? 'bits' : 'bytes'}`,
    isBits,
  };
}
