/** Which lines a rejection by the Races test blames. Marking a right line is worse than marking none. */
import { readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import type { Specification } from '@quorum/judge/problem';
import { compact } from 'es-toolkit';
import { expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { type Edit, loadEdited } from '../../support/judge/judge.ts';

/** Returns the kind of a listed design's bug, and the text of the marked line followed by that of each cited one. */
async function blame(problem: string, name: string, ...edits: Edit[]) {
  const { specification, text } = await loadEdited(problem, name, ...edits);
  return blameText(specification, text);
}

function blameText(specification: Specification, text: string) {
  const { test, causeKind, counterexample } = judgeDesign(specification, text, { alwaysFinishesRaces: true });
  expect(test).toBe('Races');
  const { line, citedLines = [] } = counterexample.find(({ cause }) => cause) ?? {};
  return { causeKind, lines: compact([line, ...citedLines]).map((one) => text.split('\n')[one - 1]) };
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
  ['payments', '7-purchases-wait-in-memory', 'local-state', ['send to purchases', 'purchases: local']],
  ['product-search', '9-short-lived-tombstone', undefined, ['delete from products', 'after 1 min']],
  [
    'notifications',
    '8-withdraw-waiting-messages',
    'check-then-act',
    ['call deliver', 'from opt_outs', 'insert into opt_outs', "state = 'sending'"],
  ],
  [
    'rate-limiter',
    '9-a-share-for-each-gateway',
    undefined,
    ['if :n * 40', 'insert into counts', 'select quota', 'table quotas'],
  ],
  [
    'ticket-sales',
    '4-decline-blocks-the-seat',
    undefined,
    ['until = now + 8 min', 'now + 30 min', "state = 'paying'", 'table seats'],
  ],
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
  ['hotel-booking', '6-holds-never-end'],
  ['video-upload', '9-notify-whatever-the-update-did'],
  ['digital-wallet', '1-keep-a-rejected-transfer'],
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

it.each<[title: string, problem: string, design: string, kind: string | undefined, lines: string[]]>([
  [
    'a write to memory that a crash loses',
    'best-sellers',
    `table sums in local, key (day, category, product)
table totals in postgres, key (category, day, product)
purchases: stream
on purchase:
  send to purchases
on message in purchases:
  insert into sums (:day, :category, :product, units = :quantity) on conflict do update set units = units + :quantity
every 5 s, for each row in sums where units > 0:
  insert into totals (:category, :day, :product, :units) on conflict do update set units = units + :units
  update sums set units = units - :units where day = :day and category = :category and product = :product
on best_sellers:
  select product from totals where category = :category and day = :day order by units desc limit 100
  return :product
on units_sold:
  select units from totals where category = :category and day = :day and product = :product else return 0
  return :units`,
    'local-state',
    ['insert into sums', 'table sums'],
  ],
  [
    'a mark that a crash of an instance leaves without its call',
    'error-alerts',
    `retries: local
table thresholds in postgres, key (service), starts with (:service, :threshold)
table reports in postgres, key (report_id)
table totals in postgres, key (service, window), index (paged)
on report:
  transaction:
    insert into reports (:report_id) else return ok
    select threshold from thresholds where service = :service
    insert into totals (:service, :window, total = :errors, :threshold, paged = 0) on conflict do update set total = total + :errors
every 2 s, for each row in totals where paged = 0 and total > threshold:
  update totals set paged = 1 where service = :service and window = :window and paged = 0 else return
  call page idempotency key (:service, :window)
    on timeout: send to retries after 1 s; return
on message in retries:
  call page idempotency key (:service, :window)`,
    'early-mark',
    ['set paged = 1', 'call page'],
  ],
  [
    'a check before a delayed message and a wait',
    'job-scheduler',
    `table jobs in postgres, key (job_id), index (next_run)
on create:
  insert into jobs (:job_id, next_run = :first_run, canceled = 0) on conflict do nothing
on cancel:
  update jobs set canceled = 1 where job_id = :job_id
every 3 s, for each row in jobs where next_run <= now + 10 min and canceled = 0:
  select next_run as run_at from jobs where job_id = :job_id
  send to launches after max(0, :run_at - now)
  update jobs set next_run = :run_at + 1 h where job_id = :job_id
on message in launches:
  wait 200 ms
  call launch`,
    'check-then-act',
    ['call launch', 'every 3 s', 'set canceled = 1', 'send to launches'],
  ],
  [
    'two requests that each add to a wrong sum',
    'coding-contest',
    `table submissions in postgres, key (submission_id)
table scores in postgres, key (contest, user), index (contest, points)
on submit:
  insert into submissions (:submission_id, :contest, :user, :task, :source, status = 'pending') on conflict do nothing
on change in submissions where status = 'pending':
  call run_tests else update submissions set status = 'failed' where submission_id = :submission_id; return
  transaction:
    update submissions set status = 'passed' where submission_id = :submission_id and status = 'pending' else return
    insert into scores (:contest, :user, points = 1) on conflict do update set points = points + 1
on verdict:
  select status from submissions where submission_id = :submission_id
  return :status
on score:
  select points from scores where contest = :contest and user = :user else return 0
  return :points
on leaders:
  select user from scores where contest = :contest order by points desc limit 50
  return :user`,
    undefined,
    [
      'insert into scores',
      "'passed'",
      'call run_tests',
      'select points',
      'insert into submissions',
      'table scores',
    ],
  ],
  [
    'a query that picks the value of a wrong reply',
    'deployment-pipeline',
    `table versions in postgres, key (service, version)
table fleets in postgres, key (service)
on release:
  insert into fleets (:service, version = null, artifact = null) on conflict do nothing
  insert into versions (:service, :version, :artifact, failed = 0) on conflict do nothing
on promote:
  transaction:
    select 1 from fleets where service = :service for update
    select artifact from versions where service = :service and version = :version and failed = 0 else return ok
    update fleets set version = :version, artifact = :artifact where service = :service and (version is null or version < :version)
on fail:
  transaction:
    select 1 from fleets where service = :service for update
    update versions set failed = 1 where service = :service and version = :version
    select version as best, artifact from versions where service = :service and failed = 0 order by version desc limit 1
    update fleets set version = :best, artifact = :artifact where service = :service and version = :version
on poll_canary:
  select artifact from versions where service = :service and failed = 0 order by version desc limit 1
  return :artifact
on poll_fleet:
  select artifact from fleets where service = :service
  return :artifact`,
    undefined,
    [
      'as best',
      'set version = :best',
      'from fleets',
      'insert into fleets',
      'set version = :version',
      'insert into versions',
      'set failed = 1',
      'else return ok',
    ],
  ],
])('blames %s', async (_title, problem, design, causeKind, lines) => {
  const { specification } = (await loadJudgedProblem(problem))!;
  expect(blameText(specification, design)).toEqual({
    causeKind,
    lines: lines.map((line) => expect.stringContaining(line)),
  });
});

async function blameTranslation(problem: string, name: string, edit = (text: string) => text) {
  const file = new URL(`../../fixtures/translations/${name}.design`, import.meta.url);
  return blameText((await loadJudgedProblem(problem))!.specification, edit(readFileSync(file, 'utf8')));
}

it.each<[problem: string, name: string, kind: string | undefined, lines: string[]]>([
  ['amazon-locker', 'locker-door-after-collection', undefined, ['status in (', "set status = 'collected'"]],
  ['proximity-search', 'proximity-old-cell-stays', undefined, ['insert into places', 'table places']],
  ['file-sync', 'files-refused-save-overwrites', 'overwrite', ['insert into objects']],
  ['order-fulfillment', 'orders-last-scan-wins', 'overwrite', ['set status = :status']],
  [
    'url-shortener',
    'shortener-code-used-again',
    'missing-tombstone',
    ['delete from links', 'insert into links'],
  ],
])('blames the lines of a translated design for %s: %s', async (problem, name, causeKind, lines) => {
  expect(await blameTranslation(problem, name)).toEqual({
    causeKind,
    lines: lines.map((line) => expect.stringContaining(line)),
  });
});

it('blames a cleanup that misses the old row before the insert that leaves it', async () => {
  const cleanup = '  delete from places where cell = :cell and business = :business and version < :version';
  const { lines } = await blameTranslation('proximity-search', 'proximity-old-cell-stays', (text) =>
    text.replace('on search:', `${cleanup}\n$&`),
  );
  expect(lines[1]).toBe(cleanup);
});

it('doesn’t blame a mark when a query picks the wrong row', async () => {
  const { designs, specification } = (await loadJudgedProblem('deployment-pipeline'))!;
  const { text } = designs.find(({ folder }) => folder === 'accepted')!;
  expect(blameText(specification, text.replace('version desc', 'version')).lines).toEqual([]);
});

it('blames the `on timeout` that acts before its call takes effect', async () => {
  const { lines } = await blameTranslation('ticket-sales', 'tickets-refund-on-timeout');
  expect(lines).toContain('        call refund');
});

it('sees no overwrite in filling a column that was emptied', async () => {
  const { lines } = await blameTranslation('amazon-locker', 'locker-door-after-pickup');
  expect(lines).not.toContainEqual(expect.stringContaining('set occupant = :package_id'));
});
