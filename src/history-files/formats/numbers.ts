import type { OperationValue } from '@quorum/sim';
import { clamp } from 'es-toolkit/math';

/**
 * A JSON number with more digits than a double can hold, such as a nanosecond timestamp
 * (1793510713593000030). Rounding it could make two different times or values equal.
 */
export class ExactNumber {
  readonly digits: string;
  constructor(digits: string) {
    this.digits = digits;
  }
}

/** Works like JSON.parse, but returns an `ExactNumber` for any long number that a double would change. */
export function parseJsonKeepingLongNumbers(json: string): unknown {
  if (!/\d[\d.]{15}/.test(json)) return JSON.parse(json);
  // TypeScript's library doesn't declare the reviver's third parameter yet.
  return JSON.parse(json, (_, value, { source = '' }: { source?: string } = {}) =>
    typeof value === 'number' && source.length >= 16 && String(value) !== source
      ? new ExactNumber(source)
      : value,
  );
}

/** Compares two decimal numbers exactly, returning a negative number, zero, or a positive number. */
export function compareDecimalStrings(a: string, b: string): number {
  // Rounding either preserves the order or makes the numbers equal.
  const approximate = Number(a) - Number(b);
  if (approximate !== 0 || a === b) return approximate;
  const [x, y] = [parseDecimal(a), parseDecimal(b)];
  const power = Math.min(x.power, y.power);
  const [m, n] = [x, y].map((d) => d.digits * 10n ** BigInt(d.power - power)) as [bigint, bigint];
  return m < n ? -1 : m > n ? 1 : 0;
}

function parseDecimal(text: string): { digits: bigint; power: number } {
  const [mantissa, exponent = '0'] = text.toLowerCase().split('e') as [string, string?];
  const [whole, fraction = ''] = mantissa.split('.') as [string, string?];
  // Beyond these exponents, a double is zero or infinite.
  const power = clamp(Number(exponent), -1000, 1000);
  return { digits: BigInt(whole + fraction), power: power - fraction.length };
}

/**
 * Gives equal values the same representation by sorting object keys and keeping all digits of large integers.
 */
export function canonicalize(parsed: unknown): OperationValue {
  if (typeof parsed !== 'object' || parsed === null) return parsed as OperationValue;
  if (parsed instanceof ExactNumber) {
    // Some programs write an integer with a fraction of zero.
    const digits = parsed.digits.replace(/\.0+$/, '');
    const isLargeInteger = /^-?\d+$/.test(digits) && String(Number(digits)) !== digits;
    return (isLargeInteger ? BigInt(digits) : Number(digits)) as unknown as OperationValue;
  }
  if (Array.isArray(parsed)) return parsed.map(canonicalize);
  const sorted = Object.entries(parsed).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(sorted.map(([name, value]) => [name, canonicalize(value)]));
}
