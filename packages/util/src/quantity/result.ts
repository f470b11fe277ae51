/** What the reader of quantities takes and returns, and how it words a reading. */

import { joinWithOr } from '../format.ts';
import { formatTruncatedInlineCode as quote } from '../text.ts';

export interface QuantityOptions {
  /**
   * The unit of the result, such as `Gbps`, `ms`, `%`, `share`, `x`, `dollars per month`, `requests/s`, `servers`, or an
   * empty string for a plain number. A bare number is taken to be in it. Without it, the result is in a base unit.
   */
  readonly unit?: string;
  /** The text that was answered, whose words may name the figure or what it counts. */
  readonly question?: string;
  /** The period, such as `year`, whose total was asked for, so that `1 PB/year` is 1 PB. */
  readonly totalOver?: string;
  /** Refuses what is counted unless the unit or the question names it, so that `5 clients` doesn't set 5 nodes. */
  readonly hasOwnNounsOnly?: boolean;
  /** Refuses a bare number, as for a size that could be in anything from bytes to petabytes. */
  readonly isUnitRequired?: boolean;
  /** For a file format, in which `1.500` is always one and a half. */
  readonly hasDecimalPoint?: boolean;
}

export interface QuantityReading {
  readonly value: number;
  /**
   * The unit that was asked for. Otherwise it is `s`, `B`, `share`, `x`, a currency's code or an empty string for a
   * count, with `/s` after it for a rate.
   */
  readonly unit: string;
  /** What was typed, in a spelling that has only this reading, such as `2 gigabytes per second`. */
  readonly text: string;
}

export type QuantityResult =
  | (QuantityReading & {
      readonly status: 'ok';
      /** The reading with the other country's separators, as 1.5 for `1,500`. A grader checks it before marking a miss. */
      readonly unlikely?: QuantityReading;
    })
  | {
      readonly status: 'ambiguous';
      /** `notation` is a doubt about separators, or about whether 0.25 is 25%. A `range` has its two ends as readings. */
      readonly cause: 'notation' | 'unit' | 'range';
      /** The likeliest comes first. */
      readonly readings: readonly QuantityReading[];
      readonly message: string;
    }
  | {
      readonly status: 'unreadable';
      /** `unit` means that the text is a quantity, but of another kind than was asked for. */
      readonly cause: 'text' | 'unit';
      readonly part: string;
      readonly message: string;
    };

/** Formats a value and its unit, as in `1,500 ms` or `99.9%`, without rounding away what was typed. */
export function formatQuantity(value: number, unit: string): string {
  const number = value.toLocaleString('en-US', { maximumSignificantDigits: Math.abs(value) < 1e6 ? 7 : 16 });
  return unit === '%' ? `${number}%` : `${number} ${unit}`.trim();
}

/** Asks which of the readings of a text is meant. */
export const describeReadings = (typed: string, readings: readonly QuantityReading[]): string =>
  `${quote(typed)} could mean ${joinWithOr(readings.map(({ text }) => text))}. Which do you mean?`;

export const refuse = (part: string, message: string): QuantityResult => ({
  status: 'unreadable',
  cause: 'text',
  part,
  message,
});
