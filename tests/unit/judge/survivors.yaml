# The mutants that the judge doesn't reject, by design and then by reason. A language model wrote the reasons.
# Each of them keeps the brief or gets no verdict, unless its reason names a bound of the search.

ad-clicks/accepted/1-deduplicate-and-count:
  The consumer's writes give the same result in any order.:
    - line 2, drop `key`
  The rows pile up, but the store has room for them.:
    - line 13, drop `ttl`
  Both statements are in one transaction, which the exit rolls back.:
    - line 13, run `insert into totals (:ad, n = 1) on conflict do update set n = n + 1` first
  A missing row gives null, which counts as zero.:
    - line 17, drop `else`
    - line 21, drop `else`

amazon-locker/accepted/1-door-at-checkout:
  The order of the key changes only the cost, which still fits.:
    - line 4, reverse the columns of the key
  A package that has a reservation always has its door.:
    - line 12, drop `else`
    - line 12, return `ok` for `full`
  The message is sent before the reply, also on a retry, and without a reply the driver has no door, so no package is waiting.:
    - line 15, send a message after each write, in place of the change stream
  The brief allows an empty reply in place of that refusal.:
    - line 19, drop `else`
    - line 19, return `ok` for `unknown`
  A package may get its own door before it is deposited, and loses it when it is collected.:
    - line 19, drop `status = 'occupied'`

amazon-locker/follow-up/1-smallest-that-fits:
  The message is sent before the reply, also on a retry, and without a reply the driver has no door, so no package is waiting.:
    - line 16, send a message after each write, in place of the change stream

autocomplete/accepted/1-sorted-index:
  The order of the key changes only the cost, which still fits.:
    - line 6, reverse the columns of the key
  The query alone finds the same rows, and blocks are too rare for the cost to matter.:
    - line 21, drop `prefix in (:prefixes)`

best-sellers/accepted/1-batched-counts:
  Another column of the key determines that one.:
    - line 5, drop `category` from `(category, day, product)`
    - line 20, drop `category = :category`
  The order of the key changes only the cost, which still fits.:
    - line 5, reverse the columns of the key
  The brief says that a page is enough, but doesn't forbid a longer reply, which still fits.:
    - line 16, drop `limit`
  A missing row gives null, which counts as zero.:
    - line 20, drop `else`

best-sellers/accepted/2-log-and-sorted-sets:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 12, send a message after each write, in place of the change stream

chat/accepted/2-ordered-log:
  The rewrite uses a form that the judge says it doesn't model.:
    - line 13, read first, and then write without the check (no verdict)

checkout/accepted/1-saga:
  Every call can be repeated, so handling the other changes too does no harm.:
    - line 13, drop `where status = 'new'`
  The brief doesn't care which of the two comes first.:
    - line 17, run `call release` first

checkout/accepted/2-state-machine:
  An overwritten status leads only to one more undo, or to none that is needed.:
    - line 15, read first, and then write without the check
    - line 16, read first, and then write without the check
    - line 31, read first, and then write without the check
  Every status that can follow the read needs the same undo.:
    - line 19, read first, and then write without the check
  It can break the brief, but only with at least two pauses in one run, which is beyond the documented bound of one fault and one pause.:
    - line 30, clean up without checking `due = :due`

coding-contest/accepted/1-solves-and-totals:
  Another column of the key determines that one.:
    - line 5, drop `contest` from `(user, contest, task)`
  The order of the key changes only the cost, which still fits.:
    - line 5, reverse the columns of the key
    - line 6, reverse the columns of the key
    - line 7, reverse the columns of the key
  The code is tested again, and gets the same verdict.:
    - line 11, update on conflict
  Both statements are in one transaction, which the exit rolls back.:
    - line 20, run `insert into totals (:user, :contest, points = 1) on conflict do update set points = points + 1` first
  A lost message leaves the board behind, and the board after a fault is not tested.:
    - line 23, send a message after each write, in place of the change stream
  The changes of one row arrive in order, and the board may fall behind after a fault.:
    - line 24, read first, and then write without the check
    - line 24, drop `where points < :points`
  A missing row gives null, which counts as zero.:
    - line 31, drop `else`

