/**
 * Decides what an exercise attempt earns: points, credit for the day's activity, and questions for the next
 * review.
 */

import { getElementOrThrow } from '@quorum/util';
import { canSender } from '../../../bot/assistant-policy.ts';
import type { CodingExercise } from '../../../grader/index.ts';
import { type Award, LIMIT_NOTICE } from '../../leaderboard/index.ts';
import { recordAchievement, recordPractice } from '../../practice/index.ts';
import { loadExposure } from '../../season/index.ts';
import { describeKeptPass, type ExerciseAttempt, type ScoredAttempt } from '../rules/attempts.ts';
import type { ExerciseContext } from '../services.ts';
import type { SubmissionReproCase } from '../store/exercise-attempts.ts';

/** How many questions a failure adds to the learner's reviews. */
const REVIEW_QUESTION_COUNT = 2;

/**
 * Saves the attempt and awards points for its stages, in one transaction. It is idempotent per chat event.
 * An assistant's or a locally graded attempt earns no points, but every attempt keeps the streak.
 */
export async function saveAttemptAndAwardPoints(
  exercise: CodingExercise,
  result: Omit<ExerciseAttempt, 'id' | 'learner' | 'exercise' | 'event' | 'at' | 'reviewQuestionIds'>,
  context: ExerciseContext,
  failed?: SubmissionReproCase,
): Promise<ScoredAttempt> {
  const { store, learner, eventKey, now } = context;
  const { isGradedLocally, verdict, passedStageIds } = result;
  const earlierAttempts = (await store.exerciseAttempts.listByLearner(learner.id)).filter(
    (other) => other.exercise === exercise.id && other.event !== eventKey,
  );
  const reviewQuestionIds =
    verdict === 'fail' ? await pickReviewQuestions(exercise, passedStageIds.length, context) : [];
  const identity = { learner: learner.id, exercise: exercise.id, event: eventKey, at: now() };
  return store.transaction(async () => {
    const attempt = await store.exerciseAttempts.save({ ...identity, ...result, reviewQuestionIds }, failed);
    let points = 0;
    let pointsNotice: string | undefined;
    for (const stage of isGradedLocally || !canSender('compete', context) ? [] : passedStageIds) {
      if (earlierAttempts.some((other) => !other.isGradedLocally && other.passedStageIds.includes(stage)))
        continue;
      const award = await creditStage(exercise, stage, context);
      points += award.points;
      if (award.hasReachedLimit) pointsNotice = LIMIT_NOTICE;
    }
    if (points === 0) await recordPractice(context, attempt.at);
    const previousBest = Math.max(0, ...earlierAttempts.map((other) => other.passedStageIds.length));
    return {
      attempt,
      attemptNumber: earlierAttempts.length + 1,
      points,
      pointsNotice,
      hasUnlockedStage: passedStageIds.length > previousBest,
      keptPassNotice: describeKeptPass(attempt, earlierAttempts),
    };
  });
}

function creditStage(
  { id, topic, level }: CodingExercise,
  stage: string,
  { store, learner, channelRef, eventKey, now }: ExerciseContext,
): Promise<Award> {
  return recordAchievement(
    {
      id: `exercise:${id}:${stage}`,
      detail: stage,
      learner,
      channelRef,
      topic,
      level,
      eventKey: `${eventKey}:${stage}`,
      mode: 'exercise',
      at: now(),
      score: 1,
    },
    { kind: 'task' },
    store,
  );
}

const extractKeywords = (text: string) => new Set(text.toLowerCase().match(/\b[a-z]{4,6}/g));

/** Picks the unseen questions on the exercise's lesson whose wording is most similar to the stage's. */
async function pickReviewQuestions(
  { lesson, stages }: CodingExercise,
  stageIndex: number,
  { store, learning, learner, now }: ExerciseContext,
): Promise<string[]> {
  const { title, markdown, hints } = stages[stageIndex] ?? getElementOrThrow(stages, 0);
  const stageKeywords = extractKeywords([title, markdown, ...hints].join(' '));
  const { reservedQuestionIds, listSeenQuestionIds } = await loadExposure(
    { learner },
    { store, learning },
    now(),
  );
  const excludedIds = new Set([...reservedQuestionIds, ...(await listSeenQuestionIds())]);
  return learning.bank.questions
    .filter(
      ({ id, run }) => !excludedIds.has(id) && (run?.scenario === lesson || id.startsWith(`${lesson}-`)),
    )
    .map(({ id, prompt }) => {
      const keywords = [...extractKeywords(`${id} ${prompt}`)];
      return {
        id,
        similarity: keywords.filter((word) => stageKeywords.has(word)).length / Math.sqrt(keywords.length),
      };
    })
    .sort((a, b) => b.similarity - a.similarity)
    .slice(0, REVIEW_QUESTION_COUNT)
    .map(({ id }) => id);
}
