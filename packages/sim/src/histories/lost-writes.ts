/**
 * Tells lost writes from stale reads. In both, a read returns a value that acknowledged writes had replaced.
 * A history can't show what the servers stored, so writes count as lost only on strong evidence that the
 * system went on without them.
 */
import { getElementOrThrow, joinWithAnd } from '@quorum/util';
import { isNullOrEmptyString, type SequentialSpec, toOperationValueMapKey } from './models.ts';
import { describeHistoryOperation, formatJsonValue, type HistoryOperation } from './operation.ts';
import { selectOperationsToCheck } from './order.ts';
import { encodeRegisterValues, isRegisterOperation } from './register-machine.ts';

/** An explanation names each lost write only up to this many. */
const MAX_LISTED_WRITES = 8;

/** Acknowledged writes to one key that the system discarded, as in a failover. */
export interface LostWrites {
  readonly key: string;
  /** The numbers of the lost writes, in invocation order. Others may have been lost without a trace. */
  readonly ops: readonly number[];
  /** The number of an operation that missed the last of them after it was acknowledged. */
  readonly revealedBy: number;
  /** An explanation that says how many writes were lost, and which. */
  readonly detail: string;
}

/**
 * Finds acknowledged writes that were lost, with at most one entry per key. Only keys whose written values
 * are unique are examined, because each read must identify its write. A key has no entry if a lagging
 * replica is a plausible explanation.
 */
export function findLostWrites(ops: readonly HistoryOperation[], model: SequentialSpec): LostWrites[] {
  const keys = new Map<string, HistoryOperation[]>();
  for (const op of selectOperationsToCheck(ops, model))
    if (!keys.get(op.key)?.push(op)) keys.set(op.key, [op]);
  return [...keys].flatMap(([key, keyOps]) => {
    const loss = keyOps.every(isRegisterOperation) ? findRollback(keyOps, model) : findMissingAppends(keyOps);
    if (!loss) return [];
    const { writes, witness, evidence } = loss;
    const count = writes.length === 1 ? '1 acknowledged write' : `${writes.length} acknowledged writes`;
    const summary = `At least ${count}${key === '' ? '' : ` to ${key}`} ${writes.length === 1 ? 'was' : 'were'} lost`;
    const detail = `${summary}: ${listValues(writes, model)}. ${evidence}`;
    return [{ key, ops: writes.map(({ op }) => op), revealedBy: witness.op, detail }];
  });
}

interface LostWriteEvidence {
  readonly writes: readonly HistoryOperation[];
  readonly witness: HistoryOperation;
  readonly evidence: string;
}

/** One value of a register. */
interface RegisterVersion {
  /** The operation that wrote it, which is undefined for the initial value. */
  readonly write: HistoryOperation | undefined;
  /** The completed operations that saw it, in invocation order. */
  readonly observers: HistoryOperation[];
  /** The time by which it was certainly written. */
  settledAt: number;
  /** The versions that clients had last seen or written when they moved forward to this one. */
  readonly parents: RegisterVersion[];
}

const getReturnTime = (op: HistoryOperation) => (op.outcome === 'ok' ? (op.return ?? Infinity) : Infinity);
const getLastSeenTime = (version: RegisterVersion) => version.observers.at(-1)?.invoke ?? -Infinity;

/**
 * Examines the last time that a register went back to an old value. The writes that it skipped are lost if
 * nobody saw them again, and either a compare-and-set built on the old value or the clients agreed on it.
 */
function findRollback(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
): LostWriteEvidence | undefined {
  const versions = buildVersions(ops, model);
  if (!versions) return undefined;
  const survivor = findMissedVersions(versions, versions).at(-1)?.olderVersion;
  if (!survivor) return undefined;
  const missed = findMissedVersions(versions, [survivor]).map(({ version }) => version);
  const acknowledgedAt = missed.reduce((at, { write }) => Math.max(at, write?.return ?? at), -Infinity);
  const witnesses = survivor.observers.filter((op) => op.invoke > acknowledgedAt);
  if (missed.some((version) => getLastSeenTime(version) > acknowledgedAt)) return undefined;
  const builtOn = witnesses.find((op) => !model.isReadOnly(op));
  if (!builtOn && !haveClientsAgreed(versions, survivor, missed, witnesses)) return undefined;
  // In a split brain, the losing side began to diverge long before its clients noticed.
  const surviving = collectAncestors([survivor]);
  const forkedAt = [...collectAncestors(missed)]
    .filter((version) => surviving.has(version))
    .reduce((at, { write }) => Math.max(at, write?.invoke ?? at), -Infinity);
  const writes = findMissedVersions(versions, [...surviving]).flatMap(({ version, write }) =>
    !surviving.has(version) && write.invoke > forkedAt ? [write] : [],
  );
  if (writes.length === 0) return undefined;
  const witness = builtOn ?? getElementOrThrow(witnesses, 0);
  const clients = joinWithAnd([...new Set(witnesses.map((op) => op.process))].sort());
  const action = builtOn
    ? `${describeHistoryOperation(builtOn)} succeeded on an older value`
    : `${clients} read the older value ${formatJsonValue(witness.value)}`;
  return {
    writes,
    witness,
    evidence: `After the last acknowledgment, ${action}, and no client saw a lost value again.`,
  };
}

/**
 * Checks that at least two clients, and most of those that were reading, returned to the old value, that one
 * of them knew of a newer value, and that nobody read anything else meanwhile. Replication lag can hide one
 * write from everybody for a moment, so a single write counts only if the old value is the final one.
 */
