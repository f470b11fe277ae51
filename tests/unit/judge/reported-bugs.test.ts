import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgeDesign } from '@quorum/judge';
import { parseProblem } from '@quorum/judge/problem-text';
import { expect, it } from 'vitest';
import { judgeSampled } from '../../support/judge/judge.ts';

const EXAMPLES = join(import.meta.dirname, '../../../docs/examples');

it.each([
  {
    name: 'duplicate-row',
    requirement: 'A plan has at most one run.',
    statement: 'delete from',
    cause: undefined,
  },
  {
    name: 'early-job',
    requirement: 'Every accepted email is delivered.',
    statement: 'send to',
    cause: 'before this run has written to `emails`',
  },
  {
    name: 'stale-refill',
    requirement: 'A count includes every fact that was added before it.',
    statement: 'select count(*) as n from stats',
    cause: 'has made stale',
  },
  {
    name: 'skipped-event',
    requirement: 'The subscriber gets every event.',
    statement: 'insert into',
    cause: 'has read one with a higher `seq`',
  },
  {
    name: 'lost-webhook',
    requirement: 'Every acknowledged delivery is handled.',
    statement: 'insert into processed',
    cause: 'the second stops here',
  },
])('finds the reported bug in $name, and accepts its fix', ({ name, requirement, statement, cause }) => {
  const read = (file: string) => readFileSync(join(EXAMPLES, name, file), 'utf8');
  const { problem, errors, warnings } = parseProblem(read(`${name}.problem`));
  expect([...errors, ...warnings]).toEqual([]);

  const reported = read('rejected/reported.design');
  const verdict = judgeDesign(problem!.specification, reported);
  expect(verdict).toMatchObject({ verdict: 'rejected', requirement });
  const marked = verdict.counterexample.find((step) => step.cause);
  expect(marked?.cause).toEqual(cause && expect.stringContaining(cause));
  const lines = (marked ? [marked] : verdict.counterexample).map(
    ({ line }) => reported.split('\n')[line! - 1],
  );
  expect(lines).toContainEqual(expect.stringContaining(statement));

  expect(judgeSampled(problem!.specification, read('fixed.design')).verdict).toBe('accepted');
});
