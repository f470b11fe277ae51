import type { StatesByRole } from '@quorum/sim';
import { pickRandomElement } from '@quorum/sim';
import { createDynamoDbAppProtocol, createPlannedDynamoDbOperation } from '../app.ts';
import type { GsiParams } from './params.ts';
import { createBaseTableProtocol, createGsiProtocol } from './protocol.ts';

/** The statuses that an order goes through, in order. */
export const ORDER_STATUSES = ['placed', 'paid', 'packed', 'shipped', 'delivered'];

/**
 * `app1` advances one order through its statuses in the table, while the other applications query the index.
 */
const orderAppProtocol = createDynamoDbAppProtocol<GsiParams>({
  planNext(ctx, startedCount) {
    if (ctx.nodeId !== 'app1')
      return createPlannedDynamoDbOperation('query', pickRandomElement(ctx, ORDER_STATUSES));
    const status = ORDER_STATUSES[startedCount];
    return status === undefined ? undefined : createPlannedDynamoDbOperation('put', 'o1', status);
  },
  chooseServers: (ctx, { operation: { f } }) => ctx.nodesWithRole(f === 'query' ? 'gsi' : 'base'),
});

export const gsiRoles = {
  base: createBaseTableProtocol(),
  gsi: createGsiProtocol(),
  'index app': orderAppProtocol,
};

export type GsiStates = StatesByRole<typeof gsiRoles>;
