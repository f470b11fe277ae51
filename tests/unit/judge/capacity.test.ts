/** What a statement reads, how tables grow, and the limits of a database other than its CPU. */

import { judgeDesign } from '@quorum/judge';
import { parseProblem } from '@quorum/judge/problem-text';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';

/** The sizes don't depend on the races, so these verdicts leave them out. */
async function judge(problem: string, text: string) {
  const specification = problem.includes('\n')
    ? parseProblem(problem).problem!.specification
    : (await loadJudgedProblem(problem))!.specification;
  const verdict = judgeDesign({ ...specification, scenarios: [], monthlyBudget: Infinity }, text);
  expect(verdict.errors).toEqual([]);
  const steps = verdict.counterexample.map(({ text, cause = '' }) => `${text} ${cause}`);
  return { ...verdict, outcome: verdict.causeKind ?? verdict.verdict, words: steps.join('\n') };
}

describe('the planner', () => {
  const createLedger = (query: string, index = '') => `db: postgres, 4 vCPUs, standby
CREATE TABLE entries (account TEXT, id BIGSERIAL, deposit_id TEXT, amount INT, PRIMARY KEY (account, id));
${index}
on deposit:
  INSERT INTO entries VALUES (:account, DEFAULT, :deposit_id, :amount);
  ${query}
  RETURN ok;
on balance:
  SELECT amount FROM entries WHERE account = :account ORDER BY id DESC LIMIT 1;`;
  const BY_DEPOSIT = 'CREATE INDEX ON entries (deposit_id);';

  it.each([
    ['SELECT MAX(id) INTO n FROM entries WHERE account = :account;', '', 'accepted'],
    ['SELECT MAX(amount) INTO n FROM entries WHERE account = :account;', '', 'wide-read'],
    [
      'IF NOT EXISTS (SELECT 1 FROM entries WHERE account = :account) THEN RETURN retry; END IF;',
      '',
      'accepted',
    ],
    ['SELECT 1 FROM entries WHERE account = :account AND deposit_id = :deposit_id LIMIT 1;', '', 'wide-read'],
    [
      'SELECT 1 FROM entries WHERE account = :account AND deposit_id = :deposit_id LIMIT 1;',
      BY_DEPOSIT,
      'accepted',
    ],
    ['SELECT 1 FROM entries WHERE deposit_id IS NOT DISTINCT FROM :deposit_id;', BY_DEPOSIT, 'scan'],
    [
      'SELECT 1 FROM entries WHERE deposit_id = :deposit_id OR (account = :account AND id = 1);',
      BY_DEPOSIT,
      'accepted',
    ],
    ["SELECT 1 FROM entries WHERE amount = :amount AND deposit_id > '';", BY_DEPOSIT, 'wide-read'],
    ["SELECT 1 FROM entries WHERE amount = :amount AND (1 = 1 OR deposit_id = 'x');", BY_DEPOSIT, 'scan'],
    ['SELECT 1 FROM entries WHERE deposit_id = :deposit_id OR amount = 1;', BY_DEPOSIT, 'scan'],
  ])('%s %s', async (query, index, outcome) => {
    expect(await judge('tutorial-3-transactions', createLedger(query, index))).toMatchObject({ outcome });
  });

  it('prices a write by its rows', async () => {
    const { words } = await judge(
      'tutorial-3-transactions',
      createLedger('UPDATE entries SET amount = amount + 1 WHERE account = :account;'),
    );
    expect(words).toMatch(/writes 3\.15 million rows/);
  });

  const createHolds = (index: string, due: string, query = '') => `db: postgres, 32 vCPUs, standby
table stock in db, key (sku), starts with (:sku, free = :stock), split 12 ways
table holds in db, key (order_id), ${index}
on reserve:
  insert into holds (:order_id, :sku, status = 'held', at = now, size = 1) else return ok
  update stock set free = free - 1 where sku = :sku and free > 0 else return sold_out
on confirm:
  update holds set status = 'confirmed' where order_id = :order_id and status != 'expired' else return expired
every 1 s, for each row in holds where ${due}:
  update holds set status = 'expired' where order_id = :order_id
on receive:
  update stock set free = free + 1 where sku = :sku
on available:
  ${query}
  select free from stock where sku = :sku
  return :free`;
  const DUE = "status = 'held' and at < now - 10 min";

  it.each([
    ['index (status, at)', DUE, '', 'accepted'],
    ["index (at) where status = 'held'", DUE, '', 'accepted'],
    ['index (at)', DUE, '', 'wide-read'],
    [
      'index (status, at), index (sku) where size > 0',
      DUE,
      'select 1 from holds where sku = :sku and size >= 1',
      'accepted',
    ],
    [
      'index (status, at), index (sku) where size > 1',
      DUE,
      'select 1 from holds where sku = :sku and size >= 1',
      'scan',
    ],
    [
      'index (status, at)',
      "status != 'confirmed' and status != 'expired' and at < now - 10 min",
      '',
      'wide-read',
    ],
    [
      'index (status, at)',
      DUE,
      "select count(*) from holds where status = 'held' and sku = :sku",
      'wide-read',
    ],
    [
      'index (status, at), index (status, sku)',
      DUE,
      'select count(*) from holds where sku = :sku',
      'accepted',
    ],
    ['index (status, at), index (at)', DUE, 'select 1 from holds where at > now - 1 s limit 5', 'accepted'],
    ['index (status, at), index (at)', DUE, 'select count(*) from holds where at + 0.01 s > now', 'scan'],
    ['index (status, at), index (at)', DUE, 'select count(*) from holds where at > now - 0.01 s', 'accepted'],
  ])('%s for %s: %s', async (index, due, query, outcome) => {
    expect(await judge('inventory', createHolds(index, due, query))).toMatchObject({ outcome });
  });

  it.each([
    [
      'index (created, reader)',
      'select count(*) from orders where created > now - 91 days and reader = :reader',
      'wide-read',
    ],
    [
      'index (reader, created)',
      'select count(*) from orders where created > now - 91 days and reader = :reader',
      'accepted',
    ],
    ['index (created)', "select 1 from orders where status = 'new' order by created limit 1", 'scan'],
    ['index (created)', "select 1 from orders where status = 'paid' order by created limit 1", 'accepted'],
  ])('%s for %s', async (index, query, outcome) => {
    const text = `db: postgres, 16 vCPUs, standby
table orders in db, key (purchase_id), ${index}
on buy:
  insert into orders (:reader, :purchase_id, :book, status = 'new', created = now) on conflict do nothing
on change in orders where status = 'new':
  call charge idempotency key :purchase_id else return
  update orders set status = 'paid' where purchase_id = :purchase_id
  call unlock
on receipts:
  ${query}
  return 0`;
    expect(await judge('payments', text)).toMatchObject({ outcome });
  });

  it.each([
    ['', 'wide-read'],
    [', index (code, status)', 'accepted'],
  ])('passes the used part of a pool%s', async (index, outcome) => {
    const text = `db: postgres, 16 vCPUs, standby
table tickets in db, key (code, n), unique (code, customer), unique (order_id)${index}, starts with :cap rows (:code, status = 'free')
on redeem:
  update tickets set status = 'held', order_id = :order_id, customer = :customer where code = :code and status = 'free' limit 1 skip locked
on commit:
  update tickets set status = 'committed' where order_id = :order_id else return refused`;
    expect(await judge('promo-codes', text)).toMatchObject({ outcome });
  });
});

