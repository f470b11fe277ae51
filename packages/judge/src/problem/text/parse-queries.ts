/** The grammar of checks, conditions and queries. */
import type { ProblemReader } from './reader.ts';
import { AGGREGATES, type Check, COMPARISONS, type Expression, type Query, REPLY_TABLE } from './syntax.ts';

type BinaryKind = Extract<Expression, { left: Expression }>['kind'];

const MAX_OPERANDS = 20;

function readChain(
  reader: ProblemReader,
  operators: readonly BinaryKind[],
  readOperand: (reader: ProblemReader) => Expression,
): Expression {
  let left = readOperand(reader);
  for (let count = 1; count < MAX_OPERANDS; count++) {
    const kind = reader.acceptOneOf(operators);
    if (!kind) return left;
    left = { kind, left, right: readOperand(reader), at: left.at };
  }
  return reader.fail(`A condition or a sum must have fewer than ${MAX_OPERANDS} parts.`);
}

export const readCondition = (reader: ProblemReader): Expression =>
  reader.nest(() => readChain(reader, ['or'], () => readChain(reader, ['and'], readComparison)));

const readValue = (reader: ProblemReader): Expression =>
  readChain(reader, ['+', '-'], () => readChain(reader, ['*', '/'], readTerm));

function readComparison(reader: ProblemReader): Expression {
  const { at } = reader;
  const negateIf = (isNegated: boolean, operand: Expression): Expression =>
    isNegated ? { kind: 'not', operand, at } : operand;
  if (reader.accept('not')) return reader.nest(() => negateIf(true, readComparison(reader)));
  const left = readValue(reader);
  if (reader.accept('is')) {
    const kind = reader.accept('not') ? '!=' : '=';
    reader.expect('null');
    return { kind, left, right: { kind: 'literal', value: null, at }, at };
  }
  if (isAtWindow(reader)) return left;
  const isNegated = reader.accept('not');
  const kind = reader.acceptOneOf(COMPARISONS);
  if (!kind) return isNegated ? reader.failUnexpected() : left;
  return negateIf(isNegated, { kind, left, right: readValue(reader), at });
}

function readInParentheses<Result>(reader: ProblemReader, read: () => Result): Result {
  reader.expect('(');
  const result = reader.nest(read);
  reader.expect(')');
  return result;
}

function readTerm(reader: ProblemReader): Expression {
  const { at } = reader;
  if (reader.isAt('(') && reader.isAt(',', 2)) return { kind: 'literal', value: reader.readValue(), at };
  if (reader.accept('(')) {
    const inner = reader.accept('select') ? reader.nest(() => readSelect(reader)) : readCondition(reader);
    reader.expect(')');
    return inner;
  }
  if (reader.accept('exists'))
    return readInParentheses(reader, () => {
      if (reader.acceptSql('select') && !reader.acceptSql('* from'))
        return { kind: 'exists', query: readSelect(reader).query, at };
      return { kind: 'exists', query: readQuery(reader), at };
    });
  if (reader.accept('every'))
    return readInParentheses(reader, () => {
      const query = readQuery(reader);
      reader.expect(':');
      return { kind: 'every', query, output: readCondition(reader), at };
    });
  if (reader.accept('true')) return { kind: 'true', at };
  if (reader.acceptSql('false')) return { kind: 'not', operand: { kind: 'true', at }, at };
  if (reader.acceptSql('null')) return { kind: 'literal', value: null, at };
  if (reader.isAt('(', 1)) return readFunction(reader);
  if (reader.isAt('select')) reader.fail('Put a query in parentheses: `(select … from …)`.');
  const value = reader.acceptScalar();
  if (value !== undefined) return { kind: 'literal', value, at };
  const outermost =
    reader.acceptSql('this .') || reader.accept('this')
      ? reader.readName('a field')
      : reader.acceptToken('name', 'a :name');
  if (outermost) return { kind: 'column', name: outermost, isOutermost: true, at };
  const name = reader.readName('a field');
  return reader.acceptSql('.')
    ? { kind: 'column', table: name, name: reader.readName('a field'), at }
    : (reader.findFormula(name) ?? { kind: 'column', name, at });
}

function readFunction(reader: ProblemReader): Expression {
  const { at } = reader;
  const name = reader.acceptOneOf([...AGGREGATES, 'coalesce', 'floor']) ?? reader.failUnexpected();
  return readInParentheses(reader, (): Expression => {
    if (name === 'floor') return { kind: name, operand: readValue(reader), at };
    if (name === 'coalesce') {
      const left = readValue(reader);
      reader.expect(',');
      return { kind: name, left, right: readValue(reader), at };
    }
    if (name === 'count' && reader.accept('*')) return { kind: 'aggregate', name, isDistinct: false, at };
    return { kind: 'aggregate', name, isDistinct: reader.accept('distinct'), operand: readValue(reader), at };
  });
}

