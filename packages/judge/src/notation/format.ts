/** Writes a syntax tree as text, which parses to the same tree. Comments and layout are not kept. */

import { getUnitSeconds } from '@quorum/util';
import { cloneDeepWith, uniq } from 'es-toolkit';
import { SIZE_UNITS } from '../catalog/index.ts';
import { FULL_HASH_LENGTH } from './ids.ts';
import { findRefusingKey, flattenStatements, getPartitionKey, listResults } from './queries.ts';
import { UNNAMED_COLUMN } from './sql/clauses.ts';
import type {
  Assignment,
  Cache,
  Component,
  ComponentSize,
  Condition,
  Consistency,
  Expression,
  Flow,
  FlowDesign,
  Index,
  Order,
  Output,
  Statement,
  StatementOf,
  Table,
  Trigger,
  UniqueKey,
  Workflow,
} from './syntax.ts';

/** A clause that a line doesn't have is false or undefined. */
type Clause = string | false | undefined;

const joinClauses = (separator: string, ...clauses: Clause[]) => clauses.filter(Boolean).join(separator);
const formatList = (items: readonly string[]) => `(${items.join(', ')})`;

function formatSeconds(seconds: number): string {
  const unit = ['days', 'h', 'min'].find((name) => seconds % getUnitSeconds(name) === 0) ?? 's';
  return `${seconds / getUnitSeconds(unit)} ${unit}`;
}

export function formatExpression(expression: Expression): string {
  const { casts, ...operand } = expression;
  if (casts) return [formatOperand(operand, 3), ...casts].join('::');
  switch (expression.kind) {
    case 'name':
      return `:${expression.name}`;
    case 'column':
      return expression.name;
    case 'now':
      return expression.isCurrent ? 'clock_timestamp()' : 'now';
    case 'uuid':
    case 'uuidv7':
    case 'snowflake':
      return `${expression.kind}()`;
    case 'nextval':
      return `nextval(${expression.sequence ? `'${expression.sequence}'` : ''})`;
    case 'random':
      return `random(${expression.length})`;
    case 'hash': {
      const { inputs, length } = expression;
      // A number at the end would be read as the length.
      const isImplied = length === FULL_HASH_LENGTH && inputs.at(-1)?.kind !== 'literal';
      return `hash${formatList([...inputs.map(formatExpression), ...(isImplied ? [] : [String(length)])])}`;
    }
    case 'literal': {
      const { value, isDuration, isDecimal } = expression;
      if (isDecimal) return `${value}.0`;
      if (typeof value === 'string') return `'${value}'`;
      return value !== null && isDuration ? formatSeconds(value) : String(value);
    }
    case 'abs':
      return `abs(${formatExpression(expression.left)})`;
    case 'min':
    case 'max':
    case 'round':
    case 'coalesce':
      return `${expression.kind}(${formatExpression(expression.left)}, ${formatExpression(expression.right)})`;
    case 'case':
      return `case when ${formatCondition(expression.condition)} then ${formatExpression(expression.left)} else ${formatExpression(expression.right)} end`;
    case 'floor': {
      const { left, right } = expression;
      const isWhole = right.kind === 'literal' && right.value === 1 && !right.isDuration && left.kind !== '/';
      return `floor(${formatExpression(isWhole ? left : { kind: '/', left, right })})`;
    }
    default: {
      const { kind, left, right } = expression;
      const precedence = getPrecedence(expression);
      return `${formatOperand(left, precedence)} ${kind} ${formatOperand(right, precedence + 1)}`;
    }
  }
}

const getPrecedence = ({ kind }: Expression): number =>
  kind === '+' || kind === '-' ? 1 : kind === '*' || kind === '/' || kind === '%' ? 2 : 3;

const formatOperand = (operand: Expression, leastPrecedence: number): string =>
  getPrecedence(operand) < leastPrecedence ? `(${formatExpression(operand)})` : formatExpression(operand);

