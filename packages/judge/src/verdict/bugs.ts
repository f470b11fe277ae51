/**
 * The name of each cause that the judge can identify, and the lesson section that explains it. Every page and message that
 * names a bug takes it from here. The content check makes sure that the sections exist.
 */
import { toSectionId } from '@quorum/util';

const BUGS = {
  // The Paths test.
  'unsupported-access': [
    'Access that the store doesn’t support',
    'data-modeling',
    'Pitfall: asking too much of a store',
  ],
  'cross-shard': ['Transaction or constraint across shards', 'sharding', 'Choosing a shard key'],
  'id-size': ['ID of the wrong length', 'unique-ids', 'Short and public IDs'],

  // The Races test: the order of steps.
  'check-then-act': ['Check-then-act', 'dns-race', 'Check-then-act bugs'],
  'expiry-race': ['Expiry racing with payment', 'dns-race', 'Check-then-act bugs'],
  'lost-update': ['Lost update', 'isolation', 'Lost updates'],
  'missing-row-lock': ['Phantom (a lock on a missing row)', 'isolation', 'Phantoms and constraints'],
  'write-skew': ['Write skew', 'isolation', 'Write skew'],
  'read-skew': ['Read skew', 'isolation', 'Read skew'],
  overwrite: ['Unconditional overwrite', 'data-modeling', 'Pitfall: the last write wins'],
  'missing-tombstone': ['Delete without a tombstone', 'data-modeling', 'Pitfall: the last write wins'],
  'out-of-order': ['Out-of-order messages', 'sqs', 'FIFO queues and message groups'],
  'publish-before-commit': ['Publishing before the commit', 'saga', 'Pitfall: publishing too early'],
  'skipping-cursor': ['Cursor that skips rows', 'api-design', 'Pitfall: cursors that skip rows'],
  'timestamp-order': ['Timestamps out of commit order', 'api-design', 'Pitfall: cursors that skip rows'],
  'clock-skew': ['Ordering by skewed clocks', 'clocks', 'How clock skew loses writes'],
  'unfenced-lease': ['Work that outlives its lease', 'lock', 'Process pauses'],
  'missing-owner-check': ['Write without an owner check', 'lock', 'Fencing tokens'],
  'kept-expiry': ['Takeover that keeps the old expiry', 'lock', 'Leases'],

  // Retries and crashes.
  'unsafe-retry': ['Non-idempotent request', 'api-design', 'Making POST safe to retry'],
  'new-key-retry': ['Retry with a new idempotency key', 'api-design', 'Making POST safe to retry'],
  'refused-retry': ['Retry not recognized as a repeat', 'api-design', 'Making POST safe to retry'],
  'shared-key': ['One idempotency key for different actions', 'api-design', 'Making POST safe to retry'],
  'duplicate-delivery': ['Non-idempotent consumer', 'sqs', 'Idempotent consumers'],
  'early-mark': ['Marked as processed too early', 'sqs', 'Pitfall: marked done too early'],
  'attempt-limit': ['Work dropped after a few attempts', 'sqs', 'Pitfall: giving up too soon'],
  'early-reply': [
    'Acknowledged before the work is durable',
    'api-design',
    'Pitfall: replying too late or too early',
  ],
  'dual-write': ['Dual write', 'saga', 'The transactional outbox'],
  'partial-write': ['Writes that don’t commit together', 'data-modeling', 'Pitfall: half of a change'],
  'unknown-outcome': ['Timeout with an unknown outcome', 'saga', 'When a step times out'],
  'timeout-as-failure': ['Timeout treated as a failure', 'saga', 'When a step times out'],
  'early-compensation': [
    'Compensation that overtakes its step',
    'saga',
    'When the compensation arrives first',
  ],
  'missing-compensation': ['Missing compensation', 'saga', 'Compensating a failed order'],

  // Copies of the data.
  'failover-loss': ['Write lost in a failover', 'consistency-overview', 'Failover'],
  'local-state': ['State in one server’s memory', 'caching', 'Pitfall: memory as the only copy'],
  'replica-lag': ['Stale read from a replica', 'rds', 'Read replicas and replication lag'],
  'eventual-read': ['Eventually consistent read', 'dynamodb', 'Eventually and strongly consistent reads'],
  'index-lag': ['Stale read from a global index', 'dynamodb', 'Secondary indexes'],
  'search-lag': ['Stale read from a search index', 'search', 'Keeping the index current'],
  'stale-cache': ['Stale cache entry', 'caching', 'Invalidation'],
  'stale-refill': ['Stale cache refill', 'caching', 'The stale-set race'],
  'lost-invalidation': ['Lost cache invalidation', 'caching', 'Lost invalidations'],

  // Bugs that need no second request.
  'missing-row': [
    'Update of a row that doesn’t exist',
    'data-modeling',
    'Pitfall: writes that change nothing',
  ],
  'ignored-result': [
    'Ignored failure of a write or call',
    'data-modeling',
    'Pitfall: writes that change nothing',
  ],
  'sparse-index': ['Item missing from a sparse index', 'data-modeling', 'Designing DynamoDB keys'],
  'id-collision': ['Unchecked ID collision', 'unique-ids', 'Short and public IDs'],

  // The Capacity, Load and Faults tests.
  scan: ['Full table scan', 'storage-engines', 'Pitfall: reading too many rows'],
  'wide-read': ['Query that reads too many rows', 'storage-engines', 'Pitfall: reading too many rows'],
  'hot-key': ['Hot key', 'sharding', 'Hot keys'],
  'optimistic-contention': ['Optimistic writes to a hot key', 'sharding', 'Hot keys'],
  'large-partition': ['Oversized partition', 'sharding', 'Choosing a shard key'],
  'fan-out': ['Too much fan-out', 'real-time-delivery', 'Fan-out'],
  'cache-misses': ['Too many cache misses', 'caching', 'Pitfall: a cache that misses'],
  'uncached-reads': ['Uncached reads', 'design-overview', 'Caches, replicas and shards'],
  'origin-bandwidth': ['Content served without a CDN', 'cdn', 'Offloading the origin'],
  'overloaded-store': ['Overloaded data store', 'design-overview', 'Caches, replicas and shards'],
  undersized: ['Too little capacity', 'estimation', 'Servers and headroom'],
  oversized: ['Paying for idle servers', 'estimation', 'Pitfall: an unchecked bill'],
  'costly-work': ['Work that costs too much at this rate', 'estimation', 'Pitfall: an unchecked bill'],
  'stored-data': ['Too much stored data', 'estimation', 'Storage, bandwidth and memory'],
  'large-item': ['Item too large for its store', 'data-modeling', 'Pitfall: asking too much of a store'],
  'serial-work': ['Work that has to take turns', 'design-overview', 'Pitfall: limits besides server size'],
  'stated-limit': [
    'Limit that doesn’t fit the load',
    'design-overview',
    'Pitfall: limits besides server size',
  ],
  'call-limit': [
    'Third party’s rate limit exceeded',
    'design-overview',
    'Pitfall: limits besides server size',
  ],
  'shared-queue': ['Urgent work behind a backlog', 'design-overview', 'Queues and backlogs'],
  'slow-step': ['Slow step on the critical path', 'api-design', 'Pitfall: replying too late or too early'],
  'long-interval': ['Interval too long for the deadline', 'design-overview', 'Pitfall: timers and deadlines'],
  retention: ['Data not kept for long enough', 'caching', 'Pitfall: memory as the only copy'],
  'single-server': ['Single point of failure', 'design-overview', 'Availability and cost'],
  'no-spare-server': ['No headroom for a lost server', 'estimation', 'Servers and headroom'],
  'blocking-call': ['Hard dependency on a third party', 'microservices', 'Calls or events'],
  'cold-cache': ['Overload after a cold start', 'caching', 'Pitfall: a cache that misses'],
} as const satisfies Record<string, readonly [name: string, lesson: string, sectionTitle: string]>;

/** What is wrong with a rejected design. These IDs are in stored verdicts and puzzle files, so they are permanent. */
export type CauseKind = keyof typeof BUGS;

export const CAUSE_KINDS = Object.keys(BUGS) as CauseKind[];

export interface Bug {
  readonly id: CauseKind;
  /** The standard name, such as "Write skew". */
  readonly name: string;
  /** The ID of the lesson that explains it. */
  readonly lesson: string;
  /** The ID of that lesson's page, which is also its anchor in the web app. */
  readonly section: string;
  readonly sectionTitle: string;
}

export function getBug(id: CauseKind): Bug {
  const [name, lesson, sectionTitle] = BUGS[id];
  return { id, name, lesson, section: toSectionId(sectionTitle), sectionTitle };
}

/**
 * Returns the bug for which a design was rejected, or undefined if the judge identified no cause. It ignores `mistake`,
 * which earlier versions guessed.
 */
export const findBug = ({
  verdict,
  causeKind,
}: {
  readonly verdict: string;
  readonly causeKind?: CauseKind | undefined;
}): Bug | undefined =>
  verdict === 'rejected' && causeKind && causeKind in BUGS ? getBug(causeKind) : undefined;
