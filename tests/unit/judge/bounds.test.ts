/**
 * The search takes its bounds from the design. Each case changes a constant of a listed design to one that the
 * scenarios alone are too small for. Half of the cases are wrong in production, and the others must still pass.
 */

import { judgeDesign } from '@quorum/judge';
import { createBrief } from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import { formatVerdict } from '@quorum/judge/report';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { type Edit, judgeEdited, judgeEditedInFull } from '../../support/judge/judge.ts';

type Case = [description: string, design: string, ...edits: Edit[]];

/** Judges a case, whose design is named as `problem/design`. */
function judgeCase(design: string, edits: readonly Edit[], judge = judgeEdited) {
  const [problem = '', name = ''] = design.split('/');
  return judge(problem, name, ...edits);
}

const expectToPassRaces = async (_: string, design: string, ...edits: Edit[]) => {
  const { passedTests, headline, errors } = await judgeCase(design, edits);
  expect(passedTests, `${headline} ${errors[0]?.message}`).toContain('Races');
};

const expectRejection =
  (pattern: RegExp) =>
  async (_: string, design: string, ...edits: Edit[]) => {
    expect(await judgeCase(design, edits, judgeEditedInFull)).toMatchObject({
      verdict: 'rejected',
      test: 'Races',
      headline: expect.stringMatching(pattern),
    });
  };

const addFlow = (before: string, flow: string): Edit => [before, `${flow}\n\n${before}`];

const CRAWLER = 'web-crawler/2-frontier-by-host';
const SHORTENER = 'url-shortener/1-cache-and-batched-clicks';
const FILES = 'file-sync/2-append-only-versions';
const CHAT = 'chat/2-ordered-log';
const WALLET = 'digital-wallet/1-debit-then-credit';
const FEED = 'news-feed/1-hybrid';
const SCANS = 'order-fulfillment/1-latest-scan-on-read';
const NOTIFICATIONS = 'notifications/1-separate-queues';

