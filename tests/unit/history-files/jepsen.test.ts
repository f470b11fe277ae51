import { describe, expect, it } from 'vitest';
import {
  checkHistory,
  type HistoryCheckOptions,
  parseHistoryFile,
} from '../../../src/history-files/index.ts';

/** Turns `0 ok read 1` into an EDN map. */
const toEdn = (...events: string[]) =>
  events.map((event) =>
    event.replace(/^(\S+) (\S+) (\S+) (.*)/, '{:process $1, :type :$2, :f :$3, :value $4}'),
  );
const toLog = (prefix: string, events: string[]) =>
  events.map((event) => event.replace(/^(\S+) (\S+) (\S+) /, `${prefix}$1\t:$2\t:$3\t`));
const toJson = (events: string[]) =>
  events.map((event) => {
    const [process, type, f, value = ''] = event.split(' ');
    return JSON.stringify({
      process: Number(process),
      type,
      f,
      value: value === 'nil' ? null : Number(value),
    });
  });

function check(lines: string[], options?: HistoryCheckOptions) {
  const checked = checkHistory(parseHistoryFile(lines.join('\n')), options);
  return { ...checked, ...checked.explain(() => false).buildReport(() => false) };
}

const STALE_READ = ['0 invoke write 5', '0 ok write 5', '1 invoke read nil', '1 ok read nil'];
const [EDN, JSON_OBJECTS, LOG] = [
  toEdn(...STALE_READ),
  toJson(STALE_READ),
  toLog('INFO  jepsen.util - ', STALE_READ),
];

describe('Jepsen formats', () => {
  it.each([
    ['EDN maps', EDN, [1, 3]],
    ['an EDN vector with a comment', ['; A {comment', '[', ...EDN, ']'], [3, 5]],
    ['an EDN list on one line', [`(${EDN.join(' ')})`], [1, 3]],
    ['EDN maps without processes', EDN.map((map) => map.replace(/:process \d, /, '')), [1, 3]],
    ['EDN records', EDN.map((map) => `#jepsen.history.Op${map}`), [1, 3]],
    ['EDN maps that span lines', EDN.map((map) => map.replace('}', '\n :error [#inst "x" "]\\""]}')), [1, 5]],
    ['a JSON array', [`\uFEFF[${JSON_OBJECTS.join(',\r\n')}]`], [1, 3]],
    ['JSON objects', JSON_OBJECTS, [1, 3]],
    ['a log', LOG, [1, 3]],
    ['history.txt', toLog('', STALE_READ), [1, 3]],
    [
      'a log with other messages',
      [
        '2026-01-31 10:00:00,000{GMT}\tWARN\t[main] jepsen.core: Retrying',
        '  at a.b(c.clj:1)',
        ...toLog('INFO [2026-01-31 10:00:01,000] jepsen worker 0 - jepsen.util ', STALE_READ),
      ],
      [3, 5],
    ],
  ])('finds a stale read in %s', (_, lines, ops) => {
    expect(check(lines).json).toMatchObject({ linearizable: false, counterexample: { ops } });
  });

  it.each([
    ['a write that timed out', ['0 invoke write 5', '0 info write :timed-out'], true],
    ['a write that never completed', ['0 invoke write 5'], true],
    ['a write that failed', ['0 invoke write 5', '0 fail write 5'], false],
    ['a compare-and-set from nil', ['0 invoke cas [nil 5]', '0 ok cas [nil 5]'], true],
  ])('decides whether a read can see %s', (_, events, holds) => {
    const history = [...events, '1 invoke read nil', '1 ok read 5'];
    expect([check(toEdn(...history)).holds, check(toLog('', history)).holds]).toEqual([holds, holds]);
  });

  it('checks each key of [key value] pairs separately', () => {
    const writes = [
      '0 invoke write [1 5]',
      '0 ok write [1 5]',
      '0 invoke cas [2 [nil 6]]',
      '0 ok cas [2 [nil 6]]',
    ];
    const read = (value: number) =>
      check(toEdn(...writes, '1 invoke read [1 nil]', `1 ok read [1 ${value}]`)).holds;
    expect([read(5), read(6)]).toEqual([true, false]);
  });

  it.each([
    ['9007199254740993', '9007199254740992', false],
    ['7N', '7', true],
    ['#{1 2}', '#{2 1}', true],
    ['{:a 1, :b 2}', '{:b 2, :a 1}', true],
    ['[1 2]', '[2 1]', false],
  ])('compares %s with %s', (written, read, holds) => {
    expect(
      check(
        toEdn(`0 invoke write ${written}`, `0 ok write ${written}`, '0 invoke read nil', `0 ok read ${read}`),
      ).holds,
    ).toBe(holds);
  });

  it('goes by the order of entries when their timestamps disagree with it', () => {
    const withTimes = (times: number[]) => EDN.map((map, i) => map.replace('}', `, :time ${times[i]}}`));
    expect(check(withTimes([10, 30, 20, 40])).holds).toBe(false);
    expect(parseHistoryFile(withTimes([10, 20, 30, 40]).join('\n')).recording.metadata.timeUnit).toBe('ns');
  });

  it('turns nemesis entries into faults', () => {
    const actions = ['start-partition', 'kill', 'bump', 'start', 'stop-partition', 'pause'];
    const text = toEdn(
      ...actions.flatMap((f) => Array(2).fill(`:nemesis info ${f} nil`)),
      '0 invoke read nil',
    ).join('\n');
    expect(parseHistoryFile(text).recording.faults).toEqual([
      { fault: 'partition', from: 1, to: 9 },
      { fault: 'kill', from: 3, to: 7 },
      { fault: 'bump', from: 5, to: 5 },
      { fault: 'pause', from: 11, to: null },
    ]);
  });

  it.each([
    ['a truncated last map', [...EDN, '{:process 2, :type :inv'], /^line 5: .*truncated/],
    ['a truncated map in the middle', ['{:process 2, :value [1', ...EDN], /^line 1: .*truncated/],
    ['a truncated vector', ['[', ...EDN], /^line 5: .*closing \]/],
    ['a truncated log line', [...LOG, 'INFO  jepsen.util - 2\t:inv'], /^line 5: expected a Jepsen log line/],
    [
      'a truncated value in a log',
      [...LOG, 'INFO  jepsen.util - 2\t:invoke\t:cas\t[1'],
      /^line 5: .*truncated/,
    ],
    [
      'a key without a value',
      [...EDN.slice(0, 3), '{:process 1, :type :ok, :f :read, :value}'],
      /^line 4: every key/,
    ],
    ['JSON in EDN', [...EDN, ...JSON_OBJECTS], /^line 5: expected an EDN map/],
    ['EDN in JSON', [...JSON_OBJECTS, ...EDN], /^line 5: expected a JSON object/],
    ['EDN in a log', [...LOG, ...EDN], /^line 5: expected a Jepsen log line/],
    ['a log in EDN', [...EDN, ...LOG], /^line 5: expected an EDN map/],
    ['two vectors', ['[', ...EDN, ']', '[]'], /^line 7: expected nothing after/],
    ['deep nesting', [`{:value ${'['.repeat(100_000)}`], /^line 1: values can be nested/],
    ['a log without operations', ['INFO app.main - Started'], /no operations/],
    ['one entry without a process', [...EDN, '{:type :invoke, :f :read}'], /^line 5: process must be/],
    [
      'overlapping calls without processes',
      ['{:type :invoke, :f :read}', '{:type :invoke, :f :read}'],
      /^line 2: .*every entry needs a process/,
    ],
    ['a missing invocation', EDN.slice(1), /^line 1: process 0 has no call in progress/],
    [
      'overlapping calls',
      toEdn('0 invoke read nil', '0 invoke read nil'),
      /^line 2: .*line 1 is still in progress/,
    ],
    [
      'a completion of another function',
      toEdn('0 invoke read nil', '0 ok write 1'),
      /^line 2: .*f must be read/,
    ],
    [
      'a pair among plain values',
      [...EDN, ...toEdn('2 invoke read [1 nil]')],
      /^line 1: other calls take a \[key value\] pair/,
    ],
    [
      'a function of another model',
      [...EDN, ...toEdn('2 invoke add 1')],
      /^line 5: f must be one of read, write/,
    ],
    ['a malformed transaction', toEdn('0 invoke txn [[:append 1 1] [:w 1 2]]'), /^line 1: list-append takes/],
  ])('rejects %s', (_, lines, message) => {
    expect(() => check(lines)).toThrow(message);
  });
});

