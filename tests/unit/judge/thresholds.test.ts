// @module-tag slow

/**
 * The search scales down the numbers that a design compares with counters and fields. Each case adds such a number to a
 * listed design. Some are wrong in production, and the others come close to those but must still pass.
 */

import { describe, expect, it } from 'vitest';
import { type Edit, judgeEdited, judgeEditedInFull } from '../../support/judge/judge.ts';

type Design = [problem: string, name: string];
type Case = [description: string, design: Design, ...edits: Edit[]];

const PAYMENTS: Design = ['payments', '1-outbox'];
const SALES: Design = ['best-sellers', '1-batched-counts'];
const LOCKER: Design = ['amazon-locker', '1-door-at-checkout'];
const WALLET: Design = ['digital-wallet', '1-debit-then-credit'];
const FILES: Design = ['file-sync', '2-append-only-versions'];
const JOBS: Design = ['job-scheduler', '1-enqueue-then-advance'];
const FEED: Design = ['news-feed', '2-pull-from-memory'];
const CRAWLER: Design = ['web-crawler', '1-change-stream-and-cooldown'];
const NOTIFICATIONS: Design = ['notifications', '1-separate-queues'];

const addBefore = (text: string, ...lines: string[]): Edit => [text, `${lines.join('\n')}\n${text}`];

const countAttempt = (key: string) =>
  `  insert into attempts (:${key}, tries = 1) on conflict do update set tries = tries + 1 returning tries`;

const capCharges = (check: string): Edit[] => [
  addBefore('on buy:', 'table attempts in db, key (purchase_id)'),
  addBefore('  call charge', countAttempt('purchase_id'), `  ${check}`),
];

const countCharges = (start: number, update: string): Edit[] => [
  addBefore('on buy:', 'table attempts in db, key (purchase_id)'),
  addBefore(
    '  call charge',
    `  insert into attempts (:purchase_id, tries = ${start}) on conflict do nothing`,
    `  update attempts set ${update} and purchase_id = :purchase_id else return`,
  ),
];

const limitDoors = (doors: number): Edit => [
  "status = 'free' limit",
  `status = 'free' and door <= ${doors} limit`,
];

const pruneVersions = (...statements: string[]): Edit =>
  addBefore('on open:', 'on change in versions where version > 50:', ...statements);

