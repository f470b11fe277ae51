/** Parses keys, checks, foreign keys and indexes. */
import { formatTruncatedInlineCode } from '@quorum/util';
import { intersection, uniq } from 'es-toolkit';
import { readCondition, readKey } from '../../expressions.ts';
import { listOperands, listTerms } from '../../queries.ts';
import type { Condition } from '../../syntax.ts';
import { NotationSyntaxError, type TokenReader } from '../../token-reader.ts';
import { isWord, MAX_TOKENS_PER_LINE } from '../../tokens.ts';
import {
  type Constraint,
  createLimitation,
  findItemEnd,
  isChanged,
  isFilled,
  isWritten,
  type Limitation,
  type Relation,
  readIdentifier,
  readIdentifiers,
  readQualifiedName,
  skipItem,
  skipParentheses,
  tryReading,
} from './relation.ts';

/** PostgreSQL cuts every identifier to this length. */
const MAX_NAME_LENGTH = 63;

const MAX_KEY_COLUMNS = 64;

const NAME_SUFFIXES = {
  primary: 'pkey',
  unique: 'key',
  index: 'idx',
  check: 'check',
  foreign: 'fkey',
  other: 'excl',
};

const isIndex = ({ kind }: Constraint) => kind === 'index' || kind === 'unique' || kind === 'primary';

const hasName = (constraint: Constraint, name: string) =>
  constraint.name?.slice(0, MAX_NAME_LENGTH) === name.slice(0, MAX_NAME_LENGTH);

export const findIndex = ({ constraints }: Relation, name: string): Constraint | undefined =>
  constraints.find((one) => isIndex(one) && hasName(one, name));

/** A check and an index can have the same name. */
export const findConstraint = ({ constraints }: Relation, name: string): Constraint | undefined =>
  constraints.find((one) => one.kind !== 'index' && hasName(one, name));

/** Returns the name that PostgreSQL chooses, by which a later migration can drop the constraint. */
function chooseName(relation: Relation, { kind, columns }: Constraint, suffix: string): string {
  const hasColumns = kind !== 'primary' && (kind !== 'check' || columns.length === 1);
  const base = [relation.table.name, ...(hasColumns ? columns : []), suffix].join('_');
  const count = relation.constraints.filter(({ name }) => name?.replace(/\d+$/, '') === base).length;
  return base + (count || '');
}

export function addConstraint(
  reader: TokenReader,
  relation: Relation,
  constraint: Constraint,
  suffix = NAME_SUFFIXES[constraint.kind],
): void {
  const { table, constraints } = relation;
  const isPrimary = ({ kind }: Constraint) => kind === 'primary';
  if (isPrimary(constraint) && (table.key.length > 0 || constraints.some(isPrimary)))
    reader.fail(
      `\`${table.name}\` already has a primary key. For several columns, write \`PRIMARY KEY (a, b)\`.`,
    );
  if (
    constraint.kind !== 'check' &&
    constraint.columns.length + (constraint.parentColumns?.length ?? 0) > MAX_KEY_COLUMNS
  )
    reader.fail('This key has too many columns.');
  if (constraint.name && (isIndex(constraint) ? findIndex : findConstraint)(relation, constraint.name))
    reader.fail(`\`${constraint.name}\` is already declared.`);
  constraint.name ??= chooseName(relation, constraint, suffix);
  constraints.push(constraint);
}

/**
 * Reads a value or a condition that reaches up to a position, and moves there even if it fails.
 *
 * @param subject What the text is, such as "this `CHECK`".
 * @returns Why the judge cannot evaluate it, if it cannot, with the words in it, any of which may be a column.
 */
export function tryFormula(
  reader: TokenReader,
  end: number,
  subject: string,
  read: () => void,
): Pick<Limitation, 'error' | 'columns'> | undefined {
  const tokens = reader.line.tokens.slice(reader.position, end);
  const cause = tryReading(() => {
    if (tokens.length > MAX_TOKENS_PER_LINE) reader.fail('It is too long.');
    read();
    if (reader.position !== end) reader.failUnexpected();
  });
  reader.position = end;
  const token = cause?.unexpected?.token;
  const reason = token
    ? `It doesn’t support ${formatTruncatedInlineCode(token.source.trim())} there. Leave that out, and do the same in the flow.`
    : cause?.message;
  return (
    cause && {
      error: new NotationSyntaxError(`The judge cannot evaluate ${subject}. ${reason}`, cause.line),
      columns: uniq(tokens.flatMap(({ kind, value }) => (kind === 'word' ? value : []))),
    }
  );
}