describe('models', () => {
  it('allows a second acquire only if a release may have happened', () => {
    const acquire = (process: number) => [`${process} invoke acquire nil`, `${process} ok acquire nil`];
    const checkRelease = (type: string) =>
      check(toEdn(...acquire(0), '0 invoke release nil', `0 ${type} release nil`, ...acquire(1))).holds;
    expect(['ok', 'info', 'fail'].map(checkRelease)).toEqual([true, true, false]);
  });

  it('requires a read of several registers to see all of a write or none of it', () => {
    const checkRead = (x: number, y: number) =>
      check(
        toEdn(
          '0 invoke txn [[:write :x 1] [:write :y 1]]',
          '1 invoke txn [[:read :x nil] [:read :y nil]]',
          `1 ok txn [[:read :x ${x}] [:read :y ${y}]]`,
        ),
        { initial: '0' },
      );
    expect([checkRead(0, 0).holds, checkRead(1, 1).holds]).toEqual([true, true]);
    expect(checkRead(1, 0).json).toMatchObject({
      linearizable: false,
      sequential: false,
      counterexample: { ops: [1, 2] },
    });
  });

  it('finds write skew, which snapshot isolation allows', () => {
    const [a, b] = ['txn [[:r :x nil] [:w :y 1]]', 'txn [[:r :y nil] [:w :x 1]]'];
    const history = toEdn(`0 invoke ${a}`, `1 invoke ${b}`, `0 ok ${a}`, `1 ok ${b}`);
    expect(check(history, { isolation: 'snapshot-isolation' })).toMatchObject({
      model: 'rw-register',
      holds: true,
    });
    expect(check(history, { isolation: 'serializable' }).json).toMatchObject({
      valid: false,
      anomalies: [{ type: 'G2-item', name: 'write skew' }],
    });
  });

  it('infers no real-time order among transactions that have no invocations', () => {
    const [append, read] = ['txn [[:append :x 1]]', 'txn [[:r :x []]]'];
    expect(check(toEdn(`0 ok ${append}`, `1 ok ${read}`)).holds).toBe(true);
    expect(
      check(toEdn(`0 invoke ${append}`, `0 ok ${append}`, `1 invoke ${read}`, `1 ok ${read}`)).holds,
    ).toBe(false);
  });
});
