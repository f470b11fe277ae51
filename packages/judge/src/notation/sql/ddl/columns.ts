/** Parses the definition of a column, and changes to it. */
import { readExpression } from '../../expressions.ts';
import { listTerms } from '../../queries.ts';
import type { Expression } from '../../syntax.ts';
import { TokenReader } from '../../token-reader.ts';
import { isWord, type Token } from '../../tokens.ts';
import { isTimeType } from '../meaning.ts';
import { CURRENT_TIMESTAMP } from '../values.ts';
import { acceptConstraint, addConstraint, tryFormula } from './constraints.ts';
import {
  type Column,
  createLimitation,
  type Enum,
  findItemEnd,
  isConstrained,
  isFilled,
  isOrdered,
  isWritten,
  type Limitation,
  type Relation,
  readIdentifier,
  readQualifiedName,
  skipItem,
  skipParentheses,
  UNREAD_VALUE,
} from './relation.ts';

/** What a schema has declared for its columns to use, by name. */
export interface Types {
  readonly enums: Map<string, Enum>;
  /** The tokens that follow the name in `CREATE DOMAIN`. */
  readonly domains: Map<string, readonly Token[]>;
  /** The collations under which different strings can be equal. */
  readonly looseCollations: Set<string>;
  /**
   * Counts tokens that are about to be visited, by default all those of the schema.
   *
   * @throws NotationSyntaxError if that makes too many.
   */
  addWork(tokens?: number): void;
}

/** The later words of types such as `DOUBLE PRECISION`. */
const TYPE_SUFFIXES = ['precision', 'varying', 'with time zone', 'without time zone'];

/** These order text by its bytes, as the judge does, or leave the order to the database. */
const PLAIN_COLLATIONS = ['c', 'posix', 'ucs_basic', 'pg_c_utf8', 'default'];

const MAX_DOMAIN_DEPTH = 5;

const CLAUSE_WORDS =
  'not null primary unique default check references constraint collate generated auto_increment on'.split(
    ' ',
  );

export const readLabel = (reader: TokenReader): string =>
  reader.acceptToken('string', "a 'string'") ?? reader.failUnexpected();

export const readEnum = (reader: TokenReader): Enum => ({
  labels: reader.acceptSql('( )') ? [] : reader.readListInParentheses(() => readLabel(reader)),
});

const isCompared: Limitation['matters'] = (usage, columns, relation) =>
  usage.filters.some((tested) => tested.some((name) => columns.includes(name))) ||
  isOrdered(usage, columns, relation) ||
  (isConstrained(relation, columns) && isFilled(usage, columns, relation));

function limitEquality(reader: TokenReader, column: Column, feature: string): void {
  const message = `The judge compares text exactly, so it doesn’t model ${feature}. Make \`${column.name}\` a plain \`TEXT\`, and store it in lowercase.`;
  column.limitations.type = createLimitation(reader, message, isCompared, [column.name]);
}

function readCollation(reader: TokenReader, column: Column, types: Types): void {
  const { name } = readQualifiedName(reader);
  if (types.looseCollations.has(name)) limitEquality(reader, column, `\`COLLATE ${name}\``);
  else if (!PLAIN_COLLATIONS.includes(name))
    column.limitations.type ??= createLimitation(
      reader,
      `The judge doesn’t model the order of \`COLLATE "${name}"\`. Leave it out.`,
      isOrdered,
      [column.name],
    );
}

function setEnum(reader: TokenReader, column: Column, type: Enum): void {
  column.enum = type;
  column.type = 'text';
  column.limitations.type = createLimitation(
    reader,
    `\`${column.name}\` is an enum, which sorts in its declared order, and the judge doesn’t model that. Compare it with \`=\` or \`IN\`, or store its rank in an \`INT\`.`,
    (...use) =>
      isOrdered(...use) && type.labels.some((label, index) => label < (type.labels[index - 1] ?? '')),
    [column.name],
  );
}

/** A domain is a type with a default and constraints, so its definition is read again as the column's own. */
function applyDomain(reader: TokenReader, relation: Relation, column: Column, types: Types, name: string) {
  const tokens = (types.domains.get(name) ?? [])
    .filter((token, index, all) => !isWord(token, 'constraint') && !isWord(all[index - 1], 'constraint'))
    .map((token) =>
      isWord(token, 'value') ? { ...token, value: column.name, source: ` "${column.name}"` } : token,
    );
  types.addWork(200 * tokens.length);
  const definition = new TokenReader({ ...reader.line, tokens });
  definition.isInSchema = true;
  if (column.domains.length > MAX_DOMAIN_DEPTH) reader.fail('The domains are nested too deeply.');
  column.domains.push(name);
  readType(definition, relation, column, types);
  readClauses(definition, relation, column, types);
  definition.expectEnd();
}

