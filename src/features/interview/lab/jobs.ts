import type { WorkerJobDescriptor } from '../../../infra/workers/job.ts';

/** Returns whether a text parses as a design. */
export const recognizeDesignJob: WorkerJobDescriptor<string, boolean> = {
  name: 'interview-recognize-design',
  skipsCache: true,
};

/** Gives a design the SLOs of a reference design, and at least the peak rate. It rejects a design that cannot run. */
export const retargetDesignJob: WorkerJobDescriptor<
  { readonly text: string; readonly referenceText: string; readonly peakRate: number },
  { readonly text: string; readonly wasLoadRaised: boolean; readonly instanceCount: number }
> = { name: 'interview-retarget-design', skipsCache: true };
