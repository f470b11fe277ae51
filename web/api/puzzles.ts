import type { PuzzlesApi } from '../../src/features/puzzles/api.ts';
import { createApiClient } from '../lib/api.ts';

export const puzzlesApi = createApiClient<PuzzlesApi>();
