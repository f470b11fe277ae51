/** Parses what follows the table's name in `CREATE TABLE` and `ALTER TABLE`. */
import { cloneDeepWith, isEqual, union } from 'es-toolkit';
import { readCount, readDuration } from '../../expressions.ts';
import { listTestedColumns } from '../../queries.ts';
import type { Draft, Table } from '../../syntax.ts';
import type { TokenReader } from '../../token-reader.ts';
import { isWord, MAX_TOKENS_PER_LINE } from '../../tokens.ts';
import { readColumnList } from '../clauses.ts';
import { acceptConstraintName, readColumnChange, readColumnDefinition, type Types } from './columns.ts';
import { acceptConstraint, findConstraint, readAttributes } from './constraints.ts';
import {
  always,
  type Column,
  createLimitation,
  findItemEnd,
  findKey,
  isTouched,
  limitTable,
  type QualifiedName,
  type Relation,
  readIdentifier,
  readQualifiedName,
  skipItem,
  skipParentheses,
  tryReading,
} from './relation.ts';

/** The part of a schema that a statement about one table can need. */
export interface Context extends Types {
  readonly relations: readonly Relation[];
  find(name: QualifiedName): Relation | undefined;
  rename(relation: Relation, name: QualifiedName): void;
  /** The statement is in a block that skips whatever exists already. */
  readonly isIdempotent: boolean;
}

/** Reads one of the notation's own options, such as `split 4 ways`, if one comes next. */
export type OptionReader = (reader: TokenReader, table: Draft<Table>) => boolean;

/** This bounds the work for one table, which grows with the square of its size. */
const MAX_PARTS = 400;

export const isFull = ({ columns, constraints }: Relation): boolean =>
  columns.length + constraints.length > MAX_PARTS;

/** Reads part of a statement. A mistake in it is reported only if the table turns out to be in the design. */
export function readLeniently(reader: TokenReader, relation: Relation, end: number, read: () => void): void {
  const error =
    !isFull(relation) &&
    tryReading(() => {
      read();
      if (reader.position !== end) reader.failUnexpected(['`,`', '`)`']);
    });
  if (error) limitTable(relation, { error, columns: [], matters: always });
  reader.position = end;
}

export function limitFeature(reader: TokenReader, relation: Relation, feature: keyof typeof FEATURES): void {
  limitTable(relation, createLimitation(reader, FEATURES[feature], isTouched), feature);
}

const FEATURES = {
  unlogged:
    'A crash empties an `UNLOGGED` table, and no standby has its rows. The judge doesn’t model that, so leave the word out, or put the table in Redis.',
  temporary:
    'A `TEMPORARY` table belongs to one connection, which the judge doesn’t model. Use an ordinary table.',
  foreign:
    'The judge doesn’t model a foreign table. Put the table in the store that holds it, with `IN store`.',
  view: 'The judge doesn’t model a view. Query its tables, or keep a table up to date with a flow.',
  derived:
    'The judge doesn’t model a table that comes from another with `INHERITS`, `LIKE`, `OF` or `AS`. List all its columns and constraints instead.',
  partition: 'The judge doesn’t model a single partition. Use the table that it is a `PARTITION OF`.',
  'row security':
    'The judge has no roles, so it doesn’t model `ROW LEVEL SECURITY`. Leave it out, and put the policy in the `WHERE` of each statement.',
  'disabled triggers':
    '`DISABLE TRIGGER ALL` turns off foreign keys, which the judge doesn’t model. Leave it out.',
};

function readColumnOf(reader: TokenReader, { table, columns }: Relation): Column {
  const name = readIdentifier(reader);
  return (
    columns.find((one) => one.name === name) ?? reader.fail(`\`${table.name}\` has no column \`${name}\`.`)
  );
}

function readElement(reader: TokenReader, relation: Relation, context: Context): void {
  const name = acceptConstraintName(reader);
  if (name && context.isIdempotent && findConstraint(relation, name)) skipItem(reader);
  else if (reader.isAt('like')) {
    limitFeature(reader, relation, 'derived');
    skipItem(reader);
  } else if (reader.acceptSql('not null')) {
    readColumnOf(reader, relation).isRequired = true;
    reader.acceptSql('not valid', 'no inherit');
  } else if (!acceptConstraint(reader, relation, name)) readColumnDefinition(reader, relation, context);
}

/** Reads the columns of `SHARD BY`, which can only restate or lengthen the partition key. */
function readShardKey(reader: TokenReader, relation: Relation): void {
  reader.acceptSql('hash');
  const columns = reader.isAt('(') ? readColumnList(reader) : [reader.readWord('a column')];
  const key = findKey(relation);
  const { partitionKeyLength = columns.length } = relation.table;
  if (!isEqual(columns, key.slice(0, partitionKeyLength)))
    reader.fail(
      `A table is sharded by the start of its primary key. Write \`PRIMARY KEY (${union(columns, key.length > 0 ? key : ['…']).join(', ')})\`, and add \`UNIQUE\` or an index for any other way to find a row.`,
    );
  if (columns.length > 1) relation.table.partitionKeyLength = columns.length;
}