describe('a threshold that the scenarios are too small for', () => {
  const wrongCases: Case[] = [
    ['gives up after 5 attempts', PAYMENTS, ...capCharges('if :tries > 5: return')],
    ['gives up at exactly the third attempt', PAYMENTS, ...capCharges('if 3 = :tries: return')],
    ['counts attempts from 0', PAYMENTS, ...countCharges(0, 'tries = tries + 1 where tries < 5')],
    ['counts attempts down', PAYMENTS, ...countCharges(5, 'tries = tries - 1 where tries > 0')],
    ['uses only the first 64 doors', LOCKER, limitDoors(64)],
    ...['units < 100', '10 * 10 - coalesce(units, 0) > 0'].map(
      (test): Case => [`stops counting unless ${test}`, SALES, ['units + :quantity', `$& where ${test}`]],
    ),
    ['discards large purchases', SALES, addBefore('  insert into sales', '  if :quantity > 50: return')],
    [
      'loses a credit to a large balance',
      WALLET,
      ['account = :recipient\n', 'account = :recipient and balance < 1000000\n'],
    ],
    [
      'frees the numbers of old versions',
      FILES,
      pruneVersions('  delete from versions where file = :file and version = :version - 50'),
    ],
    [
      'stops a job after 24 runs',
      JOBS,
      ["status = 'active')", "status = 'active', credit = 24)"],
      ['1 h where', '1 h, credit = credit - 1 where'],
      ['run_at <= now', '$& and credit > 0'],
    ],
  ];
  it.each(wrongCases)('rejects a design that %s', async (_, design, ...edits) => {
    expect(await judgeEditedInFull(...design, ...edits)).toMatchObject({
      verdict: 'rejected',
      test: 'Races',
      headline: expect.stringMatching(/This run scales the number [\d,]+ on line \d+ down to [012]\.$/),
    });
  });

  const rightCases: Case[] = [
    [
      'hands over to a slower retry',
      PAYMENTS,
      ...capCharges('if :tries > 5: send to slow after 10 min; return'),
      addBefore(
        'on receipts:',
        'on message in slow:',
        '  call charge idempotency key :purchase_id else return',
        "  update payments set status = 'paid' where purchase_id = :purchase_id",
        '  call unlock',
      ),
    ],
    ['has enough attempts for the outage', PAYMENTS, ...capCharges('if :tries > 100: return')],
    [
      'backs off for longer than the outage',
      NOTIFICATIONS,
      addBefore('on submit:', 'table attempts in dynamodb, key (notification_id)'),
      [
        '  call deliver else return retry',
        `${countAttempt('notification_id')}\n  if :tries > 20: return\n  call deliver else send to urgent after 5 min; return`,
      ],
    ],
    [
      'slows down for a host with a long backlog',
      CRAWLER,
      addBefore('on discover:', 'table attempts in db, key (url)'),
      [
        'on change in urls:\n  insert into busy_hosts (:host) ttl 1 s else return retry',
        `on change in urls:\n  send to frontier\non message in frontier:\n  insert into busy_hosts (:host) ttl 1 s else\n  ${countAttempt('url')}\n    send to waiting\n    return`,
      ],
      addBefore(
        'on read:',
        'on message in waiting:',
        '  if :tries > 30: send to frontier after 10 min; return',
        '  send to frontier after 1 s',
      ),
    ],
    ['allows for every door that a site has', LOCKER, limitDoors(100)],
    [
      'keeps a counter within the largest cap',
      ['promo-codes', '1-split-counter'],
      ['remaining + 1 where', '$& remaining < 100000 and'],
    ],
    [
      'takes one path up to a number, and another from the next',
      WALLET,
      [
        '    update wallets set balance = balance + :amount where account = :recipient',
        '$& and :amount <= 999\n$& and :amount >= 1000',
      ],
    ],
    [
      'deletes the contents of old versions, and has a slow reader start again',
      FILES,
      ['from blocks where save_id = :save_id', '$& else return retry'],
      pruneVersions(
        '  select save_id as old from versions where file = :file and version = :version - 50 else return',
        '  delete from blocks where save_id = :old',
      ),
    ],
    [
      'flushes a buffer when it is full, and on a timer',
      SALES,
      addBefore('cache lists', 'table buffers in db, key (category, day, product)'),
      [
        'on message in purchases, batch 10 s:',
        `on message in purchases:
  insert into buffers (:category, :day, :product, pending = :quantity) on conflict do update set pending = pending + :quantity returning pending
  if :pending >= 100: send to flushes; return
every 5 s, for each row in buffers:
  send to flushes
on message in flushes:
  transaction:
    select pending as quantity from buffers where category = :category and day = :day and product = :product for update else return
    delete from buffers where category = :category and day = :day and product = :product`,
      ],
      ['  insert into sales', '  $&'],
    ],
    [
      'ranks its states by number',
      PAYMENTS,
      ["status = 'pending')", 'status = 10)'],
      ["status = 'pending':", 'status < 20:'],
      ["status = 'paid' where", 'status = 20 where'],
      ["status = 'paid'", 'status >= 20'],
    ],
    [
      'trims a list that is longer than a page',
      FEED,
      [
        '  return ok',
        `  select count(*) from recent where author = :author
  if :count < 50: return ok
  select post_id as oldest from recent where author = :author order by post_id limit 1
  delete from recent where author = :author and post_id = :oldest
  return ok`,
      ],
      ['(author, post_id), newest 20', '(author, post_id)'],
    ],
    [
      'waits until it has counted all the parts',
      PAYMENTS,
      addBefore('on buy:', 'table parts in db, key (purchase_id, part)'),
      [
        '  call unlock',
        [1, 2, 3, 4]
          .map((part) => `  insert into parts (:purchase_id, part = ${part}) on conflict do nothing`)
          .join('\n') +
          '\n  select count(*) from parts where purchase_id = :purchase_id\n  if :count < 4: return\n$&',
      ],
    ],
  ];
  it.each(rightCases.toReversed())('passes a design that %s', async (_, design, ...edits) => {
    const { passedTests, headline, errors } = await judgeEdited(...design, ...edits);
    expect(passedTests, `${headline} ${errors[0]?.message}`).toContain('Races');
  });
});
