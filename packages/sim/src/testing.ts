/** Generated histories whose verdicts are known, and a brute-force reference, for testing and benchmarking a checker. */

export { generateSyntheticHistory, type SyntheticHistoryOptions } from './testing/synthetic-history.ts';
export { type DatabaseFlaw, generateSyntheticTransactions } from './testing/synthetic-transactions.ts';
export {
  canExplainByBruteForce,
  compareWithBruteForce,
  generateSmallHistory,
} from './testing/transaction-brute-force.ts';
export { inferTransactionModel, parseTransactions } from './testing/transaction-shorthand.ts';
