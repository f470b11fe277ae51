/** The service behind quizzes and reviews: it asks questions, records answers and reports progress. */
import type { FSRSParameters } from 'ts-fsrs';
import {
  isGeneratedQuestionId,
  NO_QUESTION_GENERATORS,
  type QuestionBank,
  type QuestionGeneratorRegistry,
} from '../../content/questions/index.ts';
import type { Learner } from '../../infra/db/index.ts';
import { type AnswerService, createAnswerService } from './answering.ts';
import { createPracticeSessionService, type PracticeSessionService } from './asking.ts';
import { findDeepDive } from './deep-dives.ts';
import type { FsrsMemoryModel } from './fsrs/index.ts';
import { createLearnerMemoryModels } from './fsrs/learner-models.ts';
import type { LearningStore } from './learning-store.ts';
import { computeLearnerProgress, type LearnerProgress } from './progress.ts';
import type { ReplayedCardHistory, Review } from './store/reviews.ts';

export type { AnsweredQuizItem } from './answering.ts';
export type { QuizItem } from './asking.ts';

export interface LearningService extends PracticeSessionService, AnswerService {
  readonly bank: QuestionBank;
  /** Generates questions from new simulation runs. */
  readonly generators: QuestionGeneratorRegistry;
  /** Returns whether a card's question, generator or deep dive is still asked. */
  isKnownQuestion(card: string): boolean;
  /** A written question is retired by its header, and a generator by being deleted. */
  isRetiredQuestion(card: string): boolean;
  getProgress(learner: Learner, scope: string, now: number): Promise<LearnerProgress>;
  /** Returns the model that schedules the learner's cards. */
  loadMemoryModel(learner: number, now: number): Promise<FsrsMemoryModel>;
  /** Returns a function that merges two histories of one question when accounts are linked. */
  getReplayer(learner: Learner): (log: readonly Review[]) => ReplayedCardHistory;
}

export function createLearningService({
  store,
  bank,
  generators = NO_QUESTION_GENERATORS,
  parameters,
  rankWeakProblems = async () => [],
}: {
  readonly store: LearningStore;
  readonly bank: QuestionBank;
  readonly generators?: QuestionGeneratorRegistry;
  /** The FSRS parameters. The default is standard FSRS-6 with one learning step. */
  readonly parameters?: Partial<FSRSParameters>;
  /** Lists the IDs of the problems with missed points, weakest first. Only the interview feature knows the points. */
  readonly rankWeakProblems?: (learner: Learner) => Promise<readonly string[]>;
}): LearningService {
  const isKnownQuestion = (card: string): boolean =>
    (bank.get(card) !== undefined && !bank.get(card)?.fixFor && !bank.get(card)?.retired) ||
    generators.get(card) !== undefined ||
    findDeepDive(card) !== undefined;
  const models = createLearnerMemoryModels(store, parameters);
  return {
    bank,
    generators,
    isKnownQuestion,
    isRetiredQuestion: (card) =>
      isGeneratedQuestionId(card) ? !generators.get(card) : bank.get(card)?.retired === true,
    ...createPracticeSessionService({ store, bank, generators, models, isKnownQuestion, rankWeakProblems }),
    ...createAnswerService(store, models),
    async getProgress(learner, scope, now) {
      const model = await models.load(learner.id, now);
      const suspendedIds = await store.questionReports.listSetAside(learner.id);
      return computeLearnerProgress(learner, scope, now, {
        store,
        bank,
        model,
        isKnownQuestion: (card) => isKnownQuestion(card) && !suspendedIds.has(card),
      });
    },
    loadMemoryModel: models.load,
    getReplayer: models.getReplayer,
  };
}
