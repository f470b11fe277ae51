/** What the judge skips or reuses, and the sizes that it suggests, are compared with fresh verdicts. */
import { addSizeSuggestion, judgeDesign, RaceCache } from '@quorum/judge';
import { getFollowUp, type Specification } from '@quorum/judge/problem';
import { parseProblem } from '@quorum/judge/problem-text';
import { describe, expect, it } from 'vitest';
import {
  listJudgedProblemIds,
  listTutorialIds,
  loadJudgedProblem,
} from '../../../src/content/problems/judged.ts';
import { judgeJob } from '../../../src/features/design/jobs.ts';
import { computeJobOutput } from '../../support/app/workers.ts';
import { loadEdited } from '../../support/judge/judge.ts';

const PROBLEM = `problem "Usernames"
operation claim (username, user): "Someone asks for a username.", can refuse with taken
always "A username has one owner."
  for each claim: not exists (claim with the same username where user != this user)
when nothing fails "A free username can be claimed."
  for each claim refused with taken: exists (claim with the same username)
`;
const parse = (load = '') => parseProblem(PROBLEM + load).problem!.specification;
const unloaded = parse();
const loaded = parse('load 20,000/s of claim');

const RIGHT = `db: postgres, 2 vCPUs, 2 shards, 2 replicas, standby
api: service, 50 instances
table usernames in db, key (username)
on claim:
  insert into usernames (:username, :user) else return taken
  return ok`;
const WRONG = RIGHT.replace(
  / {2}insert.*/,
  `  select 1 from usernames where username = :username
  if found: return taken
  insert into usernames (:username, :user) on conflict do update`,
);
const WITH_SUBQUERY = RIGHT.replace(
  '  insert',
  '  if (select count(*) from usernames where username = :username) > 0: return taken\n$&',
);
const SMALL = RIGHT.replace(', 2 shards, 2 replicas', '');
const EFFORT = 0.02;

const addComments = (text: string) => `# A title\n\n${text.replace(/^on .*:\n/gm, '$&  # A note\n')}`;

/** Checks the verdict against a fresh one. Without a load, only the Races test polls `shouldStop`. */
function isReused(cache: RaceCache, text: string, { problemKey = 'usernames', effort = EFFORT } = {}) {
  let hasRun = false;
  function shouldStop() {
    hasRun = true;
    return false;
  }
  const verdict = judgeDesign(unloaded, text, { effort, shouldStop, reuse: { cache, problemKey } });
  expect(verdict).toMatchObject({ errors: [], passedTests: expect.arrayContaining(['Paths']) });
  expect(verdict).toEqual(judgeDesign(unloaded, text, { effort }));
  return !hasRun;
}

describe('reusing the Races test', () => {
  it.each([
    ['2 vCPUs', '64 vCPUs', true],
    ['2 shards', '9 shards', true],
    ['2 replicas', '3 replicas', true],
    ['50 instances', '2 instances', true],
    [', 50 instances', '', true],
    ['2 shards', '1 shard', false],
    ['2 replicas', '1 replica', false],
    [', 2 replicas', '', false],
    ['50 instances', '1 instance', false],
    [', standby', '', false],
    ['return taken', 'return ok', false],
  ])('from "%s" to "%s": %s', (from, to, expected) => {
    const cache = new RaceCache();
    expect(isReused(cache, RIGHT)).toBe(false);
    expect(isReused(cache, RIGHT.replace(from, to))).toBe(expected);
  });

  it('follows moved lines, for designs that take turns', () => {
    const cache = new RaceCache();
    const texts = [RIGHT, WRONG, WITH_SUBQUERY];
    expect(texts.map((text) => isReused(cache, text))).toEqual([false, false, false]);
    expect(texts.map((text) => isReused(cache, addComments(text)))).toEqual([true, true, true]);
  });

  it('runs again if a sentence mentions a line, which may be a quotation', () => {
    const cache = new RaceCache();
    const text = WRONG.replace(':user)', ":user, note = 'line 5')");
    expect([text, text, addComments(text)].map((one) => isReused(cache, one))).toEqual([false, true, false]);
  });

  it('doesn’t take a written value for a name that the parser made up', () => {
    const cache = new RaceCache();
    const withGuard = (value: string) =>
      RIGHT.replace('  insert', `  if 'stepId_5' != '${value}': return ok\n$&`);
    expect(['stepId_5', 'stepId_05'].map((value) => isReused(cache, withGuard(value)))).toEqual([
      false,
      false,
    ]);
  });

  it('keeps problems and efforts apart', () => {
    const cache = new RaceCache();
    isReused(cache, RIGHT);
    expect(isReused(cache, RIGHT, { problemKey: 'other' })).toBe(false);
    expect(isReused(cache, RIGHT, { effort: 2 * EFFORT })).toBe(false);
  });

  it('notices when a user edits the rules of a problem', async () => {
    const judge = (problemText: string) =>
      computeJobOutput(judgeJob.name, { problem: 'own-1', followUp: 0, problemText, text: WRONG });
    expect(await judge(PROBLEM)).toMatchObject({ requirement: 'A username has one owner.' });
    expect(await judge(PROBLEM.replace('owner', 'user'))).toMatchObject({
      requirement: 'A username has one user.',
    });
  });

  it.each([0, 0.5, 1])('keeps no stage that was stopped at %s of the way', (share) => {
    let polls = 0;
    judgeDesign(unloaded, RIGHT, { effort: EFFORT, shouldStop: () => ++polls < 0 });
    polls *= share;
    const reuse = { cache: new RaceCache(), problemKey: 'usernames' };
    judgeDesign(unloaded, RIGHT, { effort: EFFORT, reuse, shouldStop: () => --polls <= 0 });
    expect(isReused(reuse.cache, RIGHT)).toBe(false);
  });

  it('drops the least recently used results when it is full', () => {
    const cache = new RaceCache(10_000);
    isReused(cache, RIGHT);
    for (const problemKey of 'abcdef') {
      isReused(cache, RIGHT, { problemKey });
      expect(isReused(cache, RIGHT)).toBe(true);
    }
    expect(isReused(cache, RIGHT, { problemKey: 'a' })).toBe(false);
  });
});

