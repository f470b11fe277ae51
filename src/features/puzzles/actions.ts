import { PUZZLE_LEVELS } from '@quorum/judge/puzzle-play';
import * as z from 'zod';
import { defineActions, integerArg } from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';

const ownPuzzleArgs = z.object({ playerId: integerArg, puzzleId: z.string() });
const viewArgs = ownPuzzleArgs.extend({ wording: z.enum(['notation', 'english']) });

export type Wording = z.output<typeof viewArgs>['wording'];

/** Until a fix is accepted, a message shows either how the attack ends or the fixes. */
const partArg = z.enum(['ending', 'fix']);
export type Part = z.output<typeof partArg>;

export const puzzleActions = {
  ...crossFeatureActions.puzzle,
  ...defineActions('design', {
    /** A select supplies the index as its value instead. */
    play: viewArgs.extend({
      revision: integerArg,
      kind: z.enum(['call', 'move', 'fix', 'undo', 'restart', 'give up', 'replay']),
      index: integerArg.optional(),
    }),
    /** Shows the current turn in another wording, or another page of it. */
    turn: viewArgs.extend({ page: integerArg, part: partArg.optional() }),
    /** Posts the first attempt's result in the channel. */
    result: ownPuzzleArgs,
    /** Lists the puzzles of one level. */
    puzzles: z.object({ level: z.enum(PUZZLE_LEVELS) }),
    /** Opens the puzzle that a select supplies as its value. `menu` keeps the selects of one message distinct. */
    puzzle: z.object({ menu: integerArg }),
  }),
};
