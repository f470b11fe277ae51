/** Parses the statements and their exits. */
import {
  readAssignment,
  readColumns,
  readCondition,
  readCount,
  readDelay,
  readDuration,
  readExpression,
  readWhere,
} from './expressions.ts';
import { isBegin, nestBranches, nestTransactions } from './sql/blocks.ts';
import {
  acceptAllColumns,
  acceptArguments,
  acceptConflictTarget,
  acceptFetchFirst,
  acceptOtherConflictClause,
  acceptPickingSubquery,
  acceptValues,
  assertOwnQualifiers,
  type ConflictClause,
  readInto,
  readLock,
  readOrder,
  readTableName,
} from './sql/clauses.ts';
import { explainUnsupportedSql } from './sql/rewrites.ts';
import { readColumn } from './sql/values.ts';
import {
  AGGREGATES,
  ISOLATION_LEVELS,
  type Output,
  type Statement,
  type StatementBody,
  type StatementOf,
} from './syntax.ts';
import {
  collectError,
  findWord,
  isWord,
  type Line,
  markAsSql,
  NotationSyntaxError,
  splitIntoLines,
  TokenReader,
} from './tokens.ts';
import { WORKFLOW_FORMS, WORKFLOW_READERS } from './workflows.ts';

/** The form of each statement, for the help and for error messages. */
export const STATEMENT_FORMS = {
  insert:
    'insert into TABLE (:name, column = VALUE) [ttl 8 min] [on conflict do nothing | do update [set ...] [where ...]] [returning column]',
  update: 'update TABLE set column = VALUE [ttl 8 min] where ... [limit 1 skip locked] [returning column]',
  delete: 'delete from TABLE where ...',
  select:
    'select column [as name] | 1 | count(*) | count(distinct column) | sum(column) | max(column) | min(column) from TABLE where ... [order by column [desc]] [limit 20] [for update] [on replica]',
  transaction: 'transaction [repeatable read | serializable]:',
  send: 'send to QUEUE [after 30 min]',
  call: 'call NAME [idempotency key :name]',
  lease: 'lease :name',
  run: 'run STEPS',
  if: 'if CONDITION: STEP; STEP',
  return: 'return [ok | retry | REFUSAL | :name, ...]',
} as const;

const FORMS = { ...STATEMENT_FORMS, ...WORKFLOW_FORMS };

/** The words with which a statement can start. */
export const VERBS = Object.keys(FORMS) as (keyof typeof FORMS)[];

/** Reads a column or an aggregate, with the name that it has unless `as` gives another. */
function readSource(reader: TokenReader): Output {
  if (reader.acceptSql('coalesce (', 'ifnull (')) {
    const source = readSource(reader);
    reader.expect(',');
    const fallback = readExpression(reader);
    if (fallback.kind !== 'literal' || fallback.value === null)
      reader.fail('In a `select`, `COALESCE` takes a column or an aggregate, and then a constant.');
    reader.expect(')');
    return { ...source, ifNull: fallback.value };
  }
  const aggregate = reader.isAt('(', 1)
    ? (reader.acceptOneOf(AGGREGATES) ?? reader.failUnexpected())
    : undefined;
  if (aggregate) reader.expect('(');
  const isDistinct = aggregate === 'count' && reader.isAt('distinct') && reader.accept('distinct');
  const countsRows = aggregate === 'count' && !isDistinct && reader.peek()?.kind !== 'word';
  if (countsRows && reader.peek()?.kind === 'number') reader.skipSql(1);
  else if (countsRows) reader.expect('*');
  const column = countsRows ? undefined : readColumn(reader);
  if (aggregate) reader.expect(')');
  return { name: aggregate ?? column ?? '', column, aggregate, ...(isDistinct && { isDistinct }) };
}

function acceptAlias(reader: TokenReader): string | undefined {
  if (!reader.accept('as')) return undefined;
  const name = reader.peek()?.kind === 'name' ? reader.acceptToken('name', 'a :name') : undefined;
  return name ?? reader.readWord('a new name');
}

