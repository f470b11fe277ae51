/**
 * Compares the transaction checker with brute force on small random histories. The brute force shares no code with
 * the checker. It has no graph, remembers no states, and recomputes every read from the transactions before it.
 */

import { getElementOrThrow } from '@quorum/util';
import {
  checkTransactions,
  type IsolationLevel,
  type MicroOperation,
  TRANSACTION_MODELS,
  type Transaction,
  type TransactionModel,
} from '../checkers.ts';
import { createRandomStream, shuffleList } from '../random.ts';

type VersionOrders = Record<string, number[]>;
type Steps = Pick<Transaction, 'ops'>;

const KEYS = ['x', 'y', 'z'];
const COMPARED_LEVELS = [
  'read-committed',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
] as const;

function listWrites(transactions: readonly Steps[], key: string): number[] {
  const values: number[] = [];
  for (const { ops } of transactions)
    for (const op of ops) if (op.f !== 'read' && op.key === key) values.push(op.value as number);
  return values;
}

function computeRead(model: TransactionModel, visible: readonly Steps[], key: string) {
  const values = listWrites(visible, key);
  return model === 'list-append' ? values : (values.at(-1) ?? null);
}

/**
 * Generates two to `maxCount` transactions whose reads see recent snapshots, and occasionally arbitrary sets of
 * transactions. Some fail, some have an unknown outcome, and half of the histories begin by writing every key.
 */
export function generateSmallHistory(
  model: TransactionModel,
  seed: number,
  { maxCount, repeatsValues }: { readonly maxCount: number; readonly repeatsValues: boolean },
): { history: Transaction[]; versionOrders: VersionOrders } {
  const random = createRandomStream(seed, model);
  const pick = (limit: number) => Math.floor(random() * limit);
  const keys = KEYS.slice(0, 2 + pick(2));
  let lastValue = 0;
  const createWrite = (key: string): MicroOperation => ({
    f: model === 'list-append' ? 'append' : 'write',
    key,
    value: repeatsValues ? pick(3) : ++lastValue,
  });
  const createRead = (key: string): MicroOperation => ({ f: 'read', key, value: null });
  const pickKey = () => getElementOrThrow(keys, pick(keys.length));
  // Reading everything and then writing one key is what makes write skew likely.
  const checksFirstShare = random();
  const createOps = () =>
    random() < checksFirstShare
      ? [...keys.map(createRead), createWrite(pickKey())]
      : Array.from({ length: 1 + pick(4) }, () => (random() < 0.5 ? createRead : createWrite)(pickKey()));
  const setupCount = pick(2);
  const plans = Array.from({ length: 2 + pick(maxCount - 1) }, (_, id) =>
    id < setupCount
      ? { commits: true, ops: keys.map(createWrite) }
      : { commits: random() < 0.9, ops: createOps() },
  );
  const noise = pick(3) * 0.06;
  const maxLag = pick(3);
  const history = plans.map((plan, id): Transaction => {
    const getSnapshot = () =>
      random() < noise
        ? shuffleList(plans, random).slice(pick(plans.length))
        : plans.slice(0, Math.max(0, id - pick(maxLag + 1))).filter(({ commits }) => commits);
    const snapshot = getSnapshot();
    const ops = plan.ops.map((op, i) => {
      const ownOps = random() < noise / 4 ? [] : plan.ops.slice(0, i);
      const visible = [...(random() < noise ? getSnapshot() : snapshot), { ops: ownOps }];
      return op.f === 'read' ? { ...op, value: computeRead(model, visible, op.key) } : op;
    });
    const invoke = id + pick(4);
    const outcome = random() < 0.12 ? 'unknown' : plan.commits ? 'ok' : 'fail';
    return { id, process: String(id), outcome, invoke, return: invoke + pick(4), ops };
  });
  const committed = plans.filter(({ commits }) => commits);
  return { history, versionOrders: Object.fromEntries(KEYS.map((key) => [key, listWrites(committed, key)])) };
}

/** Tries every commit order, every snapshot and both outcomes of each unknown transaction. */
export function canExplainByBruteForce(
  model: TransactionModel,
  history: readonly Transaction[],
  level: IsolationLevel,
  versionOrders?: VersionOrders,
): boolean {
  const canCommitAfter = (done: Transaction[], next: Transaction) => {
    if (next.outcome === 'unknown') return true;
    const end = next.return ?? Number.POSITIVE_INFINITY;
    if (level === 'strict-serializable' && done.some(({ invoke }) => end < invoke)) return false;
    const sizes = Array.from({ length: done.length + 1 }, (_, size) => size);
    const isExplained = (size: number, { f, key, value }: MicroOperation, i: number) =>
      f !== 'read' ||
      String(value) ===
        String(computeRead(model, [...done.slice(0, size), { ops: next.ops.slice(0, i) }], key));
    const explainsAll = (size: number) => next.ops.every((op, i) => isExplained(size, op, i));
    const hasConflict = (size: number) =>
      next.ops.some(({ f, key }) => f !== 'read' && listWrites(done.slice(size), key).length > 0);
    if (level === 'snapshot-isolation') return sizes.some((size) => !hasConflict(size) && explainsAll(size));
    if (level !== 'read-committed') return explainsAll(done.length);
    // Each read has its own snapshot, but nobody else can write a key between this transaction's write and its commit.
    return next.ops.every((op, i) => {
      const hasWritten = listWrites([{ ops: next.ops.slice(0, i) }], op.key).length > 0;
      return (hasWritten ? [done.length] : sizes).some((size) => isExplained(size, op, i));
    });
  };
  const search = (done: Transaction[], rest: Transaction[]): boolean =>
    (rest.every(({ outcome }) => outcome === 'unknown') &&
      (!versionOrders ||
        KEYS.every((key) => String(listWrites(done, key)) === String(versionOrders[key])))) ||
    rest.some(
      (next) =>
        canCommitAfter(done, next) &&
        search(
          [...done, next],
          rest.filter((other) => other !== next),
        ),
    );
  return search(
    [],
    history.filter(({ outcome }) => outcome !== 'fail'),
  );
}

/**
 * Checks `count` histories of up to eight transactions at four levels. The models alternate, and a third of the
 * histories repeat values. A level that the checker neither proves nor rules out counts as a disagreement.
 */
export function compareWithBruteForce(count: number): {
  readonly disagreeingSeeds: readonly number[];
  readonly countsByStrongestLevel: ReadonlyMap<string, number>;
} {
  const countsByStrongestLevel = new Map([...COMPARED_LEVELS, 'none'].map((level) => [level, 0]));
  const disagreeingSeeds: number[] = [];
  for (let seed = 0; seed < count; seed++) {
    const model = getElementOrThrow(TRANSACTION_MODELS, seed % 2);
    const { history } = generateSmallHistory(model, seed, { maxCount: 8, repeatsValues: seed % 3 === 0 });
    const { proven, ruledOut } = checkTransactions(history, { model, isolation: 'strict-serializable' });
    const valid = COMPARED_LEVELS.filter((level) => canExplainByBruteForce(model, history, level));
    const agrees = COMPARED_LEVELS.every(
      (level) =>
        proven.includes(level) === valid.includes(level) &&
        ruledOut.includes(level) !== valid.includes(level),
    );
    if (!agrees) disagreeingSeeds.push(seed);
    const strongest = valid.at(-1) ?? 'none';
    countsByStrongestLevel.set(strongest, (countsByStrongestLevel.get(strongest) ?? 0) + 1);
  }
  return { disagreeingSeeds, countsByStrongestLevel };
}
