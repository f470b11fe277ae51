import { endsFlow, listBranches } from '../notation/branches.ts';
import {
  FAILED_STATUS,
  type Flow,
  flattenStatements,
  type Statement,
  type StatementOf,
  type Workflow,
} from '../notation/syntax.ts';
import type { Fields } from '../problem/specification.ts';
import type { WorldAccess } from './access.ts';
import { END, type Instruction } from './instruction.ts';
import { EXPIRES, getExecutionTable, type WorldLayout } from './layout.ts';
import type { Run } from './state.ts';
import { getAddress, getTableName } from './storage.ts';
import { toSingle } from './values.ts';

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

export const findWait = (instruction: Instruction): StatementOf<'wait'> | undefined =>
  instruction.kind === 'statement' && instruction.statement.verb === 'wait'
    ? instruction.statement
    : undefined;

/** Returns the attempt at a run's next step as a run of its own, which ends with that step. */
export const abandonAttempt = ({ flow, next, names, start }: Run): Run => ({
  flow,
  next,
  names,
  start,
  hasStarted: true,
  isAbandoned: true,
});

/** The record of an execution counts each signal that no `wait` has taken yet in a column of its own. */
const getSignalColumn = (signal: string) => `signal ${signal}`;

/** What the engine knows of one workflow ID. */
export class Execution {
  readonly address: string;
  readonly #world: WorldAccess;
  readonly #layout: WorldLayout;

  constructor(layout: WorldLayout, world: WorldAccess, address: string) {
    this.#layout = layout;
    this.#world = world;
    this.address = address;
  }

  static getAddress({ name, id }: Workflow, names: Fields): string {
    return getAddress({ name: getExecutionTable(name), key: id }, names);
  }

  get #row(): Fields | undefined {
    return this.#world.get(this.#layout.getRows(getTableName(this.address)), this.address);
  }

  set #row(row: Fields | undefined) {
    this.#world.set(this.#layout.getRows(getTableName(this.address)), this.address, row);
  }

  get #isOpen(): boolean {
    return this.#row !== undefined && this.#row.status !== 'closed';
  }

  get isCanceled(): boolean {
    return this.#row?.status === 'canceled';
  }

  /** Returns false if the ID is taken. */
  start({ id }: Workflow, names: Fields): boolean {
    if (this.#row) return false;
    this.#row = { id: id.map((name) => toSingle(names[name])).join(', '), status: 'running' };
    return true;
  }

  /** Returns false unless the execution is open. It notices the request later, if it has a step left. */
  cancel(): boolean {
    if (!this.#isOpen) return false;
    this.#row = { ...this.#row, status: 'canceled' };
    return true;
  }

  /** Returns false unless the execution is open. It keeps no more signals than it has waits for, so that repeats end. */
  addSignal({ statements }: Flow, signal: string): boolean {
    if (!this.#isOpen) return false;
    const waits = flattenStatements(statements).filter((one) => one.verb === 'wait' && one.signal === signal);
    this.#setSignals(signal, Math.min(waits.length, this.#countSignals(signal) + 1));
    return true;
  }

  /** Returns whether there was such a signal to take. */
  takeSignal(signal: string): boolean {
    const count = this.#countSignals(signal);
    if (count > 0) this.#setSignals(signal, count - 1);
    return count > 0;
  }

  #countSignals(signal: string): number {
    return Number(this.#row?.[getSignalColumn(signal)] ?? 0);
  }

  #setSignals(signal: string, count: number): void {
    this.#row = { ...this.#row, [getSignalColumn(signal)]: count };
  }

  close({ uniqueSeconds }: Workflow, now: number): void {
    this.#row = uniqueSeconds
      ? { id: this.#row?.id ?? null, status: 'closed', [EXPIRES]: now + uniqueSeconds }
      : undefined;
  }

  /** Whether the execution's run can go on, as opposed to being in a `wait` or a backoff. The clock clears a `wakesAt` that has come. */
  isReady(run: Run, instruction: Instruction): boolean {
    const wait = findWait(instruction);
    if (!wait || !run.isScheduled) return run.wakesAt === undefined;
    return (
      (wait.delay !== undefined && run.wakesAt === undefined) ||
      (wait.signal !== undefined && this.#countSignals(wait.signal) > 0) ||
      (instruction.onCancel !== undefined && this.isCanceled)
    );
  }
}