function readOutput(reader: TokenReader): Output[] {
  reader.offer('1', 'count ( * )', 'sum (', 'max (');
  if (reader.peek()?.kind === 'number' && reader.acceptNumber() !== undefined) return [];
  if (acceptAllColumns(reader)) return [{ name: '*', column: '*' }];
  const source = readSource(reader);
  return [{ ...source, name: acceptAlias(reader) ?? source.name }];
}

const readOutputs = (reader: TokenReader) =>
  readInto(reader, reader.readList(() => readOutput(reader)).flat());
const readReturning = (reader: TokenReader) => (reader.accept('returning') ? readOutputs(reader) : []);
const readLimit = (reader: TokenReader) =>
  reader.accept('limit') ? readCount(reader) : acceptFetchFirst(reader);

function readConflictClause(reader: TokenReader): ConflictClause | undefined {
  const conflictTarget = acceptConflictTarget(reader);
  if (!conflictTarget && (reader.isAt('duplicate', 1) || !reader.accept('on conflict do')))
    return acceptOtherConflictClause(reader);
  const target = conflictTarget && { conflictTarget };
  if (reader.accept('nothing')) return { ...target, onConflict: 'nothing' };
  reader.expect('update');
  const set = reader.accept('set') ? reader.readList(() => readAssignment(reader)) : undefined;
  return { ...target, onConflict: { set }, where: readWhere(reader) };
}

function readInsert(reader: TokenReader): StatementBody {
  const isIgnoring = reader.acceptSql('ignore');
  reader.expect('into');
  const table = readTableName(reader);
  const standardValues = acceptValues(reader);
  return {
    verb: 'insert',
    table,
    values: standardValues ?? reader.readListInParentheses(() => readAssignment(reader)),
    ...(standardValues && { isStandard: true }),
    ttlSeconds: reader.accept('ttl') ? readDuration(reader) : undefined,
    ...(isIgnoring ? { onConflict: 'nothing' } : readConflictClause(reader)),
    ...(reader.acceptSql('using ttl') && { ttlSeconds: readCount(reader) }),
    ...(reader.acceptSql('ttl') && { ttlSeconds: readDuration(reader) }),
    outputs: readReturning(reader),
  };
}

function readUpdate(reader: TokenReader): StatementBody {
  const table = readTableName(reader);
  reader.expect('set');
  const values = reader.readList(() => readAssignment(reader));
  const ttl = reader.accept('ttl') && { ttlSeconds: readDuration(reader) };
  const picked = acceptPickingSubquery(reader, table);
  if (picked) return { verb: 'update', table, values, ...ttl, ...picked, outputs: readReturning(reader) };
  const where = readWhere(reader);
  const orderBy = reader.acceptSql('order by') ? readOrder(reader) : undefined;
  const limit = readLimit(reader);
  const skipsLocked = limit !== undefined && reader.accept('skip locked');
  return {
    verb: 'update',
    table,
    values,
    ...ttl,
    where,
    orderBy,
    limit,
    skipsLocked,
    outputs: readReturning(reader),
  };
}

function readDelete(reader: TokenReader): StatementBody {
  reader.expect('from');
  const table = readTableName(reader);
  const where = readWhere(reader);
  return { verb: 'delete', table, where, outputs: reader.acceptSql('returning') ? readOutputs(reader) : [] };
}

/** Whether the `select` has no `from`, and begins with something that a query can't, so that it isn't an unfinished one. */
function isAtComputation(reader: TokenReader): boolean {
  const rest = reader.line.tokens.slice(reader.position).map((_, offset) => offset);
  const end = rest.find((offset) => reader.isAt(';', offset) || reader.isAt('else', offset));
  if (rest.slice(0, end).some((offset) => reader.isAt('from', offset))) return false;
  const first = reader.peek();
  if (first?.kind === 'number')
    return reader.peek(1)?.kind === 'word' || ['+', '-', '*', '/'].some((sign) => reader.isAt(sign, 1));
  if (first?.kind !== 'word')
    return first?.kind === 'name' || first?.kind === 'string' || reader.isAt('(') || reader.isAt('-');
  if (!reader.isAt('(', 1)) return reader.isAt('now');
  const isOfRows = reader.isAt(')', 3) || reader.isAt('count') || reader.peek(3) === undefined;
  return !(isOfRows && AGGREGATES.some((aggregate) => reader.isAt(aggregate)));
}

