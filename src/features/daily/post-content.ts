/** Loads what a channel's post shows, whether it has a question or a puzzle. */

import type { ScenarioRegistry } from '@quorum/sim';
import type { MessageBlock } from '../../chat/index.ts';
import type { Question } from '../../content/questions/index.ts';
import { getQuestionRunActionId, type LearningService } from '../practice/index.ts';
import type { DailyPostingServices } from './post.ts';
import { buildClosedQuestionBlocks, buildOpenQuestionBlocks, buildWithdrawnPostBlocks } from './present.ts';
import { buildClosedPuzzleBlocks, buildOpenPuzzleBlocks, getPostedPuzzle } from './puzzle.ts';
import type { DailyPost } from './store/daily-posts.ts';

export interface DailyClosingServices extends DailyPostingServices {
  readonly scenarios: ScenarioRegistry;
}

/** Returns the question as it was posted. */
export async function getPostedQuestion(
  post: DailyPost,
  learning: LearningService,
): Promise<Question | undefined> {
  if (post.generatedQuestion !== undefined) return post.generatedQuestion as Question;
  return post.question === undefined ? undefined : learning.getQuestion(post.question);
}

export async function buildOpenPost(
  post: DailyPost,
  services: Pick<DailyPostingServices, 'store' | 'learning' | 'workers'>,
): Promise<MessageBlock[]> {
  const playerCount = await services.store.dailyPosts.countAnswers(post.id);
  const puzzle = getPostedPuzzle(post);
  if (puzzle) return buildOpenPuzzleBlocks(post, puzzle, playerCount);
  const question = await getPostedQuestion(post, services.learning);
  return question
    ? buildOpenQuestionBlocks(post, question, playerCount, services)
    : buildWithdrawnPostBlocks(post);
}

/** @param result A sentence about who got it, if this post should say so. */
export async function buildClosedPost(
  post: DailyPost,
  services: DailyClosingServices,
  result = '',
): Promise<MessageBlock[]> {
  const outcome = { result, playerCount: await services.store.dailyPosts.countAnswers(post.id) };
  const puzzle = getPostedPuzzle(post);
  if (puzzle) return buildClosedPuzzleBlocks(post, puzzle, outcome, services);
  const question = await getPostedQuestion(post, services.learning);
  if (!question) return buildWithdrawnPostBlocks(post);
  return buildClosedQuestionBlocks(
    post,
    question,
    outcome,
    await getQuestionRunActionId(question, services),
    services,
  );
}
