import type { SubmittedCode } from '../../grader/language.ts';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';

/** Finds out whether the code is a copy of one of the exercise's published solutions. */
export const publishedSolutionJob: WorkerJobDescriptor<
  { readonly exerciseId: string; readonly code: SubmittedCode },
  boolean
> = { name: 'published-solution' };