function readRowCondition(reader: TokenReader): Condition {
  const condition = readCondition(reader);
  if (listTerms(listOperands(condition)).some(({ kind }) => kind !== 'column' && kind !== 'literal'))
    reader.fail("It can use only the row's columns and constants.");
  return condition;
}

/** Any other check is unknown if its columns are null, and so it passes. */
const NULL_TESTS = ['null', 'distinct', 'coalesce', 'case', 'num_nonnulls', 'num_nulls', 'is'];

function readCheck(reader: TokenReader, relation: Relation): Constraint {
  const check: Constraint = { kind: 'check', columns: [] };
  reader.expect('(');
  const failure = tryFormula(reader, findItemEnd(reader), 'this `CHECK`', () => {
    check.where = readRowCondition(reader);
  });
  reader.expect(')');
  if (!failure) {
    const terms = listTerms(listOperands(check.where));
    return { ...check, columns: uniq(terms.flatMap((term) => (term.kind === 'column' ? term.name : []))) };
  }
  const matters = intersection(failure.columns, NULL_TESTS).length > 0 ? isChanged : isFilled;
  const columns = intersection(
    failure.columns,
    relation.columns.map(({ name }) => name),
  );
  return { kind: 'check', columns, limitation: { ...failure, matters } };
}

function readReference(reader: TokenReader, columns: readonly string[]): Constraint {
  const parent = readQualifiedName(reader);
  const parentColumns = reader.isAt('(') ? readIdentifiers(reader) : [];
  const key: Constraint = { kind: 'foreign', columns, parent, parentColumns };
  if (reader.acceptSql('match simple', 'match full') === 'match full' && columns.length > 1)
    key.limitation = createLimitation(
      reader,
      'The judge doesn’t model `MATCH FULL`. Leave it out, and make the columns `NOT NULL`.',
      isFilled,
      columns,
    );
  // The actions never apply, because `check.ts` refuses a design that removes a row that others may refer to.
  while (reader.acceptSql('on delete', 'on update')) {
    if (!reader.acceptSql('cascade', 'restrict', 'no action', 'set null', 'set default'))
      reader.failUnexpected(['`cascade`', '`restrict`', '`no action`', '`set null`']);
    skipParentheses(reader);
  }
  return key;
}

/** An index that the judge cannot use decides the cost of a query that no other index serves. */
const isOnlyIndex: Limitation['matters'] = ({ filters }, columns, { constraints, table }) => {
  const leading = [
    table.key[0],
    ...constraints.map(({ kind, columns: [first] }) => kind !== 'check' && kind !== 'foreign' && first),
  ];
  return filters.some(
    (tested) => intersection(tested, columns).length > 0 && intersection(leading, tested).length === 0,
  );
};

/** An index that the judge cannot read whole still costs a write, and still finds rows by the columns before the gap. */
function limitIndex(
  index: Constraint,
  failure: Pick<Limitation, 'error' | 'columns'>,
  kept: readonly string[],
) {
  const columns = [...index.columns, ...(index.limitation?.columns ?? []), ...failure.columns];
  // An expression such as `coalesce(a, 0)` makes rows collide even where they have nulls.
  const isCollision = intersection(columns, NULL_TESTS).length > 0 ? isChanged : isFilled;
  const matters: Limitation['matters'] = (...use) =>
    isOnlyIndex(...use) || (index.kind !== 'index' && isCollision(...use));
  index.limitation = { error: failure.error, columns, matters };
  index.isPartlyRead = true;
  index.columns = kept;
}

