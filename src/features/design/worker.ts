import { simulateAndBuildDesignView } from '../../design/diagram/lab-response.ts';
import { layoutSequence } from '../../design/diagram/sequence-layout.ts';
import { layoutStress } from '../../design/diagram/stress.ts';
import { renderDesignSvg } from '../../design/diagram/svg.ts';
import {
  type DesignLabRequest,
  type DesignRunOptions,
  parseRunnableDesign,
} from '../../design/verdict/evaluate.ts';
import { convertSvgToImage, convertSvgToPng, renderLayoutSvg } from '../../infra/render/render.ts';
import { defineJobHandler, type JobBudget, type JobHandler } from '../../infra/workers/job.ts';
import { designJob, sequenceRenderJob, stressPictureJob } from './jobs.ts';
import { designTextJobHandlers, runStressTest } from './text-handlers.ts';

export { DesignTrialTimeoutError } from '../../design/verdict/trial.ts';

/** With a budget this short, the job times out and is retried with a longer one instead of returning fewer fixes. */
const SHORT_BUDGET_MS = 1000;

export const designJobHandlers: readonly JobHandler[] = [
  ...designTextJobHandlers,
  defineJobHandler(designJob, async (request, budget) => {
    assertReadable(request, budget);
    const { view, ...result } = simulateAndBuildDesignView(request, toLimits(budget));
    return { picture: await convertSvgToImage(await renderDesignSvg(view, request.theme)), ...result };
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

/** A simulation polls its budget, but the parser cannot, so each text first has to prove that it parses in time. */
function assertReadable(request: DesignLabRequest, { readText }: JobBudget): void {
  const configs =
    request.kind === 'compare' ? [request.runConfig, request.otherRunConfig] : [request.runConfig];
  readText(() => configs.map(({ text }) => parseRunnableDesign(text)));
}

function toLimits({ cpuMs, wallClockMs, isExhausted, hasUsed }: JobBudget): DesignRunOptions {
  if (cpuMs <= SHORT_BUDGET_MS) return { shouldAbort: isExhausted };
  // The search for fixes stops halfway through the budget, so that a slow design still gets an answer.
  return { shouldAbort: isExhausted, shouldStopSearch: () => hasUsed(cpuMs / 2, wallClockMs / 4) };
}
