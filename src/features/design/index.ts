/**
 * The design lab (`/design`) lets a learner run, break, compare and save designs. The notation, the simulator and
 * the diagrams are in `src/design`, which has its own reading guide.
 *
 * Reading order:
 * 1. `commands/index.ts` defines the subcommands and buttons, and `commands/replies.ts` answers them.
 * 2. `jobs.ts` declares the work that leaves the main thread. `worker.ts` simulates, and `text-handlers.ts` parses.
 * 3. `design-cache.ts` saves and loads designs by their short id, through `store/designs.ts`.
 * 4. `api.ts` describes the web app's workspace, which `commands/endpoints.ts` serves.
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
