/** Parses `CREATE TABLE`, and the statements that add to a table: `CREATE INDEX`, `ALTER TABLE` and a top-level `INSERT`. */
import { isEqual, union } from 'es-toolkit';
import {
  readCondition,
  readCount,
  readDuration,
  readExpression,
  readKey,
  readWhere,
} from '../expressions.ts';
import type { ColumnDefinition, Condition, Draft, Expression, ForeignKey, Table } from '../syntax.ts';
import {
  collectError,
  findWord,
  isWord,
  type Line,
  NotationSyntaxError,
  type Token,
  type TokenReader,
} from '../tokens.ts';
import { acceptValues, readColumnList } from './clauses.ts';

/** A statement that adds to a table, which may be declared further down. */
export interface TableChange {
  readonly table: string;
  readonly line: number;
  apply(table: Draft<Table>): void;
}

/** The key of a table that declares none. Its rows may then repeat, as they can in SQL. */
const ROW_ID: ColumnDefinition = { name: 'row_id', type: 'uuid', defaultValue: { kind: 'uuid' } };

/** The later words of types such as `DOUBLE PRECISION`. */
const TYPE_SUFFIXES = ['precision', 'varying', 'with time zone', 'without time zone'];

/** The direction of a column doesn't matter, because an index can be read backward. */
const readIndexColumns = (reader: TokenReader): string[] =>
  reader.readListInParentheses(() => {
    const column = reader.readWord('a column');
    if (reader.isAt('(')) reader.fail('An index can have only plain columns.');
    reader.acceptSql('asc', 'desc');
    return column;
  });

function addCheck(table: Draft<Table>, condition: Condition): void {
  table.checks = [...(table.checks ?? []), condition];
}

function limitToValues(table: Draft<Table>, name: string, right: readonly Expression[] | undefined): void {
  if (right)
    addCheck(table, { kind: 'comparison', left: { kind: 'column', name }, operator: '=', right, isIn: true });
}

const readValues = (reader: TokenReader) => reader.readListInParentheses(() => readExpression(reader));

/** Reads what follows `CREATE TYPE`. */
export function readEnumType(reader: TokenReader): [name: string, values: Expression[]] {
  const name = reader.readWord('a new name');
  reader.expect('as enum');
  return [name, readValues(reader)];
}

function readCheck(reader: TokenReader, table: Draft<Table>): void {
  reader.expect('(');
  addCheck(table, readCondition(reader));
  reader.expect(')');
}

function addKey(
  reader: TokenReader,
  table: Draft<Table>,
  columns: readonly string[],
  isPrimary: boolean,
  name?: string,
): void {
  if (isPrimary && table.key.length > 0)
    reader.fail(
      `\`${table.name}\` already has a primary key. For several columns, write \`PRIMARY KEY (a, b)\`.`,
    );
  if (isPrimary) table.key = columns;
  else table.uniqueKeys = [...table.uniqueKeys, { columns, where: undefined }];
  if (name) table.keyNames = { ...table.keyNames, [name]: columns };
}

function readReference(reader: TokenReader, table: Draft<Table>, columns: string[]): void {
  const parent = reader.readWord('a table');
  const key: ForeignKey = { columns, parent, parentColumns: reader.isAt('(') ? readColumnList(reader) : [] };
  // The actions never apply, because `check.ts` refuses a design that removes a row that others may refer to.
  while (reader.acceptSql('on delete', 'on update'))
    if (!reader.acceptSql('cascade', 'restrict', 'no action', 'set null', 'set default'))
      reader.failUnexpected(['`cascade`', '`restrict`', '`no action`', '`set null`']);
  table.foreignKeys = [...(table.foreignKeys ?? []), key];
}

