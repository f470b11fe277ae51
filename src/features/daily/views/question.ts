/**
 * Builds the messages for a channel's question as it is posted, answered and closed. Buttons carry the post's
 * database id.
 */

import { getElementOrThrow, InvalidInputError } from '@quorum/util';
import {
  type Button,
  buildTextIfNotEmpty,
  buttons,
  footnote,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  getOptionKeys,
  getQuestionKindHandler,
  OPTION_LETTERS,
  type Question,
} from '../../../content/questions/index.ts';
import {
  buildAnswerSelectOptions,
  buildOrderingQuestionBlocks,
  formatLetteredOptions,
  type QuestionViewServices,
  renderRunUpToQuestionMoment,
  splitMarkdownIntoBlocks,
} from '../../practice/index.ts';
import { dailyActions, QUIZ_BUTTON } from '../actions.ts';
import { type DailyPost, getPostOptionOrder } from '../rules/post.ts';
import { describeClosedSplit } from './split.ts';

export const buildOwnAnswerButton = ({ id, puzzle }: DailyPost): Button => ({
  action: dailyActions.mine.id({ postId: id }),
  label: puzzle ? 'My attempt' : 'My result',
});

export const buildSolutionButton = ({ id }: DailyPost): Button => ({
  action: dailyActions.solution.id({ postId: id }),
  label: 'See the answer',
});

/** What a post shows besides its question or puzzle. */
export interface PostFrame {
  readonly isOpen: boolean;
  /** A line such as `Play privately · 4 played`. */
  readonly status: string;
  /** The buttons that aren't answers. There are at most two. */
  readonly otherButtons: readonly Button[];
}

/**
 * The text comes first, then any picture, and then the controls. In any other order, Discord would need a format whose
 * push notification is blank.
 */
const buildQuestionText = (post: DailyPost, question: Question, status: string): MessageBlock[] => [
  ...splitMarkdownIntoBlocks(
    `**${question.subject ?? `Question of the day · ${question.topic}`}**\n${question.prompt}`,
  ),
  ...buildOptionList(post, question),
  footnote(status),
];

/** An old post can outlive its scenario, and then goes without its picture. */
const renderOldRun: typeof renderRunUpToQuestionMoment = (question, services) =>
  renderRunUpToQuestionMoment(question, services).catch((error) => {
    if (error instanceof InvalidInputError) return [];
    throw error;
  });

/** Builds a question as its channel sees it. Members can still play a closed one, so it gives nothing away. */
export const buildPostedQuestionBlocks = async (
  post: DailyPost,
  question: Question,
  { isOpen, status, otherButtons }: PostFrame,
  services: QuestionViewServices,
): Promise<MessageBlock[]> => [
  ...buildQuestionText(post, question, status),
  ...(!isOpen && post.split
    ? [
        footnote(
          describeClosedSplit(post.split, { question, displayOrder: getPostOptionOrder(question, post.id) }),
        ),
      ]
    : []),
  ...(await (isOpen ? renderRunUpToQuestionMoment : renderOldRun)(question, services)),
  ...(isOpen
    ? buildAnswerControls(post, question, otherButtons)
    : [buttons({ ...buildOwnAnswerButton(post), label: 'Play for practice' }, ...otherButtons)]),
];

/** Builds a closed question for a member who missed it. */
export const buildLateQuestionBlocks = async (
  post: DailyPost,
  question: Question,
  services: QuestionViewServices,
): Promise<MessageBlock[]> => [
  ...buildQuestionText(post, question, 'Closed, so it counts as practice'),
  ...(await renderOldRun(question, services)),
  ...buildAnswerControls(post, question, [buildSolutionButton(post)]),
];

const buildOptionList = ({ id }: DailyPost, question: Question): MessageBlock[] =>
  buildTextIfNotEmpty(formatLetteredOptions(question, getPostOptionOrder(question, id)));

/** Shows the current options to a user whose chosen option no longer exists. */
export const buildOptionsChangedNotice = (post: DailyPost, question: Question): MessageBlock[] => [
  text(`**${ANSWER_OPTIONS_CHANGED_MESSAGE}**`),
  ...buildOptionList(post, question),
  ...buildAnswerControls(post, question, []),
];

/**
 * A single choice gets letter buttons, and a multiple choice gets a select. Other kinds open a form or a
 * private message.
 */
function buildAnswerControls(
  post: Pick<DailyPost, 'id'>,
  question: Question,
  extraButtons: readonly Button[],
): MessageBlock[] {
  const displayOrder = getPostOptionOrder(question, post.id);
  const extraRows = extraButtons.length > 0 ? [buttons(...extraButtons)] : [];
  const { selectionMode } = getQuestionKindHandler(question);
  if (selectionMode === undefined || selectionMode === 'each')
    return [
      buttons({
        action: dailyActions.write.id({ postId: post.id, questionId: question.id }),
        label: 'Answer',
        style: 'primary',
      }),
      ...extraRows,
    ];
  const controls: MessageBlock =
    selectionMode === 'one'
      ? buttons(
          ...displayOrder.map((optionIndex, i) => ({
            action: dailyActions.answer.id({
              postId: post.id,
              optionKey: getElementOrThrow(getOptionKeys(question), optionIndex),
            }),
            label: OPTION_LETTERS.charAt(i),
          })),
        )
      : {
          kind: 'select',
          action: dailyActions.choose.id({ postId: post.id }),
          placeholder: 'Select all that apply',
          options: buildAnswerSelectOptions(question, displayOrder),
          max: displayOrder.length,
        };
  return [controls, ...extraRows];
}

/** Builds the content for a post whose question or puzzle no longer exists. */
export const buildWithdrawnPostBlocks = ({ puzzle }: DailyPost): MessageBlock[] => [
  footnote(`${puzzle ? 'Puzzle' : 'Question'} of the day · closed`),
  text(`This ${puzzle ? 'puzzle' : 'question'} was withdrawn. You keep any points that you earned for it.`),
  buttons(QUIZ_BUTTON),
];

export const buildOrderingPrompt = (
  { id }: DailyPost,
  question: Question,
  order: readonly number[],
): MessageBlock[] => [
  ...splitMarkdownIntoBlocks(question.prompt),
  ...buildOrderingQuestionBlocks(
    { question, displayOrder: getPostOptionOrder(question, id) },
    order,
    (args) => dailyActions.order.id({ postId: id, ...args }),
  ),
];
