/**
 * Gives DynamoDB's requests the meanings in which they differ from SQL, which depend on the table's key. `PutItem` replaces
 * the whole item, and either write creates a missing item if its condition holds without one.
 * See https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/WorkingWithItems.html.
 */
import { cloneDeepWith, partition } from 'es-toolkit';
import { findStatementPath } from '../access.ts';
import { findTable, listColumns } from '../names.ts';
import { isTableStatement, listConjuncts, listReferences, mapStatements } from '../queries.ts';
import type {
  Assignment,
  Condition,
  Expression,
  FlowDesign,
  Statement,
  StatementOf,
  Table,
} from '../syntax.ts';

/** DynamoDB's `<>` holds for a missing attribute, and no other comparison does. */
function holdsWithoutItem(test: Condition): boolean {
  if ('operands' in test)
    return test.kind === 'and' ? test.operands.every(holdsWithoutItem) : test.operands.some(holdsWithoutItem);
  return test.kind === 'comparison' ? test.operator === '!=' : !test.isNegated;
}

const joinTests = (operands: Condition[]): Condition | undefined =>
  operands.length > 1 ? { kind: 'and', operands } : operands[0];

const toEquality = ({ column, value }: Assignment): Condition => ({
  kind: 'comparison',
  left: { kind: 'column', name: column },
  operator: '=',
  right: [value],
});

function resolvePut(design: FlowDesign, { name, key }: Table, put: StatementOf<'insert'>): Statement {
  const { onConflict, where, ...common } = put;
  if (typeof onConflict !== 'object' || onConflict.set) return put;
  if (
    where?.kind === 'null' &&
    !where.isNegated &&
    where.value.kind === 'column' &&
    [...key, 'pk', 'sk'].includes(where.value.name)
  )
    return put.exit ? common : { ...common, onConflict: 'nothing' };
  const erased = listColumns(design, name)
    .filter((column) => !key.includes(column) && !put.values.some((one) => one.column === column))
    .map((column): Assignment => ({ column, value: { kind: 'literal', value: null } }));
  const values = [...put.values, ...erased];
  if (!where || holdsWithoutItem(where)) return { ...put, values };
  const [keyValues, others] = partition(values, ({ column }) => key.includes(column));
  return {
    ...common,
    verb: 'update',
    values: others,
    where: joinTests([...keyValues.map(toEquality), where]),
  };
}

/** Replaces each `if_not_exists(column, default)`. */
const replaceDefaults = (
  values: readonly Assignment[],
  replace: (column: Expression, fallback: Expression) => Expression | undefined,
): readonly Assignment[] =>
  cloneDeepWith(values, (node) =>
    node?.kind === 'coalesce' && node.left.kind === 'column' ? replace(node.left, node.right) : undefined,
  );

const isZero = (value: Expression) => value.kind === 'literal' && value.value === 0;

function resolveUpdate({ key }: Table, update: StatementOf<'update'>): Statement {
  const keyValues: Assignment[] = [];
  const tests: Condition[] = [];
  for (const test of listConjuncts(update.where)) {
    const [value, other] =
      test.kind === 'comparison' && test.operator === '=' && !test.isIn ? test.right : [];
    const column = test.kind === 'comparison' && test.left.kind === 'column' ? test.left.name : '';
    if (value && !other && key.includes(column)) keyValues.push({ column, value });
    else tests.push(test);
  }
  const firstValues = replaceDefaults(update.values, (_, fallback) => fallback).map(({ column, value }) => ({
    column,
    value: value.kind === '+' && isZero(value.left) ? value.right : value,
  }));
  // A missing attribute already counts as 0 in a sum.
  const set = update.values.flatMap((one) =>
    one.value.kind === 'coalesce'
      ? one
      : replaceDefaults([one], (column, fallback) => (isZero(fallback) ? column : undefined)),
  );
  const canCreate =
    keyValues.length === key.length &&
    tests.every(holdsWithoutItem) &&
    listReferences(
      'column',
      firstValues.map(({ value }) => value),
    ).length === 0;
  if (!canCreate) return { ...update, values: set };
  return {
    ...update,
    verb: 'insert',
    values: [...keyValues, ...firstValues],
    onConflict: { set },
    where: joinTests(tests),
  };
}

function resolveOrder(table: Table, select: StatementOf<'select'>): Statement {
  const { columns, equalities } = findStatementPath(table, select);
  const isDescending = Boolean(select.orderBy?.isDescending);
  const [first, ...thenBy] = columns.slice(equalities.length).map((column) => ({ column, isDescending }));
  return { ...select, orderBy: first && { ...first, ...(thenBy.length > 0 && { thenBy }) } };
}

/** Each statement keeps its text, which is what a verdict quotes. */
export function resolveItemRequests(design: FlowDesign): FlowDesign {
  const asFlows = design.namedSteps.map((steps) => ({
    ...steps,
    trigger: { kind: 'operation', operation: '' } as const,
    service: '',
    text: '',
  }));
  const whole = { ...design, flows: [...asFlows, ...design.flows] };
  function resolve(one: Statement): Statement {
    const table = isTableStatement(one) && findTable(design, one.table);
    if (!table) return one;
    if (one.verb === 'insert' && one.awsRequest?.isItemWrite) return resolvePut(whole, table, one);
    if (one.verb === 'update' && one.awsRequest?.isItemWrite) return resolveUpdate(table, one);
    const isInKeyOrder =
      one.verb === 'select' &&
      one.orderBy?.column === 'sortkey' &&
      !listColumns(whole, one.table).includes('sortkey');
    return isInKeyOrder ? resolveOrder(table, one) : one;
  }
  const { flows } = mapStatements(whole, resolve);
  return {
    ...design,
    flows: flows.slice(asFlows.length),
    namedSteps: design.namedSteps.map((steps, index) => ({
      ...steps,
      statements: flows[index]?.statements ?? [],
    })),
  };
}
