/** The ids of question generators. They are outside the question bank so that worker threads need not load it. */

export const QUESTION_GENERATOR_ID_PREFIX = 'gen/';

export const formatQuestionGeneratorId = (scenario: string, generator: string): string =>
  `${QUESTION_GENERATOR_ID_PREFIX}${scenario}/${generator}`;
