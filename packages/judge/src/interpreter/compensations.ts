/** Links the instructions of a workflow to the compensations that a failure or a cancellation leads to. */
import { endsFlow, listBranches } from '../notation/branches.ts';
import { FAILED_STATUS, type Flow, type Statement } from '../notation/syntax.ts';
import { END, type Instruction } from './instruction.ts';

/** A workflow that has taken an early return finishes its steps, and so does one that is compensating. */
const listCancelable = (block: readonly Statement[]): Statement[] =>
  block.flatMap((one) => [
    one,
    ...(one.verb === 'transaction'
      ? [one.statements]
      : listBranches(one).filter((branch) => branch === one.otherwise || !endsFlow(branch))
    ).flatMap(listCancelable),
  ]);

/** Marks the steps of a workflow, and leads each failure and cancellation through the compensations so far, latest first. */
export function linkWorkflow({ statements, workflow }: Flow, instructions: readonly Instruction[]): void {
  const cancelable = workflow?.cancellation ? listCancelable(statements) : [];
  let compensations = END;
  /** The `compensate` whose steps these are. They come right after it. */
  let registration: Instruction | undefined;
  for (const [index, instruction] of instructions.entries()) {
    if (index === registration?.next) {
      compensations = registration.exit ?? END;
      registration = undefined;
    }
    if (instruction.kind !== 'statement' || instruction.transaction !== undefined) continue;
    const { statement } = instruction;
    if (statement.verb === 'return')
      instruction.next = registration || statement.status === FAILED_STATUS ? compensations : END;
    else if (statement.verb === 'compensate') registration = instruction;
    else if (statement.verb !== 'if') {
      instruction.isWorkflowStep = statement.verb !== 'wait';
      // A statement that uses a sequence has been put in a transaction of its own.
      const parts = statement.verb === 'transaction' ? [statement, ...statement.statements] : [statement];
      if (parts.some((part) => cancelable.includes(part))) instruction.onCancel = compensations;
    }
  }
}