export function formatCondition(condition: Condition): string {
  switch (condition.kind) {
    case 'found':
      return condition.isNegated ? 'not found' : 'found';
    case 'null':
      return `${formatExpression(condition.value)} is ${condition.isNegated ? 'not null' : 'null'}`;
    case 'comparison': {
      const { left, operator, right, isIn, isNotIn } = condition;
      const values = right.map(formatExpression);
      if (isNotIn) return `${formatExpression(left)} not in ${formatList(values)}`;
      return `${formatExpression(left)} ${isIn || values.length > 1 ? `in ${formatList(values)}` : `${operator} ${values[0]}`}`;
    }
    default:
      return condition.operands
        .map((operand) =>
          'operands' in operand ? `(${formatCondition(operand)})` : formatCondition(operand),
        )
        .join(` ${condition.kind} `);
  }
}

const formatWhere = (where: Condition | undefined) => where && `where ${formatCondition(where)}`;

export const formatAssignment = ({ column, value }: Assignment): string =>
  `${column} = ${formatExpression(value)}`;

const formatSet = (values: readonly Assignment[]) => `set ${values.map(formatAssignment).join(', ')}`;

const formatRow = (values: readonly Assignment[]) =>
  formatList(
    values.map((one) =>
      one.value.kind === 'name' && one.value.name === one.column ? `:${one.column}` : formatAssignment(one),
    ),
  );

const formatValues = (values: readonly Assignment[]) =>
  joinClauses(
    ' ',
    values[0]?.column !== UNNAMED_COLUMN && formatList(values.map(({ column }) => column)),
    `values ${formatList(values.map(({ value }) => formatExpression(value)))}`,
  );

export const formatConflictTarget = ({ columns, where }: UniqueKey): string =>
  joinClauses(' ', formatList(columns), formatWhere(where));

function formatConflictClause({ onConflict, conflictTarget: target }: StatementOf<'insert'>): Clause {
  if (!onConflict) return undefined;
  const set = typeof onConflict === 'object' && onConflict.set;
  if (target === 'any key') return `on duplicate key update ${(set || []).map(formatAssignment).join(', ')}`;
  return joinClauses(
    ' ',
    'on conflict',
    target && ('columns' in target ? formatConflictTarget(target) : `on constraint ${target.constraint}`),
    onConflict === 'nothing' ? 'do nothing' : 'do update',
    set && formatSet(set),
  );
}

const formatOrder = ({ column, isDescending, thenBy = [] }: Order): string =>
  [isDescending ? `${column} desc` : column, ...thenBy.map(formatOrder)].join(', ');

function formatOutput({ name, column, aggregate, isDistinct, ifNull, isVariable }: Output): string {
  const source = aggregate ? `${aggregate}(${isDistinct ? 'distinct ' : ''}${column ?? '*'})` : column;
  return joinClauses(
    ' as ',
    ifNull === undefined
      ? source
      : `coalesce(${source}, ${formatExpression({ kind: 'literal', value: ifNull })})`,
    !isVariable && name !== (aggregate ?? column) && name,
  );
}

const formatVariable = ({ name, spelling }: Output) => (spelling === 'colon' ? `:${name}` : name);

const formatOutputs = (outputs: readonly Output[]) =>
  joinClauses(
    ' into ',
    outputs.map(formatOutput).join(', '),
    outputs[0]?.isVariable && outputs.map(formatVariable).join(', '),
  );

const formatReturning = (outputs: readonly Output[]) =>
  outputs.length > 0 && `returning ${formatOutputs(outputs)}`;

const formatTtl = (seconds: number | undefined) => seconds !== undefined && `ttl ${formatSeconds(seconds)}`;
const formatLimit = (limit: number | undefined) => limit !== undefined && `limit ${limit}`;

function formatComputation({ results, source }: StatementOf<'compute'>): string {
  const values = results.map(({ value }) => formatExpression(value));
  if (!results[0]?.isVariable)
    return `select ${results.map(({ name }, index) => `${values[index]} as ${name}`).join(', ')}`;
  // Unlike `select … into`, an assignment leaves `found` as the query before it set it.
  return source || results.length === 1
    ? results.map((result, index) => `${formatVariable(result)} := ${values[index]}`).join('; ')
    : `select ${values.join(', ')} into ${results.map(formatVariable).join(', ')}`;
}

