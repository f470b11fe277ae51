/**
 * Gives the same SQL text to the judge and to PostgreSQL, and compares the reply, the error and the rows that are left.
 * It tests what a text means to one connection. `compare.ts` tests what two connections see of each other.
 */
import type { FlowDesign } from '@quorum/judge/notation';
import { type Specification, START_TIME } from '@quorum/judge/problem';
import { compileProgram, createSearchBudget, Machine, SearchLimitError } from '@quorum/judge/races';
import { cloneDeepWith, countBy, isEqualWith, mapValues, range, sortBy } from 'es-toolkit';
import pg from 'pg';
import { startPrivatePostgres, withPostgresClient } from '../database/postgres.ts';
import { readDesign } from './judge-accesses.ts';
import { createEmptyProblem } from './sequences.ts';
import { generateSqlText, PARAMETER_TYPES, type SqlText, TABLE } from './sql-texts.ts';

interface Outcome {
  readonly reply?: readonly unknown[];
  /** The SQLSTATE of an error that ended the flow. */
  readonly error?: string;
  readonly rows: readonly (readonly unknown[])[];
}

const PROBLEM: Specification = {
  ...createEmptyProblem([]),
  fields: mapValues(PARAMETER_TYPES, () => ({ distinct: 10 })),
  operations: { run: { description: '', fields: Object.keys(PARAMETER_TYPES), refusals: ['taken'] } },
};

const ERROR_CODES = Object.entries({
  '23514': /^CHECK/,
  '23502': /NOT NULL$/,
  '23505': /^(UNIQUE|PRIMARY)/,
  P0003: /several rows/,
});

/** The two clocks differ, so a time is compared as the hours from now. The judge's booleans are strings. */
function normalize(value: unknown): unknown {
  if (typeof value === 'boolean') return String(value);
  const isServerTime = typeof value === 'string' && /^\d{4}-\d\d-\d\dT/.test(value);
  if (isServerTime) return `${Math.round((Date.parse(value) - Date.now()) / 3_600_000) + 0} h`;
  return typeof value === 'number' && Math.abs(value - START_TIME) < 1e6
    ? `${Math.round((value - START_TIME) / 3600) + 0} h`
    : value;
}

const listRows = ({ schema }: SqlText, rows: readonly Readonly<Record<string, unknown>>[]) =>
  sortBy(
    rows,
    schema.key.map(({ name }) => name),
  ).map((row) => schema.columns.map(({ name }) => normalize(row[name] ?? null)));

const formatDesign = ({ schema, flow }: SqlText) => `${schema.text}\non run:\n${flow}`;

const readText = (text: SqlText) => readDesign(PROBLEM, formatDesign(text));

/** Returns the reason if the judge gives no verdict. */
function runInJudge(text: SqlText, design: FlowDesign): Outcome | string {
  const situation = { clients: [['A', 'run']] as const, fields: text.parameters };
  const machine = new Machine(compileProgram(PROBLEM, design), situation, createSearchBudget(), false);
  try {
    let state = machine.startScripts(machine.initialState, machine.environment.listScripts('clients'));
    for (;;) {
      const move = machine.listSteps(state, state.runs)[0]!;
      state = move.state;
      for (const event of move.events) {
        const violation = event.kind === 'statement' && event.violation;
        if (event.kind !== 'reply' && !violation) continue;
        const rows = listRows(text, Object.values(machine.layout.describe(state.world).rows));
        if (event.kind !== 'reply')
          return { error: ERROR_CODES.find(([, pattern]) => pattern.test(`${violation}`))?.[0], rows };
        const { status, values } = event.reply;
        return { reply: values.length > 0 ? values.map(normalize) : [status], rows };
      }
    }
  } catch (error) {
    if (error instanceof SearchLimitError) return error.message;
    throw error;
  }
}

/**
 * Wraps a flow in a PL/pgSQL block. No value, condition or clause changes. The block only does what a service and its
 * driver would: it binds the parameters, commits each write outside a transaction, ignores unread rows and sends the reply.
 */