describe.each([...listTutorialIds(), ...listJudgedProblemIds()])('the listed designs of %s', (id) => {
  it('get a fresh verdict’s result with comments and other sizes', { tags: 'large' }, async () => {
    const { specification, designs } = (await loadJudgedProblem(id))!;
    const cache = new RaceCache();
    for (const { text, followUp } of designs) {
      const target = getFollowUp(specification, followUp) ?? specification;
      const options = { effort: EFFORT, reuse: { cache, problemKey: String(followUp) } };
      const edited = addComments(text).replace(
        /\b\d+ (vCPUs|GB|shards|replicas|instances|nodes|partitions)/g,
        '5 $1',
      );
      judgeDesign(target, text, options);
      expect(judgeDesign(target, edited, options)).toEqual(judgeDesign(target, edited, { effort: EFFORT }));
    }
  });
});

describe('a design that fails Capacity', () => {
  const LARGE = SMALL.replace('2 vCPUs', '64 vCPUs');

  it('is rejected without the random runs, and has not passed Races', () => {
    const reports: unknown[] = [];
    const verdict = judgeDesign(loaded, SMALL, { effort: 1e6, onProgress: (tests) => reports.push(tests) });
    expect(verdict).toMatchObject({
      verdict: 'rejected',
      test: 'Capacity',
      passedTests: ['Paths'],
      bounds: null,
    });
    expect(reports).toEqual([['Paths']]);
  });

  it('still hears first of a race that the search finds', () => {
    expect(judgeDesign(loaded, WRONG.replace(', 2 shards', '')).test).toBe('Races');
  });

  it('gets the same verdicts before and after it is enlarged as it would without reuse', () => {
    const reuse = { cache: new RaceCache(), problemKey: 'usernames' };
    for (const text of [SMALL, LARGE, SMALL])
      expect(judgeDesign(loaded, text, { effort: EFFORT, reuse })).toEqual(
        judgeDesign(loaded, text, { effort: EFFORT }),
      );
  });

  function suggest(specification: Specification, text: string, shouldStop?: () => boolean) {
    const verdict = judgeDesign(specification, text, { effort: EFFORT });
    expect(verdict.test, verdict.headline).toBe('Capacity');
    const { counterexample, resizedDesign } = addSizeSuggestion(specification, text, verdict, { shouldStop });
    const step = counterexample[verdict.counterexample.length];
    return step && { suggestion: step.text, resizedDesign };
  }

  it.each([
    [
      'a larger machine',
      loaded,
      SMALL,
      /^Replace line \d with `db: postgres, .*`\. With `\d+ vCPUs` for `db`, the design would pass Capacity/,
    ],
    ['two components', loaded, SMALL.replace('50 instances', '1 instance'), /`api` and .*`db`/],
    ['shards', parse('load 900,000/s of claim'), SMALL, /shards` for `db`/],
    [
      'a smaller bill',
      { ...loaded, monthlyBudget: 25_000 },
      LARGE.replace('50', '5000'),
      /\. With `\d\d? instances`/,
    ],
  ])('is told sizes with which it is accepted: %s', (_, specification, text, pattern) => {
    const { suggestion, resizedDesign } = suggest(specification, text)!;
    expect(suggestion).toMatch(pattern);
    const { verdict, monthlyCost } = judgeDesign(specification, resizedDesign!, { effort: EFFORT });
    expect(verdict).toBe('accepted');
    expect(suggestion).toContain(`$${monthlyCost!.toLocaleString('en-US')} per month`);
  });

  it('is told if a later test needs more than a size', async () => {
    const { specification, text } = await loadEdited('payments', '1-outbox', [
      '8 vCPUs, standby',
      '128 vCPUs, 500 shards',
    ]);
    expect(suggest({ ...specification, monthlyBudget: 5000, scenarios: [] }, text)?.suggestion).toContain(
      'It would need another change to pass Faults.',
    );
  });

  it('is told no size if it is over budget, if a key is hot, or if time runs out', async () => {
    expect(suggest({ ...loaded, monthlyBudget: 100 }, SMALL)).toBeUndefined();
    expect(suggest(loaded, SMALL, () => true)).toBeUndefined();
    const { specification, text } = await loadEdited('promo-codes', '1-one-counter');
    expect(suggest({ ...specification, scenarios: [] }, text)).toBeUndefined();
  });

  it('is not told to add shards that its constraints rule out', () => {
    const text = SMALL.replace('key (username)', '$&, unique (id)').replace(':user)', ':user, id = uuid())');
    expect(suggest(parse('load 900,000/s of claim'), text)).toBeUndefined();
  });
});
