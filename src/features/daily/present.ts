/**
 * Builds the messages for a channel's question as it is posted, answered and closed. Buttons carry the post's
 * database id.
 */

import { formatCountWithNoun, getElementOrThrow, InvalidInputError, truncateAtWord } from '@quorum/util';
import { compact } from 'es-toolkit';
import { crossFeatureActions } from '../../bot/links.ts';
import {
  type Button,
  buildTextIfNotEmpty,
  buttons,
  footnote,
  type MessageBlock,
  text,
} from '../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  getOptionKeys,
  getQuestionKindHandler,
  getShuffledOptionOrder,
  OPTION_LETTERS,
  type Question,
  toQuestionAnswer,
} from '../../content/questions/index.ts';
import {
  type AnsweredQuizItem,
  buildAnswerSelectOptions,
  formatLetteredOptions,
  joinMarkdownLines,
  type QuestionViewServices,
  renderRunUpToQuestionMoment,
  splitMarkdownIntoBlocks,
} from '../practice/index.ts';
import { dailyActions } from './actions.ts';
import type { DailyPost } from './store/daily-posts.ts';

/** No platform splits a message of this length, and it leaves room for footnotes. */
const MAX_MESSAGE_LENGTH = 1800;

/** The key is attached to the message and is unique across schedules and dates. */
export const getPostDedupeKey = ({ id, day }: Pick<DailyPost, 'id' | 'day'>): string => `d${day}-${id}`;

/**
 * Returns the seed for shuffling options, so that the order is the same for every reader and after a restart.
 */
export const getPostShuffleSeed = (postId: number): string => `daily ${postId}`;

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

export const buildOpenQuestionBlocks = async (
  post: DailyPost,
  question: Question,
  { status, otherButtons }: PostFrame,
  services: QuestionViewServices,
): Promise<MessageBlock[]> => [
  ...buildQuestionText(post, question, status),
  ...(await renderRunUpToQuestionMoment(question, services)),
  ...buildAnswerControls(post, question, otherButtons),
];

/** An old post can outlive its scenario, and then goes without its picture. */
const renderOldRun: typeof renderRunUpToQuestionMoment = (question, services) =>
  renderRunUpToQuestionMoment(question, services).catch((error) => {
    if (error instanceof InvalidInputError) return [];
    throw error;
  });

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
  buildTextIfNotEmpty(
    formatLetteredOptions(question, getShuffledOptionOrder(question, getPostShuffleSeed(id))),
  );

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
  const displayOrder = getShuffledOptionOrder(question, getPostShuffleSeed(post.id));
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

/** An option's own reason already explains a choice, so its explanation shrinks to the bold lesson that opens it, if any. */
const summarizeExplanation = ({ kind, explanation }: Question): string =>
  (kind === 'choice' && /^\*\*[^*]+[.?]\*\*/.exec(explanation)?.[0]) || explanation;

/** Builds the text of a member's private verdict. The other options and the sources are behind a button. */
export function buildVerdictBlocks(
  { sessionItem, question, review, response, outcome, displayOrder, pointsNotice }: AnsweredQuizItem,
  streakDays: number,
): MessageBlock[] {
  const verdict = { right: 'Correct', partial: 'Partially correct', wrong: 'Incorrect' }[outcome];
  const result = compact([
    `**${verdict}.**`,
    sessionItem.session.filter.isLate && 'This question had closed, so it counts as practice.',
    review.points > 0 && `You earned ${formatCountWithNoun(review.points, 'point')}.`,
    streakDays > 1 && `Your streak is ${streakDays} days.`,
    pointsNotice,
    outcome !== 'right' && 'The question will come back in your reviews.',
  ]);
  const reasons = getQuestionKindHandler(question)
    .getFeedback(question, toQuestionAnswer(question, response), displayOrder)
    .flatMap((reason) => (reason.isEssential ? [reason.text] : []));
  const feedback = joinMarkdownLines(result.join(' '), ...reasons);
  return [
    text(feedback),
    ...splitMarkdownIntoBlocks(
      truncateAtWord(summarizeExplanation(question), Math.max(200, MAX_MESSAGE_LENGTH - feedback.length)),
    ),
  ];
}

/** Builds the content that replaces a question at closing. Members can still play it, so it gives nothing away. */
export const buildClosedQuestionBlocks = async (
  post: DailyPost,
  question: Question,
  { status, otherButtons }: PostFrame,
  services: QuestionViewServices,
): Promise<MessageBlock[]> => [
  ...buildQuestionText(post, question, status),
  ...(await renderOldRun(question, services)),
  buttons({ ...buildOwnAnswerButton(post), label: 'Play for practice' }, ...otherButtons),
];

/** Gives the reason for every option, under the letters that the post used. */
export function buildSolutionBlocks(question: Question, displayOrder: readonly number[]): MessageBlock[] {
  const { right, wrong } = getQuestionKindHandler(question).formatSolution(question, displayOrder);
  return [question.prompt, joinMarkdownLines(...right, ...wrong), question.explanation]
    .filter((part) => part !== '')
    .flatMap((part) => splitMarkdownIntoBlocks(part));
}

/** Builds the content for a post whose question or puzzle no longer exists. */
export const buildWithdrawnPostBlocks = ({ puzzle }: DailyPost): MessageBlock[] => [
  footnote(`${puzzle ? 'Puzzle' : 'Question'} of the day · closed`),
  text(`This ${puzzle ? 'puzzle' : 'question'} was withdrawn. You keep any points that you earned for it.`),
  buttons({ action: crossFeatureActions.quiz.start.id(), label: 'Start a quiz' }),
];
