/** Jobs that simulate a run. Each rejects with an InvalidInputError if the run's configuration is invalid. */

import type { ComparedRunConfigs, RunConfig, RunSummary, ToldStory } from '@quorum/sim';
import { recordImageJobMetric, recordSimulationJobMetric } from '../../infra/ops/job-metrics.ts';
import type { RenderedImage } from '../../infra/render/index.ts';
import { getImageByteCount } from '../../infra/render/jobs.ts';
import type { KeyMoment } from '../../infra/render/overview/key-moments.ts';
import type { TimelineOptions } from '../../infra/render/timeline/frame.ts';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';

export interface TimelineJobInput extends TimelineOptions {
  readonly runConfig: RunConfig;
}

export interface RenderedRun {
  readonly picture: RenderedImage;
  readonly summary: RunSummary;
}

export interface RunOverview extends RenderedRun {
  readonly keyMoments: readonly KeyMoment[];
  /** The preset's written story, if it is true of this run. */
  readonly story?: ToldStory;
  /** Whether a story or one of its contrasts explains the run. */
  readonly isWritten: boolean;
  /** The learner's own faults and what came of them. A step has none. */
  readonly faultExplanation?: string;
}

export interface ComparisonOverview {
  readonly picture: RenderedImage;
  readonly above: RunSummary;
  readonly below: RunSummary;
}

/** Every view of a run costs about the same. A comparison has no key, because either of its runs may be the slow one. */
function getRunKey({ runConfig, against }: TimelineJobInput): string | undefined {
  return against ? undefined : JSON.stringify(runConfig);
}

const SIMULATION_JOB = { isBuiltIn: true, metrics: [recordSimulationJobMetric] };
const IMAGE_JOB = {
  isBuiltIn: true,
  isThemed: true,
  metrics: [recordSimulationJobMetric, recordImageJobMetric],
  getOutputBytes: getImageByteCount,
};

/** Simulates a run, chooses its key moments and renders the small timeline that chat shows first, as a PNG. */
export const runOverviewJob: WorkerJobDescriptor<
  Pick<TimelineJobInput, 'runConfig' | 'theme' | 'step'>,
  RunOverview
> = { ...IMAGE_JOB, name: 'overview', getWorkloadKey: getRunKey };

/** Renders the overviews of two runs as one PNG. Each summary has the headline that its picture shows. */
export const comparisonOverviewJob: WorkerJobDescriptor<
  Pick<TimelineJobInput, 'runConfig' | 'theme'> & { readonly against: RunConfig },
  ComparisonOverview
> = { ...IMAGE_JOB, name: 'comparison' };

/** Simulates a run and renders its whole timeline as a PNG. Only **Full figure** leaves out `isForPhone`. */
export const runTimelineImageJob: WorkerJobDescriptor<TimelineJobInput, RenderedRun> = {
  ...IMAGE_JOB,
  name: 'timeline',
  getWorkloadKey: getRunKey,
};

/** Renders the overview as a GIF that adds one key moment in each frame. */
export const timelineAnimationJob: WorkerJobDescriptor<
  Pick<TimelineJobInput, 'runConfig' | 'theme'>,
  Pick<RenderedRun, 'picture'>
> = { ...IMAGE_JOB, name: 'animation', getWorkloadKey: getRunKey };

/** Simulates a run without rendering it. */
export const simulationSummaryJob: WorkerJobDescriptor<TimelineJobInput, RunSummary> = {
  ...SIMULATION_JOB,
  name: 'summary',
  getWorkloadKey: getRunKey,
};

/** Finds the two runs to show side by side. `against` names the second run as the user typed it. */
export const chooseRunsToCompareJob: WorkerJobDescriptor<
  { readonly runConfig: RunConfig; readonly against: string },
  ComparedRunConfigs
> = { ...SIMULATION_JOB, name: 'compare' };

/** Returns the config of a run that lasts until the system has reacted to its injected faults. */
export const extendRunJob: WorkerJobDescriptor<RunConfig, RunConfig> = { ...SIMULATION_JOB, name: 'extend' };