function readComputation(reader: TokenReader): StatementBody {
  const named = reader.readList(() => ({ value: readExpression(reader), name: acceptAlias(reader) ?? '' }));
  const results = readInto(reader, named);
  if (results.some(({ name }) => !name))
    reader.failUnexpected([], 'Without `from`, a `select` names each value, as in `select uuid() as id`.');
  if (reader.isAt('else')) reader.fail('A `select` without `from` always succeeds, so it has no `else`.');
  return { verb: 'compute', results };
}

function readSelect(reader: TokenReader): StatementBody {
  if (isAtComputation(reader)) return readComputation(reader);
  const outputs = readOutputs(reader);
  reader.expect('from');
  const table = readTableName(reader);
  const where = readWhere(reader);
  const orderBy = reader.accept('order by') ? readOrder(reader) : undefined;
  let limit = readLimit(reader);
  const lock = readLock(reader);
  const { isForUpdate } = lock;
  if (isForUpdate && limit === undefined && reader.acceptSql('limit')) limit = readCount(reader);
  if (limit !== undefined && outputs.some(({ aggregate }) => aggregate))
    reader.fail(
      'As in SQL, an aggregate such as `count` reads every matching row whatever the `limit`, so leave it out.',
    );
  const isOnReplica = !isForUpdate && (reader.accept('on replica') || !!reader.acceptSql('from replica'));
  return {
    verb: 'select',
    table,
    outputs: readInto(reader, outputs),
    where,
    orderBy,
    limit,
    ...lock,
    isOnReplica,
  };
}

function readCall(reader: TokenReader): StatementBody {
  const name = reader.readWord('a call');
  const call = { verb: 'call', name, ...acceptArguments(reader, name) } as const;
  const spellings = ['with idempotency key', 'with idempotency_key', 'idempotency_key', 'with key', 'key'];
  if (!reader.acceptSql(...spellings) && !reader.accept('idempotency key')) return call;
  reader.acceptSql('=');
  reader.offer('(');
  const readPart = () => readExpression(reader);
  return {
    ...call,
    idempotencyKey: reader.isAt('(') ? reader.readListInParentheses(readPart) : [readPart()],
  };
}

function readReturn(reader: TokenReader): StatementBody {
  const isAtStepEnd = () => reader.isAtEnd || reader.isAt(';') || reader.isAt('else');
  if (isAtStepEnd()) return { verb: 'return', status: 'ok', values: [] };
  const { tokens } = reader.line;
  if (
    reader.isAt('(') &&
    findWord(tokens, [',', ')'], reader.position + 1) < findWord(tokens, [')'], reader.position + 1)
  )
    return {
      verb: 'return',
      status: 'ok',
      values: reader.readListInParentheses(() => readExpression(reader)),
    };
  const isAtFormula =
    !reader.isAt('ok') &&
    reader.peek()?.kind === 'word' &&
    isWord(reader.peek(1), '(', ',', '+', '-', '*', '/');
  if (isAtFormula && !reader.isAt('(', 1)) markAsSql(reader.peek());
  const status = reader.isAt('null') || isAtFormula ? undefined : reader.acceptToken('word', 'a reply');
  const hasValues = status === undefined || (status === 'ok' && !isAtStepEnd());
  if (status && hasValues) reader.accept(',');
  return {
    verb: 'return',
    status: status ?? 'ok',
    values: hasValues ? reader.readList(() => readExpression(reader)) : [],
  };
}

function readIsolation(reader: TokenReader): Pick<StatementOf<'transaction'>, 'isolation'> {
  const isRequired = reader.acceptSql('isolation level');
  // PostgreSQL runs read uncommitted as read committed.
  if (reader.acceptSql('read committed', 'read uncommitted')) return {};
  const isolation = reader.acceptOneOf(ISOLATION_LEVELS);
  if (!isolation && isRequired) reader.failUnexpected(['`read committed`']);
  return isolation ? { isolation } : {};
}

