import { setTimeout as sleep } from 'node:timers/promises';
import type { ScenarioRegistry, SimulationRun } from '@quorum/sim';
import {
  chooseRunsToCompare,
  explainInjectedFaults,
  extendRunPastReaction,
  generateRunQuestion,
  summarizeRun,
} from '@quorum/sim';
import { questionGenerationJob } from '../../../src/content/questions/jobs.ts';
import {
  judgeJob,
  sequenceRenderJob,
  stressJob,
  stressPictureJob,
} from '../../../src/features/design/jobs.ts';
import { designTextJobHandlers } from '../../../src/features/design/text-handlers.ts';
import { examBudgetJob, examImageJob, examJudgeJob } from '../../../src/features/exam/jobs.ts';
import { examTextJobHandlers } from '../../../src/features/exam/text-handlers.ts';
import { probeDesignJob } from '../../../src/features/interview/jobs.ts';
import { interviewJobHandlers } from '../../../src/features/interview/worker.ts';
import { puzzleJobHandlers } from '../../../src/features/puzzles/worker.ts';
import {
  chooseRunsToCompareJob,
  comparisonOverviewJob,
  extendRunJob,
  runOverviewJob,
  runTimelineImageJob,
  simulationSummaryJob,
  timelineAnimationJob,
} from '../../../src/features/run-view/jobs.ts';
import { recordingImageJob } from '../../../src/history-files/jobs.ts';
import type { RenderedImage } from '../../../src/infra/render/index.ts';
import { drawingRenderJob, figureRenderJob, timelineViewRenderJob } from '../../../src/infra/render/jobs.ts';
import {
  explainComparison,
  explainRun,
  explainSummary,
} from '../../../src/infra/render/overview/story-view.ts';
import type { JobBudget, WorkerJobDescriptor } from '../../../src/infra/workers/job.ts';
import type { WorkerPool } from '../../../src/infra/workers/pool.ts';
import { PIXEL_PNG } from '../platforms/echo.ts';
import { replayOrCompute } from './recorded-outputs.ts';

export const PIXEL_PICTURE: RenderedImage = { bytes: PIXEL_PNG, mime: 'image/png', width: 1, height: 1 };

/** Reading text draws nothing, so these jobs need no stubs. */
const TEXT_JOB_HANDLERS = [
  ...designTextJobHandlers,
  ...examTextJobHandlers,
  ...interviewJobHandlers,
  ...puzzleJobHandlers,
];
const RECORDED_JOB_NAMES = [judgeJob, probeDesignJob, examBudgetJob, examJudgeJob].map(({ name }) => name);
const ACKNOWLEDGMENT_MS = 10;
const UNLIMITED_BUDGET: JobBudget = {
  cpuMs: Number.POSITIVE_INFINITY,
  wallClockMs: Number.POSITIVE_INFINITY,
  isExhausted: () => false,
  reportProgress() {},
  readText: (read) => read(),
};

/** Runs a job that reads text in this thread and without a time limit. */
export function computeJobOutput(job: string, input: unknown): unknown {
  return TEXT_JOB_HANDLERS.find(({ jobName }) => jobName === job)!.execute(input as never, UNLIMITED_BUDGET);
}

/** A worker pool that runs stubs in the test's own thread. */
export class FakeWorkers implements WorkerPool {
  readonly #stubs = new Map<string, (input: never) => unknown>();

  constructor() {
    for (const { jobName } of TEXT_JOB_HANDLERS)
      this.#stubs.set(jobName, async (input) => {
        const compute = () => computeJobOutput(jobName, input);
        if (!RECORDED_JOB_NAMES.includes(jobName)) return structuredClone(await compute());
        // A search blocks this thread, in which a platform's server may have yet to read an acknowledgment.
        await sleep(ACKNOWLEDGMENT_MS);
        return replayOrCompute(jobName, input, compute);
      });
    this.stub(drawingRenderJob, () => PIXEL_PICTURE);
    this.stub(figureRenderJob, () => PIXEL_PICTURE);
    this.stub(stressPictureJob, async (request) => ({
      result: await this.run(stressJob, request),
      picture: PIXEL_PICTURE,
    }));
  }

  stub<Input, Output>(
    job: WorkerJobDescriptor<Input, Output>,
    execute: (input: Input) => NoInfer<Output> | Promise<NoInfer<Output>>,
  ): this {
    this.#stubs.set(job.name, execute);
    return this;
  }

  async run<Input, Output>(job: WorkerJobDescriptor<Input, Output>, input: Input): Promise<Output> {
    const execute = this.#stubs.get(job.name);
    if (!execute) throw new Error(`The test has no stub for job "${job.name}".`);
    return execute(input as never) as Output;
  }

  async close(): Promise<void> {}
}

export function createOverviewOutput(run: SimulationRun, step?: number) {
  const { keyMoments, story, isWritten } = explainRun(run, step);
  return {
    picture: PIXEL_PICTURE,
    summary: explainSummary(run, { step }),
    keyMoments,
    story,
    isWritten,
    faultExplanation: explainInjectedFaults(run),
  };
}

export function createComparisonOutput(run: SimulationRun, changed: SimulationRun) {
  const { above, below } = explainComparison(run, changed);
  return { picture: PIXEL_PICTURE, above, below };
}

/** Stubs every job so that simulations really run but each image is a single pixel. */
export function createFakeWorkers(scenarios: ScenarioRegistry): FakeWorkers {
  const picture = PIXEL_PICTURE;
  return new FakeWorkers()
    .stub(runOverviewJob, ({ runConfig, step }) => createOverviewOutput(scenarios.run(runConfig), step))
    .stub(comparisonOverviewJob, ({ runConfig, against }) =>
      createComparisonOutput(scenarios.run(runConfig), scenarios.run(against)),
    )
    .stub(runTimelineImageJob, ({ runConfig, ...options }) => ({
      picture,
      summary: summarizeRun(scenarios.run(runConfig), options),
    }))
    .stub(timelineAnimationJob, () => ({ picture }))
    .stub(simulationSummaryJob, ({ runConfig, ...options }) =>
      explainSummary(scenarios.run(runConfig), options),
    )
    .stub(chooseRunsToCompareJob, ({ runConfig, against }) =>
      chooseRunsToCompare(scenarios.get(runConfig.scenario), runConfig, against),
    )
    .stub(extendRunJob, (config) => extendRunPastReaction(scenarios.get(config.scenario), config) ?? config)
    .stub(examImageJob, () => picture)
    .stub(timelineViewRenderJob, () => picture)
    .stub(sequenceRenderJob, () => picture)
    .stub(recordingImageJob, () => ({ picture, alt: '', source: '', verdict: '' }))
    .stub(questionGenerationJob, ({ scenarioId, generatorId, seed }) =>
      generateRunQuestion(scenarios.get(scenarioId), generatorId, seed),
    );
}
