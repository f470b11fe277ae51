import { capitalize, truncate } from '@quorum/util';
import type { MicroOperation, Transaction, TransactionAnomaly } from './types.ts';

const MAX_LIST_ELEMENTS = 6;
const MAX_VALUE_LENGTH = 24;

export const formatTransactionName = ({ name, id }: Transaction): string => name ?? `T${id}`;

/** Formats a key. Jepsen's keys are numbers, which would be mistaken for values without a prefix. */
export const formatKey = (key: string): string => (/^\d+$/.test(key) ? `k${key}` : key);

/** Formats a value. A long list keeps only its end, which is what identifies its version. */
export function formatValue(value: MicroOperation['value']): string {
  if (value === null) return 'nil';
  if (typeof value === 'object') {
    const end = value.slice(-MAX_LIST_ELEMENTS).map(formatValue).join(', ');
    return value.length > MAX_LIST_ELEMENTS ? `[…, ${end}]` : `[${end}]`;
  }
  const text = String(value);
  return truncate(text, MAX_VALUE_LENGTH);
}

/** Formats a micro-operation, such as `read x = [1, 2]`, `write x = 3` or `append 3 to x`. */
export const formatMicroOperation = ({ f, key, value }: MicroOperation): string =>
  f === 'append'
    ? `append ${formatValue(value)} to ${formatKey(key)}`
    : `${f} ${formatKey(key)} = ${formatValue(value)}`;

/** Formats a micro-operation in the past tense, such as `wrote x = 3`. */
export const describeMicroOperation = (op: MicroOperation): string =>
  formatMicroOperation(op).replace(op.f, { read: 'read', write: 'wrote', append: 'appended' }[op.f]);

/** Returns a title such as `Write skew (G2-item)`, `Dependency cycle (G-single)` or `Garbage read`. */
export function formatAnomalyTitle({ type, name }: TransactionAnomaly): string {
  if (type.startsWith('G')) return `${capitalize(name ?? 'dependency cycle')} (${type})`;
  return capitalize(name ?? (type === 'internal' ? 'internal inconsistency' : type.replace('-', ' ')));
}