/** In an upsert, a column needs its table to be told from that of the proposed row. */
const qualifyColumns = (insert: StatementOf<'insert'>): StatementOf<'insert'> =>
  cloneDeepWith(insert, (part) =>
    part?.isQualified && !part.name.includes('.')
      ? { ...part, name: `${insert.table}.${part.name}` }
      : undefined,
  );

const formatConsistency = ({ isConsistent }: Consistency): Clause =>
  isConsistent !== undefined && (isConsistent ? 'consistent' : 'eventually consistent');

function listClauses(statement: Statement): Clause[] {
  switch (statement.verb) {
    case 'insert': {
      const insert = qualifyColumns(statement);
      const { table, values, isStandard, ttlSeconds, where, outputs } = insert;
      return [
        `insert into ${table} ${isStandard ? formatValues(values) : formatRow(values)}`,
        formatTtl(ttlSeconds),
        formatConflictClause(insert),
        formatWhere(where),
        formatReturning(outputs),
      ];
    }
    case 'update': {
      const { table, values, ttlSeconds, where, orderBy, limit, skipsLocked, outputs } = statement;
      return [
        `update ${table} ${formatSet(values)}`,
        formatTtl(ttlSeconds),
        formatWhere(where),
        orderBy && `order by ${formatOrder(orderBy)}`,
        formatLimit(limit),
        skipsLocked && 'skip locked',
        formatReturning(outputs),
      ];
    }
    case 'delete':
      return [
        `delete from ${statement.table}`,
        formatWhere(statement.where),
        formatReturning(statement.outputs),
      ];
    case 'select': {
      const { outputs, table, where, orderBy, limit, isForUpdate, skipsLocked, isOnReplica } = statement;
      return [
        `select ${formatOutputs(outputs) || 1} from ${table}`,
        formatWhere(where),
        orderBy && `order by ${formatOrder(orderBy)}`,
        formatLimit(limit),
        isForUpdate && (statement.allowsKeyShare ? 'for no key update' : 'for update'),
        skipsLocked && 'skip locked',
        formatConsistency(statement),
        isOnReplica && 'on replica',
      ];
    }
    case 'compute':
      return [formatComputation(statement)];
    case 'transaction':
      return ['transaction', statement.isolation];
    case 'send': {
      const { queue, delay, command, signal } = statement;
      if (command) return [command, signal && `${signal} to`, queue];
      return [`send to ${queue}`, delay && `after ${formatExpression(delay)}`];
    }
    case 'call': {
      const key = statement.idempotencyKey?.map(formatExpression);
      return [
        `call ${statement.name}`,
        key && `idempotency key ${key.length > 1 ? formatList(key) : key[0]}`,
      ];
    }
    case 'wait': {
      const { signal, delay } = statement;
      const duration = delay && formatExpression(delay);
      return signal ? [`wait for ${signal}`, duration && `up to ${duration}`] : ['wait', duration];
    }
    case 'compensate':
    case 'commit':
    case 'rollback':
      return [statement.verb];
    case 'loop':
      return ['for each row'];
    case 'lease':
      return [`lease :${statement.name}`];
    case 'run':
      return [`run ${statement.name}`];
    case 'if': {
      const key = findRefusingKey(statement);
      return [key ? `else on ${formatList(key)}` : `if ${formatCondition(statement.condition)}`];
    }
    case 'return':
      return ['return', statement.values.map(formatExpression).join(', ') || statement.status];
  }
}

/** Writes a statement without its exit or its nested statements. */
export const formatStep = (statement: Statement): string => joinClauses(' ', ...listClauses(statement));

const fitsOnLine = (branch: readonly Statement[]) =>
  branch.every((one) => !one.exit && !one.onTimeout && one.verb !== 'transaction');

