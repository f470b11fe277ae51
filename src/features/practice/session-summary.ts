/** Summarizes a finished session: the score, the streak and the upcoming reviews. */

import { getElementOrThrow } from '@quorum/util';
import { compact } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import { SET_UP_PLAN_BUTTON } from '../../bot/links.ts';
import { buildTimezonePrompt } from '../../bot/timezone-prompt.ts';
import { buttons, type MessageBlock, text } from '../../chat/index.ts';
import type { Learner, LearnerRepository } from '../../infra/db/index.ts';
import { loadCurrentStreak } from '../leaderboard/index.ts';
import type { LearningService } from './learning.ts';
import { formatReviewBacklog, type ReviewWorkload } from './load.ts';
import { practicePreferences } from './rules/preferences.ts';
import type { AnswerRepository } from './store/answers.ts';
import type { Review } from './store/reviews.ts';
import type { PracticeSession } from './store/sessions.ts';

export interface SessionSummary {
  readonly markdown: string;
  /** The number of reviews left for today. */
  readonly dueCount: number;
  /** Whether more are due than the daily limit allows. */
  readonly hasBacklog: boolean;
  readonly followUpBlocks: readonly MessageBlock[];
}

/** The repositories that the closing message of a session reads and writes. */
export interface SessionSummaryStore {
  readonly learners: LearnerRepository;
  readonly answers: AnswerRepository;
}

/** Pass marks belong to the course, which builds on this feature. */
export interface QuizOutcomeSource {
  /** Says whether a session's answers pass a lesson's quiz. Returns `undefined` for any other session. */
  getQuizOutcome(answers: readonly Review[]): string | undefined;
}

interface SummaryContext {
  readonly planAdvisor: QuizOutcomeSource;
  readonly store: SessionSummaryStore;
  readonly learning: LearningService;
  readonly learner: Learner;
  now(): number;
}

export async function buildSessionSummary(
  session: PracticeSession,
  context: SummaryContext,
): Promise<SessionSummary> {
  const { answers, ...summary } = await describeSession(session, context, { showsPoints: true });
  return { ...summary, followUpBlocks: answers.length > 0 ? await buildSetupOffer(session, context) : [] };
}

/** Returns the summary without its one-time offer, and the answers that it is based on. It writes nothing. */
export async function describeSession(
  session: PracticeSession,
  context: SummaryContext,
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
  { learning, planAdvisor }: SummaryContext,
  showsPoints: boolean,
): string {
  const right = answers.filter(({ score }) => score >= 1);
  const missed = answers.filter(({ score }) => score < 1);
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
  const times = [
    ...(dueTodayCount > 0 ? [`${dueTodayCount} now`] : []),
    ...(laterTodayCount > 0 ? [`${laterTodayCount} later today`] : []),
    ...(nextDue
      ? [`${nextDue.count} ${nextDue.inDays === 1 ? 'tomorrow' : `in ${nextDue.inDays} days`}`]
      : []),
  ];
  return times.length > 0 ? `Upcoming reviews: ${times.join(', ')}.` : 'No reviews are due tomorrow.';
}

/** A learner's first session ends with one request: for their time zone, or else to set up a plan. `/settings` has both. */
async function buildSetupOffer({ id }: PracticeSession, context: SummaryContext): Promise<MessageBlock[]> {
  const { store, learner, now } = context;
  const offeredInSession = practicePreferences.of(learner).planOfferedSessionId;
  if (offeredInSession === undefined)
    await store.learners.updatePreferences(
      learner.id,
      practicePreferences.change({ planOfferedSessionId: id }),
    );
  else if (offeredInSession !== id) return [];
  if (learner.timezone === undefined) return buildTimezonePrompt(learner, now());
  if (learner.interviewDate) return [];
  return [
    text('I can plan each day until your interview and send you a daily reminder.'),
    buttons(SET_UP_PLAN_BUTTON),
  ];
}
