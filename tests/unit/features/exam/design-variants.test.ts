import { describe, expect, it } from 'vitest';
import {
  listJudgedProblemIds,
  listTutorialIds,
  loadJudgedProblem,
} from '../../../../src/content/problems/judged.ts';
import {
  type DesignTemplate,
  REFERENCE_SOLUTIONS,
  sizeDesign,
} from '../../../../src/features/exam/rules/design/budget.ts';
import { judgeExamDesign } from '../../../../src/features/exam/rules/design/grading.ts';
import { chooseVariantIndex, DESIGN_VARIANTS } from '../../../../src/features/exam/rules/design/variants.ts';
import {
  computeCostFloor,
  countFewestInstances,
  createTask,
  listVariantsAtOrBelow,
  setInstances,
  solveVariant,
} from '../../../support/exam/design-exam.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';

const READ_TOTAL = `
on total:
  select n from shown where act = :act else return 0
  return :n`;
const INCREMENT = 'insert into totals (:act, n = 1) on conflict do update set n = n + 1';

const countInOneTransaction: DesignTemplate = ({ who, per }, { instances, vcpus, pieces }) => `
api: service, ${instances} instances
db: postgres, ${vcpus} vCPUs, standby
memory: redis, 1 GB, 2 shards
table votes in db, key (ballot), unique (${who}, ${per})
table totals in db, key (act), split ${pieces} ways
cache shown of totals in memory, ttl 2 s
on vote:
  select 1 from votes where ballot = :ballot
  if found: return ok
  call verify else return forged
  transaction:
    insert into votes (:ballot, :${who}, :${per}) else return duplicate
    ${INCREMENT}
  return ok${READ_TOTAL}`;

const countFromChanges: DesignTemplate = ({ who, per }, { instances }) => `
api: service, ${instances} instances
worker: service, 2 instances
table votes in dynamodb, key (${who}, ${per})
table counted in dynamodb, key (ballot)
table totals in dynamodb, key (act)
cache shown of totals in local, ttl 3 s
on vote:
  call verify else return forged
  insert into votes (:viewer, :household, :contest, :act, :ballot) on conflict do update where ballot = :ballot else return duplicate
  return ok
on change in votes, batch 2 s:
  transaction:
    insert into counted (:ballot) else return
    ${INCREMENT}${READ_TOTAL}`;

const [first, last] = [DESIGN_VARIANTS[0]!, DESIGN_VARIANTS.at(-1)!];
const MAX_PASSED = DESIGN_VARIANTS.length / 10;

describe.each(sampleSweep(DESIGN_VARIANTS.toReversed(), 1))('$votesPerSecond votes per second', (variant) => {
  it('can be passed', { tags: 'slow' }, () => {
    expect(judgeExamDesign(createTask(variant), solveVariant(variant))).toMatchObject({
      verdict: 'accepted',
    });
  });

  // Sizing a design takes dozens of verdicts. Every seventh variant still covers each pair of a limit and a share.
  if ((DESIGN_VARIANTS.length - 1 - DESIGN_VARIANTS.indexOf(variant)) % 7 === 0)
    it('is passed by other right designs', { tags: 'slow' }, () => {
      for (const template of [...REFERENCE_SOLUTIONS.slice(1), countInOneTransaction, countFromChanges])
        expect(judgeExamDesign(createTask(variant), sizeDesign(template, variant).text)).toMatchObject({
          verdict: 'accepted',
        });
    });

  // If this is the highest load that a design passes, the variants with its limit just below are the only other candidates.
  it('needs instances that cost more than the budget of all but a tenth of the variants', {
    tags: 'large',
  }, () => {
    const tooFew = setInstances(solveVariant(variant), countFewestInstances(variant) - 1);
    const verdict = judgeExamDesign(createTask(variant), tooFew);
    expect(JSON.stringify(verdict)).not.toMatch(/would pass|resizedDesign/);
    expect(verdict).toMatchObject({
      test: 'Capacity',
      mistake: 'overload',
    });
    for (const lower of listVariantsAtOrBelow(variant).slice(MAX_PASSED))
      expect(createTask(lower).monthlyBudget).toBeLessThan(computeCostFloor(variant));
  });
});

