import * as z from 'zod';
import { defineActions, integerArg, uniquenessTagArg } from '../../../bot/action-id.ts';
import { INTERVIEW_LEVELS } from '../../../content/problems/index.ts';
import { ROUND_CONTROLS } from './state-machine.ts';

const roundArgs = z.object({ roundId: integerArg });
const moveArgs = roundArgs.extend({ step: integerArg, control: z.enum(ROUND_CONTROLS) });

/** These are part of the `/mock` command's actions. */
export const behavioralActionSchemas = {
  /** A form opens without a database query, so the button carries what is needed to repeat the question. */
  'star-answer': roundArgs.extend({
    storyIndex: integerArg.default(0),
    questionId: z.string().default(''),
    level: integerArg.pipe(z.literal(INTERVIEW_LEVELS)).default(3),
    followUp: z.string().default(''),
  }),
  'star-move': moveArgs,
  /** The `end` control only asks, and this confirms it. */
  'star-end': roundArgs,
  /** Moves the round to a direct message. */
  'star-private': roundArgs,
  'star-join': roundArgs,
  'star-leave': roundArgs,
  /** Shows the round's status and every control in private. */
  'star-more': roundArgs,
  /** `star-guide` opens the partner guide. `star-refresh` and `star-steer` are its own buttons. */
  'star-guide': roundArgs,
  'star-refresh': roundArgs.extend({ view: z.literal('full').optional() }),
  'star-steer': moveArgs,
  'star-feedback': roundArgs,
  /** Opens the debrief or, with a `view` or a later `page`, that story. A select supplies the round, or else the row. */
  'star-summary': roundArgs
    .partial()
    .extend({ page: integerArg.default(0), view: z.enum(['checklist']).optional() }),
  /** The select's values are the ids of the criteria that the story meets. */
  'star-assess': roundArgs.extend({ page: integerArg.default(0), tag: uniquenessTagArg }),
  /** Asks the language model about the round. */
  'star-ask': roundArgs,
};

export const behavioralActions = defineActions('mock', behavioralActionSchemas);
