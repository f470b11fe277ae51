/** Validates a `QuizResponse` from the web app. */
import * as z from 'zod';
import { OPTION_LETTERS } from '../../content/questions/index.ts';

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