coding-contest/follow-up/1-keep-the-earliest:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 14, send a message after each write, in place of the change stream
  A lost message leaves the board behind, and the board after a fault is not tested.:
    - line 24, send a message after each write, in place of the change stream
  The changes of one row arrive in order, and the board may fall behind after a fault.:
    - line 25, read first, and then write without the check

dating-app/accepted/1-write-then-read:
  The order of the key changes only the cost, which still fits.:
    - line 2, reverse the columns of the key
  The repeated write has the same values.:
    - line 6, update on conflict
    - line 11, update on conflict
    - line 12, update on conflict
  The brief doesn't care which of the two comes first.:
    - line 11, run `insert into matches (user = :target, target = :user) on conflict do nothing` first
    - line 12, run `call announce` first
  The reply can have more than 50 people, but 51 matches take 102 swipes, and a scenario has at most 100 requests.:
    - line 16, drop `limit`

dating-app/accepted/2-row-per-pair:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 14, send a message after each write, in place of the change stream

deployment-pipeline/accepted/1-derive-on-each-poll:
  The order of the key changes only the cost, which still fits.:
    - line 3, reverse the columns of the key

deployment-pipeline/accepted/2-publish-the-targets:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 20, send a message after each write, in place of the change stream

device-telemetry/accepted/1-stream-and-files:
  The consumer's writes give the same result in any order.:
    - line 2, drop `key`
  Another column of the key determines that one.:
    - line 3, drop `group` from `(group, day, device, measured_at)`
    - line 3, drop `day` from `(group, day, device, measured_at)`
  The rows pile up, but the store has room for them.:
    - line 14, drop `ttl`
  The repeated write has the same values.:
    - line 14, do nothing on conflict

device-telemetry/accepted/2-database-and-change-stream:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 9, send a message after each write, in place of the change stream

device-telemetry/follow-up/1-latest-reading-in-redis:
  One consumer handles a device's reports in turn, unless something fails.:
    - line 12, read first, and then write without the check

digital-wallet/accepted/1-debit-then-credit:
  Both statements are in one transaction, which the exit rolls back.:
    - line 9, run `update wallets set balance = balance - :amount where account = :account and balance >= :amount` first
    - line 15, run `update wallets set balance = balance + :amount where account = :recipient` first

error-alerts/accepted/1-count-and-watch-the-changes:
  The order of the key changes only the cost, which still fits.:
    - line 4, reverse the columns of the key
    - line 5, reverse the columns of the key
  Another column of the key determines that one.:
    - line 5, drop `service` from `(service, window, host)`
  The rows pile up, but the store has room for them.:
    - line 9, drop `ttl`
    - line 10, drop `ttl`
  Both statements are in one transaction, which the exit rolls back.:
    - line 9, run `insert into counts (:service, :window, total = :errors) ttl 1 days on conflict do update set total = total + :errors` first

file-sync/accepted/1-compare-and-set:
  Another column of the key determines that one.:
    - line 4, drop `folder` from `(folder, file)`
  The order of the key changes only the cost, which still fits.:
    - line 4, reverse the columns of the key
  The repeated write has the same values.:
    - line 8, update on conflict
  The brief allows an empty reply in place of that refusal.:
    - line 14, drop `else`
    - line 14, return `ok` for `missing`

file-sync/follow-up-3/1-counter-per-folder:
  The transaction already holds the lock on the folder's counter.:
    - line 11, read first, and then write without the check
  The brief says that a notification may be lost in a crash.:
    - line 15, send a message after each write, in place of the change stream

food-delivery/accepted/1-unique-courier:
  The courier and the status each say that an order was delivered.:
    - line 18, drop `status = 'delivered'`
    - line 26, drop `status = 'assigned'`
  The rows pile up, but the store has room for them.:
    - line 22, drop `ttl`
  An order without a courier has no position.:
    - line 26, drop `else`

