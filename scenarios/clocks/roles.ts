import type { StatesByRole } from '../../src/sim/scenario.ts';
import { lwwClientProtocol } from './client.ts';
import { createLeaseHolderProtocol, leaseServerProtocol, ntpServerProtocol } from './lease.ts';
import { createTimestampingProcessProtocol } from './process.ts';
import { createLwwReplicaProtocol } from './register.ts';

export const clocksRoles = {
  process: createTimestampingProcessProtocol(),
  replica: createLwwReplicaProtocol(),
  client: lwwClientProtocol,
  time: ntpServerProtocol,
  lock: leaseServerProtocol,
  holder: createLeaseHolderProtocol(),
};

export type ClocksStates = StatesByRole<typeof clocksRoles>;
