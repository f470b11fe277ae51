/**
 * The question bank: how questions are written, loaded and graded.
 *
 * Reading order:
 * 1. `question.ts` defines questions and answers.
 * 2. `kind.ts` is the interface of a question type, and `kinds/` has one file for each type.
 * 3. `parse.ts` reads one file from the top-level `questions` folder, and `bank.ts` loads them all.
 * 4. `generated.ts` creates questions from fresh simulation runs, and `estimation.ts` from random figures.
 * 5. `option-keys.ts` recognizes an answer after its question has been edited.
 * 6. `matching/` decides whether a free-text answer makes a given point.
 */

export { loadQuestionBank, type QuestionBank, type QuestionTopic } from './bank.ts';
export {
  createQuestionGeneratorRegistry,
  isGeneratedQuestionId,
  NO_QUESTION_GENERATORS,
  type QuestionGeneratorInfo,
  type QuestionGeneratorRegistry,
  toReviewCardId,
} from './generated.ts';
export { createWorkerQuestionGenerator } from './jobs.ts';
export { type AnswerOutcome, type FeedbackLine, OPTION_LETTERS } from './kind.ts';
export { PLAIN_NUMBER_FIELD } from './kinds/number.ts';
export { hasMadeEnoughPoints } from './kinds/text.ts';
export { SYNONYM_GLOSSARY } from './matching/glossary.ts';
export { createTypoCorrector, isOneEditAway } from './matching/mend.ts';
export { countWords, splitSentences } from './matching/sentences.ts';
export { getWordStem, tokenizeWords } from './matching/text.ts';
export { formatAsUnderstood, readNumericAnswer } from './numeric-answer.ts';
export {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  computeOptionListHash,
  createAnswerFromOptionHashes,
  findOptionIndexes,
  fromStoredResponse,
  getOptionKeys,
  getShuffledOptionOrder,
  toStoredResponse,
} from './option-keys.ts';
export {
  getOutcomeForScore,
  getQuestionCardId,
  getQuestionKindHandler,
  type LearnerResponse,
  type Question,
  type QuestionAnswer,
  scoreResponse,
  toQuestionAnswer,
} from './question.ts';
export { resolveQuestionRunConfig } from './run-expectations.ts';