/** A column's operator class keeps `=` working, so it is skipped. */
function readIndexColumns(reader: TokenReader, index: Constraint): void {
  const items = reader.readListInParentheses(() => {
    const tokens = reader.line.tokens.slice(reader.position, findItemEnd(reader));
    const isPlain = tokens[0]?.kind === 'word' && !isWord(tokens[1], '(', '.');
    if (tokens.length === 0) reader.readWord('a column');
    const has = (word: string) => tokens.slice(1).some((token) => isWord(token, word));
    if (has('overlaps'))
      index.limitation = createLimitation(reader, describeExclusion('`WITHOUT OVERLAPS`'), isWritten);
    else if (isPlain && has('nulls') && has(has('desc') ? 'last' : 'first'))
      index.limitation ??= createLimitation(
        reader,
        'An index with this `NULLS FIRST` or `NULLS LAST` cannot serve a plain `ORDER BY`, even on a `NOT NULL` column. Leave it out.',
        ({ sorted }, names) => names.some((name) => sorted.has(name)),
        [tokens[0]?.value ?? ''],
      );
    skipItem(reader);
    return {
      isPlain,
      isDescending: has('desc'),
      words: tokens.flatMap(({ kind, value }) => (kind === 'word' ? value : [])),
    };
  });
  const gap = items.findIndex(({ isPlain }) => !isPlain);
  index.columns = items.slice(0, gap === -1 ? undefined : gap).flatMap(({ words }) => words.slice(0, 1));
  index.descending = index.columns.filter((_, position) => items[position]?.isDescending);
  if (gap === -1) return;
  const { error } = createLimitation(
    reader,
    'The judge doesn’t model an index on an expression. Store the value in a column of its own, and index that.',
    isFilled,
  );
  limitIndex(index, { error, columns: items.flatMap(({ words }) => words) }, index.columns);
}

const describeExclusion = (clause: string) =>
  `The judge has no ranges, so it doesn’t model ${clause}. Keep a row for each unit that can be taken, as with \`PRIMARY KEY (room, night)\`, and insert a booking's rows in one transaction.`;

const acceptNullRule = (reader: TokenReader): boolean =>
  reader.acceptSql('nulls distinct', 'nulls not distinct') === 'nulls not distinct';

const canRepeatNull: Limitation['matters'] = (usage, names, relation) =>
  isChanged(usage, names, relation) &&
  relation.columns.some(({ name, isRequired }) => names.includes(name) && !isRequired);

/**
 * Reads the clauses after an index's columns.
 *
 * @param areNullsEqual `NULLS NOT DISTINCT` came before the columns.
 */
function readIndexOptions(reader: TokenReader, index: Constraint, areNullsEqual = false): void {
  if (reader.acceptSql('include')) index.included = readIdentifiers(reader);
  if (acceptNullRule(reader) || areNullsEqual)
    index.limitation = createLimitation(
      reader,
      'The judge doesn’t model `NULLS NOT DISTINCT`. Make the columns `NOT NULL`, with a `DEFAULT` in place of null.',
      index.isPartlyRead ? isChanged : canRepeatNull,
      index.limitation?.columns ?? index.columns,
    );
  if (reader.isAt('(', 1) && reader.acceptSql('with')) skipParentheses(reader);
  if (reader.acceptSql('tablespace', 'using index tablespace')) readIdentifier(reader);
}

/** Reads what follows the table in `CREATE INDEX`. */
export function readIndex(reader: TokenReader, relation: Relation, index: Constraint): void {
  const method = reader.acceptSql('using') ? readIdentifier(reader) : 'btree';
  readIndexColumns(reader, index);
  readIndexOptions(reader, index);
  if (method !== 'btree') {
    const message = `The judge has only B-tree indexes. Leave out \`USING ${method}\`.`;
    limitIndex(index, createLimitation(reader, message, isOnlyIndex), []);
  }
  if (reader.accept('where')) {
    let where: Condition | undefined;
    const failure = tryFormula(reader, reader.line.tokens.length, 'the condition of this index', () => {
      where = readCondition(reader);
    });
    if (failure) limitIndex(index, failure, []);
    else index.where = where;
  }
  reader.expectEnd();
  addConstraint(reader, relation, index, NAME_SUFFIXES.index);
}

