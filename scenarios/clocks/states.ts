import type { LiveSimulationState } from '../../src/sim/scenario.ts';
/** The kinds of trace event that the happens-before oracle needs. */
export const CAUSALITY_EVENT_KINDS = ['send', 'deliver', 'drop', 'fault', 'state'] as const;

export const listNonClientNodes = (world: Pick<LiveSimulationState, 'actors'>): string[] =>
  world.actors.filter((a) => a.role !== 'client').map((a) => a.id);
