import type { LiveSimulationState } from '@quorum/sim';

/** Resolves the fault target `@last` to the highest-numbered node. */
export const findHighestNumberedNode = (world: LiveSimulationState) =>
  world.actors.filter((a) => a.role !== 'writer').at(-1)?.id;
