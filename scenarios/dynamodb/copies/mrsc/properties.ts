import type { CorrectnessProperty, LiveSimulationState } from '@quorum/sim';
import {
  createNoLostWriteProperty,
  type GlobalTableParams,
  RegionsByWriteTracker,
  strongReadsSeeRegionWritesProperty,
} from '../global-tables.ts';
import { AcknowledgedPutTracker, linearizableStrongReadsProperty } from '../properties.ts';
import type { MrscStates } from './roles.ts';
import type { MrscRegionState } from './state.ts';

/** Lists the writes behind a Region's current values, including the earlier writes that they build on. */
export const listWritesInRegion = ({ registers }: MrscRegionState): number[] =>
  Object.values(registers).flatMap(({ accepted }) => accepted.ops);

export const listSurvivingMrscWrites = (world: LiveSimulationState<MrscStates>): number[] =>
  world.listStates('strong').flatMap(({ state }) => listWritesInRegion(state));

/** The guarantees of multi-Region strong consistency. */
export const mrscProperties: Readonly<Record<string, CorrectnessProperty<GlobalTableParams, MrscStates>>> = {
  'strong reads are linearizable': linearizableStrongReadsProperty,
  'read-your-writes within a Region': strongReadsSeeRegionWritesProperty,
  'acknowledged writes are in two Regions': {
    kind: 'always',
    description:
      'Every acknowledged write is stored in at least two Regions, so losing one Region loses no data (an RPO of zero).',
    monitor() {
      const puts = new AcknowledgedPutTracker();
      const locations = new RegionsByWriteTracker();
      return {
        eventKinds: ['invoke', 'return'],
        changed({ role, node, after }) {
          if (role === 'strong' && after) locations.recordStored(listWritesInRegion(after), node);
          return undefined;
        },
        event(event) {
          const op = puts.observe(event);
          if (op === undefined || locations.getRegions(op).length >= 2) return undefined;
          return `the write of ${op} was acknowledged while stored only in ${locations.getRegions(op)[0] ?? 'memory'}`;
        },
      };
    },
  },
  'no acknowledged write is lost': createNoLostWriteProperty(listSurvivingMrscWrites),
};