food-delivery/follow-up/1-count-the-orders:
  The transaction already holds the lock on the order.:
    - line 16, read first, and then write without the check

hotel-booking/accepted/1-conditional-decrement:
  An extra authorization lapses, and only a capture is a charge.:
    - line 13, drop `idempotency key`
  Both statements are in one transaction, which the exit rolls back.:
    - line 22, run `update nights set free = free + 1 where room_type = :room_type` first

hotel-booking/accepted/2-row-per-room:
  The unique booking ID on the rooms stops the second copy.:
    - line 9, read first, and then write without the check
  The rewrite uses a form that the judge says it doesn't model.:
    - line 10, read first, and then write without the check (no verdict)

inventory/accepted/1-split-counter:
  Both statements are in one transaction, which the exit rolls back.:
    - line 9, run `update stock set free = free - 1 where sku = :sku and free > 0` first
    - line 19, run `update stock set free = free + 1 where sku = :sku` first
    - line 24, run `update stock set free = free + 1 where sku = :sku` first

job-scheduler/accepted/1-enqueue-then-advance:
  Only a paused tick overlaps another, and after a pause a run may start twice.:
    - line 15, read first, and then write without the check

job-scheduler/accepted/2-each-run-creates-the-next:
  After a crash, the run is still open, so it is handled again and writes the next one.:
    - line 17, write `runs` after the transaction
  Only a paused tick overlaps another, and after a pause a run may start twice.:
    - line 18, read first, and then write without the check
    - line 18, clean up without checking `due <= now`

job-scheduler/accepted/4-naive-launch-from-the-poller:
  Only a paused tick overlaps another, and after a pause a run may start twice.:
    - line 15, read first, and then write without the check

job-scheduler/follow-up/1-key-per-run:
  A paused tick can set the job back, but the idempotency key keeps a run that is sent again from starting twice.:
    - line 15, read first, and then write without the check

job-scheduler/follow-up-2/1-lease-with-heartbeats:
  After a crash, the run is still open, so it is handled again and writes the next one.:
    - line 17, write `runs` after the transaction
  Only a paused tick overlaps another, and after a pause a run may start twice.:
    - line 18, read first, and then write without the check
    - line 18, clean up without checking `due <= now`

job-scheduler/follow-up-3/1-index-on-each-shard:
  Only a paused tick overlaps another, and after a pause a run may start twice.:
    - line 15, read first, and then write without the check

leaderboard/accepted/1-totals-and-a-sorted-set:
  The order of the key changes only the cost, which still fits.:
    - line 6, reverse the columns of the key
  Both statements are in one transaction, which the exit rolls back.:
    - line 11, run `insert into totals (:player, :season, score = :points) on conflict do update set score = score + :points` first
  A lost message leaves the board behind, which the brief allows after a fault until the next copy.:
    - line 15, send a message after each write, in place of the change stream
  The changes of one row arrive in order, and the board may fall behind after a fault.:
    - line 16, read first, and then write without the check
    - line 16, drop `where score < :score`
  A missing row gives null, which counts as zero.:
    - line 28, drop `else`

leaderboard/follow-up/1-copy-the-totals-again:
  A lost message leaves the board behind, which the brief allows after a fault until the next copy.:
    - line 15, send a message after each write, in place of the change stream
  It can overwrite a newer total from the copy, but the change with that total is still to come, and restores it.:
    - line 16, read first, and then write without the check

metrics/accepted/1-stream-and-batches:
  The consumer's writes give the same result in any order.:
    - line 3, drop `key`
  Another column of the key determines that one.:
    - line 5, drop `day` from `(series, day, timestamp)`
  The rows pile up, but the store has room for them.:
    - line 12, drop `ttl`
  The repeated write has the same values.:
    - line 12, do nothing on conflict

