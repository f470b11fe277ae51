/**
 * Spaced repetition with FSRS-6, using ts-fsrs.
 *
 * There is one learning step of ten minutes rather than two, because chat users rarely answer the same
 * question again so soon. A correct answer comes back in days, and a wrong one in ten minutes.
 *
 * `views/memory-models.ts` gives each learner a model in their own calendar, and `replay.ts` merges the histories of
 * linked accounts.
 */

import { DAY_MS } from '@quorum/util';
import { type CardInput, createEmptyCard, type FSRSParameters, fsrs } from 'ts-fsrs';
import { createStudyCalendar, getNextStudyDateStart } from '../../../bot/learner-days.ts';
import type { FsrsCardState, FsrsGrade, Review } from './answer-log.ts';

export interface FsrsMemoryModel {
  /**
   * Returns the card after an answer with this grade. Pass `undefined` for a question that was never
   * answered.
   */
  scheduleCard(card: FsrsCardState | undefined, now: number, grade: FsrsGrade): FsrsCardState;
  /** Returns the probability, from 0 to 1, that the card would be recalled at `now`. */
  predictRecall(card: FsrsCardState, now: number): number;
  /** Returns when the learner's date next changes, which is the earliest that a written review comes back. */
  getNextDateStart(now: number): number;
}

/** Defines a learner's day boundaries and scheduling deadline. */
export interface FsrsCalendarOptions {
  /** An IANA time zone name, if the learner has set one. */
  readonly timezone?: string | undefined;
  /** The zone of the learner's dates, which may be their group's. */
  readonly dateTimezone?: string;
  /** When the learner's day ends, in minutes after midnight. */
  readonly dayEndMinute?: number;
  /** No card is scheduled after this time, in epoch milliseconds. */
  readonly deadlineAt?: number;
}

export const DEFAULT_FSRS_LEARNING_STEPS: Partial<FSRSParameters> = {
  learning_steps: ['10m'],
  relearning_steps: ['10m'],
};

export function createFsrsMemoryModel(
  parameters: Partial<FSRSParameters> = DEFAULT_FSRS_LEARNING_STEPS,
  { timezone, dateTimezone, dayEndMinute, deadlineAt = Number.POSITIVE_INFINITY }: FsrsCalendarOptions = {},
): FsrsMemoryModel {
  const scheduler = fsrs(parameters);
  const days = createStudyCalendar(timezone, dayEndMinute);
  return {
    scheduleCard(card, now, grade) {
      // The library counts UTC dates, so we give it only the number of local days since the last answer. A
      // last answer in the future came from a wrong clock and counts as today.
      // See tools/findings/ts-fsrs-days-begin-at-midnight-utc.sh.
      const elapsedDays =
        card?.lastReview == null ? 0 : Math.max(0, days.countDaysBetween(card.lastReview, now));
      const at = new Date(elapsedDays * DAY_MS);
      const { card: nextCard } = scheduler.next(card ? toFsrsCard(card) : createEmptyCard(at), at, grade);
      const due =
        nextCard.scheduled_days === 0
          ? now + nextCard.due.getTime() - at.getTime()
          : days.getDayStartAfter(now, nextCard.scheduled_days);
      const isPastDeadline = due > deadlineAt && deadlineAt > now;
      return {
        due: isPastDeadline ? deadlineAt : due,
        stability: nextCard.stability,
        difficulty: nextCard.difficulty,
        elapsedDays: nextCard.elapsed_days,
        scheduledDays: isPastDeadline ? days.countDaysBetween(now, deadlineAt) : nextCard.scheduled_days,
        learningSteps: nextCard.learning_steps,
        reps: nextCard.reps,
        lapses: nextCard.lapses,
        state: nextCard.state,
        lastReview: now,
      };
    },
    // The library's own retrievability uses whole days, which would lose the ordering of cards within a day.
    predictRecall: (card, now) =>
      card.lastReview === null
        ? 0
        : scheduler.forgetting_curve(Math.max(0, now - card.lastReview) / DAY_MS, card.stability),
    getNextDateStart: (now) =>
      getNextStudyDateStart({ timezone: dateTimezone, preferences: { dayEndMinute } }, now),
  };
}

/** Dates the last review at the epoch, from which `scheduleCard` counts the elapsed days. */
const toFsrsCard = (card: FsrsCardState): CardInput => ({
  due: new Date(0),
  stability: card.stability,
  difficulty: card.difficulty,
  elapsed_days: card.elapsedDays,
  scheduled_days: card.scheduledDays,
  learning_steps: card.learningSteps,
  reps: card.reps,
  lapses: card.lapses,
  state: card.state,
  last_review: card.lastReview === null ? null : new Date(0),
});

/**
 * An answer to a daily question is graded at closing, by which time the learner may have answered the same
 * question again.
 */
const isSupersededAnswer = (
  card: FsrsCardState | undefined,
  { mode, at }: Pick<Review, 'mode' | 'at'>,
): boolean => mode === 'daily' && card?.lastReview != null && card.lastReview > at;

/** Returns the card after an answer. A superseded answer leaves the card unchanged. */
export const applyGradeToCard = (
  model: FsrsMemoryModel,
  card: FsrsCardState | undefined,
  review: Pick<Review, 'mode' | 'at'>,
  grade: FsrsGrade,
): FsrsCardState =>
  card && isSupersededAnswer(card, review) ? card : model.scheduleCard(card, review.at, grade);

/** Returns the card of a kind of bug or a deep dive after an attempt. Neither has a card until it is missed. */
export const scheduleCardOnceMissed = (
  model: FsrsMemoryModel,
  card: FsrsCardState | undefined,
  { at, grade }: Pick<Review, 'at' | 'grade'>,
): FsrsCardState | undefined => (card || grade === 1 ? model.scheduleCard(card, at, grade) : undefined);
