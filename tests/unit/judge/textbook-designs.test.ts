/** The standard fixes must be accepted. Those whose names end in `-a` and `-b` are by two language models, which never ran them. */
import { readdirSync, readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import { parseProblem } from '@quorum/judge/problem-text';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeSampled } from '../../support/judge/judge.ts';

const FOLDER = new URL('../../fixtures/textbook-designs/', import.meta.url);
const read = (name: string) => readFileSync(new URL(name, FOLDER), 'utf8');

async function loadSpecification(name: string) {
  const [id = ''] = name.split('--');
  return (id === 'seen' ? parseProblem(read('seen.problem')).problem : await loadJudgedProblem(id))!
    .specification;
}

async function judgeWithoutRaces(name: string, from: string | RegExp, to: string) {
  const text = read(`${name}.design`);
  expect(text).toMatch(from);
  return judgeDesign({ ...(await loadSpecification(name)), scenarios: [] }, text.replace(from, to));
}

it.each(readdirSync(FOLDER).filter((name) => /^(?!dating-app).*\.design$/.test(name)))(
  'accepts %s',
  async (name) => {
    expect(judgeSampled(await loadSpecification(name), read(name))).toMatchObject({
      errors: [],
      verdict: 'accepted',
    });
  },
);

it('takes a limit for the page if a later query only looks its values up', { tags: 'slow' }, async () => {
  const name = 'dating-app--limit-is-the-page.design';
  expect(judgeSampled(await loadSpecification(name), read(name)).passedTests).toContain('Races');
});

it('does not take a limit for the page if a later query filters its values', { tags: 'slow' }, async () => {
  const name = 'dating-app--limit-is-the-page.design';
  const text = read(name)
    .replace('key (user, target)', '$&, index (target)')
    .replace(/select target as liked.*\n {2}(.*)user in \(:liked\) and /, '$1')
    .replace('in (:other)', "$& and choice = 'like'");
  expect(judgeSampled(await loadSpecification(name), text)).toMatchObject({
    verdict: 'rejected',
    test: 'Races',
  });
});

describe('a throttled write', () => {
  it.each([
    ['has no condition', 'seen--once-a-minute', / and \(seen is null.*/, ''],
    ['only keeps the time from going back', 'seen--once-a-minute', 'now - 1 min', 'now'],
    [
      'resets its time',
      'seen--once-a-minute',
      'on alive',
      '  update apps set seen = null where app = :app and seen < now - 1 h\n$&',
    ],
    [
      'is an upsert, which locks anyway',
      'seen--once-a-minute',
      /update apps.*/,
      'insert into apps (:app, seen = now) on conflict do update where seen is null or seen < now - 1 min',
    ],
    [
      'updates a mark that nothing inserts',
      'seen--throttled-write-a',
      /insert into written.*/,
      'update written set written_at = :ts where app = :app',
    ],
    ['never renews its mark', 'seen--throttled-write-a', /do update$/m, '$& where written_at is null'],
    ['cannot find its mark', 'seen--throttled-write-a', 'now - 2 min', '$& and app != :app'],
    [
      'lets its mark expire at once',
      'seen--throttled-write-b',
      'seen_at < now\n',
      '$&  update gates set done = true ttl 1 ms where app = :app\n',
    ],
    [
      'replaces its cutoff',
      'seen--once-a-minute',
      /(update.*)now - 1 min/,
      'select now - 1 min as cutoff\n  select now as cutoff\n  $1:cutoff',
    ],
    ['is in DynamoDB, which bills a failed condition', 'seen--once-a-minute', /postgres.*/, 'dynamodb'],
    ['has a new mark each time', 'seen--throttled-write-b', 'gates (:app)', 'gates (app = hash(:app, now))'],
    ['ignores its check', 'seen--throttled-write-a', '  if found: return ok\n', ''],
    [
      'removes its mark',
      'seen--throttled-write-b',
      'seen_at < now\n',
      '$&  delete from gates where app = :app\n',
    ],
  ])('is still a hot key if it %s', async (_, name, from, to) => {
    expect(await judgeWithoutRaces(name, from, to)).toMatchObject({ test: 'Capacity', causeKind: 'hot-key' });
  });

  it.each([
    ['found', { test: 'Capacity', causeKind: 'hot-key' }],
    ['not found', { verdict: 'accepted' }],
  ])('counts only if it is committed: rollback if %s', async (condition, expected) => {
    const steps = `transaction:\n    $&\n    if ${condition}:\n      rollback\n      $&\n      return ok`;
    expect(await judgeWithoutRaces('seen--once-a-minute', /update apps.*/, steps)).toMatchObject(expected);
  });

  it('can give a missing time a default', async () => {
    const { verdict } = await judgeWithoutRaces(
      'seen--once-a-minute',
      'seen is null or seen',
      'coalesce(seen, 0)',
    );
    expect(verdict).toBe('accepted');
  });

  it('can compare the time in an `if`', async () => {
    const steps =
      'select seen from apps where app = :app\n  if :seen is null or now - :seen > 1 min: update apps set seen = now where app = :app';
    expect((await judgeWithoutRaces('seen--once-a-minute', /update apps.*/, steps)).verdict).toBe('accepted');
  });
});

describe('an index that is sharded by hand', () => {
  const NAME = 'job-scheduler--write-sharded-index-a';

  it.each([
    [', 31)', ')'],
    ['hash(:job_id)', 'hash(:first_run)'],
    ['  call launch', '  if :shard = 0: call launch'],
  ])('is not judged if the shard matters: %s becomes %s', async (from, to) => {
    expect((await judgeWithoutRaces(NAME, from, to)).errors[0]?.message).toContain('split 16 ways');
  });

  it('needs enough shards', async () => {
    const verdict = await judgeWithoutRaces(NAME, /% 32(.*)in \(0.*31\)/s, '% 2$1in (0, 1)');
    expect(verdict).toMatchObject({ test: 'Capacity', causeKind: 'hot-key' });
  });
});
