import { convertSvgToPng, renderLayoutSvg } from '../../infra/render/render.ts';
import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { examImageJob } from './jobs.ts';
import { examTextJobHandlers } from './text-handlers.ts';
import { layoutCertificate } from './views/certificate/image.ts';

export const examJobHandlers: readonly JobHandler[] = [
  ...examTextJobHandlers,
  defineJobHandler(examImageJob, async (view) =>
    convertSvgToPng(await renderLayoutSvg(layoutCertificate(view), view.theme)),
  ),
];
