import type { AttackView, Puzzle, PuzzleAction, PuzzlePlay, PuzzleView } from '@quorum/judge/puzzle-play';
import type { StressResult } from '@quorum/judge/stress-report';
import type { ProblemAudit, Verdict } from '@quorum/judge/verdict';
import type { StressRequest, SubmissionDetails } from '../../src/features/design/api.ts';
import type { ProblemContent } from '../../src/features/design/browser.ts';
import type { ColorTheme } from '../../src/infra/render/palette.ts';
import type { ProblemSource } from './specification.ts';

/** How long a job may take. It allows for a slow phone or a slow connection. */
export const TIME_LIMIT_MS = 30_000;

type DesignInput = ProblemSource & { text: string };

export interface WorkerJobs {
  judge: { input: DesignInput & Pick<ProblemContent, 'answers'>; output: Verdict };
  stress: { input: ProblemSource & StressRequest; output: StressResult };
  audit: { input: DesignInput; output: ProblemAudit };
  attack: {
    input: DesignInput & { scenario: string; moves: readonly number[] };
    output: AttackView | undefined;
  };
  puzzle: {
    input: { puzzle: Puzzle; play: PuzzlePlay; action?: PuzzleAction };
    output: { play: PuzzlePlay; view: PuzzleView };
  };
  /** The diagram's `url` is SVG source. */
  draw: { input: { verdict: Verdict; theme: ColorTheme }; output: SubmissionDetails['diagram'] };
}

export type WorkerRequest = {
  [Job in keyof WorkerJobs]: { job: Job; input: WorkerJobs[Job]['input'] };
}[keyof WorkerJobs];

export type WorkerResponse = { output: WorkerJobs[keyof WorkerJobs]['output'] } | { error: string };
