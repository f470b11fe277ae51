/** A table as the statements of a schema have built it so far, with whatever it has that the judge doesn't model. */
import type { ColumnDefinition, Condition, Draft, Expression, Table } from '../../syntax.ts';
import { NotationSyntaxError, type TokenReader } from '../../token-reader.ts';
import { isWord } from '../../tokens.ts';

/** What a design's flows do with one table. */
export interface Usage {
  /** An upsert is also an update, and a trigger or a cache is a select. */
  readonly verbs: ReadonlySet<string>;
  /** The columns to which a statement gives a value. */
  readonly given: ReadonlySet<string>;
  /** The columns that some insert leaves to their defaults. */
  readonly omitted: ReadonlySet<string>;
  /** The columns that each statement tests. */
  readonly filters: readonly (readonly string[])[];
  /** The columns of its statements' `ORDER BY`. */
  readonly sorted: ReadonlySet<string>;
  /** The columns whose values a flow reads, and those that it sorts or compares with an operator such as `<`. */
  readonly read: ReadonlySet<string>;
  readonly ordered: ReadonlySet<string>;
  /** The tables that a transaction uses after it has written this one. */
  readonly usedAfterWrite: ReadonlySet<string>;
}

/** A feature that the judge doesn't model. It is an error only in a design on whose verdict it can have an effect. */
export interface Limitation {
  readonly error: NotationSyntaxError;
  /** The columns that the feature involves. */
  columns: readonly string[];
  matters(usage: Usage, columns: readonly string[], relation: Relation): boolean;
}

/** A type that `CREATE TYPE … AS ENUM` declares. Its columns share this object, so they see later changes. */
export interface Enum {
  readonly labels: string[];
}

export interface Column extends Draft<ColumnDefinition> {
  enum?: Enum;
  readonly domains: string[];
  /** Each is replaced when that aspect of the column is altered. */
  readonly limitations: Partial<Record<'type' | 'default' | 'identity', Limitation>>;
}

/** Anything on a table that can be dropped by name. The kind `other` is for a trigger, a rule or a setting. */
export interface Constraint {
  /** The columns of its `INCLUDE`, which change neither which rows collide nor how they are found. */
  included?: readonly string[];
  descending?: readonly string[];
  kind: 'primary' | 'unique' | 'index' | 'check' | 'foreign' | 'other';
  name?: string;
  columns: readonly string[];
  /** It is an index that has something besides `columns`, such as an expression, so they alone need not be unique. */
  isPartlyRead?: boolean;
  /** The condition of a check or of a partial index. */
  where?: Condition;
  parent?: QualifiedName;
  parentColumns?: readonly string[];
  limitation?: Limitation;
}

export interface QualifiedName {
  /** A schema or a store. */
  readonly qualifier?: string;
  readonly name: string;
}

export interface Relation {
  /** It has what the notation's own clauses say. `usage.ts` adds the columns and the constraints. */
  readonly table: Draft<Table>;
  qualifier: string;
  columns: Column[];
  constraints: Constraint[];
  /** It has a clause that no dump has, so it is part of the design even if no flow uses it. */
  isOwn?: boolean;
  partitionColumns?: readonly string[];
  partitionOf?: Relation;
}

export const createLimitation = (
  reader: TokenReader,
  message: string,
  matters: Limitation['matters'],
  columns: readonly string[] = [],
): Limitation => ({ error: new NotationSyntaxError(message, reader.lineNumber), matters, columns });

/** Adds a limitation that belongs to the table as a whole. */
export function limitTable(relation: Relation, limitation: Limitation, name?: string): void {
  relation.constraints.push({ kind: 'other', name, columns: [], limitation });
}

export const always = () => true;

export const isTouched = ({ verbs }: Usage): boolean => verbs.size > 0;

export const isWritten = ({ verbs }: Usage): boolean => verbs.has('insert') || verbs.has('update');

/** Whether a flow can put something other than null in one of the columns. */
export const isFilled: Limitation['matters'] = ({ given, omitted }, columns, relation) =>
  relation.columns.some(
    ({ name, defaultValue }) =>
      columns.includes(name) && (given.has(name) || (defaultValue && omitted.has(name))),
  );

export const isChanged: Limitation['matters'] = ({ verbs, given }, columns) =>
  verbs.has('insert') || columns.some((name) => given.has(name));

export const isOrdered: Limitation['matters'] = ({ ordered }, columns) =>
  columns.some((name) => ordered.has(name));

/** Whether a constraint decides anything by the value of one of the columns. */
export const isConstrained = ({ constraints, table }: Relation, names: readonly string[]): boolean =>
  [
    ...table.key,
    ...table.uniqueKeys.flatMap(({ columns }) => columns),
    ...constraints.flatMap(({ kind, columns }) => (kind === 'index' ? [] : columns)),
  ].some((name) => names.includes(name));

/** It stands for a value that no flow and no constraint looks at. */
export const UNREAD_VALUE: Expression = { kind: 'literal', value: 0, isDuration: false };

/** Returns the error of a reading that fails. */
export function tryReading(read: () => void): NotationSyntaxError | undefined {
  try {
    read();
    return undefined;
  } catch (error) {
    if (error instanceof NotationSyntaxError) return error;
    throw error;
  }
}

/** Returns the position of the next of these words outside brackets, or else of the end of the enclosing list's item. */
export function findItemEnd(
  { line: { tokens }, position }: TokenReader,
  words: readonly string[] = [],
): number {
  let depth = 0;
  for (let index = position; index < tokens.length; index++) {
    const token = tokens[index];
    if (depth === 0 && (isWord(token, ',', ')') || (index > position && isWord(token, ...words))))
      return index;
    depth += Number(isWord(token, '(', '[')) - Number(isWord(token, ')', ']'));
  }
  return tokens.length;
}

export function skipItem(reader: TokenReader): void {
  reader.position = findItemEnd(reader);
}

export function skipParentheses(reader: TokenReader): void {
  if (reader.isAt('(')) reader.readListInParentheses(() => skipItem(reader));
}

/** Unlike a flow, a schema can have any identifier, since no flow has to use it. */
export function readIdentifier(reader: TokenReader): string {
  const token = reader.peek();
  if (token?.kind !== 'word') return reader.readWord('a new name');
  reader.skipSql(1);
  return token.value;
}

export function readQualifiedName(reader: TokenReader): QualifiedName {
  const name = readIdentifier(reader);
  return reader.acceptSql('.') ? { qualifier: name, name: readIdentifier(reader) } : { name };
}

export const readIdentifiers = (reader: TokenReader): string[] =>
  reader.readListInParentheses(() => readIdentifier(reader));

export const findKey = ({ table, constraints }: Relation): readonly string[] =>
  table.key.length > 0 ? table.key : (constraints.find(({ kind }) => kind === 'primary')?.columns ?? []);
