import { defineJobHandler, type JobHandler } from '../workers/job.ts';
import { renderDrawingSvg } from './drawing/picture.ts';
import { prepareFigureSvg } from './figure.ts';
import { drawingRenderJob, figureRenderJob, timelineViewRenderJob } from './jobs.ts';
import { renderFigureSvg } from './recorded-chart.ts';
import { convertSvgToPng, renderTimelineView } from './render.ts';

export const renderJobHandlers: readonly JobHandler[] = [
  defineJobHandler(drawingRenderJob, async ({ drawing, theme, maxWidth }) =>
    convertSvgToPng(await renderDrawingSvg(drawing, theme, maxWidth)),
  ),
  defineJobHandler(timelineViewRenderJob, (view) => renderTimelineView(view, view.theme)),
  defineJobHandler(figureRenderJob, async (source) =>
    convertSvgToPng(prepareFigureSvg(await renderFigureSvg(source), source.theme)),
  ),
];
