/** Reads a figure that will be graded, in a quiz or in an interview. A doubt about its meaning never costs a mark. */

import { describeReadings, formatQuantity, type QuantityOptions, readQuantity } from '@quorum/util';

export type NumericAnswerReading =
  | { readonly value: number; readonly text: string }
  | {
      /** Says what wasn't understood, or asks which reading is meant. */
      readonly problem: string;
      readonly cause: 'text' | 'unit' | 'readings';
    };

/** @param isRight Whether a value in `options.unit` would be accepted. */
export function readNumericAnswer(
  input: string,
  options: QuantityOptions,
  isRight: (value: number) => boolean,
): NumericAnswerReading {
  const result = readQuantity(input, options);
  if (result.status === 'unreadable') return { problem: result.message, cause: result.cause };
  if (result.status === 'ok') {
    const { unlikely } = result;
    return unlikely && isRight(unlikely.value) && !isRight(result.value)
      ? { problem: describeReadings(input.trim(), [result, unlikely]), cause: 'readings' }
      : result;
  }
  if (result.cause === 'range') return { problem: result.message, cause: 'text' };
  // The question isn't about separators, so the reading that is right counts. Bits and bytes may well be its point.
  const reading =
    result.cause === 'notation' &&
    (result.readings.find(({ value }) => isRight(value)) ?? result.readings[0]);
  return reading || { problem: result.message, cause: 'readings' };
}

/** Returns `2 GBps (16 Gbps)`, or just the input if it already is that figure. */
export function formatAsUnderstood(input: string, value: number, unit: string): string {
  const understood = formatQuantity(value, unit);
  const strip = (text: string) => text.replace(/\s|,(?=\d{3})/g, '');
  const isSame = [understood, formatQuantity(value, '')].some((one) => strip(one) === strip(input));
  return isSame ? input : `${input} (${understood})`;
}
