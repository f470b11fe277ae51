import { describe, expect, it } from 'vitest';
import {
  checkHistory,
  formatRecording,
  type HistoryCheckOptions,
  parseHistoryFile,
} from '../../../src/history-files/index.ts';

const formatOperation = (overrides: object) =>
  JSON.stringify({
    process: 'c1',
    f: 'write',
    key: 'x',
    value: 1,
    outcome: 'ok',
    invoke: 0,
    return: 10,
    ...overrides,
  });
const checkHistoryText = (text: string, options: HistoryCheckOptions = {}) => {
  const { holds, explain } = checkHistory(parseHistoryFile(text), options);
  return { status: holds ? 0 : 1, answer: explain(() => false).buildReport(() => false).json };
};

describe('a history in JSON Lines', () => {
  it('outputs JSON that includes the lines of the counterexample', () => {
    const good = checkHistoryText(
      `${formatOperation({})}\n\n${formatOperation({ process: 'c2', f: 'read', invoke: 20, return: 30 })}\n`,
    );
    expect(good).toEqual({
      status: 0,
      answer: { linearizable: true, sequential: true, counterexample: null },
    });
    const { status, answer } = checkHistoryText(
      [
        formatOperation({}),
        formatOperation({ process: 'c2', f: 'read', value: 0, invoke: 20, return: 30 }),
      ].join('\n'),
    );
    expect(status).toBe(1);
    expect(answer).toMatchObject({ linearizable: false, sequential: true, counterexample: { ops: [1, 2] } });
    expect(checkHistoryText(formatOperation({ f: 'read', value: 7 }), { initial: '7' }).status).toBe(0);
    expect(checkHistoryText(formatOperation({ f: 'put' }), { model: 'map' }).status).toBe(0);
  });

  it.each([
    [[{ outcome: 'fail' }, { f: 'read' }], 'The write of 1 at line 1 failed'],
    [[{}, {}, { value: 2 }, { f: 'read' }], 'No other write of 1 can explain this: the latest (line 1)'],
  ])('accounts for the writes that a counterexample omits: %j', (operations, expected) => {
    const lines = operations.map((op, i) => formatOperation({ ...op, invoke: 2 * i, return: 2 * i + 1 }));
    expect(JSON.stringify(checkHistoryText(lines.join('\n')).answer)).toContain(expected);
  });

  it('does not say that a completed write has an unknown outcome', () => {
    const lines = [
      { return: 1 },
      { value: 2, invoke: 2 },
      { process: 'c2', f: 'read', value: 2, invoke: 3, return: 4 },
      { process: 'c2', f: 'read', invoke: 5, return: 6 },
    ].map(formatOperation);
    expect(JSON.stringify(checkHistoryText(lines.join('\n')).answer)).toContain('write of x=2 came after');
  });

  it('warns that a history in which nothing succeeded proves nothing', () => {
    const file = parseHistoryFile(formatOperation({ outcome: 'fail' }));
    expect(checkHistory(file).notes.at(-1)).toMatch(/^No operation succeeded/);
  });

  const records = [
    '{"metadata":{"timeUnit":"ms"}}',
    formatOperation({}),
    formatOperation({ process: 'c2', f: 'read', value: 0, invoke: 20, return: 30 }),
  ];
  const indent = (json: string) => JSON.stringify(JSON.parse(json), null, 2);

  it.each([
    ['in an array', `[\n${records.join(',\n')}\n]`, 'line', [3, 4]],
    ['in an array on one line', `[${records}]`, 'entry', [2, 3]],
    ['in an indented array', indent(`[${records}]`), 'line', [7, 16]],
    ['indented', records.map(indent).join('\n'), 'line', [6, 15]],
  ])('finds a stale read in records that are %s', (_name, text, numberedBy, ops) => {
    expect(parseHistoryFile(text)).toMatchObject({ format: 'JSON Lines', numberedBy });
    expect(checkHistoryText(text).answer).toMatchObject({ linearizable: false, counterexample: { ops } });
  });

  it.each([
    [`[${records},${formatOperation({ outcome: 'maybe' })}]`, /^line 1: in entry 4, outcome must be/],
    [`[${records},${formatOperation({ invoke: 5 })}]`, /^entry 4: .* in entry 2 is still in progress/],
    [`[${records}`, /may be truncated/],
  ])('says where an array is wrong: %#', (text, message) => {
    expect(() => parseHistoryFile(text)).toThrow(message);
  });

  it.each([
    [formatOperation({ value: JSON.parse('['.repeat(65) + ']'.repeat(65)) }), /nested at most 64 levels/],
    ['\x1f\x8b\0\0', /got binary data/],
    ['{"process":', /line 1: expected one JSON object/],
    [`${formatOperation({})}\n[1]`, /line 2: expected a JSON object/],
    [formatOperation({ f: 'raed' }), /line 1: f must be one of read, write for a register/],
    [formatOperation({ outcome: 'maybe' }), /outcome must be ok, fail or unknown/],
    [formatOperation({ return: -1 }), /return is before invoke/],
    [formatOperation({ return: null }), /needs a return time/],
    [formatOperation({ invoke: 'soon' }), /invoke must be a numeric timestamp/],
    [formatOperation({ proces: 1 }), /unknown field proces \(did you mean process\?\)/],
    [
      `${formatOperation({})}\n${formatOperation({ invoke: 9, return: 12 })}`,
      /line 2: c1 starts a call .* while its call on line 1 is still in progress/,
    ],
  ])('rejects %s with a specific error', (text, message) => {
    expect(() => checkHistoryText(text)).toThrow(message);
  });

  it('lets a process start a new call after one that never returned, but not before a late return', () => {
    const lost = formatOperation({ outcome: 'unknown', return: null });
    const late = formatOperation({ outcome: 'unknown', return: 10 });
    const next = formatOperation({ f: 'read', invoke: 5, return: 8 });
    expect(checkHistoryText(`${lost}\n${next}`).status).toBe(0);
    expect(() => checkHistoryText(`${late}\n${next}`)).toThrow(/one call at a time/);
  });
});