/** Reads a type. The judge's values have no types, so it keeps only what limits them. */
function readType(reader: TokenReader, relation: Relation, column: Column, types: Types): void {
  if (reader.isAt('(', 1) && reader.acceptSql('enum')) {
    setEnum(reader, column, readEnum(reader));
    return;
  }
  if (reader.peek()?.kind !== 'word' || isWord(reader.peek(), ...CLAUSE_WORDS))
    reader.fail(`Give \`${column.name}\` a type, such as \`TEXT\` or \`BIGINT\`.`);
  const { name } = readQualifiedName(reader);
  const start = reader.position;
  reader.acceptSql(...TYPE_SUFFIXES);
  if (name === 'interval') while (reader.acceptSql('year', 'month', 'day', 'hour', 'minute', 'second', 'to'));
  skipParentheses(reader);
  reader.acceptSql(...TYPE_SUFFIXES);
  reader.acceptSql('array');
  while (reader.acceptSql('[')) {
    reader.acceptNumber();
    reader.expect(']');
  }
  const suffix = reader.line.tokens.slice(start, reader.position).map(({ source }) => source.toLowerCase());
  column.type = name + suffix.join('');
  const labeled = types.enums.get(column.type);
  if (labeled) setEnum(reader, column, labeled);
  else if (types.domains.has(column.type)) applyDomain(reader, relation, column, types, name);
  else if (column.type === 'citext') limitEquality(reader, column, '`CITEXT`');
  else if (/^(timestamp(tz)?|datetime) ?\( ?[0-2] ?\)/.test(column.type))
    column.limitations.type = createLimitation(
      reader,
      `The judge doesn’t model how \`${column.type}\` rounds, which can change the order of \`${column.name}\`. Leave out the precision.`,
      isOrdered,
      [column.name],
    );
  if (reader.acceptSql('unsigned'))
    addConstraint(reader, relation, {
      kind: 'check',
      columns: [column.name],
      where: {
        kind: 'comparison',
        left: { kind: 'column', name: column.name },
        operator: '>=',
        right: [{ kind: 'literal', value: 0, isDuration: false }],
      },
    });
}

const isLookedAt: Limitation['matters'] = (usage, columns, relation) =>
  columns.some((name) => usage.read.has(name)) || (isWritten(usage) && isConstrained(relation, columns));

const isDefaultLookedAt: Limitation['matters'] = (usage, columns, relation) =>
  columns.some((name) => usage.omitted.has(name)) && isLookedAt(usage, columns, relation);

function setDefault(column: Column, value: Expression | undefined, limitation?: Limitation): void {
  column.defaultValue = value;
  column.limitations.default = limitation;
}

function readDefault(reader: TokenReader, column: Column): void {
  const end = findItemEnd(reader, CLAUSE_WORDS);
  const failure = tryFormula(reader, end, `the \`DEFAULT\` of \`${column.name}\``, () => {
    const value = readExpression(reader);
    for (const term of listTerms([value]))
      if ('name' in term && term.name !== CURRENT_TIMESTAMP)
        reader.fail(
          `It doesn’t support \`${term.name}\` there. Give the column a value in the insert, or write a string such as \`'new'\`.`,
        );
    if (value.kind === 'literal' && typeof value.value === 'string' && isTimeType(column.type))
      reader.fail('It has no calendar, so write a time as `now()` plus or minus an `INTERVAL`.');
    setDefault(column, value);
  });
  if (failure)
    setDefault(column, UNREAD_VALUE, { ...failure, columns: [column.name], matters: isDefaultLookedAt });
}

/**
 * Reads the options of a sequence. Its numbers are opaque, so its start and its step don't matter.
 *
 * @returns A message if its numbers can repeat or come out of order.
 */
export function readSequenceOptions(reader: TokenReader): string | undefined {
  let feature: string | undefined;
  while (!reader.isAtEnd && !reader.isAt(')') && !reader.isAt(',')) {
    if (reader.isAt('cache') && Number(reader.peek(1)?.value) > 1) feature = 'a `CACHE` above 1';
    if (reader.isAt('cycle') && !reader.isAt('no', -1)) feature = '`CYCLE`';
    if (reader.isAt('-') && isWord(reader.peek(-1), 'increment', 'by')) feature = 'a negative `INCREMENT`';
    reader.skipSql(1);
  }
  return feature && `The judge’s sequences always rise, which one with ${feature} doesn’t. Leave that out.`;
}

