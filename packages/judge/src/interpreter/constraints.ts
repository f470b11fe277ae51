/** Checks a row that is about to be written against its table's `NOT NULL`, `CHECK` and `REFERENCES` constraints. */
import { formatCondition } from '../notation/format.ts';
import { negate } from '../notation/sql/values.ts';
import type { ForeignKey, Table } from '../notation/syntax.ts';
import type { Fields } from '../problem/specification.ts';
import { isTrue, type Scope } from './values.ts';

/** Returns the first constraint that the row violates, as SQL writes it. */
export function findViolatedConstraint(
  table: Table,
  row: Fields,
  scope: Scope,
  hasParent: (key: ForeignKey, row: Fields) => boolean,
): string | undefined {
  const isNull = (column: string) => (row[column] ?? null) === null;
  const missing =
    table.key.find(isNull) ?? table.columns?.find(({ name, isRequired }) => isRequired && isNull(name))?.name;
  if (missing) return `${missing} NOT NULL`;
  // A check passes if it is unknown because of a null, and a foreign key that has a null refers to nothing.
  const check = table.checks?.find((condition) => isTrue(negate(condition), scope, row));
  if (check) return `CHECK (${formatCondition(check)})`;
  const key = table.foreignKeys?.find((one) => !one.columns.some(isNull) && !hasParent(one, row));
  return key && `(${key.columns.join(', ')}) REFERENCES ${key.parent}`;
}
