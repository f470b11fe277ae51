/** Explains the SQL that the judge has no statement for, with the learner's own line rewritten where that is mechanical. */

import type { NotationSyntaxError } from '../token-reader.ts';
import { findWord, isWord, joinTokens, splitAt, type Token } from '../tokens.ts';

interface Explanation {
  readonly reason: string;
  /** Statements that do the same in several steps. */
  readonly rewrite?: readonly string[];
}

type Tokens = readonly Token[];

const SEPARATE_STEPS = 'Each statement is a step of its own, so another request can run between them.';

function rewriteSubquery(tokens: Tokens): string[] | undefined {
  const open = tokens.findIndex((token, index) => isWord(token, '(') && isWord(tokens[index + 1], 'select'));
  if (open === -1 || isWord(tokens[0], 'with')) return undefined;
  const close = findWord(tokens, [')'], open + 1);
  const inner = tokens.slice(open + 1, close);
  const from = findWord(inner, ['from']);
  const source = joinTokens(inner.slice(from));
  const replace = (start: number, text: string) =>
    `${joinTokens(tokens.slice(0, start))} ${text} ${joinTokens(tokens.slice(close + 1))}`.trim();
  if (isWord(tokens[open - 1], 'exists')) {
    const isNegated = isWord(tokens[open - 2], 'not');
    const test = isNegated ? replace(open - 2, ':matches = 0') : replace(open - 1, ':matches > 0');
    return [`SELECT count(*) AS matches ${source}`, test];
  }
  const query = `${joinTokens(inner.slice(0, from))} AS result ${source}`;
  return [query, replace(open, isWord(tokens[open - 1], 'in') ? '(:result)' : ':result')];
}

function explainAssignedStatement(tokens: Tokens): Explanation | undefined {
  const sign = findWord(tokens, ['=']);
  if (sign > 2 || !isWord(tokens[sign + 1], 'select', 'insert', 'update', 'delete', 'call')) return undefined;
  return {
    reason:
      'A statement cannot be assigned. The columns that it selects or returns become names, and `else` or `IF FOUND` tells how it went.',
    rewrite: [joinTokens(tokens.slice(sign + 1))],
  };
}

function explainReturnedQuery(tokens: Tokens): Explanation | undefined {
  if (!isWord(tokens[0], 'return') || !isWord(tokens[1], 'select')) return undefined;
  const outputs = splitAt(tokens.slice(2, findWord(tokens, ['from'])), ',');
  const names = outputs.map(
    (output) => `:${(isWord(output.at(-1), ')') ? output[0] : output.at(-1))?.value}`,
  );
  return {
    reason: 'A reply is made of names that the flow knows.',
    rewrite: [joinTokens(tokens.slice(1)), `RETURN ${names.join(', ')}`],
  };
}

const listQualifiers = (tokens: Tokens) =>
  tokens.flatMap(({ value }, index) => (isWord(tokens[index + 1], '.') ? value : []));

/** Rewrites an inner join of two tables on one equality, if each column says which table it belongs to. */
function rewriteJoin(tokens: Tokens): string[] | undefined {
  const [from, join, on] = ['from', 'join', 'on'].map((word) => findWord(tokens, [word])) as [
    number,
    number,
    number,
  ];
  const tail = findWord(tokens, ['order', 'limit', 'for', 'else'], on);
  const where = Math.min(tail, findWord(tokens, ['where'], on));
  const sources = [
    tokens.slice(from + 1, isWord(tokens[join - 1], 'inner') ? join - 1 : join),
    tokens.slice(join + 1, on),
  ];
  const outputs = splitAt(tokens.slice(1, from), ',');
  const filters = where < tail ? splitAt(tokens.slice(where + 1, tail), 'and') : [];
  const links = splitAt(tokens.slice(on + 1, where), '=');
  const sides = sources.map((source) => {
    const isOwn = (part: Tokens) => [...new Set(listQualifiers(part))].join() === source.at(-1)?.value;
    return {
      source,
      outputs: outputs.filter(isOwn),
      filters: filters.filter(isOwn),
      links: links.filter(isOwn),
    };
  });
  // The table that supplies the result is read last.
  const [first, second] = sides[0]?.outputs.length ? sides.toReversed() : sides;
  const [firstLink, secondLink] = [first?.links[0], second?.links[0]];
  if (!first || !second || !firstLink || !secondLink || links.length !== 2) return undefined;
  if (second.outputs.length < outputs.length || first.filters.length + second.filters.length < filters.length)
    return undefined;
  const firstFilter = first.filters.length > 0 ? ` WHERE ${first.filters.map(joinTokens).join(' AND ')}` : '';
  const secondFilter = [`${joinTokens(secondLink)} IN (:joined)`, ...second.filters.map(joinTokens)].join(
    ' AND ',
  );
  return [
    `SELECT ${joinTokens(firstLink)} AS joined FROM ${joinTokens(first.source)}${firstFilter}`,
    `${joinTokens(tokens.slice(0, from + 1))} ${joinTokens(second.source)} WHERE ${secondFilter} ${joinTokens(tokens.slice(tail))}`.trim(),
  ];
}

