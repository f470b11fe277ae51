/**
 * What each store promises. One declaration gives a store its rules, their explanations and their sources. The five
 * tests and the stress test read the values, verdicts quote the text, and `docs/reference/judge-catalog.md` prints both.
 * The contracts follow the vendors' documentation, and have not been run against real servers.
 */
import { type Catalog, getSize } from './catalog.ts';
import { findStore, listStatements } from './notation/names.ts';
import {
  type Component,
  type ComponentType,
  type FlowDesign,
  isTableStatement,
  listOperands,
  type Statement,
  type Table,
} from './notation/syntax.ts';

export interface Clause {
  /** Complete sentences about the store. */
  readonly text: string;
  /** The vendor's page that it is based on. Without one, it is the judge's own choice. */
  readonly url?: string;
}

/** A clause that the judge acts on. */
type Rule<Terms> = Clause & Readonly<Terms>;

/** The things that a design can ask of a store and that some store refuses. `paths.ts` recognizes each of them. */
export type TableFeature = 'index' | 'unique constraint';
export type StatementFeature =
  | 'partial update'
  | 'write to several rows'
  | 'short TTL'
  | 'partial write to an expiring row'
  | 'or'
  | 'inequality in an update'
  | 'sort outside the key';
export type CacheFeature = 'invalidation' | 'work beside a hit';
export type TransactionFeature =
  | 'transaction'
  | 'query in a transaction'
  | 'result of a transaction'
  | 'row twice in a transaction'
  | 'unhandled unique violation'
  | 'transaction across partitions';
export type Feature = TableFeature | StatementFeature | CacheFeature | TransactionFeature | 'change stream';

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
  readonly refusals: Partial<Readonly<Record<Feature, Clause>>>;
  /** Other runs can take steps in the middle of an interactive transaction. Any other is one atomic step. */
  readonly transactions?: Rule<{ isInteractive: boolean; canRollBack: boolean }>;
  /** The writes that need a round of consensus, in a store where the others don't. */
  readonly consensus?: Clause;
  /** Which reads lag, besides those that say `on replica`, and for how long if there is a known delay. */
  readonly lag?: Rule<{ reads: 'global indexes' | 'all'; seconds?: number }>;
  /** Unless a store keeps its own copies, it has only the standby and the replicas that the design gives it. */
  readonly failover: Rule<{ hasOwnCopies: boolean; losses?: readonly WriteLoss[] }>;
  /** Data that is held in memory satisfies no retention requirement, and reading it is not a database read. */
  readonly memory?: Clause;
  readonly expiry?: Rule<{ isClearedByOverwrite: boolean }>;
  /** Whether `now` is the store's own clock. Otherwise, it is that of the server that sends the statement. */
  readonly clock?: Rule<{ isShared: boolean }>;
  /** Whether arithmetic on a null column and a sum of no values give null. Otherwise, null counts as 0. */
  readonly nulls?: Rule<{ doPropagate: boolean }>;
  readonly changeStream?: Clause;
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
const NO_TRANSACTIONS = { text: 'It has no transactions.' };
const NO_CHANGE_STREAM = { text: 'It keeps no log of changes that a consumer could resume after a crash.' };
const ONE_ROW_PER_WRITE = {
  text: 'It changes one row at a time, so the condition must give the whole key.',
};
const LATE_EXPIRY = {
  text: 'It removes expired rows in the background, up to days late, so its TTL is good only for retention of a day or more.',
};
const CHANGED_ROWS = {
  text: '`on change` gets each row that was inserted or changed, in order for each key. It never gets a delete or a write that changes nothing.',
};

