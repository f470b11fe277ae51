import type { StatesByRole } from '@quorum/sim';
import { DEFAULT_RESHARDING_RULES } from '../shards.ts';
import { createLeaseTableProtocol, DEFAULT_LEASE_TABLE_RULES } from './lease-table.ts';
import { orderedProducerProtocol } from './producer.ts';
import { DEFAULT_KCL_WORKER_RULES } from './state.ts';
import { createKclSourceStreamProtocol } from './stream.ts';
import { createKclWorkerProtocol } from './worker.ts';

export const kclRoles = {
  writer: orderedProducerProtocol,
  log: createKclSourceStreamProtocol(DEFAULT_RESHARDING_RULES),
  leases: createLeaseTableProtocol(DEFAULT_LEASE_TABLE_RULES),
  worker: createKclWorkerProtocol(DEFAULT_KCL_WORKER_RULES),
};

export type KclStates = StatesByRole<typeof kclRoles>;
