/**
 * Infers dependencies on a list. A read shows the order of every append before it, so the longest read gives
 * the version order, and every other read must be a prefix of it (Kingsbury and Alvaro 2020).
 */
import { describeAccess, getTransactionName, type KeyAccess, type KeyAccesses } from './accesses.ts';
import type { IsolationAnalysis } from './analysis.ts';
import { formatKey, formatValue } from './format.ts';
import { getCommitDeadline, WW } from './graph.ts';
import type { TransactionValue } from './types.ts';

type List = readonly TransactionValue[];

export const getList = ({ op }: KeyAccess): List => (typeof op.value === 'object' && op.value) || [];

export function analyzeList(analysis: IsolationAnalysis, accesses: KeyAccesses): void {
  const { reads, writes } = accesses;
  const order = inferAppendOrder(analysis, accesses);
  const readsByLastElement = new Map<unknown, KeyAccess[]>();
  let previous: { read: KeyAccess; last: unknown } | undefined;
  for (const read of reads) {
    const length = countElementsFromOthers(analysis, read);
    if (length === undefined) continue;
    const last = getList(read)[length - 1];
    if (previous?.read.vertex === read.vertex && previous.last !== last)
      analysis.reportNonRepeatableRead(previous.read, read);
    previous = { read, last };
    const write = writes.get(last);
    if (write) analysis.addReadFrom(write, read);
    // After its own append, a reader's place in the order is already fixed by write dependencies.
    if (read.previousWrite || (length > 0 && (!write || write !== write.finalWrite))) continue;
    const others = readsByLastElement.get(last);
    if (others) others.push(read);
    else readsByLastElement.set(last, [read]);
  }
  for (const readsOfVersion of readsByLastElement.values()) analysis.checkForLostUpdate(readsOfVersion);
  if (!order) {
    checkForRollback(analysis, accesses);
    return;
  }

  const { graph } = analysis;
  let latest: KeyAccess | undefined;
  const addSuccessors = (successors: readonly KeyAccess[]) => {
    if (latest) for (const write of successors) graph.addDependency(WW, latest, write);
    graph.addAntiDependencies(readsByLastElement.get(latest?.op.value) ?? [], successors);
  };
  const unobserved = new Set(writes.values());
  for (const element of order) {
    const write = writes.get(element);
    if (!write || !analysis.isCommitted(write)) continue;
    unobserved.delete(write);
    addSuccessors([write]);
    latest = write;
  }
  // A committed append that nobody read comes after everything that was read.
  const unread = [...unobserved].filter((write) => write === write.finalWrite && analysis.isCommitted(write));
  const lastFullRead = findLastRead(reads.filter((read) => getList(read).length === order.length));
  for (const write of unread) analysis.markUnread(write, lastFullRead);
  addSuccessors(unread);
}

const findLastRead = (reads: readonly KeyAccess[]): KeyAccess | undefined =>
  reads.reduce((a, b) => (a && a.transaction.invoke > b.transaction.invoke ? a : b), reads[0]);

/** Looks for a committed append that was read, and whose place another element has taken in the last read. */
function checkForRollback(analysis: IsolationAnalysis, { reads, writes }: KeyAccesses): void {
  const last = findLastRead(reads);
  if (!last) return;
  const hasFinished = ({ transaction }: KeyAccess) =>
    getCommitDeadline(transaction) < last.transaction.invoke;
  const finalList = getList(last);
  const surviving = new Set(reads.filter((read) => read === last || !hasFinished(read)).flatMap(getList));
  for (const read of reads) {
    const position = findMismatch(getList(read), finalList);
    const element = getList(read)[position];
    if (element === undefined || position >= finalList.length || surviving.has(element)) continue;
    const write = writes.get(element);
    if (!write || !hasFinished(write)) continue;
    analysis.reportRolledBackAppend(write, read, last);
    return;
  }
}

/** Returns the order of the observed appends, or undefined if the reads contradict every order. */
function inferAppendOrder(analysis: IsolationAnalysis, accesses: KeyAccesses): List | undefined {
  const { key, reads, knownOrder } = accesses;
  if (reads.length === 0) return knownOrder ?? [];
  const longest = reads.reduce((a, b) => (getList(b).length > getList(a).length ? b : a));
  let isConsistent = checkElements(analysis, accesses, longest);
  for (const read of reads) {
    const position = findMismatch(getList(read), getList(longest));
    if (position < 0) continue;
    isConsistent = false;
    checkElements(analysis, accesses, read);
    const [a, b] = [read, longest].map((access) => formatValue(getList(access)[position] ?? null));
    analysis.report(
      'incompatible-order',
      [read, longest],
      `${getTransactionName(read)} and ${getTransactionName(longest)} disagree on the order of ${formatKey(key)}: element ${position + 1} is ${a} in one read and ${b} in the other.`,
    );
  }
  if (knownOrder && findMismatch(getList(longest), knownOrder) >= 0) {
    isConsistent = false;
    analysis.report(
      'incompatible-order',
      [longest],
      `${describeAccess(longest)}, which is not a prefix of its final contents, ${formatValue(knownOrder)}.`,
    );
  }
  return isConsistent ? (knownOrder ?? getList(longest)) : undefined;
}

const findMismatch = (prefix: List, list: List): number =>
  prefix.findIndex((element, i) => element !== list[i]);

/** Checks where each element of a read came from, and returns whether the read can serve as a version order. */
function checkElements(analysis: IsolationAnalysis, { writes }: KeyAccesses, read: KeyAccess): boolean {
  const seen = new Set<unknown>();
  let isUsable = true;
  for (const element of getList(read)) {
    const write = writes.get(element);
    if (seen.has(element)) {
      isUsable = false;
      analysis.report(
        'duplicate-elements',
        [read],
        `${describeAccess(read)}, which contains ${formatValue(element)} more than once.`,
      );
    } else if (!write)
      analysis.report(
        'garbage-read',
        [read],
        `${describeAccess(read)}, but no transaction appended ${formatValue(element)}.`,
      );
    else if (write.transaction.outcome === 'fail') analysis.reportAbortedRead(write, read);
    else if (write.vertex === read.vertex && write.opIndex > read.opIndex)
      analysis.reportReadOfLaterWrite(write, read);
    else if (write.previousWrite && !seen.has(write.previousWrite.op.value)) {
      isUsable = false;
      const earlier = formatValue(write.previousWrite.op.value);
      analysis.report(
        'incompatible-order',
        [write.previousWrite, write, read],
        `${getTransactionName(write)} appended ${earlier} and then ${formatValue(element)}, but ${describeAccess(read)}, in which ${formatValue(element)} does not follow ${earlier}.`,
      );
    }
    seen.add(element);
  }
  return isUsable;
}

/**
 * Returns the length of a read without the reader's own appends, which must be at its end. If they aren't, it
 * reports that and returns undefined.
 */
function countElementsFromOthers(analysis: IsolationAnalysis, read: KeyAccess): number | undefined {
  const list = getList(read);
  let length = list.length;
  for (let write = read.previousWrite; write; write = write.previousWrite)
    if (length === 0 || list[--length] !== write.op.value) {
      analysis.reportMissedOwnWrite(write, read);
      return undefined;
    }
  return length;
}
