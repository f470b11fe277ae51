/** What the functions that make IDs and codes have in common, and where a design's sequences live. */
import { findStore } from './names.ts';
import { isTableStatement, listExpressions, listTerms } from './queries.ts';
import type { Component, Expression, FlowDesign, IdExpression, Statement } from './syntax.ts';

/** Codes are written in base62: digits, and letters of both cases. */
export const countCodes = (length: number): number => 62 ** length;

/** A hash without a length is a whole SHA-256, which takes this many characters in base62. */
export const FULL_HASH_LENGTH = 43;

/** The characters that each kind of ID takes in base62: 22 for 128 bits, and 11 for 64. A sequence starts short. */
const ID_LENGTHS = { uuid: 22, uuidv7: 22, snowflake: 11, nextval: 1 };

export const getIdLength = (id: IdExpression): number => ('length' in id ? id.length : ID_LENGTHS[id.kind]);

/** Whether two calls can give the same value, which is true of random codes and hashes. */
export const isCode = (value: Expression): value is Extract<IdExpression, { length: number }> =>
  value.kind === 'random' || value.kind === 'hash';

export const isUniqueId = ({ kind }: Expression): boolean => kind in ID_LENGTHS;

export const isId = (value: Expression): value is IdExpression => isUniqueId(value) || isCode(value);

export const isTimeOrderedId = ({ kind }: Expression): boolean => kind === 'snowflake' || kind === 'uuidv7';

/** Whether the value depends on when it is made, compared with the others of its kind. */
export const isOrderedId = (value: Expression): boolean => isTimeOrderedId(value) || value.kind === 'nextval';

/** Lists the calls to ID functions in some expressions. */
export const listIds = (expressions: readonly Expression[]): IdExpression[] =>
  listTerms(expressions).filter(isId);

export const usesSequence = (expressions: readonly Expression[]): boolean =>
  listTerms(expressions).some(({ kind }) => kind === 'nextval');

/**
 * Returns the store whose sequence a statement uses, if it uses one. That is the store of its table, or for a `select`
 * without `from`, the design's first PostgreSQL database.
 */
export function findSequenceStore(design: FlowDesign, statement: Statement): Component | undefined {
  if (!usesSequence(listExpressions(statement))) return undefined;
  return isTableStatement(statement)
    ? findStore(design, statement.table)
    : design.components.find(({ type }) => type === 'postgres');
}
