import { stressDesign } from '@quorum/judge';
import { formatVerdict } from '@quorum/judge/report';
import { describeBox, listStressParagraphs } from '@quorum/judge/stress-report';
import { requireDefined } from '@quorum/util';
import { describe, expect, it } from 'vitest';
import { judgeSampled, loadAllJudgedProblems } from '../../support/judge/judge.ts';

const problems = await loadAllJudgedProblems();
const getSpecification = (id: string) =>
  requireDefined(
    problems.find((problem) => problem.id === id),
    id,
  ).specification;
const judge = (id: string, text: string) => judgeSampled(getSpecification(id), text);

function edit(text: string, before: string, after: string): string {
  expect(text).toContain(before);
  return text.replace(before, after);
}

const DRIVER_LOCKS = `db: postgres, 16 vCPUs, standby
memory: redis, 16 shards, 1 replica
table positions in memory, key (cell, driver)
table locks in memory, key (driver)
table trips in db, key (ride_id), unique (driver)

on locate:
  insert into positions (:cell, :driver, :position) ttl 30 s on conflict do update
  return ok

on request:
  send to requests
  return ok

on message in requests:
  select driver as nearby from positions where cell in (:cells) else return
  select driver as busy from trips where driver in (:nearby)
  select driver as locked from locks where driver in (:nearby)
  select driver from positions where cell in (:cells) and driver not in (:busy, :locked) limit 1 else return
  insert into locks (:driver, :ride_id) ttl 10 s else return retry
  call offer

on accept:
  select 1 from locks where driver = :driver and ride_id = :ride_id else return expired
  insert into trips (:ride_id, :driver) on conflict do update where driver = :driver else return expired
  return ok

on trip:
  select driver from trips where ride_id = :ride_id
  return :driver
`;

const FEED_WITH_LOOKUP = `db: postgres, 32 vCPUs, 4 shards, standby
lists: redis, 52 GB, 20 shards, 1 replica
memory: redis, 6 GB, 32 shards, 1 replica
table posts in db, key (post_id)
table following in db, key (reader, author), starts with (:reader, :author, :kind)
table followers in db, key (author, reader), starts with (:author, :reader)
table recent in lists, key (author, post_id), newest 20
table timelines in lists, key (reader, post_id), newest 100
cache bodies of posts in memory, ttl 1 day

on post:
  insert into posts (:post_id, :author, :kind, :body) on conflict do nothing
  insert into recent (:author, :post_id) on conflict do nothing
  return ok

on change in posts where kind = 'ordinary', for each row in followers where author = :author:
  insert into timelines (:reader, :post_id) on conflict do nothing

on feed:
  select post_id as own from recent where author = :reader order by post_id desc limit 1
  select post_id as pushed from timelines where reader = :reader order by post_id desc limit 20
  select author from following where reader = :reader and kind = 'celebrity'
  select post_id as pulled from recent where author in (:author, :reader) order by post_id desc limit 20
  select body from bodies where post_id in (:pushed, :pulled, :own) order by post_id desc limit 20
  return :body

on view:
  select body from posts where post_id = :post_id
  return :body
`;

const FLUSHED_COUNTER = `db: postgres, 16 vCPUs, standby
memory: redis, 13 GB, 2 shards, 1 replica
table pending in memory, key (code)
table links in db, key (code)
table counts in db, key (code)
cache recent of links in memory, ttl 4 min

on create:
  insert into links (:code, :url, :owner, status = 'live') else return taken
  return ok

on open:
  select url from recent where code = :code and status = 'live' else return missing
  insert into pending (:code, n = 1) on conflict do update set n = n + 1
  return :url

every 1 min, for each row in pending where n > 0:
  insert into counts (:code, total = :n) on conflict do update set total = total + :n
  update pending set n = n - :n where code = :code
  delete from pending where code = :code and n = 0

on remove:
  update links set status = 'removed' where code = :code
  return ok

on clicks:
  select total from counts where code = :code else return 0
  return :total
`;

const NUMBERED_MESSAGES = `db: postgres, 16 vCPUs, 32 shards, standby
table conversations in db, key (conversation)
table messages in db, key (conversation, seq), unique (conversation, message_id)

on send:
  transaction:
    insert into conversations (:conversation, last = 1) on conflict do update set last = last + 1 returning last
    insert into messages (:conversation, seq = :last, :message_id, :sender, :text) else return ok
  return ok

on change in messages:
  call alert

on sync:
`;

