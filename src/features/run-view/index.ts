/**
 * The chat message that shows a simulation run. Several features use it, and it has no commands of its own.
 *
 * It builds chat messages and saves runs, so it can't be a lower layer. It can't join `simulate` either, because that
 * imports the course, whose lessons embed runs.
 *
 * Reading order:
 * 1. `message.ts` builds the messages: an overview, and the steps, full figure and details behind its buttons.
 *    `comparison.ts` builds the message for two runs, and `prediction.ts` decides whether a story asks a question.
 * 2. `checks.ts` and `metrics.ts` report the results, and `fault-picker.ts` offers the faults that can be injected at a given moment.
 * 3. `jobs.ts` declares the simulation and drawing jobs that `worker.ts` runs.
 * 4. `store/` saves a run's configuration under the short id that its buttons carry.
 */

export { simulateActions } from './actions.ts';
export { buildRunChecksReply } from './checks.ts';
export { buildFullComparisonReply, saveAndCompareRuns } from './comparison.ts';
export { buildFaultPicker, getSelectedFault, SELECT_MENU_LIMITS } from './fault-picker.ts';
export {
  chooseRunsToCompareJob,
  comparisonOverviewJob,
  extendRunJob,
  runOverviewJob,
  runTimelineImageJob,
  simulationSummaryJob,
} from './jobs.ts';
export {
  buildFullFigureReply,
  buildRunDetailsReply,
  buildRunImageBlock,
  buildRunStepButtons,
  formatRunAltText,
  saveAndAnimateRun,
  saveAndShowRun,
  saveAndShowTakeaway,
} from './message.ts';
export { ALL_SIMULATIONS_BUTTON, offerSimulations } from './offers.ts';
export { findStoryPrediction } from './prediction.ts';
export type { RunStore } from './services.ts';
export type { RunConfigRepository } from './store/runs.ts';
