import type { DebriefApi, InterviewApi } from '../../src/features/interview/api.ts';
import { createApiClient } from '../lib/api.ts';

export const interviewApi = createApiClient<InterviewApi & DebriefApi>();

export const FORMAT_NAMES = { solo: 'Solo', pair: 'Pair', panel: 'Panel', behavioral: 'Behavioral' } as const;