function explainJoin(tokens: Tokens, position = 0): Explanation | undefined {
  const hasKeyword = tokens.some((token) => isWord(token, 'join'));
  const hasTwoTables =
    isWord(tokens[position], ',') && [2, 3, 4].some((back) => isWord(tokens[position - back], 'from'));
  if (!hasKeyword && !hasTwoTables) return undefined;
  const isInner =
    hasKeyword &&
    isWord(tokens[0], 'select') &&
    !tokens.some((token) => isWord(token, 'left', 'right', 'full', 'cross', 'or'));
  return {
    reason: `There are no joins. Select from one table, then use the result in the next \`select\`. ${SEPARATE_STEPS}`,
    rewrite: isInner ? rewriteJoin(tokens) : undefined,
  };
}

/**
 * What to write instead of each construct that the judge lacks. A comma separates the constructs that share their advice,
 * and a message names the one that was written.
 */
const ADVICE: Readonly<Record<string, string>> = {
  'group by, having':
    'Aggregate one group with `WHERE` and test the result with `IF`, or keep a row of totals for each group.',
  'union, intersect, except': 'Run each query, and return both results, as in `return :a, :b`.',
  offset: 'Continue from the last value of the previous page, as in `WHERE id < :cursor`.',
  'like, ilike, similar to, ~, @@':
    'Store what you search by in a column of its own, and compare it with `=`.',
  'select distinct, returning distinct':
    'Give the table a key that keeps each value once, or write `count(distinct column)`.',
  'over, window, within group':
    'The judge has no window functions. For a rank, count the rows that come before.',
  filter: 'Put its condition in the `WHERE`, with one query for each aggregate.',
  avg: 'Select `sum(column)` and `count(*)`, and divide them afterward.',
  'nulls first, nulls last': 'Leave it out, and add `IS NOT NULL` to the `WHERE` if the column can be null.',
  'with ties, limit all, tablesample': 'Write `LIMIT` with a number, or leave it out.',
  'collate, at time zone': 'Leave it out. Every value has one order, and every time is in UTC.',
  'with recursive, lateral':
    'Run one query for each step, or store the result in a table that a flow keeps up to date.',
  'into strict': 'Write `INTO`, and then test `IF NOT FOUND THEN`.',
  'merge, replace, upsert': 'Write an upsert as `INSERT … ON CONFLICT (key) DO UPDATE SET …`.',
  'default values, overriding': 'List the columns and their values, as in `INSERT INTO t (a) VALUES (:a)`.',
  'truncate, copy': 'Write `DELETE` or `INSERT`.',
  'raise, assert':
    'To refuse a request, write `ROLLBACK` if a transaction is open, and `RETURN` one of the refusals that the problem lists.',
  'savepoint, release, rollback to':
    'To handle a failed write, use `ON CONFLICT DO NOTHING` and test `FOUND`, or end the write with `else`.',
  'try, catch': 'A statement handles its own failure, as in `call NAME else return`.',
  'lock table, lock':
    'Lock a row that every such transaction shares, with `SELECT … FOR UPDATE`, or write `lease :name`.',
  deferrable: 'Leave it out. The service runs an aborted transaction again.',
  'and chain, prepare transaction':
    'End the transaction with a plain `COMMIT`, and start the next with `BEGIN`.',
  'set local, set session, set constraints, reset':
    'The judge has no settings, so leave it out. An isolation level goes in `BEGIN ISOLATION LEVEL …`.',
  'cursor, open, fetch, close, current of':
    'Go through the rows of a query with `FOR r IN query LOOP … END LOOP`.',
  'execute, prepare, do': 'Write the statement itself, with `:names` for its parameters.',
  'notify, listen': 'Write `send to QUEUE`, and `on message in QUEUE:`.',
  'return next': 'Select the columns, and write `RETURN :column`, which replies with every row.',
  'get stacked diagnostics, handler': 'End the write with `else on (columns)` to learn which key was taken.',
  'exit, retry, continue, skip, pass':
    'Write `return` to end this run, or `return retry` to have it run again.',
  'create, alter, drop':
    'A flow cannot change the schema. Declare its tables outside the flows, without indentation.',
  'array, [, all, some':
    'Keep each element in a row of its own, and write `IN (:names)` to test for several values.',
  '->, @, #, &, ^': 'Values are opaque, so keep each part that you test or change in a column of its own.',
  '||': 'Values are opaque, so they cannot be joined. Keep each part in a column of its own, or in a key of several parts.',
  overlaps: 'Compare the ends of the two periods, as in `starts < :ends AND :starts < ends`.',
  '?, $': 'Write a parameter by its name, as in `:order_id`.',
};

