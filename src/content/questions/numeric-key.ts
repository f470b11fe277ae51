/** The answer key of a numeric question. */

import { readLeadingNumber, readQuantity } from '@quorum/util';

export interface ExpectedNumericAnswer {
  readonly value: number;
  /** The unit as written, or an empty string for a bare number. */
  readonly unit: string;
  /** The largest accepted deviation from the value, in the same unit. */
  readonly tolerance: number;
  /** The original text, which is shown to the learner afterward. */
  readonly written: string;
}

/** An author may count anything, so whatever follows the number is its unit. */
function splitQuantity(text: string): { value: number; unit: string } {
  const [, sign = '', currency = '', figure = ''] = /^([-−]?)([$€£₹]?)(.*)$/s.exec(text.trim()) ?? [];
  const { values: [value] = [], rest = '' } = readLeadingNumber(sign + figure) ?? {};
  const duration = /\d/.test(rest) && readQuantity(text, { unit: 's', isUnitRequired: true });
  if (duration && duration.status === 'ok') return duration;
  if (value === undefined || /^\s*[-+.,]|(?<![\p{L}\d])\d|\bor\b/u.test(rest))
    throw new Error(`answer: must be a single number, such as 287 ms; got \`${text.trim().slice(0, 40)}\``);
  return { value, unit: `${currency} ${rest.trim()}`.trim() };
}

/**
 * Parses an answer key such as `287 ms ± 10 %`, `2 servers ± 0` or `0.25 ± 0.01`. The tolerance is a
 * percentage of the value or is in the value's unit.
 * @throws Error if the value or tolerance is invalid.
 */
export function parseExpectedNumericAnswer(input: string): ExpectedNumericAnswer {
  const [left = '', right, extra] = input.split(/±|\+\/?-/);
  if (right === undefined || extra !== undefined)
    throw new Error(
      `answer: must be a number with a tolerance, such as 287 ms ± 10% or 3 ± 0; got \`${input}\``,
    );
  const { value, unit } = splitQuantity(left);
  const margin = splitQuantity(right);
  if (margin.value < 0) throw new Error('answer: the tolerance cannot be negative');
  const key = { value, unit, written: input.trim() };
  if (margin.unit === '') return { ...key, tolerance: margin.value };
  if (margin.unit === '%' && unit !== '%')
    return { ...key, tolerance: (Math.abs(value) * margin.value) / 100 };
  const tolerance = readQuantity(right, { unit, hasDecimalPoint: true });
  if (tolerance.status !== 'ok')
    throw new Error(
      `answer: the tolerance must be in % or in ${unit || 'plain numbers'}; got \`${right.trim()}\``,
    );
  return { ...key, tolerance: tolerance.value };
}
