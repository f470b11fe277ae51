/** Credits work other than answering a question. It joins the answer log, so streaks and leaderboards need nothing else. */

import { HOUR_MS } from '@quorum/util';
import { canSender } from '../../../bot/assistant-policy.ts';
import type { RequestContext } from '../../../bot/command.ts';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { getWorkspaceScope, type Learner, type LearnerRepository } from '../../../infra/db/index.ts';
import { type Award, decideAward, type OpenPost, type Work } from '../../leaderboard/index.ts';
import type { SeasonRepository } from '../../season/index.ts';
import {
  type ACHIEVEMENT_TYPES,
  type AnswerGradeAndPoints,
  type NewAnswer,
  type PriorAnswerState,
  STREAK_MODE,
} from '../rules/answer-log.ts';
import { DEEP_DIVE_TOPIC, formatDeepDiveCardId } from '../rules/deep-dives.ts';
import { type FsrsMemoryModel, scheduleCardOnceMissed } from '../rules/fsrs.ts';
import type { AnswerRepository } from '../store/answers.ts';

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

/** Credits the first written answer that a member shares under an open post. It joins the caller's transaction. */
export function recordSharedAnswer(
  post: OpenPost & { readonly id: number },
  {
    learner,
    channelRef,
    eventKey,
    store,
  }: Pick<Achievement, 'learner' | 'channelRef' | 'eventKey'> & { readonly store: AchievementStore },
  at: number,
): Promise<Award> {
  // This mode keeps it out of the member's count of answers.
  const row = { mode: STREAK_MODE, detail: '', topic: '', level: 1, score: 0 };
  return recordAchievement(
    { ...row, id: `shared:${post.id}`, eventKey: `${eventKey}:shared`, learner, channelRef, at },
    { sharedPost: post },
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

interface DeepDiveResult {
  readonly level: number;
  readonly isRecalled: boolean;
  /** It is absent for estimates that only Quorum checked. */
  readonly assessor?: 'candidate' | 'peer' | 'model';
  readonly problemId: string;
  readonly deepDiveId: string;
  /** Identifies the assessment. SQLite can reuse the id of an erased interview, so it should include the start time. */
  readonly key: string;
  /** Counts the corrections to that assessment. Each undoes the one before it, unless the question was reviewed since. */
  readonly revision?: number;
}

/**
 * Logs how a deep dive was assessed in an interview or a sketch, and makes a missed one due on the next day. It joins the
 * caller's transaction. It does nothing if the same key, revision and deep dive were recorded before, or the learner was erased.
 *
 * @param learnerId The candidate, whoever made the assessment.
 */
export async function recordDeepDiveResult(
  { problemId, deepDiveId, level, isRecalled, assessor, key, revision }: DeepDiveResult,
  learnerId: number,
  services: {
    readonly store: {
      readonly learners: Pick<LearnerRepository, 'get'>;
      readonly answers: Pick<AnswerRepository, 'record' | 'findLatest' | 'undo'>;
    };
    readonly learning: { loadMemoryModel(learner: number, now: number): Promise<FsrsMemoryModel> };
    now(): number;
  },
): Promise<void> {
  const { store, learning } = services;
  const learner = await store.learners.get(learnerId);
  if (!learner) return;
  const at = services.now();
  const model = await learning.loadMemoryModel(learnerId, at);
  const question = formatDeepDiveCardId(problemId, deepDiveId);
  const grade = isRecalled ? 3 : 1;
  const assessmentKey = `${question}:${key}`;
  const eventKey = revision === undefined ? assessmentKey : `${assessmentKey}:${revision}`;
  const latest = revision ? await store.answers.findLatest(learnerId, question) : undefined;
  if (latest?.eventKey.startsWith(`${assessmentKey}:`) && latest.eventKey !== eventKey)
    await store.answers.undo(latest.id, at);
  await store.answers.record(
    {
      learner: learnerId,
      question,
      topic: DEEP_DIVE_TOPIC,
      level,
      eventKey,
      mode: 'interview',
      // It counts for no workspace's leaderboard.
      scope: '',
      day: getLearnerStudyDate(learner, at),
      at,
      hinted: false,
      response: { assessor },
      score: Number(isRecalled),
    },
    (history) => {
      const card = scheduleCardOnceMissed(model, history.card, { at, grade });
      return { grade, points: 0, card: card && !isRecalled ? { ...card, due: at } : card };
    },
  );
}
