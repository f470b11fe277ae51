import * as z from 'zod';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import type { Command } from '../../../bot/command.ts';
import { allowAll, defineCommandGroup, defineSubcommand, UserError } from '../../../bot/command.ts';
import {
  completePuzzle,
  puzzleActionHandlers,
  puzzleActions,
  puzzleEndpoints,
  reviewSubcommand,
} from '../../puzzles/index.ts';
import {
  attackActions,
  designTestActions,
  judgeActions,
  ownProblemActions,
  stressActions,
  translationActions,
} from '../actions.ts';
import type { DesignServices } from '../services.ts';
import { buildNotationReply, listHelpTitles } from '../views/notation.ts';
import { completeJudgedProblem } from '../views/problem-list.ts';
import { assistantBriefEndpoint } from './assistant-brief.ts';
import { attackActionHandlers, attackEndpoints } from './attack.ts';
import { designTestActionHandlers, designTestEndpoints } from './design-test.ts';
import { ownProblemActionHandlers, ownProblemEndpoints, problemSubcommand } from './own-problems.ts';
import { stressActionHandlers, stressSubcommand } from './stress.ts';
import { judgeActionHandlers, offerToUsePastedDesign, submitSubcommand } from './submit.ts';
import { judgeEndpoints } from './submit-endpoints.ts';
import { translationActionHandlers, translationEndpoints } from './translation.ts';

/** The `/design` command submits a design for a problem to the judge. */
const designCommand: Command<DesignServices> = defineCommandGroup({
  name: 'design',
  readOnly: true,
  summary: 'Solve a system design problem in the judge’s notation, or in your own words with Test my design.',
  defaultSubcommand: 'submit',
  examples: ['/design submit payments', '/design stress payments 10x', '/design problem', '/design help'],
  subcommands: {
    submit: submitSubcommand,
    review: reviewSubcommand,
    stress: stressSubcommand,
    problem: problemSubcommand,
    help: defineSubcommand({
      summary: 'Learn the design notation',
      private: true,
      policy: allowAll,
      input: z.object({
        topic: z
          .string()
          .optional()
          .describe('A topic (default: an overview)')
          .meta({ hasAutocomplete: true, takesRemainingTokens: true }),
      }),
      run({ topic = '' }) {
        const [title] = listHelpTitles(topic);
        if (title === undefined)
          throw new UserError(
            `There is no such topic. Choose one of these: ${listHelpTitles('').join(', ')}.`,
          );
        return buildNotationReply(title);
      },
    }),
  },
  endpoints: {
    'design/brief': assistantBriefEndpoint,
    ...judgeEndpoints,
    ...ownProblemEndpoints,
    ...puzzleEndpoints,
    ...attackEndpoints,
    ...translationEndpoints,
    ...designTestEndpoints,
  },
  onFreeText: offerToUsePastedDesign,
  complete: (option, query, services, { level }) =>
    option === 'topic'
      ? listHelpTitles(query).map((title) => ({ value: title, label: title }))
      : option === 'puzzle'
        ? completePuzzle(query, level, services)
        : completeJudgedProblem(query),
  actions: bindActionHandlers(
    {
      ...judgeActions,
      ...ownProblemActions,
      ...stressActions,
      ...attackActions,
      ...translationActions,
      ...designTestActions,
      ...puzzleActions,
    },
    {
      ...judgeActionHandlers,
      ...ownProblemActionHandlers,
      ...stressActionHandlers,
      ...attackActionHandlers,
      ...translationActionHandlers,
      ...designTestActionHandlers,
      ...puzzleActionHandlers,
    },
  ),
});

export default designCommand;
