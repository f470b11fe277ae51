import type { Brief, NotationError } from '@quorum/judge/notation';
import type { Probe, ProbeOptions } from '@quorum/judge/probes';
import type { WorkerJobDescriptor } from '../../../infra/workers/job.ts';
import type { DesignFeature } from './features.ts';

interface DesignOutline {
  readonly mistakes: readonly NotationError[];
  readonly tableNames: readonly string[];
  readonly features: readonly DesignFeature[];
}

/** Reads a design's text, without running any of the judge's tests. */
export const outlineDesignJob: WorkerJobDescriptor<
  { readonly brief: Brief; readonly text: string },
  DesignOutline
> = { name: 'interview-outline-design', skipsCache: true };

/** Tells whether a design has the steps of one of the originals, whatever its names, layout and sizes. */
export const detectCopyJob: WorkerJobDescriptor<
  {
    readonly problemId: string;
    readonly followUp: number;
    readonly text: string;
    readonly originals: readonly string[];
  },
  boolean
> = { name: 'interview-detect-copy', skipsCache: true };

/** Runs `probeDesign`. If time runs out, it returns the probes that are complete. */
export const probeDesignJob: WorkerJobDescriptor<
  Omit<ProbeOptions, 'shouldStop'> & {
    readonly problemId: string;
    readonly followUp: number;
    readonly text: string;
  },
  readonly Probe[]
> = { name: 'interview-probe-design', skipsCache: true };
