import type { OperationValue, TraceEvent } from '@quorum/sim';
import {
  checkCausalConsistency,
  checkLinearizability,
  checkSequentialConsistency,
  checkSessionGuarantee,
  createSequentialSpec,
  extractOperationHistory,
  findLostWrites,
  type HistoryOperation,
  type SequentialSpecName,
  selectOperationsToCheck,
  splitHistoryByKey,
  sweepRegisterHistory,
  toRegisterHistory,
} from '@quorum/sim/checkers';
import { generateSyntheticHistory } from '@quorum/sim/testing';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { KNOWN_HISTORIES } from '../support/known-histories.ts';
import { chooseSweepSize } from '../support/sweep.ts';

const SESSION_GUARANTEES = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const;

/**
 * Parses a history written as in the papers, with one line per process. `write 1 [0 10]` is an operation with
 * its invocation and return times. A leading `?` marks an unknown outcome, `!` marks a failure, and `@name`
 * gives the key. A list is written in parentheses.
 */
function parseTestHistory(lines: Readonly<Record<string, string>>): HistoryOperation[] {
  const ops: HistoryOperation[] = [];
  for (const [process, line] of Object.entries(lines))
    for (const [, sign, f, value, key, call, end] of line.matchAll(
      /([?!]?)(\w+) ?([^@[\s]*(?:,[^@[\s]*)*) ?(?:@(\w+) )?\[(\S+) (\S+)\]/g,
    ))
      ops.push({
        op: ops.length + 1,
        process,
        f: f!,
        key: key ?? 'x',
        value: (value === ''
          ? null
          : f === 'cas'
            ? JSON.parse(`[${value}]`)
            : JSON.parse(value!.replace(/^\((.*)\)$/, '[$1]'))) as OperationValue,
        outcome: sign === '?' ? 'unknown' : sign === '!' ? 'fail' : 'ok',
        invoke: Number(call),
        return: end === 'never' ? null : Number(end),
      });
  return ops;
}

describe('verdicts', () => {
  it.each(KNOWN_HISTORIES)('$name', ({ model, history: lines, ...expected }) => {
    const ops = parseTestHistory(lines);
    expect(checkLinearizability(ops, createSequentialSpec(model)).holds).toBe(expected.linearizable);
    expect(checkSequentialConsistency(ops, createSequentialSpec(model)).holds).toBe(expected.sequential);
  });

  it.each([
    {
      guarantee: 'read-your-writes',
      lines: { A: 'write 1 [0 1] read 0 [2 3]' },
      counterexample: [1, 2],
    },
    {
      guarantee: 'monotonic-reads',
      lines: { A: 'write 1 [0 1] write 2 [2 3]', B: 'read 2 [4 5] read 1 [6 7]' },
      counterexample: [3, 4],
    },
    {
      guarantee: 'monotonic-writes',
      lines: { A: 'write 1 @x [0 1] write 2 @y [2 3]', B: 'read 2 @y [4 5] read 0 @x [6 7]' },
      counterexample: [1, 2, 3, 4],
    },
    {
      guarantee: 'writes-follow-reads',
      lines: {
        A: 'write 1 @x [0 1]',
        B: 'read 1 @x [2 3] write 2 @y [4 5]',
        C: 'read 2 @y [6 7] read 0 @x [8 9]',
      },
      counterexample: [2, 3, 4, 5],
    },
  ] as const)('detects a history that violates $guarantee', ({ guarantee, lines, counterexample }) => {
    const ops = parseTestHistory(lines as unknown as Record<string, string>);
    const violated = SESSION_GUARANTEES.filter((g) => checkSessionGuarantee(g, ops, 0).holds === false);
    expect(violated).toContain(guarantee);
    expect(checkSessionGuarantee(guarantee, ops, 0).counterexample?.ops).toEqual(counterexample);
    expect(checkCausalConsistency(ops, 0).holds).toBe(false);
  });

  it('concurrent writes may be observed in either order', () => {
    const ops = parseTestHistory({
      A: 'write 1 [0 1]',
      B: 'write 2 [0 1]',
      C: 'read 1 [2 3] read 2 [4 5]',
      D: 'read 2 [2 3] read 1 [4 5]',
    });
    expect(SESSION_GUARANTEES.map((g) => checkSessionGuarantee(g, ops, 0).holds)).toEqual([
      true,
      true,
      true,
      true,
    ]);
    expect(checkCausalConsistency(ops, 0).holds).toBe(true);
    expect(checkSequentialConsistency(ops, createSequentialSpec('register')).holds).toBe(false);
  });

  it('a session that read two concurrent writes may not return to the first', () => {
    const ops = parseTestHistory({
      A: 'write 7 [0 1]',
      B: 'write 8 [0 1]',
      C: 'read 7 [2 3] read 8 [4 5] read 7 [6 7]',
    });
    expect(SESSION_GUARANTEES.filter((g) => checkSessionGuarantee(g, ops, 0).holds === false)).toEqual([
      'monotonic-reads',
    ]);
    expect(checkSessionGuarantee('monotonic-reads', ops, 0).counterexample?.ops).toEqual([3, 4, 5]);
    // No order of all the writes explains C's reads (Ahamad et al. 1995).
    expect(checkCausalConsistency(ops, 0).holds).toBe(false);
  });

  it('with one writer and one key, a stale read violates only monotonic reads', () => {
    for (const seen of ['read 2 [4 5] read 1 [6 7]', 'read 2 [4 5] read 0 [6 7]']) {
      const ops = parseTestHistory({ A: 'read 0 [-2 -1] write 1 [0 1] read 1 [1 2] write 2 [2 3]', B: seen });
      expect(SESSION_GUARANTEES.filter((g) => checkSessionGuarantee(g, ops, 0).holds === false)).toEqual([
        'monotonic-reads',
      ]);
    }
  });

  it('missing a write with an unknown outcome is not a violation', () => {
    const ops = parseTestHistory({
      A: '?write 1 @x [0 never] write 2 @y [2 3] read 0 @x [4 5]',
      B: 'read 2 @y [4 5] read 0 @x [6 7]',
    });
    expect(SESSION_GUARANTEES.map((g) => checkSessionGuarantee(g, ops, 0).holds)).toEqual([
      true,
      true,
      true,
      true,
    ]);
    expect(checkCausalConsistency(ops, 0).holds).toBe(true);
  });

  it('session guarantees are not checked if a value is written twice', () => {
    const ops = parseTestHistory({ A: 'write 1 [0 1] write 1 [2 3]' });
    expect(checkSessionGuarantee('monotonic-reads', ops).gaveUp).toMatch(/repeats an earlier value/);
    expect(checkCausalConsistency(ops).gaveUp).toMatch(/repeats an earlier value/);
  });
});

/**
 * Applies Herlihy & Wing's definition directly by trying every order. It is practical only for a handful of
 * operations.
 */
function checkByBruteForce(
  ops: readonly HistoryOperation[],
  name: SequentialSpecName,
  order: (before: HistoryOperation, after: HistoryOperation) => boolean,
): boolean {
  const model = createSequentialSpec(name);
  const completed = ops.filter((op) => op.outcome === 'ok');
  const unknown = ops.filter((op) => op.outcome === 'unknown' && !model.isReadOnly(op));
  const hasValidOrder = (
    remaining: readonly HistoryOperation[],
    states: ReadonlyMap<string, OperationValue>,
  ): boolean => {
    if (remaining.every((op) => op.outcome === 'unknown')) return true;
    return remaining.some((op) => {
      if (remaining.some((other) => other !== op && order(other, op))) return false;
      const after = model.step(states.get(op.key) ?? model.initial, op);
      return (
        after !== undefined &&
        hasValidOrder(
          remaining.filter((other) => other !== op),
          new Map(states).set(op.key, after),
        )
      );
    });
  };
  for (let chosen = 0; chosen < 2 ** unknown.length; chosen++)
    if (hasValidOrder([...completed, ...unknown.filter((_, i) => (chosen >> i) & 1)], new Map())) return true;
  return false;
}

const precedesInProgramOrder = (before: HistoryOperation, after: HistoryOperation) =>
  before.outcome === 'ok' && before.process === after.process && before.op < after.op;
const precedesInRealTime = (before: HistoryOperation, after: HistoryOperation) =>
  before.outcome === 'ok' && (before.return! < after.invoke || precedesInProgramOrder(before, after));

/**
 * Generates small histories with few distinct values, so that most are nearly valid. A process may invoke an
 * operation at the instant that its previous one returns. Each process's operations are numbered in order.
 */
const arbitraryHistory = (name: SequentialSpecName): fc.Arbitrary<HistoryOperation[]> => {
  const model = createSequentialSpec(name);
  return fc
    .array(
      fc.record({
        process: fc.constantFrom('A', 'B', 'C'),
        f: fc.constantFrom(...model.functions),
        key: fc.constantFrom('x', 'y'),
        value: fc.integer({ min: 0, max: 3 }),
        other: fc.integer({ min: 0, max: 3 }),
        outcome: fc.constantFrom('ok', 'ok', 'ok', 'ok', 'unknown', 'fail'),
        gap: fc.integer({ min: 0, max: 3 }),
        length: fc.integer({ min: 0, max: 8 }),
      }),
      { minLength: 1, maxLength: 7 },
    )
    .map((drawn) => {
      const clock: Record<string, number> = { A: 0, B: 0, C: 0 };
      return drawn.map((sample, i): HistoryOperation => {
        const invoke = clock[sample.process]! + sample.gap;
        clock[sample.process] = invoke + sample.length;
        const reads = sample.f === 'dequeue' || sample.f === 'get' || sample.f === 'read';
        const value: OperationValue =
          sample.f === 'cas'
            ? [sample.other, sample.value]
            : reads && sample.value === 0 && name !== 'register' && name !== 'cas-register'
              ? null
              : sample.value;
        const outcome = sample.outcome as HistoryOperation['outcome'];
        return {
          op: i + 1,
          process: sample.process,
          f: sample.f,
          key: sample.key,
          value: outcome === 'unknown' && reads ? null : value,
          outcome,
          invoke,
          return: outcome === 'unknown' ? null : invoke + sample.length,
        };
      });
    });
};

describe('agreement with brute force', () => {
  it.each(['register', 'cas-register', 'queue', 'map'] as const)('%s', { tags: 'slow' }, (name) => {
    fc.assert(
      fc.property(arbitraryHistory(name), (ops) => {
        const linearizability = checkLinearizability(ops, createSequentialSpec(name));
        const sequentialConsistency = checkSequentialConsistency(ops, createSequentialSpec(name));
        expect(linearizability.holds).toBe(checkByBruteForce(ops, name, precedesInRealTime));
        expect(sequentialConsistency.holds).toBe(checkByBruteForce(ops, name, precedesInProgramOrder));
        // The counterexample must be a violation on its own.
        for (const [result, order] of [
          [linearizability, precedesInRealTime],
          [sequentialConsistency, precedesInProgramOrder],
        ] as const) {
          if (!result.counterexample) continue;
          const counterexample = ops.filter((op) => result.counterexample!.ops.includes(op.op));
          expect(counterexample.length).toBe(result.counterexample.ops.length);
          expect(checkByBruteForce(counterexample, name, order)).toBe(false);
        }
      }),
      { numRuns: 400 },
    );
  });
});

describe('a register whose values repeat', () => {
  const model = createSequentialSpec('cas-register');
  const RUNS = chooseSweepSize({ quick: 400, full: 30_000 });
  /** Generates nearly valid histories. No two endpoints are equal, so real time alone orders operations. */
  const arbitraryRegisterHistory = fc
    .record({
      seed: fc.nat(),
      count: fc.integer({ min: 5, max: 11 }),
      processes: fc.integer({ min: 2, max: 4 }),
      unknown: fc.constantFrom(0, 0.2, 0.4),
      changes: fc.array(fc.tuple(fc.nat(), fc.nat(3)), { minLength: 1, maxLength: 3 }),
    })
    .map(({ changes, ...options }) => {
      const ops = generateSyntheticHistory({ model: 'cas-register', values: 3, ...options });
      for (const [at, value] of changes) {
        const op = ops[at % ops.length]!;
        ops[at % ops.length] = { ...op, value: op.f === 'cas' ? [value, model.getWrittenValue(op)!] : value };
      }
      return selectOperationsToCheck(
        ops.map((op) => ({ ...op, invoke: op.invoke + op.op / 100, return: op.return! + 0.5 + op.op / 100 })),
        model,
      );
    });

  /**
   * Tries every order of the required operations and any of the others. A compare-and-set that finished
   * before the first required operation is trusted to have found its value.
   */
  function canExplain(all: readonly HistoryOperation[], required: readonly HistoryOperation[]): boolean {
    const isOwed = (op: HistoryOperation) => op.outcome === 'ok' && required.includes(op);
    const precedes = (a: HistoryOperation, b: HistoryOperation) => a.outcome === 'ok' && a.return! < b.invoke;
    const search = (remaining: readonly HistoryOperation[], state: OperationValue): boolean =>
      !remaining.some(isOwed) ||
      remaining.some((op) => {
        if (remaining.some((other) => isOwed(other) && precedes(other, op))) return false;
        const isTrusted =
          op.f === 'cas' &&
          model.getObservedValue(op) !== model.getWrittenValue(op) &&
          precedes(op, required[0]!);
        const after = isTrusted ? model.getWrittenValue(op) : model.step(state, op);
        const rest = remaining.filter((other) => other !== op && !precedes(other, op));
        return after !== undefined && search(rest, after);
      });
    return search(
      all.filter((op) => op.f !== 'read' || required.includes(op)),
      model.initial,
    );
  }

  /** Lists the operations that saw a value that no chain of these writes could have produced in time. */
  function listUnexplained(ops: readonly HistoryOperation[]): HistoryOperation[] {
    const isExplained = (op: HistoryOperation, chain: readonly HistoryOperation[]): boolean =>
      op.f === 'write' ||
      model.getObservedValue(op) === model.initial ||
      ops.some(
        (write) =>
          !chain.includes(write) &&
          model.getWrittenValue(write) === model.getObservedValue(op) &&
          (op.outcome !== 'ok' || write.invoke < op.return!) &&
          isExplained(write, [...chain, write]),
      );
    return ops.filter((op) => !isExplained(op, [op]));
  }

  it('the sweep agrees with brute force, whichever operations are required', { tags: 'slow' }, () => {
    fc.assert(
      fc.property(arbitraryRegisterHistory, fc.nat(), (ops, mask) => {
        fc.pre(ops.length > 0);
        const history = toRegisterHistory(splitHistoryByKey(ops).histories[0]!, model)!;
        const all = [...ops.keys()];
        for (const required of [all, all.filter((i) => i === ops.length - 1 || (mask >> i) & 1)])
          expect(sweepRegisterHistory(history, required, Infinity).holds).toBe(
            canExplain(
              ops,
              required.map((i) => ops[i]!),
            ),
          );
      }),
      { numRuns: RUNS },
    );
  });

  it('a counterexample is sound, shows where its values came from, and needs every operation', {
    tags: 'slow',
  }, () => {
    let checkedCount = 0;
    fc.assert(
      fc.property(arbitraryRegisterHistory, (ops) => {
        const { holds, counterexample } = checkLinearizability(ops, model);
        expect(holds).toBe(canExplain(ops, ops));
        const written = ops.filter((op) => op.f !== 'read').map((op) => model.getWrittenValue(op));
        if (!counterexample || new Set(written).size === written.length) return;
        checkedCount++;
        const unexplainable = listUnexplained(ops);
        const isCounterexample = (subset: readonly HistoryOperation[]) =>
          !canExplain(ops, subset) && listUnexplained(subset).every((op) => unexplainable.includes(op));
        const blamed = ops.filter((op) => counterexample.ops.includes(op.op));
        expect(counterexample.isMinimal).toBe(true);
        expect(isCounterexample(blamed)).toBe(true);
        for (const removed of blamed)
          expect(isCounterexample(blamed.filter((op) => op !== removed))).toBe(false);
      }),
      { numRuns: RUNS },
    );
    expect(checkedCount).toBeGreaterThan(RUNS / 10);
  });

  it('blames the write that a stale read missed, and not an earlier one', () => {
    const ops = parseTestHistory({
      A: 'write 1 [0 1] write 3 [2 3] write 1 [4 5] write 2 [6 7] read 1 [8 9]',
    });
    expect(checkLinearizability(ops, model).counterexample?.ops).toEqual([3, 4, 5]);
  });

  const long = generateSyntheticHistory({
    model: 'cas-register',
    count: 4000,
    processes: 5,
    seed: 1,
    values: 5,
  });
  const timedOut = parseTestHistory({
    T: Array.from({ length: 30 }, (_, i) => `?write ${1 + (i % 3)} @k0 [${i} never]`).join(' '),
    A: 'write 5 @k0 [900000 900001] read 4 @k0 [900002 900003]',
  }).map((op) => ({ ...op, op: long.length + op.op }));

  it('finds a violation that follows thousands of operations and dozens of unknown outcomes', {
    tags: 'slow',
  }, () => {
    const { counterexample } = checkLinearizability([...long, ...timedOut], model);
    expect(counterexample).toMatchObject({ isMinimal: true, ops: expect.arrayContaining([4031, 4032]) });
    expect(counterexample!.ops.length).toBeLessThan(8);
  });

  it('says when the time ran out before the counterexample was minimal', () => {
    const result = checkLinearizability([...long, ...timedOut.slice(-2)], model);
    expect(result.findCounterexample!(() => true)).toMatchObject({
      isMinimal: false,
      detail: expect.stringContaining('these 4,002 operations'),
    });
    expect(result.findCounterexample!(() => false).isMinimal).toBe(true);
    expect(checkSequentialConsistency(long, model, undefined, () => true).gaveUp).toMatch(/out of time/);
  });
});

describe('lost writes', () => {
  const WRITES = 'write 1 [0 1] write 2 [2 3] write 3 [4 5]';
  it.each<[string, SequentialSpecName, Record<string, string>, OperationValue[]]>([
    ['every client goes back', 'register', { A: `${WRITES} read 1 [8 9]`, B: 'read 1 [6 7]' }, [2, 3]],
    ['a compare-and-set builds on the old value', 'cas-register', { A: WRITES, B: 'cas 1,4 [6 7]' }, [2, 3]],
    ['only one client reads the old value', 'register', { A: WRITES, B: 'read 1 [6 7] read 1 [8 9]' }, []],
    [
      'only clients that never saw more read it',
      'register',
      { A: WRITES, B: 'read 1 [6 7]', C: 'read 1 [6 7]' },
      [],
    ],
    [
      'the new value returns',
      'register',
      { A: `${WRITES} read 1 [8 9] read 3 [10 11]`, B: 'read 1 [6 7]' },
      [],
    ],
    ['values repeat', 'register', { A: `write 3 [-2 -1] ${WRITES} read 1 [8 9]`, B: 'read 1 [6 7]' }, []],
    [
      'a write was never acknowledged',
      'register',
      { A: 'write 1 [0 1] write 2 [2 3] ?write 3 [4 5] read 1 [8 9]', B: 'read 1 [6 7]' },
      [2],
    ],
    [
      'both sides of a split brain accept writes',
      'register',
      {
        A: `${WRITES} write 5 [12 13] write 6 [14 15] read 4 [18 19]`,
        B: 'read 1 [6 7] write 4 [8 9] read 4 [16 17]',
      },
      [2, 3, 5, 6],
    ],
    ['a list has a gap', 'map', { A: 'append 1 [0 1] append 2 [2 3] append 3 [4 5] get (1,3) [6 7]' }, [2]],
    [
      'a list is only behind',
      'map',
      { A: 'append 1 [0 1] append 2 [2 3] append 3 [4 5] get (1,2) [6 7]' },
      [],
    ],
  ])('when %s', (_, model, lines, lostValues) => {
    const ops = parseTestHistory(lines);
    const lost = findLostWrites(ops, createSequentialSpec(model)).flatMap((loss) => loss.ops);
    expect(lost.map((op) => ops[op - 1]!.value)).toEqual(lostValues);
  });

  it('says how many were lost, and which', () => {
    const ops = parseTestHistory({ A: `${WRITES} read 1 [8 9]`, B: 'read 1 [6 7]' });
    expect(findLostWrites(ops, createSequentialSpec('register'))[0]?.detail).toMatch(
      /^At least 2 acknowledged writes to x were lost: 2 and 3\. .* A and B read the older value 1/,
    );
  });
});

describe('counterexamples', () => {
  const register = { model: 'register', seed: 3 } as const;

  it('reduces a thousand operations to the stale read and the write that it missed', () => {
    const ops = generateSyntheticHistory({ ...register, count: 1000, processes: 8 });
    const good = checkLinearizability(ops, createSequentialSpec('register'));
    expect(good.holds).toBe(true);
    const read = ops.find((op, i) => i > 600 && op.f === 'read')!;
    const old = ops.find((op, i) => i > 100 && op.f === 'write')!;
    const corrupted = ops.map((op) => (op === read ? { ...op, value: old.value } : op));
    const { holds, counterexample } = checkLinearizability(corrupted, createSequentialSpec('register'));
    expect(holds).toBe(false);
    expect(counterexample!.ops).toContain(read.op);
    expect(counterexample!.ops.length).toBeLessThanOrEqual(4);
    expect(counterexample!.detail).toContain(read.process);
  });

  it('reports when the search gives up', () => {
    const ops = generateSyntheticHistory({ ...register, count: 300, processes: 20, values: 4 });
    const result = checkLinearizability(ops, createSequentialSpec('register'), 50);
    expect(result.holds).toBeUndefined();
    expect(result.gaveUp).toMatch(/50 steps/);
    expect(checkSequentialConsistency(ops, createSequentialSpec('register'), 20).gaveUp).toMatch(/20 steps/);
  });

  it('finds a violation in one key even if another key is too hard to decide', () => {
    const hard = generateSyntheticHistory({ ...register, count: 300, processes: 20, values: 4 });
    const wrong = parseTestHistory({ A: 'write 1 @y [0 10] write 1 @y [11 20]', B: 'read 0 @y [30 40]' });
    const { holds, counterexample } = checkLinearizability(
      [...hard, ...wrong],
      createSequentialSpec('register'),
      50,
    );
    expect({ holds, keys: counterexample?.keys }).toEqual({ holds: false, keys: ['y'] });
  });
});

it('extracts a history from a trace, taking read values from returns and leaving unreturned operations open', () => {
  const events: TraceEvent[] = [
    { at: 1, kind: 'invoke', op: 1, process: 'c1', f: 'put', key: 'x', value: 5 },
    { at: 2, kind: 'invoke', op: 2, process: 'c2', f: 'get', key: 'x', value: null },
    { at: 3, kind: 'return', op: 2, outcome: 'ok', value: 5 },
    { at: 4, kind: 'note', node: 'n1', text: 'is not part of it' },
  ];
  expect(extractOperationHistory(events)).toEqual([
    { op: 1, process: 'c1', f: 'put', key: 'x', value: 5, outcome: 'unknown', invoke: 1, return: null },
    { op: 2, process: 'c2', f: 'get', key: 'x', value: 5, outcome: 'ok', invoke: 2, return: 3 },
  ]);
  expect(extractOperationHistory(events, (f) => f === 'get')).toHaveLength(1);
});
