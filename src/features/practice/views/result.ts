/** Builds the chat blocks for an answer's result, within the size limit that `question.ts` sets. */

import { formatApproximateDuration, formatTimeUntil, truncateAtWord } from '@quorum/util';
import { compact, partition } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { createContinueButton } from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  text,
  toPlainText,
} from '../../../chat/index.ts';
import {
  type FeedbackLine,
  getQuestionKindHandler,
  toQuestionAnswer,
} from '../../../content/questions/index.ts';
import { quizActions, reviewActions } from '../actions.ts';
import type { FsrsGrade } from '../rules/answer-log.ts';
import { describeDeepDiveOutcome } from '../rules/labels.ts';
import { type AnsweredQuizItem, isFinalAnswer, type QuizItem, toQuizItemArgs } from '../rules/sessions.ts';
import { isWrittenQuestion } from '../rules/written-reviews.ts';
import type { PracticeViewContext } from '../services.ts';
import { offerFix } from './fix.ts';
import { formatFollowUp, offerSayIt, offerStrongAnswer } from './follow-up.ts';
import {
  buildReportQuestionButton,
  formatBlockquote,
  formatQuestionHeaderLine,
  joinMarkdownLines,
  MAX_QUIZ_MESSAGE_LENGTH,
  MIN_QUESTION_EXCERPT_LENGTH,
  splitMarkdownIntoBlocks,
} from './question.ts';
import { offerReviewsOrContinue, type SessionSummary } from './session-summary.ts';

/** Builds the short verdict that leads on to a story's takeaway. **Details** has the usual result. */
export function buildStoryVerdictBlocks(
  answered: AnsweredQuizItem,
  runBlocks: readonly MessageBlock[],
): MessageBlock[] {
  const { question, sessionItem } = answered;
  const { nextButton } = sessionItem.session.filter;
  const sayItButton = offerSayIt(answered);
  const reasons = listReasons(answered).filter(({ isEssential }) => isEssential);
  return compact([
    question.subject && heading(question.subject),
    text(joinMarkdownLines(formatVerdict(answered), ...getReasonTexts(reasons))),
    ...runBlocks,
    text(question.explanation),
    question.followUp && text(formatFollowUp(question.followUp)),
    buttons(
      ...compact<Button | undefined>([
        nextButton && { ...nextButton, style: 'primary' },
        sayItButton && { ...sayItButton, style: undefined },
        { action: quizActions.show.id(toQuizItemArgs(answered)), label: 'Details' },
      ]),
    ),
  ]);
}

export interface AnswerResultOptions {
  /** The id of the action that opens the question's simulation run. */
  readonly runActionId?: string;
  readonly fixButton?: Button;
  /** Has the learner answer the follow-up, instead of only showing them a strong answer. It is the primary button. */
  readonly followUpButton?: Button;
  /** Opens the lesson section that explains a missed question. */
  readonly sectionButton?: Button;
  /** Takes the place of **Continue** after the last question. */
  readonly nextButton?: Button;
  /** Present after the session's last question. */
  readonly sessionSummary?: SessionSummary;
  /** Whether to show the buttons for correcting the grade. */
  readonly isCorrecting?: boolean;
  readonly notice?: string;
}

/** Builds a result with the buttons that lead on from it. A new answer to a daily question leads to today's reviews. */
export async function buildQuizResultBlocks(
  answered: AnsweredQuizItem,
  context: PracticeViewContext,
  options: AnswerResultOptions,
): Promise<MessageBlock[]> {
  const { learning, planAdvisor, questionGuide, learner, eventKey, now } = context;
  const { question, sessionItem, review, outcome } = answered;
  const isNewDailyAnswer = sessionItem.session.filter.post !== undefined && review.eventKey === eventKey;
  return buildAnswerResultBlocks(answered, now(), {
    fixButton: offerFix(answered, learning.bank),
    nextButton: await (isNewDailyAnswer
      ? offerReviewsOrContinue(question, undefined, context)
      : planAdvisor.findReviewPuzzleButton(question.id, learner, now())),
    sectionButton: outcome === 'right' ? undefined : questionGuide.findSectionLink(question, context)?.button,
    followUpButton: offerSayIt(answered),
    ...options,
  });
}