export const CONTRACTS: Readonly<Record<Exclude<ComponentType, 'service'>, Contract>> = {
  postgres: {
    title: 'PostgreSQL',
    refusals: {
      'short TTL': LATE_EXPIRY,
      'unhandled unique violation': {
        text: 'An update or an upsert that breaks a unique constraint raises an error that aborts its transaction, so one that writes such a column there needs an `else`.',
        url: `${POSTGRES}/sql-insert.html`,
      },
    },
    transactions: {
      isInteractive: true,
      canRollBack: true,
      text: 'A transaction runs at read committed. Writes, `for update` and an upsert whose condition fails lock their rows until it ends. A statement that waited for a lock checks its condition again, but keeps the order in which it first found the rows.',
      url: `${POSTGRES}/transaction-iso.html`,
    },
    failover: {
      hasOwnCopies: false,
      losses: ['lose last write'],
      text: 'A `standby` is synchronous, so a failover to it loses nothing. A replica is asynchronous, so promoting one can lose a commit that was acknowledged. That happens if there is no standby and the problem requires surviving the loss of a server.',
      url: `${POSTGRES}/warm-standby.html#SYNCHRONOUS-REPLICATION`,
    },
    clock: {
      isShared: true,
      text: '`now` is the database server’s clock, so the skew between the services’ clocks doesn’t affect it.',
      url: `${POSTGRES}/functions-datetime.html#FUNCTIONS-DATETIME-CURRENT`,
    },
    nulls: {
      doPropagate: true,
      text: 'Arithmetic on a null column gives null, and so does the `sum` of no values.',
      url: `${POSTGRES}/functions-aggregate.html`,
    },
    changeStream: CHANGED_ROWS,
    partition: {
      locksRows: true,
      text: 'The writers of one row take turns, and each holds its lock until it commits.',
      url: `${POSTGRES}/explicit-locking.html#LOCKING-ROWS`,
    },
    differences: [
      {
        text: 'Stricter: logical decoding also reports deletes and updates that change nothing. A design cannot rely on either, as if its consumer filtered them out.',
        url: `${POSTGRES}/logicaldecoding-explanation.html`,
      },
      {
        text: 'Stricter: in a transaction, the `else` for a unique violation is required even where the values could never collide. Outside one, the service is taken to catch the error, and the write matches no row.',
      },
      {
        text: '`on conflict do nothing` stands for the form without a conflict target, which covers every unique constraint. With a target, a collision on another constraint raises an error, even between identical concurrent inserts.',
        url: `${POSTGRES}/sql-insert.html`,
      },
    ],
  },

  dynamodb: {
    title: 'DynamoDB',
    refusals: {
      'unique constraint': NO_UNIQUE_CONSTRAINTS,
      'write to several rows': { ...ONE_ROW_PER_WRITE, url: `${DYNAMODB}/WorkingWithItems.html` },
      'short TTL': { ...LATE_EXPIRY, url: `${DYNAMODB}/TTL.html` },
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
      text: 'A transaction is one atomic step, and writes nothing if a condition fails.',
      url: `${DYNAMODB}/transaction-apis.html`,
    },
    lag: {
      reads: 'global indexes',
      text: 'An index that doesn’t start with the partition key is global, and is updated after the write has returned.',
      url: `${DYNAMODB}/GSI.html`,
    },
    failover: {
      hasOwnCopies: true,
      text: 'DynamoDB keeps each partition in three Availability Zones, and elects a new leader if it must.',
      url: 'https://www.usenix.org/conference/atc22/presentation/elhemali',
    },
    changeStream: CHANGED_ROWS,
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
      },
    ],
  },

  redis: {
    title: 'Redis',
    refusals: { 'unique constraint': NO_UNIQUE_CONSTRAINTS, 'change stream': NO_CHANGE_STREAM },
    transactions: {
      isInteractive: false,
      canRollBack: false,
      text: 'A transaction is a script, which is one atomic step. It has no rollback, so an exit keeps the writes that came before it.',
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
      text: '`now` is the Redis server’s clock, which a script reads with `TIME`.',
      url: `${REDIS}/commands/time/`,
    },
    cache: { place: 'server', text: 'All instances share one cache, which a service fills after a miss.' },
  },

  cassandra: {
    title: 'Cassandra',
    refusals: {
      'unique constraint': NO_UNIQUE_CONSTRAINTS,
      'write to several rows': ONE_ROW_PER_WRITE,
      'partial write to an expiring row': {
        text: 'Cassandra expires each cell separately, so a row that was changed in part would later lose its other columns. In a table with a TTL, write whole rows.',
        url: CQL,
      },
      or: { text: 'CQL has no `or`. Use `in` for several values of one column.', url: CQL },
      'inequality in an update': {
        text: 'In Cassandra, `!=` also holds for a row that doesn’t exist, which the update then creates. List the allowed values with `in`.',
      },
      'sort outside the key': {
        text: 'Cassandra can sort only by the columns of the key that follow the partition key.',
        url: CQL,
      },
      'transaction across partitions': {
        text: 'Cassandra has no transactions beyond a conditional batch, which stays in one partition of one table.',
        url: CQL,
      },
      'query in a transaction': {
        text: 'A Cassandra batch names each of its rows by its whole key, and cannot run a query.',
        url: CQL,
      },
      'result of a transaction': {
        text: 'A Cassandra batch returns no values when it applies, so nothing can use what one of its statements read or wrote.',
        url: CQL,
      },
      'row twice in a transaction': {
        text: 'The statements of a Cassandra batch share a timestamp, so two on the same row don’t apply in order.',
        url: CQL,
      },
    },
    transactions: {
      isInteractive: false,
      canRollBack: true,
      text: 'A transaction is a conditional batch, which is one atomic step and writes nothing if a condition fails.',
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
    changeStream: CHANGED_ROWS,
    partition: {
      maxGb: 'cassandraPartitionGb',
      text: 'A partition is stored, compacted and repaired as a whole. The usual advice is to stay under 100 MB, and the judge rejects only one that is far larger. `split` divides it into buckets.',
      url: 'https://docs.datastax.com/en/cassandra_win/2.2/cassandra/planning/planPlanningPartitionSize.html',
    },
    differences: [
      {
        text: 'Stricter: a partial write to a table with a TTL, and `!=` in an `update`, are refused even where the real behavior would be harmless.',
      },
      {
        text: 'Stricter: there are no counter columns, which allow no condition, TTL, assignment or ordinary column beside them. An increment is a lightweight transaction on an integer.',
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
    changeStream: CHANGED_ROWS,
    partition: {
      quota: { keyName: 'prefix', isInUnits: false, read: 's3KeyReads', write: 's3KeyWrites' },
      text: 'Each prefix, which is the first column of the key, has a quota of reads and writes.',
      url: `${S3}/optimizing-performance.html`,
    },
    differences: [
      {
        text: 'Not modeled: S3’s event notifications can arrive out of order.',
        url: `${S3}/notification-content-structure.html`,
      },
    ],
  },

  opensearch: {
    title: 'OpenSearch',
    refusals: {
      'unique constraint': NO_UNIQUE_CONSTRAINTS,
      'write to several rows': ONE_ROW_PER_WRITE,
      'short TTL': LATE_EXPIRY,
      transaction: NO_TRANSACTIONS,
      'change stream': NO_CHANGE_STREAM,
    },
    lag: {
      reads: 'all',
      seconds: 1.1,
      text: 'A search sees a write only after the next refresh. One starts every second, and we assume that it takes 100 ms. A cache of the index can be stale for that much longer than its TTL.',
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
    title: 'Local cache',
    refusals: {
      invalidation: {
        text: 'Every instance has its own local cache, and a `delete` reaches only one of them.',
      },
    },
    failover: {
      hasOwnCopies: true,
      text: 'Each instance has its own copy of this cache, so the others keep theirs.',
    },
    cache: { place: 'instance', text: 'Each instance misses separately.' },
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
      text: 'Any number of messages are handled at once, except that those with the same key go one at a time.',
      url: `${SQS}/FIFO-queues-understanding-logic.html`,
    },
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
      text: 'Each flow has one consumer for each partition, which handles one record at a time. With `batch`, the records share their round trips to stores, but not their calls.',
      url: `${KAFKA}#intro_consumers`,
    },
    differences: [
      {
        text: 'Stricter: a consumer library can work on several keys of a partition at once. To get that here, pass the work to a queue.',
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
    if (one.verb === 'transaction') return one.statements.some(isOwn);
    if (!isOwn(one)) return false;
    if (one.verb === 'insert')
      return (
        typeof one.onConflict !== 'object' || one.onConflict.set !== undefined || one.where !== undefined
      );
    if (one.verb === 'delete')
      return one.exit !== undefined || listOperands(one.where).length > 2 * table.key.length;
    return one.verb === 'update';
  });
}
