import type { StoryApi } from '../../src/features/interview/api.ts';
import { createApiClient, pollEvery } from '../lib/api.ts';

export const storyApi = createApiClient<StoryApi>();

/** The `useQuery` options with which an open page notices that a story was changed or deleted elsewhere. */
export const FOLLOW_CHANGES = pollEvery(3000);
