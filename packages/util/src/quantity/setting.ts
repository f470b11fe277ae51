/** Reads the value of an option, a parameter or a form's field, which has a range. */

import { readQuantity } from './read.ts';
import { describeReadings } from './result.ts';

export interface SettingRange {
  /** See `QuantityOptions`. The default is a plain number. */
  readonly unit?: string;
  readonly min?: number;
  readonly max?: number;
  readonly isWhole?: boolean;
}

/**
 * Returns the one reading of a text that is in the range. Otherwise `problem` is a sentence and a space that say what
 * wasn't understood or ask which reading is meant, or is empty if the number is just out of range. The caller adds what
 * it accepts.
 *
 * @example
 * readSetting('1h30m', { unit: 'minutes', min: 5, max: 600 }); // { value: 90, problem: '' }
 */
export function readSetting(
  text: string,
  { unit = '', min = -Infinity, max = Infinity, isWhole = false }: SettingRange = {},
): { readonly value?: number; readonly problem: string } {
  const fits = (value: number) => value >= min && value <= max && (!isWhole || Number.isInteger(value));
  // A value that Quorum wrote, in a link or a command to copy, has to mean the same when it comes back.
  const plain = Number(text);
  if (Number.isFinite(plain) && String(plain) === text.trim())
    return { ...(fits(plain) && { value: plain }), problem: '' };
  const result = readQuantity(text, { unit: unit || 'count', hasOwnNounsOnly: true });
  if (result.status === 'unreadable') return { problem: /\d/.test(text) ? `${result.message} ` : '' };
  if (result.status === 'ambiguous' && result.cause === 'range') return { problem: `${result.message} ` };
  const readings = (result.status === 'ok' ? [result] : result.readings).filter(({ value }) => fits(value));
  if (readings.length > 1) return { problem: `${describeReadings(text.trim(), readings)} ` };
  return { value: readings[0]?.value, problem: '' };
}