/** Reads SQL's `SET TRANSACTION`, which `nestBranches` makes the block of the `BEGIN` before it. */
function readSetTransaction([line]: readonly Line[]) {
  const reader = line && new TokenReader(line);
  if (!reader?.acceptSql('set transaction')) return undefined;
  const level = readIsolation(reader);
  reader.expectEnd();
  return level;
}

const BODY_READERS: Record<keyof typeof FORMS, (reader: TokenReader) => StatementBody> = {
  insert: readInsert,
  update: readUpdate,
  delete: readDelete,
  select: readSelect,
  transaction: (reader) => ({ verb: 'transaction', statements: [], ...readIsolation(reader) }),
  send(reader) {
    reader.expect('to');
    const queue = reader.readWord('a queue');
    // A message carries every name, so a list of them changes nothing.
    const opener = reader.acceptSql('with (', '(', 'with');
    if (opener) reader.readList(() => reader.acceptToken('name', 'a :name') ?? reader.failUnexpected());
    if (opener?.endsWith('(')) reader.expect(')');
    return { verb: 'send', queue, delay: reader.accept('after') ? readDelay(reader) : undefined };
  },
  call: readCall,
  lease: (reader) => ({
    verb: 'lease',
    name: reader.acceptToken('name', 'a :name') ?? reader.failUnexpected(),
  }),
  run: (reader) => ({ verb: 'run', name: reader.readWord('a name of steps') }),
  if: (reader) => ({ verb: 'if', condition: readCondition(reader) }),
  return: readReturn,
  ...WORKFLOW_READERS,
};

function acceptTransactionEnd(reader: TokenReader): StatementBody | undefined {
  const verb = (['commit', 'rollback'] as const).find((one) =>
    reader.acceptSql(`${one} work`, `${one} transaction`, one),
  );
  return verb && { verb };
}

/** Reads a statement up to its branches. */
function readStep(reader: TokenReader): Statement {
  const { position, lineNumber } = reader;
  const body =
    acceptTransactionEnd(reader) ??
    BODY_READERS[reader.acceptOneOf(VERBS) ?? reader.failUnexpected()](reader);
  assertOwnQualifiers(reader, position, 'table' in body ? body.table : undefined);
  return { ...body, text: reader.getTextFrom(position), line: lineNumber };
}

const NESTING_MESSAGE =
  'Steps that share a line with their `if` or `else` cannot branch or start a transaction. Put each on a line of its own, indented below it.';

/** @param canEndAtElse The steps belong to an `else on`, so another `else` may follow them. */
function readInlineSteps(reader: TokenReader, canEndAtElse = false): Statement[] {
  const steps: Statement[] = [];
  do {
    if (['if', 'transaction', 'begin', 'compensate'].some((word) => reader.isAt(word)))
      reader.fail(NESTING_MESSAGE);
    steps.push(readStep(reader));
  } while (reader.accept(';'));
  if (!reader.isAt('else')) reader.expectEnd();
  else if (!canEndAtElse) reader.fail(NESTING_MESSAGE);
  return steps;
}

/** Reads the steps on the rest of the line, or else those in the block below it. */
const readBranch = (reader: TokenReader, errors: NotationSyntaxError[]): Statement[] =>
  reader.isAtEnd && reader.line.block.length > 0
    ? readBlock(reader.line.block, errors)
    : readInlineSteps(reader);

/** A `send` and a plain `wait` always succeed. */
function canHaveElse(statement: Statement): boolean {
  if (statement.verb === 'send') return statement.command !== undefined;
  if (statement.verb === 'wait') return statement.signal !== undefined && statement.delay !== undefined;
  return !['compute', 'lease', 'run', 'return', 'commit', 'rollback'].includes(statement.verb);
}

