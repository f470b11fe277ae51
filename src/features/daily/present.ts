/**
 * Builds the messages for a channel's question as it is posted, answered and closed. Buttons carry the post's
 * database id.
 */

import { capitalize, getElementOrThrow, truncateAtWord } from '@quorum/util';
import { crossFeatureActions } from '../../bot/links.ts';
import { disambiguateNames, escapeDisplayName } from '../../chat/display-names.ts';
import { type Button, buttons, footnote, formatTimeTag, type MessageBlock, text } from '../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  fromStoredResponse,
  getOptionKeys,
  getQuestionKindHandler,
  getShuffledOptionOrder,
  type LearnerResponse,
  OPTION_LETTERS,
  type Question,
  scoreResponse,
  toQuestionAnswer,
} from '../../content/questions/index.ts';
import type { JobRunner } from '../../infra/workers/job.ts';
import {
  buildAnswerSelectOptions,
  formatLetteredOptions,
  joinMarkdownLines,
  renderFullQuestionRun,
  renderRunUpToQuestionMoment,
  splitMarkdownIntoBlocks,
} from '../practice/index.ts';
import { dailyActions } from './actions.ts';
import type { DailyAnswerWithLearnerName } from './store/daily-answers.ts';
import type { DailyPost } from './store/daily-posts.ts';
import type { DailySchedule } from './store/schedules.ts';

/** No platform splits a message of this length, and it leaves room for footnotes. */
const MAX_MESSAGE_LENGTH = 1800;
const MAX_LISTED_NAMES = 12;

/** The key is attached to the message and is unique across schedules and dates. */
export const getPostDedupeKey = ({ id, day }: Pick<DailyPost, 'id' | 'day'>): string => `d${day}-${id}`;

/**
 * Returns the seed for shuffling options, so that the order is the same for every reader and after a restart.
 */
export const getPostShuffleSeed = (postId: number): string => `daily ${postId}`;

const buildReportButton = (post: DailyPost, { id }: Question): Button => ({
  action: crossFeatureActions.quiz.flag.id({ questionId: post.question ?? id }),
  label: 'Report',
});

export const buildDailyHeadline = ({ topic, level }: Question, suffix: string): MessageBlock =>
  footnote(`Question of the day · ${topic} · level ${level} · ${suffix}`);

export const buildGroupMention = ({ mention }: DailySchedule): MessageBlock[] =>
  mention === undefined ? [] : [{ kind: 'mention', users: [], group: mention }];

export const buildResultDmToggleButton = (shouldEnable: boolean): Button =>
  shouldEnable
    ? { action: dailyActions.messages.id({ state: 'on' }), label: 'Send me my results' }
    : { action: dailyActions.messages.id({ state: 'off' }), label: 'Unsubscribe' };

/** How many people answered a closed question, and how many of them were right. */
export interface AnswerTally {
  readonly answerCount: number;
  readonly correctCount: number;
}

export async function buildDailyPostBlocks(
  post: DailyPost,
  question: Question,
  previous: { readonly postId: number; readonly tally: AnswerTally } | undefined,
  services: { readonly workers: JobRunner },
): Promise<MessageBlock[]> {
  const blocks: MessageBlock[] = [
    ...(await renderRunUpToQuestionMoment(question, services)),
    buildDailyHeadline(question, `closes ${formatTimeTag(post.closesAt ?? post.at)}`),
    ...splitMarkdownIntoBlocks(question.prompt),
  ];
  const previousButtons: Button[] =
    previous === undefined
      ? []
      : [{ action: dailyActions.mine.id({ slotRef: previous.postId }), label: 'Previous answer' }];
  blocks.push(
    ...buildOptionsAndControls(post, question, [...previousButtons, buildReportButton(post, question)]),
  );
  const note = 'Only you can see your answer, and you can change it until the question closes.';
  blocks.push(
    footnote(
      previous === undefined ? note : `${note} Previous question: ${formatAnswerTally(previous.tally)}.`,
    ),
  );
  return blocks;
}

function buildOptionsAndControls(
  post: Pick<DailyPost, 'id'>,
  question: Question,
  extraButtons: readonly Button[],
): MessageBlock[] {
  const displayOrder = getShuffledOptionOrder(question, getPostShuffleSeed(post.id));
  const optionList = formatLetteredOptions(question, displayOrder);
  return [
    ...(optionList === '' ? [] : [text(optionList)]),
    ...buildAnswerControls(post, question, displayOrder, extraButtons),
  ];
}

