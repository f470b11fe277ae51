/** What an organizer sees under `/setup questions`: the list, one question, and its form. */

import { escapeMarkdown, formatCountWithNoun } from '@quorum/util';
import { compact } from 'es-toolkit';
import { canManageChannel } from '../../../../bot/access.ts';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../../bot/command.ts';
import { buildPagedMenu } from '../../../../bot/paged-menu.ts';
import { type Button, buttons, type Form, type MessageBlock, text } from '../../../../chat/index.ts';
import { OPTION_LETTERS } from '../../../../content/questions/index.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import { buildComparisonBlocks, readMemberText } from '../../../practice/index.ts';
import { dailyActions } from '../../actions.ts';
import { parseChoices, type TeamQuestion, type TeamQuestionContent } from '../../rules/team-question.ts';
import type { DailyViewContext } from '../../services.ts';
import { buildRightChoice, buildTeamQuestionText } from './post.ts';

export const MAX_PROMPT_LENGTH = 1000;
const MAX_STRONG_ANSWER_LENGTH = 1000;
const MAX_CHOICES_LENGTH = 600;
const MAX_INDENT = 16;

const ADD_BUTTON: Button = { action: dailyActions['team-write'].id(), label: 'Add a question' };
const LIST_BUTTON: Button = { action: dailyActions['team-list'].id(), label: 'All questions' };

/** @throws UserError unless the question exists in this workspace, and the requester manages it. */
export async function requireManagedQuestion(id: number, context: DailyViewContext): Promise<TeamQuestion> {
  const question = await context.store.teamQuestions.get(id);
  if (!question || !canManageChannel(question.channelRef, context))
    throw new UserError('That question is no longer here. Use `/setup questions` to see the others.');
  return question;
}

/** @param page Counts from 0. */
export async function buildTeamQuestionList(context: DailyViewContext, page = 0): Promise<MessageBlock[]> {
  const all = await context.store.teamQuestions.list(getWorkspaceScope(context.channelRef));
  // In Slack, anyone becomes the organizer of a channel by creating it.
  const questions = all.filter(({ channelRef }) => canManageChannel(channelRef, context));
  const menu = {
    action: dailyActions['team-open'].id(),
    placeholder: 'Post, edit or delete a question',
    options: questions.map(({ id, prompt }) => ({
      value: String(id),
      label: prompt,
    })),
    getPageAction: (next: number) => dailyActions['team-list'].id({ page: next }),
  };
  return [
    text(
      questions.length > 0
        ? `**Your team’s own questions**\nYou have ${formatCountWithNoun(questions.length, 'question')}.`
        : '**Your team’s own questions**\nAsk what one of you was asked last week, or about an outage of your own. Such a question earns no points.',
    ),
    ...buildPagedMenu(menu, page),
    buttons({ ...ADD_BUTTON, style: 'primary' }),
  ];
}

export function buildTeamQuestionBlocks(question: TeamQuestion): MessageBlock[] {
  const args = { questionId: question.id };
  return [
    ...buildTeamQuestionText(question),
    ...buildRightChoice(question),
    ...buildComparisonBlocks(undefined, escapeMarkdown(question.strongAnswer)),
    buttons(
      { action: dailyActions['team-post'].id(args), label: 'Post', style: 'primary' },
      { action: dailyActions['team-write'].id(args), label: 'Edit' },
      { action: dailyActions['team-delete'].id(args), label: 'Delete' },
      LIST_BUTTON,
    ),
  ];
}

/** @param questionId The question that the form changes. Without it, the form adds one. */
export function buildTeamQuestionForm(
  { prompt, strongAnswer, choices = [], rightChoice }: Partial<TeamQuestionContent>,
  questionId?: number,
): Form {
  return {
    action: dailyActions['team-write'].id({ questionId }),
    title: 'Your team’s own question',
    about:
      'Nothing is posted until you press **Post**. Any member of this workspace can choose the question for an interview. If you erase your data, it stays with the team, without your name.',
    submit: 'Save',
    fields: [
      {
        kind: 'paragraph',
        name: 'prompt',
        label: 'The question',
        required: true,
        maxLength: MAX_PROMPT_LENGTH,
        value: prompt || undefined,
      },
      {
        kind: 'paragraph',
        name: 'strong',
        label: 'A strong answer',
        hint: 'Members see it after they answer.',
        required: true,
        maxLength: MAX_STRONG_ANSWER_LENGTH,
        value: strongAnswer,
      },
      {
        kind: 'paragraph',
        name: 'choices',
        label: 'Choices',
        hint: 'Write 2 to 5, one on each line.',
        maxLength: MAX_CHOICES_LENGTH,
        value: choices.join('\n') || undefined,
      },
      {
        kind: 'line',
        name: 'right',
        label: 'The right choice',
        hint: 'Its text, or its letter: A for the first line.',
        maxLength: MAX_CHOICES_LENGTH,
        // A single character could also be read as a letter or a number.
        value:
          rightChoice?.length === 1
            ? `${OPTION_LETTERS[choices.indexOf(rightChoice)]})`
            : (rightChoice ?? undefined),
      },
    ],
  };
}

/** @throws UserError or InvalidInputError if a field can't be used. */
export function parseTeamQuestionForm(submission: ActionInteraction): TeamQuestionContent {
  const readLines = (name: string) => getFormFieldValue(submission, name).split(/\r\n?|\n/);
  const readLine = (line: string) => {
    const words = readMemberText(line);
    return words && ' '.repeat(Math.min(line.replaceAll('\t', '    ').search(/[^ ]/), MAX_INDENT)) + words;
  };
  const readText = (name: string) =>
    readLines(name)
      .map(readLine)
      .join('\n')
      .replace(/\n{3,}/g, '\n\n')
      .trim();
  const [prompt, strongAnswer] = [readText('prompt'), readText('strong')];
  if (!prompt || !strongAnswer) throw new UserError('Write both the question and a strong answer.');
  return {
    prompt,
    strongAnswer,
    ...parseChoices(compact(readLines('choices').map((line) => readMemberText(line))), readText('right')),
  };
}
