/** Leaves out the generated scenarios, and the faults in them, that can show nothing new about a given design. */
import type { Program } from '../interpreter/program.ts';
import { listCacheChain, listStatements } from '../notation/names.ts';
import { flattenStatements } from '../notation/queries.ts';
import type { Flow, FlowDesign } from '../notation/syntax.ts';
import type { Scenario } from '../problem/specification.ts';

const listCaches = (design: FlowDesign, { statements, forEachRow }: Flow) =>
  [
    ...flattenStatements(statements).flatMap((one) => (one.verb === 'select' ? one.table : [])),
    forEachRow?.table ?? '',
  ].flatMap((table) => listCacheChain(design, table));

/** Whether no other flow can tell that an operation was sent. */
function isUnnoticed(design: FlowDesign, operation: string): boolean {
  const flow = design.flows.find(
    ({ trigger }) => trigger.kind === 'operation' && trigger.operation === operation,
  );
  if (!flow) return false;
  const filled = listCaches(design, flow);
  return (
    flattenStatements(flow.statements).every(({ verb }) =>
      ['select', 'compute', 'if', 'loop', 'return'].includes(verb),
    ) &&
    design.flows.every(
      (other) => other === flow || !listCaches(design, other).some((cache) => filled.includes(cache)),
    )
  );
}

/**
 * A scenario that refuses a call which the design never makes is the same as one that doesn't. A read that leaves no trace,
 * and that owes nothing after a fault or a pause, adds nothing to the runs that have one.
 */
export function pruneScenarios({ design }: Program, scenarios: readonly Scenario[]): Scenario[] {
  const calls = listStatements(design).flatMap((one) => (one.verb === 'call' ? one.name : []));
  return scenarios.flatMap((scenario) => {
    const { isWritten, refusedCalls, addedRead } = scenario;
    if (isWritten === false && refusedCalls && !calls.some((name) => name in refusedCalls)) return [];
    if (!addedRead || !isUnnoticed(design, addedRead)) return scenario;
    return { ...scenario, rules: scenario.rules.map((rule) => ({ ...rule, holds: 'normally' })) };
  });
}
