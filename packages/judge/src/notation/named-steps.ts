/** Replaces each `run NAME` with the statements of `steps NAME:`, so that no test has to know about named steps. */
import { findClosestMatch } from '@quorum/util';
import { flattenStatements, mapBranches } from './queries.ts';
import type { FlowDesign, NotationError, Statement, StatementOf } from './syntax.ts';

/** Lists the mistakes in the declarations themselves. Steps that nothing runs would never have their names checked. */
function checkDeclarations({ flows, namedSteps }: FlowDesign): NotationError[] {
  const statements = flattenStatements([...flows, ...namedSteps].flatMap((one) => one.statements));
  return namedSteps.flatMap(({ name, line }, index) => {
    if (namedSteps.findIndex((one) => one.name === name) < index)
      return { line, message: `\`${name}\` is already declared.` };
    if (statements.some((one) => one.verb === 'run' && one.name === name)) return [];
    return { line, message: `Nothing runs these steps. Add \`run ${name}\` to a flow, or remove them.` };
  });
}

/**
 * Each flow gets its own copies of the statements, which keep the lines on which they are written.
 *
 * @param maxStatements The most statements that the flows may have afterward, counting each `run` as one too. This
 *   bounds the work, because steps that run other steps twice double at every level.
 * @returns The design, which lacks the steps of any `run` that has a mistake.
 */
export function expandNamedSteps(
  design: FlowDesign,
  maxStatements: number,
): { design: FlowDesign; errors: NotationError[] } {
  const errors = checkDeclarations(design);
  let count = 0;

  function refuse({ line }: Statement, message: string): Statement[] {
    errors.push({ line, message });
    return [];
  }

  /** @param callers The `run` statements that lead here, starting with the one in the flow. */
  function expandRun(run: StatementOf<'run'>, callers: readonly StatementOf<'run'>[]): Statement[] {
    const { name } = run;
    const steps = design.namedSteps.find((one) => one.name === name);
    if (callers.some((caller) => caller.name === name))
      return refuse(run, `\`${name}\` would run itself. To repeat work, \`send\` to a queue.`);
    if (steps) return expand(steps.statements, [...callers, run]);
    const closest = findClosestMatch(
      name,
      design.namedSteps.map((one) => one.name),
    );
    const advice = closest ? `Did you mean \`${closest}\`?` : `Declare them below a line \`steps ${name}:\`.`;
    return refuse(run, `There are no steps named \`${name}\`. ${advice}`);
  }

  function expand(statements: readonly Statement[], callers: readonly StatementOf<'run'>[]): Statement[] {
    return statements.flatMap((statement): Statement | Statement[] => {
      if (++count === maxStatements + 1)
        refuse(
          callers[0] ?? statement,
          `A design can have at most ${maxStatements} statements, and named steps count each time that they are run.`,
        );
      if (count > maxStatements) return [];
      if (statement.verb === 'run') return expandRun(statement, callers);
      return {
        ...statement,
        ...(callers[0] && { runLine: callers[0].line }),
        ...mapBranches(statement, (branch) => expand(branch, callers)),
        ...(statement.verb === 'transaction' && { statements: expand(statement.statements, callers) }),
      };
    });
  }

  const flows = design.flows.map((flow) => ({ ...flow, statements: expand(flow.statements, []) }));
  return { design: { ...design, flows }, errors };
}
