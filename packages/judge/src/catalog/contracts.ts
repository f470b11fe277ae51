/**
 * What each store promises. One declaration gives a store its rules, their explanations and their sources. The five
 * tests and the stress test read the values, verdicts quote the text, and `docs/reference/judge-catalog.md` prints both.
 * `npm run bench -- judge-servers` compares the contracts of PostgreSQL, DynamoDB, Redis and Cassandra with servers. The
 * others follow the vendors' documentation, and have not been run.
 */

import { findStatementPath, isConditionalWrite, isGlobalIndex } from '../notation/access.ts';
import { findTransaction, listInTransaction } from '../notation/branches.ts';
import { findStore, getTable, hasOffset, listCacheChain, listStatements } from '../notation/names.ts';
import { isTableStatement } from '../notation/queries.ts';
import type {
  Component,
  ComponentType,
  Flow,
  FlowDesign,
  Statement,
  StatementOf,
  Table,
} from '../notation/syntax.ts';
import { type Catalog, getSize } from './index.ts';

export interface Clause {
  /** Complete sentences about the store. */
  readonly text: string;
  /** The vendor's page that it is based on. Without one, it is the judge's own choice. */
  readonly url?: string;
}

/** A clause that the judge acts on. */
type Rule<Terms> = Clause & Readonly<Terms>;

/** The things that a design can ask of a store and that some store refuses. `paths/index.ts` recognizes each of them. */
export type TableFeature = 'index' | 'unique constraint';
export type StatementFeature =
  | 'partial update'
  | 'write to several rows'
  | 'short TTL'
  | 'partial write to an expiring row'
  | 'or'
  | 'inequality'
  | 'null test in a query'
  | 'write only if null'
  | 'comparison of two columns'
  | 'arithmetic on two columns'
  | 'function of a column'
  | 'default for a column'
  | 'three operands'
  | 'sequence'
  | 'value from another column'
  | 'result of a write'
  | 'sort outside the key'
  | 'lock on an aggregate'
  | 'shift of a unique column';
export type CacheFeature = 'invalidation' | 'work beside a hit';
export type TransactionFeature =
  | 'transaction'
  | 'isolation level'
  | 'query in a transaction'
  | 'result of a transaction'
  | 'row twice in a transaction'
  | 'unhandled unique violation'
  | 'fencing check'
  | 'transaction across partitions';
export type Feature = TableFeature | StatementFeature | CacheFeature | TransactionFeature | 'change stream';

/** If the judge is stricter, the real store runs some such statements, which may or may not do what their author meant, so the design is not judged. */
type Refusal = Rule<{ isStricter?: boolean }>;

/** What a failover can lose: the latest commit, or everything that was written. */
export type WriteLoss = 'lose last write' | 'lose all writes';

/** The requests per second that one key can take, as the names of figures in the catalog. */
export interface KeyQuota {
  readonly keyName: string;
  /** It counts capacity units, and not requests. */
  readonly isInUnits: boolean;
  readonly read: keyof Catalog;
  readonly write: keyof Catalog;
}

export interface Contract {
  readonly title: string;
  /** The real server that the contract has been compared with, and what that covered. Without one, it has not been run. */
  readonly comparison?: string;
  readonly refusals: Partial<Readonly<Record<Feature, Refusal>>>;
  /**
   * Other runs can take steps in the middle of an interactive transaction. Any other is one atomic step, and may be
   * canceled as a whole by the condition of any of its writes.
   */
  readonly transactions?: Rule<{
    isInteractive: boolean;
    canRollBack: boolean;
    isCanceledByCondition?: boolean;
    /** Two keys that turn out to be equal are an error. */
    refusesRepeatedRow?: boolean;
  }>;
  readonly transactionSize?: Rule<{ maxItems: number }>;
  /** Transactions that overlap on a row fail, instead of waiting for each other. */
  readonly conflicts?: Clause;
  /** An index has no entry for a row that lacks one of its columns. */
  readonly sparseIndexes?: Clause;
  /** What the isolation levels above the default add. A store without them refuses the feature `isolation level`. */
  readonly repeatableRead?: Clause;
  readonly serializable?: Clause;
  /** The writes that need a round of consensus, in a store where the others don't. */
  readonly consensus?: Clause;
  /** Which reads lag, besides those that say `on replica`, and the interval between refreshes if there is one. */
  readonly lag?: Rule<{ reads: 'global indexes' | 'all'; seconds?: number }>;
  /** A read outside a transaction lags unless it says `consistent`. */
  readonly eventualReads?: Clause;
  /** Unless a store keeps its own copies, it has only the standby and the replicas that the design gives it. */
  readonly failover: Rule<{ hasOwnCopies: boolean; losses?: readonly WriteLoss[] }>;
  /** Data that is held in memory satisfies no retention requirement, and reading it is not a database read. */
  readonly memory?: Clause;
  readonly expiry?: Rule<{ isClearedByOverwrite: boolean }>;
  /** Whether `now` is the store's own clock. Otherwise, it is that of the server that sends the statement. A fixed one stays at the time at which its transaction began. */
  readonly clock?: Rule<{ isShared: boolean; isFixedInTransaction?: boolean }>;
  /** Whether arithmetic on a null column gives null, and whether a sum of no values does. Otherwise, null counts as 0. */
  readonly nulls?: Rule<{ doPropagate: boolean; isEmptySumNull: boolean; isZeroInAssignments?: boolean }>;
  /** The store's own update creates a missing row, so a plain `update` can have two meanings. */
  readonly updateOfMissingRow?: Clause;
  readonly sequences?: Clause;
  /** A query without `order by` may return its rows in any order. Otherwise, they come in the order of their keys. */
  readonly arbitraryOrder?: Clause;
  /** A read of several rows outside a transaction is not a snapshot. */
  readonly tornReads?: Clause;
  /** With `hasEveryWrite`, a write is delivered even if it leaves its row as it was. */
  readonly changeStream?: Rule<{ hasEveryWrite: boolean; isUnordered?: boolean }>;
  /** What one row, partition or index key can hold and run at once. The limits are figures of the catalog. */
  readonly partition?: Rule<{
    locksRows?: boolean;
    quota?: KeyQuota;
    maxRowKb?: keyof Catalog;
    maxGb?: keyof Catalog;
    hasOneConsumer?: boolean;
  }>;
  /** Where a cache is. A hit at the edge never reaches the service. */
  readonly cache?: Rule<{ place: 'server' | 'instance' | 'edge' }>;
  /** Where the judge knowingly departs from the real store. */
  readonly differences?: readonly Clause[];
}

