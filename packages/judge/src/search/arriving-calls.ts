/** Chooses the more telling of two ways in which a call that timed out can break a design. */
import type { Program } from '../interpreter/program.ts';
import { isUndecidable } from '../interpreter/sequential.ts';
import type { Scenario } from '../problem/specification.ts';
import type { Violation } from './index.ts';

/**
 * A call that never arrives takes the fewest steps, but the harm in giving up on a call is that it may have taken effect,
 * as a charge does. If a violation has a lost call, this searches its scenario again with calls that always arrive.
 */
export function searchWithArrivingCalls(
  violation: Violation,
  search: (program: Program, scenarios: readonly Scenario[]) => Violation | undefined,
): Violation {
  const events = violation.moves.flatMap((move) => move.events);
  if (!events.some((event) => event.kind === 'time out' && event.handled?.isLost)) return violation;
  try {
    return search({ ...violation.machine.program, losesNoCalls: true }, [violation.scenario]) ?? violation;
  } catch (error) {
    if (isUndecidable(error)) return violation;
    throw error;
  }
}
