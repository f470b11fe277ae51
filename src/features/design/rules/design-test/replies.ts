/** What a model sends back for a test: a translation with the source of each line, and an opinion. */
import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import * as z from 'zod';
import { modelLineSchema, protectsSchema, quoteSchema, untestedSchema } from '../model-text.ts';

export const MAX_OPINION_POINTS = 3;

export const sourcedTranslationSchema = z.object({
  lines: z
    .array(
      z.object({
        code: z.string().max(MAX_DESIGN_LENGTH).describe('One line of the design, with its indentation'),
        quote: quoteSchema.nullish().describe('A few of the candidate’s exact words that state this line'),
        assumption: z
          .int()
          .nullish()
          .describe('The number of the assumption that it rests on, counting from 1'),
        asSaid: z
          .string()
          .max(MAX_DESIGN_LENGTH)
          .nullish()
          .describe('If you only added a clause to a line that they stated, the line without that clause'),
      }),
    )
    .min(1)
    .max(400),
  assumptions: z
    .array(
      z.object({
        text: modelLineSchema.describe('What you filled in, as one plain sentence to the candidate'),
        question: modelLineSchema.describe(
          'The open question that an interviewer would ask about it, without the answer',
        ),
        protects: protectsSchema,
      }),
    )
    .max(60)
    .describe('The one that matters most to correctness comes first'),
  untested: untestedSchema,
  remarks: z.array(z.int()).max(2000).describe('The numbers of the sentences that need no line'),
});
export type SourcedTranslation = z.infer<typeof sourcedTranslationSchema>;

export const opinionSchema = z.object({
  points: z
    .array(
      z.object({
        kind: z.enum(['flaw', 'gap', 'strength']),
        quote: quoteSchema
          .nullish()
          .describe('The candidate’s exact words. A flaw and a strength need them.'),
        missing: modelLineSchema
          .nullish()
          .describe('For a gap, the topic that is missing, in two to five words'),
        text: modelLineSchema.describe('At most 45 words, to the candidate'),
      }),
    )
    .describe(`At most ${MAX_OPINION_POINTS}, the most important first`),
});
export type OpinionReply = z.infer<typeof opinionSchema>;
