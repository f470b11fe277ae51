/** Finds the reads that would do one thing as a `select`, and another as a request to DynamoDB. */
import { difference, intersection } from 'es-toolkit';
import type { Brief } from '../../problem/brief.ts';
import { type AccessPath, implies, listBounds, listPathBounds, listPaths, rankPath } from '../access.ts';
import { endsFlow, listBranches } from '../branches.ts';
import { findKnownNames, findStore, findTable, listStatements } from '../names.ts';
import {
  flattenStatements,
  listConjuncts,
  listExpressions,
  listReferences,
  listTestedColumns,
  sendsNames,
} from '../queries.ts';
import { getEntryCondition } from '../sparse-indexes.ts';
import type { Condition, Expression, Flow, FlowDesign, Mistake, Statement, StatementOf } from '../syntax.ts';

type Read = StatementOf<'select'>;

const isAwsRead = (one: Statement): one is Read =>
  one.verb === 'select' && /get|query|scan/i.test(one.awsRequest?.verb ?? '');

/** Whether every item that a key or an index leads to passes a test. */
function isKeyCondition(path: AccessPath, test: Condition): boolean {
  if (implies(getEntryCondition({ where: path.indexWhere, requiredColumns: path.columns }), test))
    return true;
  const searched = listPathBounds(path).map(({ column }) => column);
  return (
    difference(listTestedColumns(test), path.columns).length === 0 &&
    listBounds(test).some(({ column }) => searched.includes(column))
  );
}

/** Lists the tests that reach DynamoDB. In `:cursor is null or at < :cursor`, the service decides the first part. */
const listSentTests = (where: Condition | undefined): Condition[] =>
  listConjuncts(where).flatMap((test) => {
    const sent = test.kind === 'or' ? test.operands.filter((one) => listTestedColumns(one).length > 0) : [];
    return sent.length === 1 ? listSentTests(sent[0]) : test;
  });

/**
 * Returns a column that DynamoDB could test only after it has applied the read's limit.
 * See https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Query.Other.html.
 */
export function findFilterAfterLimit(
  design: FlowDesign,
  { table: name, where, limit }: Read,
): string | undefined {
  const table = findTable(design, name);
  if (!limit || !table || findStore(design, table.name)?.type !== 'dynamodb') return undefined;
  if (listPaths(table, where).some(({ isUnique }) => isUnique)) return undefined;
  const tests = listSentTests(where);
  const paths = listPaths(table, where, tests.flatMap(listBounds));
  const bestRank = Math.max(...paths.map(rankPath));
  const filtered = paths
    .filter((path) => rankPath(path) === bestRank)
    .map((path) => tests.flatMap((test) => (isKeyCondition(path, test) ? [] : listTestedColumns(test))));
  return filtered.every((columns) => columns.length > 0) ? filtered[0]?.[0] : undefined;
}

/** Whether a condition holds right after a read has found nothing, or undefined if that doesn't settle it. */
function holdsAfterMiss(condition: Condition, { outputs }: Read): boolean | undefined {
  const isMissing = (value: Expression) =>
    value.kind === 'name' && outputs.some(({ name, aggregate }) => name === value.name && !aggregate);
  if (condition.kind === 'found') return Boolean(condition.isNegated);
  if (condition.kind === 'null') return isMissing(condition.value) ? !condition.isNegated : undefined;
  return undefined;
}

/** Lists the statements that may run after a read without an `else` has found nothing. */
function listStepsAfterMiss({ statements }: Flow, read: Read): Statement[] {
  const all = flattenStatements(statements);
  const exit = all
    .flatMap(listBranches)
    .findLast((one) => endsFlow(one) && flattenStatements(one).includes(read));
  const reachable = exit ? flattenStatements(exit) : all;
  const later = reachable.slice(reachable.indexOf(read) + 1);
  const [next] = later;
  if (next?.verb !== 'if') return later;
  const holds = holdsAfterMiss(next.condition, read);
  if (holds === undefined) return later;
  const [onMiss = [], onHit = []] = holds ? [next.exit, next.otherwise] : [next.otherwise, next.exit];
  return endsFlow(onMiss) ? flattenStatements(onMiss) : difference(later, flattenStatements(onHit));
}

/** A reply or a test usually means the value that was read, even if there is none. */
function passesOn({ calls }: Brief, step: Statement, name: string): boolean {
  if (step.verb === 'return' || step.verb === 'if') return false;
  const fields = (step.verb === 'call' && calls[step.name]?.fields) || [];
  return sendsNames(step) || [...fields, ...listReferences('name', listExpressions(step))].includes(name);
}

/** Checks the reads that are written as `GetItem`, `Query` and the like. A `select` keeps the meaning that stored designs rely on. */
export function* checkAwsReads(brief: Brief, design: FlowDesign): Generator<Mistake> {
  if (!listStatements(design).some(isAwsRead)) return;
  const { fromTrigger } = findKnownNames(brief, design);
  const allFields = Object.values(brief.operations).flatMap(({ fields }) => fields);
  for (const flow of design.flows) {
    const fields =
      flow.trigger.kind === 'change' ? [] : intersection(allFields, [...(fromTrigger.get(flow) ?? [])]);
    for (const read of flattenStatements(flow.statements)) {
      if (!isAwsRead(read)) continue;
      const { line, outputs, exit } = read;
      const filter = findFilterAfterLimit(design, read);
      if (filter)
        yield {
          line,
          message: `The test of \`${filter}\` is a filter. DynamoDB applies the limit before the filter, so it can return nothing although an item matches. Remove the limit, put \`${filter}\` in the key of an index, or write \`select\` if your service keeps paging until the limit is filled.`,
        };
      // An `else` keeps the names as they were.
      const later = exit ? [] : listStepsAfterMiss(flow, read);
      for (const { name, column, aggregate } of outputs) {
        const user = !aggregate && fields.includes(name) && later.find((step) => passesOn(brief, step, name));
        if (user)
          yield {
            line,
            message: `If there is no item, this replaces the request’s \`:${name}\` with null, which line ${user.line} then uses. Give the attribute another name, as in \`${column} as stored_${name}\`, or add \`else return …\`.`,
          };
      }
    }
  }
}
