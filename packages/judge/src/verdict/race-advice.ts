/** Says in plain words how each kind of race goes wrong and how it is usually fixed, for a reader who wrote no notation. */
import type { CauseKind } from './bugs.ts';

const ADVICE: Readonly<Partial<Record<CauseKind, readonly [mechanism: string, fix: string]>>> = {
  'check-then-act': [
    'What was checked changes before the write that relies on it.',
    'Make the check a condition of the write itself, or lock the row from the check until the commit.',
  ],
  'expiry-race': [
    'A hold expires while its payment is under way, and both go on as if they had won.',
    'Confirm only if the hold is still yours, in the write itself, and undo the payment if it isn’t.',
  ],
  'lost-update': [
    'Two runs read the same value, and the later write erases the earlier one.',
    'Let the store compute the new value, or make the write conditional on the version that was read.',
  ],
  'missing-row-lock': [
    'A lock on a row that doesn’t exist yet keeps nobody out.',
    'Let a unique key refuse the second insert, or lock a row that always exists.',
  ],
  'write-skew': [
    'Two transactions pass the same check, and then write different rows.',
    'Have both write or lock one shared row, or make them serializable.',
  ],
  'read-skew': [
    'Two reads see different moments, because a write comes between them.',
    'Read both values in one statement or from one snapshot.',
  ],
  overwrite: [
    'A write replaces a value that it should have left alone.',
    'Give the write a condition on the state or the version that it expects.',
  ],
  'missing-tombstone': [
    'A late write brings back what was deleted, because nothing remembers the deletion.',
    'Mark the row as deleted instead of removing it, and have later writes check the mark.',
  ],
  'out-of-order': [
    'A later message is handled before an earlier one.',
    'Order the messages by a key, or carry a version and ignore older ones.',
  ],
  'publish-before-commit': [
    'A message, a call or a row points to data before that data is visible.',
    'Store the data first, and publish only after its commit, such as from an outbox or a change stream.',
  ],
  'skipping-cursor': [
    'A reader’s cursor moves past a row that becomes visible only later.',
    'Number the rows in the order in which they commit, such as from a counter in the same transaction.',
  ],
  'timestamp-order': [
    'Timestamps are taken in one order, and their writes commit in another.',
    'Order by a number that the store assigns in the same step as the write.',
  ],
  'clock-skew': [
    'Two servers’ clocks disagree about which write came last.',
    'Order the writes by a version from one store, and not by the servers’ clocks.',
  ],
  'unfenced-lease': [
    'A server pauses until its lock has expired, and then writes as if it still held it.',
    'Have the store check a fencing token, or put the condition in the write itself.',
  ],
  'missing-owner-check': [
    'A late write meets a row that now belongs to someone else.',
    'Make the write conditional on the row’s owner.',
  ],
  'kept-expiry': [
    'A new owner takes over a row, but inherits the old expiry.',
    'Set a new expiry in the write that takes the row over.',
  ],
  'unsafe-retry': [
    'A client gets no reply and retries, so the request takes effect twice.',
    'Record the request’s ID in the same transaction as its effect, and skip a repeat.',
  ],
  'new-key-retry': [
    'A retry gets a new idempotency key, so it counts as a new request.',
    'Derive the key from something that is the same in every attempt.',
  ],
  'refused-retry': [
    'A retry finds its own earlier write, and takes it for someone else’s.',
    'Store who made the write, and give that client the first answer again.',
  ],
  'shared-key': [
    'Two different actions share an idempotency key, so the second is dropped as a repeat.',
    'Give each action a key of its own.',
  ],
  'duplicate-delivery': [
    'Background work runs a second time, and takes effect again.',
    'Record the work’s ID in the same transaction as its effect, or pass an idempotency key.',
  ],
  'early-mark': [
    'Work is marked as done before it is, so after a failure nothing does it.',
    'Do the work first, in a way that is safe to repeat, and mark it afterward.',
  ],
  'attempt-limit': [
    'Work is dropped after a few attempts, although it could still succeed.',
    'Keep retrying with backoff, or park the work where something will finish it.',
  ],
  'early-reply': [
    'The client is told that it worked before anything durable says so.',
    'Save the request or queue it durably before you reply.',
  ],
  'dual-write': [
    'A failure comes between two steps in different systems, and nothing finishes the second.',
    'Commit an outbox row with the first write, and drive the second step from it.',
  ],
  'partial-write': [
    'A failure comes between two writes that belong together.',
    'Put both writes in one transaction, or have a retry finish the second.',
  ],
  'unknown-outcome': [
    'A call times out, and takes effect after the design has moved on.',
    'Repeat the call with the same idempotency key until it answers, and only then decide.',
  ],
  'timeout-as-failure': [
    'A call that timed out is treated as failed, although it may have taken effect. Trying again would then do it twice.',
    'Treat the outcome as unknown, and repeat the call with the same idempotency key until it answers.',
  ],
  'early-compensation': [
    'The undo runs while the call is still in flight, and finds nothing to undo. The call then takes effect.',
    'Wait for the call’s result before you compensate.',
  ],
  'missing-compensation': [
    'A later step fails, and an earlier one is never undone.',
    'Undo each completed step on every path that gives up.',
  ],
  'failover-loss': [
    'A failover loses a write that had been acknowledged.',
    'Keep the deciding write in a store that replicates it before it answers.',
  ],
  'local-state': [
    'The state is in one server’s memory, which other servers can’t see and a crash erases.',
    'Keep the state in a shared, durable store, or be able to rebuild it from one.',
  ],
  'replica-lag': [
    'A read from a replica misses a recent write.',
    'Read from the primary where the answer decides something.',
  ],
  'eventual-read': [
    'An eventually consistent read misses a recent write.',
    'Ask for a strongly consistent read, or put the check in the write’s condition.',
  ],
  'index-lag': [
    'A global index doesn’t show a recent write yet.',
    'Decide from the table itself, with a consistent read or a conditional write.',
  ],
  'search-lag': [
    'The search index doesn’t show a recent write yet.',
    'Check the index’s results against the source of truth before you rely on them.',
  ],
  'stale-cache': [
    'A cache still has the old value.',
    'Invalidate the entry, shorten its life, or bypass the cache where the answer decides something.',
  ],
  'stale-refill': [
    'A slow reader puts the old value back in the cache after it was invalidated.',
    'Use leases or versions, so that the cache refuses an outdated fill.',
  ],
  'lost-invalidation': [
    'A failure comes between the write and the cache’s invalidation.',
    'Invalidate from the change stream, and give entries a short life.',
  ],
  'missing-row': [
    'An update changes nothing, because its row doesn’t exist yet.',
    'Use an upsert, or create the row first.',
  ],
  'ignored-result': [
    'A write or a call is refused, and the design goes on as if it had worked.',
    'Check the result, and stop or undo if it failed.',
  ],
  'sparse-index': [
    'A row is missing from an index, because it lacks one of the index’s attributes.',
    'Write every attribute of the index on each row that it must find.',
  ],
  retention: [
    'A record expires or is cleaned up while something still depends on it.',
    'Keep the record for longer than the last request or retry that can need it.',
  ],
  'long-interval': [
    'The work waits for the next tick or batch, which comes after its deadline.',
    'Shorten the interval, or give the urgent change a path of its own.',
  ],
  'id-collision': [
    'Two items get the same generated ID.',
    'Insert only if the ID is free, and otherwise generate another.',
  ],
};

export interface RaceAdvice {
  readonly mechanism: string;
  readonly fix: string;
}

/** Every cause that the Races test can name has advice. The other tests' causes have none. */
export function findRaceAdvice(kind: CauseKind | undefined): RaceAdvice | undefined {
  const advice = kind && ADVICE[kind];
  return advice && { mechanism: advice[0], fix: advice[1] };
}
