/** Loads the Leadership Principles and their behavioral questions from `questions/behavioral.yaml`. */

import { join } from 'node:path';
import * as z from 'zod';
import { projectRoot } from '../infra/content-loader.ts';
import { readTextFile } from '../lib/text-file.ts';
import { frequencySchema } from './frequency.ts';
import { LEADERSHIP_PRINCIPLES } from './problems/index.ts';
import { parseYamlContent } from './yaml.ts';

const QUESTION_BANK_FILE = 'questions/behavioral.yaml';

const textSchema = z.string().min(1).max(200);
const promptSchema = z.strictObject({ text: textSchema, rephrased: textSchema });

const paragraphSchema = z.string().min(1).max(600);

const principleSchema = z.strictObject({
  name: z.enum(LEADERSHIP_PRINCIPLES),
  frequency: frequencySchema,
  /** What interviewers listen for, addressed to the candidate. Stored self-assessments refer to their positions. */
  listenFor: z.array(textSchema).min(2),
  pitfalls: z.array(textSchema).min(1),
  /** A fictional strong story, against which candidates assess their own. */
  example: z.strictObject({
    situation: paragraphSchema,
    action: paragraphSchema,
    result: paragraphSchema,
    reflection: paragraphSchema,
  }),
  /** Ids are permanent, because stored rounds and buttons refer to them. */
  questions: z
    .array(
      promptSchema.extend({
        id: z.string().regex(/^[a-z-]{1,40}$/, 'at most 40 lowercase letters and hyphens'),
      }),
    )
    .min(4),
  /** Follow-ups specific to the principle. Its questions take turns using them. */
  probes: z.array(promptSchema).min(1),
});

const questionBankSchema = z
  .array(principleSchema)
  .refine(
    (principles) => principles.map(({ name }) => name).join() === LEADERSHIP_PRINCIPLES.join(),
    'a list of all the Leadership Principles, in Amazon’s order',
  )
  .refine((principles) => {
    const ids = principles.flatMap(({ questions }) => questions.map(({ id }) => id));
    return new Set(ids).size === ids.length;
  }, 'free of duplicate question ids');

/** Something that the interviewer asks, with a second wording for a candidate who wants it rephrased. */
export type Prompt = z.output<typeof promptSchema>;
export type Principle = z.output<typeof principleSchema>;

/** @throws ContentFileError with the line of the first invalid value. */
export const parseQuestionBank = (source: string): readonly Principle[] =>
  parseYamlContent(source, questionBankSchema, QUESTION_BANK_FILE);

let cachedPrinciples: readonly Principle[] | undefined;
/** Returns every principle with its questions, loading them on first use. */
export const getPrinciples = (): readonly Principle[] =>
  (cachedPrinciples ??= parseQuestionBank(readTextFile(join(projectRoot, QUESTION_BANK_FILE))));
