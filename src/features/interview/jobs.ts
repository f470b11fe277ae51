import { defineRenderJob } from '../../infra/render/jobs.ts';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';
import type { InterviewState } from './interview.ts';
import type { ScorecardView } from './scorecard/view.ts';
import type { InterviewMove } from './state-machine.ts';
import type { InterviewTransition } from './transitions.ts';

/** Renders the scorecard of a mock interview. */
export const scorecardRenderJob = defineRenderJob<ScorecardView>('scorecard');

/** Runs `applyInterviewMove`, which reads the estimates and choices in a candidate's messages. */
export const applyMoveJob: WorkerJobDescriptor<
  {
    readonly state: InterviewState;
    readonly problemId: string;
    readonly move: InterviewMove;
    readonly now: number;
  },
  InterviewTransition
> = { name: 'interview-move', skipsCache: true };