const EVENTS = `problem "Events"
field event_id: 100 million values in 1 day
field device: 100,000 values
operation report (event_id, device): "A device reports an event."
load 1,000/s of report`;

describe('growth', () => {
  it.each([
    ['(device)', 'insert into seen (:device, at = now) on conflict do update', 'accepted'],
    ['(event_id)', 'insert into seen (:event_id) on conflict do nothing', 'stored-data'],
    ['(event_id)', 'insert into seen (:event_id) ttl 1 day on conflict do nothing', 'accepted'],
    ['(event_id)', 'insert into seen (:event_id) ttl 30 days on conflict do nothing', 'stored-data'],
    ['(device, at)', 'insert into seen (:device, at = now) on conflict do nothing', 'stored-data'],
    ['(device, at), newest 10', 'insert into seen (:device, at = now) on conflict do nothing', 'accepted'],
    [
      '(device, day)',
      'insert into seen (:device, day = floor(now / 1 day)) on conflict do nothing',
      'accepted',
    ],
    [
      '(device, minute)',
      'insert into seen (:device, minute = floor(now / 1 min)) on conflict do nothing',
      'stored-data',
    ],
    [
      '(device, at)',
      'insert into seen (:device, at = now) on conflict do nothing\n  delete from seen where device = :device and at < now - 1 h',
      'accepted',
    ],
  ])('a key %s with %s', async (key, steps, outcome) => {
    const text = `memory: redis, 16 GB\ntable seen in memory, key ${key}\non report:\n  ${steps}`;
    expect(await judge(EVENTS, text)).toMatchObject({ outcome });
  });

  const LOG =
    'table log in db, key (id), index (at)\non report:\n  insert into log (id = uuid(), :event_id, at = now)';
  const getStoredGb = async (problem: string, text: string) =>
    parseFloat(
      (await judge(problem, `db: dynamodb\n${text}`)).components[0]!.billedUse!.split(' and ')
        .at(-1)!
        .replace(',', ''),
    );

  it('lasts a year, or as long as the problem keeps its records', async () => {
    const year = await getStoredGb(EVENTS, LOG);
    expect((await getStoredGb(`${EVENTS}\nkeep event_id for 73 days`, LOG)) / year).toBeCloseTo(0.2, 1);
  });

  it('ends with a purge that comes long after the visit', async () => {
    const purge = '\nevery 1 h:\n  delete from log where at < now - 73 days';
    const [kept, purged] = await Promise.all(
      [LOG, LOG + purge].map((text) => judge(EVENTS, `db: postgres, 8 vCPUs\n${text}`)),
    );
    expect(kept!.components[0]!.monthlyCost - purged!.components[0]!.monthlyCost).toBeGreaterThan(250);
  });

  it.each([
    ['every 1 h:\n  delete from log where at < now - 1 day', 'accepted'],
    ['every 1 h:\n  select now - 5 days as cutoff\n  delete from log where at < :cutoff', 'accepted'],
    [
      'every 1 h:\n  select count(*) from log where at > now - 1 s\n  delete from log where at < now - 5 days',
      'accepted',
    ],
    ["every 1 s:\n  delete from log where event_id = 'none' and at < now - 1 s", 'stored-data'],
  ])('counts on a purge that works: %s', async (purge, outcome) => {
    const log = LOG.replace('index (at)', 'index (at), index (event_id)');
    expect(await judge(EVENTS, `db: redis, 100 GB\n${log}\n${purge}`)).toMatchObject({ outcome });
  });

  it.each([
    [', ttl 3 s', 'accepted'],
    [', ttl 20 days', 'stored-data'],
    ['', 'stored-data'],
  ])('counts the rows%s that only an earlier request inserts', async (ttl, outcome) => {
    const text = `memory: redis, 13 GB, 24 shards, 1 replica
table quotas in dynamodb, key (api_key), starts with (:api_key, :quota)
table counts in memory, key (api_key, second)${ttl}
cache known of quotas in local, ttl 40 s, consistent
on set_quota:
  update quotas set quota = :quota where api_key = :api_key
on request:
  select quota from known where api_key = :api_key
  insert into counts (:api_key, :second, n = 0) on conflict do nothing
  select n as seen from counts where api_key = :api_key and second = :second
  if :seen >= :quota: return throttled
  update counts set n = :seen + 1 where api_key = :api_key and second = :second and n = :seen else return retry`;
    expect(await judge('rate-limiter', text)).toMatchObject({ outcome });
  });

  it('says that nothing removes the rows', async () => {
    const { words } = await judge(EVENTS, `db: redis, 16 GB\n${LOG}`);
    expect(words).toContain('after 365 days in which nothing removes any');
  });
});

