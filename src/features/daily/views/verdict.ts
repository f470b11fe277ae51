/** What a member sees in private once they have played a post, or ask for its solution. */

import { formatCountWithNoun, truncateAtWord } from '@quorum/util';
import { compact } from 'es-toolkit';
import { crossFeatureActions, fitButtonLabel } from '../../../bot/links.ts';
import { buttons, footnote, type MessageBlock, text } from '../../../chat/index.ts';
import { getQuestionKindHandler, type Question, toQuestionAnswer } from '../../../content/questions/index.ts';
import { findQuestionSection, getCurriculum } from '../../course/index.ts';
import { loadCurrentStreak } from '../../leaderboard/index.ts';
import {
  type AnsweredQuizItem,
  buildAnswerResultBlocks,
  formatFollowUp,
  joinMarkdownLines,
  offerFix,
  offerReviewsOrContinue,
  renderFullQuestionRun,
  splitMarkdownIntoBlocks,
} from '../../practice/index.ts';
import { dailyActions } from '../actions.ts';
import { type DailyPost, getPostOptionOrder } from '../rules/post.ts';
import type { AnswerSplit } from '../rules/split.ts';
import type { DailyViewContext, DailyViewServices } from '../services.ts';
import { offerFollowUp } from './discussion/answers.ts';
import { buildOwnAnswerButton } from './question.ts';
import { buildSplitBlocks } from './split.ts';

interface Verdict {
  readonly post: DailyPost;
  readonly question: Question;
  readonly answered: AnsweredQuizItem;
  /** It is absent until the first batch is complete, or if code can't grade the question. */
  readonly split: AnswerSplit | undefined;
}

const BOARD_NOTICE =
  'Your points and the days you play go on the group’s weekly board. You can hide in `/settings`.';

/** No platform splits a message of this length, and it leaves room for footnotes. */
const MAX_MESSAGE_LENGTH = 1800;

/** An option's own reason already explains a choice, so its explanation shrinks to the bold lesson that opens it, if any. */
const summarizeExplanation = ({ kind, explanation }: Question): string =>
  (kind === 'choice' && /^\*\*[^*]+[.?]\*\*/.exec(explanation)?.[0]) || explanation;

/**
 * Builds the text of a member's private verdict. The other options and the sources are behind a button.
 *
 * @param isBrief Leaves the explanation and the next review to that button too.
 */
function buildVerdictBlocks(
  { sessionItem, question, review, response, outcome, displayOrder, pointsNotice }: AnsweredQuizItem,
  streakDays: number,
  isBrief: boolean,
): MessageBlock[] {
  const verdict = { right: 'Correct', partial: 'Partially correct', wrong: 'Incorrect' }[outcome];
  const result = compact([
    `**${verdict}.**`,
    sessionItem.session.filter.isLate && 'This question had closed, so it counts as practice.',
    review.points > 0 && `You earned ${formatCountWithNoun(review.points, 'point')}.`,
    streakDays > 1 && `Your streak is ${streakDays} days.`,
    pointsNotice,
    outcome !== 'right' && !isBrief && 'The question will come back in your reviews.',
  ]);
  const reasons = getQuestionKindHandler(question)
    .getFeedback(question, toQuestionAnswer(question, response), displayOrder)
    .flatMap((reason) => (reason.isEssential ? [reason.text] : []));
  const feedback = joinMarkdownLines(result.join(' '), ...reasons);
  if (isBrief) return [text(feedback)];
  return [
    text(feedback),
    ...splitMarkdownIntoBlocks(
      truncateAtWord(summarizeExplanation(question), Math.max(200, MAX_MESSAGE_LENGTH - feedback.length)),
    ),
  ];
}

const loadVerdictButtons = async ({ post, question, answered }: Verdict, context: DailyViewContext) => ({
  sectionButton: answered.outcome === 'right' ? undefined : findSectionLink(question, context)?.button,
  followUpButton: await offerFollowUp(post, question, context),
});