it('rejects a design that enforces any other limit, whatever its sizes', { tags: 'slow' }, () => {
  const limits = [...new Set(DESIGN_VARIANTS.map(({ limit }) => limit))];
  for (const limit of limits) {
    const text = REFERENCE_SOLUTIONS[1]!(limit, { instances: 10, vcpus: 2, pieces: 1 });
    const failedTests = limits.map((one) => judgeExamDesign({ ...createTask(first), limit: one }, text).test);
    expect(failedTests.map((test) => test === 'Races')).toEqual(limits.map((one) => one !== limit));
  }
});

it.each([
  ['huge sizes', /\d+ instances/, '100000 instances', { test: 'Capacity', mistake: 'sizing' }],
  ['a service that the judge sizes', /api: .*/, '', { verdict: 'not-judged', errors: [{}] }],
  [
    'verification in another flow',
    'on total:',
    'on change in votes:\n  call verify\nworker: service, 2 instances\non total:',
    { errors: [{ message: expect.stringContaining('only `on vote`') }] },
  ],
  ['one row for a hot counter', /, split \d+ ways/, '', { test: 'Capacity', mistake: 'overload' }],
  ['a stale total', 'ttl 5 s', 'ttl 1 min', { test: 'Races' }],
  ['a forged ballot that counts', ' else return forged', '', { test: 'Races' }],
  ['a retry that counts again', ' and counted = 0', '', { test: 'Races' }],
  ['a second ballot that is accepted', ' where ballot = :ballot', '', { test: 'Races' }],
  ['a refusal for everyone', 'call verify else', 'return forged\n  call verify else', { test: 'Races' }],
  ['a database without a standby', ', standby', '', { test: 'Faults' }],
])('does not pass %s', { tags: 'slow' }, (_name, from, to, expected) => {
  const verdict = judgeExamDesign(createTask(last), solveVariant(last).replace(from, to));
  expect(verdict).toMatchObject(expected);
  expect(verdict.verdict).not.toBe('accepted');
});

it('runs no test on any listed design, because none has the exam’s operations', {
  tags: 'slow',
}, async () => {
  const problems = await Promise.all(
    [...listJudgedProblemIds(), ...listTutorialIds()].map(loadJudgedProblem),
  );
  const designs = problems.flatMap((problem) => problem!.designs);
  expect(designs.length).toBeGreaterThan(200);
  expect(designs.filter(({ text }) => judgeExamDesign(createTask(first), text).errors.length === 0)).toEqual(
    [],
  );
});

it('can start at any variant, and gives a different load to each attempt', () => {
  const indexes = [...DESIGN_VARIANTS.keys()];
  expect(indexes.map((i) => chooseVariantIndex(undefined, () => (i + 0.5) / indexes.length))).toEqual(
    indexes,
  );
  let previous = 7;
  const loads = indexes.map(() => {
    previous = chooseVariantIndex(previous, () => 0);
    return DESIGN_VARIANTS[previous]!.votesPerSecond;
  });
  expect(new Set(loads).size).toBe(DESIGN_VARIANTS.length);
});

it('asks what an update of a missing item means before any test runs', () => {
  const write = (end: string) => `api: service, 2 instances
table totals in dynamodb, key (act)
on vote:
  update totals set n = n + 1 where act = :act${end}`;
  expect(judgeExamDesign(createTask(first), write(''))).toMatchObject({
    test: null,
    errors: [{ line: 4, message: expect.stringContaining('`and act is not null`') }],
  });
  expect(judgeExamDesign(createTask(first), write(' and act is not null')).errors).toEqual([]);
});
