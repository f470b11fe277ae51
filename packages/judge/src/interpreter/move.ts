/** The states of a search, and the moves between them. */

import type { Event } from './events.ts';
import type { InternedRun } from './run.ts';
import type { World } from './world.ts';

/** A design in the middle of a scenario. */
export interface State {
  readonly world: World;
  /** The runs that have not finished, oldest first. */
  readonly runs: readonly InternedRun[];
}

export interface Move {
  readonly state: State;
  readonly events: readonly Event[];
}
