import type { DesignApi } from '../../src/features/design/api.ts';
import { createApiClient } from '../lib/api.ts';

export const designApi = createApiClient<DesignApi>();
