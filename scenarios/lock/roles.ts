import type { StatesByRole } from '../../src/sim/scenario.ts';
import { createLockClientProtocol } from './client.ts';
import { createLockServerProtocol } from './server.ts';
import { createFencedStorageProtocol } from './storage.ts';

export const lockRoles = {
  server: createLockServerProtocol(),
  storage: createFencedStorageProtocol(),
  client: createLockClientProtocol(),
};

export type LockStates = StatesByRole<typeof lockRoles>;
