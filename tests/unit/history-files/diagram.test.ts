import { describe, expect, it } from 'vitest';
import { buildRecordingTimeline, type Recording } from '../../../src/history-files/index.ts';
import { layoutTimeline } from '../../../src/infra/render/timeline/layout.ts';

/** Twenty clients each write for 1 ms, every 40 ms. The value is the operation's number. */
const recording: Recording = {
  metadata: { product: 'etcd', version: '3.5.0', timeUnit: 'ms' },
  operations: Array.from({ length: 2000 }, (_, op) => ({
    op,
    process: `c${op % 20}`,
    f: 'write',
    key: 'x',
    value: op,
    outcome: op % 7 === 0 ? 'unknown' : 'ok',
    invoke: 2 * op,
    return: 2 * op + 1,
  })),
  faults: [{ fault: 'partition', from: 1900, to: null, groups: [['n1'], ['n2']] }],
  roles: [
    { node: 'n1', role: 'leader', at: 0 },
    { node: 'n2', role: 'follower', at: 0 },
    { node: 'n2', role: 'leader', at: 2050 },
  ],
};
const draw = (ops: number[], window?: 'all') =>
  buildRecordingTimeline(
    recording,
    { holds: false, counterexample: { ops, keys: ['x'], detail: 'A stale read.' } },
    window && { window },
  );

describe('the timeline of a recording', () => {
  it('zooms in on the counterexample and the fault that preceded it', () => {
    const { fromUs, toUs, faults, lanes } = draw([1000, 1100]);
    expect([fromUs > 1_800_000, fromUs < 1_900_000, toUs > 2_201_000, toUs < 2_300_000]).not.toContain(false);
    expect(faults).toMatchObject([{ fromUs: 1_900_000, toUs, partitionBoundaries: [1] }]);
    expect(lanes[1]?.bars.map(({ legend }) => legend)).toEqual(['follower', 'leader']);
  });

  it.each([
    ['back to back on one client', [1000, 1020, 1040, 1060]],
    ['at both edges', [0, 20, 1979, 1999]],
    ['on many clients', Array.from({ length: 16 }, (_, i) => 111 * i)],
    ['all on one client', Array.from({ length: 16 }, (_, i) => 440 + 100 * i)],
  ])('labels every blamed operation when they are %s', (_, ops) => {
    for (const view of [draw(ops), draw(ops, 'all')]) {
      const texts = layoutTimeline(view).texts.map(({ text }) => text);
      expect(texts).toEqual(expect.arrayContaining(ops.map((op) => `write x=${op}`)));
    }
  });
});
