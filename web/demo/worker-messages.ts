import type { Verdict } from '@quorum/judge/verdict';
import type { JudgeApi, JudgeTarget, SubmissionDetails } from '../../src/features/design/api.ts';
import type { ColorTheme } from '../../src/infra/render/palette.ts';

export interface WorkerJobs {
  judge: { input: JudgeTarget & { text: string }; output: Verdict };
  stress: JudgeApi['design/stress'];
  /** The diagram's `url` is SVG source. */
  draw: { input: { verdict: Verdict; theme: ColorTheme }; output: SubmissionDetails['diagram'] };
}

export type WorkerRequest = {
  [Job in keyof WorkerJobs]: { job: Job; input: WorkerJobs[Job]['input'] };
}[keyof WorkerJobs];

export type WorkerResponse = { output: WorkerJobs[keyof WorkerJobs]['output'] } | { error: string };
