import type { RunConfig } from '@quorum/sim';
import { use } from 'react';
import type { SimulateApi } from '../../src/features/simulate/api.ts';
import { createApiClient, LOAD_ONCE } from '../lib/api.ts';
import { SessionContext } from '../lib/session.ts';

const simulateApi = createApiClient<SimulateApi>();

/**
 * Tells the server, once for each preset, that the user has opened a run. It returns true once that has earned a unit's
 * mark. A visitor who hasn't joined has no marks, so nothing is sent.
 */
export function useRecordView(config: RunConfig | undefined): boolean {
  const input =
    use(SessionContext) && config?.preset ? { scenarioId: config.scenario, preset: config.preset } : null;
  return simulateApi.useQuery('simulate/viewed', input, LOAD_ONCE).data?.unitId !== undefined;
}
