/** Designs as a learner might write them. They are for the payments problem unless they say otherwise. */

/** A crash between the insert and the send loses the purchase, because the retry finds the row and returns. */
export const LOST_CHARGE_DESIGN = `db: postgres, 8 vCPUs, standby
table payments in db, key (purchase_id), index (reader)
on buy:
  insert into payments (:purchase_id, :reader, :book, status = 'pending') else return ok
  send to charges
  return ok
on message in charges:
  call charge idempotency key :purchase_id else return
  update payments set status = 'paid' where purchase_id = :purchase_id
  call unlock
on receipts:
  select count(*) from payments where reader = :reader and status = 'paid'
  return :count`;

export const RIGHT_DESIGN = LOST_CHARGE_DESIGN.replace('else return ok', 'on conflict do nothing');

/** A right design for the digital wallet. It locks the sender first, so transfers in opposite directions deadlock. */
export const DEADLOCKING_WALLET_DESIGN = `db: postgres, 64 vCPUs, standby, 5 replicas
table wallets in db, key (account), starts with (:account, balance = :opening_balance)
table transfers in db, key (transfer_id)

on transfer:
  transaction:
    select balance from wallets where account = :account for update
    select 1 from wallets where account = :recipient for update
    insert into transfers (:transfer_id, :account, :recipient, :amount, :details) else return ok
    if :balance < :amount: return insufficient
    update wallets set balance = balance - :amount where account = :account
    update wallets set balance = balance + :amount where account = :recipient
  return ok

on balance:
  select balance from wallets where account = :account
  return :balance
`;

/** For the package locker. Two deposits pick the same door, after a harmless race between their reservations. */
export const SAME_DOOR_DESIGN = `db: postgres, 2 vCPUs, standby
table sites in db, key (site), starts with (:site, :doors)
table doors in db, key (site, door), starts with (:site, :door)
table packages in db, key (package_id)

on reserve:
  select doors from sites where site = :site
  insert into packages (:package_id, :site) else return ok
  update sites set doors = doors - 1 where site = :site and doors > 0 else return full
  return ok

on deposit:
  select door from doors where site = :site and package_id is null limit 1 else return full
  update doors set package_id = :package_id where site = :site and door = :door
  call notify
  return :door

on pickup:
  select door from doors where site = :site and package_id = :package_id else return unknown
  return :door

on collected:
  update doors set package_id = null where site = :site and package_id = :package_id
  update sites set doors = doors + 1 where site = :site
  return ok
`;

const ARROW_DESIGN = 'buyers: client, 10/s\nshop: service\nbuyers -> shop';

/** Each has the kind of mistake, the text, and what the verdict must say. */
export const BAD_DESIGNS: readonly (readonly [string, string, RegExp])[] = [
  ['an unknown statement', RIGHT_DESIGN.replace('insert into', 'upsert into'), /Line 4: .*upsert/],
  [
    'an unknown column',
    RIGHT_DESIGN.replace("and status = 'paid'", "and state = 'paid'"),
    /Line 12: .*state/,
  ],
  ['a table without a key', RIGHT_DESIGN.replace(', key (purchase_id), index (reader)', ''), /Line 2: .*key/],
  [
    'flows that trigger each other forever',
    RIGHT_DESIGN.replace(
      '  call unlock',
      '  call unlock\n  send to echoes\non message in echoes:\n  send to charges',
    ),
    /forever|never (?:finish|stop|end)/,
  ],
  [
    '200 steps',
    RIGHT_DESIGN.replace('  call unlock\n', '  call unlock\n'.repeat(200)),
    /at most 100 statements/,
  ],
  ['arrows', ARROW_DESIGN, /A design has no arrows/],
];

/** A right design that matches none of the listed ones. It costs $2,336 a month with 4 vCPUs, $2,800 with 8 and $3,729 with 16. */
export const createUnlistedDesign = (
  vcpus: 4 | 8 | 16,
  table = 'sales',
) => `db: postgres, ${vcpus} vCPUs, standby
table ${table} in db, key (reader, purchase_id)
on buy:
  send to orders
  return ok
on message in orders:
  call charge idempotency key :purchase_id else return
  insert into ${table} (:reader, :purchase_id, :book) on conflict do nothing
  call unlock
on receipts:
  select count(*) from ${table} where reader = :reader
  return :count`;

/** A news feed whose cache is fuller than it is busy, and whose worker has an arrow back to its source. */
export const HYBRID_FEED_DESIGN = `kv: dynamodb
mem: redis, 64 GB, 30 shards, 1 replica
table posts in kv, key (author, post_id)
table follows in kv, key (reader, author), index (author), starts with (:reader, :author, :kind)
table timeline in mem, key (reader, post_id), ttl 7 days
cache hot of posts in mem, ttl 2 s, consistent

on post:
  insert into posts (:author, :post_id, :kind, :body) on conflict do nothing
  return ok

on change in posts:
  if :kind = 'ordinary':
    for each row in (select reader from follows where author = :author):
      insert into timeline (:reader, :post_id, :author) on conflict do nothing

on feed:
  select post_id, author from timeline where reader = :reader order by post_id desc limit 20
  select body as pushed from hot where author in :author and post_id in :post_id
  select author as celebs from follows where reader = :reader and kind = 'celebrity' consistent
  select body as pulled from hot where author in :celebs order by post_id desc limit 20
  select body as own from posts where author = :reader order by post_id desc limit 20 consistent
  return :pushed, :pulled, :own

on view:
  select body from posts where author = :author and post_id = :post_id consistent
  return :body`;

/** A rate limiter whose Redis has no line of its own, and needs more shards. */
export const ONE_SHARD_DESIGN = `table quotas in dynamodb, partition key (api_key), starts with (:api_key, :quota)
table counters in redis, key (api_key, second), ttl 2s

on request:
  select quota from quotas where api_key = :api_key
  insert into counters (:api_key, :second, n = 1) on conflict do update set n = n + 1 returning n
  if :n > :quota:
    return throttled
  return ok

on set_quota:
  update quotas set quota = :quota where api_key = :api_key
  return ok`;
