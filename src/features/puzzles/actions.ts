import * as z from 'zod';
import { defineActions, integerArg } from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';

const ownPuzzleArgs = z.object({ playerId: integerArg, puzzleId: z.string() });
const viewArgs = ownPuzzleArgs.extend({ wording: z.enum(['notation', 'english']) });

export type Wording = z.output<typeof viewArgs>['wording'];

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
    turn: viewArgs.extend({ page: integerArg }),
    /** Posts the first attempt's result in the channel. */
    result: ownPuzzleArgs,
  }),
};
