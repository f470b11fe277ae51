/** Validates a response from a chat form or from the web app, and turns it into an answer. */

import * as z from 'zod';
import { UserError } from '../../../bot/command.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  createAnswerFromOptionHashes,
  findOptionIndexes,
  getQuestionKindHandler,
  OPTION_LETTERS,
  type Question,
  type QuestionAnswer,
} from '../../../content/questions/index.ts';
import type { QuizResponse } from '../api.ts';
import type { QuizItem } from './sessions.ts';

export const gradeSchema = z.literal([1, 2, 3, 4]);
const keysSchema = z.array(z.string().max(20)).max(4 * OPTION_LETTERS.length);
export const quizResponseSchema = z.discriminatedUnion('type', [
  z.object({ type: z.literal('options'), keys: keysSchema.min(1) }),
  // Each kind of question has a lower limit of its own, and explains it.
  z.object({ type: z.literal('text'), text: z.string().max(20_000) }),
  z.object({ type: z.literal('covered'), keys: keysSchema }),
  z.object({ type: z.literal('reveal') }),
  z.object({ type: z.literal('recalled'), grade: gradeSchema }),
  z.object({ type: z.literal('skip') }),
]);

/**
 * Converts chosen options or typed text into an answer.
 * @throws UserError if the response is invalid or doesn't fit the question.
 */
export function parseQuizAnswer(question: Question, response: QuizResponse): QuestionAnswer {
  const kind = getQuestionKindHandler(question);
  if (response.type === 'options' && kind.selectionMode !== undefined) {
    const keys = [...new Set(response.keys)];
    const expectedCounts = { one: 1, several: keys.length, each: kind.getParts(question).length };
    if (keys.length === expectedCounts[kind.selectionMode]) {
      const parts = findOptionIndexes(question, keys);
      if (!parts) throw new UserError(ANSWER_OPTIONS_CHANGED_MESSAGE);
      return kind.createAnswer(parts);
    }
  }
  if (response.type === 'text' && kind.selectionMode === undefined) {
    const answer = kind.parseInput(question, response.text);
    if (typeof answer === 'string') throw new UserError(answer);
    return answer;
  }
  throw new UserError('That answer doesn’t fit this question. Please reload the page.');
}

type FormFields = Readonly<Record<string, string | readonly string[]>>;

/**
 * Returns the submitted answer, an error message if it is invalid, or `undefined` if a chosen option no
 * longer exists.
 */
export function parseAnswerForm(question: Question, fields: FormFields): QuestionAnswer | string | undefined {
  const kind = getQuestionKindHandler(question);
  if (kind.selectionMode !== undefined) {
    const keys = [fields.options ?? []].flat();
    return keys.length === 0 ? 'Select at least one option.' : createAnswerFromOptionHashes(question, keys);
  }
  const input = [fields[kind.getFormField(question).name] ?? ''].flat().join(' ');
  return kind.parseInput(question, input);
}

/** Combines the draft with the submitted marks. Returns `undefined` if a marked point no longer exists. */
export function parseAnswerGradingForm(
  { question, sessionItem }: QuizItem,
  fields: FormFields,
): QuestionAnswer | undefined {
  const covered = findOptionIndexes(question, [fields.covered ?? []].flat());
  return (
    covered && getQuestionKindHandler(question).manualGrading?.createAnswer(sessionItem.draft ?? '', covered)
  );
}
