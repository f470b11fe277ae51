/** `/puzzle` and its buttons. */
import { PUZZLE_LEVELS, type PuzzleLevel } from '@quorum/judge/puzzle-play';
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
import { escapeDisplayName } from '../../../chat/display-names.ts';
import { buttons, privateReply, type Reply, reply, type SelectOption, text } from '../../../chat/index.ts';
import { listPuzzles } from '../../../content/puzzles.ts';
import { listProtocolPuzzles, renderProtocolPuzzle } from '../../exercises/index.ts';
import { puzzleActions, type Wording } from '../actions.ts';
import { chooseNextPuzzle } from '../next-puzzle.ts';
import { actOnPuzzle, listPuzzleSummaries, requirePuzzle, resumePuzzle } from '../plays.ts';
import type { PuzzleContext, PuzzleServices } from '../services.ts';
import { buildPuzzleList } from './list.ts';
import { buildPuzzleMessage, formatSharedResult } from './message.ts';

const listLevel = async (level: PuzzleLevel | undefined, context: PuzzleContext) =>
  buildPuzzleList(await listPuzzleSummaries(context), level ?? 'easy');

export async function resumePuzzleInChat(
  { puzzleId, level, wording }: { puzzleId?: string; level?: PuzzleLevel; wording?: Wording },
  context: PuzzleContext,
): Promise<Reply> {
  const id = puzzleId ?? (await chooseNextPuzzle(context, level))?.id;
  if (id === undefined) return privateReply(...(await listLevel(level, context)));
  if (listProtocolPuzzles(context).some((one) => one.id === id.toLowerCase()))
    return privateReply(...(await renderProtocolPuzzle(id, context)));
  return privateReply(...buildPuzzleMessage(await resumePuzzle(id, context), { wording }, context));
}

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
    if (puzzle?.toLowerCase() === 'list') return privateReply(...(await listLevel(level, context)));
    // In `/puzzle hard`, the level is in the puzzle's position.
    const typedLevel = PUZZLE_LEVELS.find((one) => one === puzzle?.toLowerCase());
    return resumePuzzleInChat(typedLevel ? { level: typedLevel } : { puzzleId: puzzle, level }, context);
  },
});

export const completePuzzle = (
  query: string,
  chosenLevel: unknown,
  services: Pick<PuzzleServices, 'scenarios'>,
): SelectOption[] =>
  [...listPuzzles(), ...listProtocolPuzzles(services)]
    .filter(({ level }) => level === (chosenLevel ?? level))
    .map(({ id, title, level }) => ({ value: id, label: `${title} (${level})` }))
    .filter(({ value, label }) => `${value} ${label}`.toLowerCase().includes(query.toLowerCase()));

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
    run: async ({ args }, context) => reply(...(await listLevel(args.level, context))),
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
    async run({ args }, context) {
      const puzzle = requirePuzzle(args.puzzleId);
      const score = (await context.store.puzzlePlays.get(context.learner.id, puzzle.id))?.score;
      if (!score) throw new UserError('Finish the puzzle before you share your result.');
      return reply(
        text(
          `**${escapeDisplayName(context.user.name)}** · ${formatSharedResult(puzzle, score, context).join('\n')}`,
        ),
        buttons({
          action: puzzleActions.review.id({ puzzleId: puzzle.id }),
          label: 'Play',
          style: 'primary',
        }),
      );
    },
  },
};
