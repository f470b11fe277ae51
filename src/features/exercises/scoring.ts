/**
 * Decides what an exercise attempt earns: points, credit for the day's activity, and questions for the next
 * review.
 */

import { formatCountWithNoun, getElementOrThrow } from '@quorum/util';
import { canSender } from '../../bot/assistant-policy.ts';
import type { ChannelRef, ChatUser } from '../../chat/index.ts';
import type { QuestionBank } from '../../content/questions/index.ts';
import type { CodingExercise } from '../../grader/index.ts';
import type { Learner } from '../../infra/db/index.ts';
import { type Award, LIMIT_NOTICE } from '../leaderboard/index.ts';
import { recordAchievement, recordPractice } from '../practice/index.ts';
import { loadExposure } from '../season/index.ts';
import type { ExerciseStore } from './services.ts';
import type { ExerciseAttempt, SubmissionReproCase } from './store/exercise-attempts.ts';

/** How many questions a failure adds to the learner's reviews. */
const REVIEW_QUESTION_COUNT = 2;

export interface ScoredAttempt {
  readonly attempt: ExerciseAttempt;
  /** The position of this attempt among the learner's attempts at the exercise, starting at 1. */
  readonly attemptNumber: number;
  readonly points: number;
  /** Present if those points reached the weekly limit. */
  readonly pointsNotice?: string;
  /** Whether this attempt passed a stage that no earlier attempt had passed. */
  readonly hasUnlockedStage: boolean;
  /** Present if an earlier attempt got further. See `describeKeptPass`. */
  readonly keptPassNotice: string | undefined;
}

interface ScoringContext {
  readonly store: ExerciseStore;
  readonly learning: { readonly bank: QuestionBank };
  readonly learner: Learner;
  readonly user: ChatUser;
  readonly channelRef: ChannelRef;
  readonly eventKey: string;
  now(): number;
}

/**
 * Saves the attempt and awards points for its stages, in one transaction. It is idempotent per chat event.
 * An assistant's or a locally graded attempt earns no points, but every attempt keeps the streak.
 */
export async function saveAttemptAndAwardPoints(
  exercise: CodingExercise,
  result: Pick<
    ExerciseAttempt,
    | 'language'
    | 'isGradedLocally'
    | 'verdict'
    | 'passedStageIds'
    | 'violatedProperty'
    | 'passedRunCount'
    | 'runCount'
  >,
  context: ScoringContext,
  failed?: SubmissionReproCase,
): Promise<ScoredAttempt> {
  const { store, learner, eventKey, now } = context;
  const { language, isGradedLocally, verdict, passedStageIds, violatedProperty, passedRunCount, runCount } =
    result;
  const earlierAttempts = (await store.exerciseAttempts.listByLearner(learner.id)).filter(
    (other) => other.exercise === exercise.id && other.event !== eventKey,
  );
  const reviewQuestionIds =
    verdict === 'fail' ? await pickReviewQuestions(exercise, passedStageIds.length, context) : [];
  const identity = { learner: learner.id, exercise: exercise.id, event: eventKey, at: now() };
  return store.transaction(async () => {
    const attempt = await store.exerciseAttempts.save(
      {
        ...identity,
        language,
        isGradedLocally,
        verdict,
        passedStageIds,
        violatedProperty,
        passedRunCount,
        runCount,
        reviewQuestionIds,
      },
      failed,
    );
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
    const previousBest = earlierAttempts.reduce(
      (best, other) => Math.max(best, other.passedStageIds.length),
      0,
    );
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

/**
 * Tells a learner that what they passed earlier stays passed, and why this attempt can fall short of it. Returns
 * undefined unless one of `attempts`, which are at the same exercise, got further than `attempt`.
 */
export function describeKeptPass(
  attempt: ExerciseAttempt,
  attempts: readonly ExerciseAttempt[],
): string | undefined {
  if (attempt.verdict === 'pass') return undefined;
  const isSolved = attempts.some(({ verdict }) => verdict === 'pass');
  const stageCount = Math.max(0, ...attempts.map(({ passedStageIds }) => passedStageIds.length));
  if (!isSolved && stageCount <= attempt.passedStageIds.length) return undefined;
  const achievement = isSolved
    ? 'solved this exercise'
    : `passed ${formatCountWithNoun(stageCount, 'stage')}`;
  return `You already ${achievement}, and you keep that pass and everything it earned. Results can differ because any edit to your code changes some of the runs that test it, and because the checks improve over time.`;
}

function creditStage(
  { id, topic, level }: CodingExercise,
  stage: string,
  { store, learner, channelRef, eventKey, now }: ScoringContext,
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
  { store, learning, learner, now }: ScoringContext,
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
