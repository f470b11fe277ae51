/** Tells work that repeats forever from work that may only be long. */

import { countBy, uniq } from 'es-toolkit';
import type { Machine } from '../interpreter/machine.ts';
import type { Move, State } from '../interpreter/move.ts';
import type { InternedRun } from '../interpreter/run.ts';
import { getTable } from '../notation/names.ts';
import {
  flattenStatements,
  hasNow,
  listAssignments,
  listExpressions,
  listFlowConditions,
  listOperands,
  listTerms,
} from '../notation/queries.ts';
import type { Flow, FlowDesign } from '../notation/syntax.ts';

/** Whether flows only send messages and step counters that nothing tests, so that every round takes the same path. */
function areCountingBlindly(design: FlowDesign, flows: readonly Flow[]): boolean {
  const tested = listTerms(flows.flatMap(listFlowConditions).flatMap(({ where }) => listOperands(where)));
  return flows
    .flatMap(({ statements }) => flattenStatements(statements))
    .every((statement) => {
      if (statement.verb !== 'update') return statement.verb === 'send' || statement.verb === 'transaction';
      const { checks = [], foreignKeys = [], uniqueKeys } = getTable(design, statement.table);
      return (
        [checks, foreignKeys, uniqueKeys, statement.outputs].every(({ length }) => length === 0) &&
        !statement.exit &&
        listAssignments(statement).every(
          ({ column, value }) =>
            (value.kind === '+' || value.kind === '-') &&
            value.left.kind === 'column' &&
            value.left.name === column &&
            value.right.kind === 'literal' &&
            !tested.some((term) => 'name' in term && term.name === column),
        )
      );
    });
}

/** Whether the last move comes back to an earlier state, with at least the same work to do, and nothing can interrupt that. */
export function isRepeating(machine: Machine, moves: readonly Move[]): boolean {
  const { design } = machine.program;
  const recent = moves.slice(moves.length / 2);
  const last = recent.pop()?.state;
  if (!last) return false;
  const indexes = uniq(
    recent.flatMap(({ events }) => events.flatMap((one) => ('run' in one ? one.run.flow : []))),
  );
  const flows = design.flows.filter((_, index) => indexes.includes(index));
  const statements = flows.flatMap((flow) => flattenStatements(flow.statements));
  // A loop without a delay holds up the timers and the clock here, although it may only be waiting for them.
  const mayBeWaiting =
    statements.some(({ verb }) => verb !== 'send') &&
    (hasNow(statements.flatMap(listExpressions)) ||
      machine.clock.findNextDeadline(last) !== undefined ||
      machine.listTicks(last).some(({ state }) => !indexes.includes(state.runs.at(-1)?.value.flow ?? -1)));
  if (mayBeWaiting) return false;

  const isBlind = areCountingBlindly(design, flows);
  const identify = ({ id, value }: InternedRun) => (isBlind ? `${value.flow} ${value.next}` : `${id}`);
  const counts = countBy(last.runs, identify);
  const isCovered = ({ world, runs }: State) =>
    (isBlind || world === last.world) &&
    Object.entries(countBy(runs, identify)).every(([key, count]) => count <= (counts[key] ?? 0));
  return recent.some(({ state }) => isCovered(state));
}
