/** Works out from a design's text how long each step can be in flight without a disturbance, and which locks it holds then. */

import { getElementOrThrow } from '@quorum/util';
import { usesSequence } from '../notation/ids.ts';
import { findCache, listStatements } from '../notation/names.ts';
import {
  findFixedDelay,
  findTtl,
  flattenStatements,
  hasNow,
  isTableStatement,
  listAssignments,
  listExpressions,
  listTerms,
  receivesFrom,
} from '../notation/queries.ts';
import type { FlowDesign, Statement } from '../notation/syntax.ts';
import type { Specification } from '../problem/specification.ts';
import { TIMING } from '../problem/timing.ts';
import type { CompiledFlow, Instruction } from './instruction.ts';
import { listExecutionTables } from './layout.ts';

export interface StepBound {
  /**
   * The clock stands still between steps, so a step also answers for the time of those before it. This is the longer of
   * its own bound and the longest deadline that the work can have used up since it set that deadline.
   */
  seconds: number;
  /** How much of that time can pass before the step begins, because its message or change is delivered late. */
  readonly lateStartSeconds: number;
  /** The tables in which the work has taken a lock that expires. */
  readonly lockedTables: Set<string>;
}

/** Returns the time until the deadline that a statement sets, or undefined if it sets none. A computed one counts as 0. */
function findDeadlineSeconds(statement: Statement): number | undefined {
  if (statement.verb === 'send' || statement.verb === 'wait') return findFixedDelay(statement);
  if (findTtl(statement)) return findTtl(statement);
  const terms = listTerms(
    statement.verb === 'compute'
      ? listExpressions(statement)
      : listAssignments(statement).map(({ value }) => value),
  );
  if (!terms.some(({ kind }) => kind === 'now')) return undefined;
  return Math.max(
    0,
    ...terms.map((term) => (term.kind === 'literal' && term.isDuration ? Number(term.value) : 0)),
  );
}

/** Counts the statements that set a deadline. Each of them can add one more wait to a chain of delays. */
export const countDeadlines = (design: FlowDesign): number =>
  listStatements(design).filter((statement) => findDeadlineSeconds(statement) !== undefined).length;

/** Lists the tables whose rows go away by themselves: by a TTL, or by a timer that does nothing but delete them. */
export function listExpiringTables(design: FlowDesign): Set<string> {
  const swept = design.flows.flatMap(({ trigger, statements }) => {
    const work = flattenStatements(statements).filter(({ verb }) => verb !== 'return' && verb !== 'compute');
    return trigger.kind === 'timer' && work.every(({ verb }) => verb === 'delete') ? work : [];
  });
  const withTtl = listStatements(design).filter(findTtl);
  const names = [...swept, ...withTtl].filter(isTableStatement).map(({ table }) => table);
  return new Set([...names.filter((name) => !findCache(design, name)), ...listExecutionTables(design)]);
}

interface Flows {
  readonly specification: Specification;
  readonly flows: readonly CompiledFlow[];
}

function getOwnSeconds({ specification, flows }: Flows, flow: number, index: number): number {
  const { flow: source, instructions } = getElementOrThrow(flows, flow);
  const instruction = getElementOrThrow(instructions, index);
  const statement = instruction.kind === 'statement' ? instruction.statement : undefined;
  const isDelivered =
    instruction.isWorkflowStep || (index === 0 && ['message', 'change'].includes(source.trigger.kind));
  const deliverySeconds = isDelivered ? TIMING.deliverySeconds + (source.batchSeconds ?? 0) : 0;
  if (statement?.verb === 'call')
    return deliverySeconds + (specification.calls?.[statement.name]?.p99Ms ?? 0) / 1000;
  const isInService =
    instruction.kind === 'begin' ||
    instruction.kind === 'generate ids' ||
    instruction.kind === 'read clock' ||
    instruction.kind === 'leave transaction' ||
    statement?.verb === 'if' ||
    statement?.verb === 'loop' ||
    statement?.verb === 'return' ||
    (statement?.verb === 'compute' && !usesSequence(listExpressions(statement)));
  return deliverySeconds + (isInService ? 0 : TIMING.statementSeconds);
}

/** Once a run has used the clock or handed work on, a late delivery would have moved that too, so it no longer counts. */
function getLateStartSeconds({ flow, instructions }: CompiledFlow, index: number): number {
  if (flow.trigger.kind !== 'message' && flow.trigger.kind !== 'change') return 0;
  const fixesTime = (statement: Statement) =>
    statement.verb === 'send' ||
    findDeadlineSeconds(statement) !== undefined ||
    hasNow(listExpressions(statement));
  return instructions.slice(0, index).some((one) => one.kind === 'statement' && fixesTime(one.statement))
    ? 0
    : TIMING.deliverySeconds + (flow.batchSeconds ?? 0);
}

