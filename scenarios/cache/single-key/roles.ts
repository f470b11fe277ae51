import type { StatesByRole } from '@quorum/sim';
import { createCacheProtocol } from './cache.ts';
import { appProtocol, writerProtocol } from './clients.ts';
import { databaseProtocol } from './database.ts';

export const singleKeyRoles = {
  app: appProtocol,
  cache: createCacheProtocol(),
  database: databaseProtocol,
  writer: writerProtocol,
};

export type SingleKeyStates = StatesByRole<typeof singleKeyRoles>;
