import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { publishedSolutionJob } from './jobs.ts';

export const exerciseJobHandlers: readonly JobHandler[] = [
  defineJobHandler(publishedSolutionJob, async ({ exerciseId, code }) => {
    // Most threads never run this job, so they don't load the parser and the graders at startup.
    const { loadExercise } = await import('../../grader/library.ts');
    const { isPublishedSolution } = await import('../../grader/published.ts');
    return isPublishedSolution(await loadExercise(exerciseId), code);
  }),
];
