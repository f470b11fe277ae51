import type { ScenarioPreset } from '@quorum/sim';
import type { rdsParams } from './params.ts';

const PRIMARY_CRASH = { at: 15_000, fault: 'crash', nodes: ['db1'] } as const;
const restartPrimaryAt = (at: number) => ({ at, fault: 'restart', nodes: ['db1'] }) as const;

export const rdsPresets = {
  'multi-az-failover': {
    title: 'Multi-AZ failover to the standby',
    description:
      'No acknowledged commits are lost, but failure detection, crash recovery and the DNS update keep writes down for over a minute.',
    faults: [PRIMARY_CRASH, restartPrimaryAt(104_000)],
  },
  'cluster-failover': {
    title: 'Multi-AZ cluster failover to a reader',
    description:
      'The readers are already running, so promoting the most up-to-date one takes only seconds. Compare with multi-az-failover.',
    settings: { mode: 'cluster', reads: 'reader' },
    faults: [PRIMARY_CRASH, restartPrimaryAt(104_000)],
  },
  'replica-lag': {
    title: 'A read replica cannot keep up',
    description:
      'A write spike exceeds what the replica’s single thread can apply, so reads from the replica are many seconds stale.',
    settings: {
      mode: 'replica',
      replicas: 1,
      reads: 'reader',
      arrivals: 'burst:20:4:15',
      apply: 'fixed:25',
      simSeconds: 72,
    },
  },
  'promote-replica-loss': {
    title: 'Promoting a lagging replica loses data',
    description:
      'The replication link is slower than the write rate. When the primary fails, acknowledged commits that were not yet replicated are lost.',
    settings: { mode: 'replica', replicas: 1, link: 30, simSeconds: 110 },
    faults: [{ at: 40_000, fault: 'crash', nodes: ['db1'] }],
  },
  'promote-split-brain': {
    title: 'Split brain after promoting a replica',
    description:
      'Promotion does not fence the old primary. app2 has cached its address, so both databases accept writes once db1 restarts.',
    settings: { mode: 'replica', replicas: 1, apps: 2, clientTtl: 600, clients: 0, simSeconds: 110 },
    faults: [{ at: 20_000, fault: 'crash', nodes: ['db1'] }, restartPrimaryAt(80_000)],
  },
  partition: {
    title: 'A network partition isolates the primary',
    description:
      'db1 and app1 are partitioned from the rest. db1 cannot commit without its standby, and it fences itself before RDS fails over.',
    settings: { apps: 2 },
    faults: [
      { at: 15_000, fault: 'partition', groups: [['db1', 'app1'], ['@rest']] },
      { at: 100_000, fault: 'heal' },
    ],
  },
  'cached-dns': {
    title: 'Cached DNS prolongs an outage',
    description:
      'Failover takes about 30 s, but app2 stays down much longer because it caches the old address for 90 s.',
    settings: { mode: 'cluster', apps: 2, clientTtl: 90, clients: 0, reads: 'reader' },
    faults: [PRIMARY_CRASH],
  },
  'rds-proxy': {
    title: 'Failover with RDS Proxy',
    description:
      'The proxy holds requests while it finds the new writer without DNS. Only in-flight commits are in doubt. Compare with proxy=off.',
    settings: { mode: 'cluster', proxy: true, clients: 1, simSeconds: 70 },
    faults: [PRIMARY_CRASH],
  },
  aurora: {
    title: 'Aurora loses a zone plus one replica',
    description:
      'Writes continue on four of six replicas after a zone fails. Losing one more stops writes, but no data is lost.',
    settings: { mode: 'aurora', replicas: 1, tick: 3000, simSeconds: 90, clients: 0 },
    faults: [
      { at: 13_000, fault: 'crash', nodes: ['s5', 's6'] },
      { at: 28_000, fault: 'crash', nodes: ['s4'] },
      { at: 42_000, fault: 'restart', nodes: ['s4'] },
      { at: 58_000, fault: 'crash', nodes: ['db1'] },
    ],
  },
  'aurora-split': {
    title: 'A partition splits Aurora’s replicas evenly',
    description:
      'Each side has three of six replicas, which is a read quorum but not a write quorum. Writes stop until the partition heals.',
    settings: { mode: 'aurora', replicas: 1, tick: 3000, simSeconds: 70, clients: 0 },
    faults: [
      {
        at: 13_000,
        fault: 'partition',
        groups: [
          ['app', 'db1', 's1', 's2', 's3'],
          ['@rest', 'rds', 'dns'],
        ],
      },
      { at: 43_000, fault: 'heal' },
    ],
  },
} as const satisfies Record<string, ScenarioPreset<typeof rdsParams>>;
