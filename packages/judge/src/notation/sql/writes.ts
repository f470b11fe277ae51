/**
 * Parses `INSERT`, `UPDATE` and `DELETE`. One that has a subquery, a `WITH` or several rows becomes several steps only if
 * no other request could tell the difference.
 */
import { isEqual, partition, uniq } from 'es-toolkit';
import { readAssignment, readCount, readDuration, readWhere } from '../expressions.ts';
import { formatCondition } from '../format.ts';
import { listConjuncts, listOperands, listReferences, usesFound } from '../queries.ts';
import type {
  Assignment,
  Condition,
  Expression,
  Statement,
  StatementBody,
  StatementOf,
  TableStatement,
} from '../syntax.ts';
import { findWord } from '../tokens.ts';
import {
  acceptConflictTarget,
  acceptOtherConflictClause,
  acceptTableAlias,
  acceptValues,
  assertOwnQualifiers,
  type ConflictClause,
  nameValues,
  readColumnList,
  readLimit,
  readOrder,
  readRow,
  readTableName,
} from './clauses.ts';
import {
  choose,
  FOUND,
  findResult,
  type Item,
  type Items,
  lowerQuery,
  NO_ITEMS,
  NULL,
  ONE,
  type Query,
  readComputedItems,
  readItems,
  readQuery,
  replaceReferences,
  type StatementReader,
  selectFromCommon,
  splitFormulas,
  toName,
  ZERO,
} from './queries.ts';

/** A write as it was parsed. Its reader still holds its subquery, if it has one. */
interface Write extends Query {
  readonly statement: TableStatement;
  /** The rows of `VALUES` after the first. */
  readonly otherRows?: readonly (readonly Assignment[])[];
  /** The `SELECT … FROM` that gives an insert its values. */
  readonly source?: Query;
  /** The `WHERE` of an insert's `SELECT` without `FROM`. */
  readonly guard?: Condition;
}

/** The results of the query after `FROM` or `USING` have names that start with this, until they are resolved. */
const JOINED_PREFIX = 'joined.';

function finishWrite(
  reader: StatementReader,
  body: Extract<StatementBody, { table: string }>,
  list: Items,
): Write {
  assertOwnQualifiers(reader, body.table);
  const statement = reader.finish(body);
  return { ...list, statement, line: statement.line };
}

const readReturning = (reader: StatementReader): Items =>
  reader.accept('returning') ? readItems(reader) : NO_ITEMS;

function readAssignments(reader: StatementReader): Assignment[] {
  const assignments = reader.readList(() => {
    if (reader.isAt('.', 1)) reader.fail('`SET` takes a column without its table or alias.');
    if (!reader.isAt('(')) return [readAssignment(reader)];
    const columns = readColumnList(reader);
    reader.expect('=');
    reader.acceptSql('row');
    return nameValues(reader, columns, readRow(reader));
  });
  if (assignments.flat().some(({ value }) => value.kind === 'column' && value.name === 'default'))
    reader.fail('`SET` cannot use `DEFAULT`. Write the value itself.');
  const columns = assignments.flat().map(({ column }) => column);
  if (uniq(columns).length < columns.length) reader.fail('`SET` lists a column twice.');
  return assignments.flat();
}

function readConflictClause(reader: StatementReader): ConflictClause | undefined {
  const conflictTarget = acceptConflictTarget(reader);
  if (!conflictTarget && (reader.isAt('duplicate', 1) || !reader.accept('on conflict do')))
    return acceptOtherConflictClause(reader);
  const target = conflictTarget && { conflictTarget };
  if (reader.accept('nothing')) return { ...target, onConflict: 'nothing' };
  reader.expect('update');
  const set = reader.accept('set') ? readAssignments(reader) : undefined;
  return { ...target, onConflict: { set }, where: readWhere(reader) };
}

type Rows = Pick<Write, 'otherRows' | 'source' | 'guard'> & { readonly values: readonly Assignment[] };

