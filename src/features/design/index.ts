/**
 * The design lab (`/design`): it simulates a system that is described in text under load and faults, finds the
 * bottleneck, and tests fixes.
 *
 * Reading order:
 * 1. `design.ts` defines a design and the faults that can be injected into it.
 * 2. `kind.ts` and `kinds/` describe the component types, such as caches, queues and databases.
 * 3. `text/` parses and prints the design notation. `text/import/` interprets diagrams, starting at `interpret.ts`.
 * 4. `engine/` simulates a design, and `metrics.ts` defines the results.
 * 5. `judge/` checks targets and finds the bottleneck, working fixes and the maximum load. `cost.ts` estimates cost.
 * 6. `lab.ts` ties these together, `diagram/` draws the results, and `library.ts` loads the reference designs.
 * 7. `commands/` is the chat interface, and `store/` holds the designs that learners have run.
 * 8. `api.ts` and `browser.ts` serve the web app's workspace, and `edit/` turns its diagram edits into text edits.
 */

export {
  createDesignRunConfig,
  getCachedDesign,
  loadDesign,
  saveDesign,
  subscribeToDesignCacheUpdates,
} from './design-cache.ts';
export { designJob } from './jobs.ts';
export type { DesignServices } from './services.ts';
export type { DesignRepository } from './store/designs.ts';
