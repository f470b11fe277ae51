import type { StatesByRole } from '@quorum/sim';
import { createAppServerProtocol } from './app.ts';
import { createDbClientProtocol } from './client.ts';
import { createRdsControlPlaneProtocol } from './control-plane.ts';
import { createDbInstanceProtocol } from './db.ts';
import { endpointDnsProtocol } from './dns.ts';
import { rdsProxyProtocol } from './proxy.ts';
import { auroraStorageProtocol } from './storage-node.ts';

export const rdsRoles = {
  app: createAppServerProtocol(),
  client: createDbClientProtocol(),
  proxy: rdsProxyProtocol,
  db: createDbInstanceProtocol(),
  store: auroraStorageProtocol,
  rds: createRdsControlPlaneProtocol(),
  dns: endpointDnsProtocol,
  plane: createRdsControlPlaneProtocol(),
  names: endpointDnsProtocol,
};

export type RdsStates = StatesByRole<typeof rdsRoles>;
