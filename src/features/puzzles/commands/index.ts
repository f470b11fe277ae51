import type { Command } from '../../../bot/command.ts';
import type { PuzzleServices } from '../services.ts';
import { completePuzzle } from '../views/list.ts';
import { reviewSubcommand } from './review.ts';

/** `/puzzle`. Its buttons, endpoints and MCP tool keep the names that they have under `/design review`. */
const puzzleCommand: Command<PuzzleServices> = {
  ...reviewSubcommand,
  name: 'puzzle',
  summary: `${reviewSubcommand.summary}.`,
  readOnly: true,
  assistantTool: undefined,
  examples: ['/puzzle', '/puzzle level=hard', '/puzzle list'],
  complete: (_option, query, services, { level }) => completePuzzle(query, level, services),
};

export default puzzleCommand;
