/**
 * Infers dependencies on a register. A write destroys the evidence of what came before it, so unless the caller
 * knows the version order, only two rules apply: the initial value comes first, and a transaction's write
 * follows the versions that it had read (Kingsbury and Alvaro 2020).
 */
import { getElementOrThrow } from '@quorum/util';
import { describeAccess, getVersion, type KeyAccess, type KeyAccesses } from './accesses.ts';
import { createAntiDependency, type IsolationAnalysis } from './analysis.ts';
import { countBelow, getCommitDeadline, REALTIME, WW } from './graph.ts';

/** The reads of each installed version, by the write that installed it. The initial value has no write. */
type ReadsByWrite = Map<KeyAccess | undefined, KeyAccess[]>;

export function analyzeRegister(analysis: IsolationAnalysis, accesses: KeyAccesses): void {
  const { graph } = analysis;
  const { writes, knownOrder } = accesses;
  const readsByWrite = traceReads(analysis, accesses);
  for (const reads of readsByWrite.values()) analysis.checkForLostUpdate(reads);
  const isInstalled = (write: KeyAccess | undefined): write is KeyAccess =>
    write !== undefined && write === write.finalWrite && analysis.isCommitted(write);
  if (knownOrder) {
    checkReadsAgainstOrder(analysis, readsByWrite, new Set(knownOrder));
    let latest: KeyAccess | undefined;
    for (const write of knownOrder.map((version) => writes.get(version)).filter(isInstalled)) {
      if (latest) graph.addDependency(WW, latest, write);
      graph.addAntiDependencies(readsByWrite.get(latest) ?? [], [write]);
      latest = write;
    }
    return;
  }
  const installed = [...writes.values()].filter(isInstalled);
  for (const [write, reads] of readsByWrite)
    graph.addAntiDependencies(reads, write ? reads.flatMap(({ finalWrite }) => finalWrite ?? []) : installed);
  checkForStaleRead(analysis, installed, readsByWrite);
}

/** Traces each read to its write, checks it, and adds the dependencies on that write. */
function traceReads(
  analysis: IsolationAnalysis,
  { reads, writes, initialValue, knownOrder }: KeyAccesses,
): ReadsByWrite {
  const readsByWrite: ReadsByWrite = new Map();
  let previous: KeyAccess | undefined;
  for (const read of reads) {
    const version = getVersion(read);
    const write = writes.get(version);
    if (read.previousWrite) {
      if (write !== read.previousWrite) analysis.reportMissedOwnWrite(read.previousWrite, read);
      continue;
    }
    if (previous?.vertex === read.vertex && getVersion(previous) !== version)
      analysis.reportNonRepeatableRead(previous, read);
    previous = read;
    if (write) {
      analysis.addReadFrom(write, read);
      if (write.vertex === read.vertex || !analysis.isCommitted(write)) continue;
      if (read.finalWrite && !knownOrder) analysis.graph.addDependency(WW, write, read.finalWrite);
      if (write !== write.finalWrite) continue;
    } else if (version !== initialValue) {
      analysis.report('garbage-read', [read], `${describeAccess(read)}, which no transaction wrote.`);
      continue;
    }
    const others = readsByWrite.get(write);
    if (others) others.push(read);
    else readsByWrite.set(write, [read]);
  }
  return readsByWrite;
}

/** A known order lists every committed version, so a transaction that it omits must have aborted. */
function checkReadsAgainstOrder(
  analysis: IsolationAnalysis,
  readsByWrite: ReadsByWrite,
  committed: ReadonlySet<unknown>,
): void {
  for (const [write, [read]] of readsByWrite)
    if (read && write?.transaction.outcome === 'unknown' && !committed.has(getVersion(write)))
      analysis.reportAbortedRead(write, read);
}

/**
 * Looks for a write that ran entirely between a version's commit and the start of its reader. Real time orders
 * the two writes only under strict serializability, so this order stays out of the graph that all levels share.
 */
function checkForStaleRead(
  analysis: IsolationAnalysis,
  installed: readonly KeyAccess[],
  readsByWrite: ReadsByWrite,
): void {
  const getDeadline = ({ transaction }: KeyAccess) => getCommitDeadline(transaction);
  const writes = installed
    .filter((write) => Number.isFinite(getDeadline(write)))
    .sort((a, b) => getDeadline(a) - getDeadline(b));
  const deadlines = writes.map(getDeadline);
  const latestStarters: KeyAccess[] = [];
  for (const write of writes) {
    const latest = latestStarters.at(-1);
    latestStarters.push(latest && latest.transaction.invoke > write.transaction.invoke ? latest : write);
  }
  for (const [write, reads] of readsByWrite)
    for (const read of reads) {
      const finished = countBelow(deadlines, read.transaction.invoke);
      if (!write || finished === 0) continue;
      const newer = getElementOrThrow(latestStarters, finished - 1);
      if (newer.transaction.invoke <= getDeadline(write)) continue;
      analysis.reportCycle([
        createAntiDependency(read, newer),
        { kind: REALTIME, fromVertex: newer.vertex, fromOpIndex: -1, toVertex: read.vertex, toOpIndex: -1 },
      ]);
      return;
    }
}
