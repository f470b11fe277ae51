import type { RecordingSummary } from '../../src/content/recordings/api.ts';
import type { SimulateApi } from '../../src/features/simulate/api.ts';
import { createApiClient, LOAD_ONCE } from '../lib/api.ts';

export const simulateApi = createApiClient<SimulateApi>();

/** The list is empty until it has loaded, because the simulator works without it. */
export const useRecordings = (): readonly RecordingSummary[] =>
  simulateApi.useQuery('simulate/recordings', {}, LOAD_ONCE).data ?? [];
