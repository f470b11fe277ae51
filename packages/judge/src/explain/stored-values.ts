/** Shows what the stores hold during a counterexample. Each step has only what changed, so verdicts stay small. */

import { isEqual, omit } from 'es-toolkit';
import { EXPIRES, GENERATION, INSTANCE, type StoredData } from '../interpreter/layout.ts';
import { getTableName } from '../interpreter/storage.ts';
import { toClockTime } from '../interpreter/timestamps.ts';
import { isList } from '../interpreter/values.ts';
import { type Fields, START_TIME, type Value } from '../problem/specification.ts';
import { formatSpokenDuration, formatWait } from '../units/spoken-duration.ts';
import type { CounterexampleStep, RowChange } from '../verdict/index.ts';

/** From here on, a time leaves out the moment by which it misses a whole second, as a wait does. */
const MIN_ROUNDED_SECONDS = 10;

/** Formats a value. A time is given relative to the scenario's start, such as `5 seconds after the start`. */
export function formatValue(value: Value): string {
  if (isList(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (typeof value !== 'number' || value <= START_TIME / 2 || value >= START_TIME * 10) return String(value);
  const clockTime = toClockTime(value);
  const microseconds = Math.round((value - clockTime) * 1e6);
  // A wait for a second use ends on a binary fraction of a second, whose last digits are no timestamp's.
  if (microseconds > 1 && !Number.isInteger(value * 1024))
    return clockTime === START_TIME
      ? `${microseconds} µs after the start`
      : `${formatValue(clockTime)} (+${microseconds} µs)`;
  if (clockTime === START_TIME) return 'the start';
  // Simulated requests are a fraction of a millisecond apart, which is only noise beside a second or more.
  const seconds = Math.abs(value - START_TIME);
  const format = seconds < MIN_ROUNDED_SECONDS ? formatSpokenDuration : formatWait;
  return `${format(seconds < 1 ? seconds : Math.round(seconds * 20) / 20)} ${value < START_TIME ? 'before' : 'after'} the start`;
}

const formatRow = (row: Fields) =>
  Object.fromEntries(
    Object.entries(omit(row, [GENERATION])).map(([column, value]) => [
      column === EXPIRES ? 'TTL ends' : column === INSTANCE ? 'on instance' : column,
      formatValue(value),
    ]),
  );

export type StoredRow = Omit<RowChange, 'id'>;

/** Lists the rows of all tables and caches, by address. */
export function listStoredRows({ now, rows, locked, cached }: StoredData): Map<string, StoredRow> {
  const stored = new Map<string, StoredRow>();
  const add = (table: string, address: string, row: Fields, pending?: RowChange['pending']) => {
    if (Number(row[EXPIRES] ?? Number.POSITIVE_INFINITY) > now)
      stored.set(address, { table, row: formatRow(row), ...(pending && { pending }) });
  };
  for (const [address, latest] of Object.entries({ ...rows, ...locked })) {
    const row = latest ?? rows[address];
    const pending = isEqual(latest, rows[address]) ? undefined : latest ? 'write' : 'delete';
    if (row) add(getTableName(address), address, row, pending);
  }
  for (const [query, entry] of Object.entries(cached))
    for (const [index, row] of (entry.rows.length > 0 ? entry.rows : [{}]).entries())
      add(entry.cache, `${query}|${index}`, { ...entry.key, ...row, [EXPIRES]: entry.expires });
  return stored;
}

/** Gives each step the rows that differ from those of the step before. */
export function addRowChanges(
  steps: readonly { readonly step: CounterexampleStep; readonly worldAfter: StoredData }[],
): CounterexampleStep[] {
  let before = new Map<string, StoredRow>();
  const ids = new Map<string, number>();
  const getId = (address: string) => {
    const id = ids.get(address) ?? ids.size;
    ids.set(address, id);
    return id;
  };
  return steps.map(({ step, worldAfter }) => {
    const after = listStoredRows(worldAfter);
    const changes = [
      ...[...after].flatMap(([address, row]) =>
        isEqual(row, before.get(address)) ? [] : { id: getId(address), ...row },
      ),
      ...[...before].flatMap(([address, { table }]) =>
        after.has(address) ? [] : { id: getId(address), table, row: null },
      ),
    ];
    before = after;
    return changes.length > 0 ? { ...step, changes } : step;
  });
}
