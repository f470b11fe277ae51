/**
 * What people say for the same thing in our field, a line a thing. A wording that has one of these words is also heard in
 * the others. Words that are the same only at times do not belong here: a point's own wordings can name them, `a/b`.
 * Endings do not matter ("retries", "retried"); irregular forms do.
 */
export const SYNONYM_GLOSSARY = `
leader, in charge, primary, master, main database, main db, main server, main node, coordinator
replica, copy, follower, secondary, slave
node, server, machine, host, instance
worker, process, holder, owner, client, instance, job
majority, quorum, more than half, two of three, two out of three
region, data center, data centre, datacenter
database, db, postgres, dynamodb, dynamo, table
cache, redis, memcached, memcache
queue, sqs
network, connection

delete, remove, drop, throw, discard, wipe, evict, invalidate, invalidation, purge, clear, del, throw away
refuse, reject, deny, decline, turn them away, turn him away, send them away, say no, said no, try later, close the door, not let, send away, turn away, turn down, block, bounce, 412
write, wrote, written, update, change, edit, modify, put
store, save, record, persist, remember, keep, kept, write, wrote, written
read, query, fetch, lookup, look up, get request
send, sent, pass, give, hand, attach, carry
return, respond, response, answer, reply, give back, hand back
retry, repeat, ask once more, try once more, attempt, try again, trying again, call again, resend, send again, ask again, repetition, reattempt
again, twice, once again, another time, two times, double, duplicate, second time, more than once, once more, redeliver, redelivery, doubly, doubled, repeatedly
wait, hold on, hold back, stand by, hold off, sleep
choose, chose, chosen, pick, select, decide, choice, decision, elect
finish, complete, done, end, over
start, begin, began, begun
check, verify, validate, compare, inspect, look at, make sure
know, knew, known, aware, realise, realize, notice, find out, learn
unknown, unclear, no way to tell, no way to know, no clue, cannot say, may have worked or not, worked or not, in doubt, uncertain, ambiguous, not know, not sure, not tell, may or may not, no idea, tells us nothing
limit, cap, bound, restrict, throttle, budget, at most, maximum, max, ceiling
limit, cap, bound, restrict, stop after, give up
merge, reconcile, combine, add up, sum, converge
split, shard, divide, partition, cut, spread, break up, distribute

stale, old, outdated, yesterday, out of date, obsolete, previous, older
new, newest, latest, fresh, recent, up to date, newer, current
lag, behind, delay, late, lagging, slow
catch up, caught up, up to date, receive, applied, apply, replay, arrive, reach, got, hear, heard
expire, run out, ran out, runs out, time out, timed out, timeout, elapse, lapse, ttl, expiry, expiration
crash, die, dead, dies, fail, go down, goes down, went down, break, restart, failure, killed
pause, swapped out, fall asleep, fell asleep, blocked, gc, garbage collection, freeze, frozen, froze, stall, stop the world, stopped, hang, hung, stuck, sleep, asleep, suspend
lock, lease, mutex
token, epoch, generation
version, lsn, wal, sequence number, log position, position, offset, gtid, revision, etag
idempotency key, idempotency token, request id, client token, dedup key, unique key, unique id, unique number, uuid, unique identifier, operation id
idempotent, idempotency, idempotence, dedupe, deduplicate, dedup, deduplication
unique, uniqueness
conditional, condition, only if, attribute not exist, compare and swap, cas, if match, if none match, provided, as long as
transaction, atomic, atomically, same commit, together, transactional
random, randomly, randomise, randomize, jitter, randomness
overload, overwhelm, too much load, too much work, too busy, saturate, hammer, flood, swamp
clock, ntp, wall clock
skew, drift, unsynchronised, unsynchronized, out of sync, differ
partition, cut off, not hear, network split, lost contact, link down, isolate, disconnect, split, unreachable, not reach, not talk, lose contact, separated
refund, compensate, compensation, reverse, undo, roll back, rollback, cancel, money back
charge, debit, pay, paid, payment, bill
person, human, engineer, colleague, staff, operator, support, manual, manually, by hand, somebody, someone, on call
alert, alarm, monitor, metric, measure
dead letter queue, dlq, dead letter, on failure destination, parking queue
poison, broken, bad, malformed, never succeed
cheap, cheaply, quickly, early
load, traffic, requests, pressure
popular, hot, frequent, top, most used, bestseller, best seller
money, balance, account, cash, funds
stand in, standin, substitute, fallback, replacement, other node, another node, hint, hinted, handoff, hand off
optimistic, locally, at once, immediately, straight away, right away
backoff, back off, wait longer, longer wait, exponential, exponentially, longer and longer
several, many, multiple
all, every, everyone, everybody, each
first, original, earlier, initial
one, single
only, just
same, identical, unchanged
slowly, gradually, in small steps, a few at a time, step by step, bit by bit, little by little, ramp, more and more
gone, disappear, vanish, lost, lose
`;