function readKeyConstraint(reader: TokenReader, relation: Relation, key: Constraint, column?: string): void {
  const areNullsEqual = acceptNullRule(reader);
  if (column) key.columns = [column];
  else if (reader.acceptSql('using index')) {
    const index = findIndex(relation, readIdentifier(reader)) ?? reader.fail('There is no such index.');
    relation.constraints = relation.constraints.filter((one) => one !== index);
    Object.assign(key, { ...index, kind: key.kind, name: key.name ?? index.name });
  } else if (key.kind === 'primary' && reader.isAt('(', 1)) {
    const { key: columns, partitionKeyLength } = readKey(reader);
    key.columns = columns;
    if (partitionKeyLength) relation.table.partitionKeyLength = partitionKeyLength;
  } else {
    // MySQL puts the name here.
    if (!reader.isAt('(')) key.name = readIdentifier(reader);
    readIndexColumns(reader, key);
  }
  readIndexOptions(reader, key, areNullsEqual);
}

const ATTRIBUTES = [
  ...['deferrable', 'not deferrable', 'initially deferred', 'initially immediate'],
  ...['not valid', 'no inherit', 'enforced', 'not enforced'],
];

/** @returns Whether the constraint is enforced. One that is `NOT VALID` is, for every row that a flow writes. */
export function readAttributes(reader: TokenReader, constraint: Constraint): boolean {
  const attributes = new Set<string>();
  for (let one = reader.acceptSql(...ATTRIBUTES); one; one = reader.acceptSql(...ATTRIBUTES))
    attributes.add(one);
  const { kind, columns } = constraint;
  const isDeferred = attributes.has('initially deferred');
  const message =
    'The judge checks a constraint as each row is written. Leave out `DEFERRABLE` and `INITIALLY DEFERRED`.';
  if (kind === 'foreign' && isDeferred)
    constraint.limitation ??= createLimitation(reader, message, ({ usedAfterWrite }) =>
      usedAfterWrite.has(constraint.parent?.name ?? ''),
    );
  else if (kind !== 'foreign' && (isDeferred || attributes.has('deferrable')))
    constraint.limitation ??= createLimitation(reader, message, isFilled, columns);
  return !attributes.has('not enforced');
}

/** Whether MySQL's `KEY [name] (column)` comes next, and not a column such as `key VARCHAR(10)`. */
const isAtInlineIndex = (reader: TokenReader): boolean =>
  (reader.isAt('key') || reader.isAt('index')) &&
  (reader.isAt('(', 1) || (reader.isAt('(', 2) && reader.peek(3)?.kind === 'word'));

/**
 * Reads a constraint, if one comes next.
 *
 * @param column The column in whose definition it is.
 */
export function acceptConstraint(
  reader: TokenReader,
  relation: Relation,
  name: string | undefined,
  column?: string,
): boolean {
  // After a column, a mistake lists these as options.
  const accept = (phrase: string) => (column ? reader.accept(phrase) : reader.acceptSql(phrase));
  let constraint: Constraint = { kind: 'index', name, columns: [] };
  if (accept('primary key')) {
    constraint.kind = 'primary';
    readKeyConstraint(reader, relation, constraint, column);
  } else if (accept('unique')) {
    reader.acceptSql('key', 'index');
    constraint.kind = 'unique';
    readKeyConstraint(reader, relation, constraint, column);
  } else if (accept('check')) constraint = { ...readCheck(reader, relation), name };
  else if (column ? accept('references') : accept('foreign key')) {
    const columns = column ? [column] : readIdentifiers(reader);
    if (!column) reader.expect('references');
    constraint = { ...readReference(reader, columns), name };
  } else if (column) return false;
  else if (isAtInlineIndex(reader)) {
    reader.skipSql(1);
    readKeyConstraint(reader, relation, constraint);
  } else if (reader.isAt('exclude') && (reader.isAt('using', 1) || reader.isAt('(', 1))) {
    constraint.kind = 'other';
    constraint.limitation = createLimitation(reader, describeExclusion('`EXCLUDE`'), isWritten);
    skipItem(reader);
  } else return false;
  if (readAttributes(reader, constraint)) addConstraint(reader, relation, constraint);
  return true;
}
