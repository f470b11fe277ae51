import type { StatesByRole } from '@quorum/sim';
import { describeNodesByRole } from '@quorum/sim';
import { CATALOG_DEPENDENCY_INDEX, REPORTS_DEPENDENCY_INDEX } from './params.ts';
import { createBulkheadProtocol, dependencyHealthDisplayProtocol } from './protocol.ts';
import { CORRECT_BULKHEAD_RULES } from './service.ts';

export const bulkheadRoles = {
  service: createBulkheadProtocol(CORRECT_BULKHEAD_RULES),
  dependency: dependencyHealthDisplayProtocol,
};

export type BulkheadStates = StatesByRole<typeof bulkheadRoles>;

/** What the live simulator shows about each node. */
export const describeNode = describeNodesByRole<BulkheadStates>({
  service: ({ service }) => ({
    fields: {
      'Catalog calls in flight': service.countInFlight(CATALOG_DEPENDENCY_INDEX),
      'Reports calls in flight': service.countInFlight(REPORTS_DEPENDENCY_INDEX),
      'Queued calls':
        service.countQueued(CATALOG_DEPENDENCY_INDEX) + service.countQueued(REPORTS_DEPENDENCY_INDEX),
      'Catalog pool size': service.permits,
      'Catalog calls rejected': service.rejected,
    },
  }),
  dependency: ({ slow }) => ({ fields: { Slow: slow } }),
});