function toBlock({ flow, parameters, variables }: SqlText): string {
  const declarations = [
    "ok text := 'ok'; taken text := 'taken'; in_transaction boolean := false;",
    ...Object.entries(parameters).map(
      ([name, value]) =>
        `p_${name} ${PARAMETER_TYPES[name as keyof typeof parameters]} := ${value === null ? 'NULL' : `'${value}'`};`,
    ),
    ...Object.entries(variables).map(([name, type]) => `${name} ${type};`),
  ];
  const body = flow
    .replace(/(?<!:):(?=[a-z])/gi, 'p_')
    .replace(/^ *declare .*/gim, '')
    .replace(/^ *select(?![^;]*\binto\b)/gim, 'PERFORM')
    .replace(/^ *(commit|rollback);/gim, '$& in_transaction := false;')
    .replace(/^ *begin;/gim, 'in_transaction := true;')
    .replace(/^ *(insert|update|delete)[^;]*;/gim, '$& IF NOT in_transaction THEN COMMIT; END IF;')
    .replace(/^ *return ([^;]*);/gim, "RAISE NOTICE '%', json_build_array($1); RETURN;");
  return `DO $$ DECLARE ${declarations.join(' ')} BEGIN\n${body}\nEND $$`;
}

class Server {
  readonly #client: pg.Client;
  #schema = '';
  #notice = '';

  constructor(client: pg.Client) {
    this.#client = client.on('notice', ({ message = '' }) => {
      this.#notice = message;
    });
  }

  async #attempt(sql: string): Promise<string | undefined> {
    try {
      return void (await this.#client.query(sql));
    } catch (error) {
      // The judge has one error for too many rows, whether they come from a subquery or go into variables.
      if (error instanceof pg.DatabaseError) return error.code?.replace('21000', 'P0003');
      throw error;
    }
  }

  async run(text: SqlText): Promise<Outcome> {
    if (text.schema.text !== this.#schema) {
      const error = await this.#attempt(
        `DROP TABLE IF EXISTS ${TABLE}; DROP TYPE IF EXISTS stage; ${text.schema.text}`,
      );
      if (error) return { error, rows: [] };
      this.#schema = text.schema.text;
    }
    const error = await this.#attempt(toBlock(text));
    const ending = error ? { error } : { reply: JSON.parse(this.#notice).map(normalize) };
    const { rows } = await this.#client.query(`DELETE FROM ${TABLE} RETURNING to_json(${TABLE}) AS row`);
    return {
      ...ending,
      rows: listRows(
        text,
        rows.map(({ row }) => row),
      ),
    };
  }
}

/** The judge keeps ten decimal places, and PostgreSQL at least sixteen digits. */
const isSame = (judge: Outcome | string, server: Outcome): boolean =>
  isEqualWith(judge, server, (a, b) =>
    typeof a === 'number' && typeof b === 'number' ? Math.abs(a - b) < 1e-6 : undefined,
  );

const edit = (text: SqlText, from: RegExp, to: (match: string) => string): SqlText => ({
  ...text,
  flow: text.flow.replace(from, to),
});

/** A wrong type, an operator or a function that the types lack or leave ambiguous, and a value that doesn't fit its type. */
const TYPE_ERRORS = ['42804', '42883', '42725', '42846', '22P02', '22003', '22001'];

/**
 * Names the difference that the reference admits to, if this is one. Where the text can be edited to take that
 * difference away, the two must then agree.
 */