/** Shows the current options to a user whose chosen option no longer exists. */
export const buildOptionsChangedNotice = (post: DailyPost, question: Question): MessageBlock[] => [
  text(`**${ANSWER_OPTIONS_CHANGED_MESSAGE}**`),
  ...buildOptionsAndControls(post, question, []),
];

/**
 * A single choice gets letter buttons, and a multiple choice gets a select. Other kinds open a form or a
 * private message.
 */
function buildAnswerControls(
  post: Pick<DailyPost, 'id'>,
  question: Question,
  displayOrder: readonly number[],
  extraButtons: readonly Button[],
): MessageBlock[] {
  const { selectionMode } = getQuestionKindHandler(question);
  if (selectionMode === undefined || selectionMode === 'each')
    return [
      buttons(
        {
          action: dailyActions.write.id({ slotRef: post.id, questionId: question.id }),
          label: 'Answer',
          style: 'primary',
        },
        ...extraButtons,
      ),
    ];
  const controls: MessageBlock =
    selectionMode === 'one'
      ? buttons(
          ...displayOrder.map((optionIndex, i) => ({
            action: dailyActions.answer.id({
              slotRef: post.id,
              optionKey: getElementOrThrow(getOptionKeys(question), optionIndex),
            }),
            label: OPTION_LETTERS.charAt(i),
          })),
        )
      : {
          kind: 'select',
          action: dailyActions.choose.id({ slotRef: post.id }),
          placeholder: 'Select all that apply',
          options: buildAnswerSelectOptions(question, displayOrder),
          max: displayOrder.length,
        };
  return [controls, ...(extraButtons.length > 0 ? [buttons(...extraButtons)] : [])];
}

/** Formats a response using the option letters that the post shows. */
export function formatLearnerDailyAnswer(
  question: Question,
  response: LearnerResponse,
  postId: number,
): string {
  const answer = toQuestionAnswer(question, response);
  return answer === undefined
    ? ''
    : getQuestionKindHandler(question).formatAnswer(
        question,
        answer,
        getShuffledOptionOrder(question, getPostShuffleSeed(postId)),
      );
}

/** Confirms an answer privately without revealing whether it is right. */
export function buildAnswerSavedBlocks(
  post: DailyPost,
  question: Question,
  response: LearnerResponse,
  wasChanged: boolean,
  otherCount: number,
): MessageBlock[] {
  const participationText =
    otherCount === 0
      ? 'You’re the first to answer.'
      : `${otherCount} other ${otherCount === 1 ? 'person has' : 'people have'} answered.`;
  return [
    text(
      `${wasChanged ? 'Your new answer' : 'Your answer'}: ${formatLearnerDailyAnswer(question, response, post.id)}`,
    ),
    footnote(
      `You can change it until ${formatTimeTag(post.closesAt ?? post.at)}. After that, you’ll see the explanation and your answer will count as a review. ${participationText}`,
    ),
  ];
}

export type ScoredDailyAnswer = DailyAnswerWithLearnerName & {
  readonly response: LearnerResponse;
  readonly isCorrect: boolean;
};

/** Scores the answers, leaving out those whose chosen option no longer exists. */
export const scoreDailyAnswers = (
  question: Question,
  answers: readonly DailyAnswerWithLearnerName[],
): readonly ScoredDailyAnswer[] =>
  answers.flatMap((answer) => {
    const response = fromStoredResponse(question, answer.response);
    return response.kind === 'removed-option'
      ? []
      : [{ ...answer, response, isCorrect: scoreResponse(question, response).outcome === 'right' }];
  });

export function tallyDailyAnswers(
  question: Question,
  answers: readonly DailyAnswerWithLearnerName[],
): AnswerTally {
  const scored = scoreDailyAnswers(question, answers);
  return { answerCount: scored.length, correctCount: scored.filter((a) => a.isCorrect).length };
}

export const formatAnswerTally = ({ answerCount, correctCount }: AnswerTally): string =>
  answerCount === 1
    ? correctCount === 1
      ? 'the only answer was correct'
      : 'the only answer was incorrect'
    : correctCount === 0
      ? `0 of ${answerCount} answered correctly`
      : correctCount === answerCount
        ? `all ${answerCount} answered correctly`
        : `${correctCount} of ${answerCount} answered correctly`;

