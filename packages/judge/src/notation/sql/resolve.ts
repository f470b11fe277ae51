/** Fills in what SQL leaves to the schema: a table's store and first rows, an insert's columns and defaults, and `*`. */
import { joinWithOr } from '@quorum/util';
import { cloneDeepWith, isEqual, omit, uniq, xor } from 'es-toolkit';
import type { Brief } from '../../problem/brief.ts';
import { implies, listUniqueColumns } from '../access.ts';
import { endsFlow, listBranches } from '../branches.ts';
import { formatConflictTarget } from '../format.ts';
import { findKnownNames, findStore, findTable, listColumns, listStatements } from '../names.ts';
import {
  flattenStatements,
  hasSqlMeaning,
  isTableStatement,
  listAssignments,
  listExpressions,
  listResults,
  listTerms,
  mapStatements,
} from '../queries.ts';
import {
  type Assignment,
  type Expression,
  FAILED_STATUS,
  type Flow,
  type FlowDesign,
  type NotationError,
  type Output,
  RETRY_STATUS,
  STORE_TYPES,
  type Statement,
  type StatementOf,
  type Table,
  type UniqueKey,
} from '../syntax.ts';
import { collectError, NotationSyntaxError } from '../token-reader.ts';
import { DEFAULT_VALUE, UNNAMED_COLUMN } from './clauses.ts';
import { applySqlMeaning, isNumberType } from './meaning.ts';
import { addCast, CURRENT_TIMESTAMP, EXCLUDED_PREFIX } from './values.ts';

function fail({ line }: { line: number }, message: string): never {
  throw new NotationSyntaxError(message, line);
}

/** A table goes to the only store. `CREATE TABLE` otherwise means PostgreSQL, unless the design has several or only others. */
function chooseStore({ components, tables }: FlowDesign, table: Table): string {
  const findType = (name: string) => components.find((one) => one.name === name)?.type ?? name;
  const stores = uniq([...components.map(({ name }) => name), ...tables.map(({ store }) => store)]).filter(
    (name) => STORE_TYPES.some((type) => type === findType(name)),
  );
  const relational = [...stores, ...(stores.length === 0 ? ['postgres'] : [])].filter(
    (name) => table.columns && findType(name) === 'postgres',
  );
  const [store, other] = stores.length === 1 ? stores : relational;
  if (store && !other) return store;
  const [first = 'postgres'] = stores;
  const example = table.columns
    ? `CREATE TABLE ${table.name} (…) IN ${first}`
    : `table ${table.name} in ${first}, …`;
  const options = stores.length > 0 ? `: ${joinWithOr(stores.map((name) => `\`${name}\``))}` : '';
  return fail(table, `Say which store holds \`${table.name}\`${options}. Write \`${example}\`.`);
}

/** Names the values of a new row, and adds the defaults of the columns that it leaves out. */
function completeRow(table: Table, given: readonly Assignment[], place: { line: number }): Assignment[] {
  const { columns = [] } = table;
  const values = given
    .map(({ column, value }, index) => ({
      column:
        column === UNNAMED_COLUMN
          ? (columns[index]?.name ??
            fail(
              place,
              `\`${table.name}\` doesn't declare this many columns. List them, as in \`INSERT INTO ${table.name} (a, b) VALUES (…)\`.`,
            ))
          : column,
      value,
    }))
    .filter(({ value }) => !isEqual(value, DEFAULT_VALUE));
  const defaults = columns.flatMap(({ name, defaultValue }) =>
    defaultValue && !values.some(({ column }) => column === name)
      ? { column: name, value: defaultValue }
      : [],
  );
  return [...values, ...defaults];
}

const replaceColumns = <Node>(node: Node, replace: (name: string) => Expression | undefined): Node =>
  cloneDeepWith(node, (part) => {
    const replacement = part?.kind === 'column' && !part.quoted ? replace(part.name) : undefined;
    if (!replacement) return undefined;
    const casts: string[] = part.casts ?? [];
    return { ...casts.reduce(addCast, replacement), ...(part.isCondition && { isCondition: true }) };
  });

