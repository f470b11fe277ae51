/** Says which flows made a search too large. */

import { formatCountWithNoun } from '@quorum/util';
import { orderBy } from 'es-toolkit';
import type { Program } from '../interpreter/program.ts';
import type { CounterexampleStep } from '../verdict/index.ts';
import type { StateSet } from './state-set.ts';

const SAMPLED_STATES = 5000;
const MAX_LISTED_FLOWS = 3;

/**
 * A state combines the progress of every flow, so the flows whose runs are in the most different positions multiply the
 * states the most. This counts those positions in an evenly spaced sample, and describes the flows that have the most.
 */
export function describeBusiestFlows({ flows }: Program, states: StateSet): CounterexampleStep[] {
  const tallies = flows.map(({ flow }) => ({ flow, positions: new Set<string>(), maxRuns: 0 }));
  for (let node = 0; node < states.size; node += Math.ceil(states.size / SAMPLED_STATES)) {
    const { runs } = states.getState(node);
    for (const [index, tally] of tallies.entries()) {
      const ids = runs.filter(({ value }) => value.flow === index).map(({ id }) => id);
      if (ids.length > 0) tally.positions.add(ids.sort().join());
      tally.maxRuns = Math.max(tally.maxRuns, ids.length);
    }
  }
  return orderBy(tallies, [({ positions }) => positions.size], ['desc'])
    .slice(0, MAX_LISTED_FLOWS)
    .filter(({ positions }) => positions.size > 1)
    .map(({ flow, positions, maxRuns }) => ({
      text: `\`${flow.text}\` has up to ${formatCountWithNoun(maxRuns, 'run')} in progress at once, in at least ${formatCountWithNoun(positions.size, 'combination')} of steps and values.`,
      line: flow.line,
    }));
}
