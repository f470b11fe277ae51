import {
  checkTransactions,
  ISOLATION_LEVELS,
  type Transaction,
  type TransactionCheckOptions,
} from '@quorum/sim/checkers';
import { inferTransactionModel, parseTransactions } from '@quorum/sim/testing';
import { InvalidInputError } from '@quorum/util';
import { describe, expect, it } from 'vitest';

const check = (history: Transaction[], options: Partial<TransactionCheckOptions> = {}) =>
  checkTransactions(history, {
    model: inferTransactionModel(history),
    isolation: 'strict-serializable',
    ...options,
  });

const listAnomalies = (history: Transaction[], options?: Partial<TransactionCheckOptions>) =>
  check(history, options).anomalies.map(({ type, name }) => (name ? `${type}: ${name}` : type));

describe('checkTransactions', () => {
  it.each([
    ['G0: dirty write', ['x+1 y+1', 'x+2 y+2', 'x?[1,2] y?[2,1]']],
    ['G1a: dirty read', ['x=1 fail', 'x?1']],
    ['G1a: dirty read', ['x+1 fail', 'x+2', 'x?[1,2]']],
    ['G1b: dirty read', ['x=1 x=2', 'x?1']],
    ['G1b: dirty read', ['x+1 x+2', 'x?[1]']],
    ['G1c: circular information flow', ['x=1 y?1', 'y=1 x?1']],
    ['G-single: lost update', ['x? x+1', 'x? x+2', 'x?[1,2]']],
    ['lost-update: lost update', ['x? x=1', 'x? x=2']],
    ['lost-update: lost update', ['x? x+1', 'x? x+2']],
    ['G-single: read skew', ['x? y?1', 'x=1 y=1']],
    ['G-single: non-repeatable read', ['x? x?1', 'x=1']],
    ['non-repeatable-read: non-repeatable read', ['x=1', 'x=2', 'x?1 x?2']],
    ['G-single', ['x? y+2', 'x+1 y+1', 'y?[1,2]']],
    ['G-nonadjacent: long fork', ['x=1', 'y=1', 'x?1 y?', 'x? y?1']],
    ['G2-item: write skew', ['x? y? x=1', 'x? y? y=1']],
    ['G2-item: write skew', ['x=1 y=1', 'x?1 y=2', 'y?1 x=2']],
    ['G2-item: write skew', ['x=1 y=1 unknown', 'x?1 y?1 y=0', 'x?1 y?1 x=0', 'x=1 fail']],
    ['G-single: read skew', ['x=1 y=1', 'x=2 y=2', 'x?1 y?2']],
    ['G-single: lost update', ['x=10', 'x?10 x=11', 'x?10 x=11']],
    ['G-nonadjacent: long fork', ['x=0 y=0', 'x=1', 'y=1', 'x?1 y?0', 'x?0 y?1']],
    ['G-single-realtime: stale read', ['x=1 @0-1', 'x=1 @2-3', 'x=2 @4-5', 'x?1 @6-7']],
    ['unexplained-read', ['x=1 fail', 'x=1 fail', 'x?1']],
    ['G2-item', ['x? y=1', 'y? z=1', 'z? x=1']],
    ['G2-item: read-only transaction anomaly', ['x? y? x=1', 'y? y=1', 'x? y?1']],
    ['G-single-realtime: stale read', ['x+1 @0-1', 'x? @2-3']],
    ['G-single-realtime: stale read', ['x=1 @0-1', 'x=2 @2-3', 'x?1 @4-5']],
    ['G0-realtime', ['x+1 @0-1', 'x+2 @2-3', 'x?[2,1]']],
    ['G2-item-realtime', ['x=1 @0-1', 'y? @2-3', 'y=1 x?']],
    ['G0-realtime: lost write', ['x+1 @0-1', 'x+2 @2-3', 'x?[2] @4-5']],
    ['G0-realtime: lost write', ['x+1 @0-1', 'x+2 @2-3', 'x?[2] @4-5', 'x+3 @6-7', 'x?[2,3] @8-9']],
    ['incompatible-order: lost write', ['x+1 @0-1', 'x?[1] @2-3', 'x+2 @4-5', 'x?[2] @6-7']],
    ['incompatible-order', ['x+1 @0-1', 'x+2 @0-1', 'x?[1,2] @2-3', 'x?[2,1] @4-5']],
    ['G-single-realtime: stale read', ['x+1 @0-1', 'x+2 @2-3', 'x?[1] @4-5']],
    ['G-single-realtime: causal reverse', ['x=1 @1-2', 'y=1 @3-4', 'x? y?1 @0-5']],
    ['internal', ['x=1 x?']],
    ['internal', ['x+1 x?[]']],
    ['incompatible-order', ['x+1', 'x+2', 'x?[1,2]', 'x?[2,1]']],
    ['incompatible-order', ['x+1 x+2', 'x?[2]']],
    ['duplicate-elements', ['x+1', 'x?[1,1]']],
    ['garbage-read', ['x=1', 'x?2']],
    ['garbage-read', ['x?1 x=1']],
  ])('finds only %s in %j', (expected, lines) => {
    expect(listAnomalies(parseTransactions(...lines))).toEqual([expected]);
  });

  it('does not call lost appends a dirty write', () => {
    const history = parseTransactions('x+1 y+1 @0-1', 'x+2 y+2 @2-3', 'x?[1] y?[2] @4-5');
    expect(listAnomalies(history, { isolation: 'read-uncommitted' })).toEqual(['G0: lost write']);
  });

  it('finds a read of a write that had not begun', () => {
    expect(listAnomalies(parseTransactions('x?1 @0-1', 'x=1 @2-3'))).toEqual(['future-read', 'G1c-realtime']);
  });

  it('explains write skew, which snapshot isolation allows', () => {
    const result = check(parseTransactions('x? y=1', 'y? x=1'), { isolation: 'snapshot-isolation' });
    expect(result).toMatchObject({
      holds: true,
      ruledOut: ['repeatable-read', 'serializable', 'strict-serializable'],
    });
    expect(result.allowedAnomalies[0]?.cycle.map(({ reason }) => reason)).toEqual([
      'T1 read x = nil, so it missed that T2 wrote x = 1.',
      'T2 read y = nil, so it missed that T1 wrote y = 1.',
    ]);
  });

  it('lets a transaction with an unknown outcome commit late or never, but not in part', () => {
    expect(check(parseTransactions('x+1 y?[7] unknown @0-1', 'x? @2-3', 'x?[1] @4-5')).holds).toBe(true);
    expect(check(parseTransactions('x+1 unknown @0-1', 'x? @2-3')).holds).toBe(true);
    expect(listAnomalies(parseTransactions('x+1 y+1 unknown', 'x? y?[1]'))).toEqual(['G-single: read skew']);
  });

  it('uses initial values, version labels and known version orders', () => {
    const blindWrites = parseTransactions('x=1 y=1', 'x=2 y=2');
    expect(check(blindWrites).holds).toBe(true);
    expect(check(blindWrites, { versionOrders: { x: [1, 2], y: [2, 1] } }).ruledOut).toEqual(
      ISOLATION_LEVELS,
    );
    const increments = parseTransactions('x?10 x=11', 'x?10 x=11').map((transaction) => ({
      ...transaction,
      ops: transaction.ops.map((op) => (op.f === 'write' ? { ...op, version: transaction.id } : op)),
    }));
    expect(listAnomalies(increments, { initialValues: { x: 10 }, versionOrders: { x: [1, 2] } })).toEqual([
      'G-single: lost update',
    ]);
  });

  it('proves snapshot isolation for write skew after a setup transaction', () => {
    expect(check(parseTransactions('x=1 y=1', 'x?1 y=2', 'y?1 x=2'))).toMatchObject({
      proven: ['read-uncommitted', 'read-committed', 'snapshot-isolation'],
      ruledOut: ['repeatable-read', 'serializable', 'strict-serializable'],
    });
  });

  it('rules out snapshot isolation if skewed transactions also write a common key', () => {
    expect(listAnomalies(parseTransactions('x? y=1 z=1', 'y? x=1 z=2'))).toEqual(['G-single', 'G2-item']);
  });

  it('neither proves nor rules out a level whose search runs out of budget', { tags: 'slow' }, () => {
    const bystanders = Array.from({ length: 40 }, (_, i) => `k${i}=1`);
    const { proven, ruledOut } = check(parseTransactions('x=1 y=1', 'x=2 y=2', 'x?1 y?2', ...bystanders));
    expect({ proven, ruledOut }).toEqual({ proven: ['read-uncommitted', 'read-committed'], ruledOut: [] });
  });

  it('gives no verdict if a value was written twice in a history that is too large to search', () => {
    const lines = ['x=1 fail', 'x=1', 'x?1'];
    expect(check(parseTransactions(...lines))).toMatchObject({ holds: true, proven: ISOLATION_LEVELS });
    const result = check(parseTransactions(...lines, ...Array<string>(100).fill('x?1')));
    expect(result).toMatchObject({
      holds: undefined,
      anomalies: [],
      gaveUp: expect.stringContaining('1 key (x)'),
    });
  });

  it('rejects operations from the other model', () => {
    expect(() => check(parseTransactions('x+1'), { model: 'rw-register' })).toThrow(InvalidInputError);
    expect(() => check(parseTransactions('x+1 x?1'))).toThrow(/accepts only appends/);
  });

  it('follows a cycle through 20,000 transactions', { tags: 'slow' }, () => {
    const count = 20_000;
    const lines = Array.from({ length: count }, (_, i) => `k${i}=1 k${(i + 1) % count}?1`);
    expect(check(parseTransactions(...lines)).anomalies.map(({ cycle }) => cycle.length)).toEqual([count]);
  });

  it('does not need an edge for each pair of a reader and a writer', () => {
    const lines = Array.from({ length: 20_000 }, (_, i) => (i % 2 ? 'x?' : `x=${i}`));
    expect(check(parseTransactions(...lines)).holds).toBe(true);
  });
});
