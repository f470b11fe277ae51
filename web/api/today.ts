import type { DailyApi } from '../../src/features/daily/api.ts';
import type { ExamApi } from '../../src/features/exam/api.ts';
import type { LeaderboardApi } from '../../src/features/leaderboard/api.ts';
import type { PlanApi, ProgressApi } from '../../src/features/plan/api.ts';
import { createApiClient } from '../lib/api.ts';

export const todayApi = createApiClient<PlanApi & ProgressApi & LeaderboardApi & ExamApi & DailyApi>();
