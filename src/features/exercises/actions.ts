import * as z from 'zod';
import {
  defineActions,
  integerArg,
  noArgs,
  starRatingArg,
  traceEventIndexArg,
  uniquenessTagArg,
} from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';

const exerciseArgs = z.object({ exerciseId: z.string() });

/** `draftHash` identifies the draft's text that the form opened with. */
const solutionFormArgs = exerciseArgs.extend({ draftHash: z.string().optional() });

const hintArgs = exerciseArgs.extend({ stageId: z.string().optional(), hintsShown: integerArg.default(0) });
export type ExerciseHintArgs = z.output<typeof hintArgs>;

const timeArg = z.coerce.number<number>();
const breakTaskArgs = z.object({ taskId: z.string() });

/** The whole state of a protocol puzzle travels in the id, with its moves encoded by `break-game.ts`. */
const gameArgs = breakTaskArgs.extend({ encodedMoves: z.string().default('') });

export const exerciseActions = {
  ...crossFeatureActions.exercise,
  ...defineActions('exercise', {
    list: noArgs,
    /** A select supplies the stage as its value instead. */
    stage: exerciseArgs.extend({ stageId: z.string().optional() }),
    hint: hintArgs,
    more: hintArgs,
    java: exerciseArgs,
    hand: solutionFormArgs,
    run: solutionFormArgs,
    step: z.object({ attemptId: z.string(), step: traceEventIndexArg, tag: uniquenessTagArg }),
    trace: z.object({ attemptId: z.string() }),
    rate: exerciseArgs.extend({ stars: starRatingArg }),
    /** Without a task or a selected value, it lists the tasks. */
    break: breakTaskArgs.partial(),
    /** A select supplies the time as its value instead. */
    moment: gameArgs.extend({ atUs: timeArg.optional(), tag: uniquenessTagArg }),
    move: gameArgs.extend({ atUs: timeArg, listIndex: integerArg.optional() }),
    clue: breakTaskArgs,
    breakers: breakTaskArgs,
  }),
};