const POSTGRES = 'https://www.postgresql.org/docs/current';
const DYNAMODB = 'https://docs.aws.amazon.com/amazondynamodb/latest/developerguide';
const TRANSACT_WRITE_ITEMS =
  'https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_TransactWriteItems.html';
const REDIS = 'https://redis.io/docs/latest';
const CQL = 'https://cassandra.apache.org/doc/latest/cassandra/developing/cql/dml.html';
const CASSANDRA_REPLICATION = 'https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html';
const S3 = 'https://docs.aws.amazon.com/AmazonS3/latest/userguide';
const OPENSEARCH = 'https://docs.opensearch.org/latest';
const CLOUDFRONT = 'https://docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide';
const SQS = 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide';
const KAFKA = 'https://kafka.apache.org/documentation/';

const NO_UNIQUE_CONSTRAINTS = { text: 'Only PostgreSQL can enforce a unique constraint besides the key.' };
const NO_SEQUENCES = {
  text: 'Only PostgreSQL has sequences. Take the number from it first, with `select nextval() as id`, or use `snowflake()`.',
};
const NO_TRANSACTIONS = { text: 'It has no transactions.' };
const NO_ISOLATION_LEVELS = {
  text: 'It has no isolation levels to choose from, because a transaction is one atomic step. Write a plain `transaction:`.',
};
const NO_CHANGE_STREAM = { text: 'It keeps no log of changes that a consumer could resume after a crash.' };
const ONE_ROW_PER_WRITE = {
  text: 'It changes one row at a time, so the condition must give one value for each column of the key, with `=`.',
};
const LATE_EXPIRY = {
  isStricter: true,
  text: 'The store removes expired rows in the background, up to days late, so a TTL is no timer. For cleanup, write `ttl 1 day` or more. For a deadline, store it in a column and compare that with `now`.',
};
const FILTERED_EXPIRY = {
  text: 'A row with a TTL disappears on time here. On the real store, that takes a column with the expiry time, which every read and condition must check until the row has been removed.',
};
const DELETED_ROWS =
  '`on change or delete` also gets each deleted row, as it last was. Neither gets an expiry.';

