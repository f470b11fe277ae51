/** The pool of exam questions, with the parameters assumed before calibration. */

import {
  getQuestionKindHandler,
  type Question,
  type QuestionBank,
  type QuestionGeneratorRegistry,
} from '../../../content/questions/index.ts';
import generatorSurvey from './generators.json' with { type: 'json' };
import type { ExamItemKind, IrtQuestionParameters } from './records.ts';

export interface ExamItem extends IrtQuestionParameters {
  /** The id of a question in the bank or of a question generator. */
  readonly id: string;
  readonly topic: string;
  readonly level: number;
  readonly kind: ExamItemKind;
  /**
   * True if the answer depends on the run, so that having seen the question reveals nothing.
   * `tools/survey.ts` determines this.
   */
  readonly variesByRun?: boolean;
  /** True for a question with a twin, unless the candidate has answered it or their season has yet to post it. */
  readonly isUnseenPair?: boolean;
  /** True if the candidate saw the item recently or it is over the exposure limit. */
  readonly isOverexposed?: boolean;
}

export type ItemDifficulty = Pick<IrtQuestionParameters, 'difficulty' | 'difficultyStdDev'>;
/** Difficulties by item id. */
export type ItemDifficulties = ReadonlyMap<string, ItemDifficulty>;

export const getPriorDifficulty = (level: number): ItemDifficulty => ({
  difficulty: level - 3,
  difficultyStdDev: 0.7,
});

export function getGuessProbability(question: Question): number {
  const { selectionMode, getParts } = getQuestionKindHandler(question);
  const { length } = getParts(question);
  return selectionMode === 'one' ? 1 / length : selectionMode === 'several' ? 1 / (2 ** length - 2) : 0;
}

/**
 * The model handles only correct and incorrect answers. That rules out free text, which is self-graded, and
 * ordering questions, which can be partly correct. A prediction is left out too, because `/simulate` gives its answer.
 */
export const isQuestionUsableInExam = (
  question: Question,
): question is Extract<Question, { kind: ExamItemKind }> =>
  !question.outcomes &&
  (question.kind === 'choice' || question.kind === 'multi' || question.kind === 'number');

/** A generator with zero choices asks for a number. */
const GENERATOR_SURVEY: Readonly<Record<string, { choices: number; variesByRun: boolean }>> = generatorSurvey;

/** @param unpreferredIds The questions that the candidate has answered, or that their season has yet to post. */
export function buildExamItemPool(
  { bank, generators }: { readonly bank: QuestionBank; readonly generators: QuestionGeneratorRegistry },
  calibrated: ItemDifficulties = new Map(),
  unpreferredIds: ReadonlySet<string> = new Set(),
): ExamItem[] {
  const toItem = (
    { id, topic, level, kind }: Pick<ExamItem, 'id' | 'topic' | 'level' | 'kind'>,
    guessing: number,
    variesByRun = false,
  ) => ({
    id,
    topic,
    level,
    kind,
    guessing,
    variesByRun,
    isUnseenPair: bank.getTwin(id) !== undefined && !unpreferredIds.has(id),
    ...(calibrated.get(id) ?? getPriorDifficulty(level)),
  });
  return [
    ...bank.questions
      .filter(isQuestionUsableInExam)
      .map((question) => toItem(question, getGuessProbability(question))),
    ...generators.all.map((generator) => {
      const { choices = 4, variesByRun } = GENERATOR_SURVEY[generator.id] ?? {};
      return choices === 0
        ? toItem({ ...generator, kind: 'number' }, 0, variesByRun)
        : toItem({ ...generator, kind: 'choice' }, 1 / choices, variesByRun);
    }),
  ];
}
