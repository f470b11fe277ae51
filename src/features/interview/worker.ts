import { convertSvgToPng, renderLayoutSvg } from '../../infra/render/render.ts';
import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { votesRenderJob } from './jobs.ts';
import { interviewTextJobHandlers } from './text-handlers.ts';
import { layoutVotes } from './votes/layout.ts';

export const interviewJobHandlers: readonly JobHandler[] = [
  ...interviewTextJobHandlers,
  defineJobHandler(votesRenderJob, async (view) =>
    convertSvgToPng(await renderLayoutSvg(layoutVotes(view), view.theme)),
  ),
];
