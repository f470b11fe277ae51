/** Finds what is due for review: cards, concepts that were missed in exercises, and kinds of bug. */

import type { Puzzle } from '@quorum/judge/puzzle-play';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import { listPuzzles } from '../../../content/puzzles.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { isBugCardId, type ReviewCard, toBugCardId } from '../rules/answer-log.ts';
import { computeReviewWorkload, isFinalReviewDue, tallyReviews } from '../rules/workload.ts';
import { getDueTime, isWrittenReview } from '../rules/written-reviews.ts';
import type { LearningViewServices, PracticeViewStore } from '../services.ts';

/** This many extra log rows are read to allow for answers that were undone. */
const UNDONE_ROW_ALLOWANCE = 50;

/**
 * Returns questions about what the learner missed in their latest failed attempt at each exercise.
 * A question drops out once it has a card.
 */
async function listQuestionsOnMissedConcepts(
  learner: number,
  { exerciseAttempts: attempts, cards }: LearningViewServices['store'],
  isKnownQuestion: (card: string) => boolean,
): Promise<readonly string[]> {
  const failures = (await attempts.listByLearner(learner)).filter(({ verdict }) => verdict === 'fail');
  const fromExercises = new Map(
    failures.map(({ exercise, reviewQuestionIds }) => [exercise, reviewQuestionIds]),
  );
  const candidates = [...new Set([...fromExercises.values()].flat())].filter(isKnownQuestion);
  const existingCards = await Promise.all(candidates.map((id) => cards.get(learner, id)));
  return candidates.filter((_, i) => existingCards[i] === undefined);
}

/** Returns the easiest unfinished puzzle with the most overdue kind of bug. A kind with no such puzzle is skipped. */
export async function findDuePuzzle(
  learner: number,
  now: number,
  store: Pick<PracticeViewStore, 'cards' | 'puzzlePlays'>,
  isEligible: (puzzle: Puzzle) => boolean = () => true,
): Promise<Puzzle | undefined> {
  const due = (await store.cards.listDue(learner, now)).filter(({ question }) => isBugCardId(question));
  if (due.length === 0) return undefined;
  const plays = await store.puzzlePlays.list(learner);
  const finishedIds = new Set(plays.filter(({ score }) => score).map(({ puzzle }) => puzzle));
  const puzzles = listPuzzles().filter((puzzle) => !finishedIds.has(puzzle.id) && isEligible(puzzle));
  return due.flatMap(({ question }) => puzzles.filter(({ kind }) => toBugCardId(kind) === question))[0];
}

/**
 * Returns the due cards, including those that need a final review. `newIds` are questions that
 * were missed in an exercise and have no card yet. `loadWorkload` also reads today's answers.
 */
export async function collectDueReviews(
  learner: Learner,
  now: number,
  { store, bank, isKnownQuestion }: LearningViewServices,
) {
  const [allCards, suspendedIds, [latest], missedIds] = await Promise.all([
    store.cards.listByLearner(learner.id),
    store.questionReports.listSetAside(learner.id),
    store.answers.listActivity(learner.id, 1),
    listQuestionsOnMissedConcepts(learner.id, store, isKnownQuestion),
  ]);
  const today = getLearnerStudyDate(learner, now);
  const isEligible = (card: string) => isKnownQuestion(card) && !suspendedIds.has(card);
  const isDue = (card: ReviewCard) => card.due <= now || isFinalReviewDue(card, learner, today);
  const cards = allCards
    .filter(({ question }) => isEligible(question))
    .map((card) => ({ ...card, due: getDueTime(card, learner, bank) }));
  const [due, newIds] = [cards.filter(isDue), missedIds.filter(isEligible)];
  const loadWorkload = async () => {
    const log =
      latest?.day === today
        ? await store.answers.listByLearner(learner.id, latest.answers + UNDONE_ROW_ALLOWANCE)
        : [];
    const doneIds = log
      .filter((r) => r.mode === 'review' && r.day === today && r.undoneAt === undefined)
      .map(({ question }) => question);
    const reviews = {
      due: tallyReviews([...newIds, ...due.map(({ question }) => question)], bank),
      done: tallyReviews(doneIds, bank),
      forecast: cards
        .filter((card) => !isDue(card))
        .map((card) => ({ at: card.due, isWritten: isWrittenReview(card.question, bank) })),
    };
    return computeReviewWorkload(learner, reviews, now);
  };
  return { due, newIds, loadWorkload };
}
