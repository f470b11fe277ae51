/**
 * Decides how a loop runs. One that only hands out background work becomes its flow's `for each row` option, whose runs
 * are independent. Any other goes through its rows in order.
 */
import { omit, pick } from 'es-toolkit';
import type { Line } from '../lines.ts';
import { flattenStatements, isTableStatement, listConjuncts } from '../queries.ts';
import type { Condition, Flow, Statement, Table } from '../syntax.ts';
import { NotationSyntaxError } from '../token-reader.ts';
import { isWord } from '../tokens.ts';
import { lowerQuery, readQuery, type StatementReader } from './queries.ts';
import { acceptWrite } from './writes.ts';

/** What the statements of a loop don't show about how it was written. */
export interface Loop {
  readonly line: number;
  readonly body: readonly Line[];
  /** The columns that the body reads as `record.column`. */
  readonly fields: readonly string[];
  /** The line of each `CONTINUE`, which was read as a `return`. */
  readonly continues: number[];
}

function fail({ line }: { line: number }, message: string): never {
  throw new NotationSyntaxError(message, line);
}

/** Reads the rest of `for each row in (query):`, or all of `FOR r IN query LOOP` or `FOR a, b IN query LOOP`. */
export function readLoopQuery(
  reader: StatementReader,
  isSql: boolean,
): { query: Statement[]; record?: string } {
  const variables = isSql && reader.acceptSql('for') ? reader.readList(() => reader.readVariable()) : [];
  if (isSql) reader.expect('in');
  let depth = 0;
  while (reader.acceptSql('(')) depth++;
  if (!isWord(reader.peek(), 'select', 'with', 'insert', 'update', 'delete'))
    reader.fail(
      'A `FOR` loop goes through the rows of a query, as in `FOR r IN SELECT … LOOP`, and not through a range.',
    );
  reader.beginStatement();
  const query = acceptWrite(reader) ?? lowerQuery(reader, readQuery(reader));
  for (; depth > 0; depth--) reader.expect(')');
  reader.expect(isSql ? 'loop' : ':');
  reader.expectEnd();
  const [statement, other] = query;
  if (!statement || other || !isTableStatement(statement))
    reader.fail(
      'The query of a loop can return only plain columns. Compute any formula inside the loop, and lock the rows of a subquery with `FOR UPDATE`.',
    );
  if (variables.length < 2) return { query, record: variables[0] };
  if (variables.length !== statement.outputs.length)
    reader.fail('The loop needs one variable for each column of its query.');
  const outputs = statement.outputs.map((output, index) => ({
    ...output,
    name: variables[index] ?? '',
    isVariable: true,
  }));
  return { query: [{ ...statement, outputs }] };
}

const usesName = ({ tokens, block }: Line, name: string): boolean =>
  tokens.some(({ kind, value }) => kind === 'name' && value === name) ||
  block.some((line) => usesName(line, name));

/** @throws NotationSyntaxError if one of the loops can't go through its rows in order. */
export function assertAreSequential(loops: readonly Loop[]): void {
  for (const loop of loops) {
    if (loop.continues.length > 0)
      fail(loop, 'This loop has no `CONTINUE`. Put the statements that it would skip in an `ELSE`.');
    const clash = loop.fields.find((field) => loop.body.some((line) => usesName(line, field)));
    if (clash)
      fail(
        loop,
        `The loop's \`${clash}\` would replace \`:${clash}\`. Give the column another name with \`AS\`.`,
      );
  }
}

const listReturns = (statements: readonly Statement[]) =>
  flattenStatements(statements).filter(({ verb }) => verb === 'return');

/**
 * Splits a timer at its loops, so that each part can be a timer of its own. That loses only their order within a tick.
 * The flow of a message or a change can be one loop that reaches all its rows. Any other flow stays as it is.
 *
 * @param tables The design's tables.
 */