/** These begin a line that isn't a statement, because the notation has another place for them. */
const MISPLACED: Readonly<Record<string, string>> = {
  cache: 'Declare a cache with a line such as `cache c of TABLE in STORE, ttl 1 min`, and select from `c`.',
  batch: 'A batch is a period, and goes in the trigger, as in `on message in QUEUE, batch 1 s:`.',
  'limit, rate, throttle': 'A rate goes in the trigger, as in `on message in QUEUE, at most 3000/s:`.',
  'set transaction':
    '`SET TRANSACTION` must come right after `BEGIN`. You can also write `transaction serializable:`.',
  set: '`SET` can change only a variable that has been declared, and the judge has no settings. Write `name := value`, or leave it out.',
};

/** Returns the first phrase of a table that the tokens have at one of these positions, with its entry. */
function findPhrase(table: Readonly<Record<string, string>>, tokens: Tokens, starts: readonly number[]) {
  const entries = Object.entries(table).flatMap(([phrases, text]) =>
    phrases.split(', ').map((phrase) => ({ phrase, text })),
  );
  return starts
    .flatMap((start) =>
      entries.filter(({ phrase }) =>
        phrase.split(' ').every((word, offset) => isWord(tokens[start + offset], word)),
      ),
    )
    .at(0);
}

/**
 * Explains a statement that doesn't parse, if SQL that the judge lacks is the reason.
 *
 * @param canParse Whether a line is a statement. A rewrite is shown only if all its lines are.
 */
export function explainUnsupportedSql(
  tokens: Tokens,
  { kind, message, line, column, unexpected }: NotationSyntaxError,
  canParse: (line: string) => boolean,
): string | undefined {
  const { reason, rewrite } =
    explainAssignedStatement(tokens) ??
    explainReturnedQuery(tokens) ??
    explainJoin(tokens, unexpected?.position) ??
    (kind === 'subquery' ? { reason: message, rewrite: rewriteSubquery(tokens) } : {});
  if (rewrite?.every(canParse))
    return `${reason} Write ${rewrite.map((line) => `\`${line}\``).join(' and then ')}.`;
  if (reason) return reason;
  const position =
    unexpected?.position ?? tokens.findIndex((token) => token.line === line && token.column === column);
  // A keyword that the grammar lacks can pass for a column or a function, so that parsing stops just after it.
  const starts = unexpected
    ? [position - 1, position, position + Number(isWord(tokens[position], 'not', ','))]
    : isWord(tokens[position], '(')
      ? [findWord(tokens, [')'], position + 1) + 1, position - 1]
      : [];
  const construct = findPhrase(ADVICE, tokens, starts);
  if (construct) return `There is no \`${construct.phrase.toUpperCase()}\`. ${construct.text}`;
  return unexpected?.position === 0 ? findPhrase(MISPLACED, tokens, [0])?.text : undefined;
}
