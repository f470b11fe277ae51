import { PUZZLE_LEVELS } from '@quorum/judge/puzzle-play';
import type { Command } from '../../../bot/command.ts';
import { matchRequest } from '../../course/index.ts';
import { buildOpeningReply, completePuzzle, reviewSubcommand } from '../chat/review.ts';
import type { PuzzleServices } from '../services.ts';

/** `/puzzle`. Its buttons, endpoints and MCP tool keep the names that they have under `/design review`. */
const puzzleCommand: Command<PuzzleServices> = {
  ...reviewSubcommand,
  name: 'puzzle',
  summary: `${reviewSubcommand.summary}.`,
  readOnly: true,
  assistantTool: undefined,
  examples: ['/puzzle', '/puzzle level=hard'],
  complete: (_option, query, _services, { level }) => completePuzzle(query, level),
  async onFreeText(message, context) {
    const request = matchRequest(message);
    if (request?.kind !== 'puzzle') return undefined;
    return buildOpeningReply(
      { level: PUZZLE_LEVELS.find((level) => request.subject.includes(level)) },
      context,
    );
  },
};

export default puzzleCommand;
