/**
 * The chat message that shows a simulation run. Several features use it, and it has no commands of its own.
 *
 * It builds chat messages and saves runs, so it can't be a lower layer. It can't join `simulate` either, because that
 * imports the course, whose lessons embed runs.
 *
 * Reading order:
 * 1. `jobs.ts` declares the simulation and drawing jobs that `worker.ts` runs, and `actions.ts` the buttons under a run.
 * 2. `store/` keeps a run's configuration under the short ID that its buttons carry.
 * 3. `views/`: `run.ts` words an overview, and the steps, full figure and details behind its buttons. `comparison.ts` words
 *    two runs, `results.ts` the checks and metrics, and `fault-picker.ts` the faults that can be injected at a moment.
 * 4. `flows/runs.ts` simulates a run, saves it and returns one of those views.
 */

export { simulateActions } from './actions.ts';
export { saveAndAnimateRun, saveAndCompareRuns, saveAndShowRun, saveAndShowTakeaway } from './flows/runs.ts';
export {
  chooseRunsToCompareJob,
  comparisonOverviewJob,
  extendRunJob,
  runOverviewJob,
  runTimelineImageJob,
  simulationSummaryJob,
} from './jobs.ts';
export type { RunStore } from './services.ts';
export type { RunConfigRepository } from './store/runs.ts';
export { buildFullComparisonReply } from './views/comparison.ts';
export { buildFaultPicker, getSelectedFault } from './views/fault-picker.ts';
export { ALL_SIMULATIONS_BUTTON, offerSimulations } from './views/offers.ts';
export { buildRunChecksReply } from './views/results.ts';
export {
  buildFullFigureReply,
  buildRunDetailsReply,
  buildRunImageBlock,
  buildRunStepButtons,
  findStoryPrediction,
  formatRunAltText,
} from './views/run.ts';
