/**
 * The published values of Amazon RDS and Aurora. Where AWS gives only a total, such as the failover time, its
 * components are our assumptions and are listed in RDS_ASSUMPTIONS.
 */
import {
  type AwsAssumedValue,
  type AwsPublishedValue,
  createAwsDocsCitationFactory,
  defineAwsPublishedValue,
} from './constant.ts';

const guide = createAwsDocsCitationFactory(
  'https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide',
  '2026-11',
);
const auroraGuide = createAwsDocsCitationFactory(
  'https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide',
  '2026-11',
);
const FAILOVER = guide('Failing over a Multi-AZ DB instance', 'Concepts.MultiAZ.Failover');
const QUORUM = {
  source: 'Verbitski et al., SIGMOD 2017, §2.1; Aurora under the hood: quorums and correlated failure',
  url: 'https://aws.amazon.com/blogs/database/amazon-aurora-under-the-hood-quorum-and-correlated-failure/',
  accessedOn: '2026-11',
};

export const RDS_LIMITS = {
  minInstanceFailover: defineAwsPublishedValue(
    60,
    's',
    'lower end of the typical failover time for a Multi-AZ DB instance; a long recovery or large transactions can push it past 120 s',
    FAILOVER,
  ),
  maxInstanceFailover: defineAwsPublishedValue(
    120,
    's',
    'upper end of the typical failover time for a Multi-AZ DB instance',
    FAILOVER,
  ),
  maxClusterFailover: defineAwsPublishedValue(
    35,
    's',
    'typical upper bound on failover time for a Multi-AZ DB cluster; failover completes once the readers have applied outstanding transactions',
    guide('Failing over a Multi-AZ DB cluster', 'multi-az-db-clusters-concepts-failover'),
  ),
  maxAuroraFailover: defineAwsPublishedValue(
    60,
    's',
    'typical upper bound on Aurora failover time when there is a replica to promote; it often takes less than 30 s',
    auroraGuide('High availability for Amazon Aurora', 'Concepts.AuroraHighAvailability', '2026-12'),
  ),
  auroraCopies: defineAwsPublishedValue(
    6,
    'copies',
    'replicas of each segment, two in each of three Availability Zones',
    auroraGuide(
      'Verbitski et al., SIGMOD 2017, §2.1; High availability for Amazon Aurora',
      'Concepts.AuroraHighAvailability',
    ),
  ),
  auroraWrite: defineAwsPublishedValue(
    4,
    'copies',
    'write quorum, the number of replicas that must store a log record before it is durable',
    QUORUM,
  ),
  auroraRead: defineAwsPublishedValue(
    3,
    'copies',
    'read quorum, used for recovery and repair; it overlaps every write quorum because 3 + 4 > 6',
    QUORUM,
  ),
  ttl: defineAwsPublishedValue(
    5,
    's',
    'TTL of an Aurora endpoint’s DNS record; for RDS endpoints, AWS recommends caching for at most 60 s',
    {
      source:
        'AWS re:Post knowledge center: redirected to the reader instance; Setting the JVM TTL for DNS name lookups',
      url: 'https://repost.aws/knowledge-center/aurora-mysql-redirected-endpoint-writer',
      accessedOn: '2026-11',
    },
  ),
  borrowTimeout: defineAwsPublishedValue(
    120,
    's',
    'default time that RDS Proxy lets a request wait for a pooled connection (at most 300 s); this model also applies it while there is no writer',
    guide('RDS Proxy: connection considerations (ConnectionBorrowTimeout)', 'rds-proxy-connections'),
  ),
  maxReplicas: defineAwsPublishedValue(
    15,
    'read replicas',
    'maximum read replicas per source for RDS for MySQL, MariaDB and PostgreSQL',
    {
      source: 'Amazon RDS Read Replicas',
      url: 'https://aws.amazon.com/rds/features/read-replicas/',
      accessedOn: '2026-11',
    },
  ),
} as const satisfies Record<string, AwsPublishedValue>;

/** Our assumptions for values that AWS does not publish. Each is a scenario parameter. */
export const RDS_ASSUMPTIONS = {
  heartbeat: {
    value: 4000,
    unit: 'ms',
    rationale: 'AWS does not document how often RDS checks an instance’s health',
  },
  deadAfter: {
    value: 10_000,
    unit: 'ms',
    rationale: 'AWS does not document how long RDS waits before declaring an instance failed',
  },
  lease: {
    value: 9000,
    unit: 'ms',
    rationale:
      'AWS does not document how the old primary is fenced, so this model uses a lease that RDS renews',
  },
  promoteInstance: {
    value: 'uniform:52000:78000',
    unit: 'ms',
    rationale:
      'covers starting the database on the standby’s volume and crash recovery; chosen so that failover takes 60–120 s',
  },
  promoteCluster: {
    value: 'uniform:8000:14000',
    unit: 'ms',
    rationale:
      'the reader is already running and only has to become the writer; chosen so that failover takes less than 35 s',
  },
  promoteReplica: {
    value: 'uniform:20000:30000',
    unit: 'ms',
    rationale:
      'AWS says it takes several minutes or longer, including a reboot; shortened to fit the diagram',
  },
  promoteAurora: {
    value: 'uniform:4000:8000',
    unit: 'ms',
    rationale:
      'the storage layer applies the log, so there is nothing to replay; chosen so that failover takes less than 30 s, as it often does',
  },
  syncTimeout: {
    value: 6000,
    unit: 'ms',
    rationale: 'AWS does not document how long a primary waits for its standby before continuing without it',
  },
  apply: {
    value: 2,
    unit: 'ms',
    rationale: 'this depends on the transactions, the indexes and whether changes are applied in parallel',
  },
} as const satisfies Record<string, AwsAssumedValue>;
