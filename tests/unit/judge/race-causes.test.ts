/** Which lines a rejection by the Races test blames. Marking a right line is worse than marking none. */
import { judgeDesign } from '@quorum/judge';
import { expect, it } from 'vitest';
import { type Edit, loadEdited } from '../../support/judge/judge.ts';

/** Returns the kind of a listed design's bug, and the text of the marked line followed by that of each cited one. */
async function blame(problem: string, name: string, ...edits: Edit[]) {
  const { specification, text } = await loadEdited(problem, name, ...edits);
  const { test, causeKind, counterexample } = judgeDesign(specification, text);
  expect(test).toBe('Races');
  const { line, citedLines = [] } = counterexample.find(({ cause }) => cause) ?? {};
  return { causeKind, lines: (line ? [line, ...citedLines] : []).map((one) => text.split('\n')[one - 1]) };
}

type Case = [problem: string, name: string, kind: string | undefined, lines: string[], ...edits: Edit[]];

it.each<Case>([
  ['checkout', '4-compensate-at-once', 'early-compensation', ['call charge', 'cancel at once']],
  ['digital-wallet', '1-check-then-debit', 'check-then-act', ['update wallets', 'select balance']],
  ['leaderboard', '6-cache-the-top-for-a-minute', 'stale-cache', ['from leaders', 'cache leaders']],
  ['distributed-cache', '8-invalidate-then-write', 'stale-cache', ['from hot', 'delete from shared']],
  ['ad-clicks', '7-remember-for-a-day', 'retention', ['ttl 1 day']],
  [
    'ad-clicks',
    '7-remember-for-a-day',
    'retention',
    ['insert into seen', 'table seen'],
    [' ttl 1 day', ''],
    ['key (ad, impression_id)', '$&, ttl 1 day'],
  ],
  ['inventory', '8-forget-events-too-soon', 'retention', ['delete from events']],
  ['deployment-pipeline', '6-announce-for-an-hour', 'retention', ['ttl 1 h']],
  ['ad-clicks', '10-one-click-per-user', undefined, ['insert into seen', 'table seen']],
  ['video-streaming', '5-keep-the-largest-position', undefined, ['position < :position']],
  ['file-sync', '1-last-writer-wins', 'overwrite', ['insert into files']],
  [
    'autocomplete',
    '2-blocked-term-returns',
    'missing-tombstone',
    ['insert into ranking', 'delete from ranking'],
  ],
  ['deployment-pipeline', '2-unconditional-promotion', 'overwrite', ["set status = 'promoted'"]],
  ['promo-codes', '2-count-when-paid', undefined, ['remaining - 1']],
  ['error-alerts', '2-page-for-every-report', undefined, ['call page']],
  [
    'error-alerts',
    '2-page-for-every-report',
    'shared-key',
    ['call page'],
    ['call page', '$& idempotency key :service'],
  ],
  ['notifications', '6-new-id-for-each-request', 'unsafe-retry', ['uuid()', 'table notifications']],
  ['ticket-sales', '3-no-refund', 'missing-compensation', ["set status = 'sold'"]],
  [
    'rate-limiter',
    '1-fixed-window',
    'ignored-result',
    ['insert into counts'],
    [' else return throttled', ''],
  ],
  ['best-sellers', '3-hourly-job', 'long-interval', ['every 1 h']],
  ['rag-assistant', '8-index-once-an-hour', 'long-interval', ['batch 1 h']],
  ['chat', '8-alert-then-store', 'publish-before-commit', ['send to alerts']],
  [
    'news-feed',
    '1-hybrid',
    undefined,
    ['insert into recent', 'on change in posts:'],
    [
      '  insert into recent (:author, :post_id) on conflict do nothing\n  return ok',
      '  return ok\non change in posts:\n  insert into recent (:author, :post_id) on conflict do nothing',
    ],
  ],
])('blames the lines of the mistake in %s/%s: %s, %j', async (problem, name, causeKind, lines, ...edits) => {
  expect(await blame(problem, name, ...edits)).toEqual({
    causeKind,
    lines: lines.map((line) => expect.stringContaining(line)),
  });
});

it.each<[problem: string, name: string, ...edits: Edit[]]>([
  ['ride-hailing', '5-offer-never-ends'],
  ['video-streaming', '2-publish-on-delivery'],
  ['food-delivery', '1-unique-courier', ['from positions where courier = :courier', 'from positions']],
  [
    'amazon-locker',
    '1-door-at-checkout',
    ["package_id = :package_id and status = 'occupied'", "status = 'occupied'"],
  ],
  [
    'error-alerts',
    '1-count-and-watch-the-changes',
    ['counts in db, key (service, window)', 'counts in db, key (window)'],
  ],
])('blames no right line in %s/%s', async (problem, name, ...edits) => {
  expect((await blame(problem, name, ...edits)).lines).toEqual([]);
});
