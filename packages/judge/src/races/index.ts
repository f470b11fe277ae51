/** The model checker’s parts, for tools that replay or measure a search. Start reading at `search.ts`. */

export { describeViolation } from './counterexample.ts';
export { Machine } from './machine.ts';
export { compileProgram, END, getInstruction, type Program } from './program.ts';
export { searchForViolation, type Violation } from './search.ts';
export { createSearchBudget, type Run, SearchLimitError } from './state.ts';
export { createRequestRun, createRun, findClient } from './step.ts';
export { getTableName, readOutputs } from './storage.ts';
export { evaluate, isTrue } from './values.ts';
