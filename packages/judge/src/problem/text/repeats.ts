/** Says whose promise a failed check breaks. A client that repeats a request may lose its own, but nobody else may. */
import { agreeOn, type Visit } from './cast.ts';
import { NO_OTHER_REFUSALS, type Obligation } from './checks.ts';
import type { Row } from './evaluate.ts';
import type { ProblemModel } from './model.ts';
import type { Check } from './syntax.ts';

export const holdsAlways = ({ rules }: ProblemModel, obligation: Obligation): boolean =>
  rules.some(({ holds, checks }) => holds === 'always' && checks.some((check) => check === obligation));

/** Whether a row is a request of the same client, or a request or call about what it has repeated, such as its order. */
const belongsTo = ({ request, values }: Row, { client, sends }: Visit): boolean =>
  request?.client === client ||
  sends.some((send) => agreeOn(send.operation.identifier ?? send.operation.fields, send.values, values));

/**
 * Whether a check that a row has failed may fail after these repeated requests.
 *
 * A refusal or a missed deadline wrongs whoever sent the request. Any other failure is a conflict with the rows that the
 * check found, such as a second hold of one seat, and wrongs their owners.
 *
 * @param listFoundRows Lists the rows that the check found.
 */
export function isExcusedByRepeat(
  model: ProblemModel,
  repeats: readonly Visit[],
  obligation: Obligation,
  row: Row,
  listFoundRows: (check: Check) => Row[],
): boolean {
  if (repeats.length === 0) return false;
  const isRepeaters = (one: Row) => repeats.some((repeat) => belongsTo(one, repeat));
  if (obligation === NO_OTHER_REFUSALS) return isRepeaters(row);
  if (holdsAlways(model, obligation)) return false;
  if (row.request && (row.status !== 'ok' || !model.isImmediate(obligation))) return isRepeaters(row);
  const others = listFoundRows(obligation).filter((one) =>
    one.request ? one.request.key !== row.request?.key : one !== row && model.calls.has(one.table),
  );
  return others.length > 0 ? others.some(isRepeaters) : isRepeaters(row);
}