/** Reads one of the clauses that a dump can have after the columns, if one comes next. */
function acceptServerClause(reader: TokenReader, relation: Relation): boolean {
  // These partitions are files on one server, unlike the shards of a component.
  if (reader.acceptSql(...['hash', 'key', 'range', 'list'].map((method) => `partition by ${method}`))) {
    relation.partitionColumns = reader.readListInParentheses(() => {
      const start = reader.position;
      const column = reader.isAt('(') || reader.isAt('(', 1) ? undefined : readIdentifier(reader);
      skipItem(reader);
      return column ?? reader.getTextFrom(start);
    });
    if (reader.acceptSql('partitions')) readCount(reader);
  } else if (reader.acceptSql('inherits')) {
    limitFeature(reader, relation, 'derived');
    skipParentheses(reader);
  } else if (reader.isAt('(', 1) && !reader.isAt('ttl', 2) && reader.acceptSql('with'))
    skipParentheses(reader);
  else if (reader.acceptSql('tablespace')) readIdentifier(reader);
  else return reader.acceptSql('engine = innodb', 'using heap', 'without oids') !== undefined;
  return true;
}

/** Reads one of the clauses that place a table in a design, if one comes next. */
function acceptStorageClause(reader: TokenReader, relation: Relation): boolean {
  const { table } = relation;
  // Cassandra joins its options with `AND`.
  const acceptProperty = (name: string) => reader.acceptSql(`with ${name}`, `and ${name}`);
  if (reader.accept('in')) table.store = reader.readWord('a component');
  else if (reader.acceptSql('ttl', 'with ttl')) table.ttlSeconds = readDuration(reader);
  else if (acceptProperty('default_time_to_live =')) table.ttlSeconds = readCount(reader);
  else if (acceptProperty('clustering order by')) skipParentheses(reader);
  else if (reader.acceptSql('shard by', 'sharded by', 'shard key', 'distributed by', 'partition by'))
    readShardKey(reader, relation);
  else return false;
  return true;
}

function attachPartition(
  reader: TokenReader,
  child: Relation | undefined,
  parent: Relation | undefined,
): void {
  if (!child) return;
  limitFeature(reader, child, 'partition');
  child.partitionOf = parent;
}

export function readTableDefinition(
  reader: TokenReader,
  relation: Relation,
  context: Context,
  acceptOption: OptionReader,
): void {
  const { length } = reader.line.tokens;
  if (reader.acceptSql('partition of')) {
    attachPartition(reader, relation, context.find(readQualifiedName(reader)));
    return;
  }
  if (reader.isAt('as') || reader.isAt('of')) {
    limitFeature(reader, relation, 'derived');
    return;
  }
  if (reader.accept('in')) {
    relation.table.store = reader.readWord('a component');
    relation.isOwn = true;
  }
  if (!reader.acceptSql('( )'))
    reader.readListInParentheses(() => {
      const end = findItemEnd(reader);
      // Without its closing parenthesis, the statement is a mistake whichever tables are used.
      if (end === length) readElement(reader, relation, context);
      else readLeniently(reader, relation, end, () => readElement(reader, relation, context));
    });
  readLeniently(reader, relation, length, () => {
    if (length - reader.position > MAX_TOKENS_PER_LINE) reader.fail('The table has too many options.');
    while (!reader.isAtEnd) {
      reader.accept(',');
      if (acceptServerClause(reader, relation)) continue;
      relation.isOwn = true;
      if (acceptStorageClause(reader, relation) || acceptOption(reader, relation.table)) continue;
      if (['with', 'engine', 'using'].some((word) => reader.isAt(word)))
        reader.fail(
          'A store has a line of its own, such as `memory: redis, 1 replica`. End the table with `IN memory`, and `TTL 1 day` if its rows expire.',
        );
      reader.failUnexpected(['`ttl`']);
    }
  });
}

/** As in PostgreSQL, the constraints and indexes that involve a column are dropped with it. */
export function dropColumn(relation: Relation, { name }: Column): void {
  const { initialRows } = relation.table;
  if (initialRows)
    relation.table.initialRows = {
      ...initialRows,
      values: initialRows.values.filter(({ column }) => column !== name),
    };
  relation.columns = relation.columns.filter((one) => one.name !== name);
  relation.constraints = relation.constraints.filter(
    ({ columns, where, limitation }) =>
      ![...columns, ...listTestedColumns(where), ...(limitation?.columns ?? [])].includes(name),
  );
}

