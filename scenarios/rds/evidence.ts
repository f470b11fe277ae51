import { type HeadlineEvidence, MAX_VISIBLE_LOG_ENTRIES } from '../../src/sim/evidence.ts';
import type { AcknowledgedLog } from './properties.ts';

/**
 * Shows where an earlier primary's log diverges from the newest one. Returns `undefined` if no acknowledged
 * commit was lost.
 */
export function buildLostCommitEvidence(
  primaries: ReadonlyMap<number, AcknowledgedLog>,
  newest: AcknowledgedLog,
  acknowledged: ReadonlyMap<number, number>,
): HeadlineEvidence | undefined {
  const survivingOps = new Set(newest.log.map(({ op }) => op));
  const isLost = ({ op }: { readonly op: number }) => acknowledged.has(op) && !survivingOps.has(op);
  const oldPrimary = [...primaries.values()].find(({ log }) => log.some(isLost));
  if (!oldPrimary) return undefined;
  const from = Math.max(0, oldPrimary.log.findIndex(isLost) - 2);
  const rows = [oldPrimary, newest].map(({ node, log }) => ({
    node,
    cells: log
      .slice(from, from + MAX_VISIBLE_LOG_ENTRIES)
      .map((r) => ({ text: String(r.transactionCount), term: r.generation, isHighlighted: isLost(r) })),
    hiddenEntryCount: Math.max(0, log.length - from - MAX_VISIBLE_LOG_ENTRIES),
  }));
  return {
    text: `These commits were acknowledged by ${oldPrimary.node} but are missing on ${newest.node}. Each cell shows the size of one commit group.`,
    logs: [{ title: 'Where the logs diverge', firstIndex: from + 1, rows }],
  };
}
