/**
 * Checks transaction isolation from what clients observed, following Adya 1999 and Elle (Kingsbury and Alvaro
 * 2020). `list-append.ts` and `rw-register.ts` infer the dependencies that every explanation of the history
 * must have, `cycles.ts` finds cycles among them, and `explain.ts` names those. For a small history,
 * `decide.ts` then settles the remaining levels by searching commit orders. See docs/reference/transaction-checker.md.
 */
import { formatCountWithNoun } from '@quorum/util';
import { AccessIndex, getVersion, type KeyAccesses } from './accesses.ts';
import { IsolationAnalysis } from './analysis.ts';
import { findCycles } from './cycles.ts';
import { decideBySearch } from './decide.ts';
import { formatKey } from './format.ts';
import { ISOLATION_LEVELS } from './levels.ts';
import { analyzeList, getList } from './list-append.ts';
import { analyzeRegister } from './rw-register.ts';
import type { Transaction, TransactionCheckOptions, TransactionCheckResult } from './types.ts';

/**
 * Looks for anomalies in a history, in O(n log n) time. A small history also gets an exact search, which has a
 * fixed budget. Every violation that it reports is real, but report a level that is not `proven` as "no anomaly found".
 *
 * @param history The transactions in any order, including those that aborted or have an unknown outcome.
 * @throws InvalidInputError if a micro-operation doesn't fit the model.
 */
export function checkTransactions(
  history: readonly Transaction[],
  options: TransactionCheckOptions,
): TransactionCheckResult {
  const index = new AccessIndex(history, options);
  const analysis = new IsolationAnalysis(history);
  const analyzeKey = options.model === 'list-append' ? analyzeList : analyzeRegister;
  const skippedKeys: string[] = [];
  // Whether an unknown transaction committed may show on any of its keys, so those keys have to wait.
  const waitingKeys: string[] = [];
  for (const key of index.listKeys()) {
    const accesses = index.collectAccesses(key);
    if (accesses.isAmbiguous) skippedKeys.push(key);
    else if (resolveUnknownWrites(analysis, accesses)) analyzeKey(analysis, accesses);
    else waitingKeys.push(key);
  }
  for (const key of waitingKeys) analyzeKey(analysis, index.collectAccesses(key));
  analysis.graph.addRealTimeDependencies();
  for (const cycle of findCycles(analysis.graph)) analysis.reportCycle(cycle);

  const listRuledOut = () => {
    const examples = analysis.listAnomalies();
    return ISOLATION_LEVELS.filter((level) => examples.some(({ rulesOut }) => rulesOut.includes(level)));
  };
  // Known version orders leave nothing to search for, because the graph then has every dependency.
  const { proven = [], anomaly } = options.versionOrders
    ? {}
    : decideBySearch(history, options, listRuledOut());
  if (anomaly) analysis.reportSearchResult(anomaly);

  const found = analysis.listAnomalies();
  const anomalies = found.filter(({ rulesOut }) => rulesOut.includes(options.isolation));
  const [skippedKey] = proven.includes(options.isolation) ? [] : skippedKeys;
  return {
    holds: anomalies.length > 0 ? false : skippedKey === undefined ? true : undefined,
    anomalies,
    allowedAnomalies: found.filter((anomaly) => !anomalies.includes(anomaly)),
    ruledOut: listRuledOut(),
    proven,
    ...(skippedKey !== undefined && {
      gaveUp: `${formatCountWithNoun(skippedKeys.length, 'key')} (${formatKey(skippedKey)}${skippedKeys.length > 1 ? ', …' : ''}) could not be checked, because a repeated value cannot be traced to one writer. Every write to a key needs a new value.`,
    }),
  };
}

/** Marks the observed writes of transactions with an unknown outcome, and returns whether none is left. */
function resolveUnknownWrites(
  analysis: IsolationAnalysis,
  { reads, writes, knownOrder = [] }: KeyAccesses,
): boolean {
  const unknown = [...writes.values()].filter(({ transaction }) => transaction.outcome === 'unknown');
  if (unknown.length === 0) return true;
  for (const version of knownOrder) analysis.markObserved(writes.get(version));
  for (const read of reads)
    if (Array.isArray(read.op.value))
      for (const element of getList(read)) analysis.markObserved(writes.get(element));
    else if (unknown[0]?.op.f === 'write') analysis.markObserved(writes.get(getVersion(read)));
  return unknown.every((write) => analysis.isCommitted(write));
}
