import type { Verdict } from '@quorum/judge/verdict';
import { recordSimulationJobMetric } from '../../infra/ops/job-metrics.ts';
import { defineRenderJob } from '../../infra/render/jobs.ts';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';
import type { DesignTask, DesignVariant } from './rules/design/variants.ts';
import type { CertificateView } from './views/certificate/image.ts';

/** Renders a certificate. */
export const examImageJob = defineRenderJob<CertificateView>('exam-image');

/** Runs `computeBudget`. */
export const examBudgetJob: WorkerJobDescriptor<DesignVariant, number> = { name: 'exam-budget' };

/** Runs `judgeExamDesign`. */
export const examJudgeJob: WorkerJobDescriptor<
  { readonly task: DesignTask; readonly text: string },
  Verdict
> = {
  name: 'exam-judge',
  isVerdict: true,
  metrics: [recordSimulationJobMetric],
  getWorkloadKey: (request) => JSON.stringify(request),
};