/** Reads a type. The judge's values have no types, so it keeps only what limits them. */
function readType(reader: TokenReader, table: Draft<Table>, name: string): string {
  const left: Expression = { kind: 'column', name };
  if (reader.acceptSql('enum')) {
    limitToValues(table, name, readValues(reader));
    return 'text';
  }
  const start = reader.position;
  if (
    reader.peek()?.kind !== 'word' ||
    ['primary', 'not', 'unique', 'default', 'references', 'check'].some((word) => reader.isAt(word))
  )
    reader.fail(`Give \`${name}\` a type, such as \`TEXT\` or \`BIGINT\`.`);
  reader.skipSql(1);
  reader.acceptSql(...TYPE_SUFFIXES);
  if (reader.isAt('(')) reader.readListInParentheses(() => reader.acceptNumber() ?? reader.failUnexpected());
  reader.acceptSql(...TYPE_SUFFIXES, '[ ]');
  const type = reader.getTextFrom(start).toLowerCase();
  if (reader.acceptSql('unsigned'))
    addCheck(table, {
      kind: 'comparison',
      left,
      operator: '>=',
      right: [{ kind: 'literal', value: 0, isDuration: false }],
    });
  return type;
}

const acceptConstraintName = (reader: TokenReader) =>
  reader.acceptSql('constraint') && reader.readWord('a new name');

function readColumnDefinition(reader: TokenReader, table: Draft<Table>): void {
  const name = reader.readWord('a column');
  if (table.columns?.some((one) => one.name === name)) reader.fail(`\`${name}\` is already declared.`);
  const column: Draft<ColumnDefinition> = { name, type: readType(reader, table, name) };
  // This is the name that PostgreSQL gives to a column's own sequence.
  const nextNumber: Expression = { kind: 'nextval', sequence: `${table.name}_${name}_seq` };
  if (/^(small|big)?serial$/.test(column.type)) column.defaultValue = nextNumber;
  for (;;) {
    const constraint = acceptConstraintName(reader);
    if (reader.accept('not null')) column.isRequired = true;
    else if (reader.accept('primary key')) addKey(reader, table, [name], true, constraint);
    else if (reader.accept('unique')) {
      reader.acceptSql('key');
      addKey(reader, table, [name], false, constraint);
    } else if (reader.accept('default')) column.defaultValue = readExpression(reader);
    else if (
      reader.acceptSql('generated always as identity', 'generated by default as identity', 'auto_increment')
    )
      column.defaultValue = nextNumber;
    else if (reader.accept('check')) readCheck(reader, table);
    else if (reader.accept('references')) readReference(reader, table, [name]);
    else if (!reader.acceptSql('null')) break;
  }
  table.columns = [...(table.columns ?? []), column];
}

/** Whether MySQL's `KEY [name] (column)` comes next, and not a column such as `key VARCHAR(10)`. */
const isAtInlineIndex = (reader: TokenReader): boolean =>
  (reader.isAt('key') || reader.isAt('index')) &&
  (reader.isAt('(', 1) || (reader.isAt('(', 2) && reader.peek(3)?.kind === 'word'));

function readElement(reader: TokenReader, table: Draft<Table>): void {
  const constraint = acceptConstraintName(reader);
  const acceptName = () => (reader.isAt('(') ? undefined : reader.readWord('a new name'));
  if (reader.acceptSql('primary key')) {
    const primary = reader.isAt('(', 1) ? readKey(reader) : { key: readIndexColumns(reader) };
    addKey(reader, table, primary.key, true, constraint);
    Object.assign(table, primary);
  } else if (reader.acceptSql('unique key', 'unique index', 'unique')) {
    const name = acceptName() ?? constraint;
    addKey(reader, table, readIndexColumns(reader), false, name);
  } else if (reader.acceptSql('check')) readCheck(reader, table);
  else if (reader.acceptSql('foreign key')) {
    const columns = readColumnList(reader);
    reader.expect('references');
    readReference(reader, table, columns);
  } else if (isAtInlineIndex(reader)) {
    reader.skipSql(1);
    acceptName();
    table.indexes = [...table.indexes, { key: readIndexColumns(reader), where: undefined }];
  } else readColumnDefinition(reader, table);
}

/** Reads the columns of `SHARD BY`, which can only restate or lengthen the partition key. */
function readShardKey(reader: TokenReader, table: Draft<Table>): void {
  reader.acceptSql('hash');
  const columns = reader.isAt('(') ? readColumnList(reader) : [reader.readWord('a column')];
  const { key, partitionKeyLength = columns.length } = table;
  if (!isEqual(columns, key.slice(0, partitionKeyLength)))
    reader.fail(
      `A table is sharded by the start of its primary key. Write \`PRIMARY KEY (${union(columns, key.length > 0 ? key : ['…']).join(', ')})\`, and add \`UNIQUE\` or an index for any other way to find a row.`,
    );
  if (columns.length > 1) table.partitionKeyLength = columns.length;
}

