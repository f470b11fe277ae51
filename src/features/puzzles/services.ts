import type { Puzzle, PuzzleScore } from '@quorum/judge/puzzle-play';
import type { RequestContext } from '../../bot/command.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { PuzzlePlayRepository } from './store/plays.ts';

/** Lets a feature that builds on this one hear of a first attempt once its end is saved. A repeated request calls it again. */
export type PuzzleListener = (
  attempt: { readonly puzzle: Puzzle; readonly score: PuzzleScore; readonly finishedAt: number },
  request: Pick<RequestContext, 'learner' | 'user' | 'channelRef' | 'eventKey'>,
) => Promise<void>;

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface PuzzleServices {
  readonly store: { readonly puzzlePlays: PuzzlePlayRepository };
  readonly workers: WorkerPool;
  readonly onPuzzleFinished?: PuzzleListener;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
}

/** What this feature's handlers receive: the request and the services. */
export type PuzzleContext = RequestContext & PuzzleServices;
