/** Says which requests of a scenario must have left a record. */
import { type History, NO_REPLY } from '../history.ts';
import type { OwedRecord, Records } from '../specification.ts';
import { toList } from './evaluate.ts';
import type { Plan } from './plan.ts';
import type { RecordsText } from './syntax.ts';

/** A request that got no reply is known to have taken effect if a reply has shown its value, which no other can have written. */
export function createRecords({ requests }: Plan, { operation: name, field }: RecordsText): Records {
  const own = requests.filter(({ operation }) => operation.name === name);
  const listOwed = ({ observations: { replies } }: History): OwedRecord[] =>
    own.flatMap(({ key, identity, client, operation, values }) => {
      const value = values[field] ?? null;
      const status = replies[key]?.status;
      const isAlone = own.every(
        (other) =>
          other.identity === identity ||
          other.values[field] !== value ||
          !['ok', NO_REPLY].includes(replies[other.key]?.status ?? ''),
      );
      const witness =
        status === NO_REPLY && isAlone
          ? requests.find((one) => toList(replies[one.key]?.values ?? []).some((shown) => shown === value))
          : undefined;
      if (status !== 'ok' && !witness) return [];
      return {
        request: `${client}'s \`${name}\``,
        value,
        identifier: operation.identifier?.map((one) => values[one] ?? null),
        replyKeys: witness ? [key, witness.key] : [key],
      };
    });
  return { field, listOwed };
}
