import type { ExerciseApi } from '../../src/features/exercises/api.ts';
import { createApiClient } from '../lib/api.ts';

export const exerciseApi = createApiClient<ExerciseApi>();