export function splitAtLoops(
  flow: Flow,
  loops: readonly Loop[],
  tables: readonly Pick<Table, 'name' | 'key'>[],
): Flow[] {
  const { trigger, statements } = flow;
  const parts: { statements: Statement[]; query?: Statement; loop?: Loop }[] = [];
  for (const [index, statement] of statements.entries()) {
    const loop = statement.verb === 'loop' && loops.find(({ line }) => line === statement.line);
    const last = parts.at(-1);
    if (loop) parts.push({ statements: [...(statement.exit ?? [])], query: statements[index - 1], loop });
    else if (statements[index + 1]?.verb === 'loop') continue;
    else if (last && !last.loop) last.statements.push(statement);
    else parts.push({ statements: [statement] });
  }
  const lastLoop = parts.findLastIndex(({ loop }) => loop);
  const [only, other] = parts;
  const canSplit =
    trigger.kind === 'timer'
      ? parts.slice(0, lastLoop).every((part) => part.loop || listReturns(part.statements).length === 0)
      : trigger.kind !== 'operation' &&
        only?.query &&
        !other &&
        !('limit' in only.query && only.query.limit) &&
        listReturns(only.statements).length === only.loop?.continues.length;
  const isSplit = canSplit && lastLoop !== -1 && !flow.forEachRow;
  assertAreSequential(loops.filter((loop) => !isSplit || !parts.some((part) => part.loop === loop)));
  if (!isSplit) return [flow];
  return parts.map(({ statements, query, loop }, index) => {
    const line = index === 0 ? flow.line : ((query ?? statements[0])?.line ?? flow.line);
    const part = { ...flow, line, statements };
    // The limits of a timer that has a loop apply to the loop's rows.
    return loop && query
      ? applyLoop(part, loop, query, tables)
      : omit(part, ['concurrency', 'maxRunsPerSecond']);
  });
}

const matchColumn = (name: string): Condition => ({
  kind: 'comparison',
  left: { kind: 'column', name },
  operator: '=',
  right: [{ kind: 'name', name }],
});

/**
 * The rows are handled in any order, and a lock of the query ends with it, as it does outside a transaction. If the query
 * is a write, each row's run begins by making that write to its own row.
 *
 * @param tables The design's tables.
 */
function applyLoop(
  flow: Flow,
  loop: Loop,
  query: Statement,
  tables: readonly Pick<Table, 'name' | 'key'>[],
): Flow {
  if (
    !isTableStatement(query) ||
    query.verb === 'insert' ||
    query.exit ||
    query.outputs.some(({ aggregate }) => aggregate)
  )
    fail(query, 'A loop goes through the rows of a `SELECT`, an `UPDATE` or a `DELETE`, without aggregates.');
  if (
    (query.verb === 'select' && query.isOnReplica) ||
    query.outputs.some(({ ifNull }) => ifNull !== undefined)
  )
    fail(
      query,
      'The query of a background loop cannot have `on replica` or `COALESCE`. Move that into the loop.',
    );
  const limit = query.verb === 'delete' ? undefined : query.limit;
  const overwritten = flattenStatements(flow.statements)
    .filter(isTableStatement)
    .flatMap(({ outputs }) => outputs)
    .find(({ name }) => loop.fields.includes(name) || (name === '*' && loop.fields.length > 0));
  if (overwritten)
    fail(
      query,
      `Reading \`${overwritten.name}\` inside the loop would replace a column of the loop's row. Give it another name with \`AS\` or \`INTO\`.`,
    );
  const { table, where } = query;
  const forEachRow = { table, where, ...(limit && { limit }) };
  if (query.verb === 'select') {
    const results = query.outputs.flatMap(({ name, column = name, isVariable }) =>
      name === column ? [] : { name, value: { kind: 'name', name: column } as const, isVariable },
    );
    const renaming: Statement = { verb: 'compute', results, text: query.text, line: query.line };
    return {
      ...flow,
      forEachRow: { ...forEachRow, ...pick(query, ['isConsistent']) },
      statements: [...(results.length > 0 ? [renaming] : []), ...flow.statements],
    };
  }

  const key = tables.find(({ name }) => name === table)?.key ?? [];
  if (key.length === 0) fail(query, `Declare \`${table}\`, with its primary key, above this loop.`);
  const stop: Statement = { verb: 'return', status: 'ok', values: [], text: 'return', line: query.line };
  const claim: Statement = {
    ...query,
    ...(query.verb === 'update' && { orderBy: undefined, limit: query.skipsLocked ? 1 : undefined }),
    where: { kind: 'and', operands: [...key.map(matchColumn), ...listConjuncts(where)] },
    exit: [stop],
  };
  return { ...flow, forEachRow, statements: [claim, ...flow.statements] };
}
