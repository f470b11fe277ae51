import type { Mutant } from '@quorum/sim';
import { createAppServerProtocol } from './app.ts';
import { createDbClientProtocol } from './client.ts';
import { createRdsControlPlaneProtocol } from './control-plane.ts';
import { createDbInstanceProtocol } from './db.ts';
import { DEFAULT_DB_DRIVER_RULES } from './driver.ts';
import { DEFAULT_RDS_CONTROL_PLANE_RULES, type RdsControlPlaneRules } from './failover.ts';
import { type DbInstanceRules, DEFAULT_DB_INSTANCE_RULES } from './instance.ts';
import type { rdsParams } from './params.ts';

const mutateInstances = (changes: Partial<DbInstanceRules>) => ({
  db: createDbInstanceProtocol({ ...DEFAULT_DB_INSTANCE_RULES, ...changes }),
});
const mutateControlPlane = (changes: Partial<RdsControlPlaneRules>) => ({
  rds: createRdsControlPlaneProtocol({ ...DEFAULT_RDS_CONTROL_PLANE_RULES, ...changes }),
});

export const mutants: Readonly<Record<string, Mutant<typeof rdsParams>>> = {
  'acknowledges-early': {
    description: 'the primary acknowledges a commit before the standby has it',
    breaks: 'no acknowledged commit is lost',
    roles: mutateInstances({ waitsForReplicas: false }),
    preset: 'partition',
  },
  'zero-acks': {
    description: 'the cluster’s writer commits without waiting for any reader',
    breaks: 'no acknowledged commit is lost',
    roles: mutateInstances({ waitsForReplicas: false }),
    preset: 'cluster-failover',
    settings: { loss: 0.3 },
  },
  'promotes-any-reader': {
    description: 'the first reader to respond is promoted, even if it is behind',
    breaks: 'no acknowledged commit is lost',
    roles: mutateControlPlane({ promotesMostUpToDate: false }),
    preset: 'cluster-failover',
    settings: { loss: 0.3 },
  },
  'write-quorum-of-three': {
    description: 'Aurora uses a write quorum of three, which a read quorum of three can miss',
    breaks: 'no acknowledged commit is lost',
    roles: mutateInstances({ writeQuorum: 3 }),
    preset: 'aurora-split',
  },
  'no-fencing': {
    description: 'a primary keeps accepting writes after losing contact with RDS',
    breaks: 'single primary',
    roles: mutateInstances({ requiresLease: false }),
    preset: 'partition',
  },
  'reads-the-standby': {
    description: 'the standby serves reads to clients that are still connected to it',
    breaks: 'the standby serves no reads',
    roles: mutateInstances({ standbyRejectsReads: false }),
    preset: 'multi-az-failover',
    settings: { clientTtl: 600 },
  },
  'skips-a-record': {
    description: 'a replica skips a log record that it could not apply',
    breaks: 'logs are ordered and gap-free',
    roles: mutateInstances({ neverSkipsLogRecords: false }),
    preset: 'replica-lag',
  },
  'skips-log-replay': {
    description: 'a promoted reader accepts writes before applying the log it has received',
    breaks: 'read-your-writes',
    roles: mutateInstances({ appliesLogBeforeOpening: false }),
    preset: 'cluster-failover',
    settings: { reads: 'writer', apply: 'fixed:40' },
  },
  'caches-dns-forever': {
    description: 'the driver resolves the endpoint once and caches the address forever',
    breaks: 'clients reconnect',
    roles: {
      app: createAppServerProtocol({ ...DEFAULT_DB_DRIVER_RULES, refreshesDns: false }),
      client: createDbClientProtocol({ ...DEFAULT_DB_DRIVER_RULES, refreshesDns: false }),
    },
    preset: 'cached-dns',
    settings: { clientTtl: -1 },
  },
  'skips-dns-update': {
    description: 'the DNS record is not updated after a failover',
    breaks: 'clients reconnect',
    roles: mutateControlPlane({ updatesDns: false }),
    preset: 'cached-dns',
    settings: { clientTtl: -1 },
  },
  'never-fails-over': {
    description: 'RDS never fails over when the primary goes down',
    breaks: 'writes resume',
    roles: mutateControlPlane({ failsOver: false }),
    preset: 'cached-dns',
  },
};
