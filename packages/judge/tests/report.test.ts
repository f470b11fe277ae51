import { expect, it } from 'vitest';
import { formatStepText, formatVerdict, listKeySteps, summarizeVerdict } from '../src/explain/report.ts';
import { createUnjudgedVerdict, type Verdict } from '../src/verdict/index.ts';

const createVerdict = (fields: Partial<Verdict>): Verdict => ({
  ...createUnjudgedVerdict('', []),
  ...fields,
});

it('warns of a design that has no headroom', () => {
  const accept = (factor: number) =>
    createVerdict({ verdict: 'accepted', headroom: { factor, limitedBy: '`events`' } });
  expect(formatVerdict(accept(1))).toMatch(/Warning: No headroom.*`events`/);
  expect(summarizeVerdict(accept(1)).reason).toContain('no headroom');
  expect(formatVerdict(accept(1.5))).toContain('Headroom: about 1.5 times');
});

it('leaves the test of a condition out of the key steps, unless it is the cause or explains it', () => {
  const counterexample = [
    { text: 'In `api` (for A), `if found` is false.' },
    { text: 'In `api` (for A), `if not found` is false.' },
    { text: 'B sends `reserve` to `api`.' },
    {
      text: 'In `api` (for B), `if not found` is true.',
      cause: 'An equal request got past this line in step 2.',
    },
  ];
  expect(
    listKeySteps(createVerdict({ counterexample })).map(
      ({ number, text }) => `${number}. ${formatStepText(text)}`,
    ),
  ).toEqual([
    '2. `api` (for A) skips the branch `if not found`.',
    '3. B sends `reserve` to `api`.',
    '4. `api` (for B) takes the branch `if not found`.',
  ]);
});
