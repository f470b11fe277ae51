import {
  findClosestMatch,
  formatPercent,
  getElementOrThrow,
  InvalidInputError,
  joinWithOr,
  readSetting,
  truncate,
} from '@quorum/util';
import { type KeyDistribution, parseKeyDistribution } from './keys.ts';
import type { DistributionSampler } from './protocol.ts';
import { type ArrivalProcess, parseArrivals, parseDistribution } from './random.ts';

/**
 * A scenario parameter with its unit, range, and default. Values are parsed from text, so chat, the command
 * line, and presets share one syntax. Times are in ms, rates are per second, and shares range from 0 to 1.
 */
export interface ParamDefinition<V> {
  readonly type: 'int' | 'number' | 'flag' | 'choice' | 'distribution' | 'arrivals' | 'skew' | 'phrase';
  readonly description: string;
  /** The unit, such as ms, nodes, per second, or share. It is empty if there is none. */
  readonly unit: string;
  /** The default value, as a user would type it. */
  readonly default: string;
  readonly min?: number;
  readonly max?: number;
  readonly choices?: readonly string[];
  /**
   * Parses a value.
   * @throws InvalidInputError describing the accepted values.
   */
  parse(text: string, name: string): V;
}

// biome-ignore lint/suspicious/noExplicitAny: a bag of parameters of different types
export type AnyParamDefinitions = Readonly<Record<string, ParamDefinition<any>>>;
export type ParamValues<P extends AnyParamDefinitions> = {
  readonly [K in keyof P]: P[K] extends ParamDefinition<infer V> ? V : never;
};

interface ParamOptions<D> {
  readonly description: string;
  readonly unit?: string;
  readonly default: D;
}

export const intParam = (
  options: ParamOptions<number> & { min: number; max: number },
): ParamDefinition<number> => ({
  type: 'int',
  description: options.description,
  unit: options.unit ?? '',
  default: String(options.default),
  min: options.min,
  max: options.max,
  parse: (text, name) => parseInRange(text, name, options, true),
});

export const numberParam = (
  options: ParamOptions<number> & { min: number; max: number },
): ParamDefinition<number> => ({
  type: 'number',
  description: options.description,
  unit: options.unit ?? '',
  default: String(options.default),
  min: options.min,
  max: options.max,
  parse: (text, name) => parseInRange(text, name, options, false),
});

function parseInRange(
  text: string,
  name: string,
  options: { min: number; max: number; unit?: string },
  mustBeInteger: boolean,
): number {
  const { value, problem } = readSetting(text, { ...options, isWhole: mustBeInteger });
  if (value !== undefined) return value;
  const kind = mustBeInteger ? 'a whole number' : 'a number';
  const unit = options.unit ? ` ${options.unit}` : '';
  throw new InvalidInputError(
    `${problem}${name} must be ${kind} from ${options.min} to ${options.max}${unit}; got \`${truncate(text, 40)}\`.`,
  );
}

export const booleanParam = (options: ParamOptions<boolean>): ParamDefinition<boolean> => ({
  type: 'flag',
  description: options.description,
  unit: options.unit ?? '',
  default: options.default ? 'on' : 'off',
  choices: ['on', 'off'],
  parse(text, name) {
    const input = text.trim().toLowerCase();
    if (['on', 'true', 'yes', '1'].includes(input)) return true;
    if (['off', 'false', 'no', '0'].includes(input)) return false;
    throw new InvalidInputError(`${name} must be on or off; got \`${truncate(text, 40)}\`.`);
  },
});

export const choiceParam = <const C extends string>(
  options: ParamOptions<NoInfer<C>> & { choices: readonly C[] },
): ParamDefinition<C> => ({
  type: 'choice',
  description: options.description,
  unit: options.unit ?? '',
  default: options.default,
  choices: options.choices,
  parse(text, name) {
    const input = text.trim();
    const found = options.choices.find((c) => c === input);
    if (found !== undefined) return found;
    const hint = findClosestMatch(input, options.choices);
    const choices = joinWithOr(options.choices);
    throw new InvalidInputError(
      `\`${truncate(text, 40)}\` isn’t a valid value for \`${name}\`. Use ${choices}.${hint ? ` Did you mean ${hint}?` : ''}`,
    );
  },
});

/** Defines a parameter for a random duration or other quantity, such as `uniform:150:300`. */
export const distributionParam = (
  options: ParamOptions<string> & { max?: number },
): ParamDefinition<DistributionSampler> => ({
  type: 'distribution',
  description: options.description,
  unit: options.unit ?? 'ms',
  default: options.default,
  parse: (text, name) => parseDistribution(text, name, options.max),
});

/** Defines a parameter for an arrival process, such as `poisson:100` (per second). */
export const arrivalsParam = (
  options: ParamOptions<string> & { max?: number },
): ParamDefinition<ArrivalProcess> => ({
  type: 'arrivals',
  description: options.description,
  unit: options.unit ?? 'per second',
  default: options.default,
  parse: (text, name) => parseArrivals(text, name, undefined, options.max),
});

/** Defines a parameter for key popularity, such as `zipf:1`. */
export const keyDistributionParam = (options: ParamOptions<string>): ParamDefinition<KeyDistribution> => ({
  type: 'skew',
  description: options.description,
  unit: options.unit ?? '',
  default: options.default,
  parse: (text, name) => parseKeyDistribution(text, name),
});

/**
 * Describes a distribution in ms for a reader, such as `5–15 ms` or `10 ms on average`. A skewed distribution
 * is described by its median, and a mixture by its main component and the shares of the others.
 */
export function describeDurationDistribution(distribution: string): string {
  if (distribution.startsWith('mix:')) {
    const components = distribution
      .slice(4)
      .split('+')
      .map((part) => part.split('*'))
      .map((fields) => ({ share: Number(fields[0]), text: getElementOrThrow(fields, 1) }))
      .sort((a, b) => b.share - a.share);
    const rest = components
      .slice(1)
      .map(({ share, text }) => `${formatPercent(share)}: ${describeDurationDistribution(text)}`)
      .join(', ');
    return `${describeDurationDistribution(getElementOrThrow(components, 0).text)}${rest && ` (${rest})`}`;
  }
  const [kind, a, b] = distribution.split(':');
  const formatMedian = (median: number) => `typically ${Number(median.toPrecision(2))} ms`;
  if (kind === 'uniform') return `${a}–${b} ms`;
  if (kind === 'exp') return `${a} ms on average`;
  if (kind === 'normal') return `${a} ± ${b} ms`;
  if (kind === 'lognormal') return formatMedian(Math.exp(Number(a)));
  if (kind === 'pareto') return formatMedian(Number(a) * Math.exp(Math.LN2 / Number(b)));
  return `${a ?? kind} ms`;
}