/** Builds the content that replaces a post at closing: the solution, the explanation and who got it right. */
export async function buildClosedPostBlocks(
  post: DailyPost,
  question: Question,
  storedAnswers: readonly DailyAnswerWithLearnerName[],
  runActionId: string | undefined,
  services: { readonly workers: JobRunner },
): Promise<MessageBlock[]> {
  const answers = scoreDailyAnswers(question, storedAnswers);
  const staleCount = storedAnswers.length - answers.length;
  const result = formatDailyResult(question, answers);
  const solution = getQuestionKindHandler(question).formatSolution(
    question,
    getShuffledOptionOrder(question, getPostShuffleSeed(post.id)),
  );
  const [correctText, wrongText] = [
    joinMarkdownLines(...solution.right),
    joinMarkdownLines(...solution.wrong),
  ];
  let remainingLength = MAX_MESSAGE_LENGTH - result.length - correctText.length;
  const explanation = truncateAtWord(question.explanation, Math.max(200, remainingLength - 200));
  remainingLength -= explanation.length;
  const prompt = truncateAtWord(question.prompt, Math.max(200, remainingLength));
  remainingLength -= prompt.length;
  const shownWrongText = wrongText.length <= remainingLength ? wrongText : '';
  const blocks: MessageBlock[] = [
    buildDailyHeadline(question, 'closed'),
    ...splitMarkdownIntoBlocks(prompt),
    text(correctText),
  ];
  if (shownWrongText !== '') blocks.push(text(shownWrongText));
  if (explanation !== '') blocks.push(...splitMarkdownIntoBlocks(explanation));
  blocks.push(text(result));
  if (staleCount > 0)
    blocks.push(
      footnote(
        `${staleCount === 1 ? '1 answer wasn’t' : `${staleCount} answers weren’t`} counted because the chosen option was later changed or removed. Select *My answer* to try again.`,
      ),
    );
  blocks.push(...(await renderFullQuestionRun(question, services)));
  const actions: Button[] = [{ action: dailyActions.mine.id({ slotRef: post.id }), label: 'My answer' }];
  if (runActionId !== undefined) actions.push({ action: runActionId, label: 'Run simulation' });
  blocks.push(buttons(...actions, buildReportButton(post, question)));
  return blocks;
}

/** Builds the content for a post whose question was removed from the bank before it closed. */
export const buildWithdrawnPostBlocks = (): MessageBlock[] => [
  footnote('Question of the day · closed'),
  text('This question was withdrawn, so its answers don’t count.'),
  buttons({ action: crossFeatureActions.quiz.start.id(), label: 'Another question' }),
];

export function formatDailyResult(question: Question, answers: readonly ScoredDailyAnswer[]): string {
  if (answers.length === 0) return 'No one answered this question.';
  if (getQuestionKindHandler(question).manualGrading)
    return `**${answers.length} ${answers.length === 1 ? 'person' : 'people'} answered.** Select *My answer* to compare your answer with the rubric.`;
  const right = answers.filter((a) => a.isCorrect);
  const tally = formatAnswerTally({ answerCount: answers.length, correctCount: right.length });
  return formatTallyWithNames(capitalize(tally), right, answers);
}

/** Follows a summary with the names of those who were `right`. Hidden members are only counted. */
export function formatTallyWithNames(
  summary: string,
  right: readonly DailyAnswerWithLearnerName[],
  answers: readonly DailyAnswerWithLearnerName[],
): string {
  const tally = `**${summary}**`;
  const visibleWinners = right.filter((a) => !a.hidden);
  const names = disambiguateNames(
    visibleWinners.slice(0, MAX_LISTED_NAMES),
    answers.filter((a) => !a.hidden),
  ).map((a) => escapeDisplayName(a.name));
  const unlistedCount = right.length - names.length;
  if (names.length === 0) return `${tally}.`;
  return `${tally}: ${names.join(', ')}${unlistedCount > 0 ? ` and ${unlistedCount} more` : ''}.`;
}

export const buildWithdrawnPuzzleBlocks = (): MessageBlock[] => [
  footnote('Puzzle of the day · closed'),
  text('This puzzle was withdrawn. Use `/puzzle` to play another.'),
];