export function buildAnswerResultBlocks(
  answered: AnsweredQuizItem,
  now: number,
  options: AnswerResultOptions = {},
): MessageBlock[] {
  const { question, review } = answered;
  if (review.undoneAt !== undefined) return buildUndoneBlocks(answered, options);
  const head = formatVerdict(answered);
  const reasons = listReasons(answered);
  const [ownReasons, otherReasons] = partition(reasons, ({ isEssential }) => isEssential);
  const feedback = joinMarkdownLines(head, ...getReasonTexts(ownReasons));
  const closing = options.sessionSummary ? [text(options.sessionSummary.markdown)] : [];
  let remainingLength =
    MAX_QUIZ_MESSAGE_LENGTH - feedback.length - toPlainText(closing).length - (options.notice?.length ?? 0);
  const followUp = question.followUp && formatFollowUp(question.followUp);
  remainingLength -= followUp?.length ?? 0;
  // If the message is too long, drop the other options first, then the sources, then the end of the prompt
  // and finally the end of the explanation.
  const tryReserve = (content: string): boolean => {
    if (content.length > remainingLength) return false;
    remainingLength -= content.length;
    return true;
  };
  const wasExplanationShown = question.deepDive && answered.response.kind === 'text';
  const explanation = truncateAtWord(
    wasExplanationShown ? '' : question.explanation,
    Math.max(MIN_QUESTION_EXCERPT_LENGTH, remainingLength - MIN_QUESTION_EXCERPT_LENGTH),
  );
  remainingLength -= explanation.length;
  const prompt = tryReserve(question.prompt)
    ? question.prompt
    : truncateAtWord(question.prompt, Math.max(MIN_QUESTION_EXCERPT_LENGTH, remainingLength));
  const sources = question.sources.map(linkifySource).join(' · ');
  const hasRoomForSources = sources !== '' && tryReserve(sources);
  const hasRoomForAll =
    otherReasons.length > 0 && tryReserve(joinMarkdownLines(...getReasonTexts(otherReasons)));
  const blocks: MessageBlock[] = [
    footnote(formatQuestionHeaderLine(answered)),
    ...(prompt.includes('```') ? splitMarkdownIntoBlocks(prompt) : [text(formatBlockquote(prompt))]),
    text(hasRoomForAll ? joinMarkdownLines(head, ...getReasonTexts(reasons)) : feedback),
    ...splitMarkdownIntoBlocks(explanation),
  ];
  const { followUpButton, runActionId, isCorrecting } = options;
  if (followUp)
    blocks.push(text(followUp), followUpButton ? buttons(followUpButton) : offerStrongAnswer(answered));
  else blocks.push(...buildFollowUpBlocks(answered, remainingLength));
  if (hasRoomForSources) blocks.push(footnote(sources));
  if (options.notice !== undefined) blocks.push(text(`**${options.notice}**`));
  const nextDueText = formatTimeUntil(answered.dueAtByGrade[review.grade] - now);
  blocks.push(
    footnote(
      question.retired
        ? 'This question has been retired, so I won’t ask it again.'
        : `Graded *${GRADE_LABELS[review.grade]}* for recall, so ${isWrittenQuestion(question) ? 'it is due again' : 'I’ll ask this again'} ${nextDueText}.`,
    ),
    ...closing,
  );
  const args = toQuizItemArgs(answered);
  if (isCorrecting)
    blocks.push(
      buildGradeButtons(answered.dueAtByGrade, now, (grade) => quizActions.grade.id({ ...args, grade })),
    );
  const offers = compact([options.fixButton, options.sectionButton]);
  if (offers.length > 0) blocks.push(buttons(...offers));
  const controls = compact<Button | false>([
    ...buildContinueButtons(answered, options).map((one) =>
      followUpButton ? { ...one, style: undefined } : one,
    ),
    runActionId !== undefined && { action: runActionId, label: 'Run simulation' },
    !isCorrecting && { action: quizActions.correct.id(args), label: 'Change grade' },
    !isFinalAnswer(answered) && { action: quizActions.undo.id(args), label: 'Undo' },
    buildReportQuestionButton(answered),
  ]);
  return [...blocks, buttons(...controls), ...(options.sessionSummary?.followUpBlocks ?? [])];
}

function formatVerdict(answered: AnsweredQuizItem): string {
  const { question, review, outcome } = answered;
  const earned =
    (review.points > 0 ? `  +${review.points} points` : '') +
    (answered.pointsNotice ? `\n${answered.pointsNotice}` : '');
  const verdict = question.deepDive
    ? `${describeDeepDiveOutcome(outcome === 'right')}.`
    : { right: 'Correct.', partial: 'Partially correct.', wrong: 'Incorrect.' }[outcome];
  const staleNote =
    answered.response.kind === 'removed-option'
      ? '\nThe option you chose has since been changed or removed.'
      : '';
  return `**${verdict}**${earned}${staleNote}`;
}

function buildUndoneBlocks(answered: AnsweredQuizItem, options: AnswerResultOptions): MessageBlock[] {
  return [
    footnote(formatQuestionHeaderLine(answered)),
    text('Your answer was undone. Your points and review schedule have been restored.'),
    buttons(...buildContinueButtons(answered, options), {
      action: quizActions.again.id(toQuizItemArgs(answered)),
      label: 'Answer again',
    }),
  ];
}

