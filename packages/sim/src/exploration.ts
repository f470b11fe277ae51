/** Searches for a failing run: the model checker, the fuzzer, and the faults that they can inject. */

export { DEFAULT_MODEL_CHECK_BOUNDS, exploreStateSpace, type ModelCheckResult } from './explore.ts';
export {
  type FaultPuzzle,
  findShortestFaultSequence,
  findViolationCausedByMutant,
  listPuzzleMoves,
  listSteppableRunMoments,
  type RunMoment,
} from './explorer/faults.ts';
export {
  FAULT_OPTION_KINDS,
  type FaultOption,
  listInjectableFaults,
  withInjectedFault,
} from './fault-options.ts';
export { findMinimalFailingSubset, generateRandomFaults, minimizeInjectedFaults } from './fuzz.ts';
