import type { Drawing } from '../../lib/drawing.ts';
import { recordImageJobMetric } from '../ops/job-metrics.ts';
import type { WorkerJobDescriptor } from '../workers/job.ts';
import type { FigureSource } from './figure.ts';
import type { RenderedImage } from './index.ts';
import type { ColorTheme } from './palette.ts';
import type { TimelineView } from './timeline/view.ts';

/** The input of a job that declares `isThemed`. */
export type Themed<Input> = Input & { readonly theme?: ColorTheme };

/** Declares a job that only renders the view data it is given. */
export function defineRenderJob<Input>(name: string): WorkerJobDescriptor<Themed<Input>, RenderedImage> {
  return {
    name,
    isThemed: true,
    metrics: [recordImageJobMetric],
    getOutputBytes: (picture) => picture.bytes.length,
  };
}

/** The `getOutputBytes` of a job that returns an image along with other results. */
export function getImageByteCount({ picture }: { readonly picture: RenderedImage }): number {
  return picture.bytes.length;
}

/** Renders a run that was simulated elsewhere, such as a run of a learner's code. */
export const timelineViewRenderJob = defineRenderJob<TimelineView>('timeline-view');

/** Renders a hand-drawn figure or a recorded chart. */
export const figureRenderJob: WorkerJobDescriptor<Themed<FigureSource>, RenderedImage> = {
  ...defineRenderJob<FigureSource>('figure'),
  isBuiltIn: true,
};

/** Renders what a learner drew on the whiteboard. `describeDrawing` gives its alt text. */
export const drawingRenderJob = defineRenderJob<{ readonly drawing: Drawing; readonly maxWidth?: number }>(
  'drawing',
);