metrics/follow-up/1-hourly-rollup:
  The rewrite uses a form that the judge says it doesn't model.:
    - line 15, read first, and then write without the check (no verdict)

news-feed/accepted/1-hybrid:
  The repeated write has the same values.:
    - line 14, update on conflict
    - line 15, update on conflict
    - line 19, update on conflict
  The brief doesn't care which of the two comes first.:
    - line 22, run `select author from following where reader = :reader and kind = 'celebrity'` first
  The brief says that a page is enough, but doesn't forbid a longer reply, which still fits.:
    - line 25, drop `limit`

notifications/accepted/1-separate-queues:
  The rows pile up, but the store has room for them.:
    - line 14, drop `ttl`
    - line 20, drop `ttl`
    - line 22, drop `ttl`
  Only a fault gives a notification two results, and then an opt-out may hide a delivery.:
    - line 14, do nothing on conflict
    - line 20, update on conflict
    - line 22, do nothing on conflict
  The repeated write has the same values.:
    - line 25, update on conflict

notifications/accepted/2-outbox-by-kind:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 10, send a message after each write, in place of the change stream

online-auction/accepted/1-row-lock:
  A bid's ID is unique across auctions.:
    - line 5, drop `auction` from `(auction, bid_id)`
  The order of the key changes only the cost, which still fits.:
    - line 5, reverse the columns of the key
  Both statements are in one transaction, which the exit rolls back.:
    - line 11, run `select status, amount as highest from auctions where auction = :auction for update` first
    - line 14, run `update auctions set amount = :amount, bidder = :bidder where auction = :auction` first
  Either refusal is true.:
    - line 13, run `if :amount <= :highest` first

order-fulfillment/accepted/1-latest-scan-on-read:
  The repeated write has the same values.:
    - line 20, update on conflict
  The brief doesn't care which of the two comes first.:
    - line 24, run `select details from scans where order_id = :order_id consistent` first

order-fulfillment/accepted/2-state-machine:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 11, send a message after each write, in place of the change stream
    - line 18, send a message after each write, in place of the change stream
  Two copies of a scan write the same rows.:
    - line 24, read first, and then write without the check

payments/accepted/1-outbox:
  The purchase is handled again, and the idempotency key prevents a second charge.:
    - line 6, update on conflict
  The brief doesn't care which of the two comes first.:
    - line 11, run `call unlock` first

payments/accepted/4-reconcile-unknown-charges:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 9, send a message after each write, in place of the change stream
  The timer completes a purchase that is wrongly marked as unknown.:
    - line 13, read first, and then write without the check

product-search/accepted/1-versioned-writes:
  The brief says that a page is enough, but doesn't forbid a longer reply, which still fits.:
    - line 16, drop `limit`

promo-codes/accepted/1-split-counter:
  The order of the key changes only the cost, which still fits.:
    - line 4, reverse the columns of the key
  An order has one code.:
    - line 15, drop `code = :code`
  The delete checks the expiry again.:
    - line 18, drop `expires < now`
  A crash strands a use, which the brief lists as not tested.:
    - line 19, run its statements without a transaction
  Only a pause makes the cleanup meet a newer hold, and a hold is promised only when nothing fails.:
    - line 20, clean up without checking `expires < now`
  Both statements are in one transaction, which the exit rolls back.:
    - line 20, run `update codes set remaining = remaining + 1 where code = :code` first

promo-codes/accepted/2-one-row-per-use:
  Only a pause makes the cleanup meet a newer hold, and a hold is promised only when nothing fails.:
    - line 17, clean up without checking `expires < now`

promo-codes/follow-up/1-unique-card:
  The rewrite uses a form that the judge says it doesn't model.:
    - line 8, read first, and then write without the check (no verdict)
  Only a pause makes the cleanup meet a newer hold, and a hold is promised only when nothing fails.:
    - line 20, clean up without checking `expires < now`

