import { layoutSequence } from '../../infra/render/judge/sequence-layout.ts';
import { layoutStress } from '../../infra/render/judge/stress.ts';
import { convertSvgToImage, convertSvgToPng, renderLayoutSvg } from '../../infra/render/render.ts';
import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { parseRunnableDesign } from '../../load-simulator/analysis/evaluate.ts';
import { simulateAndBuildDesignView } from '../../load-simulator/diagram/figure.ts';
import { renderDesignSvg } from '../../load-simulator/diagram/svg.ts';
import { designJob, sequenceRenderJob, stressPictureJob } from './jobs.ts';
import { designTextJobHandlers, runStressTest } from './text-handlers.ts';

export const designJobHandlers: readonly JobHandler[] = [
  ...designTextJobHandlers,
  defineJobHandler(designJob, async ({ runConfig, theme }, { readText, isExhausted }) => {
    // A simulation polls its budget, but the parser cannot, so the text first has to prove that it parses in time.
    readText(() => parseRunnableDesign(runConfig.text));
    const { view, ...result } = simulateAndBuildDesignView(runConfig, { shouldAbort: isExhausted });
    return { picture: await convertSvgToImage(await renderDesignSvg(view, theme)), ...result };
  }),
  defineJobHandler(stressPictureJob, async (request, budget) => {
    const { graph, result } = await runStressTest(request, budget);
    const layout = layoutStress(graph, result);
    return {
      result,
      picture: layout && (await convertSvgToImage(await renderLayoutSvg(layout, request.theme))),
    };
  }),
  defineJobHandler(sequenceRenderJob, async (view) =>
    convertSvgToPng(await renderLayoutSvg(layoutSequence(view), view.theme)),
  ),
];
