/** Questions about a design's syntax tree, and ways to walk it. */

import type {
  Assignment,
  Component,
  Condition,
  Expression,
  Flow,
  FlowDesign,
  Index,
  Order,
  Output,
  Statement,
  StatementOf,
  Table,
  TableStatement,
  UniqueKey,
} from './syntax.ts';

/** Returns the word by which a verdict calls a component's type, such as `DAX` or `redis`. */
export const getWrittenType = ({ product, type }: Component): string => product?.written ?? type;

/** Returns the word by which a verdict calls a statement, such as `PutItem` or `insert`. */
export const getWrittenVerb = ({ awsRequest, verb }: Statement): string => awsRequest?.verb ?? verb;

/** Returns the columns that decide a row's partition, and with it its shard. */
export const getPartitionKey = ({ key, partitionKeyLength = 1 }: Index): readonly string[] =>
  key.slice(0, partitionKeyLength);

/** Returns the columns of an `else on (columns)`, or undefined for any other statement. */
export const findRefusingKey = (statement: Statement): readonly string[] | undefined =>
  statement.verb === 'if' && statement.condition.kind === 'found' ? statement.condition.refusedBy : undefined;

/** Identifies a key or a unique constraint by its columns, in whatever order they are written. */
export const getKeyId = (columns: readonly string[]): string => columns.toSorted().join();

/** Lists statements in the order written, including those in transactions and branches. */
export function flattenStatements(statements: readonly Statement[]): Statement[] {
  const all: Statement[] = [];
  function visit(statement: Statement): void {
    all.push(statement);
    (statement.verb === 'transaction' ? statement.statements : statement.exit)?.forEach(visit);
    statement.otherwise?.forEach(visit);
    statement.onTimeout?.forEach(visit);
  }
  statements.forEach(visit);
  return all;
}

/** Returns the query of a flow's `for each row` as a `select`. */
export const toRowQuery = ({ forEachRow, line }: Flow): StatementOf<'select'> | undefined =>
  forEachRow && {
    verb: 'select',
    ...forEachRow,
    outputs: [],
    text: `for each row in ${forEachRow.table}`,
    line,
  };

/** Returns the lease that a flow takes, in its trigger or in a statement. It has at most one. */
export const findLease = ({ lease, line, statements }: Flow): { name: string; line: number } | undefined =>
  lease ? { name: lease, line } : statements.find((one) => one.verb === 'lease');

export const receivesFrom = ({ trigger }: Flow, queue: string): boolean =>
  trigger.kind === 'message' && trigger.queue === queue;

/** Whether a statement starts a run with the names that its flow knows, which a signal or a cancellation does not. */
export const sendsNames = (statement: Statement): statement is StatementOf<'send'> =>
  statement.verb === 'send' && (statement.command ?? 'start') === 'start';

export const findWorkflow = ({ flows }: FlowDesign, name: string): Flow | undefined =>
  flows.find(({ workflow }) => workflow?.name === name);

export const isTableStatement = (statement: Statement): statement is TableStatement => 'table' in statement;

/** Returns the key that `ON CONFLICT (columns)` names. */
export function findConflictKey(statement: Statement): UniqueKey | undefined {
  const target = statement.verb === 'insert' && statement.conflictTarget;
  return typeof target === 'object' && 'columns' in target ? target : undefined;
}

/** Whether a unique constraint that refuses a write raises an error, as in SQL. Otherwise, the write only matches no row. */
export const raisesErrors = ({ columns }: Table, statement: TableStatement): boolean =>
  statement.verb === 'insert'
    ? statement.conflictTarget !== undefined ||
      (statement.onConflict !== 'nothing' && Boolean(columns || statement.isStandard))
    : columns !== undefined;

/** Whether a statement takes the strongest row lock, which also keeps others from referring to the row by a foreign key. */
export const locksKeys = (statement: TableStatement): boolean =>
  statement.verb === 'select'
    ? Boolean(statement.isForUpdate && !statement.allowsKeyShare)
    : statement.verb === 'delete' ||
      (statement.verb === 'update' &&
        Boolean((statement.skipsLocked || statement.pickedBy) && !statement.allowsKeyShare));

/** Returns the seconds after which the rows that a statement writes expire, if it sets that. */
export const findTtl = (statement: Statement): number | undefined =>
  'ttlSeconds' in statement ? statement.ttlSeconds : undefined;

