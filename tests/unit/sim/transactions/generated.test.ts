import { describe, expect, it } from 'vitest';
import {
  type DatabaseFlaw,
  generateSyntheticTransactions,
} from '../../../../bench/synthetic-transactions.ts';
import {
  checkTransactions,
  type IsolationLevel,
  type MicroOperation,
  TRANSACTION_MODELS,
  type Transaction,
  type TransactionModel,
} from '../../../../src/sim/history.ts';
import { createRandomStream, shuffleList } from '../../../../src/sim/random.ts';
import { chooseSweepSize } from '../../../support/sweep.ts';

type Orders = Record<string, number[]>;
const KEYS = ['x', 'y', 'z'];

const listWrites = (transactions: readonly Pick<Transaction, 'ops'>[], key: string) =>
  transactions.flatMap(({ ops }) =>
    ops.filter((op) => op.f !== 'read' && op.key === key).map(({ value }) => value as number),
  );

function computeRead(model: TransactionModel, visible: readonly Pick<Transaction, 'ops'>[], key: string) {
  const values = listWrites(visible, key);
  return model === 'list-append' ? values : (values.at(-1) ?? null);
}

/** Generates transactions whose reads see arbitrary snapshots, and occasionally arbitrary sets of transactions. */
function generateHistory(model: TransactionModel, seed: number): { history: Transaction[]; orders: Orders } {
  const random = createRandomStream(seed, model);
  const pick = (limit: number) => Math.floor(random() * limit);
  let lastValue = 0;
  const plans = Array.from({ length: 2 + pick(4) }, () => ({
    commits: random() < 0.9,
    ops: Array.from(
      { length: 1 + pick(3) },
      (): MicroOperation => ({
        f: random() < 0.55 ? 'read' : model === 'list-append' ? 'append' : 'write',
        key: KEYS[pick(2 + (seed % 2))]!,
        value: ++lastValue,
      }),
    ),
  }));
  const committed = plans.filter(({ commits }) => commits);
  const history = plans.map((plan, id): Transaction => {
    const getSnapshot = () =>
      random() < 0.1
        ? shuffleList(plans, random).slice(pick(plans.length))
        : plans.slice(0, pick(id + 1)).filter(({ commits }) => commits && random() < 0.9);
    const snapshot = getSnapshot();
    const ops = plan.ops.map((op, i) => {
      const visible = [...(random() < 0.1 ? getSnapshot() : snapshot), { ops: plan.ops.slice(0, i) }];
      return op.f === 'read' ? { ...op, value: computeRead(model, visible, op.key) } : op;
    });
    const invoke = id + pick(4);
    const outcome = random() < 0.15 ? 'unknown' : plan.commits ? 'ok' : 'fail';
    return { id, process: String(id), outcome, invoke, return: invoke + pick(5), ops };
  });
  return { history, orders: Object.fromEntries(KEYS.map((key) => [key, listWrites(committed, key)])) };
}

/** Tries every commit order, every snapshot and both outcomes of each unknown transaction. It uses no graph. */
function canExplain(
  model: TransactionModel,
  history: Transaction[],
  level: IsolationLevel,
  orders?: Orders,
): boolean {
  const canCommitAfter = (done: Transaction[], next: Transaction) => {
    if (
      level === 'strict-serializable' &&
      next.outcome === 'ok' &&
      done.some(({ invoke }) => next.return! < invoke)
    )
      return false;
    for (let size = done.length; size >= (level === 'snapshot-isolation' ? 0 : done.length); size--) {
      if (next.ops.some(({ f, key }) => f !== 'read' && listWrites(done.slice(size), key).length > 0)) break;
      const isExplained = ({ f, key, value }: MicroOperation, i: number) =>
        f !== 'read' ||
        String(value) ===
          String(computeRead(model, [...done.slice(0, size), { ops: next.ops.slice(0, i) }], key));
      if (next.outcome === 'unknown' || next.ops.every(isExplained)) return true;
    }
    return false;
  };
  const search = (done: Transaction[], rest: Transaction[]): boolean =>
    (rest.every(({ outcome }) => outcome === 'unknown') &&
      (!orders || KEYS.every((key) => String(listWrites(done, key)) === String(orders[key])))) ||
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

describe.each(TRANSACTION_MODELS)('checkTransactions on generated %s histories', (model) => {
  it('never contradicts brute force, and agrees with it exactly when version orders are known', () => {
    const levelCounts = new Set<number>();
    for (let seed = 0; seed < chooseSweepSize({ quick: 400, full: 40_000 }); seed++) {
      const { history, orders } = generateHistory(model, seed);
      const inferred = checkTransactions(history, { model, isolation: 'strict-serializable' });
      const known = checkTransactions(history, {
        model,
        isolation: 'strict-serializable',
        versionOrders: orders,
      });
      for (const level of ['snapshot-isolation', 'serializable', 'strict-serializable'] as const) {
        if (inferred.ruledOut.includes(level))
          expect(canExplain(model, history, level), `${level}, seed ${seed}`).toBe(false);
        expect(known.ruledOut.includes(level), `${level}, seed ${seed}`).toBe(
          !canExplain(model, history, level, orders),
        );
      }
      for (const { cycle, transactions } of [...inferred.anomalies, ...known.anomalies]) {
        const ids = cycle.length > 0 ? [...new Set(transactions.map(({ id }) => id))] : [];
        expect(cycle.map(({ from, to }) => [from, to])).toEqual(
          ids.map((id, i) => [id, ids[(i + 1) % ids.length]]),
        );
      }
      levelCounts.add(known.ruledOut.length);
    }
    // The sample must include histories that separate each pair of levels.
    expect([...levelCounts]).toEqual(expect.arrayContaining([0, 1, 3, 4]));
  }, 300_000);

  const readCommitted: DatabaseFlaw[] = ['no read validation', 'no write validation', 'a snapshot per read'];
  it.each<[DatabaseFlaw[], IsolationLevel, string[]]>([
    [[], 'strict-serializable', []],
    [['stale snapshots'], 'serializable', ['stale read']],
    [['no read validation'], 'snapshot-isolation', ['write skew']],
    [['no read validation', 'no write validation'], 'read-committed', ['lost update']],
    [readCommitted, 'read-committed', ['read skew', 'non-repeatable read']],
    [[...readCommitted, 'reads uncommitted data'], 'read-uncommitted', ['dirty read']],
  ])('accepts a database with %j at %s, and finds %j', (flaws, isolation, names) => {
    const { history, versionOrders } = generateSyntheticTransactions({
      model,
      count: 2000,
      seed: 1,
      flaws,
      keys: 5,
    });
    for (const known of [{}, { versionOrders }]) {
      const result = checkTransactions(history, { model, isolation, ...known });
      expect(result.anomalies).toEqual([]);
      expect(result.allowedAnomalies.map(({ name }) => name)).toEqual(expect.arrayContaining(names));
    }
  });

  it('finds dirty writes in a database without write locks', () => {
    const flaws: DatabaseFlaw[] = [...readCommitted, 'no write locks'];
    const { history, versionOrders } = generateSyntheticTransactions({
      model,
      count: 1000,
      seed: 1,
      flaws,
      keys: 2,
    });
    // A register's values rarely reveal the order of blind writes.
    const known = model === 'rw-register' && { versionOrders };
    const { anomalies } = checkTransactions(history, { model, isolation: 'read-uncommitted', ...known });
    expect(anomalies.map(({ type }) => type)).toEqual(['G0']);
  });
});
