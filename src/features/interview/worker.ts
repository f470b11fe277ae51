import { convertSvgToPng, renderLayoutSvg } from '../../infra/render/render.ts';
import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { scorecardRenderJob } from './jobs.ts';
import { layoutScorecard } from './scorecard/layout.ts';
import { interviewTextJobHandlers } from './text-handlers.ts';

export const interviewJobHandlers: readonly JobHandler[] = [
  ...interviewTextJobHandlers,
  defineJobHandler(scorecardRenderJob, async (view) =>
    convertSvgToPng(await renderLayoutSvg(layoutScorecard(view), view.theme)),
  ),
];