describe('a long TTL or sweep age', () => {
  const expireSeenSet = (ttl: string): Edit => ['crawled (:url)', `crawled (:url) ttl ${ttl}`];
  const sweepBlocks = (condition: string): Edit[] => [
    ['(:save_id, :content)', '(:save_id, :content, at = now)'],
    addFlow(
      'on open:',
      `every 1 h, for each row in blocks where ${condition}:\n  delete from blocks where save_id = :save_id`,
    ),
  ];
  const purgeLinks = (age: string): Edit[] => [
    ["set status = 'removed'", `set status = 'removed', purge_at = now + ${age}`],
    addFlow(
      'on clicks:',
      "every 1 h, for each row in links where status = 'removed' and purge_at < now:\n  delete from links where code = :code",
    ),
  ];

  it.each<Case>([
    ['a seen set that lasts four days', CRAWLER, expireSeenSet('4 days')],
    ['a seen set that lasts a day less than promised', CRAWLER, expireSeenSet('29 days')],
    ['removed links that are purged after 30 days', SHORTENER, ...purgeLinks('30 days')],
    [
      'blocks that expire after 400 days',
      FILES,
      ['(:save_id, :content)', '(:save_id, :content) ttl 400 days'],
    ],
    ['blocks that expire after a century', FILES, [':content) on', ':content) ttl 36500 days on']],
    ['a sweep by age', FILES, ...sweepBlocks('at < now - 400 days')],
    ['a sweep whose age is a sum', FILES, ...sweepBlocks('at + 300 days < now - 300 days')],
    ['a sweep whose age is a plain number', FILES, ...sweepBlocks('at < now - 40000000')],
    [
      'a delete that two delays put off',
      FILES,
      ['  insert into versions', '  send to old after 300 days\n  insert into versions'],
      addFlow('on open:', 'on message in old:\n  send to older after 300 days'),
      addFlow('on open:', 'on message in older:\n  delete from blocks where save_id = :save_id'),
    ],
    [
      'a read that ignores old rows',
      FILES,
      ['(:save_id, :content)', '(:save_id, :content, at = now)'],
      ['blocks where save_id = :save_id', 'blocks where save_id = :save_id and at > now - 400 days'],
    ],
    [
      'a counter that starts again in a quiet conversation',
      'chat/1-counter-in-transaction',
      ['last = 1)', '$& ttl 30 days'],
    ],
    ['counts that expire', SHORTENER, ['(:code, n = 1)', '(:code, n = 1) ttl 365 days']],
    [
      'an opt-out that outlasts the other promises, but not its own',
      NOTIFICATIONS,
      ['opt_outs (:customer)', 'opt_outs (:customer) ttl 800 days'],
    ],
  ])('rejects %s', expectRejection(/This is .* after the start/));

  it.each<Case>([
    ['a seen set that lasts as long as promised', CRAWLER, expireSeenSet('30 days')],
    [
      'an early expiry that a later one follows closely',
      CRAWLER,
      ['hosts (:host, next_fetch = now + 1 s)', 'hosts (:host, next_fetch = now + 1 s) ttl 29 days'],
      ['pages (:url, :page)', 'pages (:url, :page) ttl 30 days'],
      expireSeenSet('30 days'),
    ],
    ['removed links that are purged after the retention', SHORTENER, ...purgeLinks('3650 days')],
    [
      'messages that expire after the promised year',
      CHAT,
      [':sender, :text) on conflict', ':sender, :text) ttl 365 days on conflict'],
    ],
    [
      'deduplication records that expire while the balances stay',
      WALLET,
      [':amount, :details)', ':amount, :details) ttl 90 days'],
      [':transfer_id, :amount) else', ':transfer_id, :amount) ttl 7 days else'],
    ],
    [
      'timelines that expire',
      FEED,
      ['timelines (:reader, :post_id)', 'timelines (:reader, :post_id) ttl 30 days'],
    ],
    [
      'a sweep that counts from a time in the request',
      SCANS,
      addFlow(
        'on track:',
        'every 1 h, for each row in scans where scanned_at < now - 90 days:\n  delete from scans where order_id = :order_id and scanned_at = :scanned_at',
      ),
    ],
    [
      'a TTL that a timer keeps renewing',
      NOTIFICATIONS,
      ['opt_outs (:customer)', 'opt_outs (:customer, renewed = now) ttl 60 days'],
      addFlow(
        'on status:',
        'every 1 h, for each row in opt_outs where renewed < now - 30 days:\n  insert into opt_outs (:customer, renewed = now) ttl 60 days on conflict do update',
      ),
    ],
  ])('passes %s', { tags: 'slow' }, expectToPassRaces);

  it.each([
    [89, 'rejected'],
    [90, 'accepted'],
  ])(
    'compares a purge after %i days with a retention that no request can observe',
    { tags: 'slow' },
    async (days, verdict) => {
      const purge = `every 1 h, for each row in transfers where purge_at < now:
  delete from transfers where account = :account and transfer_id = :transfer_id`;
      expect(
        await judgeCase(WALLET, [
          [':amount, :details)', `:amount, :details, purge_at = now + ${days} days)`],
          ['transfers in db, key (account, transfer_id)', '$&, index (purge_at)'],
          addFlow('on balance:', purge),
        ]),
      ).toMatchObject({ verdict, requirement: days < 90 ? expect.stringContaining('`:details`') : null });
    },
  );
});

it.each(['null', "''"])(
  'rejects a timer that overwrites records with %s before their time',
  async (blank) => {
    const erase = `every 1 h, for each row in transfers where erase_at < now:
  update transfers set details = ${blank}, erase_at = null where account = :account and transfer_id = :transfer_id`;
    expect(
      await judgeCase(WALLET, [
        [':amount, :details)', ':amount, :details, erase_at = now + 30 days)'],
        addFlow('on balance:', erase),
      ]),
    ).toMatchObject({ verdict: 'rejected', headline: 'Nothing keeps `:details` for long enough.' });
  },
);

it('rejects a sweep that each request does on the side, of records that no request reads', async () => {
  const sweep = '  delete from transfers where account = :account and at < now - 30 days';
  expect(
    await judgeCase(WALLET, [
      [':amount, :details)', ':amount, :details, at = now)'],
      ['on transfer:', `$&\n${sweep}`],
    ]),
  ).toMatchObject({ verdict: 'rejected', headline: 'Nothing keeps `:details` for long enough.' });
});

