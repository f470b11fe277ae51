/** How a review opens, and what it says when nothing is due. */

import { formatCountWithNoun, formatTimeUntil } from '@quorum/util';
import { crossFeatureActions } from '../../../bot/links.ts';
import { buttons, footnote, privateReply, type Reply, text } from '../../../chat/index.ts';
import { quizActions, reviewActions } from '../actions.ts';
import type { QuizApi } from '../api.ts';
import type { QuizItem } from '../rules/sessions.ts';
import type { ReviewWorkload } from '../rules/workload.ts';
import { getDueTime } from '../rules/written-reviews.ts';
import type { PracticeViewContext } from '../services.ts';
import { findDuePuzzle } from './due-reviews.ts';
import { renderQuizItem } from './question.ts';

/** Naming the kind of bug would give the puzzle away. */
const DUE_PUZZLE_MESSAGE = 'A design review puzzle is due.';

/** Says when the next review is due. Returns `undefined` if the learner has no cards. */
async function describeNextReview(context: PracticeViewContext): Promise<string | undefined> {
  const { store, learning, learner, now } = context;
  const suspendedIds = await store.questionReports.listSetAside(learner.id);
  const cards = (await store.cards.listByLearner(learner.id)).filter(
    ({ question }) => learning.isKnownQuestion(question) && !suspendedIds.has(question),
  );
  if (cards.length === 0) return undefined;
  const earliestDue = Math.min(...cards.map((card) => getDueTime(card, learner, learning.bank)));
  return `No reviews are due. You have ${cards.length} scheduled, and the next one is due ${formatTimeUntil(earliestDue - now())}.`;
}

export function formatReviewBacklog({ backlogCount, daysToClearBacklog }: ReviewWorkload): string {
  const subject = `${backlogCount} more ${backlogCount === 1 ? 'is' : 'are'}`;
  if (daysToClearBacklog === Infinity) return `${subject} beyond your daily limit.`;
  if (daysToClearBacklog === 1) return `${subject} carried over to tomorrow.`;
  return `${subject} spread over about ${formatCountWithNoun(daysToClearBacklog, 'day')}, starting with the ones you’re most likely to forget.`;
}

/** Shows a review's first question, or says why there is none. */
export async function buildReviewReply(
  item: QuizItem | undefined,
  shouldExceedLimit: boolean,
  context: PracticeViewContext,
): Promise<Reply> {
  const { learning, learner, now } = context;
  const load = await learning.getReviewLoad(learner, now());
  const backlog = load.backlogCount > 0 && !shouldExceedLimit ? formatReviewBacklog(load) : undefined;
  const puzzle = await findDuePuzzle(learner.id, now(), context.store);
  const puzzleBlocks = puzzle
    ? [
        text(DUE_PUZZLE_MESSAGE),
        buttons({
          action: crossFeatureActions.puzzle.review.id({ puzzleId: puzzle.id }),
          label: 'Play the puzzle',
        }),
      ]
    : [];
  if (item)
    return privateReply(
      ...(backlog ? [footnote(`You have ${load.dueTodayCount} to review today. ${backlog}`)] : []),
      ...(await renderQuizItem(item, context)),
      ...puzzleBlocks,
    );
  if (backlog && load.dueTodayCount === 0)
    return privateReply(
      text(`**You’re done for today.** ${backlog}`),
      footnote('You can change your daily limit in `/settings`.'),
      buttons({ action: reviewActions.beyond.id(), label: 'Keep reviewing' }),
      ...puzzleBlocks,
    );
  if (puzzle) return privateReply(...puzzleBlocks);
  const nextReview = await describeNextReview(context);
  if (nextReview === undefined)
    return privateReply(
      text(
        'You have nothing to review yet. Start with `/quiz`, and the questions you answer will come back here for review.',
      ),
    );
  return privateReply(text(nextReview), buttons({ action: quizActions.start.id(), label: 'New questions' }));
}

/** Tells the web app why a review has no questions. */
export async function describeEmptyReview(
  isExtra: boolean,
  context: PracticeViewContext,
): Promise<QuizApi['quiz/start']['output']> {
  const { learning, learner, now } = context;
  const load = await learning.getReviewLoad(learner, now());
  const hasBacklog = load.backlogCount > 0 && !isExtra;
  const puzzle = await findDuePuzzle(learner.id, now(), context.store);
  if (puzzle) return { message: DUE_PUZZLE_MESSAGE, duePuzzleId: puzzle.id, hasBacklog };
  if (hasBacklog) return { message: `You’re done for today. ${formatReviewBacklog(load)}`, hasBacklog };
  return {
    message:
      (await describeNextReview(context)) ??
      'You have nothing to review yet. The questions that you answer in quizzes will come back here.',
  };
}