export function listAssignments(statement: Statement): readonly Assignment[] {
  if (statement.verb === 'update') return statement.values;
  if (statement.verb !== 'insert') return [];
  const { values, onConflict } = statement;
  return [...values, ...((typeof onConflict === 'object' && onConflict.set) || [])];
}

export const listResults = (
  statement: Statement,
): readonly Pick<Output, 'name' | 'isVariable' | 'spelling' | 'type'>[] =>
  isTableStatement(statement) ? statement.outputs : statement.verb === 'compute' ? statement.results : [];

export const usesFound = (condition: Condition | undefined): boolean =>
  condition?.kind === 'found' ||
  (condition !== undefined && 'operands' in condition && condition.operands.some(usesFound));

/** Lists the conditions that must all hold for this one to hold. */
export const listConjuncts = (condition: Condition | undefined): Condition[] =>
  condition?.kind === 'and' ? condition.operands.flatMap(listConjuncts) : condition ? [condition] : [];

export type Comparison = Extract<Condition, { kind: 'comparison' }>;

export const listComparisons = (condition: Condition | undefined): Comparison[] =>
  condition && 'operands' in condition
    ? condition.operands.flatMap(listComparisons)
    : condition?.kind === 'comparison'
      ? [condition]
      : [];

/** Lists the comparisons that depend on the order of their values, such as `<`. */
export const listOrderComparisons = (condition: Condition | undefined): Comparison[] =>
  listComparisons(condition).filter(({ operator }) => operator !== '=' && operator !== '!=');

/** Lists a flow's conditions, each with the table whose columns it names. */
export const listFlowConditions = ({ trigger, forEachRow, statements, line }: Flow) => [
  ...(trigger.kind === 'change' ? [{ ...trigger, line }] : []),
  ...(forEachRow ? [{ ...forEachRow, line }] : []),
  ...flattenStatements(statements).flatMap((one) =>
    listStatementConditions(one).map((where) => ({
      table: isTableStatement(one) ? one.table : '',
      where,
      line: one.line,
    })),
  ),
];

/** Lists the expressions that a condition compares. */
export function listOperands(condition: Condition | undefined): Expression[] {
  if (!condition || condition.kind === 'found') return [];
  if (condition.kind === 'null') return [condition.value];
  return condition.kind === 'comparison'
    ? [condition.left, ...condition.right]
    : condition.operands.flatMap(listOperands);
}

/** Lists the expressions of a statement itself, without those of its exit or its nested statements. */
export function listExpressions(statement: Statement): readonly Expression[] {
  if (isTableStatement(statement))
    return [...listAssignments(statement).map(({ value }) => value), ...listOperands(statement.where)];
  if (statement.verb === 'call') return statement.idempotencyKey ?? [];
  if (statement.verb === 'lease') return [{ kind: 'name', name: statement.name }];
  if (statement.verb === 'compute') return statement.results.map(({ value }) => value);
  if (statement.verb === 'if') return listOperands(statement.condition);
  if (statement.verb === 'send' || statement.verb === 'wait') return statement.delay ? [statement.delay] : [];
  return statement.verb === 'return' ? statement.values : [];
}

/** Returns the delay of a message or a wait in seconds, 0 if it is computed, or undefined if it has none. */
export const findFixedDelay = ({ delay }: StatementOf<'send' | 'wait'>): number | undefined =>
  delay && (delay.kind === 'literal' ? Number(delay.value) : 0);

export const isNull = (expression: Expression): boolean =>
  expression.kind === 'literal' && expression.value === null;

/** Whether the result is one of the two operands, which then need not be numbers. */
export const isChoice = ({ kind }: Expression): boolean => ['coalesce', 'case', 'min', 'max'].includes(kind);

const listParts = (expression: Extract<Expression, { left: Expression }>): Expression[] => [
  ...(expression.kind === 'case' ? listOperands(expression.condition) : []),
  expression.left,
  expression.right,
];

/** Lists the conditions of a statement itself: those of its `if`, its `where` and each `CASE`. */
export const listStatementConditions = (statement: Statement): Condition[] =>
  [
    statement.verb === 'if' ? statement.condition : isTableStatement(statement) && statement.where,
    ...listExpressions(statement)
      .flatMap(flattenExpression)
      .map((part) => part.kind === 'case' && part.condition),
  ].flatMap((condition) => condition || []);