describe('the length of a promise', () => {
  const createProblem = (promiseDays: number | undefined): Specification => ({
    simplifications: [],
    fields: { order: { distinct: 1e6 } },
    operations: { ship: { description: 'Ships an order.', fields: ['order'], refusals: ['repeated'] } },
    scenarios: [
      {
        title: 'An order is sent again.',
        shared: ['order'],
        clients: [['A', 'ship']],
        later: [['B', 'ship']],
        rules: [
          {
            requirement: 'A repeat is recognized.',
            holds: 'normally',
            checked: 'at the end',
            promiseDays,
            findViolation: (history) => history.isOk('B', 'ship') && 'It shipped twice.',
          },
        ],
      },
    ],
    traffic: [],
    peakToAverage: 1,
    faults: [],
    monthlyBudget: 0,
    notJudged: [],
    hints: [],
  });
  const createDesign = (ttl: string) =>
    `table seen in dynamodb, key (order)\non ship:\n  insert into seen (:order) ttl ${ttl} else return repeated\n  return ok`;

  it.each([
    [undefined, '9000 days', 'rejected'],
    [7, '6 days', 'rejected'],
    [7, '7 days', 'accepted'],
    [2, '1 day', 'rejected'],
    [2, '2 days', 'accepted'],
  ])('of %s days makes a record that lasts %s %s', (days, ttl, verdict) => {
    expect(judgeDesign(createProblem(days), createDesign(ttl)).verdict).toBe(verdict);
  });

  it('is in the brief', async () => {
    expect(createBrief(createProblem(7)).timing.slice(-2)).toEqual([
      'Unless it says otherwise, a requirement holds forever.',
      'This one holds for 7 days: A repeat is recognized.',
    ]);
    expect(createBrief((await loadJudgedProblem('payments'))!.specification).timing.slice(-1)).toEqual([
      'Unless it says otherwise, a requirement holds for 90 days. Data may expire after that.',
    ]);
  });
});