/** Writes a branch after the words that introduce it, or else below them. */
const formatBranch = (heading: string, branch: readonly Statement[]): string[] =>
  fitsOnLine(branch)
    ? [`${heading} ${branch.map(formatStep).join('; ')}`]
    : [heading, ...formatBlock(branch)];

function formatLines(statement: Statement): string[] {
  const { exit = [], otherwise, onTimeout } = statement;
  if (onTimeout) {
    const call = formatLines({ ...statement, onTimeout: undefined });
    const indent = call.length === 1 ? '  ' : '';
    return [...call, ...formatBranch('on timeout:', onTimeout).map((line) => indent + line)];
  }
  const step = formatStep(statement);
  if (statement.verb === 'transaction') return [`${step}:`, ...formatBlock(statement.statements)];
  if (statement.verb === 'compensate' || statement.verb === 'loop') return [`${step}:`, ...formatBlock(exit)];
  if (otherwise) {
    const [first, ...others] = otherwise;
    const [elseIf, ...below] = first?.verb === 'if' && others.length === 0 ? formatLines(first) : [];
    const elseLines = elseIf ? [`else ${elseIf}`, ...below] : ['else:', ...formatBlock(otherwise)];
    return [`${step}:`, ...formatBlock(exit), ...elseLines];
  }
  if (statement.verb === 'if') return formatBranch(findRefusingKey(statement) ? step : `${step}:`, exit);
  const heading = [step, ...exit.filter(findRefusingKey).flatMap(formatLines)].join(' ');
  const plain = exit.filter((one) => !findRefusingKey(one));
  return plain.length > 0 ? formatBranch(`${heading} else`, plain) : [heading];
}

const formatBlock = (statements: readonly Statement[]): string[] =>
  statements.flatMap(formatLines).map((line) => `  ${line}`);

function formatTrigger(trigger: Trigger): string {
  switch (trigger.kind) {
    case 'operation':
      return `on ${trigger.operation}`;
    case 'message':
      return `on message in ${trigger.queue}`;
    case 'change':
      return joinClauses(
        ' ',
        `on ${trigger.isInsertOnly ? 'insert' : 'change'} ${trigger.hasDeletes ? 'or delete ' : ''}in ${trigger.table}`,
        formatWhere(trigger.where),
      );
    case 'timer':
      return `every ${formatSeconds(trigger.periodSeconds)}`;
  }
}

const formatWorkflow = ({ name, id, uniqueSeconds, cancellation }: Workflow) =>
  joinClauses(
    ', ',
    `workflow ${name}`,
    `id ${formatList(id.map((one) => `:${one}`))}`,
    uniqueSeconds !== undefined && `unique for ${formatSeconds(uniqueSeconds)}`,
    cancellation && `cancel ${cancellation}`,
  );

function formatFlow({
  trigger,
  workflow,
  forEachRow,
  lease,
  routing,
  batchSeconds,
  concurrency,
  maxRunsPerSecond,
  service,
  statements,
}: Flow): string {
  const heading = joinClauses(
    ', ',
    workflow ? formatWorkflow(workflow) : formatTrigger(trigger),
    forEachRow &&
      joinClauses(
        ' ',
        `for each row in ${forEachRow.table}`,
        formatWhere(forEachRow.where),
        formatLimit(forEachRow.limit),
        formatConsistency(forEachRow),
      ),
    routing && joinClauses(' ', `routed by :${routing.name}`, routing.isSerial && 'one at a time'),
    lease && `with lease on :${lease}`,
    batchSeconds !== undefined && `batch ${formatSeconds(batchSeconds)}`,
    concurrency !== undefined && `${concurrency} at a time`,
    maxRunsPerSecond !== undefined && `at most ${maxRunsPerSecond}/s`,
    service !== (trigger.kind === 'operation' ? 'api' : 'worker') && `in ${service}`,
  );
  const declarations = flattenStatements(statements)
    .flatMap(listResults)
    .flatMap(({ name, type }) => (type ? `  declare ${name} ${type}` : []));
  return [`${heading}:`, ...uniq(declarations), ...formatBlock(statements)].join('\n');
}

