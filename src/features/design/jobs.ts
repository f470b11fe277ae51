import type { Verdict } from '@quorum/judge/verdict';
import type { NonEmptyArray } from '@quorum/util';
import type { SequenceView } from '../../design/diagram/sequence.ts';
import type { DesignRunView } from '../../design/diagram/view/types.ts';
import type { DesignFault } from '../../design/model/design.ts';
import type { DesignRunConfig } from '../../design/model/run-config.ts';
import type { CorrectedDesignText } from '../../design/text/corrections.ts';
import type {
  DesignLabRequest,
  DesignReport,
  ParsedDesignWithIssues,
} from '../../design/verdict/evaluate.ts';
import { recordImageJobMetric, recordSimulationJobMetric } from '../../infra/ops/job-metrics.ts';
import type { ImageWithAltText } from '../../infra/render/index.ts';
import { defineRenderJob, getImageByteCount } from '../../infra/render/jobs.ts';
import type { ColorTheme } from '../../infra/render/palette.ts';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';
import type { JudgeTarget } from './api.ts';

/** The design lab's reports, together with the rendered diagram. */
export interface DesignJobResult extends ImageWithAltText {
  /** There is one report for each design in the request. */
  readonly reports: NonEmptyArray<DesignReport>;
}

/** Simulates, evaluates and renders one or two designs. It rejects with an InvalidInputError if a design cannot run. */
export const designJob: WorkerJobDescriptor<
  DesignLabRequest & { readonly theme?: ColorTheme },
  DesignJobResult
> = {
  name: 'design',
  isThemed: true,
  metrics: [recordSimulationJobMetric, recordImageJobMetric],
  getWorkloadKey: ({ theme: _theme, ...request }) => JSON.stringify(request),
  getOutputBytes: getImageByteCount,
};

/** Like `designJob` for one design, but returns the diagram as data, which the web app draws itself. */
export const designViewJob: WorkerJobDescriptor<
  Exclude<DesignLabRequest, { kind: 'compare' }>,
  { readonly report: DesignReport; readonly view: Pick<DesignRunView, 'subtitle' | 'boxes' | 'arrows'> }
> = {
  name: 'design-view',
  metrics: [recordSimulationJobMetric],
  getWorkloadKey: (request) => JSON.stringify(request),
};

/** Judges a design. Call it through `judgeInWorker`, which turns a timeout into a verdict. */
export const judgeJob: WorkerJobDescriptor<JudgeTarget & { readonly text: string }, Verdict> = {
  name: 'design-judge',
  comesInBursts: true,
  metrics: [recordSimulationJobMetric],
  getWorkloadKey: (request) => JSON.stringify(request),
};

/** Runs `outlineDesign` on a design that the judge has accepted. */
export const outlineJob: WorkerJobDescriptor<JudgeTarget & { readonly text: string }, readonly string[]> = {
  name: 'design-outline',
};

export const sequenceRenderJob = defineRenderJob<SequenceView>('design-sequence');

/** Everything that replies and forms say about a design without running it. */
export interface DesignReview extends Omit<ParsedDesignWithIssues, 'design'> {
  readonly title: string;
  readonly counts: { readonly components: number; readonly calls: number; readonly targets: number };
  /** The names of the components that a fault can affect. */
  readonly faultTargets: readonly string[];
  /** One sentence on how the text was interpreted. */
  readonly summary: string;
  /** The design in the notation, with the parser's assumptions written out. */
  readonly interpretedText: string;
  readonly notation: string;
  readonly mermaid: string;
  /** The settings that use their default values, with one line per component. */
  readonly defaults: readonly string[];
  /** The number of statements that `correctDesignJob` would replace. */
  readonly correctionCount: number;
}

/** Parses and checks a design's text. It rejects with an InvalidInputError if the text contains no design. */
export const reviewDesignJob: WorkerJobDescriptor<string, DesignReview> = { name: 'design-review' };

/** Rejects with an InvalidInputError if a design's text cannot run. */
export const assertRunnableJob: WorkerJobDescriptor<string, void> = {
  name: 'design-runnable',
  skipsCache: true,
};

/** Runs `applySuggestedCorrections`. */
export const correctDesignJob: WorkerJobDescriptor<string, CorrectedDesignText | undefined> = {
  name: 'design-correct',
  skipsCache: true,
};

export interface ExtractedDesign {
  readonly text: string;
  /** For a drawing, the lines that say how its boxes and arrows became `text`. */
  readonly mapping?: readonly string[];
}

/**
 * Keeps only the design from a pasted code block or a Markdown document, and converts a drawing to the notation. It
 * rejects with an InvalidInputError if an Excalidraw or draw.io drawing cannot be read.
 */
export const extractDesignJob: WorkerJobDescriptor<string, ExtractedDesign> = {
  name: 'design-extract',
  skipsCache: true,
};

export type RecognizedDesign = { readonly text: string } & (
  | { readonly notation: 'sandbox'; readonly componentCount: number }
  | { readonly notation: 'drawing'; readonly mapping: readonly string[] }
  /** `problems` are the ones that the design fits best. */
  | {
      readonly notation: 'judge';
      readonly problems: readonly { readonly id: string; readonly title: string }[];
    }
);

/** Finds the design in a chat message, if there is one. It may reject with an InvalidInputError if there is none. */
export const recognizeDesignJob: WorkerJobDescriptor<string, RecognizedDesign | undefined> = {
  name: 'design-recognize',
  skipsCache: true,
};

/** Runs `replaceDesignText`. With `isChange`, the text may also list only the settings to change. */
export const replaceDesignJob: WorkerJobDescriptor<
  { readonly original: DesignRunConfig; readonly text: string; readonly isChange?: boolean },
  DesignRunConfig
> = { name: 'design-replace', skipsCache: true };

/** Runs `parseDesignFault` on a design's text. The times are in seconds as the user typed them, or empty. */
export const parseFaultJob: WorkerJobDescriptor<
  Readonly<Record<'text' | 'fault' | 'component' | 'duration' | 'at', string>>,
  DesignFault
> = { name: 'design-fault', skipsCache: true };