describe('contention', () => {
  const HOT = `${EVENTS}, 100% with the same device`.replace('1,000/s', '5,000/s');
  const READ = 'select n as seen from counts where device = :device';
  const CHECK = 'update counts set n = n + 1 where device = :device and n = :seen else return retry';
  const createCounter = (store: string, options: string, steps: string) =>
    `db: ${store}\ntable counts in db, key (device)${options}\non report:\n  insert into counts (:device, n = 0) on conflict do nothing\n  ${steps}`;

  it.each([
    ['', 'update counts set n = n + 1 where device = :device', 'accepted'],
    ['', `${READ}\n  ${CHECK}`, 'optimistic-contention'],
    [', split 16 ways', `${READ}\n  ${CHECK}`, 'optimistic-contention'],
    ['', `transaction:\n    ${READ}\n    ${CHECK}`, 'accepted'],
  ])('on a counter%s with %s', async (options, steps, outcome) => {
    expect(await judge(HOT, createCounter('redis, 4 shards', options, steps))).toMatchObject({ outcome });
  });

  it.each([
    ['', 'accepted'],
    [`${READ}\n    `, 'hot-key'],
  ])('on a split counter in a serializable transaction: %s', async (read, outcome) => {
    const text = `db: postgres, 16 vCPUs
table counts in db, key (device), split 64 ways
on report:
  transaction serializable:
    ${read}insert into counts (:device, n = 1) on conflict do update set n = n + 1`;
    expect(await judge(HOT, text)).toMatchObject({ outcome });
  });

  it('limits inserts that each take the next number', async () => {
    const text = `db: postgres, 16 vCPUs
table log in db, key (device, n)
on report:
  select coalesce(max(n), 0) as last from log where device = :device
  insert into log (:device, n = :last + 1, :event_id) else return retry`;
    expect(await judge(HOT, text)).toMatchObject({ outcome: 'optimistic-contention' });
    expect(await judge(EVENTS, text)).toMatchObject({ outcome: 'accepted' });
  });

  it('can’t sort by a split counter', async () => {
    const { outcome, words } = await judge(
      'best-sellers',
      `db: postgres, 128 vCPUs, 2 shards, standby
table ranks in db, key (category, day, product), index (category, day, sold), split 40 ways
on purchase:
  insert into ranks (:category, :day, :product, sold = :quantity) on conflict do update set sold = sold + :quantity
on best_sellers:
  select product from ranks where category = :category and day = :day order by sold desc limit 100
  return :product
on units_sold:
  select sold from ranks where category = :category and day = :day and product = :product else return 0
  return :sold`,
    );
    expect([outcome, words]).toEqual(['wide-read', expect.stringContaining('the sum of a counter’s pieces')]);
  });
});

