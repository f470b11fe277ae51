/** Opens sessions, and keeps track of each question in them until it is answered. */

import { requireDefined } from '@quorum/util';
import { isGeneratedQuestionId, type Question, toReviewCardId } from '../../../content/questions/index.ts';
import { buildDeepDiveQuestion } from '../rules/deep-dives.ts';
import {
  type PracticeSession,
  type PracticeSessionItem,
  type QuizItem,
  toPresentedQuestion,
} from '../rules/sessions.ts';
import type { LearningStore, LearningViewServices, PracticeSessionService } from '../services.ts';
import { chooseInstances, chooseQuizQuestions, chooseReviewQuestions } from '../views/choosing.ts';
import { collectDueReviews } from '../views/due-reviews.ts';

export function createPracticeSessionService(
  store: LearningStore,
  services: LearningViewServices,
): PracticeSessionService {
  const { bank, generators, models } = services;
  const getQuestion = async (instanceId: string): Promise<Question | undefined> =>
    bank.get(instanceId) ??
    (isGeneratedQuestionId(instanceId)
      ? generators.getQuestion(instanceId)
      : buildDeepDiveQuestion(instanceId));

  const loadItem = async (
    sessionItem: PracticeSessionItem | undefined,
    now: number,
    postedQuestion?: Question,
  ): Promise<QuizItem | undefined> => {
    const question = postedQuestion ?? (sessionItem && (await getQuestion(sessionItem.question)));
    return sessionItem && question && buildQuizItem(sessionItem, question, now);
  };

  const buildQuizItem = async (
    sessionItem: PracticeSessionItem,
    question: Question,
    now: number,
  ): Promise<QuizItem> => {
    const review = await store.answers.findByItem(sessionItem.session.id, sessionItem.position);
    // Load the model now so that the result can be rendered synchronously later.
    if (review) await models.load(sessionItem.session.learner, now);
    return { ...toPresentedQuestion(sessionItem, question), ...(review && { review }) };
  };

  const saveSession = (session: Omit<PracticeSession, 'id'>) =>
    store.transaction(async () => {
      const { id } = await store.practiceSessions.open(session);
      return requireDefined(
        await store.practiceSessions.markShown(id, 0, session.at),
        'the first item of a new session',
      );
    });

  const openSession: PracticeSessionService['openSession'] = async (
    learner,
    mode,
    questions,
    filter,
    now,
  ) => {
    if (questions.length === 0) return undefined;
    return loadItem(await saveSession({ learner: learner.id, mode, questions, filter, at: now }), now);
  };

  return {
    getQuestion,
    openSession,
    async startPostedSession(learner, instanceId, question, filter, at) {
      const sessionItem = await saveSession({
        learner,
        mode: 'daily',
        questions: [instanceId],
        filter,
        at,
      });
      return buildQuizItem(sessionItem, question, at);
    },
    async startQuiz(learner, filter, now, random, { isPreferred } = {}) {
      const chosen = await chooseQuizQuestions(learner, filter, now, random, services, isPreferred);
      const ids = chosen.map(({ id }) => id);
      const questions = await chooseInstances(learner, ids, now, services, random);
      return openSession(learner, 'quiz', questions, filter, now);
    },
    async startReview(learner, count, now, shouldExceedLimit = false) {
      const questions = await chooseReviewQuestions(learner, count, now, shouldExceedLimit, services);
      return openSession(learner, 'review', questions, { count }, now);
    },
    async startDrill(learner, questions, now, filter = {}) {
      const known = questions.map(toReviewCardId).filter(services.isKnownQuestion);
      return openSession(learner, 'drill', await chooseInstances(learner, known, now, services), filter, now);
    },
    findItem: async (session, position, now, postedQuestion) =>
      loadItem(await store.practiceSessions.getItem(session, position), now, postedQuestion),
    loadItem,
    async useHint(item) {
      const { session, position } = item.sessionItem;
      if (!item.review) await store.practiceSessions.markHinted(session.id, position);
      return { ...item, sessionItem: { ...item.sessionItem, hinted: true } };
    },
    async saveDraft(item, draftText) {
      const { session, position } = item.sessionItem;
      if (!item.review) await store.practiceSessions.saveDraft(session.id, position, draftText);
      return { ...item, sessionItem: { ...item.sessionItem, draft: draftText } };
    },
    async countDueReviews(learner, now) {
      const { due, newIds, loadWorkload } = await collectDueReviews(learner, now, services);
      return due.length + newIds.length === 0 ? 0 : (await loadWorkload()).dueTodayCount;
    },
    getReviewLoad: async (learner, now) => (await collectDueReviews(learner, now, services)).loadWorkload(),
  };
}
