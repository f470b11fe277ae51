/** What an interview needs when the candidate supplies its subject. The agendas are in `general-probes.yaml`. */

import { truncateAtWord } from '@quorum/util';
import * as z from 'zod';
import { UserError } from '../../../bot/command.ts';
import { type ChannelRef, footnote, type MessageBlock, text } from '../../../chat/index.ts';
import {
  findProblemByName,
  getProblemCatalog,
  isGeneralProblem,
  OWN_QUESTION_ID,
  PAST_PROJECT_ID,
  type ProblemChoice,
} from '../../../content/problems/index.ts';
import { findOwnProblemStatement } from '../../design/index.ts';
import { MAX_OWN_QUESTION_LENGTH } from '../rules/round-kinds.ts';
import type { InterviewViewContext } from '../services.ts';
import { describeReaders } from './behavioral.ts';

export const NO_VETTED_ANSWER_TEXT =
  'Quorum has no vetted answer for this interview. Its questions are general, and it verifies no facts, figures or design.';

const SHORTENED_NOTE = '\n\n(The question was too long, so the rest is left out.)';

/** Fields refuse a longer question, but a saved problem's statement can have any length. */
const shortenQuestion = (question: string): string =>
  question.length <= MAX_OWN_QUESTION_LENGTH
    ? question
    : truncateAtWord(question, MAX_OWN_QUESTION_LENGTH - SHORTENED_NOTE.length) + SHORTENED_NOTE;

export const createOwnQuestion = (question: string): ProblemChoice => ({
  problem: OWN_QUESTION_ID,
  question: shortenQuestion(question.trim()),
});

/** Finds the problem with this name. Quorum's come first, so that no button posts a private problem with the same title. */
export async function findProblemChoice(
  name: string,
  context: InterviewViewContext,
): Promise<ProblemChoice | undefined> {
  const problem = findProblemByName(name);
  if (problem) return { problem: problem.id };
  const statement = await findOwnProblemStatement(name, context);
  return statement === undefined ? undefined : createOwnQuestion(statement);
}

/** How an MCP assistant names an interview's subject. */
export const assistantChoiceSchema = z.object({
  problem: z
    .string()
    .max(80)
    .optional()
    .describe('The system to design, or past-project (default: one the user hasn’t tried)'),
  question: z
    .string()
    .trim()
    .max(MAX_OWN_QUESTION_LENGTH)
    .optional()
    .describe('The user’s own question, instead'),
});

/**
 * Returns undefined if the assistant leaves the choice to Quorum.
 *
 * @throws UserError if the name is unknown. It lists the nearest problems.
 */
export async function resolveAssistantChoice(
  { problem, question }: z.infer<typeof assistantChoiceSchema>,
  context: InterviewViewContext,
): Promise<ProblemChoice | undefined> {
  if (question) return createOwnQuestion(question);
  if (!problem) return undefined;
  const choice = await findProblemChoice(problem, context);
  if (choice) return choice;
  const nearest = getProblemCatalog()
    .listNearest(problem)
    .map(({ id }) => `\`${id}\``)
    .join(', ');
  throw new UserError(
    `Unknown problem \`${problem}\`.${nearest && ` Nearest: ${nearest}.`} To use the user’s own question, which has no vetted answer, pass it as \`question\`.`,
  );
}

/** Says what a candidate should know before they talk about their own subject. Any other problem has no notices. */
export const buildGeneralNotices = (problemId: string, channelRef: ChannelRef): MessageBlock[] => [
  ...(problemId === PAST_PROJECT_ID
    ? [
        text(
          describeReaders(
            channelRef,
            channelRef.platform === 'page'
              ? 'For privacy, talk on a call, or start a private interview.'
              : 'For privacy, talk on a call, or use `/mock start` in a direct message.',
          ),
        ),
      ]
    : []),
  ...(isGeneralProblem(problemId) ? [footnote(NO_VETTED_ANSWER_TEXT)] : []),
];
