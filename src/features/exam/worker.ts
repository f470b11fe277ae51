import { convertSvgToPng, renderLayoutSvg } from '../../infra/render/render.ts';
import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { examImageJob } from './jobs.ts';
import { layoutExamImage } from './report/index.ts';
import { examTextJobHandlers } from './text-handlers.ts';

export const examJobHandlers: readonly JobHandler[] = [
  ...examTextJobHandlers,
  defineJobHandler(examImageJob, async (view) =>
    convertSvgToPng(await renderLayoutSvg(layoutExamImage(view), view.theme)),
  ),
];