/** Reads one of the clauses that SQL's dialects put after the columns, if one comes next. */
function acceptStorageClause(reader: TokenReader, table: Draft<Table>): boolean {
  // Cassandra joins its options with `AND`.
  const acceptProperty = (name: string) => reader.acceptSql(`with ${name}`, `and ${name}`);
  if (reader.accept('in')) table.store = reader.readWord('a component');
  else if (reader.acceptSql('ttl', 'with ttl')) table.ttlSeconds = readDuration(reader);
  else if (acceptProperty('default_time_to_live =')) table.ttlSeconds = readCount(reader);
  else if (acceptProperty('clustering order by')) readIndexColumns(reader);
  // These partitions are files on one server, unlike the shards of a component.
  else if (reader.acceptSql(...['hash', 'key', 'range', 'list'].map((method) => `partition by ${method}`))) {
    readColumnList(reader);
    if (reader.acceptSql('partitions')) readCount(reader);
  } else if (reader.acceptSql('shard by', 'sharded by', 'shard key', 'distributed by', 'partition by'))
    readShardKey(reader, table);
  else return reader.acceptSql('engine = innodb') !== undefined;
  return true;
}

/** Makes one token of each `store.table` that names a table's own store, except where the table is created. */
export function joinQualifiedNames(lines: readonly Line[]): void {
  const getQualifiedName = (tokens: readonly Token[], index: number) =>
    isWord(tokens[index + 1], '.') ? `${tokens[index]?.value}.${tokens[index + 2]?.value}` : '';
  const isCreation = ({ tokens }: Line) => isWord(tokens[0], 'create') && isWord(tokens[1], 'table');
  const names = lines.filter(isCreation).map(({ tokens }) => {
    const start = isWord(tokens[2], 'if') ? 5 : 2;
    const store = tokens[findWord(tokens, ['in']) + 1]?.value ?? 'public';
    return getQualifiedName(tokens, start) || `${store}.${tokens[start]?.value}`;
  });
  function visit(line: Line): void {
    const { tokens, block } = line;
    for (let index = isCreation(line) ? 6 : 0; index < tokens.length; index++) {
      const [store, , table] = tokens.slice(index, index + 3);
      // Anywhere else, it is a table and its column.
      const isTable = isWord(
        tokens[index - 1],
        'from',
        'into',
        'update',
        'table',
        'on',
        'in',
        'of',
        'references',
      );
      if (store && table && isTable && names.includes(getQualifiedName(tokens, index)))
        tokens.splice(index, 3, { ...table, source: `${store.source}.${table.source}` });
    }
    block.forEach(visit);
  }
  if (names.length > 0) lines.forEach(visit);
}

/**
 * Reads what follows `CREATE TABLE`. The store is empty unless it is named.
 *
 * @param enums The values of each type that `CREATE TYPE` has declared.
 * @param acceptOption Reads one of the notation's own options, such as `split 4 ways`, if one comes next.
 */
export function readCreateTable(
  reader: TokenReader,
  enums: ReadonlyMap<string, readonly Expression[]>,
  acceptOption: (table: Draft<Table>) => boolean,
): Table {
  reader.acceptSql('if not exists');
  const qualifier = reader.isAt('.', 1) ? reader.readWord('a component') : '';
  reader.acceptSql('.');
  const table: Draft<Table> = {
    name: reader.readWord('a new name'),
    // This is PostgreSQL's default schema.
    store: qualifier === 'public' ? '' : qualifier,
    key: [],
    uniqueKeys: [],
    indexes: [],
    columns: [],
    line: reader.line.number,
  };
  if (reader.accept('in')) table.store = reader.readWord('a component');
  reader.readListInParentheses(() => readElement(reader, table));
  for (const { name: column, type } of table.columns ?? []) limitToValues(table, column, enums.get(type));
  while (!reader.isAtEnd) {
    reader.accept(',');
    if (acceptStorageClause(reader, table) || acceptOption(table)) continue;
    if (['with', 'engine', 'using'].some((word) => reader.isAt(word)))
      reader.fail(
        'A store has a line of its own, such as `memory: redis, 1 replica`. End the table with `IN memory`, and `TTL 1 day` if its rows expire.',
      );
    reader.failUnexpected(['`ttl`']);
  }
  return table;
}