/** Reads `[(columns)] VALUES …` or `[(columns)] SELECT …`, if the rows are written one of those ways. */
function acceptRows(reader: StatementReader): Rows | undefined {
  const values = acceptValues(reader);
  if (values) {
    const columns = values.map(({ column }) => column);
    const otherRows =
      reader.acceptSql(',') && reader.readList(() => nameValues(reader, columns, readRow(reader)));
    return { values, ...(otherRows && { otherRows }) };
  }
  const end = reader.isAt('(')
    ? findWord(reader.line.tokens, [')'], reader.position + 1) + 1 - reader.position
    : 0;
  if (!reader.isAt('select', end)) return undefined;
  const columns = end > 0 ? readColumnList(reader) : undefined;
  const name = ({ items }: Items) =>
    nameValues(
      reader,
      columns,
      items.map(({ value }) => value),
    );
  if (!reader.isAt('from', reader.findClause('from'))) {
    reader.skipSql(1);
    return { values: name(readComputedItems(reader)), guard: readWhere(reader) };
  }
  const query = reader.readNested(readQuery);
  const { common } = reader;
  const source =
    common && query.statement?.table === common.name ? selectFromCommon(reader, query, common.query) : query;
  reader.useSubquery(source);
  return { values: name(source), source };
}

function readInsert(reader: StatementReader): Write {
  const isIgnoring = reader.acceptSql('ignore');
  reader.expect('into');
  const table = readTableName(reader);
  const rows = acceptRows(reader);
  const body = {
    verb: 'insert',
    table,
    values: rows?.values ?? reader.readListInParentheses(() => readAssignment(reader)),
    ...(rows && { isStandard: true }),
    ttlSeconds: reader.accept('ttl') ? readDuration(reader) : undefined,
    ...(isIgnoring ? { onConflict: 'nothing' as const } : readConflictClause(reader)),
    ...(reader.acceptSql('using ttl') && { ttlSeconds: readCount(reader) }),
    ...(reader.acceptSql('ttl') && { ttlSeconds: readDuration(reader) }),
    outputs: [],
  } as const;
  return { ...rows, ...finishWrite(reader, body, readReturning(reader)) };
}

/**
 * Reads `FROM query [AS] alias` or `USING query [AS] alias` ahead of its turn, because `SET` can already use the alias.
 *
 * @returns The number of its tokens.
 */
function readJoinedQuery(reader: StatementReader, keyword: string): number {
  const { position, common, scope } = reader;
  const offset = reader.findClause(keyword, 'where');
  if (!reader.isAt(keyword, offset) || reader.isAt('ttl', offset + 1)) return 0;
  reader.position += offset;
  reader.skipSql(1);
  let query = common && reader.acceptSql(common.name) ? common.query : undefined;
  if (!query && reader.isAt('select', 1) && reader.acceptSql('(')) {
    query = reader.readNested(readQuery);
    reader.expect(')');
  }
  if (!query || reader.isAt(','))
    reader.fail(
      `There are no joins, so \`${keyword.toUpperCase()}\` cannot add a table to a write. Select from that table first, and use its columns as \`:names\`.`,
    );
  const alias = acceptTableAlias(reader) ?? common?.name ?? '';
  scope.records.set(alias, JOINED_PREFIX);
  reader.useSubquery(query);
  const length = reader.position - position - offset;
  reader.position = position;
  return length;
}

/** Gives the joined query the items that the write uses, and makes the write depend on its having a row. */
function finishJoin(reader: StatementReader, write: Write): Write {
  const { records } = reader.scope;
  const [alias] = [...records].find(([, prefix]) => prefix === JOINED_PREFIX) ?? [];
  const { subquery } = reader;
  if (alias === undefined || !subquery) return write;
  records.delete(alias);
  const names = new Map<string, string>();
  const renamed = replaceReferences(write, 'name', 'name', (name) => {
    if (name.startsWith(JOINED_PREFIX) && !names.has(name)) names.set(name, reader.createName('result'));
    return names.get(name);
  });
  const items = [...names].map(([field, name]) => ({
    name,
    value: findResult(reader, subquery, field.slice(JOINED_PREFIX.length)),
  }));
  reader.subquery = { ...subquery, items };
  const where: Condition = { kind: 'and', operands: [FOUND, ...listConjuncts(renamed.statement.where)] };
  return { ...renamed, statement: { ...renamed.statement, where } };
}

