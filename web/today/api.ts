import type { CourseApi } from '../../src/features/course/api.ts';
import type { ExamApi } from '../../src/features/exam/api.ts';
import type { PlanApi } from '../../src/features/plan/api.ts';
import type { ProgressApi } from '../../src/features/practice/api.ts';
import { createApiClient } from '../lib/api.ts';

export const todayApi = createApiClient<PlanApi & ProgressApi & CourseApi & ExamApi>();