function resolveConflictTarget(
  table: Table,
  insert: StatementOf<'insert'>,
): StatementOf<'insert'>['conflictTarget'] {
  const target = insert.conflictTarget;
  if (!target) return undefined;
  const keys: UniqueKey[] = [{ columns: table.key }, ...table.uniqueKeys];
  const options = joinWithOr(keys.map((key) => `\`ON CONFLICT ${formatConflictTarget(key)}\``));
  if (target === 'any key')
    return keys.length === 1
      ? undefined
      : fail(
          insert,
          `\`${table.name}\` has several keys, so say which one is meant: ${options}, followed by \`DO UPDATE SET\`.`,
        );
  const named =
    'columns' in target
      ? target.columns
      : new Map(Object.entries({ [`${table.name}_pkey`]: table.key, ...table.keyNames })).get(
          target.constraint,
        );
  // As in PostgreSQL, a partial index is meant only if the target repeats its condition.
  const where = 'columns' in target ? target.where : undefined;
  return (
    keys.find((key) => named && xor(key.columns, named).length === 0 && implies(where, key.where)) ??
    fail(insert, `\`${table.name}\` has no such key or unique constraint. You can write ${options}.`)
  );
}

function resolveStatement(design: FlowDesign, statement: Statement): Statement {
  const table = isTableStatement(statement) && findTable(design, statement.table);
  if (table && 'pickedBy' in statement && statement.pickedBy)
    if (
      ![table.key, ...listUniqueColumns(table)].some((key) =>
        key.every((column) => statement.pickedBy?.includes(column)),
      )
    )
      fail(
        statement,
        `\`${statement.pickedBy.join(', ')}\` doesn't identify a row of \`${table.name}\`. Leave out the subquery, and write \`UPDATE … WHERE … LIMIT 1 SKIP LOCKED\`.`,
      );
  if (!table || statement.verb !== 'insert') return statement;
  const values = completeRow(table, statement.values, statement);
  const { columns } = table;
  function findProposed(name: string): Expression | undefined {
    if (!name.startsWith(EXCLUDED_PREFIX)) return undefined;
    const column = name.slice(EXCLUDED_PREFIX.length);
    const value = values.find((one) => one.column === column)?.value ?? { kind: 'literal', value: null };
    const type = columns?.find((one) => one.name === column)?.type ?? '';
    return isNumberType(type) ? addCast(value, type) : value;
  }
  const { onConflict, where } = statement;
  const isPostgres = (findStore(design, table.name)?.type ?? table.store) === 'postgres';
  const lacksTarget = typeof onConflict === 'object' && onConflict.set && !statement.conflictTarget;
  if (lacksTarget && statement.isStandard && columns && isPostgres)
    fail(statement, `\`DO UPDATE\` needs a key, as in \`ON CONFLICT (${table.key.join(', ')}) DO UPDATE\`.`);
  const conflictTarget = resolveConflictTarget(table, statement);
  return {
    ...statement,
    values,
    ttlSeconds: statement.ttlSeconds ?? table.ttlSeconds,
    ...(typeof onConflict === 'object' && replaceColumns({ onConflict, where }, findProposed)),
    ...(statement.conflictTarget && { conflictTarget }),
  };
}

