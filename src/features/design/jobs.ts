import type { ProblemMessage } from '@quorum/judge/problem-text';
import type { AttackView } from '@quorum/judge/puzzle-play';
import type { ReadbackSection } from '@quorum/judge/readback';
import type { StressResult, StressSettings } from '@quorum/judge/stress-report';
import type { ProblemAudit, Verdict } from '@quorum/judge/verdict';
import { recordImageJobMetric, recordSimulationJobMetric } from '../../infra/ops/job-metrics.ts';
import type { RenderedImage } from '../../infra/render/index.ts';
import { defineRenderJob, type Themed } from '../../infra/render/jobs.ts';
import type { SequenceView } from '../../infra/render/judge/sequence.ts';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';
import type { Drawing } from '../../lib/drawing.ts';
import type { JudgeTarget } from './api.ts';
import type { Attribution, AttributionInput } from './rules/design-test/attribution.ts';
import type { ResolvedTarget, SpecificationSummary } from './rules/targets.ts';
import type { Translation } from './rules/translation.ts';
import type { ReviewedTranslation, TranslationSource } from './rules/translation-review.ts';

/** A design's `text` and its problem. `toJobInput` builds it. */
export interface DesignJobInput extends JudgeTarget {
  readonly text: string;
  /** The source of a problem that a user wrote, because a worker has no database. */
  readonly problemText?: string;
}

/** Everything that the main thread needs to know of a problem's text. */
export interface ProblemReading {
  /** The text is read again when the judge has changed. It is 0 if the pool could not read it. */
  readonly judgeVersion: number;
  readonly errors: readonly ProblemMessage[];
  readonly warnings: readonly ProblemMessage[];
  /** It is absent if there are errors. */
  readonly problem?: {
    readonly title: string;
    readonly followUpNames: readonly string[];
    /** The original problem comes first, and then each follow-up. */
    readonly summaries: readonly SpecificationSummary[];
  };
}

export const readProblemJob: WorkerJobDescriptor<string, ProblemReading> = {
  name: 'design-read-problem',
  skipsCache: true,
};

/** Runs `auditProblem`, which is partial if its time runs out. */
export const auditJob: WorkerJobDescriptor<DesignJobInput, ProblemAudit> = {
  name: 'design-audit',
  yieldsToOthers: true,
  skipsCache: true,
};

/** Puts a design into plain English, unless its text has mistakes. */
export const readbackJob: WorkerJobDescriptor<DesignJobInput, readonly ReadbackSection[] | undefined> = {
  name: 'design-readback',
};

/** Runs `reviewTranslation`, and rejects with its errors. */
export const reviewTranslationJob: WorkerJobDescriptor<Translation & TranslationSource, ReviewedTranslation> =
  { name: 'design-review-translation', skipsCache: true };

/** Runs `attributeTranslation`. */
export const attributeTranslationJob: WorkerJobDescriptor<AttributionInput, Attribution> = {
  name: 'design-attribute-translation',
  skipsCache: true,
};

/** Judges a design. Call it through `judgeInWorker`, which turns a timeout into a verdict. */
export const judgeJob: WorkerJobDescriptor<
  DesignJobInput & { readonly alwaysFinishesRaces?: true },
  Verdict
> = {
  name: 'design-judge',
  isVerdict: true,
  metrics: [recordSimulationJobMetric],
  getWorkloadKey: (request) => JSON.stringify(request),
};

/** Runs `fitUnstatedSizes`. */
export const fitSizesJob: WorkerJobDescriptor<DesignJobInput, string> = { name: 'design-fit-sizes' };

/** Plays moves against a design in one scenario. It returns undefined if there is nothing to find, or too much to search. */
export const attackJob: WorkerJobDescriptor<
  DesignJobInput & { readonly scenario: string; readonly moves: readonly number[] },
  AttackView | undefined
> = {
  name: 'design-attack',
  skipsCache: true,
  // The moves then go to the thread that has opened the attack.
  getWorkloadKey: ({ moves: _moves, ...request }) => JSON.stringify(request),
};

/** Runs `stressDesign`, and rejects with its errors. */
export const stressJob: WorkerJobDescriptor<DesignJobInput & StressSettings, StressResult> = {
  name: 'design-stress',
};

/** Like `stressJob`, but it also draws the result, unless the design is too large for that. */
export const stressPictureJob: WorkerJobDescriptor<
  Themed<DesignJobInput & StressSettings>,
  { readonly result: StressResult; readonly picture?: RenderedImage }
> = {
  name: 'design-stress-picture',
  isThemed: true,
  metrics: [recordImageJobMetric],
  getOutputBytes: ({ picture }) => picture?.bytes.length ?? 0,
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
  { readonly drawing: string | Drawing; readonly designText: string },
  { readonly text: string; readonly lines: readonly string[] }
> = { name: 'design-import', skipsCache: true };

/** Runs `describeCanvases` on a text. */
export const describeCanvasesJob: WorkerJobDescriptor<string, string> = {
  name: 'design-describe-canvases',
  skipsCache: true,
};

export const toJobInput = (
  { problem, followUp, own }: ResolvedTarget,
  designText: string,
): DesignJobInput => ({
  problem,
  followUp,
  text: designText,
  problemText: own?.text,
});
