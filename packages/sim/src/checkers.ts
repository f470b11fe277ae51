/** Checkers for histories of operations: linearizability, weaker consistency models and isolation levels. */

export { createSingleKeySearchModel } from './histories/machines.ts';
export { isSameOperationValue, type SequentialSpec } from './histories/models.ts';
export {
  formatHistoryOperation,
  formatJsonValue,
  type HistoryOperation,
  READ_OPERATION_NAMES,
} from './histories/operation.ts';
export { compareByInvocation, selectOperationsToCheck, splitHistoryByKey } from './histories/order.ts';
export { checkUniqueElementQueue } from './histories/queue-fast-path.ts';
export { checkUniqueValueRegister } from './histories/register-fast-path.ts';
export { sweepRegisterHistory, toRegisterHistory } from './histories/register-sweep.ts';
export { searchLinearization } from './histories/search.ts';
export {
  type AnomalyName,
  type ConsistencyResult,
  type Counterexample,
  checkCausalConsistency,
  checkLinearizability,
  checkSequentialConsistency,
  checkSessionGuarantee,
  checkTransactions,
  createSequentialSpec,
  extractOperationHistory,
  findLostWrites,
  formatAnomalyTitle,
  formatKey,
  formatMicroOperation,
  formatTransactionName,
  ISOLATION_LEVELS,
  type IsolationLevel,
  type MicroOperation,
  SEQUENTIAL_SPEC_NAMES,
  type SequentialSpecName,
  type TimeBudget,
  TRANSACTION_MODELS,
  type Transaction,
  type TransactionAnomaly,
  type TransactionCheckOptions,
  type TransactionDependency,
  type TransactionModel,
  type TransactionValue,
} from './history.ts';