/** Gives a key to a table that declares none: a unique constraint that allows no nulls, or else a hidden column. */
function addMissingKey(table: Table): Table {
  const { key, columns, uniqueKeys } = table;
  if (key.length > 0 || !columns) return table;
  const unique = uniqueKeys.find(
    ({ columns: names, where }) =>
      !where && names.every((name) => columns.some((column) => column.name === name && column.isRequired)),
  );
  return unique
    ? { ...table, key: unique.columns, uniqueKeys: uniqueKeys.filter((one) => one !== unique) }
    : { ...table, key: [ROW_ID.name], columns: [...columns, ROW_ID] };
}

function readCreateIndex(reader: TokenReader, isUnique: boolean): Omit<TableChange, 'line'> {
  reader.acceptSql('concurrently');
  reader.acceptSql('if not exists');
  const name = reader.isAt('on') ? undefined : reader.readWord('a new name');
  reader.expect('on');
  const table = reader.readWord('a table');
  reader.acceptSql('using btree');
  const columns = readIndexColumns(reader);
  if (reader.acceptSql('include')) readColumnList(reader);
  const where = readWhere(reader);
  reader.expectEnd();
  return {
    table,
    apply(draft) {
      if (isUnique && where) draft.uniqueKeys = [...draft.uniqueKeys, { columns, where }];
      else if (isUnique) addKey(reader, draft, columns, false, name);
      else draft.indexes = [...draft.indexes, { key: columns, where }];
    },
  };
}

/** Reads what follows `CREATE SEQUENCE`. A sequence exists once something uses it, and its numbers are opaque. */
export function skipSequence(reader: TokenReader): void {
  reader.acceptSql('if not exists');
  reader.readWord('a new name');
  if (reader.acceptSql('start with', 'start') && reader.acceptNumber() === undefined) reader.failUnexpected();
  if (!reader.isAtEnd)
    reader.fail(
      'A sequence can have only `START WITH`. The judge doesn’t model ranges that servers take in advance.',
    );
}

/** Reads a statement that adds to a table, if one comes next. */
export function acceptTableChange(reader: TokenReader): TableChange | undefined {
  const line = reader.line.number;
  const index = reader.acceptSql('create index', 'create unique index');
  if (index) return { ...readCreateIndex(reader, index.includes('unique')), line };
  // An insert in the notation's own form is a statement that has lost its indentation.
  const isStandard = reader.line.tokens.some(({ value }) => value === 'values' || value === 'select');
  const verb = reader.acceptSql('alter table', ...(isStandard ? ['insert into'] : []));
  if (!verb) return undefined;
  const table = reader.readWord('a table');
  // The rest is read once the table is known.
  const start = reader.position;
  reader.position = reader.line.tokens.length;
  return {
    table,
    line,
    apply(draft) {
      reader.position = start;
      if (verb === 'insert into') {
        const values = acceptValues(reader);
        if (!values || draft.initialRows || !reader.isAtEnd)
          reader.fail(
            "Outside a flow, a table can have one insert such as `INSERT INTO seats (seat) VALUES (:seat)`, which adds a row for each record of the problem's existing data. Indent any other statement below a line such as `on OPERATION:`.",
          );
        draft.initialRows = { values };
      } else
        reader.readList(() => {
          reader.expect('add');
          reader.acceptSql('column');
          readElement(reader, draft);
        });
      reader.expectEnd();
    },
  };
}

/** Returns the finished tables. A change that has a mistake adds to `errors`. */
export function applyTableChanges(
  tables: readonly Table[],
  changes: readonly TableChange[],
  errors: NotationSyntaxError[],
): Table[] {
  const drafts = tables.map((table) => ({ ...table }));
  // A line that could not be parsed may be the one that declares the table.
  const isComplete = errors.length === 0;
  for (const { table, line, apply } of changes) {
    const draft = drafts.find(({ name }) => name === table);
    if (draft) collectError(errors, () => apply(draft));
    else if (isComplete) errors.push(new NotationSyntaxError(`There is no table \`${table}\`.`, line));
  }
  return drafts.map(addMissingKey);
}
