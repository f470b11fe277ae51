import type { CorrectnessProperty, LiveSimulationState } from '@quorum/sim';
import { createNoLostWriteProperty, strongReadsSeeRegionWritesProperty } from '../global-tables.ts';
import { createSettledEndOfRunMonitor, linearizableStrongReadsProperty } from '../properties.ts';
import type { MrecParams } from './params.ts';
import type { MrecStates } from './roles.ts';

/** Lists the writes that some Region stores, has yet to replicate, or had seen before it overwrote them. */
export const listSurvivingMrecWrites = (world: LiveSimulationState<MrecStates>): number[] =>
  world
    .listStates('region')
    .flatMap(({ state }) => [
      ...Object.values(state.items),
      ...state.outbox.map((shipment) => shipment.version),
    ])
    .flatMap((version) => [version.op, ...version.predecessors]);

/** The properties of multi-Region eventual consistency, including two that it does not guarantee. */
export const mrecProperties: Readonly<Record<string, CorrectnessProperty<MrecParams, MrecStates>>> = {
  'strong reads are linearizable': {
    ...linearizableStrongReadsProperty,
    exemptions: [
      {
        reason:
          'With multi-Region eventual consistency, a strongly consistent read can miss a write that was made in another Region.',
      },
    ],
  },
  'read-your-writes within a Region': strongReadsSeeRegionWritesProperty,
  'no acknowledged write is lost': {
    ...createNoLostWriteProperty(listSurvivingMrecWrites),
    exemptions: [
      { reason: 'Regions accept writes independently, and the last writer wins when they conflict.' },
    ],
  },
  'cross-Region convergence': {
    kind: 'eventually',
    description: 'Once writes and faults stop, all Regions eventually have the same version of every item.',
    monitor: createSettledEndOfRunMonitor(
      // A change is sent after the lag and resent every 120 ms. The factor of 8 covers the exponential tail.
      (params) => 8 * params.regionLag.mean + 380 + 4 * params.regionDelay.mean,
      (world) => {
        const [first, ...others] = world.listStates('region').map(({ id, state }) => {
          const versions = Object.values(state.items);
          return {
            id,
            ops: String(versions.map((version) => version.op)),
            values: versions.map((version) => version.value),
          };
        });
        if (!first) return undefined;
        const other = others.find((region) => region.ops !== first.ops);
        return (
          other &&
          `${first.id} has ${first.values} but ${other.id} has ${other.values}, and they never converge`
        );
      },
    ),
  },
};
