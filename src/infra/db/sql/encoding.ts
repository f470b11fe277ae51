/** Both engines store the same values: a boolean is 0 or 1, and JSON is text. This file converts to and from them. */
import type { Column } from 'drizzle-orm';
import { clamp } from 'es-toolkit/math';

/** Replaces U+0000 and lone surrogates, which Postgres cannot store, with the replacement character. */
export const replaceUnstorableCharacters = (text: string): string => text.replace(/[\0\p{Cs}]/gu, '\uFFFD');

/** SQLite cannot store NaN, so neither engine is given one. */
const toReal = (value: number): number | null => (Number.isNaN(value) ? null : value);

/** Postgres rejects a fraction or an overflow where it expects an integer, even in a comparison. */
const toInteger = (value: number): number | null =>
  toReal(clamp(Math.round(value), Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER));

/** Conversions for drizzle's `customType`. pg returns a `bigint` as a string, so integers are parsed. */
export const COLUMN_CODECS = {
  text: {
    toDriver: (value: string) => (typeof value === 'string' ? replaceUnstorableCharacters(value) : value),
  },
  integer: {
    toDriver: (value: number) => (typeof value === 'number' ? toInteger(value) : value),
    fromDriver: Number,
  },
  real: { toDriver: toReal },
  boolean: { toDriver: Number, fromDriver: (value: unknown) => value === 1 },
  json: {
    toDriver: (value: unknown) => JSON.stringify(value),
    fromDriver: (text: unknown) => JSON.parse(String(text)),
  },
};

/**
 * Converts a value for a column. A missing value becomes SQL NULL if the column allows that, so only a required JSON
 * column ever stores the text `null`.
 */
export function encodeColumnValue(column: Column, value: unknown): unknown {
  if (value == null && !column.notNull) return null;
  // Generated keys use drizzle's own integer types, which have no conversion.
  if (column.dataType === 'number' && typeof value === 'number') return toInteger(value);
  return column.mapToDriverValue(value ?? null);
}
