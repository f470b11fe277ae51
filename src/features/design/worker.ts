import { layoutSequence } from '../../infra/render/judge/sequence-layout.ts';
import { layoutStress } from '../../infra/render/judge/stress.ts';
import { convertSvgToPng, renderLayoutSvg } from '../../infra/render/render.ts';
import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { sequenceRenderJob, stressPictureJob } from './jobs.ts';
import { designTextJobHandlers, runStressTest } from './text-handlers.ts';

export const designJobHandlers: readonly JobHandler[] = [
  ...designTextJobHandlers,
  defineJobHandler(stressPictureJob, async (request, budget) => {
    const { graph, result } = await runStressTest(request, budget);
    const layout = layoutStress(graph, result);
    return {
      result,
      picture: layout && (await convertSvgToPng(await renderLayoutSvg(layout, request.theme))),
    };
  }),
  defineJobHandler(sequenceRenderJob, async (view) =>
    convertSvgToPng(await renderLayoutSvg(layoutSequence(view), view.theme)),
  ),
];
