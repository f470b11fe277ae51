/** Credits work other than answering a question. It joins the answer log, so streaks and leaderboards need nothing else. */

import { HOUR_MS } from '@quorum/util';
import { getLearnerStudyDate } from '../../bot/learner-days.ts';
import type { ChannelRef } from '../../chat/index.ts';
import { getWorkspaceScope, type Learner } from '../../infra/db/index.ts';
import { capPoints } from './points.ts';
import type { AnswerRepository } from './store/answers.ts';
import type { AnswerGradeAndPoints, PriorAnswerState } from './store/recording.ts';
import { type NewAnswer, STREAK_MODE } from './store/reviews.ts';

/** An achievement's ID starts with one of these and a colon. */
const ACHIEVEMENT_TYPES = ['exercise', 'puzzle', 'bug', 'design', 'interview', 'streak'] as const;

export const isAchievementId = (id: string): boolean =>
  ACHIEVEMENT_TYPES.some((type) => id.startsWith(`${type}:`));

export interface Achievement
  extends Pick<NewAnswer, 'topic' | 'level' | 'eventKey' | 'mode' | 'score' | 'at'> {
  readonly id: `${(typeof ACHIEVEMENT_TYPES)[number]}:${string}`;
  /** Tells apart the achievements that share an ID, such as the puzzles with one kind of bug. */
  readonly detail: string;
  readonly learner: Learner;
  /** The channel whose leaderboard, and whose workspace's, gets the points. */
  readonly channelRef: ChannelRef;
}

/**
 * Counts an achievement toward the learner's streak, and returns the points that it earned within the daily cap.
 * Repeating an `eventKey` changes nothing and returns the same points.
 *
 * @param reward The points for the first achievement with this ID, or a pure function that decides them and the review card.
 */
export async function recordAchievement(
  { id, detail, learner, channelRef, ...achievement }: Achievement,
  reward: number | ((history: PriorAnswerState) => AnswerGradeAndPoints),
  store: { readonly answers: Pick<AnswerRepository, 'record'> },
): Promise<number> {
  const { review } = await store.answers.record(
    {
      ...achievement,
      learner: learner.id,
      question: id,
      response: detail,
      scope: getWorkspaceScope(channelRef),
      ...(!channelRef.isDirect && { channel: channelRef.channel }),
      day: getLearnerStudyDate(learner, achievement.at),
      hinted: false,
    },
    (history, earned) => {
      const decision: AnswerGradeAndPoints =
        typeof reward === 'number'
          ? { grade: 3, points: history.isFirstAttempt ? reward : 0 }
          : reward(history);
      return { ...decision, points: capPoints(decision.points, achievement.mode, earned) };
    },
  );
  return review.points;
}

/**
 * Keeps the learner's streak for practice that earns no points. It logs at most one row an hour, which is as exact as a
 * streak needs while the learner's time zone is unknown.
 *
 * @param at When they practiced, in epoch milliseconds.
 */
export async function recordPractice(
  {
    learner,
    channelRef,
    store,
  }: Pick<Achievement, 'learner' | 'channelRef'> & {
    readonly store: { readonly answers: Pick<AnswerRepository, 'record'> };
  },
  at: number,
): Promise<void> {
  const id = `streak:${getLearnerStudyDate(learner, at)}:${Math.floor(at / HOUR_MS)}` as const;
  const row = {
    id,
    eventKey: `${id}:${learner.id}`,
    mode: STREAK_MODE,
    detail: '',
    topic: '',
    level: 1,
    score: 0,
  };
  await recordAchievement({ ...row, learner, channelRef, at }, 0, store);
}
