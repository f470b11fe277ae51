/** Scores answers, writes them to the log and reschedules their cards. */

import { DAY_MS } from '@quorum/util';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import { recordMeasurement } from '../../../chat/metrics.ts';
import {
  type AnswerOutcome,
  fromStoredResponse,
  getOutcomeForScore,
  getQuestionCardId,
  type Question,
  scoreResponse,
  toStoredResponse,
} from '../../../content/questions/index.ts';
import { decideAward, LIMIT_NOTICE } from '../../leaderboard/index.ts';
import type { FsrsCardState, FsrsGrade, Review } from '../rules/answer-log.ts';
import { applyGradeToCard, type FsrsMemoryModel } from '../rules/fsrs.ts';
import { deriveFsrsGrade, isNewOrDue, measureResponseTimeMs } from '../rules/scoring.ts';
import type { AnsweredQuizItem, PracticeSession, PresentedQuestion } from '../rules/sessions.ts';
import { isWrittenQuestion } from '../rules/written-reviews.ts';
import type { AnswerService, LearnerMemoryModels, LearningStore } from '../services.ts';

/** A member's own daily question is open for a day. A channel's closes within a week, with a day more to grade a draft. */
const findOpenPost = ({ mode, filter: { post } }: PracticeSession, now: number) =>
  post && now < post.at + (mode === 'daily' ? 8 : 1) * DAY_MS ? post : undefined;

export function createAnswerService(store: LearningStore, models: LearnerMemoryModels): AnswerService {
  const computeDueDates = (
    question: Question,
    model: FsrsMemoryModel,
    card: FsrsCardState | undefined,
    answer: Pick<Review, 'mode' | 'at'>,
  ): Record<FsrsGrade, number> => {
    const earliest = isWrittenQuestion(question) ? model.getNextDateStart(answer.at) : 0;
    const getDueDate = (grade: FsrsGrade) =>
      Math.max(earliest, applyGradeToCard(model, card, answer, grade).due);
    return { 1: getDueDate(1), 2: getDueDate(2), 3: getDueDate(3), 4: getDueDate(4) };
  };

  const toAnsweredItem = (item: PresentedQuestion & { readonly review: Review }): AnsweredQuizItem => {
    const { review, sessionItem, question } = item;
    const response = fromStoredResponse(question, review.response);
    const outcome: AnswerOutcome =
      response.kind === 'recalled'
        ? review.derivedGrade === 1
          ? 'wrong'
          : 'right'
        : response.kind === 'removed-option'
          ? getOutcomeForScore(review.score)
          : scoreResponse(question, response).outcome;
    return {
      ...item,
      response,
      outcome,
      dueAtByGrade: computeDueDates(question, models.getCached(review.learner), review.cardBefore, review),
      isLastInSession: sessionItem.position === sessionItem.session.questions.length - 1,
    };
  };

  return {
    async submitAnswer(item, response, { learner, scope, channel, eventKey, now, grade: selfGrade, day }) {
      const { sessionItem, question } = item;
      const { session, position, hinted } = sessionItem;
      const { mode, filter } = session;
      const [model, group] = await Promise.all([models.load(learner.id, now), store.seasons.getGroup(scope)]);
      const scoreResult =
        response.kind === 'recalled' ? scoreSelfGrade(selfGrade ?? 1) : scoreResponse(question, response);
      const isRight = scoreResult.outcome === 'right';
      // A flashcard's grade and a deep dive's assessment are opinions, which must not affect a ranking.
      const isOpinion = response.kind === 'recalled' || question.deepDive !== undefined;
      const post = isOpinion ? undefined : findOpenPost(session, now);
      let pointsNotice: string | undefined;
      // The response time is unknown for a daily question, which waits to be noticed.
      const elapsedMs =
        mode === 'daily' || filter.post ? undefined : measureResponseTimeMs(sessionItem.at, now);
      const { review, isNew } = await store.answers.record(
        {
          learner: learner.id,
          question: getQuestionCardId(question),
          topic: question.topic,
          level: question.level,
          eventKey,
          session: session.id,
          position,
          mode,
          scope,
          ...(channel !== undefined && { channel }),
          day: day ?? getLearnerStudyDate(learner, now),
          at: now,
          hinted,
          response: toStoredResponse(question, response),
          score: scoreResult.score,
          ...(elapsedMs !== undefined && { responseTimeMs: elapsedMs }),
        },
        (history, earlier) => {
          const { card } = history;
          // Even as practice, such a post's points must not show who was right.
          const isEarning = isRight || post?.rewardsTakingPart;
          const kind = isEarning && !isOpinion && isNewOrDue(history, now) ? 'answer' : undefined;
          const award = decideAward({ at: now, kind, post: post && { ...post, isRight } }, group, earlier);
          pointsNotice = award.hasReachedLimit ? LIMIT_NOTICE : undefined;
          const grade = selfGrade ?? deriveFsrsGrade(question, scoreResult.outcome, elapsedMs, hinted, card);
          return { ...award, grade, card: applyGradeToCard(model, card, { mode, at: now }, grade) };
        },
      );
      if (isNew) recordMeasurement({ type: 'answer', mode, score: scoreResult.score });
      return {
        ...toAnsweredItem({ ...item, review }),
        ...(isNew && pointsNotice ? { pointsNotice } : {}),
      };
    },
    async previewDueDates(item, now) {
      const { learner, mode } = item.sessionItem.session;
      const [card, model] = await Promise.all([
        store.cards.get(learner, getQuestionCardId(item.question)),
        models.load(learner, now),
      ]);
      return computeDueDates(item.question, model, card, { mode, at: now });
    },
    toAnsweredItem,
    async regrade(item, grade) {
      const model = models.getCached(item.review.learner);
      const review = await store.answers.regrade(item.review.id, (stored) => ({
        grade,
        card: applyGradeToCard(model, stored.cardBefore, stored, grade),
      }));
      return review === 'stale' ? 'stale' : toAnsweredItem({ ...item, review });
    },
    async undo(item, now) {
      const review = await store.answers.undo(item.review.id, now);
      return review === 'stale' ? 'stale' : toAnsweredItem({ ...item, review });
    },
    listSessionReviews: async ({ id }) =>
      (await store.answers.listBySession(id)).filter((r) => r.undoneAt === undefined),
  };
}

const scoreSelfGrade = (grade: FsrsGrade) =>
  grade === 1 ? ({ outcome: 'wrong', score: 0 } as const) : ({ outcome: 'right', score: 1 } as const);
