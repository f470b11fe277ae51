/** What follows a session's last question: the score, the streak, the upcoming reviews and at most one request. */

import { getElementOrThrow, WEEK_MS } from '@quorum/util';
import { compact, partition } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import { createContinueButton, crossFeatureActions, SET_UP_PLAN_BUTTON } from '../../../bot/links.ts';
import { buildRatingPrompt } from '../../../bot/rating.ts';
import { buildTimezonePrompt } from '../../../bot/timezone-prompt.ts';
import { type Button, buttons, type MessageBlock, text } from '../../../chat/index.ts';
import type { Question } from '../../../content/questions/index.ts';
import { loadCurrentStreak } from '../../leaderboard/index.ts';
import { quizActions } from '../actions.ts';
import type { Review } from '../rules/answer-log.ts';
import { isMiss } from '../rules/misses.ts';
import type { PracticeSession } from '../rules/sessions.ts';
import type { ReviewWorkload } from '../rules/workload.ts';
import type { PracticeViewContext, ReviewPuzzleSource } from '../services.ts';
import { formatReviewBacklog } from './review.ts';

export interface SessionSummary {
  readonly markdown: string;
  /** The number of reviews left for today. */
  readonly dueCount: number;
  /** Whether more are due than the daily limit allows. */
  readonly hasBacklog: boolean;
  readonly followUpBlocks: readonly MessageBlock[];
}

/** Returns the summary without its closing request, and the answers that it is based on. */
export async function describeSession(
  session: PracticeSession,
  context: PracticeViewContext,
  { showsPoints = false } = {},
) {
  const { store, learning, learner, now } = context;
  const [answers, { lengthDays }, load] = await Promise.all([
    learning.listSessionReviews(session),
    loadCurrentStreak(store, learner, now()),
    // A daily question's own button counts today's reviews, and it never mentions a backlog.
    session.filter.post ? undefined : learning.getReviewLoad(learner, now()),
  ]);
  const streak = lengthDays < 2 ? '' : `You’re on a **${lengthDays}-day** streak.`;
  const result =
    session.questions.length > 1 && answers.length > 0
      ? formatSessionResult(answers, context, showsPoints)
      : '';
  return {
    markdown: `${result}\n${`${streak} ${load ? formatUpcomingReviews(load) : ''}`.trim()}`.trim(),
    dueCount: load?.dueTodayCount ?? 0,
    hasBacklog: load !== undefined && load.backlogCount > 0,
    answers,
  };
}

function formatSessionResult(
  answers: readonly Review[],
  { learning, planAdvisor }: PracticeViewContext,
  showsPoints: boolean,
): string {
  const [missed, right] = partition(answers, isMiss);
  const points = sumBy(answers, (answer) => answer.points);
  const tally = `**${right.length} of ${answers.length} correct${showsPoints && points > 0 ? `, ${points} points` : ''}.**`;
  const outcome = planAdvisor.getQuizOutcome(answers);
  if (outcome) return `${tally} ${outcome}`;
  const hardest = Math.max(...right.map(({ level }) => level));
  if (missed.length === 0) return `${tally} You got every question right, up to level ${hardest} of 5.`;
  const countMisses = (topic: string) => missed.filter((answer) => answer.topic === topic).length;
  const { topic } = getElementOrThrow(
    [...missed].sort((a, b) => countMisses(b.topic) - countMisses(a.topic) || a.level - b.level),
    0,
  );
  return compact([
    tally,
    right.length > 0 && `The hardest question you got right was level ${hardest} of 5.`,
    answers.some((answer) => answer.topic !== topic) &&
      `You missed the most in *${learning.bank.topics.find(({ id }) => id === topic)?.title ?? topic}*.`,
  ]).join(' ');
}

function formatUpcomingReviews(load: ReviewWorkload): string {
  const { dueTodayCount, backlogCount, laterTodayCount, nextDue } = load;
  if (backlogCount > 0)
    return `${dueTodayCount > 0 ? `You have ${dueTodayCount} to review today.` : 'You’ve finished today’s reviews.'} ${formatReviewBacklog(load)}`;
  const times = compact([
    dueTodayCount > 0 && `${dueTodayCount} now`,
    laterTodayCount > 0 && `${laterTodayCount} later today`,
    nextDue && `${nextDue.count} ${nextDue.inDays === 1 ? 'tomorrow' : `in ${nextDue.inDays} days`}`,
  ]);
  return times.length > 0 ? `Upcoming reviews: ${times.join(', ')}.` : 'No reviews are due tomorrow.';
}

/** A learner's first session ends with one request: for their time zone, or else to set up a plan. `/settings` has both. */
export function buildSetupOffer({ learner, now }: PracticeViewContext): MessageBlock[] {
  if (learner.timezone === undefined) return buildTimezonePrompt(learner, now());
  if (learner.interviewDate) return [];
  return [
    text('I can plan each day until your interview and send you a daily reminder.'),
    buttons(SET_UP_PLAN_BUTTON),
  ];
}

/**
 * Puts repetition inside the daily habit. The button that goes on from a daily question leads to today's reviews while any
 * are left, or else is **Continue**, which also ends the reviews. A design review has a second step already, so it always
 * gets **Continue**, or else the button for its unit's puzzle.
 */
export async function offerReviewsOrContinue(
  question: Question,
  unitId: string | undefined,
  context: Pick<PracticeViewContext, 'learning' | 'learner' | 'now'> & {
    readonly planAdvisor: ReviewPuzzleSource;
  },
): Promise<Button> {
  const { learning, learner, now, planAdvisor } = context;
  if (learning.bank.getFix(question.id))
    return (
      (await planAdvisor.findReviewPuzzleButton(question.id, learner, now())) ?? createContinueButton(unitId)
    );
  const count = await learning.countDueReviews(learner, now());
  return count === 0
    ? createContinueButton(unitId)
    : {
        action: crossFeatureActions.review.start.id(),
        label: `Review: ${count} left today`,
        style: 'primary',
      };
}

export const findRecentRating = async ({ store, learner, now }: PracticeViewContext) =>
  (await store.ratings.listByLearner(learner.id)).find(
    ({ kind, at }) => kind === 'review' && at > now() - WEEK_MS,
  );

/** Asks for a rating at the end of a review, unless the learner has given one in the past week. */
export const buildWeeklyRatingPrompt = async (
  { mode, id }: PracticeSession,
  context: PracticeViewContext,
): Promise<MessageBlock[]> =>
  mode !== 'review' || (await findRecentRating(context))
    ? []
    : buildRatingPrompt('Were this week’s reviews worth your time?', (stars) =>
        quizActions.rate.id({ sessionId: id, stars }),
      );
