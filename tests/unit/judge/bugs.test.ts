import { findBug } from '@quorum/judge/bugs';
import { createUnjudgedVerdict } from '@quorum/judge/verdict';
import { expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeSampled } from '../../support/judge/judge.ts';
import { RIGHT_DESIGN } from '../../support/judge/judged-designs.ts';

const judge = async (problem: string, text: string) =>
  judgeSampled((await loadJudgedProblem(problem))!.specification, text);

it.each([
  ['inventory', '4-read-then-write', 'lost-update'],
  ['digital-wallet', '1-check-then-debit', 'check-then-act'],
  ['chat', '1-counter-then-insert', 'skipping-cursor'],
  ['file-sync', '2-commit-first', 'publish-before-commit'],
  ['product-search', '2-no-tombstone', 'missing-tombstone'],
  ['payments', '3-save-then-send', 'dual-write'],
  ['notifications', '2-mark-then-send', 'early-mark'],
  ['ad-clicks', '1-count-every-message', 'duplicate-delivery'],
  ['checkout', '3-charge-first', 'missing-compensation'],
  ['distributed-cache', '1-invalidate-once', 'stale-refill'],
  ['dating-app', '2-eventually-consistent-read', 'eventual-read'],
  ['best-sellers', '3-hourly-job', 'long-interval'],
  ['tutorial-2-conditions', '3-ignore-the-conflict', 'ignored-result'],
  ['tutorial-2-conditions', '5-lease', 'unfenced-lease'],
  // These are wrong in any order of events, although their traces have caches and concurrent requests.
  ['news-feed', '3-own-post-missing', undefined],
  ['coding-contest', '2-point-per-submission', undefined],
])('names the bug in %s/%s: %s', async (problem, name, id) => {
  const { designs } = (await loadJudgedProblem(problem))!;
  const verdict = await judge(problem, designs.find((design) => design.name === name)!.text);
  expect([verdict.verdict, findBug(verdict)?.id]).toEqual(['rejected', id]);
});

it.each([
  ['shared-key', 'key :purchase_id', 'key :reader'],
  ['ignored-result', ':purchase_id else return', ':purchase_id'],
  ['publish-before-commit', /( {2}insert.*\n)( {2}send.*\n)/, '$2$1'],
  ['dual-write', /( {2}insert.*\n)( {2}send.*\n)/, '  transaction:\n  $1  $2'],
])('names %s when `%s` is changed in a right design', async (id, right, wrong) => {
  expect(findBug(await judge('payments', RIGHT_DESIGN.replace(right, wrong)))?.id).toBe(id);
});

it('marks an update whose row is never created, and doesn’t blame the cache', async () => {
  const verdict = await judge(
    'url-shortener',
    `kv: dynamodb
mem: redis, 1 replica
events: stream
table links in kv, key (code)
table counts in kv, key (code)
cache hot of links in mem, ttl 1 min

on create:
  insert into links (:code, :url, :owner, removed = false) else return taken
  return ok

on open:
  select url, removed from hot where code = :code else return missing
  if :removed: return missing
  send to events
  return :url

on message in events, batch 10 s:
  update counts set n = n + 1 where code = :code and code is not null

on remove:
  update links set removed = true where code = :code and owner = :owner else return missing

on clicks:
  select n from counts where code = :code else return 0
  return :n
`,
  );
  expect(verdict.counterexample.find(({ cause }) => cause)?.text).toMatch(/update counts.*no row matches/);
  expect(findBug(verdict)).toMatchObject({ id: 'missing-row', lesson: 'data-modeling' });
  expect(verdict.mistake).toBeUndefined();
});

it('sends a race between two copies of a request to the section on retries', async () => {
  const verdict = await judge(
    'amazon-locker',
    `db: postgres, standby

CREATE TABLE compartments (
  site BIGINT NOT NULL,
  door INT NOT NULL,
  package_id TEXT UNIQUE,
  status TEXT NOT NULL DEFAULT 'free',
  PRIMARY KEY (site, door)
) IN db starts with (:site, :door);

on reserve:
  BEGIN;
  SELECT door FROM compartments WHERE site = :site AND package_id = :package_id;
  if found: return ok
  SELECT door FROM compartments WHERE site = :site AND status = 'free' LIMIT 1 FOR UPDATE SKIP LOCKED;
  if not found: return full
  UPDATE compartments SET package_id = :package_id, status = 'reserved' WHERE site = :site AND door = :door;
  COMMIT;
  return ok

on deposit:
  UPDATE compartments SET status = 'occupied' WHERE site = :site AND package_id = :package_id RETURNING door;
  if not found: return full
  return :door

on change in compartments:
  if :status = 'occupied':
    call notify

on pickup:
  SELECT door FROM compartments WHERE site = :site AND package_id = :package_id AND status = 'occupied';
  if not found: return unknown
  return :door

on collected:
  UPDATE compartments SET package_id = NULL, status = 'free' WHERE site = :site AND package_id = :package_id;
`,
  );
  expect(findBug(verdict)).toMatchObject({ lesson: 'api-design', section: 'making-post-safe-to-retry' });
});

it('names nothing for a stored verdict that has only a guess', () => {
  const stored = { ...createUnjudgedVerdict('', []), verdict: 'rejected', mistake: 'stale-cache' } as const;
  expect(findBug(stored)).toBeUndefined();
});

it('accepts eventually consistent reads that a conditional write checks', { tags: 'slow' }, async () => {
  const { designs } = (await loadJudgedProblem('online-auction'))!;
  const { text } = designs.find(({ name }) => name === '2-numbered-log')!;
  const plain = text.replace(/(?<=limit 1) consistent|, consistent/g, '');
  expect((await judge('online-auction', plain)).verdict).toBe('accepted');
});