export async function buildVerdict(
  verdict: Verdict,
  isReminderOffered: boolean,
  context: DailyViewContext,
): Promise<MessageBlock[]> {
  const { store, learner, learning, now } = context;
  const { post, question, answered } = verdict;
  const { sectionButton, followUpButton } = await loadVerdictButtons(verdict, context);
  const fixButton = offerFix(answered, learning.bank);
  const next = fixButton ?? (await offerReviewsOrContinue(question, post.season?.unitId, context));
  const others = compact([
    { ...next, ...(followUpButton && { style: undefined }) },
    { ...buildOwnAnswerButton(post), label: 'Details' },
    // A design review's verdict is long, so it leaves this to Details.
    !fixButton && sectionButton,
    isReminderOffered && {
      action: dailyActions.remind.id({ postId: post.id }),
      label: 'Remind me to review',
    },
  ]);
  const { lengthDays } = await loadCurrentStreak(store, learner, now());
  // A missed design review already gives the reasons for two long options.
  const isBrief = fixButton !== undefined && answered.outcome !== 'right';
  return [
    ...buildVerdictBlocks(answered, lengthDays, isBrief),
    ...(question.outcomes ? await renderFullQuestionRun(question, context) : []),
    ...buildSplitBlocks(verdict.split, answered),
    // The reminder is offered under a member's first verdict, which is also the time to mention the board.
    ...(isReminderOffered && !learner.hidden ? [footnote(BOARD_NOTICE)] : []),
    ...(question.followUp ? [text(formatFollowUp(question.followUp))] : []),
    buttons(...compact([followUpButton]), ...others),
  ];
}

export async function buildDetailedVerdict(
  verdict: Verdict,
  runActionId: string | undefined,
  context: DailyViewContext,
): Promise<MessageBlock[]> {
  const { question, answered } = verdict;
  return [
    ...(await renderFullQuestionRun(question, context)),
    ...buildSplitBlocks(verdict.split, answered),
    ...buildAnswerResultBlocks(answered, context.now(), {
      ...(await loadVerdictButtons(verdict, context)),
      fixButton: offerFix(answered, context.learning.bank),
      runActionId,
    }),
  ];
}

/** Gives the reason for every option, under the letters that the post used. */
export function buildSolutionBlocks(question: Question, displayOrder: readonly number[]): MessageBlock[] {
  const { right, wrong } = getQuestionKindHandler(question).formatSolution(question, displayOrder);
  return [question.prompt, joinMarkdownLines(...right, ...wrong), question.explanation]
    .filter((part) => part !== '')
    .flatMap((part) => splitMarkdownIntoBlocks(part));
}

/** Builds a closed question's solution for a member who didn't play it. */
export const buildSolution = async (
  post: DailyPost,
  question: Question,
  runActionId: string | undefined,
  context: DailyViewContext,
): Promise<MessageBlock[]> => [
  ...buildSolutionBlocks(question, getPostOptionOrder(question, post.id)),
  ...(await renderFullQuestionRun(question, context)),
  buttons(...(runActionId === undefined ? [] : [{ action: runActionId, label: 'Run simulation' }]), {
    action: crossFeatureActions.quiz.flag.id({ questionId: post.question ?? question.id }),
    label: 'Report',
  }),
];

/** Returns a button and a web path for the section that explains a question, if there is one. A pair shares a section. */
export function findSectionLink(
  question: Question,
  context: Pick<DailyViewServices, 'scenarios' | 'learning'>,
) {
  const original = (question.twinOf && context.learning.bank.get(question.twinOf)) || question;
  const curriculum = getCurriculum(context);
  const section = findQuestionSection(original, curriculum);
  if (!section) return undefined;
  const { lesson, page } = section;
  // A heading that several lessons have, such as "Trade-offs", doesn't say what it is about.
  const isGeneric = curriculum.lessons.some(
    (other) => other.id !== lesson.id && other.pages.some(({ title }) => title === page.title),
  );
  return {
    button: {
      action: crossFeatureActions.learn.open.id({ lessonId: lesson.id, pageId: page.id }),
      label: fitButtonLabel(`Read: ${isGeneric ? lesson.title : page.title}`),
    },
    path: `/learn/${lesson.id}#${page.id}`,
  };
}
