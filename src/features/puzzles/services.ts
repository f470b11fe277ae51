import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly } from '../../bot/read-only.ts';
import type { ChannelRef } from '../../chat/index.ts';
import type { TransactionalStore, WorkspaceIdentity } from '../../infra/db/index.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { BugHuntSolutionRepository } from '../exercises/index.ts';
import type { AnswerRepository, CardRepository, LearningService } from '../practice/index.ts';
import type { SeasonRepository } from '../season/index.ts';
import type { PuzzlePlayRepository } from './store/plays.ts';

/** The daily feature builds on this one, so what is used of its repository is described here. */
interface PuzzlePostSource {
  saveAnswer(
    entry: { postId: number; learner: number; response: unknown; at: number; day: string },
    now: number,
  ): Promise<unknown>;
  /** Returns the posts of a puzzle that the learner entered or that are in the workspace. Times are epoch milliseconds. */
  listPuzzlePosts(
    puzzle: string,
    learner: number,
    workspace: WorkspaceIdentity,
  ): Promise<
    readonly {
      id: number;
      at: number;
      closesAt: number;
      channelRef: ChannelRef;
      isEntered: boolean;
      isSeason: boolean;
      rewardsTakingPart: boolean;
    }[]
  >;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface PuzzleServices {
  readonly store: TransactionalStore & {
    readonly puzzlePlays: PuzzlePlayRepository;
    readonly bugHuntSolutions: Pick<BugHuntSolutionRepository, 'listSolved'>;
    readonly answers: AnswerRepository;
    readonly seasons: SeasonRepository;
    readonly cards: CardRepository;
    readonly dailyPosts: PuzzlePostSource;
  };
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly learning: Pick<LearningService, 'loadMemoryModel'>;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
}

/** What this feature's handlers receive: the request and the services. */
export type PuzzleContext = RequestContext & PuzzleServices;

export type PuzzleViewContext = ReadOnly<PuzzleContext>;
