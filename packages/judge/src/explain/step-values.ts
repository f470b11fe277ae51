/** Puts into words what a request carries, and what a statement tested, read or wrote. */

import { mapKeys, pick } from 'es-toolkit';
import type { Event } from '../interpreter/events.ts';
import type { Machine } from '../interpreter/machine.ts';
import type { Move } from '../interpreter/move.ts';
import { REPEATED_ROW } from '../interpreter/repeated-rows.ts';
import type { Run } from '../interpreter/run.ts';
import { SEVERAL_ROWS } from '../interpreter/storage.ts';
import { getContents, toRecord, type World } from '../interpreter/world.ts';
import { findCache, findStore, getTable } from '../notation/names.ts';
import {
  isTableStatement,
  listExpressions,
  listOperands,
  listReferences,
  listResults,
} from '../notation/queries.ts';
import type { FlowDesign, Statement, TableStatement } from '../notation/syntax.ts';
import { getReplyKey } from '../problem/history.ts';
import type { Fields } from '../problem/specification.ts';
import { getModel } from '../problem/text/model.ts';
import { formatValue } from './stored-values.ts';

type Execution = Extract<Event, { kind: 'statement' }>;

const READ_SOURCES: Partial<Record<string, string>> = {
  'cache hit': ' from the cache',
  'outdated cache hit': ' from the cache, which a reader could have filled just before the change reached it',
  stale: ' from a copy that lags behind',
  snapshot: ' from its transaction’s snapshot',
};

const MADE_UP_SUFFIX = /(_\d+)+$/;

export const formatFields = (fields: Fields) =>
  `\`${Object.entries(fields)
    .map(([name, value]) => `${name} = ${formatValue(value)}`)
    .join(', ')}\``;

/** A name that the parser made up, such as `balance_9`, means nothing to a reader, who is shown its column instead. */
export function formatResults(statement: Statement, values: Fields): string {
  const outputs = isTableStatement(statement) ? statement.outputs : [];
  return formatFields(
    mapKeys(values, (_, key) => {
      const name = String(key);
      if (!MADE_UP_SUFFIX.test(name) || statement.text.toLowerCase().includes(name)) return name;
      const output = outputs.find((one) => one.name === name);
      return (
        output?.aggregate ??
        output?.column ??
        (statement.verb === 'compute' ? name.replace(MADE_UP_SUFFIX, '') : name)
      );
    }),
  );
}

const ERRORS: Readonly<Record<string, string>> = {
  [SEVERAL_ROWS]: 'returns several rows where only one is allowed',
  [REPEATED_ROW]: 'uses an item for the second time in one transaction',
};

export const describeError = (violation: string): string => ERRORS[violation] ?? `violates \`${violation}\``;

/**
 * Returns the arguments of a run's request. A run keeps only those that the design uses, and ignoring one may be the
 * mistake, so the others come from the script.
 */
export function getArguments({ environment, layout }: Machine, run: Run, world: World): Fields {
  const request = run.request && environment.findRequest(run.request);
  if (!run.request || !request) return {};
  const { specification } = environment;
  const replies = toRecord(getContents(world, layout.replies).entries);
  const getReply = (name: string, client = request.client) =>
    replies[getReplyKey(client, name)]?.values ?? [];
  const previous = environment.findRequest({ ...run.request, index: run.request.index - 1 });
  const own =
    typeof request.fields === 'function'
      ? request.fields(previous ? getReply(previous.as) : [], getReply)
      : request.fields;
  return pick(
    {
      ...environment.getFields(request.client),
      ...own,
      ...run.start.names,
      ...request.readClock?.(layout.getTime(world)),
    },
    specification.operations[request.operation]?.fields ?? [],
  );
}

/** Returns the end of a sentence about a request, such as " with `seat = 1`", or nothing if it has no arguments. */
export function describeArguments(machine: Machine, run: Run, world: World): string {
  const request = run.request && machine.environment.findRequest(run.request);
  const sent = getArguments(machine, run, world);
  if (!request || Object.keys(sent).length === 0) return '';
  // The judge counts on from the tested numbers when it needs one more distinct request.
  const model = getModel(machine.program.specification);
  const identifier = model?.list('operation').find(({ name }) => name === request.operation)?.identifier;
  const untested = Object.entries(sent).flatMap(([name, value]) => {
    const examples = identifier?.includes(name) && model?.fields.get(name)?.examples;
    return examples && typeof value === 'number' && !examples.includes(value)
      ? ` (this \`${name}\` is outside the tested values: ${examples.join(', ')})`
      : [];
  });
  return ` with ${formatFields(sent)}${untested.join('')}`;
}

