/** Explains the SQL that the judge has no statement for, with the learner's own line rewritten where that is mechanical. */
import { findWord, isWord, joinTokens, splitAt, type Token } from '../tokens.ts';

interface Explanation {
  readonly reason: string;
  /** Statements that do the same in several steps. */
  readonly rewrite?: readonly string[];
}

type Tokens = readonly Token[];

const SEPARATE_STEPS = 'Each statement is a step of its own, so another request can run between them.';

function explainSubquery(tokens: Tokens): Explanation | undefined {
  const open = tokens.findIndex((token, index) => isWord(token, '(') && isWord(tokens[index + 1], 'select'));
  if (open === -1) return undefined;
  const close = findWord(tokens, [')'], open + 1);
  const inner = tokens.slice(open + 1, close);
  const from = findWord(inner, ['from']);
  const source = joinTokens(inner.slice(from));
  const replace = (start: number, text: string) =>
    `${joinTokens(tokens.slice(0, start))} ${text} ${joinTokens(tokens.slice(close + 1))}`.trim();
  const reason = `There are no subqueries. ${SEPARATE_STEPS}`;
  if (isWord(tokens[open - 1], 'exists')) {
    const isNegated = isWord(tokens[open - 2], 'not');
    const test = isNegated ? replace(open - 2, ':matches = 0') : replace(open - 1, ':matches > 0');
    return { reason, rewrite: [`SELECT count(*) AS matches ${source}`, test] };
  }
  const query = `${joinTokens(inner.slice(0, from))} AS result ${source}`;
  return {
    reason,
    rewrite: [query, replace(open, isWord(tokens[open - 1], 'in') ? '(:result)' : ':result')],
  };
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
  const start = isWord(tokens[1], 'query') ? 2 : 1;
  if (!isWord(tokens[0], 'return') || !isWord(tokens[start], 'select')) return undefined;
  const outputs = splitAt(tokens.slice(start + 1, findWord(tokens, ['from'])), ',');
  const names = outputs.map(
    (output) => `:${(isWord(output.at(-1), ')') ? output[0] : output.at(-1))?.value}`,
  );
  return {
    reason: 'A reply is made of names that the flow knows.',
    rewrite: [joinTokens(tokens.slice(start)), `RETURN ${names.join(', ')}`],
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

function explainJoin(tokens: Tokens): Explanation | undefined {
  if (!tokens.some((token) => isWord(token, 'join'))) return undefined;
  const isInner =
    isWord(tokens[0], 'select') &&
    !tokens.some((token) => isWord(token, 'left', 'right', 'full', 'cross', 'or'));
  return {
    reason: `There are no joins. Select from one table, then use the result in the next \`select\`. ${SEPARATE_STEPS}`,
    rewrite: isInner ? rewriteJoin(tokens) : undefined,
  };
}

function explainInsert(tokens: Tokens): Explanation | undefined {
  if (!isWord(tokens[0], 'insert')) return undefined;
  const end = findWord(tokens, ['on', 'returning', 'else']);
  const start = findWord(tokens.slice(0, end), ['values', 'select']);
  const toInsert = (row: string) =>
    `${joinTokens(tokens.slice(0, start))} VALUES ${row} ${joinTokens(tokens.slice(end))}`.trim();
  if (isWord(tokens[start], 'values')) {
    const rows = splitAt(tokens.slice(start + 1, end), ',');
    if (rows.length === 1) return undefined;
    return {
      reason: 'An insert writes one row. Inside a transaction, several inserts commit together.',
      rewrite: rows.map((row) => toInsert(joinTokens(row))),
    };
  }
  if (!isWord(tokens[start], 'select')) return undefined;
  const from = findWord(tokens, ['from'], start);
  const items = splitAt(tokens.slice(start + 1, from), ',');
  const columns = items.filter(
    (item) => item.at(-1)?.kind === 'word' && (item.length === 1 || isWord(item[1], '.')),
  );
  const row = items.map((item) => (columns.includes(item) ? `:${item.at(-1)?.value}` : joinTokens(item)));
  return {
    reason: `An insert cannot run a query. Select the values first, or use \`for each row\` in a background flow. ${SEPARATE_STEPS}`,
    rewrite: [
      `SELECT ${columns.map(joinTokens).join(', ') || 1} ${joinTokens(tokens.slice(from, end))} else return`,
      toInsert(`(${row.join(', ')})`),
    ],
  };
}

const FORMULA_REASON =
  'A query cannot compute with its columns. Read them first, and then write `SELECT :a + :b AS total`, or use `IF`.';

/** The reason for each word at which the parser can stop. */
const REASONS = new Map(
  Object.entries({
    'group having':
      'There is no `GROUP BY`. Aggregate one group with `WHERE`, or keep a row of totals for each group.',
    'union intersect except':
      'Queries cannot be combined. Run each, and return both results, as in `return :a, :b`.',
    offset:
      'There is no `OFFSET`. Continue from the last value of the previous page, as in `WHERE id < :cursor`.',
    'like ilike':
      'Values are opaque, so there is no `LIKE`. Store what you search by in a column of its own.',
    'case when': FORMULA_REASON,
    distinct: 'There is no `SELECT DISTINCT`. Give the table a key that keeps each value once.',
    over: 'There are no window functions. For a rank, count the rows that come before.',
    raise: 'To refuse a request, `return` one of its refusals.',
    'savepoint exception': 'To handle a failed write, end it with `else` and the steps to take.',
    'merge replace': 'Write an upsert as `INSERT … ON CONFLICT (key) DO UPDATE SET …`.',
    '||': 'Values are opaque, so they cannot be joined. Keep each part in a column of its own, or in a key of several parts.',
    avg: 'There is no `AVG`. Select `sum(column)` and `count(*)`, and divide them afterward.',
    '::': 'Values have no types, so leave out the cast. To round a number down, use `floor`.',
    '%': 'There is no `%`. To spread a hot row or partition, end its table with `split 16 ways`.',
    'retry continue skip pass': 'Write `return` to end this run, or `return retry` to have it run again.',
    cache: 'Declare a cache with a line such as `cache c of TABLE in STORE, ttl 1 min`, and select from `c`.',
    batch: 'A batch is a period, and goes in the trigger, as in `on message in QUEUE, batch 1 s:`.',
    'get diagnostics': 'To learn whether the last statement matched a row, write `IF FOUND THEN`.',
    '? $': 'Write a parameter by its name, as in `:order_id`.',
  }).flatMap(([words, reason]) => words.split(' ').map((word) => [word, reason] as const)),
);

/**
 * Explains a statement that doesn't parse, if SQL that the judge lacks is the reason.
 *
 * @param position The index of the token that the parser didn't expect, if that is known.
 * @param canParse Whether a line is a statement. A rewrite is shown only if all its lines are.
 */
export function explainUnsupportedSql(
  tokens: Tokens,
  position: number | undefined,
  canParse: (line: string) => boolean,
): string | undefined {
  const { reason, rewrite } =
    explainCommonTable(tokens) ??
    explainAssignedStatement(tokens) ??
    explainReturnedQuery(tokens) ??
    explainSubquery(tokens) ??
    explainInsert(tokens) ??
    explainJoin(tokens) ??
    {};
  if (rewrite?.every(canParse))
    return `${reason} Write ${rewrite.map((line) => `\`${line}\``).join(' and then ')}.`;
  if (reason || position === undefined) return reason;
  if (isWord(tokens[0], 'try', 'catch', 'except'))
    return 'There are no exceptions. A statement handles its own failure, as in `call NAME else return`.';
  if (isWord(tokens[0], 'limit', 'rate', 'throttle'))
    return 'A rate goes in the trigger, as in `on message in QUEUE, at most 3000/s:`.';
  if (
    isWord(tokens[0], 'select') &&
    isWord(tokens[position], '+', '-', '*', '/') &&
    position < findWord(tokens, ['from'])
  )
    return FORMULA_REASON;
  // A keyword that the grammar lacks can pass for a column, so that the token after it is the unexpected one.
  return [tokens[position], tokens[position - 1]]
    .map((token) => token && isWord(token, token.value) && REASONS.get(token.value))
    .find((one) => typeof one === 'string');
}

/** Rewrites `WITH name AS (query) statement`, if the statement uses it only as `(SELECT column FROM name)`. */
function explainCommonTable(tokens: Tokens): Explanation | undefined {
  if (!isWord(tokens[0], 'with')) return undefined;
  const reason = `There is no \`WITH\`. Run its query first, and use the columns as names. ${SEPARATE_STEPS}`;
  const close = findWord(tokens, [')'], 4);
  const main = tokens.slice(close + 1);
  const open = main.findIndex(
    (token, index) =>
      isWord(token, '(') &&
      isWord(main[index + 1], 'select') &&
      main[index + 4]?.value === tokens[1]?.value &&
      isWord(main[index + 5], ')'),
  );
  if (open === -1) return { reason };
  const name = `:${main[open + 2]?.value}`;
  const use = `${joinTokens(main.slice(0, open))} ${isWord(main[open - 1], 'in') ? `(${name})` : name} ${joinTokens(main.slice(open + 6))}`;
  return { reason, rewrite: [joinTokens(tokens.slice(4, close)), use.trim()] };
}
