/** Parses each kind of statement, up to its branches. */
import { peekConsistency } from './consistency.ts';
import { readCondition, readDelay, readExpression } from './expressions.ts';
import { listTerms } from './queries.ts';
import { acceptArguments, assertOwnQualifiers } from './sql/clauses.ts';
import { acceptAssignment, returnEachCase } from './sql/procedures.ts';
import {
  hoistSubquery,
  lowerQuery,
  ONE,
  readSelect,
  type StatementReader,
  toExistenceTest,
} from './sql/queries.ts';
import { readWith, readWrite } from './sql/writes.ts';
import {
  type Consistency,
  type Expression,
  ISOLATION_LEVELS,
  type Statement,
  type StatementBody,
  type StatementOf,
} from './syntax.ts';
import { canAddTimeoutClause, measureTimeoutKeyword } from './timeouts.ts';
import type { TokenReader } from './token-reader.ts';
import { findWord, isWord, markAsSql } from './tokens.ts';
import { WORKFLOW_FORMS, WORKFLOW_READERS } from './workflows.ts';

/** The form of each statement, for the help and for error messages. */
export const STATEMENT_FORMS = {
  insert:
    'insert into TABLE (:name, column = VALUE) [ttl 8 min] [on conflict do nothing | do update [set ...] [where ...]] [returning column]',
  update: 'update TABLE set column = VALUE [ttl 8 min] where ... [limit 1 skip locked] [returning column]',
  delete: 'delete from TABLE where ...',
  select:
    'select column [as name] | 1 | count(*) | count(distinct column) | sum(column) | max(column) | min(column) from TABLE where ... [order by column [desc]] [limit 20] [for update] [consistent | on replica]',
  transaction: 'transaction [repeatable read | serializable]:',
  send: 'send to QUEUE [after 30 min]',
  call: 'call NAME [idempotency key :name] [on timeout: STEP; STEP]',
  lease: 'lease :name',
  run: 'run STEPS',
  if: 'if CONDITION: STEP; STEP',
  return: 'return [ok | retry | REFUSAL | :name, ...]',
  commit: 'commit',
  rollback: 'rollback',
} as const;

export const FORMS = { ...STATEMENT_FORMS, ...WORKFLOW_FORMS };

/** The words with which a statement can start. */
export const VERBS = Object.keys(FORMS) as (keyof typeof FORMS)[];

/** A `select` without `from` names its values, unless it is the reply, which starts with a string or a `CASE`. */
function readSelectStep(reader: StatementReader, prefix?: Consistency): Statement[] {
  const isReply = reader.peek()?.kind === 'string' || reader.isAt('case');
  const query = readSelect(reader, prefix);
  if (query.statement) {
    reader.scope.outcome = 'statement';
    return lowerQuery(reader, query);
  }
  if (isReply && query.items.every(({ name }) => !name)) {
    markAsSql(reader.peek(-1));
    return finishStep(reader, {
      verb: 'return',
      status: 'ok',
      values: query.items.map(({ value }) => value),
    });
  }
  // `sql/resolve.ts` makes these values the reply, if nothing follows them.
  const canBeUnnamed = reader.subquery || query.items[0]?.value.kind === 'coalesce';
  if (!canBeUnnamed && query.items.some(({ name }) => !name))
    reader.failUnexpected([], 'Without `from`, a `select` names each value, as in `select uuid() as id`.');
  if (reader.isAt('else')) reader.fail('A `select` without `from` always succeeds, so it has no `else`.');
  const results = query.items.map((item) => ({ ...item, name: item.name || reader.createName('result') }));
  const steps = finishStep(reader, { verb: 'compute', results });
  // Unlike an assignment, `SELECT … INTO` sets `FOUND`, and without `FROM` it always has a row.
  if (query.items[0]?.isVariable)
    reader.scope.outcome = { kind: 'comparison', left: ONE, operator: '=', right: [ONE] };
  return steps;
}

