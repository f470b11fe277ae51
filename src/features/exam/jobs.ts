import type { Verdict } from '@quorum/judge/verdict';
import { recordSimulationJobMetric } from '../../infra/ops/job-metrics.ts';
import { defineRenderJob } from '../../infra/render/jobs.ts';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';
import type { DesignTask, DesignVariant } from './rules/design/variants.ts';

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

export interface CertificateView {
  readonly title: string;
  readonly name: string;
  /** Four short lines of text. */
  readonly criteria: readonly string[];
  readonly date: string;
  readonly code: string;
  /** One line that says what the certificate does not prove. */
  readonly notice: string;
  /** The address of the verification page. Without one, the seal takes the place of the QR code. */
  readonly pageUrl?: string;
}
