/** The judge’s parts, for tools that replay or measure a search, or compare the judge with a real server. Start reading at `search/index.ts`. */

export { estimateDemand } from './capacity/demand.ts';
export { sampleVisit } from './capacity/sample.ts';
export { getAccessCost } from './capacity/stores.ts';
export { CONTRACTS, type Contract } from './catalog/contracts.ts';
export { describeViolation } from './explain/counterexample.ts';
export { createRequestRun } from './interpreter/clients.ts';
export { createRun } from './interpreter/frame.ts';
export { END } from './interpreter/instruction.ts';
export { ValueKindError } from './interpreter/kinds.ts';
export { Machine } from './interpreter/machine.ts';
export type { State } from './interpreter/move.ts';
export { compileProgram, getInstruction, type Program } from './interpreter/program.ts';
export { REPEATED_ROW } from './interpreter/repeated-rows.ts';
export type { Run } from './interpreter/run.ts';
export { findClient } from './interpreter/run.ts';
export { getLastState, runUntilQuiet } from './interpreter/sequential.ts';
export { getTableName, readOutputs } from './interpreter/storage.ts';
export { evaluate, isTrue } from './interpreter/values.ts';
export { traceLineage } from './notation/lineage.ts';
export { findUnsupportedUses } from './paths/store-support.ts';
export { createSearchBudget, SearchLimitError } from './problem/budget.ts';
export { searchForViolation, type Violation } from './search/index.ts';
