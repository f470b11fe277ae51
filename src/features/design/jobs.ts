import type { StressResult } from '@quorum/judge/stress-report';
import type { Verdict } from '@quorum/judge/verdict';
import { recordImageJobMetric, recordSimulationJobMetric } from '../../infra/ops/job-metrics.ts';
import type { ImageWithAltText, RenderedImage } from '../../infra/render/index.ts';
import { defineRenderJob, getImageByteCount, type Themed } from '../../infra/render/jobs.ts';
import type { SequenceView } from '../../infra/render/judge/sequence.ts';
import type { ColorTheme } from '../../infra/render/palette.ts';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';
import type { DesignReport } from '../../load-simulator/analysis/evaluate.ts';
import type { DesignRunConfig } from '../../load-simulator/model/run-config.ts';
import type { JudgeTarget, StressRequest } from './api.ts';

/** The load simulator's report, together with the rendered diagram. */
export interface DesignJobResult extends ImageWithAltText {
  readonly report: DesignReport;
}

/** Simulates, evaluates and renders a design. It rejects with an InvalidInputError if the design cannot run. */
export const designJob: WorkerJobDescriptor<
  { readonly runConfig: DesignRunConfig; readonly theme?: ColorTheme },
  DesignJobResult
> = {
  name: 'design',
  isThemed: true,
  metrics: [recordSimulationJobMetric, recordImageJobMetric],
  getWorkloadKey: ({ theme: _theme, ...request }) => JSON.stringify(request),
  getOutputBytes: getImageByteCount,
};

/** Judges a design. Call it through `judgeInWorker`, which turns a timeout into a verdict. */
export const judgeJob: WorkerJobDescriptor<JudgeTarget & { readonly text: string }, Verdict> = {
  name: 'design-judge',
  comesInBursts: true,
  metrics: [recordSimulationJobMetric],
  getWorkloadKey: (request) => JSON.stringify(request),
};

/** Runs `stressDesign`, and rejects with its errors. */
export const stressJob: WorkerJobDescriptor<StressRequest, StressResult> = { name: 'design-stress' };

/** Like `stressJob`, but it also draws the result, unless the design is too large for that. */
export const stressPictureJob: WorkerJobDescriptor<
  Themed<StressRequest>,
  { readonly result: StressResult; readonly picture?: RenderedImage }
> = {
  name: 'design-stress-picture',
  isThemed: true,
  metrics: [recordImageJobMetric],
  getOutputBytes: ({ picture }) => picture?.bytes.length ?? 0,
};

/** Runs `outlineDesign` on a design that the judge has accepted. */
export const outlineJob: WorkerJobDescriptor<JudgeTarget & { readonly text: string }, readonly string[]> = {
  name: 'design-outline',
};

export const sequenceRenderJob = defineRenderJob<SequenceView>('design-sequence');

export interface RecognizedDesign {
  readonly text: string;
  /** The problems that the design fits best. */
  readonly problems: readonly { readonly id: string; readonly title: string }[];
}

/** Finds the design in a chat message, if there is one. It may reject with an InvalidInputError if there is none. */
export const recognizeDesignJob: WorkerJobDescriptor<string, RecognizedDesign | undefined> = {
  name: 'design-recognize',
  skipsCache: true,
};

/**
 * Adds the components of a drawing to a design, and returns it with a line about each box. It rejects with an
 * InvalidInputError if the drawing cannot be read.
 */
export const importDrawingJob: WorkerJobDescriptor<
  { readonly drawing: string; readonly designText: string },
  { readonly text: string; readonly lines: readonly string[] }
> = { name: 'design-import', skipsCache: true };