/** A loop without a lower `limit` is taken to have this many rows, each of which uses up some time. */
const MAX_LAPS = 1000;

/** Calls `visit` for each instruction that can follow one, in its own flow or in those that it sets off, with the time until its end. */
function visitLaterSteps(
  program: Flows,
  start: { flow: number; index: number },
  visit: (instruction: Instruction, seconds: number) => void,
): void {
  const enteredFlows = new Set([start.flow]);
  // Branches join again, so only a longer way to an instruction is followed further.
  const longest = new Map<Instruction, number>();
  const { instructions } = getElementOrThrow(program.flows, start.flow);
  const loop = instructions.find(
    (one, index) =>
      one.kind === 'statement' &&
      one.statement.verb === 'loop' &&
      index < start.index &&
      start.index < one.next,
  );
  const isInSameLoop = ({ flow, index }: typeof start) => flow === start.flow && index < (loop?.next ?? 0);
  const pending = [{ ...start, seconds: 0, laps: 0 }];
  for (const { flow, index, seconds, laps } of pending) {
    const instruction = getElementOrThrow(getElementOrThrow(program.flows, flow).instructions, index);
    const statement = instruction.kind === 'statement' ? instruction.statement : undefined;
    const following = [instruction.next, instruction.exit ?? -1, instruction.onTimeout ?? -1]
      .filter((next) => next >= 0)
      .map((next) => ({ flow, index: next }));
    for (const [other, { flow: receiver }] of program.flows.entries()) {
      const { trigger } = receiver;
      const isSetOff =
        statement?.verb === 'send'
          ? receivesFrom(receiver, statement.queue)
          : statement &&
            isTableStatement(statement) &&
            statement.verb !== 'select' &&
            trigger.kind === 'change' &&
            trigger.table === statement.table;
      if (!isSetOff || enteredFlows.has(other)) continue;
      enteredFlows.add(other);
      following.push({ flow: other, index: 0 });
    }
    for (const next of following) {
      const total = seconds + getOwnSeconds(program, next.flow, next.index);
      const later = getElementOrThrow(getElementOrThrow(program.flows, next.flow).instructions, next.index);
      const nextLaps = next.flow === flow ? laps + Number(next.index <= index) : 0;
      if (total <= (longest.get(later) ?? -1) || nextLaps > Math.min(later.maxRows ?? Infinity, MAX_LAPS))
        continue;
      longest.set(later, total);
      // A later row of the same loop sets a deadline of its own.
      if (nextLaps === 0 || !isInSameLoop(next)) visit(later, total);
      pending.push({ ...next, seconds: total, laps: nextLaps });
    }
  }
}

/** @param timeOffsets The durations that conditions add to a stored time, which turn a plain `now` into a deadline. */
export function findStepBounds(program: Flows, timeOffsets: readonly number[]): Map<Instruction, StepBound> {
  const steps = program.flows.flatMap(({ instructions }, flow) =>
    instructions.map((instruction, index) => ({ instruction, flow, index })),
  );
  const bounds = new Map(
    steps.map(({ instruction, flow, index }): [Instruction, StepBound] => [
      instruction,
      {
        seconds: getOwnSeconds(program, flow, index),
        lateStartSeconds: getLateStartSeconds(getElementOrThrow(program.flows, flow), index),
        lockedTables: new Set(),
      },
    ]),
  );
  for (const { instruction, ...position } of steps) {
    if (instruction.kind !== 'statement') continue;
    const { statement } = instruction;
    const deadlineSeconds = findDeadlineSeconds(statement);
    if (deadlineSeconds === undefined) continue;
    // A write takes a lock only if its flow acts on whether it succeeded.
    const next = getElementOrThrow(program.flows, position.flow).instructions[instruction.next];
    const isChecked =
      statement.exit !== undefined || (next?.kind === 'statement' && next.statement.verb === 'if');
    const durations =
      statement.verb === 'send' || statement.verb === 'wait'
        ? [deadlineSeconds]
        : timeOffsets.map((offset) => deadlineSeconds + offset);
    visitLaterSteps(program, position, (later, seconds) => {
      const bound = bounds.get(later) as StepBound;
      bound.seconds = Math.max(bound.seconds, ...durations.filter((duration) => duration <= seconds));
      if (isTableStatement(statement) && isChecked && !later.isIndependent)
        bound.lockedTables.add(statement.table);
    });
  }
  return bounds;
}
