/** What the live simulator shows about each node. */

import { describeNodesByRole } from '../../src/sim/node-description.ts';
import { CATALOG_DEPENDENCY_INDEX, REPORTS_DEPENDENCY_INDEX } from './params.ts';
import type { BulkheadStates } from './roles.ts';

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