export const CONTRACTS: Readonly<Record<Exclude<ComponentType, 'service'>, Contract>> = {
  postgres: {
    title: 'PostgreSQL',
    comparison:
      'Compared with PostgreSQL 15: the rows, errors, waits, deadlocks and aborts of two connections at each isolation level, the changes that logical decoding reports, and what a promoted replica and a synchronous standby keep. TTLs and sequences were not run.',
    refusals: {
      'short TTL': LATE_EXPIRY,
      'lock on an aggregate': {
        text: 'PostgreSQL allows no `for update` with `count`, `sum` or `max`. Lock one row that stands for the group, and then count.',
        url: `${POSTGRES}/sql-select.html#SQL-FOR-UPDATE-SHARE`,
      },
      'shift of a unique column': {
        isStricter: true,
        text: 'PostgreSQL checks a unique constraint after each row, so an update that computes such a column in several rows can fail halfway, depending on their order. Update one row at a time.',
        url: `${POSTGRES}/sql-createtable.html`,
      },
      'unhandled unique violation': {
        isStricter: true,
        text: 'An update or an upsert that breaks a unique constraint raises an error that aborts its transaction, so one that could do so there needs an `else`.',
        url: `${POSTGRES}/sql-insert.html`,
      },
    },
    transactions: {
      isInteractive: true,
      canRollBack: true,
      text: 'By default, a transaction runs at read committed. Writes, `for update` and an upsert whose condition fails lock their rows until it ends. A statement that waited for a lock checks its condition again, but keeps the order in which it first found the rows, and misses a row that was deleted and inserted again. An insert or a unique value waits for an uncommitted write that it could collide with, but not for a mere lock. A row that refers to another locks that one’s key, which conflicts with `for update`, but not with an update or `for no key update`.',
      url: `${POSTGRES}/transaction-iso.html`,
    },
    repeatableRead: {
      text: 'The transaction reads from a snapshot, which its first statement takes. It aborts if it would write or lock a row that another has written since, or if `on conflict` meets one. Two that write different rows both commit, even if each has read the other’s, which is write skew.',
      url: `${POSTGRES}/transaction-iso.html#XACT-REPEATABLE-READ`,
    },
    serializable: {
      text: 'As at repeatable read, and it also aborts if the serializable transactions might otherwise have a result that no serial order gives. That rules out write skew, even with rows that don’t exist yet. Writes at a lower level or outside a transaction are not watched, and `on conflict` doesn’t count as a read.',
      url: `${POSTGRES}/transaction-iso.html#XACT-SERIALIZABLE`,
    },
    failover: {
      hasOwnCopies: false,
      losses: ['lose last write'],
      text: 'A `standby` is synchronous, so a failover to it loses nothing. A replica is asynchronous, so promoting one can lose a commit that was acknowledged. That happens if there is no standby and the problem requires surviving the loss of a server.',
      url: `${POSTGRES}/warm-standby.html#SYNCHRONOUS-REPLICATION`,
    },
    clock: {
      isShared: true,
      isFixedInTransaction: true,
      text: '`now` is the database server’s clock, so the skew between the services’ clocks doesn’t affect it. It is the time at which the transaction began, and `clock_timestamp()` is the current time. Rows can commit in another order than their times, and two times can be equal.',
      url: `${POSTGRES}/functions-datetime.html#FUNCTIONS-DATETIME-CURRENT`,
    },
    nulls: {
      doPropagate: true,
      isEmptySumNull: true,
      text: 'Arithmetic on a null column gives null, and so does the `sum` of no values. Null sorts last.',
      url: `${POSTGRES}/functions-aggregate.html`,
    },
    sequences: {
      text: '`nextval()` takes no lock and is never rolled back, so numbers have gaps and can commit out of order, even from single statements. Each shard has its own sequences. A failover that loses a write can give a number out again.',
      url: `${POSTGRES}/functions-sequence.html`,
    },
    arbitraryOrder: {
      text: 'A query without `order by` returns its rows in no particular order. The judge tries the order of their keys, and its reverse.',
      url: `${POSTGRES}/queries-order.html`,
    },
    changeStream: {
      hasEveryWrite: true,
      text: `\`on change\` gets each row that was inserted or updated, in order for each key, even if the update changed no value. A flow that updates its own row therefore needs a condition, or it triggers itself forever. A lock, \`on conflict do nothing\` on an existing row, and a write whose \`where\` fails give no change. ${DELETED_ROWS}`,
      url: `${POSTGRES}/logicaldecoding-explanation.html`,
    },
    partition: {
      locksRows: true,
      text: 'The writers of one row take turns, and each holds its lock until it commits.',
      url: `${POSTGRES}/explicit-locking.html#LOCKING-ROWS`,
    },
    differences: [
      {
        text: 'A transaction that writes one row several times gives one change, with the result, and none if it deletes a row that it inserted. Logical decoding reports each of those writes. A plain `on change` stands for a consumer that filters out deletes, and `on change or delete` for a table with `REPLICA IDENTITY FULL`.',
        url: `${POSTGRES}/logicaldecoding-explanation.html`,
      },
      {
        text: '`on change` stands for a failover slot with `synchronized_standby_slots`, which needs PostgreSQL 17 or later and is not the default. Without both, a consumer can act on a commit that a failover then loses, even with a synchronous standby. An ordinary slot is itself lost in a failover.',
        url: `${POSTGRES}/logicaldecoding-explanation.html`,
      },
      {
        text: 'The consumer of a change is taken to wait until its transaction is visible, which it can check with `pg_visible_in_snapshot`. PostgreSQL can deliver the change sooner, even from a failover slot, so a read of the primary may find the old row or none.',
        url: `${POSTGRES}/functions-info.html`,
      },
      {
        text: 'Outside a transaction, the service is taken to catch a unique violation, and the write matches no row.',
      },
      {
        text: 'Stricter: a statement that waits takes no lock until it can take them all, so more orders of events are tried. PostgreSQL keeps the locks on the rows that it has passed, even those that no longer match. That can make `skip locked` pass over one more row, or cause a deadlock of which the judge gives no warning.',
        url: `${POSTGRES}/explicit-locking.html#LOCKING-DEADLOCKS`,
      },
      {
        text: 'Rows that are tied in an `order by` come in the order of their keys, as if the query asked for that. So do those of an `update` with a `limit`.',
      },
      FILTERED_EXPIRY,
      {
        text: 'The service is taken to catch a serialization failure or a deadlock, and to run the transaction again at once. Statements before the transaction are not repeated. Transactions that would abort each other count as taking turns from their first statement to their commit, but their wasted attempts cost nothing.',
        url: `${POSTGRES}/mvcc-serialization-failure-handling.html`,
      },
      {
        text: 'Serializable aborts only at the commit or at a taken key, and only if a write meets the condition of a read. PostgreSQL can abort sooner, and watches whole index pages or tables, so it also aborts transactions that don’t really conflict.',
        url: `${POSTGRES}/transaction-iso.html#XACT-SERIALIZABLE`,
      },
      {
        text: 'A transaction that inserts a key that another has deleted since its snapshot sees only its own row. PostgreSQL shows it both, and aborts it if it writes or locks the old one, or was waiting to.',
      },
      {
        text: 'If a write breaks several constraints, `else on` gets the first: the key, and then each `unique` in the order written. PostgreSQL reports them in the order in which their indexes were created, but doesn’t promise to.',
      },
      {
        text: '`on conflict do nothing` stands for the form without a conflict target, which covers every unique constraint. With a target, a collision on another constraint raises an error, even between identical concurrent inserts.',
        url: `${POSTGRES}/sql-insert.html`,
      },
    ],
  },

  dynamodb: {
    title: 'DynamoDB',
    comparison:
      'Compared with DynamoDB Local 3.3.1: expressions, conditions, missing items and attributes, transactions, refusals, the contents of indexes and the stream. It cannot show concurrency, lag, expiry or cost, and nothing was run on AWS.',
    refusals: {
      'unique constraint': NO_UNIQUE_CONSTRAINTS,
      sequence: NO_SEQUENCES,
      'write to several rows': { ...ONE_ROW_PER_WRITE, url: `${DYNAMODB}/WorkingWithItems.html` },
      'short TTL': { ...LATE_EXPIRY, url: `${DYNAMODB}/TTL.html` },
      'arithmetic on two columns': {
        text: 'A DynamoDB condition has no arithmetic. Store the result in a column of its own, such as what is left of a quota.',
        url: `${DYNAMODB}/Expressions.OperatorsAndFunctions.html`,
      },
      'function of a column': {
        text: 'A DynamoDB expression can add to a column or subtract from it, but has no `*`, `/`, `min`, `max` or `floor`. Read the row, compute the value from its names, and write it on the condition that the row has not changed.',
        url: `${DYNAMODB}/Expressions.UpdateExpressions.html`,
      },
      'three operands': {
        text: 'A DynamoDB assignment has at most one `+` or `-`, so it can combine two columns, or one column and a value. Keep the result in a column of its own, and add to that.',
        url: `${DYNAMODB}/Expressions.UpdateExpressions.html`,
      },
      'isolation level': NO_ISOLATION_LEVELS,
      'query in a transaction': {
        text: 'A DynamoDB transaction names each of its items by its whole key, and cannot run a query.',
        url: TRANSACT_WRITE_ITEMS,
      },
      'result of a transaction': {
        text: 'A DynamoDB transaction that writes is one request that returns no values, so nothing can use what one of its statements read or wrote. Read first, and make the writes conditional on what you read.',
        url: TRANSACT_WRITE_ITEMS,
      },
      'row twice in a transaction': {
        text: 'A DynamoDB transaction can act on each item only once.',
        url: TRANSACT_WRITE_ITEMS,
      },
    },
    transactions: {
      isInteractive: false,
      canRollBack: true,
      isCanceledByCondition: true,
      refusesRepeatedRow: true,
      text: 'A transaction is one atomic step. It writes nothing if any condition fails, even one without an `else`. That includes an `update` of a missing row, and `on conflict do nothing` for a row that exists. If two of its keys turn out to be equal, it fails with an error that no `else` handles.',
      url: `${DYNAMODB}/transaction-apis.html`,
    },
    transactionSize: {
      maxItems: 100,
      text: 'A transaction has at most 100 items. A larger `batch` is taken to be split into several transactions, each of which writes the shared item again, and the verdict says so.',
      url: TRANSACT_WRITE_ITEMS,
    },
    conflicts: {
      text: 'A transaction is canceled if another is in progress on one of its items. The service is taken to retry it. If an item gets more transactions than could take turns, the verdict has a warning.',
      url: `${DYNAMODB}/transaction-apis.html`,
    },
    sparseIndexes: {
      text: 'An index holds only the items that have its partition key and its sort key, so a query through it misses the others, and they cost it nothing. Its items come in the order of its sort key. Adding, updating or removing an entry costs one write, and changing its key costs two.',
      url: `${DYNAMODB}/GSI.html`,
    },
    eventualReads: {
      text: 'A read of a table or a local index is eventually consistent, at half the price, unless it says `consistent` or is in a transaction. It can miss a write that an earlier read saw, or the change that started its flow. The same goes for `for each row`, and for the read that fills a cache. A global index refuses `consistent`.',
      url: `${DYNAMODB}/HowItWorks.ReadConsistency.html`,
    },
    lag: {
      reads: 'global indexes',
      text: 'An index that doesn’t start with the partition key is global, and is updated after the write has returned.',
      url: `${DYNAMODB}/GSI.html`,
    },
    nulls: {
      doPropagate: true,
      isZeroInAssignments: true,
      isEmptySumNull: false,
      text: 'A null is a missing attribute. Arithmetic in a `set` counts it as 0, as `ADD` does, and `coalesce` there is `if_not_exists`. The condition `n + 1 <= 3` stands for `n <= 2`, which fails without `n`.',
      url: `${DYNAMODB}/Expressions.UpdateExpressions.html`,
    },
    updateOfMissingRow: {
      text: '`update` stands for `UpdateItem` with the condition that the item exists. Without that, DynamoDB creates the item, as `insert … on conflict do update` does. If a counterexample has an `update` that finds no item, and that has neither a condition nor an `else`, the judge asks which you meant, unless the design fails either way.',
      url: `${DYNAMODB}/WorkingWithItems.html`,
    },
    failover: {
      hasOwnCopies: true,
      text: 'DynamoDB keeps each partition in three Availability Zones, and elects a new leader if it must.',
      url: 'https://www.usenix.org/conference/atc22/presentation/elhemali',
    },
    tornReads: {
      text: 'A read of several items is not a snapshot, even if it is `consistent`, so it can see half of a transaction. Read the items by their keys in one `transaction:`, or keep the values in one item.',
      url: `${DYNAMODB}/transaction-apis.html`,
    },
    changeStream: {
      hasEveryWrite: false,
      text: `\`on change\` gets each row that was inserted or changed, in order for each key. A write that changes no value gives no change. ${DELETED_ROWS}`,
      url: `${DYNAMODB}/Streams.html`,
    },
    partition: {
      quota: {
        keyName: 'partition key',
        isInUnits: true,
        read: 'dynamodbKeyReadUnits',
        write: 'dynamodbKeyWriteUnits',
      },
      maxRowKb: 'dynamodbItemKb',
      text: 'Each partition key has a quota of reads and writes, and so does each value of the first column of a global index. `split` spreads both.',
      url: `${DYNAMODB}/bp-partition-key-design.html`,
    },
    differences: [
      {
        text: 'Stricter: DynamoDB can sometimes split a hot key by its sort key, which the judge doesn’t count on. It also takes all the writes of an indexed status to meet on one value.',
        url: `${DYNAMODB}/bp-partition-key-design.html`,
      },
      {
        text: 'A null stands for a missing attribute. A query names no index, so it reads the key or index that best fits its `where`, and then its `order by`. If several fit equally, it finds the items that are in any of them.',
      },
      {
        text: 'A partition key of several columns stands for one attribute that joins their values.',
        url: `${DYNAMODB}/bp-partition-key-sharding.html`,
      },
      {
        text: 'An eventually consistent read sees all of its table’s recent writes or none of them, while DynamoDB can show some. A timer’s `for each row` sees them all, because its next tick would, but a fast poll of a global index can also find an old row.',
        url: `${DYNAMODB}/HowItWorks.ReadConsistency.html`,
      },
      {
        text: '`!=` and `not in` also require their attribute, as in SQL. DynamoDB’s `<>` holds without it, which is `(a != 1 or a is null)` here.',
        url: `${DYNAMODB}/Expressions.OperatorsAndFunctions.html`,
      },
      {
        text: 'A transaction that names an item twice is an error even if one of its conditions fails. DynamoDB Local then reports the condition instead. Neither writes anything.',
        url: TRANSACT_WRITE_ITEMS,
      },
      {
        text: '`set a = b` copies a null. DynamoDB does that if `b` is stored as `NULL`, but refuses the request if `b` is missing.',
        url: `${DYNAMODB}/Expressions.UpdateExpressions.html`,
      },
      {
        text: 'An upsert counts as one request. If no one expression gives both its new item and its `set`, it really takes a conditional update and a conditional put.',
        url: `${DYNAMODB}/WorkingWithItems.html`,
      },
      {
        text: 'A read of several items is interrupted only in a table of which one transaction changes an item and writes another, or inserts two into one partition. It then misses the change to one item that it had found, or one of those new items. In DynamoDB, it can miss any of the writes that come while it runs.',
        url: `${DYNAMODB}/transaction-apis.html`,
      },
      {
        text: 'DynamoDB’s stream also reports deletes, including those of expired items. `on change` stands for a consumer that filters them all out, and `on change or delete` for one that filters out only the expired items.',
        url: `${DYNAMODB}/Streams.html`,
      },
      { ...FILTERED_EXPIRY, url: `${DYNAMODB}/TTL.html` },
    ],
  },

  redis: {
    title: 'Redis',
    comparison:
      'Compared with Valkey 9: the values and expiry of strings and hashes, and scripts that fail halfway. Queries over several rows, which stand for sorted sets, and failovers were not run.',
    refusals: {
      'unique constraint': NO_UNIQUE_CONSTRAINTS,
      'isolation level': NO_ISOLATION_LEVELS,
      'change stream': NO_CHANGE_STREAM,
    },
    transactions: {
      isInteractive: false,
      canRollBack: false,
      text: 'A transaction is a script, which is one atomic step with all its branches. It has no rollback, so an exit keeps the writes that came before it.',
      url: `${REDIS}/develop/using-commands/transactions/`,
    },
    failover: {
      hasOwnCopies: false,
      losses: ['lose last write', 'lose all writes'],
      text: 'Replication is asynchronous, so a failover can lose the last write. A primary that restarts empty also empties its replicas.',
      url: `${REDIS}/operate/oss_and_stack/management/replication/`,
    },
    memory: { text: 'Its data is in memory, so it cannot be the only place for a record that must be kept.' },
    expiry: {
      isClearedByOverwrite: true,
      text: 'Rows expire on time. Replacing a whole row replaces or removes its TTL, as `SET` does. Changing some columns keeps it, as `HSET` does.',
      url: `${REDIS}/commands/expire/`,
    },
    clock: {
      isShared: true,
      text: '`now` is the Redis server’s clock, which a script reads with `TIME`, in all the statements of a transaction.',
      url: `${REDIS}/commands/time/`,
    },
    cache: { place: 'server', text: 'All instances share one cache, which a service fills after a miss.' },
  },

  cassandra: {
    title: 'Cassandra',
    comparison:
      'Compared with one node of Cassandra 5.0: rows, refusals, conditional batches and expiry. Replication, indexes and the change stream were not run.',
    refusals: {
      'unique constraint': NO_UNIQUE_CONSTRAINTS,
      sequence: NO_SEQUENCES,
      'write to several rows': { ...ONE_ROW_PER_WRITE, isStricter: true, url: CQL },
      'partial write to an expiring row': {
        isStricter: true,
        text: 'Cassandra expires each cell separately, so a row that was changed in part would later lose its other columns. In a table with a TTL, write whole rows.',
        url: CQL,
      },
      or: { text: 'CQL has no `or`. Use `in` for several values of one column.', url: CQL },
      inequality: {
        isStricter: true,
        text: 'A CQL query has no `!=` or `not in`. In a write, `!=` also holds for a row that doesn’t exist, which an update then creates. List the allowed values with `in`.',
        url: CQL,
      },
      'null test in a query': {
        text: 'A CQL query cannot test for null. Read the column, and test it with `if`.',
        url: CQL,
      },
      'write only if null': {
        isStricter: true,
        text: 'In Cassandra, `is null` also holds for a row that doesn’t exist, which an update then creates. Add a condition on a column that has a value.',
      },
      'comparison of two columns': {
        text: 'CQL compares a column only with a value, and not with another column.',
        url: CQL,
      },
      'function of a column': {
        text: 'In a write or a condition, CQL cannot apply `*`, `/`, `min`, `max` or `floor` to a column. Read the row, and compute the value from its names.',
        url: CQL,
      },
      'default for a column': {
        text: 'CQL has no `coalesce`. Give the column a value when you insert the row.',
        url: CQL,
      },
      'value from another column': {
        text: 'CQL can add to a column, but cannot compute it from another.',
        url: CQL,
      },
      'result of a write': {
        text: 'A Cassandra write returns no values when it applies. Read first, and make the write conditional on what you read.',
        url: CQL,
      },
      'sort outside the key': {
        text: 'Cassandra can sort only by a column of the key that follows the partition key, and only if the condition gives all the columns before it.',
        url: CQL,
      },
      'isolation level': NO_ISOLATION_LEVELS,
      'transaction across partitions': {
        isStricter: true,
        text: 'Cassandra has no transactions beyond a conditional batch, which stays in one partition of one table. Give the rows one partition, or write them separately.',
        url: CQL,
      },
      'query in a transaction': {
        isStricter: true,
        text: 'A Cassandra batch names each of its rows by its whole key, and cannot run a query.',
        url: CQL,
      },
      'result of a transaction': {
        text: 'A Cassandra batch returns no values when it applies, so nothing can use what one of its statements read or wrote.',
        url: CQL,
      },
      'row twice in a transaction': {
        isStricter: true,
        text: 'The statements of a Cassandra batch share a timestamp, so two on the same row don’t apply in order. Combine them into one.',
        url: CQL,
      },
    },
    transactions: {
      isInteractive: false,
      canRollBack: true,
      isCanceledByCondition: true,
      text: 'A transaction is a conditional batch, which is one atomic step. It writes nothing if any condition fails, even one without an `else`.',
      url: CQL,
    },
    consensus: {
      text: 'A condition, an `update`, an upsert with `set` or a transaction needs Paxos. A plain write with a later timestamp could override such a write, so every write to that table is run and charged as a lightweight transaction.',
      url: CQL,
    },
    failover: {
      hasOwnCopies: true,
      text: 'Cassandra keeps three copies of each row, and two of them still make a quorum. The judge doesn’t count the extra load on the other nodes.',
      url: CASSANDRA_REPLICATION,
    },
    expiry: {
      isClearedByOverwrite: true,
      text: 'Rows expire on time. Writing a row again replaces or removes its TTL.',
      url: CQL,
    },
    clock: {
      isShared: false,
      text: 'Of two plain writes, Cassandra keeps the one with the higher timestamp. A write from a server whose clock is behind is therefore lost if it comes just after another.',
      url: CASSANDRA_REPLICATION,
    },
    nulls: {
      doPropagate: true,
      isEmptySumNull: false,
      text: 'Adding to a null column leaves it null. The `sum` of no values is 0.',
    },
    changeStream: {
      hasEveryWrite: true,
      text: `\`on change\` gets each row that was written, in order for each key, even if the write changed no value, because the log records writes without reading their rows. A write whose condition fails gives no change. ${DELETED_ROWS}`,
    },
    partition: {
      maxGb: 'cassandraPartitionGb',
      text: 'A partition is stored, compacted and repaired as a whole. The usual advice is to stay under 100 MB, and the judge rejects only one that is far larger. `split` divides it into buckets.',
      url: 'https://docs.datastax.com/en/cassandra-oss/2.2/cassandra/planning/planPlanningPartitionSize.html',
    },
    differences: [
      {
        text: 'Cassandra’s own change log has only the changed cells, once on each replica and in no common order. `on change` stands for a connector that removes the copies, orders the changes by timestamp and completes the row.',
        url: 'https://cassandra.apache.org/doc/latest/cassandra/managing/operating/cdc.html',
      },
      {
        text: 'An upsert with `set` or `where` stands for a conditional update and a conditional insert, which the service tries in turn until one of them decides.',
      },
      {
        text: 'Stricter: there are no counter columns, which allow no condition, TTL, assignment or ordinary column beside them. An increment is a lightweight transaction on an integer, for which Cassandra accepts `n + -1` but not `n - 1`.',
      },
      {
        text: 'Stricter: a plain CQL `UPDATE` creates a missing row. Here, `update` stands for the conditional form, which doesn’t and costs more. Use an upsert for the plain one.',
      },
    ],
  },

  s3: {
    title: 'S3',
    refusals: {
      index: { text: 'S3 finds objects only by their keys, and has no indexes.' },
      'unique constraint': NO_UNIQUE_CONSTRAINTS,
      sequence: NO_SEQUENCES,
      'partial update': {
        text: 'An S3 object can be replaced, but not changed in part.',
        url: `${S3}/Welcome.html#ConsistencyModel`,
      },
      'write to several rows': ONE_ROW_PER_WRITE,
      'short TTL': { ...LATE_EXPIRY, url: `${S3}/lifecycle-expire-general-considerations.html` },
      transaction: NO_TRANSACTIONS,
    },
    failover: {
      hasOwnCopies: true,
      text: 'S3 stores each object across at least three Availability Zones.',
      url: `${S3}/DataDurability.html`,
    },
    changeStream: {
      hasEveryWrite: true,
      isUnordered: true,
      text: '`on change` gets each object that was created or replaced, even with the same content, and `on change or delete` also each deleted one. Events arrive at least once and in any order, even for one key. `:offset` stands for their `sequencer`.',
      url: `${S3}/notification-content-structure.html`,
    },
    partition: {
      quota: { keyName: 'prefix', isInUnits: false, read: 's3KeyReads', write: 's3KeyWrites' },
      text: 'Each prefix, which is the partition key, has a quota of reads and writes.',
      url: `${S3}/optimizing-performance.html`,
    },
    differences: [
      {
        text: 'A conditional write stands for `If-None-Match`, or for a read and then `If-Match` on the object’s ETag.',
        url: `${S3}/conditional-writes.html`,
      },
      FILTERED_EXPIRY,
    ],
  },

  opensearch: {
    title: 'OpenSearch',
    refusals: {
      'unique constraint': NO_UNIQUE_CONSTRAINTS,
      sequence: NO_SEQUENCES,
      'write to several rows': ONE_ROW_PER_WRITE,
      'short TTL': LATE_EXPIRY,
      transaction: NO_TRANSACTIONS,
      'change stream': NO_CHANGE_STREAM,
    },
    lag: {
      reads: 'all',
      seconds: 1,
      text: 'A search sees a write only after the next refresh. One starts every second and takes some time, however little, so a cache of the index can be stale for just over a second longer than its TTL.',
      url: `${OPENSEARCH}/api-reference/index-apis/refresh/`,
    },
    failover: {
      hasOwnCopies: true,
      text: 'OpenSearch keeps two copies of each shard, and the other one takes over. The judge doesn’t count the extra load on the other nodes.',
    },
    differences: [
      {
        text: 'Stricter: getting a document by its ID sees the latest write, but here every read can lag.',
        url: `${OPENSEARCH}/api-reference/document-apis/get-documents/`,
      },
      {
        text: 'A conditional write stands for a script, or for a get and then an update with `if_seq_no`. Neither lags.',
        url: `${OPENSEARCH}/api-reference/document-apis/update-document/`,
      },
      FILTERED_EXPIRY,
    ],
  },

  cdn: {
    title: 'CDN',
    refusals: {
      'work beside a hit': {
        text: 'A CDN answers a hit by itself, so the request never reaches the service, and the operation’s other statements would not run.',
        url: `${CLOUDFRONT}/HowCloudFrontWorks.html`,
      },
    },
    failover: { hasOwnCopies: true, text: 'A CDN sends requests to its other edge servers.' },
    cache: {
      place: 'edge',
      text: 'Each edge location misses separately, unless a `shield` gathers their misses.',
      url: `${CLOUDFRONT}/origin-shield.html`,
    },
    differences: [
      { text: 'Stricter: there are no edge functions or access logs, with which a real CDN can count hits.' },
    ],
  },

  local: {
    title: 'Local memory',
    refusals: {
      'unique constraint': NO_UNIQUE_CONSTRAINTS,
      'change stream': NO_CHANGE_STREAM,
      'fencing check': {
        text: 'The leases are kept elsewhere, so an instance cannot check one in the same step as it changes its memory.',
      },
      invalidation: {
        text: 'Every instance has its own local cache, and a `delete` reaches only one of them.',
      },
    },
    failover: {
      hasOwnCopies: true,
      text: 'Each instance has its own caches, rows and messages. A crash loses those of one instance, and ends its runs. A rebalance gives a key to an instance that has none of its rows, while the old owner finishes its runs and still handles its messages.',
    },
    transactions: {
      isInteractive: false,
      canRollBack: false,
      text: 'A transaction is a critical section, which is one atomic step on one instance. It has no rollback.',
    },
    memory: { text: 'It cannot be the only place for a record that must be kept.' },
    expiry: {
      isClearedByOverwrite: true,
      text: 'Rows expire on time. Replacing a whole row replaces or removes its TTL.',
    },
    cache: { place: 'instance', text: 'Each instance misses separately.' },
    differences: [
      {
        text: 'The judge tries two instances of a service, and one change of owner. A key that moves away and comes back to stale rows takes two faults, and is not tried.',
      },
      {
        text: 'The Races test keeps one copy of a local cache, as if other readers had filled it alike on every instance. It does not try two instances that have cached different values.',
      },
    ],
  },

  queue: {
    title: 'Queue',
    refusals: {},
    failover: {
      hasOwnCopies: true,
      text: 'SQS stores each message on several servers.',
      url: `${SQS}/standard-queues-at-least-once-delivery.html`,
    },
    partition: {
      hasOneConsumer: false,
      text: 'Any number of messages are handled at once, except that those with the same key go one at a time. Consumers compete for the messages, so a queue can have only one flow.',
      url: `${SQS}/FIFO-queues-understanding-logic.html`,
    },
    differences: [
      {
        text: 'SQS delays a message by at most 15 minutes, and a FIFO queue has one delay for all its messages. Any other `after` stands for a scheduler in front of the queue.',
        url: `${SQS}/sqs-message-timers.html`,
      },
    ],
  },

  stream: {
    title: 'Stream',
    refusals: {},
    failover: {
      hasOwnCopies: true,
      text: 'Each partition has three copies, and another one takes over.',
      url: `${KAFKA}#replication`,
    },
    partition: {
      hasOneConsumer: true,
      text: 'Each flow has one consumer for each partition, which handles one record at a time. With `batch`, the records share their round trips to stores, but not their calls. With `N at a time`, a consumer works on several keys at once, as a parallel consumer library does.',
      url: `${KAFKA}#intro_consumers`,
    },
  },

  workflow: {
    title: 'Workflow',
    refusals: {},
    failover: {
      hasOwnCopies: true,
      text: 'The engine records the result of each step, and another worker goes on from there. A step without a recorded result is tried again.',
      url: 'https://docs.temporal.io/workflow-activity',
    },
    differences: [
      {
        text: 'An ID is free again once its workflow has closed, as it is by default in Temporal. `unique for` stands for rejecting duplicates during the retention period. Step Functions always does that, for 90 days.',
        url: 'https://docs.temporal.io/workflow-execution/workflowid-runid',
      },
      {
        text: '`cancel at once` is Temporal’s `TRY_CANCEL`. `cancel between steps` stands for shielding each step from cancellation, so that it is retried until it has a result.',
        url: 'https://docs.temporal.io/evaluate/features/cancellation-and-termination',
      },
      {
        text: 'Each attempt evaluates `now` and `uuid()` again, as code inside a step does. Timers fire on time, and the quotas on starts and transitions, which can be raised, are not checked.',
      },
    ],
  },
};