function readUpdate(reader: StatementReader): Write {
  const table = readTableName(reader);
  const joinLength = readJoinedQuery(reader, 'from');
  reader.expect('set');
  const values = readAssignments(reader);
  const ttl = reader.accept('ttl') && { ttlSeconds: readDuration(reader) };
  if (joinLength > 0 && reader.isAt('from')) reader.skipSql(joinLength);
  const where = readWhere(reader);
  const orderBy = reader.acceptSql('order by') ? readOrder(reader) : undefined;
  const limit = readLimit(reader);
  const skipsLocked = limit === undefined ? !!reader.acceptSql('skip locked') : reader.accept('skip locked');
  const body = {
    verb: 'update',
    table,
    values,
    ...ttl,
    where,
    orderBy,
    limit,
    skipsLocked,
    outputs: [],
  } as const;
  return finishJoin(reader, finishWrite(reader, body, readReturning(reader)));
}

function readDelete(reader: StatementReader): Write {
  reader.expect('from');
  const table = readTableName(reader);
  const joinLength = readJoinedQuery(reader, 'using');
  if (joinLength > 0 && reader.isAt('using')) reader.skipSql(joinLength);
  const body = { verb: 'delete', table, where: readWhere(reader), outputs: [] } as const;
  return finishJoin(
    reader,
    finishWrite(reader, body, reader.acceptSql('returning') ? readItems(reader) : NO_ITEMS),
  );
}

const WRITE_READERS = { insert: readInsert, update: readUpdate, delete: readDelete };
type WriteVerb = keyof typeof WRITE_READERS;
const WRITE_VERBS = Object.keys(WRITE_READERS) as WriteVerb[];

export const readWrite = (reader: StatementReader, verb: WriteVerb): Statement[] =>
  lowerWrite(reader, WRITE_READERS[verb](reader));

/** Reads a write from its first word, if one comes next. */
export function acceptWrite(reader: StatementReader): Statement[] | undefined {
  if (reader.acceptSql('with')) return readWith(reader);
  const verb = reader.acceptOneOf(WRITE_VERBS);
  return verb && readWrite(reader, verb);
}

/** Reads what follows `WITH`: one query or write, and then a write that uses it. */
export function readWith(reader: StatementReader): Statement[] {
  const refuse = (): never =>
    reader.fail(
      'A `WITH` can have one query or write, followed by a write that uses its rows. Write anything else as separate statements between `BEGIN` and `COMMIT`, with `INTO` for their results.',
    );
  if (reader.isAt('recursive')) reader.failUnexpected();
  const name = reader.readWord('a new name');
  if (!reader.acceptSql('as (', 'as materialized (', 'as not materialized (')) refuse();
  const query = reader.readNested((nested): Query & Partial<Write> => {
    const verb = nested.acceptOneOf(WRITE_VERBS);
    return verb ? WRITE_READERS[verb](nested) : readQuery(nested);
  });
  reader.expect(')');
  reader.common = { name, query };
  const write = WRITE_READERS[reader.acceptOneOf(WRITE_VERBS) ?? refuse()](reader);
  // A query that nothing uses never runs, but a write does.
  if (!query.statement || query.otherRows || query.guard || reader.subquery?.statement !== query.statement)
    refuse();
  if (query.statement?.verb !== 'select' && query.items.length === 0)
    reader.fail(`The write in \`${name}\` has no \`RETURNING\`, so it has no rows to use.`);
  return lowerWrite(reader, write);
}

/** SQL runs one statement atomically, so the steps that it becomes share a transaction. */
const runAtomically = (reader: StatementReader, statements: Statement[]): Statement[] => [
  reader.finish({ verb: 'transaction', statements, isImplicit: true }),
];

const joinConjuncts = (operands: readonly Condition[]): Condition | undefined =>
  operands.length > 1 ? { kind: 'and', operands } : operands[0];

