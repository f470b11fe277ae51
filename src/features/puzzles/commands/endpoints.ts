/** Implements `PuzzlesApi`. */
import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import * as z from 'zod';
import { allowAll, defineEndpoints } from '../../../bot/command.ts';
import type { PuzzlesApi } from '../api.ts';
import { actOnPuzzle, resumePuzzle } from '../flows/plays.ts';
import type { PuzzleServices } from '../services.ts';
import { chooseNextPuzzle, listPuzzleSummaries } from '../views/list.ts';

const idSchema = z.object({ id: z.string().max(200) });

export const puzzleEndpoints = defineEndpoints<PuzzlesApi, PuzzleServices>({
  'design/puzzles': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({
      puzzles: await listPuzzleSummaries(context),
      nextId: (await chooseNextPuzzle(context))?.id,
    }),
  },
  'design/puzzle': { input: idSchema, policy: allowAll, run: ({ id }, context) => resumePuzzle(id, context) },
  'design/puzzle-act': {
    input: idSchema.extend({
      revision: z.int().min(0),
      action: z.discriminatedUnion('kind', [
        z.object({ kind: z.enum(['call', 'move', 'fix']), index: z.int().min(0) }),
        z.object({ kind: z.enum(['undo', 'restart', 'give up']) }),
        z.object({ kind: z.literal('edit'), design: z.string().max(MAX_DESIGN_LENGTH) }),
        z.object({ kind: z.literal('replay') }),
      ]),
    }),
    policy: allowAll,
    run: actOnPuzzle,
  },
});
