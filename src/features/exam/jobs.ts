import { defineRenderJob } from '../../infra/render/jobs.ts';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';
import type { ExamImageView } from './report/index.ts';

/** Renders a competency report or a certificate. */
export const examImageJob = defineRenderJob<ExamImageView>('exam-image');

/** Runs `validateAndApplyTaskTargets` on a candidate's design. */
export const validateExamDesignJob: WorkerJobDescriptor<
  { readonly text: string; readonly learnerId: number },
  string
> = { name: 'exam-validate-design', skipsCache: true };

/** Runs `chooseInitialDesign` on a candidate's previous submission. */
export const chooseInitialDesignJob: WorkerJobDescriptor<
  { readonly previousText: string | undefined; readonly learnerId: number },
  string
> = { name: 'exam-initial-design', skipsCache: true };
