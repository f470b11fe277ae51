import { judgeDesign } from '@quorum/judge';
import type { Scenario, Specification } from '@quorum/judge/problem';
import { describeVerdict, formatVerdict } from '@quorum/judge/report';
import { describe, expect, it } from 'vitest';
import { createRule } from '../../support/judge/judge-scenarios.ts';

const createSpecification = (changes: Partial<Scenario> = {}): Specification => ({
  simplifications: [],
  fields: { id: { distinct: 1 } },
  operations: {
    save: { description: '', fields: ['id'] },
    open: { description: '', fields: ['id'], refusals: ['missing'] },
  },
  scenarios: [
    {
      title: 'A saves a note.',
      clients: [['A', 'save']],
      later: [['A', 'open']],
      rules: [createRule('always', (history) => history.isOk('A', 'save') && !history.isOk('A', 'open'))],
      ...changes,
    },
  ],
  traffic: [],
  peakToAverage: 1,
  faults: [],
  monthlyBudget: 0,
  notJudged: [],
  hints: [],
});

const copyTo = (...stores: string[]) =>
  [
    ...stores.flatMap((store, i) => [`store${i}: ${store}`, `table notes${i} in store${i}, key (id)`]),
    'on save:',
    ...stores.map((_, i) => `  insert into notes${i} (:id) on conflict do nothing`),
    'on open:',
    ...stores.flatMap((_, i) => [`  select 1 from notes${i} where id = :id`, '  if found: return ok']),
    '  return missing',
  ].join('\n');

const TWO_COPIES = copyTo('redis', 'redis');
const DURABLE = copyTo('postgres, standby');
const TOGGLE = DURABLE.replace('on conflict do nothing', 'else:\n    delete from notes0 where id = :id');

describe('random walks', () => {
  it.each(['send to repairs', 'return retry'])('warn if two faults lead to `%s` without end', (step) => {
    const design = TWO_COPIES.replace('return missing', `send to repairs\non message in repairs:\n  ${step}`);
    expect(judgeDesign(createSpecification(), design).warnings).toMatchObject([
      { kind: 'several-faults', headline: expect.stringContaining('never finishes') },
    ]);
  });

  it('warn of a bug that takes two faults, with no others in its trace', () => {
    const verdict = judgeDesign(createSpecification(), TWO_COPIES);
    expect(verdict).toMatchObject({
      verdict: 'accepted',
      warnings: [
        { kind: 'several-faults', headline: expect.stringContaining('takes 2 failovers in one run') },
      ],
    });
    expect(formatVerdict(verdict)).toMatch(/random walks.*Warning:.*The rule holds.*The rule is broken/s);
    expect(describeVerdict(verdict, { omitsWarningSteps: true }).paragraphs.join()).not.toContain(
      'fails over',
    );
    expect(judgeDesign(createSpecification(), TWO_COPIES)).toEqual(verdict);
  });

  it('don’t hold several faults against a deadline', () => {
    expect(judgeDesign(createSpecification({ withinSeconds: 60 }), TWO_COPIES)).toMatchObject({
      verdict: 'accepted',
      warnings: [],
    });
  });

  it('find nothing in a right design, with ten times the seeds on request', () => {
    const [usual, deep] = [1, 10].map((effort) => judgeDesign(createSpecification(), DURABLE, { effort }));
    expect(deep).toMatchObject({
      warnings: [],
      bounds: { walks: { runs: 10 * usual!.bounds!.walks!.runs } },
    });
  });

  it('give no verdict if they are stopped', () => {
    let callCount = 0;
    const judge = (shouldStop: () => boolean) =>
      judgeDesign(createSpecification(), DURABLE, { effort: 10, shouldStop });
    judge(() => ++callCount < 0);
    expect(judge(() => --callCount <= 0).verdict).toBe('not-judged');
  });
});

it.each([
  ['no fault', {}, DURABLE.replace('if found', 'if not found')],
  ['one failover', {}, copyTo('redis')],
  [
    'one crash',
    { rules: [createRule('always', (history) => !history.isOk('A', 'open'))] },
    DURABLE.replace('on save:', '$&\n  select 1 from notes0 where id = :id'),
  ],
  ['a retry', {}, TOGGLE],
  [
    'a retry',
    { clients: [['A', 'save', { operation: 'save', as: 'retry' }]] as const, retryCount: 1 },
    TOGGLE,
  ],
])('says that a bug takes “%s”', (phrase, changes, design) => {
  const verdict = judgeDesign(createSpecification(changes), design);
  expect(verdict.trigger).toBe(`It takes ${phrase} to trigger this bug.`);
  expect(describeVerdict(verdict).paragraphs[0]).toContain(
    phrase === 'no fault' ? 'one request at a time' : verdict.trigger,
  );
});