/** Reveals the answer to a review that the learner recalled mentally, and asks them to grade themselves. */
export function buildRevealedAnswerBlocks(
  item: QuizItem,
  due: Readonly<Record<FsrsGrade, number>>,
  now: number,
): MessageBlock[] {
  const { question } = item;
  const reasons = getQuestionKindHandler(question).getFeedback(question, undefined, item.displayOrder);
  const answer = joinMarkdownLines(...getReasonTexts(reasons.filter((reason) => reason.isEssential)));
  const followUp = question.followUp ? formatFollowUp(question.followUp) : '';
  const remainingLength = MAX_QUIZ_MESSAGE_LENGTH - question.prompt.length - answer.length - followUp.length;
  const maxExplanationLength = Math.max(MIN_QUESTION_EXCERPT_LENGTH, remainingLength);
  return [
    footnote(formatQuestionHeaderLine(item)),
    text(formatBlockquote(question.prompt)),
    text(answer),
    ...splitMarkdownIntoBlocks(truncateAtWord(question.explanation, maxExplanationLength)),
    ...(followUp ? [text(followUp), offerStrongAnswer(item)] : []),
    footnote('How well did you remember it? Self-graded flashcards don’t earn points.'),
    buildGradeButtons(due, now, (grade) => quizActions.recall.id({ ...toQuizItemArgs(item), grade })),
  ];
}

/** Confirms a self-assigned grade in one line next to the following question. */
export function buildSelfGradeConfirmation(answered: AnsweredQuizItem, now: number): MessageBlock[] {
  const { review } = answered;
  return [
    footnote(
      `The previous question was graded *${GRADE_LABELS[review.grade]}*. The next review is due ${formatTimeUntil(answered.dueAtByGrade[review.grade] - now)}.`,
    ),
    buttons({ action: quizActions.undo.id(toQuizItemArgs(answered)), label: 'Undo previous' }),
  ];
}

export function buildSessionFinishedBlocks(
  item: Pick<QuizItem, 'sessionItem'>,
  summary: SessionSummary,
): MessageBlock[] {
  return [
    text(summary.markdown),
    buttons(...buildSessionEndButtons(item, summary)),
    ...summary.followUpBlocks,
  ];
}

export const GRADE_LABELS: Record<FsrsGrade, string> = { 1: 'Forgot', 2: 'Hard', 3: 'Good', 4: 'Easy' };

const listReasons = ({ question, response, displayOrder }: AnsweredQuizItem): FeedbackLine[] =>
  getQuestionKindHandler(question).getFeedback(question, toQuestionAnswer(question, response), displayOrder);

const getReasonTexts = (reasons: readonly FeedbackLine[]): string[] => reasons.map((reason) => reason.text);

/** Shows what an interviewer would ask next. */
function buildFollowUpBlocks({ question, response }: AnsweredQuizItem, maxLength: number): MessageBlock[] {
  const answer = toQuestionAnswer(question, response);
  const first = answer && getQuestionKindHandler(question).manualGrading?.listFollowUps(question, answer)[0];
  return first === undefined || first.length + 40 > maxLength ? [] : [text(formatFollowUp(first))];
}

/** Each of the four grade buttons shows when the question would be due again. */
const buildGradeButtons = (
  due: Readonly<Record<FsrsGrade, number>>,
  now: number,
  action: (grade: FsrsGrade) => string,
): MessageBlock =>
  buttons(
    ...([1, 2, 3, 4] as const).map((grade) => ({
      action: action(grade),
      label: `${GRADE_LABELS[grade]} · ${formatApproximateDuration(due[grade] - now)}`,
    })),
  );

function buildContinueButtons(item: AnsweredQuizItem, options: AnswerResultOptions): Button[] {
  if (!item.isLastInSession)
    return [{ action: quizActions.next.id(toQuizItemArgs(item)), label: 'Next', style: 'primary' }];
  const endButtons = buildSessionEndButtons(item, options.sessionSummary);
  return options.nextButton ? endButtons.with(0, options.nextButton) : endButtons;
}

function buildSessionEndButtons(
  item: Pick<QuizItem, 'sessionItem'>,
  summary: SessionSummary | undefined,
): Button[] {
  const { mode, questions, filter } = item.sessionItem.session;
  if (filter.nextButton) return [{ ...filter.nextButton, style: 'primary' }];
  const action = quizActions.more.id(toQuizItemArgs(item));
  if (summary?.dueCount && mode === 'review')
    return [{ action, label: `Review ${summary.dueCount} more`, style: 'primary' }];
  if (summary?.hasBacklog && mode === 'review')
    return [createContinueButton(), { action: reviewActions.beyond.id(), label: 'Keep reviewing' }];
  const label = mode === 'quiz' && questions.length > 1 ? `${questions.length} more` : 'Another question';
  return [createContinueButton(), { action, label }];
}

/** Turns the URLs in a citation into Markdown links. */
export const linkifySource = (citation: string): string =>
  citation.replace(/https?:\/\/([^\s/]+)[^\s,;]*/g, (address, host: string) => `[${host}](${address})`);

export function requireAnsweredQuizItem(item: QuizItem, { learning }: PracticeViewContext): AnsweredQuizItem {
  if (item.review === undefined) throw new UserError('Answer the question first.');
  return learning.toAnsweredItem({ ...item, review: item.review });
}