/** Formats the names in a statement's condition, except those that the same move has only just read and shown. */
export function formatInputs(event: Execution, move: Move): string | undefined {
  const { statement, run } = event;
  const names = listReferences(
    'name',
    isTableStatement(statement) ? listOperands(statement.where) : listExpressions(statement),
  );
  const replaced = move.events.slice(0, move.events.indexOf(event)).flatMap((one) => {
    if (one.kind !== 'statement') return [];
    return one.statement.verb === 'loop'
      ? Object.keys(one.values ?? {})
      : listResults(one.statement).map(({ name }) => name);
  });
  const known = names.filter(
    (name) => name in run.names && !replaced.includes(name) && !MADE_UP_SUFFIX.test(name),
  );
  return known.length > 0 ? formatFields(pick(run.names, known)) : undefined;
}

/** Returns a sentence to follow a skipped branch, with a space before it, or nothing if null played no part. */
export function describeComparedNull({ nullName }: Execution): string {
  if (!nullName) return '';
  const subject = MADE_UP_SUFFIX.test(nullName) ? 'A value in it' : `\`:${nullName}\``;
  return ` ${subject} is null, and as in SQL, a comparison with null is never true.`;
}

/** Says why a statement had no effect, if it had none. A read that finds nothing has still done its job. */
function describeObstacle(
  design: FlowDesign,
  statement: TableStatement,
  { isFound, note, violation, refusedBy }: Execution,
): string | undefined {
  const { key } = getTable(design, statement.table);
  if (note === 'older timestamp') return 'the row has a higher timestamp, so the write is silently dropped';
  if (violation)
    return `it ${describeError(violation)}${statement.exit ? '' : ', and nothing handles the error'}`;
  if (isFound || statement.verb === 'select') return undefined;
  if (refusedBy && refusedBy !== key) return `another row has the same \`${refusedBy.join(', ')}\``;
  if (statement.verb !== 'insert') return statement.verb === 'update' ? 'no row matches' : 'nothing matches';
  return `the key is taken by a row with the same \`${key.join(', ')}\`${statement.where ? ', which fails the condition' : ''}`;
}

/** Returns the end of a sentence about a read, or nothing if it got the table's latest rows directly. */
function describeSource(design: FlowDesign, table: string, note: Execution['note']): string {
  // The search keeps one copy of a local cache, so the fill that the steps show may have been on another instance.
  if (note === 'cache hit' && findStore(design, table)?.type === 'local')
    return ' from the cache, which another reader could have filled on this instance';
  return (note && READ_SOURCES[note]) ?? (findCache(design, table) ? ' after a cache miss' : '');
}

/**
 * Tells what a statement did to its table in two ways.
 *
 * @returns A `result` to follow the quoted statement, such as "and gets `n = 0`", and an `action` to stand in its
 *   place, such as "reads `counts` and gets `n = 0`".
 */
export function describeAccess(
  design: FlowDesign,
  statement: TableStatement,
  event: Execution,
  inputs: string | undefined,
): { result: string; action: string } {
  const { verb, table } = statement;
  const { isFound, note, values = {} } = event;
  const place = `\`${table}\`${inputs && verb !== 'insert' ? ` for ${inputs}` : ''}`;
  const obstacle = describeObstacle(design, statement, event);
  if (obstacle) {
    const attempt = { select: 'read', insert: 'insert into', update: 'update', delete: 'delete from' }[verb];
    return { result: `but ${obstacle}`, action: `tries to ${attempt} ${place}, but ${obstacle}` };
  }
  if (verb === 'delete') return { result: 'and deletes it', action: `deletes from ${place}` };
  const details = Object.keys(values).length > 0 ? formatResults(statement, values) : 'a row';
  if (verb !== 'select') return { result: `and writes ${details}`, action: `writes ${details} to ${place}` };
  const result = `and gets ${isFound ? details : 'no row'}${describeSource(design, table, note)}`;
  return { result, action: `reads ${place} ${result}` };
}
