import {
  chooseRunsToCompare,
  explainInjectedFaults,
  extendRunPastReaction,
  type RunConfig,
  type ScenarioRegistry,
  type SimulationRun,
  simulate,
  summarizeRun,
} from '@quorum/sim';
import { LRUCache } from 'lru-cache';
import { renderRunGif } from '../../infra/render/gif.ts';
import { explainComparison, explainRun, explainSummary } from '../../infra/render/overview/story-view.ts';
import { convertSvgToPng, renderOverviewSvg, renderTimelineSvg } from '../../infra/render/render.ts';
import { defineJobHandler, type JobBudget, type JobHandler } from '../../infra/workers/job.ts';
import type { JobAttempt } from '../../infra/workers/messages.ts';
import {
  chooseRunsToCompareJob,
  comparisonOverviewJob,
  extendRunJob,
  runOverviewJob,
  runTimelineImageJob,
  simulationSummaryJob,
  timelineAnimationJob,
} from './jobs.ts';

const MAX_CACHED_RUNS = 4;
const MAX_CACHED_EVENTS = 200_000;

/** Lists the scenarios that one of these jobs runs. A job without a run config, such as a chart, has none. */
export function listRunScenarioIds({ jobName, input }: JobAttempt): string[] {
  if (jobName === extendRunJob.name) return [(input as RunConfig).scenario];
  const { runConfig, against } = input as { runConfig?: RunConfig; against?: RunConfig | string };
  return [runConfig, against].flatMap((config) => (typeof config === 'object' ? config.scenario : []));
}

export function createRunJobHandlers(getScenario: ScenarioRegistry['get']): JobHandler[] {
  // Stepping through a run requests the same run once per step.
  const recentRuns = new LRUCache<string, SimulationRun>({
    max: MAX_CACHED_RUNS,
    maxSize: MAX_CACHED_EVENTS,
  });

  function getRun(runConfig: RunConfig, budget: JobBudget): SimulationRun {
    const key = JSON.stringify(runConfig);
    const cached = recentRuns.get(key);
    if (cached) return cached;
    const run = simulate(getScenario(runConfig.scenario), runConfig, { shouldAbort: budget.isExhausted });
    recentRuns.set(key, run, { size: run.events.length + 1 });
    return run;
  }

  return [
    defineJobHandler(runOverviewJob, async ({ runConfig, step, theme }, budget) => {
      const run = getRun(runConfig, budget);
      const { view, ...explanation } = explainRun(run, step);
      const svg = await renderOverviewSvg([view], theme);
      return {
        picture: await convertSvgToPng(svg),
        summary: explainSummary(run, { step }),
        ...explanation,
        faultExplanation:
          step === undefined ? explainInjectedFaults(run, { shouldAbort: budget.isExhausted }) : undefined,
      };
    }),
    defineJobHandler(comparisonOverviewJob, async ({ runConfig, against, theme }, budget) => {
      const { views, ...summaries } = explainComparison(getRun(runConfig, budget), getRun(against, budget));
      return { picture: await convertSvgToPng(await renderOverviewSvg(views, theme)), ...summaries };
    }),
    defineJobHandler(runTimelineImageJob, async ({ runConfig, against, ...options }, budget) => {
      const run = getRun(runConfig, budget);
      const svg = await renderTimelineSvg(run, {
        ...options,
        ...(against && { against: getRun(against, budget) }),
      });
      return { picture: await convertSvgToPng(svg), summary: summarizeRun(run, options) };
    }),
    defineJobHandler(timelineAnimationJob, async ({ runConfig, theme }, budget) => ({
      picture: await renderRunGif(getRun(runConfig, budget), theme),
    })),
    defineJobHandler(simulationSummaryJob, ({ runConfig, ...options }, budget) =>
      explainSummary(getRun(runConfig, budget), options),
    ),
    defineJobHandler(
      extendRunJob,
      (runConfig, budget) =>
        extendRunPastReaction(getScenario(runConfig.scenario), runConfig, {
          shouldAbort: budget.isExhausted,
        }) ?? runConfig,
    ),
    defineJobHandler(chooseRunsToCompareJob, ({ runConfig, against }, budget) =>
      chooseRunsToCompare(getScenario(runConfig.scenario), runConfig, against, {
        shouldAbort: budget.isExhausted,
      }),
    ),
  ];
}
export { chooseRunsToCompareJob } from './jobs.ts';