/** Runs a write only if a condition holds. Otherwise, it matches no row, so its results are null. */
function guardWrite(reader: StatementReader, condition: Condition, write: Write): Statement {
  const { line } = write;
  const exit = lowerQuery(reader, write);
  const results = write.items.flatMap((item): Item | [] =>
    item.name && item.name !== '*' ? { ...item, value: NULL, isVariable: true } : [],
  );
  // If the condition is `FOUND` itself, that is already false when the write is skipped.
  if (!isEqual(condition, FOUND)) {
    const name = reader.createName('rows');

    exit.push({
      verb: 'compute',
      results: [{ name, value: choose(FOUND, ONE, ZERO), isVariable: true }],
      text: 'ROW_COUNT',
      line,
    });
    results.push({ name, value: ZERO, isVariable: true });
    reader.scope.outcome = { kind: 'comparison', left: toName(name), operator: '=', right: [ONE] };
  }
  const otherwise: Statement[] = [
    { verb: 'compute', results, source: write.statement.table, text: 'no row', line },
  ];
  const text = `if ${formatCondition(condition)}`;
  return { verb: 'if', condition, exit, ...(results.length > 0 && { otherwise }), text, line };
}

/** Returns the column that a test compares with one of a query's names, if the name holds the same column of that query. */
function findPickedColumn(test: Condition, { items }: Query): string | undefined {
  if (test.kind !== 'comparison' || test.operator !== '=' || test.right.length > 1) return undefined;
  const sides = listOperands(test);
  const item = items.find(({ name }) => sides.some((side) => isEqual(side, toName(name))));
  const column = item?.value.kind === 'column' ? item.value.name : undefined;
  return sides.some((side) => side.kind === 'column' && side.name === column) ? column : undefined;
}

/**
 * Lowers an update or a delete whose rows a query on the same table picks by their key, which is how a job is claimed.
 * Any other condition must repeat one of the query's, because PostgreSQL tests it in the query's snapshot too.
 */
function lowerPick(reader: StatementReader, write: Write, query: Query): Statement[] {
  const { statement: select } = query;
  const statement = write.statement as StatementOf<'update' | 'delete'>;
  const tests = listConjuncts(statement.where).filter((test) => !isEqual(test, FOUND));
  const [links, others] = partition(tests, (test) => findPickedColumn(test, query) !== undefined);
  const pickedBy = uniq(links.flatMap((test) => findPickedColumn(test, query) ?? []));
  const known = listConjuncts(select?.where).map(formatCondition);
  if (
    select?.verb !== 'select' ||
    select.table !== statement.table ||
    pickedBy.length === 0 ||
    ('limit' in statement && (statement.limit || statement.skipsLocked)) ||
    !others.every((test) => known.includes(formatCondition(test)))
  )
    reader.failSubquery();
  if (query.items[0]?.isVariable && (select.limit ?? 1) > 1)
    reader.fail('A subquery after `=` can return only one row. Write `IN`, or `LIMIT 1`.');

  const isPicked = (value: Expression) => value.kind === 'column' && pickedBy.includes(value.name);
  const findColumn = (name: string) =>
    listReferences(
      'column',
      query.items.flatMap((item) => (item.name === name && isPicked(item.value) ? item.value : [])),
    )[0];
  const own = replaceReferences({ ...write, statement }, 'name', 'column', findColumn);
  const usesOtherColumns = query.items.some(({ value }) => !isPicked(value));
  const {
    where,
    orderBy,
    limit = query.items[0]?.isVariable ? 1 : undefined,
    isForUpdate,
    skipsLocked,
    allowsKeyShare,
  } = select;
  if (own.statement.verb === 'update' && isForUpdate && !usesOtherColumns) {
    const claim = { where, orderBy, limit, skipsLocked, pickedBy, ...(allowsKeyShare && { allowsKeyShare }) };
    return lowerQuery(reader, { ...own, statement: { ...own.statement, ...claim } });
  }
  const isOneRow = usesOtherColumns || pickedBy.length > 1 || limit === 1;
  const read = { ...select, limit, pickedBy, ...(isOneRow && { needsOneRow: true }) };
  const inList = links.map((test): Condition => {
    const [right, left] = partition(listOperands(test), ({ kind }) => kind === 'name');
    return {
      kind: 'comparison',
      left: left[0] ?? NULL,
      operator: '=',
      right,
      ...(!isOneRow && { isIn: true }),
    };
  });
  const steps = [
    ...lowerQuery(reader, { ...query, statement: read }),
    ...lowerQuery(reader, {
      ...own,
      statement: { ...own.statement, where: joinConjuncts([...inList, ...others]) },
    }),
  ];
  return isForUpdate ? runAtomically(reader, steps) : steps;
}