describe('a `limit` or `newest`', () => {
  const limitFanOut = (rows: number): Edit => [
    ', for each row in followers where author = :author:',
    `:\n  select reader from followers where author = :author limit ${rows}`,
  ];
  const trimMessages: Edit = ['key (conversation, seq)', '$&, newest 1000'];

  it.each<Case>([
    ['a conversation that keeps its newest 1,000 messages', CHAT, trimMessages],
    [
      'a conversation that is trimmed by hand',
      'chat/1-counter-in-transaction',
      [
        ':sender, :text) else return ok',
        `$&
    select seq as kept from messages where conversation = :conversation order by seq desc limit 1000
    delete from messages where conversation = :conversation and seq not in (:kept)`,
      ],
    ],
    ['a fan-out that stops at 500 followers', FEED, limitFanOut(500)],
    ['a fan-out that stops at a million', FEED, limitFanOut(1e6)],
    [
      'posts that can be viewed only while they are among the newest',
      FEED,
      ['posts in db, key (post_id)', 'posts in db, key (author, post_id), index (post_id), newest 500'],
      ['from posts where post_id = :post_id', 'from posts where author = :author and post_id = :post_id'],
    ],
    [
      'a board that keeps its newest players instead of its best',
      'leaderboard/1-totals-and-a-sorted-set',
      ['table results', 'table top_scores in memory, key (season, player), newest 5000\ntable results'],
      ['cache leaders of board', 'cache leaders of top_scores'],
      [
        'on change in totals:',
        '$&\n  insert into top_scores (:season, :player, :score) on conflict do update where score < :score',
      ],
    ],
    [
      'a filter that comes after the limit',
      'deployment-pipeline/1-derive-on-each-poll',
      [
        "select artifact from releases where service = :service and status = 'promoted'",
        "select version from releases where service = :service order by version desc limit 50\n  select artifact from releases where service = :service and version in (:version) and status = 'promoted'",
      ],
    ],
  ])(
    'rejects %s',
    { tags: 'slow' },
    expectRejection(/This run scales `(limit|newest) \d+` on line \d+ down to 1 row\.$/),
  );

  const TRIM = [
    'select post_id as kept from recent where author = :author order by post_id desc limit 50',
    'delete from recent where author = :author and post_id not in (:kept)',
  ];
  const trimAfterInsert = (steps: string): Edit[] => [
    [', newest 20', ''],
    ['insert into recent (:author, :post_id) on conflict do nothing', `$&\n  ${steps}`],
  ];

  it('rejects a trim that deletes a post which arrived after its read', async () => {
    const verdict = await judgeCase(FEED, trimAfterInsert(TRIM.join('\n  ')), judgeEditedInFull);
    expect(verdict.requirement).toBe("A post is in its author's own feed at once.");
  });

  it.each<Case>([
    ['a page with a cursor', CHAT],
    [
      'a top list that a timer computes',
      'best-sellers/1-batched-counts',
      ['cache lists of sales in local, ttl 20 s', 'table lists in db, key (category, day)'],
      [' order by units desc limit 100', ''],
      addFlow(
        'on units_sold:',
        `every 10 s, for each row in sales:
  select product as best from sales where category = :category and day = :day order by units desc limit 100
  insert into lists (:category, :day, product = :best) on conflict do update`,
      ),
    ],
    [
      'a timeline that is trimmed by hand',
      FEED,
      ...trimAfterInsert(`transaction:\n    ${TRIM.join('\n    ')}`),
    ],
    ['a timeline that is trimmed to one page', FEED, ['newest 100', 'newest 20']],
    [
      'a trimmed timeline that is read whole',
      FEED,
      ['where reader = :reader order by post_id desc limit 20', 'where reader = :reader'],
    ],
    ['a limit above the stated number of follows', FEED, ["kind = 'celebrity'", '$& limit 200']],
    ['a limit above the stated number of followers', FEED, limitFanOut(50e6)],
    [
      'a limit above the stated number of scans',
      SCANS,
      ['select details from scans where order_id = :order_id', '$& limit 100'],
    ],
    [
      'a limit above the drivers in nine cells',
      'ride-hailing/1-reserve-in-the-database',
      ['in (:cells)', '$& limit 100'],
    ],
    ['a limit on a lookup by key', FILES, ['from blocks where save_id = :save_id', '$& limit 10']],
    [
      'a sweeper that takes 100 rows per tick',
      'hotel-booking/1-conditional-decrement',
      [
        "every 1 s, for each row in bookings where status = 'held' and expires < now:",
        "every 1 s:\n  update bookings set status = 'lapsed' where status = 'held' and expires < now limit 100 skip locked\n\non change in bookings where status = 'lapsed':",
      ],
      ["booking_id = :booking_id and status = 'held'", "booking_id = :booking_id and status = 'lapsed'"],
      ["status != 'expired'", "status in ('held', 'confirmed')"],
    ],
  ])('passes %s', { tags: 'slow' }, expectToPassRaces);

  it('says why the scaled run is fair, and blames only the bound that matters', {
    tags: 'slow',
  }, async () => {
    const { headline, counterexample } = await judgeCase(CHAT, [
      trimMessages,
      ['  call alert', '  select sender from messages where conversation = :conversation limit 50\n$&'],
    ]);
    expect(headline).not.toContain('limit 50');
    expect(counterexample.at(-1)?.text).toContain('The problem allows more than 1,000 rows of `messages`');
  });
});

