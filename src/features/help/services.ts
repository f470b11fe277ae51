import type { ScenarioRegistry } from '@quorum/sim';

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface HelpServices {
  readonly scenarios: ScenarioRegistry;
}
