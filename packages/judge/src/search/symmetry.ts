/** Decides whether a search may take a state and its mirror image, in which clients A and B are exchanged, for one. */

import { isEqual } from 'es-toolkit';
import type { Machine } from '../interpreter/machine.ts';
import type { State } from '../interpreter/move.ts';
import { isCode } from '../notation/ids.ts';
import { traceLineage } from '../notation/lineage.ts';
import { listStatements } from '../notation/names.ts';
import {
  flattenExpression,
  flattenStatements,
  isChoice,
  isTableStatement,
  listExpressions,
  listFlowConditions,
  listOrderComparisons,
} from '../notation/queries.ts';
import type { Expression, Flow, FlowDesign } from '../notation/syntax.ts';
import { CLIENT_SUFFIX } from '../problem/history.ts';
import type { Scenario, Script } from '../problem/specification.ts';

/** Two values that a flow puts in order. Their columns are those of `table`. */
interface Ordering {
  readonly flow: Flow;
  readonly table: string;
  readonly values: readonly Expression[];
}

const listOrderings = ({ flows }: FlowDesign): Ordering[] =>
  flows.flatMap((flow) => [
    ...listFlowConditions(flow).flatMap(({ table, where }) =>
      listOrderComparisons(where).flatMap(({ left, right }) =>
        right.map((one) => ({ flow, table, values: [left, one] })),
      ),
    ),
    ...flattenStatements(flow.statements).flatMap((statement) => {
      const { table, outputs } = isTableStatement(statement) ? statement : { table: '', outputs: [] };
      const pairs = listExpressions(statement)
        .flatMap(flattenExpression)
        .flatMap((part) => (part.kind === 'min' || part.kind === 'max' ? [[part.left, part.right]] : []));
      const columns = outputs.flatMap(({ aggregate, column: name = '' }): Expression[][] =>
        aggregate === 'min' || aggregate === 'max' ? [[{ kind: 'column', name }]] : [],
      );
      return [...pairs, ...columns].map((values) => ({ flow, table, values }));
    }),
  ]);

const isNumberOrConstant = (value: Expression): boolean =>
  'left' in value ? !isChoice(value) : value.kind === 'now' || value.kind === 'literal';

/** Whether the design can compare a text that belongs to A with one that belongs to B, in which case A's is the lesser. */
function ordersClients({ program: { specification, design }, environment }: Machine): boolean {
  const orderings = listOrderings(design).filter(({ values }) => !values.some(isNumberOrConstant));
  if (orderings.length === 0) return false;
  const lineage = traceLineage(specification, design);
  const fields = environment.getFields('A');
  return orderings.some(({ flow, table, values }) =>
    values.every(
      (value) =>
        lineage
          .traceSources(value, flow, table)
          .origins.some((one) => `${fields[one]}`.match(CLIENT_SUFFIX)) ||
        lineage.listGenerators(value, flow, table).some((one) => one.kind === 'uuid' || isCode(one)),
    ),
  );
}

function isScenarioSymmetric({ clients, later = [], clientFields, refusedCalls }: Scenario): boolean {
  const swap = ([client, ...requests]: Script): Script => [
    client === 'A' ? 'B' : client === 'B' ? 'A' : client,
    ...requests,
  ];
  const scripts = [clients, later];
  return (
    !clientFields &&
    !refusedCalls &&
    !JSON.stringify(scripts).match(CLIENT_SUFFIX) &&
    scripts.every((phase) => phase.every((script) => phase.some((other) => isEqual(other, swap(script)))))
  );
}

/** Whether exchanging A and B maps the scenario and its first state onto themselves, and the design cannot tell them apart. */
export function isSymmetric(machine: Machine, scenario: Scenario, start: State): boolean {
  const listIds = ({ world, runs }: State) => [world.id, runs.map(({ id }) => id).sort()];
  return (
    (scenario.isSymmetric ?? isScenarioSymmetric(scenario)) &&
    // Taking the first or the last rows favors a client, because A's keys sort first.
    !listStatements(machine.program.design).some(
      (statement) => 'newest' in statement || ('limit' in statement && statement.limit !== undefined),
    ) &&
    isEqual(listIds(start), listIds(machine.getMirror(start))) &&
    !ordersClients(machine)
  );
}