/** This is the name that PostgreSQL gives to a column's own sequence. */
const toNextNumber = ({ table }: Relation, { name }: Column): Expression => ({
  kind: 'nextval',
  sequence: `${table.name}_${name}_seq`,
});

const isGiven: Limitation['matters'] = ({ given }, columns) => columns.some((name) => given.has(name));

function acceptGenerated(reader: TokenReader, relation: Relation, column: Column): boolean {
  const { name } = column;
  const identity = reader.acceptSql('generated always as identity', 'generated by default as identity');
  if (identity) {
    let message: string | undefined;
    if (reader.acceptSql('(')) {
      message = readSequenceOptions(reader);
      reader.expect(')');
    }
    const limitation = message ? createLimitation(reader, message, isDefaultLookedAt, [name]) : undefined;
    setDefault(column, toNextNumber(relation, column), limitation);
    column.isRequired = true;
    if (identity.includes('always'))
      column.limitations.identity = createLimitation(
        reader,
        `\`${name}\` is \`GENERATED ALWAYS\`, so PostgreSQL refuses a statement that gives it a value. Leave the value out, or write \`GENERATED BY DEFAULT\`.`,
        isGiven,
        [name],
      );
  } else if (reader.acceptSql('generated always as')) {
    const message = `The judge doesn’t model a generated column. Make \`${name}\` a plain column, and set it in each write.`;
    const limitation = createLimitation(reader, message, (...use) => isGiven(...use) || isLookedAt(...use), [
      name,
    ]);
    setDefault(column, UNREAD_VALUE, limitation);
    skipParentheses(reader);
    reader.acceptSql('stored', 'virtual');
  } else return false;
  return true;
}

export const acceptConstraintName = (reader: TokenReader): string | undefined =>
  reader.acceptSql('constraint') && readIdentifier(reader);

function readClauses(reader: TokenReader, relation: Relation, column: Column, types: Types): void {
  for (;;) {
    const name = acceptConstraintName(reader);
    if (reader.accept('not null')) column.isRequired = true;
    else if (acceptConstraint(reader, relation, name, column.name)) continue;
    else if (reader.accept('default')) readDefault(reader, column);
    else if (reader.acceptSql('auto_increment')) setDefault(column, toNextNumber(relation, column));
    else if (reader.acceptSql('collate')) readCollation(reader, column, types);
    else if (reader.acceptSql('storage', 'compression')) readIdentifier(reader);
    else if (!acceptGenerated(reader, relation, column) && !reader.acceptSql('null', 'no inherit')) return;
  }
}

export function readColumnDefinition(reader: TokenReader, relation: Relation, types: Types): void {
  const name = readIdentifier(reader);
  // Rows are plain objects, on which these names already mean something.
  if (name in Object.prototype) reader.fail(`\`${name}\` is reserved. Choose another name.`);
  if (relation.columns.some((one) => one.name === name)) reader.fail(`\`${name}\` is already declared.`);
  const column: Column = { name, type: '', domains: [], limitations: {} };
  relation.columns.push(column);
  readType(reader, relation, column, types);
  if (/^(small|big)?serial[248]?$/.test(column.type)) setDefault(column, toNextNumber(relation, column));
  readClauses(reader, relation, column, types);
}

/** Reads what follows the name in `ALTER COLUMN`. */
export function readColumnChange(
  reader: TokenReader,
  relation: Relation,
  column: Column,
  types: Types,
): void {
  if (reader.acceptSql('set default')) readDefault(reader, column);
  else if (reader.acceptSql('drop default', 'drop identity', 'drop expression')) {
    reader.acceptSql('if exists');
    setDefault(column, undefined);
    column.limitations.identity = undefined;
  } else if (reader.acceptSql('set not null')) column.isRequired = true;
  else if (reader.acceptSql('drop not null')) column.isRequired = false;
  else if (reader.acceptSql('type', 'set data type')) {
    column.enum = column.limitations.type = undefined;
    readType(reader, relation, column, types);
    if (reader.acceptSql('collate')) readCollation(reader, column, types);
    if (reader.isAt('using')) skipItem(reader);
  } else if (reader.acceptSql('set generated by default')) column.limitations.identity = undefined;
  else if (
    isWord(reader.peek(), 'restart', 'reset') ||
    isWord(reader.peek(1), 'statistics', 'storage', 'compression', '(')
  )
    skipItem(reader);
  else if (!(reader.acceptSql('add') && acceptGenerated(reader, relation, column)))
    reader.fail(
      'The judge doesn’t model this `ALTER COLUMN`. Write the column as it ends up in `CREATE TABLE`.',
    );
}