describe('a PostgreSQL server', () => {
  const createCatalog = (load: string, bytes = '1 KB') => `problem "Catalog"
field product: 1 billion values
field details: 1 billion values, ${bytes}
operation save (product, details): "Stores a product."
operation view (product): "Shows a product.", returns details
load ${load}`;
  const createDesign = (size: string) => `db: postgres, ${size}
table products in db, key (product)
on save:
  insert into products (:product, :details) on conflict do update
on view:
  select details from products where product = :product
  return :details`;
  const VIEWS = '50,000/s of view, after an earlier save';

  it('reads from disk what doesn’t fit in memory', async () => {
    const { headline } = await judge(createCatalog(VIEWS), createDesign('16 vCPUs'));
    expect(headline).toMatch(/^The disk of `db` needs 46,900 reads per second, and the limit is 24,000/);
  });

  it.each([
    ['', 'wide-read'],
    [' INCLUDE (stars)', 'accepted'],
  ])('reads a page for each row of a key, unless its index%s covers the query', async (include, outcome) => {
    const problem = `problem "Reviews"
field review_id: 1 billion values
field shop: 10 million values
field text: 1 billion values, 1 KB
operation review (review_id, shop, stars, text): "Stores a review."
operation rating (shop): "Adds up the stars.", returns a number
load 5,000/s of rating, after an earlier review`;
    const text = `db: postgres, 16 vCPUs
CREATE TABLE reviews (review_id TEXT PRIMARY KEY, shop TEXT, stars INT, text TEXT);
CREATE INDEX ON reviews (shop)${include};
on review:
  INSERT INTO reviews VALUES (:review_id, :shop, 5, :text);
on rating:
  SELECT sum(stars) INTO total FROM reviews WHERE shop = :shop;
  RETURN total;`;
    expect(await judge(problem, text)).toMatchObject({ outcome });
  });

  it('keeps the popular rows in memory, and charges for the reads that are left', async () => {
    const [even, skewed] = await Promise.all(
      [VIEWS, `${VIEWS}, 95% in the top 1 million product`].map((load) =>
        judge(createCatalog(load), createDesign('64 vCPUs')),
      ),
    );
    expect([even!.outcome, skewed!.outcome]).toEqual(['accepted', 'accepted']);
    expect(even!.monthlyCost! - skewed!.monthlyCost!).toBeGreaterThan(400);
  });

  it.each([
    ['150,000/s', '8 bytes', '1 shard', /write-ahead log of `db` needs 150,000 commits/],
    ['150,000/s', '8 bytes', '2 shards', /meets every requirement/],
    ['30,000/s', '200 KB', '8 shards, 16 vCPUs', /write-ahead log of each primary of `db` needs 7\d\d MB/],
  ])('has one log: %s of %s on %s', async (rate, bytes, size, headline) => {
    const problem = createCatalog(`${rate} of save`, bytes).replace('1 billion', '1 million');
    const verdict = await judge(problem, createDesign(size.includes('vCPU') ? size : `128 vCPUs, ${size}`));
    expect(verdict.headline).toMatch(headline);
  });
});

