import {
  arrivalsParam,
  booleanParam,
  choiceParam,
  distributionParam,
  intParam,
  LOSS_PARAM,
  latencyParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';
import { RDS_ASSUMPTIONS, RDS_LIMITS } from '@quorum/sim/aws/rds';

export const rdsParams = {
  mode: choiceParam({
    description:
      'deployment type: Multi-AZ instance (one synchronous standby), Multi-AZ cluster (two readers, one of which must acknowledge), asynchronous read replica, or Aurora (six storage replicas)',
    choices: ['instance', 'cluster', 'replica', 'aurora'],
    default: 'instance',
  }),
  replicas: intParam({
    description:
      'number of additional asynchronous read replicas; with mode=aurora, the number of readers on the shared volume',
    unit: 'instances',
    default: 0,
    min: 0,
    max: 3,
  }),
  arrivals: arrivalsParam({
    description: 'arrival pattern and rate of write transactions',
    default: 'poisson:40',
  }),
  apps: intParam({
    description: 'number of application servers sharing the load',
    unit: 'servers',
    default: 1,
    min: 1,
    max: 3,
  }),
  tick: intParam({
    description: 'window in which an application server’s transactions are batched into one group commit',
    unit: 'ms',
    default: 2000,
    min: 100,
    max: 10_000,
  }),
  clients: intParam({
    description: 'number of clients that write a row and read it back, one operation at a time',
    unit: 'clients',
    default: 1,
    min: 0,
    max: 4,
  }),
  think: distributionParam({
    description: 'think time between a client’s operations',
    default: 'uniform:1000:3000',
  }),
  reads: choiceParam({
    description:
      'whether clients read from the writer endpoint or the reader endpoint (readers and read replicas)',
    choices: ['writer', 'reader'],
    default: 'writer',
  }),
  simSeconds: numberParam({ description: 'duration of the run', unit: 's', default: 120, min: 5, max: 3600 }),
  latency: latencyParam('uniform:0.5:1.5', 'one-way latency between Availability Zones'),
  disk: distributionParam({ description: 'latency of a durable disk write', default: 'uniform:0.5:1.5' }),
  loss: LOSS_PARAM,
  apply: distributionParam({
    description:
      'time for a reader or read replica to apply one transaction; transactions are applied serially',
    default: `fixed:${RDS_ASSUMPTIONS.apply.value}`,
  }),
  link: numberParam({
    description:
      'throughput of the link to an asynchronous replica, in transactions per second, or 0 for unlimited',
    unit: 'per second',
    default: 0,
    min: 0,
    max: 100_000,
  }),
  heartbeat: intParam({
    description: 'interval between the primary’s heartbeats to RDS (not documented)',
    unit: 'ms',
    default: RDS_ASSUMPTIONS.heartbeat.value,
    min: 100,
    max: 60_000,
  }),
  lease: intParam({
    description:
      'how long the primary can keep serving after its last acknowledged heartbeat (an assumed fencing mechanism)',
    unit: 'ms',
    default: RDS_ASSUMPTIONS.lease.value,
    min: 200,
    max: 120_000,
  }),
  deadAfter: intParam({
    description: 'time without a heartbeat before RDS declares the primary failed (not documented)',
    unit: 'ms',
    default: RDS_ASSUMPTIONS.deadAfter.value,
    min: 300,
    max: 300_000,
  }),
  operator: numberParam({
    description:
      'time until an operator promotes the replica, or 0 for never; RDS does not promote it automatically (mode=replica)',
    unit: 's',
    default: 15,
    min: 0,
    max: 3600,
  }),
  promoteInstance: distributionParam({
    description: `time to start the database on the standby; a full failover typically takes ${RDS_LIMITS.minInstanceFailover.value}–${RDS_LIMITS.maxInstanceFailover.value} s (mode=instance)`,
    default: RDS_ASSUMPTIONS.promoteInstance.value,
  }),
  promoteCluster: distributionParam({
    description: `time to promote a reader to writer; a full failover typically takes under ${RDS_LIMITS.maxClusterFailover.value} s (mode=cluster)`,
    default: RDS_ASSUMPTIONS.promoteCluster.value,
  }),
  promoteReplica: distributionParam({
    description:
      'time to promote and reboot a read replica; AWS says several minutes or longer (mode=replica)',
    default: RDS_ASSUMPTIONS.promoteReplica.value,
  }),
  promoteAurora: distributionParam({
    description: `time to promote a reader to writer; a full failover typically takes under ${RDS_LIMITS.maxAuroraFailover.value} s and often under 30 s (mode=aurora)`,
    default: RDS_ASSUMPTIONS.promoteAurora.value,
  }),
  syncTimeout: intParam({
    description:
      'how long the primary waits for the standby before asking to continue without it; not documented (mode=instance)',
    unit: 'ms',
    default: RDS_ASSUMPTIONS.syncTimeout.value,
    min: 100,
    max: 120_000,
  }),
  ttl: numberParam({
    description: 'TTL of the endpoint’s DNS record',
    unit: 's',
    default: RDS_LIMITS.ttl.value,
    min: 0,
    max: 3600,
  }),
  clientTtl: numberParam({
    description:
      'how long the last application server and the last client cache the address, or -1 to honor the record’s TTL',
    unit: 's',
    default: -1,
    min: -1,
    max: 86_400,
  }),
  timeout: intParam({
    description: 'how long a client waits for a response before dropping its connection',
    unit: 'ms',
    default: 3000,
    min: 50,
    max: 60_000,
  }),
  proxy: booleanParam({
    description:
      'whether to use RDS Proxy, which finds the writer itself and holds requests during a failover',
    default: false,
  }),
  borrow: numberParam({
    description: 'how long RDS Proxy lets a request wait for a database connection (ConnectionBorrowTimeout)',
    unit: 's',
    default: RDS_LIMITS.borrowTimeout.value,
    min: 1,
    max: 300,
  }),
};

export type RdsParams = ParamValues<typeof rdsParams>;

/**
 * Returns the ids of the instances that can become the writer in a failover. The first one is the initial
 * writer.
 */
export function listWriterCandidates(params: RdsParams): string[] {
  const count = { instance: 2, cluster: 3, replica: 1, aurora: 1 + params.replicas }[params.mode];
  return Array.from({ length: count }, (_, i) => `db${i + 1}`);
}

/** Returns the ids of the asynchronous read replicas. */
export function listReadReplicas(params: RdsParams): string[] {
  if (params.mode === 'aurora') return [];
  const candidateCount = listWriterCandidates(params).length;
  return Array.from({ length: params.replicas }, (_, i) => `db${candidateCount + i + 1}`);
}

export const listAuroraStorageNodes = (params: RdsParams): string[] =>
  params.mode === 'aurora'
    ? Array.from({ length: RDS_LIMITS.auroraCopies.value }, (_, i) => `s${i + 1}`)
    : [];

/** Behind a proxy, the caller's timeout also covers the time that the proxy may hold a request. */
export const getCallerTimeoutMs = (params: RdsParams): number =>
  params.proxy ? params.borrow * 1000 + params.timeout : params.timeout;

/**
 * Checks whether the old primary is stopped before a new one serves. Promoting a read replica does not stop
 * its source.
 */
export const hasPrimaryFencing = (params: RdsParams): boolean => params.mode !== 'replica';
