/**
 * The second step of a design review. The review itself has the points and the card, so choosing a fix records nothing,
 * and a member may try every option.
 */

import { getElementOrThrow } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { createContinueButton } from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  getOptionKeys,
  OPTION_LETTERS,
  type QuestionBank,
} from '../../../content/questions/index.ts';
import { quizActions } from '../actions.ts';
import { isFlashcard, type QuizItem, toPresentedQuestion, toQuizItemArgs } from '../rules/sessions.ts';
import type { PracticeViewContext } from '../services.ts';
import { formatFollowUp, offerStrongAnswer } from './follow-up.ts';
import { formatLetteredOptions } from './question.ts';

/** Returns the button that leads to the fixes, if the item is a design review. */
export const offerFix = (item: QuizItem, bank: QuestionBank): Button | undefined =>
  bank.getFix(item.question.id) && {
    action: quizActions.fix.id(toQuizItemArgs(item)),
    label: 'Which fix do you approve?',
  };

function requireFix({ question, review }: QuizItem, bank: QuestionBank) {
  // The fix's prompt gives away what goes wrong.
  if (!review) throw new UserError('Answer the question first.');
  const fix = bank.getFix(question.id);
  if (fix?.kind !== 'choice') throw new UserError('This question has no fixes to choose from.');
  return fix;
}

/** @throws UserError unless the item is an answered design review. */
function buildFixBlocks(item: QuizItem, bank: QuestionBank): MessageBlock[] {
  const { question, displayOrder } = toPresentedQuestion(item.sessionItem, requireFix(item, bank));
  const keys = getOptionKeys(question);
  return [
    text(question.prompt),
    text(formatLetteredOptions(question, displayOrder)),
    buttons(
      ...displayOrder.map((index, i) => ({
        action: quizActions.fix.id({ ...toQuizItemArgs(item), optionKey: keys[index] }),
        label: OPTION_LETTERS.charAt(i),
      })),
    ),
  ];
}

/** @throws UserError unless the item is an answered design review with such a fix. */
function requireFixOption(item: QuizItem, optionKey: string, bank: QuestionBank) {
  const fix = requireFix(item, bank);
  const index = getOptionKeys(fix).indexOf(optionKey);
  const option = fix.options[index];
  if (!option) throw new UserError(ANSWER_OPTIONS_CHANGED_MESSAGE);
  return { fix, index, option };
}

/**
 * Returns Markdown with the reason for the chosen fix and, if it has a design, what the judge found. Only the right fix
 * ends with a follow-up.
 * @throws UserError unless the item is an answered design review with such a fix.
 */
export async function explainFix(
  item: QuizItem,
  optionKey: string,
  context: PracticeViewContext,
): Promise<{ markdown: string; hasStrongAnswer: boolean }> {
  const { fix, index, option } = requireFixOption(item, optionKey, context.learning.bank);
  const { judged, explanation, followUp } = fix;
  const markdown = [
    `> ${option.text}`,
    `**${option.isCorrect ? 'Correct' : 'Incorrect'}.** ${option.explanation}`,
    judged &&
      (await context.questionGuide.describeFixVerdict(
        judged.problem,
        getElementOrThrow(judged.paths, index),
        context,
      )),
    ...(option.isCorrect
      ? [explanation, followUp && formatFollowUp(followUp)]
      : ['Try another of the fixes above.']),
  ]
    .filter(Boolean)
    .join('\n\n');
  return { markdown, hasStrongAnswer: Boolean(option.isCorrect && fix.strongAnswer) };
}

/** Lists a design review's fixes, or explains the one with this key. */
export async function buildFixReply(
  item: QuizItem,
  optionKey: string | undefined,
  context: PracticeViewContext,
): Promise<Reply> {
  const { learning, planAdvisor, learner, now } = context;
  if (!optionKey) return privateReply(...buildFixBlocks(item, learning.bank));
  const { position, session } = item.sessionItem;
  const { markdown, hasStrongAnswer } = await explainFix(item, optionKey, context);
  const puzzleButton = await planAdvisor.findReviewPuzzleButton(item.question.id, learner, now());
  return privateReply(
    text(markdown),
    ...(hasStrongAnswer ? [offerStrongAnswer(item, optionKey)] : []),
    ...(position === session.questions.length - 1
      ? [buttons(puzzleButton ?? { ...createContinueButton(), ...session.filter.nextButton })]
      : []),
  );
}

/**
 * Returns a follow-up and its strong answer, as Markdown. This decides, for chat and the web app alike, when a learner may
 * read one.
 *
 * @param fixKey The key of a design review's right fix, to get the fix's follow-up instead of the review's.
 * @throws UserError before the question is answered, during an exam, or if there is no such follow-up.
 */
export async function requireStrongAnswer(
  item: QuizItem,
  fixKey: string | undefined,
  { store, learning, learner, now }: PracticeViewContext,
): Promise<{ followUp: string; strongAnswer: string }> {
  // A flashcard is answered mentally, and chat doesn't record that it was turned over.
  if (!item.review && !isFlashcard(item)) throw new UserError('Answer the question first.');
  const chosen = fixKey ? requireFixOption(item, fixKey, learning.bank) : undefined;
  if (chosen && !chosen.option.isCorrect) throw new UserError('Find the right fix first.');
  const { followUp, strongAnswer } = chosen?.fix ?? item.question;
  if (!followUp || !strongAnswer) throw new UserError('This question has no strong answer to show.');
  if (await store.exams.isTakingExam(learner.id, now()))
    throw new UserError(
      'Strong answers are unavailable during an exam. They come back once you finish, or a day after you started.',
    );
  return { followUp, strongAnswer };
}
