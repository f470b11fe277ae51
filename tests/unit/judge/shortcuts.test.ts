/** Each case changes a listed design into one that would be wrong in production, in a way that a small scenario can hide. */

import { expect, it } from 'vitest';
import { type Edit, judgeEdited } from '../../support/judge/judge.ts';

it.each<[string, string, ...Edit[]]>([
  ['leaves out one follower', 'Capacity', ['author = :author:', 'author = :author and reader != :author:']],
  ['reads a search index', 'Capacity', ['followers in db', 'followers in opensearch']],
  ['keeps only the newest followers', 'Paths', ['key (author, reader),', 'key (author, reader), newest 5,']],
  [
    'inserts a list of followers at once',
    'Capacity',
    [
      ', for each row in followers where author = :author:',
      ':\n  select reader from followers where author = :author',
    ],
  ],
])('rejects a fan-out to 50 million that %s', async (_, test, ...edits) => {
  expect(await judgeEdited('news-feed', '1-push-everything', ...edits)).toMatchObject({
    verdict: 'rejected',
    test,
  });
});

it('rejects a key that contains the time, because a retry comes later', { tags: 'slow' }, async () => {
  const verdict = await judgeEdited('payments', '1-outbox', ['key :purchase_id', 'key (:purchase_id, now)']);
  expect(verdict.headline).toContain('`charge` was called for purchase-A a second time');
});

it.each([
  [30, 'rejected'],
  [90, 'accepted'],
])('compares a sweep after %i days with the retention', async (days, verdict) => {
  const sweep = `every 1 h, for each row in payments where at < now - ${days} days:
  delete from payments where purchase_id = :purchase_id`;
  expect(
    await judgeEdited(
      'payments',
      '1-outbox',
      ["'pending') on", "'pending', at = now) on"],
      ['index (reader)', `index (reader), index (at)\n${sweep}`],
    ),
  ).toMatchObject({ verdict });
});

it("counts a flow's work even if the visit's setup also triggers it", async () => {
  const verdict = await judgeEdited(
    'url-shortener',
    '1-cache-and-batched-clicks',
    [
      'else return taken',
      'else return taken\n  select 1 from links where code = :code\n  select 0 as weight\n  send to events after 1 s',
    ],
    ['  send to events\n', '  select 1 as weight\n$&'],
    [', batch 10 s:\n  insert into counts (:code, n = 1)', ':\n  insert into counts (:code, n = :weight)'],
    ['n + 1', 'n + :weight'],
  );
  expect(verdict.headline).toContain('The hottest row of `counts`');
});

it('refuses a limit on a count', async () => {
  const { errors } = await judgeEdited('payments', '1-outbox', [
    "'paid'\n  return",
    "'paid' limit 2\n  return",
  ]);
  expect(errors[0]?.message).toContain('whatever the `limit`');
});

it('gives up on a list that doubles with each statement', async () => {
  const doubling = '  select items from lists\n  insert into lists (id = uuid(), :items)\n'.repeat(40);
  const verdict = await judgeEdited('payments', '1-outbox', [
    'on buy:\n',
    `table lists in db, key (id)\non buy:\n  insert into lists (id = uuid(), items = 1)\n${doubling}`,
  ]);
  expect(verdict).toMatchObject({ verdict: 'not-judged', headline: expect.stringContaining('too long') });
});