/** Refuses a variable that can be taken for a parameter or a column, since the judge has one name for both. */
function assertDistinctVariables(
  design: FlowDesign,
  flow: Flow,
  isParameter: (name: string) => boolean,
): void {
  const variables = new Set<string>();
  for (const statement of flattenStatements(flow.statements)) {
    const columns = isTableStatement(statement) ? listColumns(design, statement.table) : [];
    // A new row's values cannot use columns.
    const values = listTerms(statement.verb === 'insert' ? statement.values.map(({ value }) => value) : []);
    for (const term of listTerms(listExpressions(statement))) {
      if (!('name' in term && variables.has(term.name))) continue;
      const { kind, name } = term;
      if (
        kind === 'name'
          ? isParameter(name)
          : columns.includes(name) && !term.isQualified && !values.includes(term)
      )
        fail(
          statement,
          `\`${name}\` is both a variable and ${kind === 'name' ? 'a field of the request' : 'a column'}. Give the variable another name, such as \`v_${name}\`.`,
        );
    }
    for (const { name, spelling } of listResults(statement)) if (spelling === 'bare') variables.add(name);
  }
}

function listReplies(brief: Brief, { trigger, workflow }: Flow): string[] {
  const refusals = (trigger.kind === 'operation' && brief.operations[trigger.operation]?.refusals) || [];
  return ['ok', RETRY_STATUS, ...(workflow ? [FAILED_STATUS] : refusals)];
}

/** Lets a reply be quoted. Only `ok` can have values, so those that follow another reply are dropped. */
function resolveQuotedReplies(brief: Brief, design: FlowDesign): FlowDesign {
  const flows = design.flows.flatMap(
    (flow) =>
      mapStatements({ ...design, flows: [flow] }, (statement): Statement => {
        if (statement.verb !== 'return') return statement;
        const [first, ...others] = statement.values;
        const word = first?.kind === 'literal' && String(first.value).toLowerCase();
        const status = listReplies(brief, flow).find((one) => one === word);
        return status ? { ...statement, status, values: status === 'ok' ? others : [] } : statement;
      }).flows,
  );
  return { ...design, flows };
}

/**
 * Lets a name go without its colon where no column can be meant. Beside a table's columns, only a
 * variable of `INTO` can, because a column that is missing must not pass for a field of the request.
 */
function resolveBareWords(brief: Brief, design: FlowDesign): FlowDesign {
  const { beforeStatement } = findKnownNames(brief, design);
  const flows = design.flows.flatMap((flow) => {
    const outputs = flattenStatements(flow.statements).flatMap(listResults);
    const replies = listReplies(brief, flow);
    return mapStatements({ ...design, flows: [flow] }, (statement): Statement => {
      const toName = (word: string) => {
        const known = [...(beforeStatement.get(statement) ?? [])];
        // A column that was selected beside a parameter of the same name is known by its table.
        const name = known.findLast((one) => one.endsWith(`.${word}`)) ?? known.find((one) => one === word);
        return name ? ({ kind: 'name', name } as const) : undefined;
      };
      if (statement.verb === 'return') {
        const { status } = statement;
        const value = !replies.includes(status) && toName(status);
        if (value) return { ...statement, status: 'ok', values: [value] };
      }
      if (!isTableStatement(statement)) return replaceColumns(statement, toName);
      const columns = listColumns(design, statement.table);
      const isVariable = (name: string) =>
        !columns.includes(name) && outputs.some((one) => one.isVariable && one.name === name);
      return {
        ...replaceColumns(statement, (name) => (isVariable(name) ? toName(name) : undefined)),
        ...(statement.verb === 'insert' && { values: replaceColumns(statement.values, toName) }),
      };
    }).flows;
  });
  return { ...design, flows };
}

/**
 * A table from `CREATE TABLE` that no flow inserts into would stay empty, so it holds the problem's existing data, if the
 * data has its key or the table has all the data's fields.
 */
function findExistingData(
  { data }: Brief,
  design: FlowDesign,
  { name, key, columns, loadedFrom }: Table,
): Table['initialRows'] {
  if (
    !columns ||
    loadedFrom ||
    listStatements(design).some((one) => one.verb === 'insert' && one.table === name)
  )
    return undefined;
  const isDeclared = (field: string) => columns.some((column) => column.name === field);
  const kinds = Object.entries(data).filter(
    ([, { fields }]) => key.every((column) => fields.includes(column)) || fields.every(isDeclared),
  );
  const [, kind] = (kinds.length === 1 ? kinds[0] : kinds.find(([title]) => title === name)) ?? [];
  const shared = kind?.fields.filter(isDeclared);
  return shared && { values: shared.map((column) => ({ column, value: { kind: 'name', name: column } })) };
}

