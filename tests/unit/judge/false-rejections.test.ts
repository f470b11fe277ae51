import { judgeDesign } from '@quorum/judge';
import { requireDefined } from '@quorum/util';
import { describe, expect, it } from 'vitest';
import { loadAllJudgedProblems } from '../../support/judge.ts';

const problems = await loadAllJudgedProblems();
const judge = (id: string, text: string) =>
  judgeDesign(
    requireDefined(
      problems.find((problem) => problem.id === id),
      id,
    ).specification,
    text,
  );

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

describe('`not in`', () => {
  it('excludes nothing when its queries find no rows', () => {
    expect(judge('ride-hailing', DRIVER_LOCKS)).toMatchObject({ verdict: 'accepted' });
  });
});

describe('the length of a page', () => {
  it('ignores a short query whose rows a longer one finds too', () => {
    expect(judge('news-feed', FEED_WITH_LOOKUP)).toMatchObject({ verdict: 'accepted' });
  });

  it.each([
    ['author in (:author, :reader)', 'author in (:author)'],
    ['limit 20\n  select author', 'limit 5\n  select author'],
    ['limit 20\n  return', 'limit 19\n  return'],
    ['(:pushed, :pulled, :own)', '(:pushed, :own)'],
  ])('is too short when %j becomes %j', (before, after) => {
    expect(judge('news-feed', FEED_WITH_LOOKUP.replace(before, after)).headline).toBe(
      '`feed` must be able to list 20 rows.',
    );
  });
});

describe('a periodic flush', () => {
  it('writes the hottest row once in a period', () => {
    const { verdict, headline } = judge('url-shortener', FLUSHED_COUNTER);
    expect(verdict, headline).toBe('accepted');
  });
});
