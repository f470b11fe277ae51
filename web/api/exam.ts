import type { ExamApi } from '../../src/features/exam/api.ts';
import { createApiClient } from '../lib/api.ts';

export const examApi = createApiClient<ExamApi>();
