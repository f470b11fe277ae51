import { ISOLATION_LEVELS } from '@quorum/sim/checkers';
import * as z from 'zod';
import { allowAll, defineCommand } from '../bot/command.ts';
import { reply, text } from '../chat/index.ts';
import {
  checkHistory,
  HISTORY_FILE_FORMAT_HELP,
  HISTORY_MODELS,
  INITIAL_VALUE_HELP,
  parseHistoryFile,
  startTimeBudget,
} from '../history-files/index.ts';

const MAX_HISTORY_LENGTH = 100_000;
const MAX_SEARCH_STEPS = 400_000;
const SECONDS_PER_STAGE = 2;

/** `check-history` as an MCP tool. It isn't a chat command, because its search blocks the event loop for other users. */
export const consistencyCheckMcpTool = defineCommand({
  name: 'check-history',
  readOnly: true,
  summary: 'Check a history for linearizability or transaction isolation, and show any counterexample.',
  assistantTool: {
    listOrder: 4,
    usageGuide: 'Use it to test whether what clients saw could have come from a single copy of the data.',
  },
  policy: allowAll,
  input: z.object({
    history: z
      .string()
      .max(
        MAX_HISTORY_LENGTH,
        `must be at most ${MAX_HISTORY_LENGTH} characters; use \`quorum check-history\` for longer histories`,
      )
      .describe(`The history, up to ${MAX_HISTORY_LENGTH} characters long, in ${HISTORY_FILE_FORMAT_HELP}`),
    model: z
      .enum(HISTORY_MODELS)
      .optional()
      .describe('The data type (default: inferred from the operations)'),
    initial: z.string().optional().describe(`The initial value ${INITIAL_VALUE_HELP}`),
    isolation: z
      .enum(ISOLATION_LEVELS)
      .optional()
      .describe('The level that transactions must meet (default: strict-serializable)'),
  }),
  run({ history, ...options }) {
    const { holds, summary, notes, explain } = checkHistory(parseHistoryFile(history), {
      ...options,
      maxSteps: MAX_SEARCH_STEPS,
    });
    const { lines } = explain(startTimeBudget(SECONDS_PER_STAGE)).buildReport(
      startTimeBudget(SECONDS_PER_STAGE),
    );
    const advice = holds === undefined ? ['`quorum check-history` has higher limits.'] : [];
    return reply(text([`**${summary}**`, ...advice, ...lines, ...notes].join('\n')));
  },
});
