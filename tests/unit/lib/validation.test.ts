import fc from 'fast-check';
import { expect, it } from 'vitest';
import * as z from 'zod';
import {
  describeExpectedValue,
  nameByPath,
  nameInWords,
  validateInput,
} from '../../../src/lib/validation.ts';

const CASES: [z.ZodType, unknown, string][] = [
  [
    z.string().max(20_000),
    'a'.repeat(20_001),
    'can have up to 20,000 characters, but it has 20,001. Please shorten it.',
  ],
  [z.string().min(1), '', 'can’t be empty. Please fill it in.'],
  [z.string().min(3), 'a', 'needs at least 3 characters, but it has 1. Please add more.'],
  [z.array(z.int()).max(1), [1, 2], 'can have up to 1 item, but it has 2. Please remove some.'],
  [z.string(), undefined, 'is missing. It must be text.'],
  [z.number(), Number.NaN, 'must be a number.'],
  [z.int(), 1.5, 'must be a whole number.'],
  [z.number().min(0.5), 0, 'must be at least 0.5.'],
  [z.number().positive(), 0, 'must be more than 0.'],
  [z.int().max(5000), 5001, 'must be at most 5,000.'],
  [z.enum(['java', 'javascript']), 'go', 'must be one of java, javascript.'],
  [z.union([z.string(), z.array(z.string())]), 1, 'must be text or a list.'],
  [z.strictObject({ seed: z.int().optional() }), { sed: 7 }, 'can’t include `sed`. It takes `seed`.'],
  [z.string().regex(/^\//, 'must start with a slash.'), 'help', 'must start with a slash.'],
];

it.each(CASES)('words refusal %# as a sentence', (schema, value, words) => {
  const form = z.object({ hoursPerWeek: schema });
  expect(validateInput(form, { hoursPerWeek: value }, nameInWords).problem).toBe(
    `The hours per week ${words}`,
  );
});

it('names each refused value by its path, and keeps a schema’s own sentence', () => {
  const schema = z.object({ lines: z.array(z.string()), note: z.string().max(1, 'A note is one letter.') });
  expect(validateInput(schema, { lines: ['a', 2], note: 'ab' }, nameByPath).problem).toBe(
    '`lines.1` must be text.\nA note is one letter.',
  );
  expect(validateInput(schema, { lines: [], note: 'a', other: 1 }, nameByPath)).toEqual({
    data: { lines: [], note: 'a' },
  });
});

it('never uses the validator’s words, whatever is sent', () => {
  const schemas = [
    ...CASES.map(([schema]) => schema),
    z.url(),
    z.tuple([z.int()]),
    z.record(z.string().max(1), z.boolean()),
    z.discriminatedUnion('kind', [z.object({ kind: z.literal('a') }), z.object({ kind: z.literal('b') })]),
    z.string().refine(() => false),
  ];
  const property = fc.property(fc.constantFrom(...schemas), fc.jsonValue(), (schema, value) => {
    const expected = schema.safeParse(value, { error: describeExpectedValue }).error?.issues ?? [];
    const words = [
      validateInput(schema, value, nameByPath).problem ?? '',
      ...expected.map(({ message }) => message),
    ];
    expect(words.join('\n')).not.toMatch(
      /Invalid|Too (big|small)|Unrecognized|expected|received|undefined|NaN/,
    );
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});
