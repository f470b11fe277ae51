/** The Paths test: does every operation have a flow, can its data reach it, and can each store do what is asked of it? */

import { formatRoundedCount, joinWithAnd } from '@quorum/util';
import { formatExpression } from '../notation/format.ts';
import { countCodes, getIdLength, isCode, isId, isTimeOrderedId } from '../notation/ids.ts';
import { type Lineage, listGeneratedReplies } from '../notation/lineage.ts';
import { getTable, listStatements } from '../notation/names.ts';
import { listExpressions, listFlowConditions, listOperands, listTerms } from '../notation/queries.ts';
import type { FlowDesign } from '../notation/syntax.ts';
import type { Specification } from '../problem/specification.ts';
import type { TestFailure } from '../verdict/index.ts';
import { reject } from './failure.ts';
import { listPageQueries } from './pages.ts';
import { findUnsupportedUses, listConditions } from './store-support.ts';

function* findMissingWork(
  specification: Specification,
  design: FlowDesign,
  lineage: Lineage,
): Generator<TestFailure> {
  const operations = Object.entries(specification.operations).map(([name, operation]) => ({
    ...operation,
    name,
    flow: design.flows.find(({ trigger }) => trigger.kind === 'operation' && trigger.operation === name),
  }));
  const empty = operations.filter(({ flow }) => !flow?.statements.length);
  if (empty.length > 0)
    yield {
      headline: `Nothing handles ${joinWithAnd(empty.map(({ name }) => `\`${name}\``))}.`,
      counterexample: empty.map(({ name, flow }) => ({
        text: `\`on ${name}:\` needs at least one statement, indented below it.`,
        line: flow?.line,
      })),
    };

  const statements = listStatements(design);
  for (const [name, { isRequired, description }] of Object.entries(specification.calls ?? {}))
    if (isRequired && !statements.some((one) => one.verb === 'call' && one.name === name))
      yield reject(`No flow ever calls \`${name}\`.`, `\`${name}\`: ${description}`);

  for (const { name, flow, returns = [], pageSize = 0 } of operations) {
    if (!flow) continue;
    for (const field of returns.filter((one) => lineage.listReplyOrigins(flow, one).length === 0)) {
      const columns = lineage.listTablesWith(field).map((table) => `\`${table.name}\``);
      const storage =
        columns.length > 0
          ? `It is stored in ${joinWithAnd(columns)}, but no \`return\` of \`${name}\` has it.`
          : 'No table stores it.';
      yield reject(`\`${name}\` must return \`:${field}\`, and never does.`, storage, flow.line);
    }
    for (const statement of listPageQueries(specification, design, lineage, { flow, returns })) {
      const table = getTable(design, statement.table);
      const most = Math.min(statement.limit ?? Infinity, table.newest ?? Infinity);
      if (most < pageSize)
        yield reject(
          `\`${name}\` must be able to list ${pageSize} rows.`,
          `\`${statement.text}\` can find at most ${most}.`,
          statement.line,
        );
    }
  }
}

/** Lists the IDs that an operation gives out although they are too long, or too few for the problem's data. */
function* findUnfitCodes(
  { operations, fields }: Specification,
  design: FlowDesign,
  lineage: Lineage,
): Generator<TestFailure> {
  for (const flow of design.flows) {
    const generates = flow.trigger.kind === 'operation' && operations[flow.trigger.operation]?.generates;
    if (!generates) continue;
    const { field, maxLength } = generates;
    const needed = fields[field]?.distinct ?? 0;
    for (const { value, line } of listGeneratedReplies(flow))
      for (const id of lineage.listGenerators(value, flow, '').filter(isId)) {
        const [text, length] = [formatExpression(id), getIdLength(id)];
        if (length > maxLength)
          yield reject(
            `A \`${field}\` can have at most ${maxLength} characters.`,
            `\`${text}\` takes ${length} in base62.`,
            line,
            'id-size',
          );
        if (isCode(id) && countCodes(length) < needed)
          yield reject(
            `The problem needs ${formatRoundedCount(needed)} different values of \`${field}\`.`,
            `\`${text}\` has only ${formatRoundedCount(countCodes(length))}.`,
            line,
            'id-size',
          );
      }
  }
}

/** Lists the comparisons of a time-ordered ID with the clock, whose units differ. */
function* findIdsUsedAsTimes(design: FlowDesign, lineage: Lineage): Generator<TestFailure> {
  if (!listTerms(listStatements(design).flatMap(listExpressions)).some(isTimeOrderedId)) return;
  for (const flow of design.flows)
    for (const { where, table, line } of listFlowConditions(flow))
      for (const comparison of listConditions(where).filter(({ kind }) => kind === 'comparison')) {
        const generators = listOperands(comparison).flatMap((one) =>
          lineage.listGenerators(one, flow, table),
        );
        if (generators.some(isTimeOrderedId) && generators.some(({ kind }) => kind === 'now'))
          yield reject(
            'A time-ordered ID cannot be compared with a time.',
            'It has a timestamp in some of its bits, but is not one. Store `now` in a column of its own, and compare that.',
            line,
          );
      }
}

export function testPaths(
  specification: Specification,
  design: FlowDesign,
  lineage: Lineage,
): TestFailure | undefined {
  const failures = [
    ...findMissingWork(specification, design, lineage),
    ...findUnsupportedUses(design),
    ...findUnfitCodes(specification, design, lineage),
    ...findIdsUsedAsTimes(design, lineage),
  ];
  return failures.find(({ isUndecided }) => !isUndecided) ?? failures[0];
}