const LEASED_MATCHER = `db: postgres, 16 vCPUs, standby
memory: redis, 12 shards, 1 replica
table positions in memory, key (cell, driver)
table drivers in db, key (driver), starts with (:driver, status = 'free', offer_ends = 0)
table trips in db, key (ride_id)

on locate:
  insert into positions (:cell, :driver, :position) ttl 30 s on conflict do update
  return ok

on request, with lease on :city:
  select driver as nearby from positions where cell in (:cells) else return no_driver
  update drivers set ride_id = :ride_id, city = :city, offer_ends = now + 10 s
    where driver in (:nearby) and status = 'free' and offer_ends < now limit 1 skip locked
    returning driver else return no_driver
  call offer
  return ok

on accept:
  select city from drivers where driver = :driver
  transaction:
    select 1 from leases where name = :city for update
    update drivers set status = 'busy' where driver = :driver and ride_id = :ride_id else return expired
    insert into trips (:ride_id, :driver) on conflict do update where driver = :driver else return expired
  return ok

on trip:
  select driver from trips where ride_id = :ride_id
  return :driver
`;

const CLICK_ARCHIVE = `clicks: stream, 64 partitions, key (impression_id)
memory: redis, 2 GB, 1 replica
table counts in memory, key (ad)
table raw_clicks in s3, key (ad, impression_id)

on click:
  send to clicks
  return ok

on message in clicks, batch 10 s:
  insert into counts (:ad, n = 1) on conflict do update set n = n + 1
  insert into raw_clicks (:ad, :impression_id, :minute) on conflict do update

on dashboard:
  select n from counts where ad = :ad else return 0
  return :n

on bill:
  select count(*) from raw_clicks where ad = :ad
  return :count
`;

describe('`not in`', () => {
  it('excludes nothing when its queries find no rows', { tags: 'slow' }, () => {
    expect(judge('ride-hailing', DRIVER_LOCKS)).toMatchObject({ verdict: 'accepted' });
  });

  it('still excludes the rows that they do find', () => {
    const withoutLocks = edit(DRIVER_LOCKS, 'not in (:busy, :locked)', 'not in (:nearby, :busy)');
    expect(judge('ride-hailing', withoutLocks)).toMatchObject({ verdict: 'rejected', test: 'Races' });
  });

  it('differs from `!=`, for which no row is a null', () => {
    const unequal = edit(DRIVER_LOCKS, 'not in (:busy, :locked)', '!= :busy and driver not in (:locked)');
    expect(judge('ride-hailing', unequal)).toMatchObject({ verdict: 'rejected', test: 'Races' });
  });

  it('matches nothing if a row that was found has a null, as in SQL', () => {
    const withNull = edit(
      edit(DRIVER_LOCKS, ':position) ttl', ':position, rider = null) ttl'),
      'select driver as busy from trips where driver in (:nearby)',
      'select rider as busy from positions where cell in (:cells) limit 1',
    );
    expect(judge('ride-hailing', withNull)).toMatchObject({ verdict: 'rejected', test: 'Races' });
    // The same query excludes nobody once the column has a value.
    const withValue = edit(withNull, 'rider = null', "rider = 'none'");
    expect(judge('ride-hailing', withValue).scenario).not.toBe(judge('ride-hailing', withNull).scenario);
  });
});