/** Reads what follows the first `else`: any number of `on (columns) STEPS else`, and then the steps for all other cases. */
function readElse(reader: TokenReader, errors: NotationSyntaxError[]): Statement[] {
  const { position, lineNumber } = reader;
  const refusedBy = reader.isAt('on') && reader.accept('on') ? readColumns(reader) : undefined;
  const text = `else ${reader.getTextFrom(position)}`;
  if (reader.isAt(':')) reader.accept(':');
  if (!refusedBy) return readBranch(reader, errors);
  if (reader.isAtEnd)
    reader.fail(`Write the steps of \`${text}\` on the same line, with \`;\` between them.`);
  const condition = { kind: 'found', isNegated: true, refusedBy } as const;
  const exit = readInlineSteps(reader, true);
  const others = reader.accept('else') ? readElse(reader, errors) : [];
  if ([exit, others].some(([first]) => first?.verb === 'commit'))
    reader.fail(
      'A taken key aborts its transaction, so a write that has `else on` cannot `COMMIT` in an exit.',
    );
  return [{ verb: 'if', condition, exit, text, line: lineNumber }, ...others];
}

function readStatement(line: Line, errors: NotationSyntaxError[]): Statement {
  const reader = new TokenReader(line);
  if (reader.acceptSql('begin transaction', 'begin work', 'begin', 'start transaction')) {
    const level = readIsolation(reader);
    reader.expectEnd();
    return {
      verb: 'transaction',
      statements: [],
      ...(readSetTransaction(line.block) ?? level),
      text: reader.getTextFrom(0),
      line: line.number,
    };
  }
  if (reader.acceptSql('for each row :'))
    return { verb: 'loop', exit: readBranch(reader, errors), text: 'for each row', line: line.number };
  if (reader.acceptSql('set transaction'))
    reader.fail(
      '`SET TRANSACTION` must come right after `BEGIN`. You can also write `transaction serializable:`.',
    );
  const statement = readStep(reader);
  if (statement.verb === 'transaction') {
    reader.expect(':');
    reader.expectEnd();
    if (line.block.length === 0) reader.fail('Indent the statements of the transaction below this line.');
    return { ...statement, statements: readBlock(line.block, errors) };
  }
  if (statement.verb === 'compensate' || statement.verb === 'if') {
    if (statement.verb !== 'if' || !reader.acceptSql('then')) reader.expect(':');
    const exit = readBranch(reader, errors);
    return { ...statement, exit, ...(line.otherwise && { otherwise: readBlock(line.otherwise, errors) }) };
  }
  if (canHaveElse(statement) && reader.accept('else'))
    return { ...statement, exit: readElse(reader, errors) };
  reader.expectEnd();
  return statement;
}

/** Whether a statement parses. It may be the first line of an `if`, without its block. */
function canParse(text: string): boolean {
  const [line] = splitIntoLines(text.replace(/(\bthen|:|\belse)$/i, '$1 return'));
  return line !== undefined && collectError([], () => readStatement(line, [])) !== undefined;
}

/** Says why SQL that the judge lacks is refused, or else adds the form of the statement. */
function explainError({ tokens, number }: Line, error: NotationSyntaxError): string {
  const { message, unexpected } = error;
  const explanation = explainUnsupportedSql(tokens, unexpected?.position, canParse);
  if (explanation) return explanation;
  const verb = VERBS.find((one) => one === tokens[0]?.value);
  const isBeforeExit = tokens
    .slice(0, unexpected?.position)
    .every(({ source }) => !/^ ?(else|then|:)$/i.test(source));
  return verb && unexpected && error.line === number && isBeforeExit
    ? `${message} The form is \`${FORMS[verb]}\`.`
    : message;
}

function readBlock(lines: readonly Line[], errors: NotationSyntaxError[]): Statement[] {
  const errorCount = errors.length;
  const statements = lines.flatMap((line) => {
    try {
      return [readStatement(line, errors)];
    } catch (error) {
      if (!(error instanceof NotationSyntaxError)) throw error;
      error.message = explainError(line.block.findLast(({ number }) => number <= error.line) ?? line, error);
      errors.push(error);
      return [];
    }
  });
  // A line that was left out may have ended a transaction.
  const nested = errors.length === errorCount && collectError(errors, () => nestTransactions(statements));
  return nested || statements.filter((one) => !isBegin(one));
}

/** Reads the block of a flow. A line with a mistake is left out and added to `errors`, so that one pass finds them all. */
export const readStatements = (lines: readonly Line[], errors: NotationSyntaxError[]): Statement[] =>
  readBlock(collectError(errors, () => nestBranches(lines)) ?? [], errors);
