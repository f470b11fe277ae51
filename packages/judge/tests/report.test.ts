import { expect, it } from 'vitest';
import { formatVerdict, listKeySteps, summarizeVerdict } from '../src/explain/report.ts';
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

it('leaves an implied step out of the key steps, whatever its words are', () => {
  const counterexample = [
    { text: '`api` (for A) skips the branch `if found`.', isImplied: true },
    { text: '`api` (for B) skips the branch `if found`.' },
  ];
  expect(listKeySteps(createVerdict({ counterexample })).map(({ number }) => number)).toEqual([2]);
});
