/** Finds out whether `consistent` would fix a design, so that a verdict doesn't offer the word for a bug that it leaves. */
import { uniq } from 'es-toolkit';
import { findLag } from '../catalog/contracts.ts';
import type { Move } from '../interpreter/move.ts';
import { findLaggingReads, type Program } from '../interpreter/program.ts';
import { isUndecidable } from '../interpreter/sequential.ts';
import { toRowQuery } from '../notation/queries.ts';
import type { FlowDesign, StatementOf } from '../notation/syntax.ts';
import type { Scenario } from '../problem/specification.ts';
import type { Violation } from './index.ts';

/** Returns the query of an event that went to a lagging copy only because it doesn't say `consistent`. */
export function findStalePlainRead(
  design: FlowDesign,
  event: Move['events'][number],
): StatementOf<'select'> | undefined {
  const flow = event.kind === 'for each row' && event.isStale && design.flows[event.run.flow];
  const read = flow
    ? toRowQuery(flow)
    : event.kind === 'statement' && event.note === 'stale' && event.statement;
  return read && read.verb === 'select' && findLag(design, read) === 'plain read' ? read : undefined;
}

/**
 * A stale read is often the shortest way to a failure that a race would cause anyway. If a violation has one, this
 * searches again with every plain read up to date, which is also a way in which the design can run.
 *
 * @returns The violation that remains, or else one that needs a plain read to be stale.
 */
export function searchPastPlainReads(
  violation: Violation,
  search: (program: Program, scenarios?: readonly Scenario[]) => Violation | undefined,
): Violation {
  const { program } = violation.machine;
  const { design } = program;
  const events = violation.moves.flatMap((move) => move.events);
  const lines = uniq(events.flatMap((event) => findStalePlainRead(design, event)?.line ?? []));
  if (lines.length === 0) return violation;
  const keepLagOn = (line?: number): Program => ({
    ...program,
    ...findLaggingReads(design, (read) => read.line !== line && findLag(design, read) === 'plain read'),
  });
  try {
    const remaining = search(keepLagOn());
    if (remaining) return remaining;
    // Some of the stale reads may be harmless, as one before a conditional write is.
    for (const line of lines.length > 1 ? lines : []) {
      const alone = search(keepLagOn(line), [violation.scenario]);
      if (alone) return { ...alone, needsPlainRead: true };
    }
    return { ...violation, needsPlainRead: true };
  } catch (error) {
    if (isUndecidable(error)) return violation;
    throw error;
  }
}
