/** Credits work other than answering a question. It joins the answer log, so streaks and leaderboards need nothing else. */

import { HOUR_MS } from '@quorum/util';
import { canSender } from '../../bot/assistant-policy.ts';
import type { RequestContext } from '../../bot/command.ts';
import { getLearnerStudyDate } from '../../bot/learner-days.ts';
import type { ChannelRef } from '../../chat/index.ts';
import { getWorkspaceScope, type Learner } from '../../infra/db/index.ts';
import { type Award, decideAward, type Work } from '../leaderboard/index.ts';
import type { SeasonRepository } from '../season/index.ts';
import type { AnswerRepository } from './store/answers.ts';
import type { AnswerGradeAndPoints, PriorAnswerState } from './store/recording.ts';
import { type NewAnswer, STREAK_MODE } from './store/reviews.ts';

/** An achievement's ID starts with one of these and a colon. */
const ACHIEVEMENT_TYPES = ['exercise', 'puzzle', 'bug', 'design', 'interview', 'streak'] as const;

export const isAchievementId = (id: string): boolean =>
  ACHIEVEMENT_TYPES.some((type) => id.startsWith(`${type}:`));

interface Achievement extends Pick<NewAnswer, 'topic' | 'level' | 'eventKey' | 'mode' | 'score' | 'at'> {
  readonly id: `${(typeof ACHIEVEMENT_TYPES)[number]}:${string}`;
  /** Tells apart the achievements that share an ID, such as the puzzles with one kind of bug. */
  readonly detail: string;
  readonly learner: Learner;
  /** Where the work was done. See `findCreditedWorkspace` for whose leaderboard gets the points. */
  readonly channelRef: ChannelRef;
}

interface AchievementStore {
  readonly answers: Pick<AnswerRepository, 'record' | 'findCreditedWorkspace'>;
  readonly seasons: Pick<SeasonRepository, 'getGroup'>;
}

type AchievementResult = Omit<Work, 'at'> & Partial<Pick<AnswerGradeAndPoints, 'grade' | 'card'>>;

const toAnswer = ({ id, detail, learner, channelRef, ...achievement }: Achievement): NewAnswer => ({
  ...achievement,
  learner: learner.id,
  question: id,
  response: detail,
  scope: getWorkspaceScope(channelRef),
  ...(!channelRef.isDirect && { channel: channelRef.channel }),
  day: getLearnerStudyDate(learner, achievement.at),
  hinted: false,
});

/**
 * Counts an achievement toward the learner's streak, and returns what it earned. Repeating an `eventKey` changes
 * nothing and returns the same points.
 *
 * @param result What the first achievement with this ID counts as, or a pure function that decides it and the review card.
 */
export async function recordAchievement(
  achievement: Achievement,
  result: AchievementResult | ((history: PriorAnswerState) => AchievementResult),
  store: AchievementStore,
): Promise<Award> {
  const workspace = await store.answers.findCreditedWorkspace(achievement.learner.id, achievement.channelRef);
  const answer = { ...toAnswer(achievement), scope: getWorkspaceScope(workspace) };
  const group = await store.seasons.getGroup(answer.scope);
  let hasReachedLimit = false;
  const { review } = await store.answers.record(answer, (history, earlier) => {
    const decided: AchievementResult =
      typeof result === 'function' ? result(history) : history.isFirstAttempt ? result : {};
    const { grade = 3, card, ...work } = decided;
    const award = decideAward({ ...work, at: answer.at }, group, earlier);
    hasReachedLimit = award.hasReachedLimit;
    return { ...award, grade, card };
  });
  return { points: review.points, hasReachedLimit };
}

/**
 * Credits a finished sketch or an accepted design. Only a problem's first earns points, and an assistant's only keeps
 * the streak. It joins the caller's transaction.
 */
export async function recordFinishedProblem(
  problemId: string,
  context: Pick<RequestContext, 'user' | 'learner' | 'channelRef' | 'eventKey'> & {
    readonly store: AchievementStore;
  },
  at: number,
): Promise<Award> {
  if (!canSender('compete', context)) {
    await recordPractice(context, at);
    return { points: 0, hasReachedLimit: false };
  }
  const { learner, channelRef, eventKey, store } = context;
  // The topic is none of the course's, so that a problem never counts as a lesson's question.
  const row = { detail: 'solved', topic: 'judged-design', mode: 'design', level: 1, score: 1 };
  return recordAchievement(
    { ...row, id: `design:${problemId}:0`, eventKey: `${eventKey}:solved`, learner, channelRef, at },
    { kind: 'task' },
    store,
  );
}

/**
 * Keeps the learner's streak for practice that earns no points. It logs at most one row an hour, which is as exact as a
 * streak needs while the learner's time zone is unknown.
 *
 * @param at When they practiced, in epoch milliseconds.
 */
export async function recordPractice(
  context: Pick<Achievement, 'learner' | 'channelRef'> & {
    readonly store: { readonly answers: Pick<AnswerRepository, 'record'> };
  },
  at: number,
): Promise<void> {
  const { learner, channelRef, store } = context;
  const id = `streak:${getLearnerStudyDate(learner, at)}:${Math.floor(at / HOUR_MS)}` as const;
  const row = { mode: STREAK_MODE, detail: '', topic: '', level: 1, score: 0 };
  const answer = toAnswer({ ...row, id, eventKey: `${id}:${learner.id}`, learner, channelRef, at });
  await store.answers.record(answer, () => ({ grade: 3, points: 0 }));
}
