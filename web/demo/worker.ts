/** The Web Worker that judges and stress-tests designs, and draws their counterexamples. It answers each `WorkerRequest` in turn. */

import { judgeDesign, stressDesign } from '@quorum/judge';
import { buildSequenceView } from '../../src/infra/render/judge/sequence.ts';
import { reportLoaded } from '../lib/workers.ts';
import { loadSpecification } from './specification.ts';
import type { WorkerJobs, WorkerRequest, WorkerResponse } from './worker-messages.ts';

addEventListener('message', async ({ data }: MessageEvent<WorkerRequest>) =>
  postMessage(await respond(data)),
);

async function respond({ job, input }: WorkerRequest): Promise<WorkerResponse> {
  try {
    if (job === 'stress') return { output: await stress(input) };
    return { output: job === 'judge' ? await judge(input) : await draw(input) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

async function judge(input: WorkerJobs['judge']['input']) {
  const specification = await loadSpecification(input);
  reportLoaded();
  return judgeDesign(specification, input.text);
}

async function stress(input: WorkerJobs['stress']['input']) {
  const specification = await loadSpecification(input);
  reportLoaded();
  return stressDesign(specification, input.text, input);
}

async function draw({ verdict, theme }: WorkerJobs['draw']['input']) {
  const view = buildSequenceView(verdict);
  if (!view) return undefined;
  // Vega is large, and only a race needs it.
  const [{ layoutSequence }, { renderLayoutSvg }, { expressionInterpreter }] = await Promise.all([
    import('../../src/infra/render/judge/sequence-layout.ts'),
    import('../../src/infra/render/layout-svg.ts'),
    import('vega-interpreter'),
  ]);
  reportLoaded();
  const layout = layoutSequence(view);
  const url = await renderLayoutSvg(layout, theme, expressionInterpreter);
  return { url, width: layout.width, height: layout.height, alt: view.alt };
}