async function explain(
  text: SqlText,
  judge: Outcome,
  real: Outcome,
  server: Server,
): Promise<string | undefined> {
  if (TYPE_ERRORS.includes(real.error ?? '')) return 'types are not checked';
  const asText = ({ rows, ...rest }: Outcome) => ({
    ...rest,
    rows: rows.map((row) =>
      row.map((value, index) => (text.schema.columns[index]?.type === 'text' ? String(value) : value)),
    ),
  });
  if (isSame(asText(judge), asText(real))) return 'types are not checked';
  const exact = edit(text, /\b(floor|ceil|round)\(/gi, (call) => `${call}0.0 + `);
  if (isSame(judge, await server.run(exact))) return 'there is no floating point';
  const typed = readText(
    edit(
      text,
      /(?<!:):(price|amount|extra|id)\b/gi,
      (name) => `${name}::${/price/i.test(name) ? 'numeric' : 'integer'}`,
    ),
  );
  const agrees =
    typeof typed === 'string' ? typed.includes('the cast of') : isSame(runInJudge(text, typed), real);
  return agrees ? 'a parameter has no type' : undefined;
}

/** Returns a function that replaces the parts of a design for which `replace` returns something. */
const replaceParts = (replace: (part: Record<string, unknown>) => unknown) => (design: FlowDesign) =>
  cloneDeepWith(design, (part) => (part && typeof part === 'object' && replace(part)) || undefined);

const ZERO = { kind: 'literal', value: 0 };

/** Deliberately wrong meanings, each of which the comparison must catch. */
const MISTAKES = {
  'a null counts as 0': replaceParts(
    (part) => part.kind === '+' && { ...part, left: { kind: 'coalesce', left: part.left, right: ZERO } },
  ),
  'integer division keeps its fraction': replaceParts(
    (part) => part.isInteger && { ...part, isInteger: false },
  ),
  'a column keeps every decimal place': replaceParts(
    (part) => 'scale' in part && { ...part, scale: undefined },
  ),
  '`INTO` keeps every row': replaceParts((part) => part.limit === 1 && { ...part, limit: undefined }),
  'a query replaces a parameter': replaceParts(
    (part) => part.name === `${TABLE}.amount` && { ...part, name: 'amount' },
  ),
};

export interface TextComparison {
  readonly serverVersion: string;
  /** The judge's reason for each text that it refuses. */
  readonly refusals: readonly string[];
  /** How many of the texts on which the two agree end with each error, or with a `reply`. */
  readonly endings: Readonly<Record<string, number>>;
  /** How many texts differ for each stated reason. */
  readonly explained: Readonly<Record<string, number>>;
  /** Each has a text and its two outcomes. */
  readonly unexplained: readonly string[];
  readonly missedMistakes: readonly string[];
}

async function compareOn(client: pg.Client, seeds: readonly number[]): Promise<TextComparison> {
  // A plan for particular values would compute `a / b` in advance, and could fail in a branch that is never taken.
  await client.query('SET plan_cache_mode = force_generic_plan');
  const server = new Server(client);
  const [refusals, explanations, unexplained]: [string[], string[], string[]] = [[], [], []];
  const endings: string[] = [];
  let missedMistakes = Object.entries(MISTAKES);
  for (const seed of seeds) {
    const text = generateSqlText(seed);
    const design = readText(text);
    const judge = typeof design === 'string' ? design : runInJudge(text, design);
    if (typeof judge === 'string' || typeof design === 'string') {
      refusals.push(String(judge));
      continue;
    }
    const real = await server.run(text);
    if (isSame(judge, real)) {
      endings.push(real.error ?? 'reply');
      missedMistakes = missedMistakes.filter(([, mistake]) =>
        isSame(runInJudge(text, mistake(design)), real),
      );
      continue;
    }
    const explanation = await explain(text, judge, real, server);
    const details = mapValues({ Parameters: text.parameters, Judge: judge, Server: real }, (one) =>
      JSON.stringify(one),
    );
    if (explanation) explanations.push(explanation);
    else
      unexplained.push(
        [`Text ${seed}:`, formatDesign(text), ...Object.entries(details).map((one) => one.join(': '))].join(
          '\n',
        ),
      );
  }
  return {
    serverVersion: (await client.query('SHOW server_version')).rows[0].server_version.split(' ')[0],
    refusals,
    endings: countBy(endings, (one) => one),
    explained: countBy(explanations, (one) => one),
    unexplained: unexplained.toSorted((a, b) => a.length - b.length),
    missedMistakes: missedMistakes.map(([name]) => name),
  };
}

/**
 * Runs the texts of consecutive seeds on a new server and in the judge.
 *
 * @throws Error if PostgreSQL is not installed or does not start.
 */
export async function compareTexts(count: number, firstSeed = 0): Promise<TextComparison> {
  const server = await startPrivatePostgres();
  try {
    return await withPostgresClient(server.url, (client) =>
      compareOn(client, range(firstSeed, firstSeed + count)),
    );
  } finally {
    await server.close();
  }
}