/** Lowers an insert whose values or condition come from a query. Its key is checked outside any snapshot, so the query can go first. */
function lowerInsert(reader: StatementReader, write: Write, query: Query): Statement[] {
  const insert = write.statement as StatementOf<'insert'>;
  if (!write.source?.statement) {
    const steps = write.guard ? [guardWrite(reader, write.guard, write)] : lowerQuery(reader, write);
    return [...lowerQuery(reader, query), ...steps];
  }
  const { read, results } = splitFormulas(reader, write.source.statement, write.source);
  const values = insert.values.map(({ column }, index) => ({ column, value: results[index]?.value ?? NULL }));
  const completed = { ...write, statement: { ...insert, values } };
  return [
    read,
    ...(query.aggregates.length > 0 ? lowerQuery(reader, completed) : [guardWrite(reader, FOUND, completed)]),
  ];
}

/** Lowers an update or a delete that uses the results of the write in its `WITH`. */
function lowerSequel(reader: StatementReader, write: Write, first: Query): Statement[] {
  const [tests, others] = partition(listConjuncts(write.statement.where), (test) => isEqual(test, FOUND));
  if (others.some(usesFound)) reader.failSubquery();
  const statement = first.statement && {
    ...first.statement,
    ...(first.items.length > first.aggregates.length && { needsOneRow: true }),
  };
  const second = { ...write, statement: { ...write.statement, where: joinConjuncts(others) } };
  const steps = tests.length > 0 ? [guardWrite(reader, FOUND, second)] : lowerQuery(reader, second);
  return [...lowerQuery(reader, { ...first, statement }), ...steps];
}

function lowerWrite(reader: StatementReader, write: Write): Statement[] {
  const { subquery, scope } = reader;
  const { statement, otherRows, guard } = write;
  scope.outcome = 'statement';
  if (otherRows && statement.verb === 'insert') {
    if (subquery) reader.failSubquery();
    if (write.items.length > 0)
      reader.fail(
        'An insert of several rows cannot have `RETURNING`. Write one insert for each, between `BEGIN` and `COMMIT`.',
      );
    if (typeof statement.onConflict === 'object' && statement.conflictTarget !== 'any key')
      reader.fail(
        '`DO UPDATE` fails if two rows of one insert have the same key. Write one insert for each, between `BEGIN` and `COMMIT`.',
      );
    if (statement.onConflict) scope.outcome = 'lost';
    return runAtomically(reader, [statement, ...otherRows.map((values) => ({ ...statement, values }))]);
  }
  if (!subquery) return guard ? [guardWrite(reader, guard, write)] : lowerQuery(reader, write);
  if (reader.usesOutcome) reader.failOutcome();
  const first = subquery.statement;
  const isAfterWrite = first !== undefined && first.verb !== 'select';
  if (isAfterWrite && first.table === statement.table)
    reader.fail(
      "The two writes of a `WITH` don't see each other's changes, so they cannot be to the same table. Write them one after the other, between `BEGIN` and `COMMIT`.",
    );
  if (statement.verb !== 'insert' && !isAfterWrite) return lowerPick(reader, write, subquery);
  const steps =
    statement.verb === 'insert' ? lowerInsert(reader, write, subquery) : lowerSequel(reader, write, subquery);
  return isAfterWrite || (first?.verb === 'select' && first.isForUpdate)
    ? runAtomically(reader, steps)
    : steps;
}
