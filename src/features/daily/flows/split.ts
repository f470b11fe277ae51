/** Brings a post's split up to date. */

import { getQuestionKindHandler } from '../../../content/questions/index.ts';
import { type DailyPost, isPostOpen } from '../rules/post.ts';
import { type AnswerSplit, addBatchToSplit, isChanceToRelease } from '../rules/split.ts';
import type { DailyPostingServices } from '../services.ts';
import { getPostedQuestion } from '../views/find-post.ts';

/** Returns the split as it then stands. A puzzle, or a question that code can't grade, has none. */
export async function updateSplit(
  post: DailyPost,
  { store, learning, now }: Pick<DailyPostingServices, 'store' | 'learning' | 'now'>,
): Promise<AnswerSplit | undefined> {
  const question = await getPostedQuestion(post, learning);
  if (!question || getQuestionKindHandler(question).manualGrading) return undefined;
  return store.dailyPosts.extendSplit(post.id, (before, batch) =>
    isPostOpen(post, now()) && !isChanceToRelease(batch)
      ? undefined
      : addBatchToSplit(
          batch.map(({ response }) => response),
          question,
          before,
        ),
  );
}
