/** The values that a problem's scenarios give to its fields. */
import { CLIENTS } from './history.ts';
import type { Client, Fields, Situation, Specification, Value } from './specification.ts';

/** Returns the values that a client sends, unless one of its requests has its own. */
export function getClientFields(specification: Specification, situation: Situation, client: Client): Fields {
  const { shared = [], fields, clientFields } = situation;
  const createValue = (name: string): Value =>
    specification.fields[name]?.value ?? `${name.replace(/_id$/, '')}-${shared.includes(name) ? 1 : client}`;
  const defaults = Object.entries(specification.fields).map(([name, { list, value }]) => [
    name,
    list && value === undefined ? [createValue(list.of)] : createValue(name),
  ]);
  return { ...Object.fromEntries(defaults), ...fields, ...clientFields?.[client] };
}

/** Lists the values that a situation states for its clients, its requests and its existing data. */
export function listStatedRows(specification: Specification, situation: Situation): Fields[] {
  const { before = [], clients, later = [], data = {} } = situation;
  return [
    ...CLIENTS.map((client) => getClientFields(specification, situation, client)),
    ...Object.values(data).flat(),
    ...[...before, ...clients, ...later]
      .flat()
      .flatMap((request): Fields[] =>
        typeof request === 'object' && typeof request.fields === 'object' ? [request.fields] : [],
      ),
  ];
}

/**
 * Lists the fields that hold the same kind of value as this one, as a sender and a recipient are both accounts. They are
 * those that share a value with it somewhere in the problem. Numbers don't count, because they are often equal by chance.
 */
export function listFieldsOfSameKind(specification: Specification, field: string): string[] {
  const { scenarios, traffic, fields } = specification;
  const rows = [...scenarios, ...traffic].flatMap((situation) => listStatedRows(specification, situation));
  const listTexts = (name: string) =>
    rows.flatMap((row) => row[name]).filter((value) => typeof value === 'string');
  const own = new Set(listTexts(field));
  return Object.keys(fields).filter((name) => listTexts(name).some((value) => own.has(value)));
}
