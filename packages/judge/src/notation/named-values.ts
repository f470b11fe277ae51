/**
 * The judge finds thresholds, deadlines and page sizes in the text of the statements that use them. Giving a value a
 * name must not hide it, so this puts the formula back wherever that means the same. A time keeps its name, but is
 * compared as it would be without one.
 */

import { cloneDeepWith } from 'es-toolkit';
import type { Brief } from '../problem/brief.ts';
import { endsFlow, listBranches } from './branches.ts';
import { listNewNames, listStatements } from './names.ts';
import {
  flattenExpression,
  flattenStatements,
  hasNow,
  listAssignments,
  listExpressions,
  listFlowConditions,
  listOperands,
  listReferences,
  listTerms,
  mapBranches,
  usesFound,
} from './queries.ts';
import type { Expression, Flow, FlowDesign, Statement } from './syntax.ts';

/** A chain of names that each use the last one twice would otherwise double with every statement. */
const MAX_TERMS = 20;

/** The value of a time, a new ID or `found` depends on where it is computed, so it keeps its name. */
function canInline(value: Expression): boolean {
  const terms = listTerms([value]);
  return (
    terms.length <= MAX_TERMS &&
    terms.every(({ kind }) => kind === 'name' || kind === 'literal') &&
    !flattenExpression(value).some((part) => part.kind === 'case' && usesFound(part.condition))
  );
}

/** Drops the formulas of these names, and those that use them. */
function forget(formulas: Map<string, Expression>, names: readonly string[]): void {
  for (const [name, value] of formulas)
    if ([name, ...listReferences('name', [value])].some((one) => names.includes(one))) formulas.delete(name);
}

function inlineBlock(
  brief: Pick<Brief, 'calls'>,
  statements: readonly Statement[],
  formulas: Map<string, Expression>,
): Statement[] {
  return statements.map((original) => {
    const { exit, otherwise, onTimeout, ...body } = original;
    if (body.verb === 'transaction')
      return { ...body, statements: inlineBlock(brief, body.statements, formulas) };
    // A later row sees the names that an earlier one has set.
    if (body.verb === 'loop')
      forget(
        formulas,
        flattenStatements(exit ?? []).flatMap((one) => listNewNames(brief, one)),
      );
    const statement: Statement = {
      ...cloneDeepWith(body, (node) => (node?.kind === 'name' ? formulas.get(node.name) : undefined)),
      ...mapBranches(original, (branch) => inlineBlock(brief, branch, new Map(formulas))),
    };
    const rejoining = listBranches(statement).filter((branch) => !endsFlow(branch));
    const newNames = [statement, ...rejoining.flatMap(flattenStatements)].flatMap((one) =>
      listNewNames(brief, one),
    );
    forget(formulas, newNames);
    if (statement.verb === 'compute')
      for (const { name, value } of statement.results)
        if (canInline(value) && !listReferences('name', [value]).some((used) => newNames.includes(used)))
          formulas.set(name, value);
    return statement;
  });
}

/** Lists the names that a design reads, including those that a call, a queue or a trigger takes without an expression. */
const listUsedNames = ({ calls }: Pick<Brief, 'calls'>, design: FlowDesign): string[] => [
  ...listReferences('name', [
    ...listStatements(design).flatMap(listExpressions),
    ...design.flows.flatMap(listFlowConditions).flatMap(({ where }) => listOperands(where)),
  ]),
  ...Object.values(calls).flatMap(({ fields }) => fields),
  ...design.components.flatMap(({ key = [] }) => key),
  ...design.flows.flatMap(({ lease, routing, workflow }) =>
    [lease ?? [], routing?.name ?? [], workflow?.id ?? []].flat(),
  ),
];

/** Drops each statement whose names nothing needs any longer, unless its block would be left empty. */
function dropUnused(block: readonly Statement[], used: readonly string[]): readonly Statement[] {
  const kept = block.filter(
    (one) =>
      one.verb !== 'compute' ||
      one.results.some(({ name, value }) => used.includes(name) || !canInline(value)),
  );
  return (kept.length > 0 ? kept : block).map((one) => ({
    ...one,
    ...mapBranches(one, (branch) => dropUnused(branch, used)),
    ...(one.verb === 'transaction' && { statements: dropUnused(one.statements, used) }),
  }));
}

export function inlineNamedValues(brief: Pick<Brief, 'calls'>, design: FlowDesign): FlowDesign {
  if (!listStatements(design).some(({ verb }) => verb === 'compute')) return design;
  const flows = design.flows.map((flow) => ({
    ...flow,
    statements: inlineBlock(brief, flow.statements, new Map()),
  }));
  const used = listUsedNames(brief, { ...design, flows });
  return {
    ...design,
    flows: flows.map((flow) => ({ ...flow, statements: dropUnused(flow.statements, used) })),
  };
}

/** Lists the names for `now`, perhaps with something added or subtracted. */
function listClockReadings(statements: readonly Statement[]): string[] {
  const names: string[] = [];
  const movesWithClock = (value: Expression): boolean =>
    value.kind === 'now' ||
    (value.kind === 'name' && names.includes(value.name)) ||
    (value.kind === '+' && [value.left, value.right].some(movesWithClock)) ||
    (value.kind === '-' && !movesWithClock(value.right) && movesWithClock(value.left));
  for (const { name, value } of statements.flatMap((one) => (one.verb === 'compute' ? one.results : [])))
    if (movesWithClock(value)) names.push(name);
  return names;
}

/**
 * A comparison takes `now` to be a moment later than a stored time that equals it. This marks the named times for which
 * the same is true, which leaves out one that is compared with a column in which that very time is stored.
 */
export function markClockReadings(design: FlowDesign): FlowDesign {
  const all = listStatements(design);
  if (listClockReadings(all).length === 0) return design;
  const isStored = (name: string, columns: readonly string[]) =>
    all
      .flatMap(listAssignments)
      .some(({ column, value }) => value.kind === 'name' && value.name === name && columns.includes(column));
  const flows = design.flows.map((flow): Flow => {
    const readings = listClockReadings(
      flow.trigger.kind === 'message' ? all : flattenStatements(flow.statements),
    );
    return cloneDeepWith(flow, (test) => {
      if (test?.kind !== 'comparison' || ['=', '!='].includes(test.operator)) return undefined;
      const operands = listOperands(test);
      if (hasNow(operands)) return undefined;
      const isBare = operands.every((operand) => !('left' in operand));
      const columns = isBare ? listReferences('column', operands) : [];
      return cloneDeepWith(test, (term) =>
        term?.kind === 'name' && readings.includes(term.name) && !isStored(term.name, columns)
          ? { ...term, isClockReading: true }
          : undefined,
      );
    });
  });
  return { ...design, flows };
}
