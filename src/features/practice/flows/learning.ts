/** Assembles `LearningService`, which the commands and other features call. */

import type { FSRSParameters } from 'ts-fsrs';
import {
  isGeneratedQuestionId,
  NO_QUESTION_GENERATORS,
  type QuestionBank,
  type QuestionGeneratorRegistry,
} from '../../../content/questions/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { findDeepDive } from '../rules/deep-dives.ts';
import type { LearningService, LearningStore } from '../services.ts';
import { createLearnerMemoryModels } from '../views/memory-models.ts';
import { listRecalls, loadLearnerProgress } from '../views/progress.ts';
import { createAnswerService } from './answering.ts';
import { createPracticeSessionService } from './asking.ts';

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
  const services = { store, bank, generators, models, isKnownQuestion, rankWeakProblems };
  return {
    bank,
    generators,
    isKnownQuestion,
    isRetiredQuestion: (card) =>
      isGeneratedQuestionId(card) ? !generators.get(card) : bank.get(card)?.retired === true,
    ...createPracticeSessionService(store, services),
    ...createAnswerService(store, models),
    getProgress: (learner, scope, now) => loadLearnerProgress(learner, scope, now, services),
    listRecalls: (learner, now, answers) => listRecalls(learner, now, answers, services),
    loadMemoryModel: models.load,
    getReplayer: models.getReplayer,
  };
}