function renameColumn(relation: Relation, column: Column, name: string, context: Context): void {
  context.addWork();
  const old = column.name;
  const rename = (names: readonly string[]) => names.map((one) => (one === old ? name : one));
  const renameIn = <Node>(node: Node): Node =>
    cloneDeepWith(node, (part) => {
      if (part?.kind === 'column' && part.name === old) return { ...part, name };
      return part?.column === old ? { ...part, column: name } : undefined;
    });
  column.name = name;
  relation.table.initialRows &&= renameIn(relation.table.initialRows);
  relation.partitionColumns &&= rename(relation.partitionColumns);
  for (const constraint of relation.constraints) {
    constraint.columns = rename(constraint.columns);
    constraint.where &&= renameIn(constraint.where);
  }
  for (const one of [...Object.values(column.limitations), ...relation.constraints.map((c) => c.limitation)])
    if (one) one.columns = rename(one.columns);
  for (const { constraints } of context.relations)
    for (const key of constraints)
      if (key.parentColumns?.includes(old) && key.parent && context.find(key.parent) === relation)
        key.parentColumns = rename(key.parentColumns);
}

export function dropConstraint(relation: Relation, name: string): void {
  const dropped = findConstraint(relation, name);
  relation.constraints = relation.constraints.filter((one) => one !== dropped);
  // The columns of a primary key stay `NOT NULL` without it.
  for (const column of relation.columns)
    if (dropped?.kind === 'primary' && dropped.columns.includes(column.name)) column.isRequired = true;
}

/** These change how a table is stored or who owns it. Disabling one trigger leaves it refused. */
const HARMLESS_ACTIONS = [
  ...[
    'owner to',
    'replica identity',
    'cluster on',
    'validate constraint',
    'set (',
    'reset (',
    'set tablespace',
  ],
  ...['set without', 'force row', 'no force row', 'enable', 'disable', 'detach partition'],
];

function readAction(reader: TokenReader, relation: Relation, context: Context): void {
  const hasColumn = () => relation.columns.some(({ name }) => name === reader.peek()?.value);
  const readConstraint = () => {
    const name = readIdentifier(reader);
    return (
      findConstraint(relation, name) ??
      reader.fail(`\`${relation.table.name}\` has no constraint \`${name}\`.`)
    );
  };
  const isOptional = (phrase: string) => reader.acceptSql(phrase) !== undefined || context.isIdempotent;
  const readNewName = () => {
    reader.expect('to');
    return readIdentifier(reader);
  };
  const end = findItemEnd(reader);
  if (reader.acceptSql('add column', 'add')) {
    if (isOptional('if not exists') && hasColumn()) reader.position = end;
    else readElement(reader, relation, context);
  } else if (reader.acceptSql('drop constraint')) {
    dropConstraint(
      relation,
      isOptional('if exists') ? readIdentifier(reader) : (readConstraint().name ?? ''),
    );
    reader.acceptSql('cascade', 'restrict');
  } else if (reader.acceptSql('drop column', 'drop')) {
    if (!isOptional('if exists') || hasColumn()) dropColumn(relation, readColumnOf(reader, relation));
    reader.position = end;
  } else if (reader.acceptSql('rename to')) context.rename(relation, { name: readIdentifier(reader) });
  else if (reader.acceptSql('set schema'))
    context.rename(relation, { qualifier: readIdentifier(reader), name: relation.table.name });
  else if (reader.acceptSql('rename constraint')) readConstraint().name = readNewName();
  else if (reader.acceptSql('rename column', 'rename')) {
    if (context.isIdempotent && !hasColumn()) reader.position = end;
    else renameColumn(relation, readColumnOf(reader, relation), readNewName(), context);
  } else if (reader.acceptSql('alter constraint')) readAttributes(reader, readConstraint());
  else if (reader.acceptSql('alter column', 'alter'))
    readColumnChange(reader, relation, readColumnOf(reader, relation), context);
  else if (reader.acceptSql('enable row level security')) limitFeature(reader, relation, 'row security');
  else if (reader.acceptSql('disable row level security')) dropConstraint(relation, 'row security');
  else if (reader.acceptSql('disable trigger all')) limitFeature(reader, relation, 'disabled triggers');
  else if (reader.acceptSql('enable trigger all')) dropConstraint(relation, 'disabled triggers');
  else if (reader.acceptSql('set unlogged')) limitFeature(reader, relation, 'unlogged');
  else if (reader.acceptSql('set logged')) dropConstraint(relation, 'unlogged');
  else if (reader.acceptSql('attach partition')) {
    attachPartition(reader, context.find(readQualifiedName(reader)), relation);
    reader.position = end;
  } else if (reader.acceptSql(...HARMLESS_ACTIONS)) reader.position = end;
  else if (isWord(reader.peek(), 'inherit', 'of')) {
    limitFeature(reader, relation, 'derived');
    reader.position = end;
  } else
    reader.failUnexpected(
      [],
      `The judge doesn’t model \`ALTER TABLE … ${reader.peek()?.value.toUpperCase() ?? ''}\`. Write the table as it ends up in \`CREATE TABLE\`.`,
    );
}

export function readTableChanges(reader: TokenReader, relation: Relation, context: Context): void {
  reader.readList(() =>
    readLeniently(reader, relation, findItemEnd(reader), () => readAction(reader, relation, context)),
  );
  reader.expectEnd();
}
