/** The schemas that every translator shares. What a model writes becomes one plain line before anything else reads it. */
import { truncateAtWord } from '@quorum/util';
import * as z from 'zod';
import { sanitizeTurnText } from '../../../infra/llm/turn-text.ts';
import { LOAD_KEYWORD } from './untested.ts';

const MAX_LINE_LENGTH = 400;

export const modelLineSchema = z
  .string()
  .overwrite((text) =>
    truncateAtWord(sanitizeTurnText(text).replaceAll('`', '').replace(/\s+/g, ' '), MAX_LINE_LENGTH),
  );

export const quoteSchema = z.string().max(2000);

export const protectsSchema = z
  .array(z.string().max(1000))
  .max(20)
  .nullish()
  .describe(
    `The requirements that depend on it, each copied from the problem (its first eight words are enough). Write "${LOAD_KEYWORD}" for capacity, cost, latency or surviving a lost server.`,
  );

export const untestedSchema = z
  .array(
    z.object({
      kind: z.enum(['left-out', 'altered']),
      quote: quoteSchema.describe('The candidate’s exact words'),
      note: modelLineSchema.describe(
        'One short sentence to the candidate: what isn’t tested, or what was tested instead',
      ),
      protects: protectsSchema,
    }),
  )
  .max(60)
  .describe(
    'Every statement about the design that you left out, or wrote as something that behaves differently',
  );
