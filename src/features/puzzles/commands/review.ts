/** `/puzzle` and its buttons. */

import { PUZZLE_LEVELS } from '@quorum/judge/puzzle-play';
import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { integerArg } from '../../../bot/action-id.ts';
import {
  type ActionInteraction,
  type AuthorizationPolicy,
  allowAll,
  defineSubcommand,
  UserError,
} from '../../../bot/command.ts';
import { privateReply, reply } from '../../../chat/index.ts';
import type { puzzleActions } from '../actions.ts';
import { actOnPuzzle, resumePuzzle, resumePuzzleInChat } from '../flows/plays.ts';
import type { PuzzleServices } from '../services.ts';
import { buildPuzzleList, requirePuzzle } from '../views/list.ts';
import { buildPuzzleMessage, buildSharedResultReply } from '../views/message.ts';

const reviewInput = z.object({
  puzzle: z
    .string()
    .max(200)
    .optional()
    .describe('A puzzle’s ID, or “list” (default: your next puzzle)')
    .meta({ hasAutocomplete: true }),
  level: z.enum(PUZZLE_LEVELS).optional().describe('The level of your next puzzle'),
});

export const reviewSubcommand = defineSubcommand<PuzzleServices, typeof reviewInput>({
  summary: 'Play a three-minute puzzle: spot a design’s bug, trigger it and fix it',
  assistantTool: {
    listOrder: 2,
    writesData: true,
    usageGuide:
      'The user plays. Show each position with all of its choices, press the one that they pick, and give no hints.',
  },
  private: true,
  policy: allowAll,
  input: reviewInput,
  async run({ puzzle, level }, context) {
    if (puzzle?.toLowerCase() === 'list') return privateReply(...(await buildPuzzleList(context, level)));
    // In `/puzzle hard`, the level is in the puzzle's position.
    const typedLevel = PUZZLE_LEVELS.find((one) => one === puzzle?.toLowerCase());
    return resumePuzzleInChat(typedLevel ? { level: typedLevel } : { puzzleId: puzzle, level }, context);
  },
});

/** Handlers touch only the requester's own row, so this keeps a stray press from making a move in their puzzle. */
const playerOnly: AuthorizationPolicy<unknown, ActionInteraction<{ playerId: number }>> = {
  audienceDescription: 'the player',
  check({ args }, { learner }) {
    if (args.playerId !== learner.id)
      throw new UserError('That is someone else’s puzzle. Run `/puzzle` to play your own.');
  },
};

export const puzzleActionHandlers: ActionHandlers<typeof puzzleActions, PuzzleServices> = {
  review: {
    policy: allowAll,
    ackMode: 'private',
    run: ({ args }, context) => resumePuzzleInChat(args, context),
  },
  puzzles: {
    policy: allowAll,
    ackMode: 'update',
    run: async ({ args }, context) => reply(...(await buildPuzzleList(context, args.level))),
  },
  puzzle: {
    policy: allowAll,
    ackMode: 'private',
    run: ({ selectedValues: [puzzleId] }, context) => resumePuzzleInChat({ puzzleId }, context),
  },
  play: {
    policy: playerOnly,
    ackMode: 'update',
    async run({ args, selectedValues }, context) {
      const { puzzleId: id, revision, kind } = args;
      // The game refuses an index of -1 like any other that is not on offer.
      const index = args.index ?? integerArg.catch(-1).parse(selectedValues[0]);
      const state = await actOnPuzzle({ id, revision, action: { kind, index } }, context);
      return reply(...buildPuzzleMessage(state, args, context));
    },
  },
  turn: {
    policy: playerOnly,
    ackMode: 'update',
    run: async ({ args }, context) =>
      reply(...buildPuzzleMessage(await resumePuzzle(args.puzzleId, context), args, context)),
  },
  result: {
    policy: playerOnly,
    ackMode: 'reply',
    isAlwaysPublic: true,
    run: ({ args }, context) => buildSharedResultReply(requirePuzzle(args.puzzleId), context),
  },
};