function readSelect(reader: ProblemReader): Extract<Expression, { kind: 'select' }> {
  const { at } = reader;
  const isDistinct = reader.accept('distinct');
  const output = readValue(reader);
  reader.expect('from');
  return { kind: 'select', output, isDistinct, query: readQuery(reader), at };
}

const isAtWindow = (reader: ProblemReader) => reader.isAt('in') && reader.isAt('the', 1);

/** `in the end` starts with the same words. */
const acceptWindow = (reader: ProblemReader) =>
  !reader.isAt('end', 2) && reader.accept('in the last') ? reader.readSeconds() : undefined;

function acceptLag(reader: ProblemReader): number | undefined {
  if (!reader.acceptSql(', allowing') && !reader.accept('allowing')) return undefined;
  if (reader.accept('any lag')) return Infinity;
  const seconds = reader.readSeconds();
  reader.expect('of lag');
  return seconds;
}

/** Reads `a`, `a and b` or `a, b and c`. A comma can also end the rows of a check. */
function readFields(reader: ProblemReader): string[] {
  const fields = [reader.readName('a field')];
  const endsRows = () => ['in', 'within', 'allowing'].some((word) => reader.isAt(word, 1));
  while (reader.accept('and') || (!endsRows() && reader.acceptSql(', and', ',')))
    fields.push(reader.readName('a field'));
  if (COMPARISONS.some((word) => word !== 'in' && reader.isAt(word)))
    reader.fail('Start a condition with `where`, as in `with the same seat where fan = this fan`.');
  return fields;
}

function acceptOrder(reader: ProblemReader): Query['order'] {
  if (reader.accept('order by'))
    return { by: readValue(reader), isDescending: reader.acceptOneOf(['desc', 'asc']) === 'desc' };
  return reader.acceptKey({
    'newest first': { isDescending: true },
    'oldest first': { isDescending: false },
  });
}

/** The words that can follow the name of a table. */
const CLAUSE_WORDS = 'refused as with in where group having order newest oldest limit allowing union'.split(
  ' ',
);

/** An operation can be called `processed` too, so that word is a relation only before another table. */
function acceptRelation(reader: ProblemReader): Query['relation'] {
  const isBeforeTable = reader.peek(1)?.kind === 'word' && !CLAUSE_WORDS.some((word) => reader.isAt(word, 1));
  return reader.acceptOneOf([
    'other',
    'earlier',
    'later',
    ...(isBeforeTable ? (['processed'] as const) : []),
  ]);
}

export function readQuery(reader: ProblemReader): Query {
  const relation = acceptRelation(reader);
  const prefix = reader.acceptOneOf(['successful', 'acknowledged', 'refused', 'attempted']);
  const { at } = reader;
  const table = reader.accept(REPLY_TABLE) ? REPLY_TABLE : reader.readName('a table');
  const isRefused = !prefix && reader.accept('refused');
  const hasRefusal = isRefused && !reader.isAt('the', 1) && reader.accept('with');
  const refusal = hasRefusal ? reader.readName('a reply') : undefined;
  const alias = reader.acceptSql('as') && reader.readName();
  const sameFields = reader.accept('with the same') ? readFields(reader) : [];
  const windowSeconds = acceptWindow(reader);
  const whereStart = reader.position + 1;
  const where = reader.accept('where') ? readCondition(reader) : undefined;
  return {
    at,
    table,
    alias,
    outcome: isRefused ? 'refused' : (prefix ?? 'successful'),
    refusal,
    relation,
    sameFields,
    where,
    whereText: where && reader.getTextFrom(whereStart),
    windowSeconds: windowSeconds ?? acceptWindow(reader),
    groupBy: reader.accept('group by') ? readFields(reader) : undefined,
    having: reader.accept('having') ? readCondition(reader) : undefined,
    order: acceptOrder(reader),
    limit: reader.accept('limit') ? reader.readFigure(1) : undefined,
    lagSeconds: acceptLag(reader),
  };
}

/** Reads a check after its `for each`. */
export function readCheck(reader: ProblemReader): Check {
  const { lagSeconds, ...subject } = readQuery(reader);
  let afterSeconds: number | undefined;
  if (lagSeconds === undefined) {
    reader.accept(',');
    if (reader.accept('in the end')) afterSeconds = Infinity;
    else if (reader.accept('within')) afterSeconds = reader.readSeconds();
  }
  reader.expect(':');
  return {
    subject,
    afterSeconds,
    lagSeconds,
    condition: readCondition(reader),
    expected: reader.accept('expected') ? reader.readTemplate() : undefined,
    but: reader.accept('but') ? reader.readTemplate() : undefined,
  };
}
