/**
 * SQS drops a message whose deduplication ID it has seen in the last 5 minutes. The judge delivers it, since a retry can
 * come later than that. This hides no lost work only if the consumer would have ignored the message anyway.
 */
import type { Brief } from '../../problem/brief.ts';
import { findTransaction } from '../branches.ts';
import { findTable, listStatements } from '../names.ts';
import { findTtl, flattenStatements, listAssignments, listConjuncts, listExpressions } from '../queries.ts';
import { type Expression, type Flow, type FlowDesign, RETRY_STATUS, type Statement } from '../syntax.ts';

const DEDUPLICATION_SECONDS = 300;

const isFixedBy = (id: readonly string[], value: Expression | undefined): boolean =>
  value?.kind === 'literal' || (value?.kind === 'name' && id.includes(value.name));

/** Lists the statements that can change or remove an existing row. */
const listChanges = (design: FlowDesign, table: string): Statement[] =>
  listStatements(design).filter((one) =>
    one.verb === 'insert'
      ? one.table === table && typeof one.onConflict === 'object'
      : (one.verb === 'update' || one.verb === 'delete') && one.table === table,
  );

/** Returns the value with which each column of an insert starts, or which an update requires it to have. */
function findRowValues(write: Statement): Map<string, Expression | undefined> {
  if (write.verb !== 'update') return new Map(listAssignments(write).map((one) => [one.column, one.value]));
  return new Map(
    listConjuncts(write.where).flatMap((test) =>
      test.kind === 'comparison' && test.operator === '=' && !test.isIn && test.left.kind === 'column'
        ? [[test.left.name, test.right[0]] as const]
        : [],
    ),
  );
}

function writesRowOf(
  design: FlowDesign,
  id: readonly string[],
  write: Statement & { table: string },
): boolean {
  const values = findRowValues(write);
  return findTable(design, write.table)?.key.every((column) => isFixedBy(id, values.get(column))) ?? false;
}

/** Whether a write succeeds once for each ID, by taking a key or leaving a status for good, and otherwise ends the run. */
function isGuard(
  design: FlowDesign,
  flow: Flow,
  id: readonly string[],
  write: Statement | undefined,
): boolean {
  if (write?.verb !== 'insert' && write?.verb !== 'update') return false;
  const changes = listChanges(design, write.table);
  if (write.exit?.[0]?.verb !== 'return' || !writesRowOf(design, id, write)) return false;
  if (changes.some(({ verb }) => verb === 'delete') || canBeUndone(flow, write)) return false;
  if (write.verb === 'insert') return !changes.includes(write);
  // A condition besides the key and the status could fail for the first message and hold for the second.
  if (listConjuncts(write.where).length - 1 !== findTable(design, write.table)?.key.length) return false;
  return write.values.some(({ column }) => {
    const old = findRowValues(write).get(column);
    return changes
      .flatMap((one) => listAssignments(one))
      .filter((one) => one.column === column)
      .every(({ value }) => old?.kind === 'literal' && value.kind === 'literal' && value.value !== old.value);
  });
}

/** After `return retry`, the first message itself comes back, so nothing depends on a second. */
const canGiveUp = (step: Statement): boolean =>
  flattenStatements([step]).some((one) => one.verb === 'return' && one.status !== RETRY_STATUS);

/** Whether a write can be gone while SQS still drops repeats, because it expires or a later step rolls it back. */
const canBeUndone = ({ statements }: Flow, write: Statement): boolean =>
  (findTtl(write) ?? Infinity) < DEDUPLICATION_SECONDS ||
  (findTransaction(statements, write)?.statements.some((one) => one !== write && canGiveUp(one)) ?? false);

/** Whether a second message with the same values for the names in `id` would change nothing. */
export function ignoresRepeats(
  { calls }: Brief,
  design: FlowDesign,
  flow: Flow,
  id: readonly string[],
): boolean {
  const steps = flattenStatements(flow.statements).filter(
    ({ verb, exit }) => exit || !['transaction', 'select', 'compute'].includes(verb),
  );
  // The subject of a keyed call, such as a purchase, happens once, so it is taken to fix the details of other calls about it.
  const events = steps.flatMap((one) => {
    const call = one.verb === 'call' ? calls[one.name] : undefined;
    return call?.deduplicates === 'by key'
      ? call.fields.slice(0, 1).filter((field) => id.includes(field))
      : [];
  });
  function isIdempotent(step: Statement): boolean {
    if (step.verb === 'update' || step.verb === 'insert')
      return (
        writesRowOf(design, id, step) &&
        !canBeUndone(flow, step) &&
        listAssignments(step).every(({ value }) => isFixedBy(id, value)) &&
        listChanges(design, step.table).every((one) => steps.includes(one))
      );
    if (!listExpressions(step).every((value) => isFixedBy(id, value))) return false;
    if (step.verb !== 'call') return step.verb === 'if' || step.verb === 'return';
    const call = calls[step.name];
    return call?.deduplicates === 'always'
      ? events.includes(call.fields[0] ?? '') || call.fields.every((field) => id.includes(field))
      : call?.deduplicates === 'by key' && step.idempotencyKey !== undefined;
  }
  const hasReads = flattenStatements(flow.statements).some(({ verb }) => verb === 'select');
  return (
    !flow.forEachRow && (isGuard(design, flow, id, steps[0]) || (!hasReads && steps.every(isIdempotent)))
  );
}
