import type { CourseApi, LessonLocation } from '../../src/features/course/api.ts';
import { createApiClient } from '../lib/api.ts';

export const courseApi = createApiClient<CourseApi>();

export const useReadingProgress = () => courseApi.useQuery('learn/progress', {});

export const getLessonPath = ({ lessonId, pageId }: LessonLocation): string =>
  `/learn/${lessonId}${pageId ? `#${pageId}` : ''}`;