describe('popular keys', () => {
  const createFeed = (reads: string) => `db: postgres, 32 vCPUs, 16 shards, standby
lists: redis, 52 GB, 24 shards, 1 replica
content: redis, 26 GB, 20 shards, 1 replica
table posts in db, key (post_id)
table followers in db, key (author, reader), starts with (:author, :reader)
table following in db, key (reader, kind, author), starts with (:reader, :kind, :author)
table inbox in lists, key (reader, post_id), newest 30
table outbox in lists, key (author, post_id), newest 30
cache bodies of posts in content, ttl 3 days
on post:
  insert into posts (:post_id, :author, :kind, :body) on conflict do nothing
  insert into outbox (:author, :post_id) on conflict do nothing
on change in posts where kind = 'ordinary', for each row in followers where author = :author:
  insert into inbox (:reader, :post_id) on conflict do nothing
on feed:
  select post_id as pushed from inbox where reader = :reader order by post_id desc limit 20
  select author as stars from following where reader = :reader and kind = 'celebrity'
  select post_id as pulled from outbox where author in (:stars) order by post_id desc limit 20
  select post_id as own from outbox where author = :reader order by post_id desc limit 20
  select :pulled as again
  ${reads}
  return :a, :b, :c
on view:
  select body from bodies where post_id = :post_id
  return :body`;

  it.each([
    [['pushed', 'pulled', 'own'], 'accepted'],
    [['pulled', 'pulled', 'pulled'], 'overloaded-store'],
    [['pulled', 'again', 'again'], 'overloaded-store'],
  ])('charges the hottest key again only to a read of the same keys: %j', async (lists, outcome) => {
    const reads = lists.map(
      (list, i) => `select body as ${'abc'[i]} from bodies where post_id in (:${list})`,
    );
    expect(await judge('news-feed', createFeed(reads.join('\n  ')))).toMatchObject({ outcome });
  });

  it.each([
    ['user', true],
    ['viewer', false],
  ])('charges the hottest user to a cached read by :%s: %s', async (field, isHot) => {
    const { outcome, words } = await judge(
      `problem "Profiles"
field user: 1 million values
field viewer: 1 million values
operation rename (user, name)
operation show (user, viewer): returns name
load 1,000,000/s of show, 50% with the same user, after an earlier rename`,
      `memory: redis, 2 shards
table names in dynamodb, key (user)
cache known of names in memory, ttl 1 h
on rename:
  insert into names (:user, :name) on conflict do update
on show:
  select name from known where user = :${field}
  return :name`,
    );
    expect(outcome).not.toBe('accepted');
    expect(words.includes('500,000/s on one key')).toBe(isHot);
  });

  it.each([
    'select post_id as pulled from posts where author in :author',
    'for each :author:\n    select post_id as pulled from posts where author = :author',
  ])('counts the hottest key once for each request in %j', async (read) => {
    const { words } = await judge(
      'news-feed',
      `db: DynamoDB
memory: redis, 100 GB, 10 shards, 1 replica
table posts in db, partition key post_id, GSI (partition key author, sort key post_id)
table follows in db, partition key reader, sort key author, GSI (partition key author), starts with (:reader, :author, :kind)
table feeds in memory, key (reader, post_id), ttl 7 days
cache bodies of posts in memory, ttl 1 h, consistent
on post:
  PutItem posts (:post_id, :author, :body)
  insert into feeds (reader = :author, :post_id) on conflict do nothing
  if :kind = 'ordinary': send to fanout
  return ok
on message in fanout:
  select reader from follows where author = :author
  for each :reader:
    insert into feeds (:reader, :post_id) on conflict do nothing
on feed:
  select post_id as pushed from feeds where reader = :reader order by post_id desc limit 20
  select author from follows where reader = :reader and kind = 'celebrity'
  ${read} order by post_id desc limit 20
  select body from bodies where post_id in :pushed
  return :body
on view:
  select body from bodies where post_id = :post_id
  return :body`,
    );
    // Half of the 36,000 feed loads per second include that author.
    expect(words).toContain('18,000/s on one key');
  });

  it.each(['category, day, product', 'product, day, category'])(
    'writes a row for each product in a batch, with the key (%s)',
    async (key) => {
      const { components } = await judge(
        'best-sellers',
        `db: postgres, 2 vCPUs, standby
memory: redis, 4 GB, 1 replica
sales: Kinesis, 32 shards, partition key order_line_id
table ranks in db, key (${key}), index (category, day, total), ttl 2 days
cache top of ranks in memory, ttl 30 s
on purchase:
  send to sales
  return ok
on message in sales, batch window 10 s:
  insert into ranks (:category, :day, :product, total = :quantity) on conflict do update set total = total + :quantity
on best_sellers:
  select product from top where category = :category and day = :day order by total desc limit 100
  return :product
on units_sold:
  select total from ranks where category = :category and day = :day and product = :product else return 0
  return :total`,
      );
      expect(components[0]?.utilization).toBeCloseTo(0.24, 2);
    },
  );
});