function haveClientsAgreed(
  versions: readonly RegisterVersion[],
  survivor: RegisterVersion,
  missed: readonly RegisterVersion[],
  witnesses: readonly HistoryOperation[],
): boolean {
  const agreeing = new Set(witnesses.map((op) => op.process));
  const agreedFrom = getElementOrThrow(witnesses, 0).invoke;
  const otherReads = versions.flatMap((version) => (version === survivor ? [] : version.observers));
  const recentReads = [...otherReads, ...survivor.observers].filter(
    (op) => op.invoke > survivor.settledAt && op.invoke <= getLastSeenTime(survivor),
  );
  const nextReadAt = otherReads.reduce(
    (at, op) => (op.invoke >= agreedFrom ? Math.min(at, op.invoke) : at),
    Infinity,
  );
  return (
    agreeing.size >= 2 &&
    2 * agreeing.size > new Set(recentReads.map((op) => op.process)).size &&
    missed.some(({ write, observers }) =>
      [write, ...observers].some((op) => op && agreeing.has(op.process)),
    ) &&
    (missed.length > 1 ? nextReadAt > getLastSeenTime(survivor) : nextReadAt === Infinity)
  );
}

/** Returns the versions in the order that their writes began, or undefined if a value is written twice. */
function buildVersions(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
): RegisterVersion[] | undefined {
  const {
    initialValue: initial,
    expectedValues: expected,
    writtenValues: written,
  } = encodeRegisterValues(ops, model);
  const versions = new Map<number | undefined, RegisterVersion>([
    [initial, { write: undefined, observers: [], settledAt: -Infinity, parents: [] }],
  ]);
  for (const [i, write] of ops.entries()) {
    if (model.isReadOnly(write)) continue;
    if (versions.has(written[i])) return undefined;
    versions.set(written[i], { write, observers: [], settledAt: getReturnTime(write), parents: [] });
  }
  for (const [i, op] of ops.entries()) {
    const seen = versions.get(expected[i]);
    if (!seen || op.outcome !== 'ok') continue;
    seen.observers.push(op);
    seen.settledAt = Math.min(seen.settledAt, getReturnTime(op));
  }
  const lastKnown = new Map<string, RegisterVersion>();
  for (const [i, op] of ops.entries())
    for (const version of [versions.get(expected[i]), versions.get(written[i])]) {
      if (!version || op.outcome !== 'ok') continue;
      const previous = lastKnown.get(op.process);
      if (previous && version.settledAt >= (previous.write?.invoke ?? -Infinity))
        version.parents.push(previous);
      lastKnown.set(op.process, version);
    }
  return [...versions.values()];
}

/** Finds the versions that were acknowledged after one of `olderVersions` was written and before it was seen. */
function findMissedVersions(versions: readonly RegisterVersion[], olderVersions: readonly RegisterVersion[]) {
  const unsettled = olderVersions.toSorted((a, b) => (a.settledAt > b.settledAt ? -1 : 1));
  let olderVersion: RegisterVersion | undefined;
  return versions.flatMap((version) => {
    const { write } = version;
    if (!write) return [];
    for (let next = unsettled.at(-1); next && next.settledAt < write.invoke; next = unsettled.at(-1)) {
      if (!olderVersion || getLastSeenTime(next) > getLastSeenTime(olderVersion)) olderVersion = next;
      unsettled.pop();
    }
    return olderVersion && getLastSeenTime(olderVersion) > getReturnTime(write)
      ? [{ version, write, olderVersion }]
      : [];
  });
}

function collectAncestors(versions: readonly RegisterVersion[]): Set<RegisterVersion> {
  const ancestors = new Set(versions);
  for (const { parents } of ancestors) for (const parent of parents) ancestors.add(parent);
  return ancestors;
}

/**
 * Examines the last read of a list. A stale read would return a prefix, so an append is lost if the list lacks
 * it but contains one that began after it was acknowledged.
 */
function findMissingAppends(ops: readonly HistoryOperation[]): LostWriteEvidence | undefined {
  const witness = ops.findLast(({ f }) => f === 'get');
  const appends = ops.filter(({ f }) => f !== 'get');
  const getName = ({ value }: HistoryOperation) => toOperationValueMapKey(value);
  if (!witness || !Array.isArray(witness.value) || new Set(appends.map(getName)).size < appends.length)
    return undefined;
  if (appends.some(({ f, value }) => f !== 'append' || isNullOrEmptyString(value))) return undefined;
  const present = new Set(witness.value.map(toOperationValueMapKey));
  const newest = appends.findLast((op) => present.has(getName(op)));
  if (!newest) return undefined;
  const writes = appends.filter((op) => !present.has(getName(op)) && getReturnTime(op) < newest.invoke);
  const evidence = `The last read, by ${witness.process}, lacks them but includes ${formatJsonValue(newest.value)}, which was appended later.`;
  return writes.length > 0 ? { writes, witness, evidence } : undefined;
}

/** Lists the written values, leaving out the middle of a long list. */
function listValues(writes: readonly HistoryOperation[], model: SequentialSpec): string {
  const values = writes.map((op) => formatJsonValue(model.getWrittenValue(op) ?? null));
  if (values.length <= MAX_LISTED_WRITES) return joinWithAnd(values);
  const half = MAX_LISTED_WRITES / 2;
  return [...values.slice(0, half), '…', ...values.slice(-half)].join(', ');
}
