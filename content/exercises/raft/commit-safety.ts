/** Checks Raft's commit rule against what the nodes report about their disks, without waiting for an entry to be lost. */

import type { CorrectnessProperty, ViolationMessage } from '@quorum/sim';
import { formatVirtualTime } from '@quorum/sim';
import * as z from 'zod';
import { matchApplyEvent } from '../../../src/grader/applied-entries.ts';
import { matchNodeReport } from '../../../src/grader/node-reports.ts';

const integer = z.int('an integer');

export const logReport = {
  kind: 'log',
  schema: z.object({ term: integer, lastIndex: integer, lastTerm: integer }),
  usage: "node.report('log', { term, lastIndex, lastTerm })",
  describesWrite: true,
};

type StoredLog = z.infer<typeof logReport.schema> & { readonly at: number };

/**
 * A write that lets a node acknowledge entries up to `lastIndex` to the leader of any term in a range. The range is
 * usually one term, but a node that batches its writes may have passed through several since the previous one.
 */
interface Acknowledgment {
  readonly fromTerm: number;
  readonly toTerm: number;
  readonly lastIndex: number;
}

const MAX_ACKNOWLEDGMENTS = 10;

/** What one node has stored during a run. */
class DiskHistory {
  latest: StoredLog | undefined;
  acknowledgments: Acknowledgment[] = [];
  /** A report that came before its `persist` can be ahead of the disk, so none is compared across a crash. */
  hasCrashedSinceLatest = false;

  record(node: string, log: StoredLog): ViolationMessage {
    const previous = this.hasCrashedSinceLatest ? undefined : this.latest;
    const fromTerm = Math.min(this.latest?.term ?? Number.NEGATIVE_INFINITY, log.term);
    if (fromTerm <= log.lastTerm)
      this.#addAcknowledgment({ fromTerm, toTerm: log.lastTerm, lastIndex: log.lastIndex });
    this.latest = log;
    this.hasCrashedSinceLatest = false;
    if (!previous) return undefined;
    if (log.term < previous.term)
      return `${node}'s term went backward: it stored term ${previous.term} at ${formatVirtualTime(previous.at)} and term ${log.term} at ${formatVirtualTime(log.at)}`;
    // A log that ends in the current term is a prefix of the leader's, so nothing in it can conflict.
    if (previous.lastTerm === log.term && log.lastIndex < previous.lastIndex)
      return `${node} discarded entries of the current term, which the leader may count toward a majority: in term ${log.term}, its log ended at index ${previous.lastIndex} at ${formatVirtualTime(previous.at)} but at index ${log.lastIndex} at ${formatVirtualTime(log.at)}`;
    return undefined;
  }

  /** Merging two acknowledgments only makes the check more lenient, and it bounds the work for each applied entry. */
  #addAcknowledgment(next: Acknowledgment): void {
    const last = this.acknowledgments.at(-1);
    const isSameRange = last?.fromTerm === next.fromTerm && last.toTerm === next.toTerm;
    if (last && (isSameRange || this.acknowledgments.length === MAX_ACKNOWLEDGMENTS))
      this.acknowledgments[this.acknowledgments.length - 1] = {
        fromTerm: Math.min(last.fromTerm, next.fromTerm),
        toTerm: Math.max(last.toTerm, next.toTerm),
        lastIndex: Math.max(last.lastIndex, next.lastIndex),
      };
    else this.acknowledgments.push(next);
  }
}

/**
 * An index is committed once a majority has stored it, or a later one, in the term that created that entry (§5.4.2).
 * The same section allows an entry that every node has. Indexes must be passed in increasing order.
 */
function isCommitted(index: number, disks: readonly DiskHistory[]): boolean {
  for (const disk of disks)
    disk.acknowledgments = disk.acknowledgments.filter(({ lastIndex }) => lastIndex >= index);
  const hasMajorityIn = (term: number) =>
    disks.filter(({ acknowledgments }) => acknowledgments.some((a) => a.fromTerm <= term && term <= a.toTerm))
      .length >
    disks.length / 2;
  return (
    disks.some(({ acknowledgments }) => acknowledgments.some(({ toTerm }) => hasMajorityIn(toTerm))) ||
    disks.every(({ latest }) => latest && latest.lastIndex >= index)
  );
}

const describeDisk = ([node, { latest }]: readonly [string, DiskHistory]): string =>
  latest
    ? `${node} at index ${latest.lastIndex} from term ${latest.lastTerm} (in term ${latest.term})`
    : `${node} with nothing stored`;

export const commitSafetyProperty: CorrectnessProperty<{ readonly nodes: number }> = {
  kind: 'always',
  description:
    'An entry is applied only after a majority has stored it, or a later entry, in that entry’s own term, and no node discards entries of its current term (Ongaro & Ousterhout 2014, §5.3 and §5.4.2).',
  monitor({ nodes }) {
    const disks = new Map(Array.from({ length: nodes }, (_, i) => [`n${i + 1}`, new DiskHistory()]));
    let hasReports = false;
    let highestAppliedIndex = 0;
    return {
      eventKinds: ['note', 'fault'],
      event(event) {
        if (event.kind === 'fault' && event.fault === 'crash')
          for (const [node, disk] of disks) disk.hasCrashedSinceLatest ||= event.nodes.includes(node);
        const report = matchNodeReport(event, logReport);
        if (report) {
          hasReports = true;
          const { term, lastIndex, lastTerm } = report.data;
          return disks.get(report.node)?.record(report.node, { term, lastIndex, lastTerm, at: report.at });
        }
        const applied = hasReports ? matchApplyEvent(event) : undefined;
        const index = applied?.entries.at(-1)?.index ?? 0;
        if (!applied || index <= highestAppliedIndex) return undefined;
        highestAppliedIndex = index;
        if (isCommitted(index, [...disks.values()])) return undefined;
        return `${applied.node} applied index ${index} before it was committed: at ${formatVirtualTime(applied.at)}, no majority had stored that entry or a later one during the entry's own term. The reported logs ended with ${[...disks].map(describeDisk).join(', ')}`;
      },
    };
  },
};