/** A service has no contract. */
export const getContract = ({ type }: Component): Contract | undefined =>
  type === 'service' ? undefined : CONTRACTS[type];

/** Returns the contract of the store that holds a table or a cache. The leases have none. */
export function findContract(design: FlowDesign, name: string): Contract | undefined {
  const store = findStore(design, name);
  return store && getContract(store);
}

/**
 * Says why a read of a table may miss the latest writes, if it may. Only for a `plain read` does `consistent` prevent that.
 * For a read through caches, this describes the read of their table after a miss.
 */
export function findLag(
  design: FlowDesign,
  read: StatementOf<'select'>,
): 'replica' | 'search index' | 'global index' | 'plain read' | undefined {
  if (read.isOnReplica) return 'replica';
  const table = getTable(design, read.table);
  const { lag, eventualReads } = findContract(design, table.name) ?? {};
  const cache = listCacheChain(design, read.table).at(-1);
  // `ageCaches` accounts for the refresh of a search index that is behind a cache.
  if (lag?.reads === 'all') return cache ? undefined : 'search index';
  const { columns } = findStatementPath(table, read);
  const index = table.indexes.find(({ key }) => key === columns) ?? { key: columns };
  if (lag && columns.length > 0 && isGlobalIndex(table, index)) return 'global index';
  if (!eventualReads || (cache ?? read).isConsistent) return undefined;
  return design.flows.some(({ statements }) => findTransaction(statements, read)) ? undefined : 'plain read';
}