proximity-search/accepted/1-cell-index:
  The order of the key changes only the cost, which still fits.:
    - line 4, reverse the columns of the key
  Either reply will do for a second review.:
    - line 17, return `ok` for `already_reviewed`
    - line 15, do the work, but always `return ok`
  Both statements are in one transaction, which the exit rolls back.:
    - line 17, run `insert into ratings (:business, total = :stars) on conflict do update set total = total + :stars` first
  A missing row gives null, which counts as zero.:
    - line 22, drop `else`

proximity-search/follow-up/1-lock-and-adjust:
  The transaction already holds the lock on the rating.:
    - line 21, read first, and then write without the check

rag-assistant/accepted/1-filter-and-recheck:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 15, send a message after each write, in place of the change stream
  The brief says that a page is enough, but doesn't forbid a longer reply, which still fits.:
    - line 19, drop `limit`
    - line 20, drop `limit`

rag-assistant/follow-up/1-search-recent-changes-too:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 15, send a message after each write, in place of the change stream

rate-limiter/accepted/3-token-bucket:
  A transaction in Redis runs alone, so the read and the write are still atomic.:
    - line 11, read first, and then write without the check
    - line 13, read first, and then write without the check

rate-limiter/follow-up-2/1-token-bucket:
  A transaction in Redis runs alone, so the read and the write are still atomic.:
    - line 10, read first, and then write without the check
    - line 12, read first, and then write without the check

ride-hailing/accepted/1-reserve-in-the-database:
  The reply `ok` promises no driver.:
    - line 13, drop `else`
    - line 13, return `ok` for `no_driver`
    - line 16, return `ok` for `no_driver`
    - line 12, do the work, but always `return ok`
  Both statements are in one transaction, which the exit rolls back.:
    - line 22, run `insert into trips (:ride_id, :driver) on conflict do update where driver = :driver` first
  Only the reply to a repeated `accept` changes, and the brief promises nothing about it.:
    - line 23, do nothing on conflict

ride-hailing/accepted/2-offer-in-memory:
  The driver is busy from the line above until this one, so no other ride can have them.:
    - line 26, read first, and then write without the check
    - line 26, clean up without checking `ride_id = :ride_id`

sessions/accepted/1-redis-with-replay:
  The rows pile up, but the store has room for them.:
    - line 14, drop `ttl`
    - line 19, drop `ttl`

ticket-sales/follow-up-3/1-now-serving:
  There is one controller, and no scenario overlaps two of its requests.:
    - line 20, read first, and then write without the check

url-shortener/accepted/1-cache-and-batched-clicks:
  Only the reply to a repeated `create` changes, and the brief promises nothing about it.:
    - line 11, do nothing on conflict
  It also counts the visits to a link that is missing, which no requirement forbids.:
    - line 16, run `send to events` first
  A missing row gives null, which counts as zero.:
    - line 28, drop `else`

video-streaming/accepted/1-cdn-with-shield:
  The repeated write has the same values.:
    - line 11, update on conflict
    - line 18, update on conflict
  The brief allows an empty reply in place of that refusal.:
    - line 22, drop `else`
    - line 22, return `ok` for `missing`
    - line 30, drop `else`
    - line 30, return `ok` for `missing`

video-streaming/accepted/2-storage-events-and-redis:
  The message is sent before the reply, also on a retry, and only an acknowledged request is promised anything.:
    - line 13, send a message after each write, in place of the change stream

video-upload/accepted/1-status-row:
  The repeated write has the same values.:
    - line 8, update on conflict
    - line 16, update on conflict
  The brief doesn't care which of the two comes first.:
    - line 14, run `call transcode` first
  A creator downloads only a published video, which has its original.:
    - line 30, drop `else`
    - line 30, return `ok` for `unavailable`

web-crawler/accepted/1-change-stream-and-cooldown:
  Either fetch of a page will do.:
    - line 15, do nothing on conflict
  The brief doesn't care which of the two comes first.:
    - line 15, run `call parse` first
  The brief allows an empty reply in place of that refusal.:
    - line 19, drop `else`
    - line 19, return `ok` for `missing`
