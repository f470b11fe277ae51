/**
 * Reads the spellings of a loop over a query. A loop that only hands out background work becomes its flow's `for each row`
 * option, whose runs are independent. Any other goes through its rows in order.
 */
import {
  type Condition,
  type Flow,
  flattenStatements,
  isTableStatement,
  listConjuncts,
  type Statement,
  type Table,
} from '../syntax.ts';
import { findWord, isWord, joinTokens, type Line, markAsSql, type Token } from '../tokens.ts';
import { createHiddenTokens, fail, listStatementLines, startsWith, withTokens } from './lines.ts';

export interface Loop {
  readonly query: Line;
  readonly body: readonly Line[];
  /** The columns that the body reads as `record.column`. */
  readonly fields: ReadonlySet<string>;
  /** How many lines of its block it takes up. */
  readonly lineCount: 1 | 2;
}

export const mentions = ({ tokens, block }: Line, word: string): boolean =>
  tokens.some((token) => isWord(token, word)) || block.some((line) => mentions(line, word));

/** Makes each `CONTINUE` the end of this row's run, except in an inner loop. */
const respellContinue = (lines: readonly Line[]): Line[] =>
  lines.map((line) => {
    const tokens = line.tokens.map((token, index) =>
      isWord(token, 'continue') && (index === 0 || isWord(line.tokens[index - 1], 'then', 'else', ';', ':'))
        ? { ...token, value: 'return' }
        : token,
    );
    return startsWith(line, 'for') ? line : withTokens(line, tokens, respellContinue(line.block));
  });

/** Makes each `record.column` a name. */
function respellBody(lines: readonly Line[], record: string | undefined, fields: Set<string>): Line[] {
  return lines.map((line) => {
    const isField = (index: number) =>
      line.tokens[index]?.value === record && isWord(line.tokens[index + 1], '.');
    const tokens = line.tokens.flatMap((token, index): Token | Token[] => {
      if (isField(index - 1) || isField(index - 2)) return [];
      const column = line.tokens[index + 2];
      if (!isField(index) || !column) return token;
      fields.add(column.value);
      return { ...column, kind: 'name', source: `${token.source}.${column.source}` };
    });
    return withTokens(line, tokens, respellBody(line.block, record, fields));
  });
}

/** Reads `FOR r IN query LOOP … END LOOP`, `for each row in (query):`, or a query that is followed by `for each row:`. */
export function findLoop(first: Line, second: Line | undefined): Loop | undefined {
  const fields = new Set<string>();
  const { tokens } = first;
  const isBare = (line: Line) =>
    startsWith(line, 'for') &&
    isWord(line.tokens[1], 'each') &&
    !line.tokens.some((token, index) => isWord(token, 'where') || (isWord(token, '(') && index > 2));
  if (second && isBare(second)) {
    markAsSql(second.tokens[0]);
    const colon = findWord(second.tokens, [':']);
    const inline = second.tokens.slice(colon + 1);
    return {
      query: first,
      body: inline.length > 0 ? [withTokens(second, inline)] : second.block,
      fields,
      lineCount: 2,
    };
  }
  const keyword = findWord(tokens, ['in']);
  const isSql = keyword < tokens.length && isWord(tokens.at(-1), 'loop') && startsWith(second, 'end');
  const isNotation =
    joinTokens(tokens.slice(1, 4)).toLowerCase() === 'each row in' &&
    isWord(tokens[4], '(') &&
    isWord(tokens.at(-1), ':');
  if (!startsWith(first, 'for') || !(isSql || isNotation)) return undefined;
  markAsSql(tokens[0]);
  const start = keyword + 1;
  // In `FOR a, b IN query`, each column has a variable, and there is no record.
  const into =
    isSql && keyword > 2 ? [...createHiddenTokens('into', first), ...tokens.slice(1, keyword)] : [];
  const margin =
    isWord(tokens[start], '(') && findWord(tokens, [')'], start + 1) === tokens.length - 2 ? 1 : 0;
  const [query = first] = listStatementLines([
    withTokens(first, [...tokens.slice(start + margin, -1 - margin), ...into], []),
  ]);
  if (!isSql) return { query, body: first.block, fields, lineCount: 1 };
  const body = respellBody(first.block, tokens[1]?.value, fields);
  return { query, body, fields, lineCount: 2 };
}

export const usesName = ({ tokens, block }: Line, name: string): boolean =>
  tokens.some(({ kind, value }) => kind === 'name' && value === name) ||
  block.some((line) => usesName(line, name));

/** A loop, or the statements between loops. */
interface Part {
  readonly line: number;
  readonly lines: readonly Line[];
  readonly loop?: Loop;
}

const canLeave = ({ tokens }: Line) =>
  tokens.some((token) => isWord(token, 'if', 'return', 'begin', 'start'));

/**
 * Splits a timer at its loops, so that each part can be a timer of its own. That loses only their order within a tick.
 * The flow of a message or a change can be one loop that reaches all its rows. Any other block is one part.
 */
export function splitAtLoops({ trigger, forEachRow, line }: Flow, block: readonly Line[]): Part[] {
  if (trigger.kind === 'operation' || forEachRow) return [{ line, lines: block }];
  const lines = listStatementLines(block);
  const parts: Part[] = [];
  for (let index = 0, start = 0; index <= lines.length; index++) {
    const current = lines[index];
    const loop = current && findLoop(current, lines[index + 1]);
    if (current && !loop) continue;
    const between = lines.slice(start, index);
    if (loop && between.some(canLeave)) return [{ line, lines: block }];
    if (between[0]) parts.push({ line: between[0].number, lines: between });
    if (loop) parts.push({ line: loop.query.number, lines: respellContinue(loop.body), loop });
    index += (loop?.lineCount ?? 1) - 1;
    start = index + 1;
  }
  const only = parts.length === 1 ? parts[0]?.loop : undefined;
  const isFanOut =
    only && !mentions(only.query, 'limit') && !only.body.some((one) => mentions(one, 'return'));
  const canSplit = trigger.kind === 'timer' ? parts.some(({ loop }) => loop) : isFanOut;
  return canSplit
    ? parts.map((part, index) => (index === 0 ? { ...part, line } : part))
    : [{ line, lines: block }];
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
export function applyLoop(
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
    fail(
      loop.query,
      'A loop goes through the rows of a `SELECT`, an `UPDATE` or a `DELETE`, without aggregates.',
    );
  const limit = query.verb === 'delete' ? undefined : query.limit;
  const overwritten = flattenStatements(flow.statements)
    .filter(isTableStatement)
    .flatMap(({ outputs }) => outputs)
    .find(({ name }) => loop.fields.has(name) || (name === '*' && loop.fields.size > 0));
  if (overwritten)
    fail(
      loop.query,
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
      forEachRow,
      statements: [...(results.length > 0 ? [renaming] : []), ...flow.statements],
    };
  }

  const key = tables.find(({ name }) => name === table)?.key ?? [];
  if (key.length === 0) fail(loop.query, `Declare \`${table}\`, with its primary key, above this loop.`);
  const stop: Statement = { verb: 'return', status: 'ok', values: [], text: 'return', line: query.line };
  const claim: Statement = {
    ...query,
    ...(query.verb === 'update' && { orderBy: undefined, limit: query.skipsLocked ? 1 : undefined }),
    where: { kind: 'and', operands: [...key.map(matchColumn), ...listConjuncts(where)] },
    exit: [stop],
  };
  return { ...flow, forEachRow, statements: [claim, ...flow.statements] };
}
