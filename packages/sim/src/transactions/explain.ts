/** Classifies a dependency cycle, names it, and explains it in plain English. */
import { getElementOrThrow } from '@quorum/util';
import { describeAccess, type KeyAccess } from './accesses.ts';
import type { DependencyCycleEdge } from './cycles.ts';
import { describeMicroOperation, formatKey, formatTransactionName, formatValue } from './format.ts';
import { getCommitDeadline, REALTIME, RW, WR, WW } from './graph.ts';
import { type AnomalyType, PROHIBITING_LEVELS, READ_COMMITTED_AND_ABOVE } from './levels.ts';
import type { MicroOperation, Transaction, TransactionAnomaly, TransactionDependency } from './types.ts';

type Pattern = Pick<TransactionAnomaly, 'name' | 'detail'>;
/** The committed appends that no read contains, each with the last read that saw all the others. */
type UnreadAppends = ReadonlyMap<MicroOperation, KeyAccess | undefined>;

export function explainCycle(
  history: readonly Transaction[],
  found: readonly DependencyCycleEdge[],
  unread: UnreadAppends = new Map(),
): TransactionAnomaly {
  const steps = rotateToAntiDependency(found);
  const transactions = steps.map(({ fromVertex }) => getElementOrThrow(history, fromVertex));
  const cycle = steps.map((step) => explainDependency(history, step, unread));
  const type = classifyCycle(steps);
  // A transaction whose write was read has either committed or caused a dirty read. Read uncommitted allows
  // the latter, so a cycle that relies on such a transaction doesn't rule it out.
  const isUncertain = type === 'G0' && transactions.some(({ outcome }) => outcome !== 'ok');
  const [a, b] = transactions.map(formatTransactionName);
  const contradiction =
    steps.length === 2
      ? `${a} must come both before and after ${b}`
      : `Each of ${listNames(transactions)} must come before the next, and the last before the first`;
  return {
    type,
    ...(recognizeLostAppend(history, steps, unread) ??
      recognizePattern(type, transactions, cycle) ?? {
        detail: `${contradiction}, so no serial order${type.endsWith('realtime') ? ' that respects real time' : ''} explains them.`,
      }),
    transactions,
    cycle,
    evidence: steps
      .filter(({ kind }) => kind !== REALTIME)
      .flatMap(({ fromVertex, fromOpIndex, toVertex, toOpIndex }) => [
        { transaction: getElementOrThrow(history, fromVertex).id, index: fromOpIndex },
        { transaction: getElementOrThrow(history, toVertex).id, index: toOpIndex },
      ]),
    rulesOut: isUncertain ? READ_COMMITTED_AND_ABOVE : PROHIBITING_LEVELS[type],
  };
}

/**
 * Starts a cycle where a run of anti-dependencies begins, so that each pattern has one spelling. Among equal
 * choices, it starts with the transaction that is first in the history.
 */
function rotateToAntiDependency(steps: readonly DependencyCycleEdge[]): DependencyCycleEdge[] {
  const runStarts = steps.filter(({ kind }, i) => kind === RW && steps.at(i - 1)?.kind !== RW);
  const first = (runStarts.length > 0 ? runStarts : steps).reduce((a, b) =>
    b.fromVertex < a.fromVertex ? b : a,
  );
  const start = steps.indexOf(first);
  return [...steps.slice(start), ...steps.slice(0, start)];
}

function classifyCycle(steps: readonly DependencyCycleEdge[]): AnomalyType {
  const count = (wanted: number) => steps.filter(({ kind }) => kind === wanted).length;
  const suffix = count(REALTIME) > 0 ? '-realtime' : '';
  if (count(RW) === 0) return count(WR) === 0 ? `G0${suffix}` : `G1c${suffix}`;
  if (count(RW) === 1) return `G-single${suffix}`;
  const hasAdjacent = steps.some(({ kind }, i) => kind === RW && steps.at(i - 1)?.kind === RW);
  return hasAdjacent ? `G2-item${suffix}` : `G-nonadjacent${suffix}`;
}

function explainDependency(
  history: readonly Transaction[],
  step: DependencyCycleEdge,
  unread: UnreadAppends,
): TransactionDependency {
  const from = getElementOrThrow(history, step.fromVertex);
  const to = getElementOrThrow(history, step.toVertex);
  const [a, b] = [from, to].map(formatTransactionName);
  const ends = { from: from.id, to: to.id };
  if (step.kind === REALTIME)
    return { kind: 'realtime', ...ends, reason: `${a} committed before ${b} began.` };
  const cause = getElementOrThrow(from.ops, step.fromOpIndex);
  const effect = getElementOrThrow(to.ops, step.toOpIndex);
  const [first, second] = [cause, effect].map(describeMicroOperation);
  const keyed = { ...ends, key: cause.key };
  if (step.kind === WW && unread.has(effect))
    return {
      kind: 'ww',
      ...keyed,
      reason: `${a} ${first}, and it was read without ${b}’s ${formatValue(effect.value)}, which can therefore only come later.`,
    };
  if (step.kind === WW) return { kind: 'ww', ...keyed, reason: `${a} ${first} before ${b} ${second}.` };
  if (step.kind === WR)
    return { kind: 'wr', ...keyed, reason: `${a} ${first}, and ${b} saw it: it ${second}.` };
  return { kind: 'rw', ...keyed, reason: `${a} ${first}, so it missed that ${b} ${second}.` };
}

