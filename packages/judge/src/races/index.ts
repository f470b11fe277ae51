/** The model checker’s parts, for tools that replay or measure a search, or compare it with a real server. Start reading at `search.ts`. */

export { CONTRACTS, type Contract } from '../contracts.ts';
export { findUnsupportedUses } from '../paths.ts';
export { describeViolation } from './counterexample.ts';
export { END } from './instruction.ts';
export { Machine } from './machine.ts';
export type { State } from './move.ts';
export { compileProgram, getInstruction, type Program } from './program.ts';
export { searchForViolation, type Violation } from './search.ts';
export { getLastState, runUntilQuiet } from './sequential.ts';
export { createSearchBudget, type Run, SearchLimitError } from './state.ts';
export { createRequestRun, createRun, findClient } from './step.ts';
export { getTableName, readOutputs } from './storage.ts';
export { evaluate, isTrue } from './values.ts';
