import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createSandboxedProgram } from '../../../src/grader/sandbox/index.ts';
import { QuickJsInstance } from '../../../src/grader/sandbox/instance.ts';
import {
  deserializeQuickJsString,
  serializeQuickJsString,
  tryDeserializeValue,
  tryParseSerializedValue,
} from '../../../src/grader/sandbox/serialization.ts';

const instance = await QuickJsInstance.open();
const context = instance.createContext();
const evaluate = (code: string) => context.unwrapResult(context.evalCode(`(${code})`));

let lastBytes = '';
const outlet = instance.createOutlet(context, (serialize) => {
  lastBytes = serialize().bytes;
});

/** Serializes the value of an expression in the sandbox, and returns it if it is plain data. */
function serializeExpression(code: string) {
  context.unwrapResult(context.callFunction(outlet, context.undefined, evaluate(code)));
  return tryParseSerializedValue(lastBytes);
}

describe('serialized values', () => {
  it('accepts plain data and counts its values', { tags: 'slow' }, () => {
    fc.assert(
      fc.property(fc.json({ stringUnit: 'binary' }), (json) => serializeExpression(json) !== undefined),
    );
    for (const code of [
      '[undefined, NaN, -0, -Infinity, 5e-324, 2 ** 31, -(2 ** 31), 2 ** 31 - 1, "é\\0"]',
      '{ 7: 1, 2147483647: 2, 2147483648: 3, "": 4, "€": 5, [Symbol()]: 6, [Symbol.for("s")]: 7 }',
      'new (class { #hidden = 1; shown = 2; method() {} })()',
      '(o => (delete o.b, Object.defineProperty(o, "d", { get() {} })))({ a: 1, b: 2, c: 3 })',
      '[[1, , 3], new Array(3), Object.freeze([1, [2]]), Object.assign([1], { 9: 2, x: 3 }), /a/.exec("a")]',
      '["a".repeat(9000) + "b".repeat(9000), "é".repeat(9000) + "€".repeat(9000) + "c".repeat(9000)]',
      'Object.fromEntries(Array.from({ length: 3000 }, (_, i) => ["k" + i, i]))',
    ])
      expect(serializeExpression(code), code).toBeDefined();
    expect(serializeExpression('{ a: [1, null, "b", {}], c: true, d: 0.5 }')).toMatchObject({
      valueCount: 4,
    });
  });

  it('decodes plain data for display', { tags: 'slow' }, () => {
    fc.assert(
      fc.property(fc.json({ stringUnit: 'binary' }), (json) => {
        serializeExpression(`JSON.parse(${JSON.stringify(json)})`);
        expect(tryDeserializeValue(lastBytes)).toEqual(JSON.parse(json));
      }),
      { examples: [['{"7":-3,"term":[2147483647,-2147483648,0.5,"é€",true,false,null]}']] },
    );
    expect(tryDeserializeValue('{"term":1}')).toBeUndefined();
  });

  it('reads back an object that has shrunk below 128 properties', () => {
    const serialized = serializeExpression('(o => (delete o[5], o))({ ...new Array(128).fill(1) })');
    instance.createInlet(context, evaluate('(o) => { globalThis.got = o; }'))(serialized?.bytes ?? '');
    expect(context.dump(evaluate('Object.keys(got).length'))).toBe(127);
  });

  it('carries strings in and out unchanged', () => {
    const echo = instance.createInlet(context, outlet);
    for (const text of [
      ...fc.sample(fc.string({ maxLength: 3 }), 1000),
      'é',
      '€',
      '\0\ud800',
      'long'.repeat(9),
    ]) {
      echo(serializeQuickJsString(text));
      expect(deserializeQuickJsString(lastBytes)).toBe(text);
    }
  });

  it.each([
    ...['[1n]', 'Symbol()', '{ f() {} }', 'new Map()', 'new Uint8Array(1)', 'new Proxy({}, {})'],
    '{ get a() { return 1; } }',
    '(o => o.self = o)({})',
    '(o => o.self = o)({ text: "a".repeat(9000) })',
  ])('rejects what is not plain data: %s', (code) => expect(serializeExpression(code)).toBeUndefined());
});

describe('a write to disk', () => {
  /** Runs a start handler with the given body on one node, and returns its actions. */
  async function runOnStart(body: string) {
    const program = await createSandboxedProgram(`export function onStart(node) { ${body} }`, 1);
    try {
      program.beginRun({ nodes: ['n1'], otherNodes: [], isRecorded: false });
      return program.handleEvent('n1', { kind: 'start', now: 0, random: 1 });
    } finally {
      program.close();
    }
  }

  it.each([
    ['(o => [o, o])({ a: 1 })', '[{ a: 1 }, { a: 1 }]'],
    ['Object.defineProperty([1], 0, { get: () => 2 })', '[2]'],
  ])('stores %s as %s', { tags: 'slow' }, async (code, plain) => {
    expect(await runOnStart(`node.persist(${code})`)).toEqual(await runOnStart(`node.persist(${plain})`));
  });

  it.each([
    '"a".repeat(500000)',
    '"€".repeat(200000) + "a".repeat(200000)',
    '{ ["a".repeat(500000)]: 1 }',
    'new Array(600000)',
    'new Array(600).fill(new Array(600).fill(0))',
  ])('is refused above the size limit: %s', async (code) => {
    await expect(runOnStart(`node.persist(${code})`)).rejects.toThrow('at most 500 kB');
  });

  it('counts toward the limit of the run even if it is refused and the error is caught', async () => {
    const body =
      'const big = "a".repeat(2e6); for (let i = 0; i < 1000; i++) try { node.persist(big); } catch {}';
    await expect(runOnStart(body)).rejects.toThrow('more than 100 MB in one run');
  });
});