describe('the length of a page', () => {
  it('ignores a short query whose rows a longer one finds too', { tags: 'slow' }, () => {
    expect(judge('news-feed', FEED_WITH_LOOKUP)).toMatchObject({ verdict: 'accepted' });
  });

  it.each([
    ['author in (:author, :reader)', 'author in (:author)'],
    ['limit 20\n  select author', 'limit 5\n  select author'],
    ['limit 20\n  return', 'limit 19\n  return'],
    ['(:pushed, :pulled, :own)', '(:pushed, :own)'],
    ['(:pushed, :pulled, :own)', '(:pushed, :pulled) and post_id in (:own)'],
    ["kind = 'celebrity'", "kind = 'celebrity' limit 1"],
  ])('is too short when %j becomes %j', (before, after) => {
    expect(judge('news-feed', edit(FEED_WITH_LOOKUP, before, after)).headline).toBe(
      '`feed` must be able to list 20 rows.',
    );
  });

  const UNREAD = 'from messages where conversation = :conversation and seq > :cursor';
  const PAGE = `select message_id, text, seq ${UNREAD} order by seq limit 100`;
  const REPLY = 'return :message_id, :text, :seq';
  const judgeSync = (lines: readonly string[]) =>
    judge('chat', NUMBERED_MESSAGES + lines.map((line) => `  ${line}\n`).join(''));

  it.each([
    ['checks that there is a row', `select seq ${UNREAD} limit 3`, PAGE, REPLY],
    [
      'reads one row by its key',
      'select last from conversations where conversation = :conversation limit 1',
      `select message_id, text, seq ${UNREAD} and seq <= :last order by seq limit 100`,
      REPLY,
    ],
    [
      'finds the end of a range',
      `select seq as newest ${UNREAD} order by seq desc limit 1`,
      `select message_id, text, seq ${UNREAD} and seq <= :newest order by seq limit 100`,
      REPLY,
    ],
  ])('ignores a query that only %s', { tags: 'slow' }, (_, ...lines) => {
    const { verdict, headline } = judgeSync(lines);
    expect(verdict, headline).toBe('accepted');
  });

  it.each([
    ['replaces the page', PAGE, `select message_id, text, seq ${UNREAD} order by seq limit 5`, REPLY],
    [
      'supplies one column',
      PAGE,
      `select text as few ${UNREAD} order by seq limit 5`,
      'return :message_id, :few, :seq',
    ],
    [
      'ends the range early',
      `select seq as few ${UNREAD} order by seq limit 5`,
      `select message_id, text, seq ${UNREAD} and seq <= :few order by seq limit 100`,
      REPLY,
    ],
    [
      'ends the range at its first row',
      `select seq as oldest ${UNREAD} order by seq limit 1`,
      `select message_id, text, seq ${UNREAD} and seq <= :oldest order by seq limit 100`,
      REPLY,
    ],
    [
      'is replaced only in an exit',
      `select message_id, text, seq ${UNREAD} order by seq limit 5`,
      `if not found: ${PAGE}; ${REPLY}`,
      REPLY,
    ],
  ])('rejects a short query that %s', (_, ...lines) => {
    const { verdict, headline } = judgeSync(lines);
    expect(verdict, headline).toBe('rejected');
  });
});

describe('a periodic flush', () => {
  it('writes the hottest row once in a period', { tags: 'slow' }, () => {
    const { verdict, headline } = judge('url-shortener', FLUSHED_COUNTER);
    expect(verdict, headline).toBe('accepted');
  });

  it('overloads that row if the period is too short to combine anything', { tags: 'slow' }, () => {
    const { verdict, headline } = judge('url-shortener', edit(FLUSHED_COUNTER, 'every 1 min', 'every 1 ms'));
    expect(verdict, headline).toBe('rejected');
  });
});

it('lets a lease go while a transaction has locked its row', { tags: 'slow' }, () => {
  const { passedTests, headline } = judge('ride-hailing', LEASED_MATCHER);
  expect(passedTests, headline).toContain('Races');
});

it('blames the bill, and not the top ad, for an archive that has an object for each ad and batch', {
  tags: 'slow',
}, () => {
  expect(judge('ad-clicks', CLICK_ARCHIVE).headline).toMatch(/^The design costs/);
  expect(judge('ad-clicks', edit(CLICK_ARCHIVE, 'batch 10 s', 'batch 1 ms')).headline).toMatch(
    /^The hottest prefix/,
  );
});

describe('a component that is billed by use', () => {
  const specification = getSpecification('ad-clicks');

  it('reports what it is billed for, in a verdict and in a stress test', { tags: 'slow' }, () => {
    const stress = stressDesign(specification, CLICK_ARCHIVE, { traffic: 1, killed: [] });
    const bill =
      /`s3` \(s3\): .*billed for [\d,]+ writes per second, [\d,]+ reads per second, and [\d,]+ GB stored/;
    expect(formatVerdict(judge('ad-clicks', CLICK_ARCHIVE))).toMatch(bill);
    expect(listStressParagraphs(stress).join('\n')).toMatch(bill);
  });

  it('has a utilization only if its hottest key approaches the limit', () => {
    const describeStore = (text: string) => {
      const stress = stressDesign(getSpecification('url-shortener'), text, { traffic: 1, killed: [] });
      return stress.components
        .filter(({ name }) => name === 'dynamodb')
        .map((one) => describeBox(stress, one));
    };
    expect(describeStore(edit(FLUSHED_COUNTER, 'counts in db', 'counts in dynamodb'))).toMatchObject([
      { utilization: null, load: 'billed by use' },
    ]);
    expect(describeStore(edit(FLUSHED_COUNTER, 'pending in memory', 'pending in dynamodb'))).toMatchObject([
      { isOverloaded: true, load: expect.stringMatching(/^hottest key at [\d,]+%$/) },
    ]);
  });
});