/** As in `VALUES`, a value goes by its position, if it names no declared column and the one in that position needs a value. */
function matchByPosition({ columns = [] }: Table, values: readonly Assignment[]): Assignment[] {
  return values.map(({ column, value }, index) => {
    const target = columns[index];
    const isMatch =
      isEqual(value, { kind: 'name', name: column }) &&
      !columns.some(({ name }) => name === column) &&
      target?.isRequired &&
      !target.defaultValue &&
      !values.some((other) => other.column === target.name);
    return { column: isMatch ? target.name : column, value };
  });
}

/** Existing rows have some value in each `NOT NULL` column. If the problem's data lacks one that no flow uses, it can stay null. */
function relaxUnusedColumns(
  design: FlowDesign,
  table: Table,
  given: readonly Assignment[],
): Table['columns'] {
  const statements = listStatements(design);
  const used = [
    ...[...given, ...statements.flatMap(listAssignments)].map(({ column }) => column),
    ...statements.filter(isTableStatement).flatMap(({ outputs }) => outputs.map(({ column }) => column)),
    ...listTerms(statements.flatMap(listExpressions)).map((term) => 'name' in term && term.name),
  ];
  return table.columns?.map((column) =>
    column.defaultValue || used.includes(column.name) ? column : omit(column, ['isRequired']),
  );
}

function resolveTable(brief: Brief, design: FlowDesign, table: Table): Table {
  const rows = table.initialRows ?? findExistingData(brief, design, table);
  if (table.ttlSeconds && (rows || table.loadedFrom))
    fail(table, `The rows that \`${table.name}\` starts with cannot expire. Put the \`ttl\` on its inserts.`);
  const given = rows ? matchByPosition(table, rows.values) : [];
  const serial = table.columns?.find(
    ({ name, defaultValue }) =>
      defaultValue?.kind === 'nextval' && !given.some(({ column }) => column === name),
  );
  if (rows && serial)
    fail(
      table,
      `\`${table.name}\` starts with rows, which the judge cannot number in \`${serial.name}\`. Leave that column out, and identify a row by the fields of the existing data.`,
    );
  return {
    ...table,
    store: table.store || chooseStore(design, table),
    ...(rows && !table.initialRows && { columns: relaxUnusedColumns(design, table, rows.values) }),
    ...(rows && {
      initialRows: { ...rows, values: completeRow(table, given, table) },
    }),
  };
}

/**
 * Replaces `*` with the table's columns, except for the fields of the request, which are like a query's parameters. In
 * SQL, a parameter also keeps its value if a query lists a column of its name, which then becomes `table.column`.
 */
function resolveOutputs(brief: Brief, design: FlowDesign, errors: NotationSyntaxError[]): FlowDesign {
  const { fromTrigger } = findKnownNames(brief, design, 'all');
  const fields = Object.values(brief.operations).flatMap((operation) => operation.fields);
  const flows = design.flows.flatMap((flow) => {
    const isParameter = (name: string) =>
      flow.trigger.kind !== 'change' && fields.includes(name) && Boolean(fromTrigger.get(flow)?.has(name));
    const hide = <Result extends Output>(result: Result, table: string): Result =>
      hasSqlMeaning(design) && !result.spelling && isParameter(result.name)
        ? { ...result, name: `${table}.${result.name}` }
        : result;
    if (hasSqlMeaning(design)) collectError(errors, () => assertDistinctVariables(design, flow, isParameter));
    return mapStatements({ ...design, flows: [flow] }, (statement) => {
      if (statement.verb === 'compute' && statement.source) {
        const { results, source } = statement;
        return { ...statement, results: results.map((result) => hide(result, source)) };
      }
      if (!isTableStatement(statement)) return statement;
      const columns = listColumns(design, statement.table).filter((column) => !isParameter(column));
      const outputs = statement.outputs.flatMap((output): Output | Output[] => {
        if (output.name === '*') return columns.map((column) => ({ name: column, column }));
        return output.isVariable ? output : hide(output, statement.table);
      });
      return { ...statement, outputs };
    }).flows;
  });
  return { ...design, flows };
}