describe('a cached read', () => {
  const cacheBalances: Edit[] = [
    [
      'table transfers',
      'memory: redis, 26 GB, 4 shards, 1 replica\ncache balances of wallets in memory, ttl 3 s\n$&',
    ],
    ['return insufficient', '$&\n  delete from balances where account = :account'],
    ['select balance from wallets', 'select balance from balances'],
  ];

  const VERSIONED_FILL =
    'insert into copies (:product, :record, :version) ttl 1 day on conflict do update where version < :version';
  const cacheHeadsByHand = (invalidation: string, fill: string): Edit[] => [
    ['table blocks', 'memory: redis, 1 replica\ntable heads in memory, key (file)\n$&'],
    ['return conflict', `$&\n  ${invalidation}`],
    [
      'on open:',
      `$&
  select content from heads where file = :file
  if found: return :content`,
    ],
    ['select content from blocks where save_id = :save_id', `$&\n  ${fill}`],
  ];

  it.each<Case>([
    [
      'content that is cached by hand after two lookups',
      FILES,
      ...cacheHeadsByHand(
        'delete from heads where file = :file',
        'insert into heads (:file, :content) ttl 1 h on conflict do update',
      ),
    ],
    [
      'a file whose head is cached for an hour and invalidated by each save',
      FILES,
      [
        'table blocks',
        'memory: redis, 1 replica\ncache heads of versions in memory, ttl 1 h, consistent\n$&',
      ],
      ['return conflict', '$&\n  delete from heads where file = :file'],
      ['save_id from versions', 'save_id from heads'],
      ['limit 1 consistent', 'limit 1'],
    ],
  ])('rejects %s, with a reader of the problem’s own', expectRejection(/Meanwhile, B opens/));

  it.each<Case>([
    [
      'a balance that is cached by hand',
      WALLET,
      ['table transfers', 'memory: redis, 1 replica\ntable balances in memory, key (account)\n$&'],
      ['return insufficient', '$&\n  delete from balances where account = :account'],
      [
        'on balance:',
        '$&\n  select balance from balances where account = :account\n  if found: return :balance',
      ],
      [
        'from wallets where account = :account',
        '$&\n  insert into balances (:account, :balance) ttl 3 s on conflict do nothing',
      ],
    ],
    ['a balance that is invalidated after each transfer', WALLET, ...cacheBalances],
    [
      'the same, if the read also writes',
      WALLET,
      ...cacheBalances,
      ['table credits', 'table visits in db, key (account)\n$&'],
      ['on balance:', '$&\n  insert into visits (:account) on conflict do nothing'],
    ],
    [
      'the same, if the read is in an exit',
      WALLET,
      ...cacheBalances,
      ['where account = :account\n  return :balance', 'where account = :account; return :balance'],
      ['on balance:\n  ', '$&select 1 from wallets where account = :account\n  if found: '],
    ],
  ])(
    'rejects %s',
    { tags: 'slow' },
    expectRejection(/Another client, R, reads through `\w+` at the same time\.$/),
  );

  it.each<Case>([
    [
      'an opt-out that a worker reads through a cache',
      NOTIFICATIONS,
      ['on submit:', 'memory: redis\ncache consent of opt_outs in memory, ttl 1 h\n\n$&'],
      [
        'select 1 from opt_outs where customer = :customer consistent\n  if found:',
        'select count(*) from consent where customer = :customer\n  if :count > 0:',
      ],
      ['opt_outs (:customer) on conflict do nothing', '$&\n  delete from consent where customer = :customer'],
    ],
  ])('rejects %s', { tags: 'slow' }, expectRejection(/had opted out/));

  it.each<Case>([
    // The reader's `open` would be one more click if it sent its event.
    ['a TTL that bounds staleness, beside exact counts', SHORTENER],
    [
      'a cache of rows that never change',
      FILES,
      ['table versions', 'memory: redis, 1 replica\ncache contents of blocks in memory, ttl 30 days\n$&'],
      ['content from blocks', 'content from contents'],
    ],
    [
      'a cached head whose TTL is within the deadline',
      FILES,
      [
        'table blocks',
        'memory: redis, 1 replica\ncache heads of versions in memory, ttl 5 s, consistent\n$&',
      ],
      ['save_id from versions', 'save_id from heads'],
      ['limit 1 consistent', 'limit 1'],
    ],
    [
      'content that is cached by hand for less than the deadline',
      FILES,
      ...cacheHeadsByHand(
        'delete from heads where file = :file',
        'insert into heads (:file, :content) ttl 5 s on conflict do update',
      ),
    ],
    [
      'a fill by hand that writes only a higher version',
      'distributed-cache/2-full-copy',
      ['copies in memory, key (product), starts with (:product, :record)', 'copies in memory, key (product)'],
      ['starts with (:product, :record)', 'starts with (:product, :record, version = 0)'],
      ['update products set record = :record', '$&, version = version + 1'],
      ['update copies set record = :record where product = :product', VERSIONED_FILL],
      [
        'from hot where product = :product',
        `$&
  if found: return :record
  select record, version from products where product = :product
  ${VERSIONED_FILL}`,
      ],
    ],
    ['a list of posts that is cached only once a timeline has them', FEED, ['ttl 1 day', 'ttl 30 days']],
  ])('passes %s', { tags: 'slow' }, expectToPassRaces);
});

it('states in an accepted verdict what the design added to the search', { tags: 'slow' }, async () => {
  expect(formatVerdict(await judgeCase(SHORTENER, []))).toContain('with one more reader of `recent`');
  const verdict = await judgeCase(WALLET, [[':amount, :details)', '$& ttl 90 days']]);
  expect(formatVerdict(verdict)).toContain('The longest covered 90 days');
});
