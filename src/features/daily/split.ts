/**
 * Tells a member who has answered how the group's answers split, without giving away anyone else's.
 *
 * A live count would reveal each new answer to whoever looks before and after it. Answers therefore join the split in
 * batches, each of which is anonymous by itself. The totals are stored, so that they don't move when someone
 * hides or erases their data.
 */

import { clamp, countBy, mergeWith, sum } from 'es-toolkit';
import { footnote, type MessageBlock } from '../../chat/index.ts';
import {
  fromStoredResponse,
  getOptionKeys,
  getQuestionKindHandler,
  OPTION_LETTERS,
  type Question,
  scoreResponse,
} from '../../content/questions/index.ts';
import type { AnsweredQuizItem } from '../practice/index.ts';
import type { DailyStore } from './services.ts';
import type { DailyPost } from './store/daily-posts.ts';
import type { AnswerSplit } from './store/tables.ts';

/** Batches grow with the split, because a larger one can more often be broken down by option. */
const BATCH_SIZE = { first: 5, largest: 20 };
const EMPTY_SPLIT: AnswerSplit = { total: 0, correct: 0, wrongByOption: {} };

/** Checks that the values still differ when any one of them is taken away. */
const isMixed = (values: readonly unknown[]): boolean =>
  values.length - Math.max(0, ...Object.values(countBy(values, String))) >= 2;

function addBatch(
  split: AnswerSplit,
  stored: readonly unknown[],
  question: Question,
): AnswerSplit | undefined {
  const responses = stored
    .map((one) => fromStoredResponse(question, one))
    .filter(({ kind }) => kind !== 'removed-option');
  if (responses.length < clamp(split.total, BATCH_SIZE.first, BATCH_SIZE.largest)) return undefined;
  const results = responses.map((response) => scoreResponse(question, response).outcome === 'right');
  if (!isMixed(results)) return undefined;
  const wrongKeys = responses.flatMap((response, index) =>
    response.kind === 'choice' && !results[index] ? [getOptionKeys(question)[response.option]] : [],
  );
  // Points can reveal who was right, so the others must be anonymous among themselves.
  const wrongCounts = isMixed(wrongKeys) ? countBy(wrongKeys, String) : {};
  return {
    total: split.total + responses.length,
    correct: split.correct + results.filter(Boolean).length,
    wrongByOption: mergeWith(
      { ...split.wrongByOption },
      wrongCounts,
      (before, added) => (before ?? 0) + added,
    ),
  };
}

/** Returns no blocks until the first batch is complete, or if code can't grade the question. */
export async function buildSplitBlocks(
  post: DailyPost,
  { question, displayOrder }: AnsweredQuizItem,
  { dailyPosts }: DailyStore,
): Promise<MessageBlock[]> {
  if (getQuestionKindHandler(question).manualGrading) return [];
  const split = await dailyPosts.extendSplit(post.id, (before, batch) =>
    addBatch(before ?? EMPTY_SPLIT, batch, question),
  );
  if (!split) return [];
  const { total, correct, wrongByOption } = split;
  const counts = displayOrder.map((option) => wrongByOption[String(getOptionKeys(question)[option])] ?? 0);
  const otherCount = total - correct - sum(counts);
  const parts = [
    `${correct} got it`,
    ...counts.map((count, index) => count > 0 && `${count} chose ${OPTION_LETTERS.charAt(index)}`),
    otherCount > 0 && `${otherCount}${sum(counts) > 0 ? ' more' : ''} missed it`,
  ];
  return [footnote(`Of the first ${total} players in your group: ${parts.filter(Boolean).join(' · ')}`)];
}