export function formatComponent({ name, type, size, key, product }: Component): string {
  const sizes = Object.entries(size).map(([unit, count]) => {
    const { singular, plural } = SIZE_UNITS[unit as keyof ComponentSize];
    return plural ? `${count} ${count === 1 ? singular : plural}` : singular;
  });
  return joinClauses(
    ', ',
    `${name}: ${product?.title ?? type}`,
    ...sizes.filter((one) => one !== product?.title.toLowerCase()),
    key && `key ${formatList(key)}`,
    product?.timeoutSeconds !== undefined &&
      `${type === 'queue' ? 'visibility ' : ''}timeout ${product.timeoutSeconds} s`,
    ...(product?.settings ?? []),
  );
}

function formatKey(index: Index): string {
  const { key, partitionKeyLength } = index;
  return formatList(
    partitionKeyLength ? [formatList(getPartitionKey(index)), ...key.slice(partitionKeyLength)] : key,
  );
}

export const formatUniqueKey = (key: UniqueKey): string => `unique ${formatConflictTarget(key)}`;

/** Writes the part of `CREATE TABLE` that is in parentheses. The keys follow it, in the notation's own form. */
const formatSchema = ({ columns = [], checks = [], foreignKeys = [] }: Table) =>
  formatList([
    ...columns.map(({ name, type, isRequired, defaultValue }) =>
      joinClauses(
        ' ',
        name,
        type,
        isRequired && 'not null',
        defaultValue && `default ${formatExpression(defaultValue)}`,
      ),
    ),
    ...checks.map((check) => `check (${formatCondition(check)})`),
    ...foreignKeys.map(({ columns, parent, parentColumns }) =>
      joinClauses(
        ' ',
        `foreign key ${formatList(columns)} references ${parent}`,
        parentColumns.length > 0 && formatList(parentColumns),
      ),
    ),
  ]);

function formatTable(table: Table): string {
  const { name, store, columns, uniqueKeys, indexes, initialRows, loadedFrom, newest, pieces } = table;
  return joinClauses(
    ', ',
    joinClauses(
      ' ',
      columns ? `create table ${name} ${formatSchema(table)}` : `table ${name}`,
      store && `in ${store}`,
    ),
    `key ${formatKey(table)}`,
    ...uniqueKeys.map(formatUniqueKey),
    ...indexes.map((index) => joinClauses(' ', `index ${formatKey(index)}`, formatWhere(index.where))),
    initialRows &&
      joinClauses(
        ' ',
        'starts with',
        initialRows.copies && `${formatExpression(initialRows.copies)} rows`,
        formatRow(initialRows.values),
      ),
    loadedFrom && `loaded from ${loadedFrom}`,
    newest !== undefined && `newest ${newest}`,
    pieces !== undefined && `split ${pieces} ways`,
    formatTtl(table.ttlSeconds),
  );
}

const formatCache = ({ name, source, store, ttlSeconds, hasLeases, isConsistent }: Cache) =>
  joinClauses(
    ', ',
    `cache ${name} of ${source} in ${store}`,
    `ttl ${formatSeconds(ttlSeconds)}`,
    hasLeases && 'leases',
    formatConsistency({ isConsistent }),
  );

/** Writes a design from its parts. The `text` and `line` of its nodes are ignored, so they may be out of date. */
export function formatFlowDesign({
  components,
  tables,
  caches,
  flows,
  namedSteps,
  awsNotes = [],
}: FlowDesign): string {
  const declarations = [
    ...awsNotes.flatMap(({ written, isLeftOut }) => (isLeftOut ? written : [])),
    ...components.map(formatComponent),
    ...tables.map(formatTable),
    ...caches.map(formatCache),
  ];
  const steps = namedSteps.map(({ name, statements }) =>
    [`steps ${name}:`, ...formatBlock(statements)].join('\n'),
  );
  return `${[declarations.join('\n'), ...flows.map(formatFlow), ...steps].join('\n\n')}\n`;
}