/** Whether a flow's runs arrive in order for each key, and one at a time. */
export const isOrdered = (design: FlowDesign, flow: Flow): boolean =>
  flow.trigger.kind === 'change'
    ? !findContract(design, flow.trigger.table)?.changeStream?.isUnordered
    : hasOffset(design, flow);

export const canLag = (design: FlowDesign, statement: Statement): boolean =>
  statement.verb === 'select' && findLag(design, statement) !== undefined;

/** Whether a store has only the standby and the replicas that the design gives it. */
export const needsCopies = (component: Component): boolean =>
  getContract(component)?.failover.hasOwnCopies === false;

/**
 * Lists what a failover of a component can lose.
 *
 * @param mustSurviveLoss The problem requires surviving the loss of a server. Otherwise, a store with a disk can wait for
 *   its primary to come back, and never promotes a replica.
 */
export function listWriteLosses(component: Component, mustSurviveLoss: boolean): readonly WriteLoss[] {
  const contract = getContract(component);
  const promotesReplica =
    mustSurviveLoss && getSize(component, 'replicas') > 0 && getSize(component, 'standby') === 0;
  return ((contract?.memory || promotesReplica) && contract?.failover.losses) || [];
}

/** Whether a table's writes need consensus. They all do if one depends on the row that is there, or is in a transaction. */
export function needsConsensus(design: FlowDesign, table: Table): boolean {
  if (!findContract(design, table.name)?.consensus) return false;
  const isOwn = (one: Statement) => isTableStatement(one) && one.table === table.name;
  return listStatements(design).some((one) => {
    if (one.verb === 'transaction') return listInTransaction(one.statements).some(isOwn);
    const hasSet =
      one.verb === 'insert' && typeof one.onConflict === 'object' && one.onConflict.set !== undefined;
    return isOwn(one) && (hasSet || isConditionalWrite(design, one));
  });
}