describe('a reply that comes from another field of the same kind', () => {
  const MATCHES_ON_READ = `db: postgres, 64 vCPUs, 16 shards, standby
table swipes in db, key (user, target)

on swipe:
  insert into swipes (:user, :target, :pair, :choice) on conflict do nothing

on change in swipes where choice = 'like':
  select 1 from swipes where user = :target and target = :user and choice = 'like' else return
  call announce

on matches:
  select target as liked from swipes where user = :user and choice = 'like'
  select user as other from swipes where user in (:liked) and target = :user and choice = 'like' limit 50
  return :other

on seen:
  select target from swipes where user = :user and target in (:candidates)
  return :target
`;

  it('passes Paths and Races', { tags: 'slow' }, () => {
    expect(judge('dating-app', MATCHES_ON_READ).passedTests).toContain('Races');
  });

  it.each([
    ['limit 50', 'limit 20', 'must be able to list 50 rows'],
    ['select user as other', 'select pair as other', 'must return `:target`'],
    ['return :other', 'return :user', 'must return `:target`'],
  ])('is rejected by Paths if `%s` becomes `%s`', (before, after, headline) => {
    expect(judge('dating-app', edit(MATCHES_ON_READ, before, after)).headline).toContain(headline);
  });
});

describe('a guard against buying a book twice', { tags: 'slow' }, () => {
  const GUARDED = `db: postgres, 8 vCPUs, standby
table payments in db, key (purchase_id), index (reader), unique (reader, book) where status != 'failed'

on buy:
  insert into payments (:purchase_id, :reader, :book, status = 'pending') on conflict do nothing
  select 1 from payments where purchase_id = :purchase_id else return owned

on change in payments where status = 'pending':
  call charge idempotency key :purchase_id else update payments set status = 'failed' where purchase_id = :purchase_id; return
  update payments set status = 'paid' where purchase_id = :purchase_id
  call unlock

on receipts:
  select count(*) from payments where reader = :reader and status = 'paid'
  return :count
`;

  it('is accepted', () => {
    expect(judge('payments', GUARDED).verdict).toBe('accepted');
  });

  it.each(['(reader)', '(book)'])('is rejected if it is unique on %s alone', (columns) => {
    expect(judge('payments', edit(GUARDED, '(reader, book)', columns)).headline).toContain('`owned`');
  });
});

describe('a value that a query has read', () => {
  const createDeposits = (size: string, steps: string) => `db: postgres, 4 vCPUs, standby${size}
CREATE TABLE accounts (account TEXT PRIMARY KEY, balance BIGINT NOT NULL DEFAULT 0);
CREATE TABLE deposits (account TEXT, deposit_id TEXT, amount BIGINT, PRIMARY KEY (account, deposit_id));
on deposit:
${steps}
on balance:
  SELECT balance FROM accounts WHERE account = :account;`;

  it('stays the same after another query has found nothing', () => {
    const steps = `
  BEGIN;
  SELECT balance + :amount INTO total FROM accounts WHERE account = :account FOR UPDATE;
  IF EXISTS (SELECT 1 FROM deposits WHERE account = :account AND deposit_id = :deposit_id) THEN COMMIT; RETURN ok; END IF;
  UPDATE accounts SET balance = total WHERE account = :account;
  INSERT INTO deposits VALUES (:account, :deposit_id, :amount);
  COMMIT;`;
    expect(judge('tutorial-3-transactions', createDeposits('', steps)).verdict).toBe('accepted');
  });

  it.each([
    ['account', 'accepted'],
    ['deposit_id', 'rejected'],
  ])('leads to the same shard only if it is the partition key: %s', (column, verdict) => {
    const steps = `
  WITH added AS (INSERT INTO deposits VALUES (:account, :deposit_id, :amount) ON CONFLICT DO NOTHING RETURNING ${column}, amount)
  UPDATE accounts a SET balance = a.balance + added.amount FROM added WHERE a.account = added.${column};`;
    expect(judge('tutorial-3-transactions', createDeposits(', 2 shards', steps))).toMatchObject({
      verdict,
      ...(verdict === 'rejected' && { causeKind: 'cross-shard' }),
    });
  });
});