const isGuard = (one: Statement) => one.verb === 'if' && listBranches(one).every(endsFlow);

/** Returns the last statement that a run which gets through these has run, other than a test for an early return. */
const findLastStep = (statements: readonly Statement[]): Statement | undefined =>
  statements
    .flatMap((one) => (one.verb === 'transaction' ? one.statements : one))
    .findLast((one) => !isGuard(one) && !one.isSubquery);

/**
 * A path through an operation that ends with a query, and has no `return`, replies with that query's result.
 *
 * @param previous The last step before these statements.
 */
function addReplies(statements: readonly Statement[], previous?: Statement): readonly Statement[] {
  if (endsFlow(statements)) return statements;
  const last = statements.at(-1);
  if (last?.verb === 'if' && (last.otherwise || !isGuard(last))) {
    const before = findLastStep(statements.slice(0, -1)) ?? previous;
    const [exit, otherwise] = [addReplies(last.exit ?? [], before), addReplies(last.otherwise ?? [], before)];
    return statements.with(-1, { ...last, exit, ...(otherwise.length > 0 && { otherwise }) });
  }
  const query = findLastStep(statements) ?? previous;
  if (query?.verb !== 'select' && query?.verb !== 'compute') return statements;
  const values = listResults(query).flatMap(({ name, isVariable }) =>
    isVariable ? [] : ({ kind: 'name', name } as const),
  );
  const reply: Statement = { verb: 'return', status: 'ok', values, text: 'return', line: query.line };
  return values.length > 0 ? [...statements, reply] : statements;
}

const addAllReplies = (design: FlowDesign): FlowDesign => ({
  ...design,
  flows: design.flows.map((flow) =>
    flow.trigger.kind === 'operation' ? { ...flow, statements: addReplies(flow.statements) } : flow,
  ),
});

function resolveClock(design: FlowDesign): FlowDesign {
  const isColumn = design.tables.some(({ name }) => listColumns(design, name).includes(CURRENT_TIMESTAMP));
  return isColumn
    ? design
    : replaceColumns(design, (name) => (name === CURRENT_TIMESTAMP ? { kind: 'now' } : undefined));
}

/**
 * @param parsed A design whose named steps have been expanded.
 * @param usesSql Without it, only the stores of tables, the TTLs of inserts and replies can be missing.
 * @returns The design, in which whatever has an error is left as it was.
 */
export function resolveSql(
  brief: Brief,
  parsed: FlowDesign,
  usesSql: boolean,
): { design: FlowDesign; errors: NotationError[] } {
  const errors: NotationSyntaxError[] = [];
  const tables = parsed.tables.map(
    (table) => collectError(errors, () => resolveTable(brief, parsed, table)) ?? table,
  );
  const withTables = resolveQuotedReplies(brief, { ...parsed, tables });
  const hasTtl = tables.some(({ ttlSeconds }) => ttlSeconds !== undefined);
  if (!(usesSql || hasTtl)) return { design: addAllReplies(withTables), errors };
  const design = mapStatements(
    withTables,
    (one) => collectError(errors, () => resolveStatement(withTables, one)) ?? one,
  );
  if (!usesSql) return { design: addAllReplies(design), errors };
  const expanded = addAllReplies(resolveOutputs(brief, resolveClock(design), errors));
  return { design: applySqlMeaning(resolveBareWords(brief, expanded), errors), errors };
}
