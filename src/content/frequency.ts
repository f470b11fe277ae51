/** How often interviews need a lesson, a problem or a Leadership Principle. It is its author's judgment. */
import * as z from 'zod';

const FREQUENCIES = ['rarely', 'sometimes', 'often', 'usually', 'always'] as const;
const wordSchema = z.enum(FREQUENCIES);

/** One word applies to every level. A list of three is for SDE II, Senior SDE and Principal. */
export const frequencySchema = z
  .union(
    [wordSchema, z.tuple([wordSchema, wordSchema, wordSchema])],
    `one of ${FREQUENCIES.join(', ')}, or a list of three of them, one for each level`,
  )
  .default('sometimes');
export type Frequency = z.output<typeof frequencySchema>;

export const FREQUENCY_SCORES = { rarely: 0, sometimes: 1, often: 2, usually: 3, always: 4 } as const;

/** Returns one of `FREQUENCY_SCORES` for an interview level. */
export const scoreFrequency = (frequency: Frequency, level: 3 | 4 | 5): number =>
  FREQUENCY_SCORES[
    typeof frequency === 'string' ? frequency : { 3: frequency[0], 4: frequency[1], 5: frequency[2] }[level]
  ];