describe('timestamps and values in a history', () => {
  it('preserves the order of nanosecond timestamps that exceed double precision', () => {
    const formatTimedOperation = (from: string, to: string, overrides: object) =>
      formatOperation({ ...overrides, invoke: 'from', return: 'to' })
        .replace('"from"', from)
        .replace('"to"', to);
    const firstWrite = formatTimedOperation('1793510713593000000', '1793510713593000030', {});
    const overwrite = formatTimedOperation('1793510713593000060', '1793510713593000090', { value: 2 });
    const stale = { process: 'c2', f: 'read', value: 1 };
    const readAfter = formatTimedOperation('1793510713593000110', '1793510713593000125', stale);
    expect(checkHistoryText([firstWrite, overwrite, readAfter].join('\n')).answer.linearizable).toBe(false);
    const concurrentRead = formatTimedOperation('1793510713593000080', '1793510713593000125', stale);
    expect(checkHistoryText([firstWrite, overwrite, concurrentRead].join('\n')).answer.linearizable).toBe(
      true,
    );
    const seconds = [firstWrite, overwrite, readAfter].map((l) =>
      l.replaceAll('1793510713593000', '1793510713.593000'),
    );
    expect(checkHistoryText(seconds.join('\n')).answer.linearizable).toBe(false);
  });

  it('distinguishes integers that exceed double precision', () => {
    const getStatusForRead = (value: string) =>
      checkHistoryText(
        `${formatOperation({ value: 'v' })}\n${formatOperation({ f: 'read', value: 'w', invoke: 20, return: 30 })}`
          .replace('"v"', '9007199254740993')
          .replace('"w"', value),
      ).status;
    expect([
      getStatusForRead('9007199254740993'),
      getStatusForRead('9007199254740992'),
      getStatusForRead('"9007199254740993"'),
      getStatusForRead('9007199254740993.0'),
      getStatusForRead('9007199254740992.0'),
    ]).toEqual([0, 1, 1, 0, 1]);
  });

  it.each([
    ['a list that was put', [['put', [1, 2]]], [1, 2]],
    [
      'and what was appended to it',
      [
        ['put', [1, 2]],
        ['append', 3],
      ],
      [1, 2, 3],
    ],
    ['an object, its names in any order', [['put', { a: 1, b: [null] }]], { b: [null], a: 1 }],
    [
      'nothing, where an empty text was put',
      [
        ['put', 'a'],
        ['put', ''],
      ],
      null,
    ],
    [
      'an empty text, where null was put',
      [
        ['put', 'a'],
        ['put', null],
      ],
      '',
    ],
  ])('reads back a map value: %s', (_, writes, value) => {
    const lines = writes.map(([f, v], i) =>
      formatOperation({ f, value: v, invoke: 20 * i, return: 20 * i + 10 }),
    );
    const formatGet = (result: unknown) =>
      formatOperation({ process: 'c2', f: 'get', value: result, invoke: 90, return: 99 });
    expect(checkHistoryText([...lines, formatGet(value)].join('\n'), { model: 'map' }).status).toBe(0);
    expect(checkHistoryText([...lines, formatGet(7)].join('\n'), { model: 'map' }).status).toBe(1);
  });

  it('lists the accepted values in its error messages', () => {
    expect(() => checkHistoryText(formatOperation({}), { model: 'registre' })).toThrow(
      /register, cas-register, multi-register, queue, map.*mean register/,
    );
    expect(() => checkHistoryText(formatOperation({ f: 'cas' }))).toThrow(/\[expected, new\]/);
    expect(() =>
      checkHistoryText(formatOperation({ f: 'enqueue' }), { model: 'queue', initial: '3' }),
    ).toThrow(/JSON array/);
    expect(() => checkHistoryText(formatOperation({}), { isolation: 'serializable' })).toThrow(
      /only to list-append and rw-register/,
    );
  });
});

describe('a recording', () => {
  it('keeps its metadata, faults, roles and large integers when it is written and read back', () => {
    const text = `{"metadata":{"product":"etcd","version":"3.5.0","date":"2026-01-31","timeUnit":"ms"}}
{"fault":"partition","from":1,"to":null,"groups":[["n1"],["n2"]]}
{"node":"n1","role":"leader","at":0,"detail":"term 2"}
{"process":"c1","f":"write","key":"x","value":9007199254740993,"outcome":"ok","invoke":0,"return":10}
`;
    expect(formatRecording(parseHistoryFile(text).recording)).toBe(text);
  });

  it.each([
    ['{"metadata":{"timeUnit":"days"}}', /line 1: metadata.timeUnit: .*"ms"/],
    ['{"fault":"crash","from":5,"to":4}', /line 1: to is before from/],
    ['{"node":"n1","role":"leader"}', /line 1: at: expected a numeric timestamp/],
  ])('rejects %s', (text, message) => {
    expect(() => parseHistoryFile(text)).toThrow(message);
  });
});
