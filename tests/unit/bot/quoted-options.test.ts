import { expect, it } from 'vitest';
import * as z from 'zod';
import { parseArgumentLine, validateCommandOptions } from '../../../src/bot/argument-parser.ts';

const createInput = (meta: Record<string, boolean>) =>
  z.object({ problem: z.string().meta(meta), design: z.string().optional() });
const read = (line: string, input = createInput({ takesWholeInput: true })) =>
  validateCommandOptions(parseArgumentLine(line, 'submit', input), 'submit', input);

it.each(['plain', 'takesWholeInput', 'takesRemainingTokens', 'takesFollowingWords'])(
  'reads a quoted value for a %s option, typed or in a field',
  (kind) => {
    const input = createInput({ [kind]: true });
    const expected = { problem: 'news feed' };
    for (const value of ['"news feed"', "'news feed'", '“news feed”', '‘news feed’', '“news feed"']) {
      expect(read(`problem=${value}`, input)).toEqual(expected);
      expect(validateCommandOptions({ problem: value }, 'submit', input)).toEqual(expected);
    }
  },
);

it.each([
  ['"payments"', { problem: 'payments' }],
  ['problem="payments"\non buy:\n  return "ok"', { problem: 'payments\non buy:\n  return "ok"' }],
  ['“payments” ```on buy:```', { problem: 'payments ```on buy:```' }],
  [`problem="payments" design="on buy:\n  a = 'b'"`, { problem: 'payments', design: "on buy:\n  a = 'b'" }],
  ['design="on buy:" problem="payments"', { problem: 'payments', design: 'on buy:' }],
  ['payments design="on buy:"', { problem: 'payments', design: 'on buy:' }],
])('reads the quotes in the whole input %j', (line, expected) => expect(read(line)).toEqual(expected));

it.each(['"CP" or "AP"', 'problem "Seats"\nrule "One"', "what's R=2", 'payments\n  set design=1'])(
  'keeps the whole input %j as it is',
  (problem) => expect(read(problem)).toEqual({ problem }),
);
