/** The work that leaves the main thread. `worker.ts` implements it. */

import type { Brief, NotationError } from '@quorum/judge/notation';
import type { Probe } from '@quorum/judge/probes';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';
import type { Drawing } from '../../lib/drawing.ts';
import type { ClarifyingQuestion } from './parsing/clarifying-questions.ts';
import type { TextVectors } from './parsing/similarity.ts';

export interface MessageReading {
  readonly questions: readonly ClarifyingQuestion[];
}

type ProblemJob<Input, Output> = WorkerJobDescriptor<Readonly<Input & { problemId: string }>, Output>;

/** Lists the texts whose vectors `readMessageJob` needs in order to match by meaning. */
export const listTextsToEmbedJob: ProblemJob<{ message: string }, readonly string[]> = {
  name: 'interview-texts',
  skipsCache: true,
};

export const readMessageJob: ProblemJob<{ message: string; vectors?: TextVectors }, MessageReading> = {
  name: 'interview-read',
  skipsCache: true,
};

/** Runs `readDrawing` on a text's first page that has boxes, and rejects with its errors. */
export const readDrawingJob: WorkerJobDescriptor<
  string,
  { readonly drawing: Drawing; readonly notice?: string; readonly hasOtherPages?: true }
> = { name: 'interview-read-drawing', skipsCache: true };

/** Reads a design's text, without running any of the judge's tests. */
export const findMistakesJob: WorkerJobDescriptor<
  { readonly brief: Brief; readonly text: string },
  readonly NotationError[]
> = { name: 'interview-find-mistakes', skipsCache: true };

/** Runs `probeDesign`. If time runs out, it returns the probes that are complete. */
export const probeDesignJob: ProblemJob<{ followUp: number; text: string; seed: number }, readonly Probe[]> =
  { name: 'interview-probe-design' };
