/** The engine of durable workflows. Owns the record of each execution, and a run's `execution`. */

import { requireDefined } from '@quorum/util';
import { findWorkflow, flattenStatements } from '../notation/queries.ts';
import type { Flow, StatementOf, Workflow } from '../notation/syntax.ts';
import type { Fields } from '../problem/specification.ts';
import type { WorldAccess } from './access.ts';
import { createRun, type Frame, RETRY_DELAY_SECONDS } from './frame.ts';
import { findWait, type Instruction } from './instruction.ts';
import { EXPIRES, getExecutionTable, type WorldLayout } from './layout.ts';
import { abandonAttempt, hasStepInFlight, RUNNING, type Run } from './run.ts';
import { getAddress, getTableName } from './storage.ts';
import { toSingle } from './values.ts';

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

  /** Whether the execution's run can go on, as opposed to being in a `wait` or a backoff. */
  isReady({ phase }: Run, instruction: Instruction): boolean {
    const wait = findWait(instruction);
    if (!wait || phase.kind !== 'waiting') return phase.wakesAt === undefined;
    return (
      (wait.delay !== undefined && phase.wakesAt === undefined) ||
      (wait.signal !== undefined && this.#countSignals(wait.signal) > 0) ||
      (instruction.onCancel !== undefined && this.isCanceled)
    );
  }
}

export const getExecution = ({ layout, world, run }: Frame): Execution =>
  new Execution(layout, world, requireDefined(run.execution, 'the execution of a workflow'));

/** Returns whether the engine accepts a `start`, a `signal` or a `cancel`. */
export function sendCommand(frame: Frame, { queue, command, signal = '' }: StatementOf<'send'>): boolean {
  const { program, layout, world, names } = frame;
  const flow = requireDefined(findWorkflow(program.design, queue), `the workflow ${queue}`);
  const workflow = requireDefined(flow.workflow, `the workflow ${queue}`);
  const execution = new Execution(layout, world, Execution.getAddress(workflow, names));
  if (command === 'signal') return execution.addSignal(flow, signal);
  if (command === 'cancel') return execution.cancel();
  if (!execution.start(workflow, names)) return false;
  frame.runs.push({
    ...createRun(program, program.design.flows.indexOf(flow), names),
    execution: execution.address,
  });
  return true;
}

/**
 * Lets the engine act before the next instruction, and returns whether it did. Scheduling a step is separate from its
 * effect, because a cancellation can arrive in between.
 */
export function runEngine(frame: Frame): boolean {
  const { flow, run, before } = frame;
  const instruction = frame.getInstruction();
  const { onCancel } = instruction;
  const wait = findWait(instruction);
  const isInFlight = hasStepInFlight(run);
  const isCanceledAtOnce = flow.workflow?.cancellation === 'at once';
  const canStop = onCancel !== undefined && (!isInFlight || isCanceledAtOnce);
  if (canStop && getExecution(frame).isCanceled) {
    if (isInFlight) frame.runs.push(abandonAttempt(run));
    frame.events.push({ kind: isInFlight ? 'cancel in flight' : 'cancel', run: before });
    run.next = onCancel;
  } else if (run.phase.kind === 'running' && wait) {
    const seconds = frame.evaluateDelay(wait);
    run.phase = { kind: 'waiting', wakesAt: seconds > 0 ? frame.trueTime + seconds : undefined };
    return true;
  } else if (run.phase.kind === 'running' && onCancel !== undefined) {
    run.phase = { kind: 'scheduled' };
    // Only here does a trace need to show that a step began earlier than it took effect.
    if (isCanceledAtOnce) frame.events.push({ kind: 'schedule', run: before });
    return true;
  }
  run.phase = RUNNING;
  return run.next === onCancel;
}

/** A workflow tries only the step that failed again, after a while. */
export function backOff(frame: Frame): void {
  frame.run.phase = { kind: 'backing off', wakesAt: frame.trueTime + RETRY_DELAY_SECONDS };
  frame.events.push({ kind: 'retry', run: frame.before });
}
