/**
 * Shows a free-text answer next to the points that it should make. The bot quotes likely matches, and the
 * author decides.
 */

import { truncateAtWord } from '@quorum/util';
import { compact } from 'es-toolkit';
import { type Button, buttons, footnote, type MessageBlock, text } from '../../../chat/index.ts';
import { getQuestionKindHandler } from '../../../content/questions/index.ts';
import type { ModelTurnResult } from '../../../infra/llm/interviewer-model.ts';
import { quizActions } from '../actions.ts';
import { DEEP_DIVE_POINTS_PROMPT } from '../rules/labels.ts';
import { isFinalAnswer, type QuizItem, toQuizItemArgs } from '../rules/sessions.ts';
import {
  AI_FEEDBACK_LABEL,
  buildOpinionBlock,
  type FeedbackModelInfo,
  formatFeedbackNotice,
} from './ai-feedback.ts';
import { formatFollowUp } from './follow-up.ts';
import { buildPointSelectOptions } from './forms.ts';
import {
  buildQuestionBlocks,
  buildReportQuestionButton,
  formatBlockquote,
  formatQuestionHeaderLine,
  formatQuotation,
  MAX_QUIZ_MESSAGE_LENGTH,
  MIN_QUESTION_EXCERPT_LENGTH,
  splitMarkdownIntoBlocks,
} from './question.ts';

/** `model` is the one that can give feedback, if any, and `opinion` is its reply, once it has been requested. */
export function buildDraftAnswerBlocks(
  item: QuizItem,
  model: FeedbackModelInfo | undefined,
  opinion?: ModelTurnResult,
): MessageBlock[] {
  const { question, sessionItem } = item;
  const { manualGrading } = getQuestionKindHandler(question);
  if (!manualGrading) return buildQuestionBlocks(item);
  const draftText = sessionItem.draft ?? '';
  const { parts, nextFollowUpIndex } = manualGrading.matchPoints(question, draftText);
  if (question.deepDive) return buildDeepDiveDraftBlocks(item, parts);
  const followUp =
    nextFollowUpIndex === undefined ? undefined : manualGrading.getFollowUp(question, nextFollowUpIndex);
  const pointsText = parts.join('\n\n');
  // The question and the points are shown in full. The draft may be truncated, since its key sentences are
  // quoted with the points.
  const maxDraftLength = Math.max(
    MIN_QUESTION_EXCERPT_LENGTH,
    MAX_QUIZ_MESSAGE_LENGTH -
      MIN_QUESTION_EXCERPT_LENGTH -
      pointsText.length -
      (followUp?.length ?? 0) -
      question.prompt.length,
  );
  const truncationNote =
    draftText.length > maxDraftLength
      ? ` Your full answer (${draftText.length.toLocaleString('en')} characters) was checked and saved.`
      : '';
  const formArgs = { ...toQuizItemArgs(item), questionId: question.id };
  const createButton = (actionName: 'mark' | 'write' | 'think', label: string): Button => ({
    action: quizActions[actionName].id(formArgs),
    label,
  });
  const isEditable = !isFinalAnswer(item);
  const offersFeedback = model !== undefined && opinion === undefined;
  const controls = compact<Button | false>([
    { ...createButton('mark', 'Grade my answer'), style: 'primary' },
    isEditable &&
      nextFollowUpIndex !== undefined && {
        action: quizActions.add.id({ ...formArgs, followUpIndex: nextFollowUpIndex }),
        label: 'Answer follow-up',
      },
    isEditable && createButton('write', 'Rewrite answer'),
    offersFeedback && createButton('think', AI_FEEDBACK_LABEL),
    buildReportQuestionButton(item),
  ]);
  return [
    footnote(formatQuestionHeaderLine(item)),
    ...splitMarkdownIntoBlocks(question.prompt),
    text(formatQuotation(truncateAtWord(draftText, maxDraftLength))),
    text(pointsText),
    ...(followUp === undefined ? [] : [text(formatFollowUp(followUp))]),
    ...(model && opinion ? [buildOpinionBlock(model, opinion)] : []),
    footnote(
      `Each quote shows where your answer seems to cover a rubric point, based on keywords. You decide which points you covered.${truncationNote}${offersFeedback ? ` ${formatFeedbackNotice(model)}` : ''}`,
    ),
    buttons(...controls),
  ];
}

/** With the longest deep dive, this much of the answer still fits in one Discord message. */
const MAX_DEEP_DIVE_DRAFT_LENGTH = 1500;

/** The strong answer is in view, so the draft can't be rewritten. */
function buildDeepDiveDraftBlocks(item: QuizItem, points: readonly string[]): MessageBlock[] {
  const { question, sessionItem } = item;
  const args = toQuizItemArgs(item);
  return [
    footnote(formatQuestionHeaderLine(item)),
    text(question.prompt),
    text(
      `**Your answer**\n${truncateAtWord(formatQuotation(sessionItem.draft ?? ''), MAX_DEEP_DIVE_DRAFT_LENGTH)}`,
    ),
    text(`**A strong answer**\n${formatBlockquote(question.explanation)}`),
    text([DEEP_DIVE_POINTS_PROMPT, ...points].join('\n')),
    {
      kind: 'select',
      action: quizActions.marked.id(args),
      placeholder: 'Select the points that you made',
      options: buildPointSelectOptions(question),
      max: points.length,
    },
    buttons({ action: quizActions.marked.id({ ...args, tag: 'none' }), label: 'None of these' }),
  ];
}