/**
 * An append that nobody read is placed last, so a lost one shows up as a cycle of writes. It is called lost only
 * if a read that began after it committed lacks it, and contains an append that must have followed it.
 */
function recognizeLostAppend(
  history: readonly Transaction[],
  steps: readonly DependencyCycleEdge[],
  unread: UnreadAppends,
): Pattern | undefined {
  if (steps.some(({ kind }) => kind === RW)) return undefined;
  for (const { fromVertex, toVertex, toOpIndex } of steps.filter(({ kind }) => kind === WW)) {
    const appender = getElementOrThrow(history, toVertex);
    const append = getElementOrThrow(appender.ops, toOpIndex);
    const read = unread.get(append);
    if (!read || read.transaction.invoke <= getCommitDeadline(appender)) continue;
    const [a, b] = [appender, getElementOrThrow(history, fromVertex)].map(formatTransactionName);
    return {
      name: 'lost write',
      detail: `${a} ${describeMicroOperation(append)} and committed, but no read contains it. Later, ${describeAccess(read)}, which includes an append by ${b}, although ${b} must come after ${a}.`,
    };
  }
  return undefined;
}

/** Recognizes the textbook patterns (Berenson et al. 1995; Fekete, O'Neil and O'Neil 2004; Sovran et al. 2011). */
function recognizePattern(
  type: AnomalyType,
  transactions: readonly Transaction[],
  cycle: readonly TransactionDependency[],
): Pattern | undefined {
  if (type === 'G0')
    return {
      name: 'dirty write',
      detail: `The writes of ${listNames(transactions)} are interleaved, so none of them wrote first.`,
    };
  if (type === 'G1c')
    return {
      name: 'circular information flow',
      detail: `Each of ${listNames(transactions)} read or overwrote a write of another, so none of them came first.`,
    };
  const [a, b, c, d] = transactions.map(formatTransactionName);
  const [x, y, z, w] = cycle.map(({ key }) => formatKey(key ?? ''));
  const listWrittenKeys = (i: number) =>
    getElementOrThrow(transactions, i).ops.flatMap(({ f, key }) => (f === 'read' ? [] : [key]));
  const haveDisjointWrites = (i: number, j: number) => {
    const keys = new Set(listWrittenKeys(i));
    return !listWrittenKeys(j).some((key) => keys.has(key));
  };
  switch (cycle.map(({ kind }) => kind).join(' ')) {
    case 'rw ww':
      if (x !== y) return undefined;
      return {
        name: 'lost update',
        detail: `${a} read ${x} and then updated it, unaware that ${b} had updated it in between.`,
      };
    case 'rw wr':
      return x === y
        ? { name: 'non-repeatable read', detail: `${a} read ${x} both with and without ${b}’s update.` }
        : { name: 'read skew', detail: `${a} saw ${b}’s update to ${y} but not its update to ${x}.` };
    case 'rw rw':
      if (x === y || !haveDisjointWrites(0, 1)) return undefined;
      return {
        name: 'write skew',
        detail: `${a} read ${x} and updated ${y}, while ${b} read ${y} and updated ${x}, and neither saw the other’s update.`,
      };
    case 'rw rw wr':
      if (listWrittenKeys(0).length > 0 || !haveDisjointWrites(1, 2)) return undefined;
      return {
        name: 'read-only transaction anomaly',
        detail: `${a} only read, and saw ${c}’s update but not ${b}’s, although ${b} must come before ${c}.`,
      };
    case 'rw wr rw wr':
      if (x !== y || z !== w || x === z) return undefined;
      return {
        name: 'long fork',
        detail: `${a} saw ${d}’s update to ${z} but not ${b}’s to ${x}, while ${c} saw the opposite.`,
      };
    case 'rw realtime wr':
      if (x === z) return undefined;
      return {
        name: 'causal reverse',
        detail: `${a} saw ${c}’s update to ${z} but not ${b}’s to ${x}, although ${b} committed before ${c} began.`,
      };
    case 'rw realtime':
      return {
        name: 'stale read',
        detail: `${a} missed ${b}’s update to ${x}, although ${b} committed before ${a} began.`,
      };
    default:
      return undefined;
  }
}

export function listNames(transactions: readonly Transaction[]): string {
  if (transactions.length > 6) return `these ${transactions.length} transactions`;
  const names = transactions.map(formatTransactionName);
  if (names.length === 1) return getElementOrThrow(names, 0);
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}
