/** Histories of client operations and the consistency checkers for them. */
export { checkCausalConsistency } from './histories/causal.ts';
export { checkLinearizability } from './histories/linearizable.ts';
export { findLostWrites } from './histories/lost-writes.ts';
export {
  createSequentialSpec,
  SEQUENTIAL_SPEC_NAMES,
  type SequentialSpecName,
} from './histories/models.ts';
export type {
  AnomalyName,
  ConsistencyResult,
  Counterexample,
  TimeBudget,
} from './histories/operation.ts';
export { checkSequentialConsistency } from './histories/sequential.ts';
export { checkSessionGuarantee } from './histories/sessions.ts';
export { extractOperationHistory } from './trace-queries.ts';
export { checkTransactions } from './transactions/check.ts';
export {
  formatAnomalyTitle,
  formatKey,
  formatMicroOperation,
  formatTransactionName,
} from './transactions/format.ts';
export { ISOLATION_LEVELS, type IsolationLevel } from './transactions/levels.ts';
export {
  type MicroOperation,
  TRANSACTION_MODELS,
  type Transaction,
  type TransactionAnomaly,
  type TransactionCheckOptions,
  type TransactionDependency,
  type TransactionModel,
  type TransactionValue,
} from './transactions/types.ts';
