import type { StoryApi } from '../../src/features/interview/api.ts';
import { createApiClient } from '../lib/api.ts';

export const storyApi = createApiClient<StoryApi>();