/** Lists the terms of expressions, without the arithmetic that combines them. A hash is followed by the terms of its inputs. */
export const listTerms = (expressions: readonly Expression[]): Expression[] =>
  flattenAll(expressions).filter((part) => !('left' in part));

export const hasNow = (expressions: readonly Expression[]): boolean =>
  listTerms(expressions).some(({ kind }) => kind === 'now');

/** Lists an expression and all its parts. */
export const flattenExpression = (expression: Expression): Expression[] => flattenAll([expression]);

function flattenAll(expressions: readonly Expression[], all: Expression[] = []): Expression[] {
  for (const expression of expressions) {
    all.push(expression);
    if ('left' in expression) flattenAll(listParts(expression), all);
    else if (expression.kind === 'hash') flattenAll(expression.inputs, all);
  }
  return all;
}

/** Lists the parts of an expression that use a hash, or arithmetic other than `+` and `-`. */
export const listNonlinearParts = (expression: Expression): Expression[] =>
  flattenExpression(expression).filter(
    (part) => part.kind === 'hash' || ('left' in part && part.kind !== '+' && part.kind !== '-'),
  );

const isColumn = (value: Expression, column: string) => value.kind === 'column' && value.name === column;

/** Whether a value is a column plus or minus something, as in `n + 1` or `n - :a + :b`. */
export const addsToColumn = (value: Expression, column: string): boolean =>
  (value.kind === '+' || value.kind === '-') &&
  (value.kind === '+' ? [value.left, value.right] : [value.left]).some(
    (part) => isColumn(part.kind === 'coalesce' ? part.left : part, column) || addsToColumn(part, column),
  );

/** Lists the `:names` or the columns that expressions refer to. */
export const listReferences = (kind: 'name' | 'column', expressions: readonly Expression[]): string[] =>
  listTerms(expressions).flatMap((term) => (term.kind === kind && 'name' in term ? [term.name] : []));

export const listTestedColumns = (condition: Condition | undefined): string[] =>
  listReferences('column', listOperands(condition));

/** Lists the keys of an `order by`, starting with the most significant. */
export const listSortKeys = (order: Order | undefined): Order[] =>
  order ? [order, ...(order.thenBy ?? [])] : [];

/** Lists the columns that decide whether a row is in a unique index, and with which values. */
export const listIndexedColumns = ({ columns, where }: UniqueKey): string[] => [
  ...columns,
  ...listTestedColumns(where),
];

/** Whether a statement adds to a column or subtracts from it, as in `n = n + 1`. */
export const isIncrement = (statement: TableStatement): boolean =>
  listAssignments(statement).some(({ column, value }) => addsToColumn(value, column));

/** Returns replacements for the branches that a statement has, to be spread over it. A transaction's block is not one. */
export const mapBranches = (
  { exit, otherwise, onTimeout }: Statement,
  map: (branch: readonly Statement[]) => readonly Statement[],
): Pick<Statement, 'exit' | 'otherwise' | 'onTimeout'> => ({
  ...(exit && { exit: map(exit) }),
  ...(otherwise && { otherwise: map(otherwise) }),
  ...(onTimeout && { onTimeout: map(onTimeout) }),
});

/** Returns a design in which each statement, however deeply nested, has been replaced. `replace` gets the original. */
export function mapStatements(design: FlowDesign, replace: (statement: Statement) => Statement): FlowDesign {
  const map = (statement: Statement): Statement => ({
    ...replace(statement),
    ...mapBranches(statement, (branch) => branch.map(map)),
    ...(statement.verb === 'transaction' && { statements: statement.statements.map(map) }),
  });
  return {
    ...design,
    flows: design.flows.map((flow) => ({ ...flow, statements: flow.statements.map(map) })),
  };
}

/** Where the two spellings must differ, a design that has a `CREATE TABLE` has SQL's meaning. Letter case never decides. */
export const hasSqlMeaning = ({
  tables,
  unusedTables,
}: Pick<FlowDesign, 'tables' | 'unusedTables'>): boolean =>
  unusedTables !== undefined || tables.some(({ columns }) => columns !== undefined);