/** `PERFORM` is a query whose results nothing reads. */
function readPerform(reader: StatementReader): Statement[] {
  const query = reader.peek(1) && readSelect(reader);
  if (!query?.statement) reader.fail('`PERFORM` needs a table, as in `PERFORM 1 FROM t WHERE … FOR UPDATE`.');
  reader.scope.outcome = 'statement';
  return lowerQuery(reader, toExistenceTest(query));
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
  const { tokens } = reader.line;
  function isAtStepEnd(): boolean {
    const canHaveTimeout = canAddTimeoutClause(tokens.slice(0, reader.position));
    if (canHaveTimeout) reader.offer('on timeout');
    return (
      reader.isAtEnd ||
      reader.isAt(';') ||
      reader.isAt('else') ||
      (canHaveTimeout && reader.isAt('on')) ||
      measureTimeoutKeyword(tokens, reader.position) > 0
    );
  }
  if (isAtStepEnd()) return { verb: 'return', status: 'ok', values: [] };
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
    (isWord(reader.peek(1), '(', ',', '.', '+', '-', '*', '/', '%') ||
      (reader.isAt('case') && isWord(tokens.at(-1), 'end')));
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

export function readIsolation(
  reader: TokenReader,
): Pick<StatementOf<'transaction'>, 'isolation' | 'isReadOnly'> {
  const isRequired = reader.acceptSql('isolation level');
  // PostgreSQL runs read uncommitted as read committed.
  const isDefault = reader.acceptSql('read committed', 'read uncommitted');
  const isolation = isDefault ? undefined : reader.acceptOneOf(ISOLATION_LEVELS);
  if (isRequired && !isDefault && !isolation) reader.failUnexpected(['`read committed`']);
  const mode = reader.acceptSql(', read write', 'read write', ', read only', 'read only');
  return { ...(isolation && { isolation }), ...(mode?.endsWith('only') && { isReadOnly: true }) };
}

/** Each reads what follows its verb, and returns one statement without its text, or the steps that it amounts to. */
const BODY_READERS: Record<keyof typeof FORMS, (reader: StatementReader) => StatementBody | Statement[]> = {
  insert: (reader) => readWrite(reader, 'insert'),
  update: (reader) => readWrite(reader, 'update'),
  delete: (reader) => readWrite(reader, 'delete'),
  select: readSelectStep,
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
  commit: (reader) => readTransactionEnd(reader, 'commit'),
  rollback: (reader) => readTransactionEnd(reader, 'rollback'),
  ...WORKFLOW_READERS,
};

function readTransactionEnd(reader: TokenReader, verb: 'commit' | 'rollback'): StatementBody {
  reader.acceptSql('work', 'transaction');
  return { verb };
}

/** A quoted constant such as `'7'` or `'t'` is no reply, and takes its type from the other results of its `CASE`. */
const isConvertible = (value: Expression): boolean =>
  value.kind === 'literal' && typeof value.value === 'string' && /^(-?\d|[tf]$)/.test(value.value);

/** Returns a statement that reads no table, after the steps of its subquery. */
function finishStep(reader: StatementReader, body: StatementBody): Statement[] {
  assertOwnQualifiers(reader);
  const statement = reader.finish(body);
  const query = hoistSubquery(reader);
  if (body.verb === 'call') reader.scope.outcome = 'call';
  if (body.verb === 'run' || (body.verb === 'send' && body.command) || (body.verb === 'wait' && body.signal))
    reader.scope.outcome = 'statement';
  const [value, other] = body.verb === 'return' ? body.values : [];
  return [
    ...query,
    ...(value?.kind === 'case' && !other && !('casts' in value) && !listTerms([value]).some(isConvertible)
      ? returnEachCase(value, statement.line)
      : [statement]),
  ];
}

/** Reads a statement up to its branches. One in SQL can amount to several steps. */
export function readStep(reader: StatementReader): Statement[] {
  const prefix = peekConsistency(reader);
  if (prefix && reader.isAt('select', prefix.end)) {
    reader.skipSql(prefix.end + 1);
    return readSelectStep(reader, { isConsistent: prefix.isConsistent });
  }
  if (reader.acceptSql('with')) return readWith(reader);
  if (reader.acceptSql('perform')) return readPerform(reader);
  const body =
    acceptAssignment(reader) ?? BODY_READERS[reader.acceptOneOf(VERBS) ?? reader.failUnexpected()](reader);
  return Array.isArray(body) ? body : finishStep(reader, body);
}
