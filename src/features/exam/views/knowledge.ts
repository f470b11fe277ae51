/** The knowledge exam's introduction and questions, in chat and in the web app. */

import { createHash } from 'node:crypto';
import { formatApproximateDuration, getElementOrThrow, InvalidInputError, MINUTE_MS } from '@quorum/util';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { crossFeatureActions, fitButtonLabel } from '../../../bot/links.ts';
import {
  buttons,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import {
  getOptionKeys,
  getQuestionKindHandler,
  getShuffledOptionOrder,
  OPTION_LETTERS,
  type Question,
} from '../../../content/questions/index.ts';
import {
  describeQuestionInput,
  formatLetteredOptions,
  renderRunUpToQuestionMoment,
  splitMarkdownIntoBlocks,
} from '../../practice/index.ts';
import { type ExamAttemptArgs, examActions } from '../actions.ts';
import type { KnowledgeExam } from '../api.ts';
import { toScaledScore } from '../rules/ability.ts';
import { EXAM_CLOCK_RULES } from '../rules/clock.ts';
import { EXAM_RULES } from '../rules/item-selection.ts';
import type { ExamAttempt, ExamAttemptWithOpenQuestion } from '../rules/records.ts';
import { getExamDeadline } from '../rules/result.ts';
import type { ExamViewContext } from '../services.ts';
import { describeVerifiers } from './certificate/verify.ts';
import {
  buildExamReport,
  buildResultBlocks,
  examStatusButton,
  findRetakeTime,
  formatAddedTime,
  formatTimeLeft,
} from './result.ts';
import { describeUnstudied } from './unstudied.ts';

export const ALREADY_RUNNING_NOTICE =
  'Your exam is already in progress and the timer is running. Here is your current question.';
export const DOUBLE_TAP_NOTICE =
  'That looked like an accidental double tap, so it wasn’t counted. You can still answer this question.';
export const REPLACED_QUESTION_NOTICE = 'That question is no longer open. Here is your current question.';
const PASS_SCORE = toScaledScore(EXAM_RULES.passMark);

const EXAM_RULES_TEXT = [
  `- **${EXAM_RULES.minAnswers} to ${EXAM_RULES.usualMaxAnswers} questions** that adapt to your level, or up to ${EXAM_RULES.maxAnswers} if your result is too close to call. Expect them to feel hard.`,
  `- **${EXAM_RULES.timeLimitMs / MINUTE_MS} minutes**, with no pausing or going back. There is no penalty for guessing.`,
  `- **${PASS_SCORE} points** to pass, on a scale that centers on ${toScaledScore(0)}. You can retake it after ${formatApproximateDuration(EXAM_RULES.cooldownMs)}.`,
].join('\n');
const EXAM_FLAGS_NOTICE =
  'Administrators where you study see a flag if you answer faster than anyone can read, retake the exam early, or write quiz answers that match someone else’s.';

export async function showExamIntroduction(context: ExamViewContext): Promise<Reply> {
  const unstudied = await describeUnstudied(context);
  const studyButtons = (unstudied?.topics ?? []).slice(0, 1).map(({ id, title }) => ({
    action: crossFeatureActions.learn.open.id({ lessonId: id }),
    label: fitButtonLabel(`Study first: ${title}`, 'Study first'),
  }));
  return reply(
    heading('Knowledge exam'),
    ...(unstudied ? [text(unstudied.text)] : []),
    text(EXAM_RULES_TEXT),
    text(describeVerifiers(context.issuer)),
    footnote(
      `If you leave, use \`/assess\` to return. You’ll get a direct message about ${EXAM_CLOCK_RULES.warningMs / MINUTE_MS} minutes before the end. ${EXAM_FLAGS_NOTICE}`,
    ),
    buttons(
      { action: examActions.begin.id(), label: 'Start exam', style: 'primary' },
      ...studyButtons,
      examStatusButton,
    ),
  );
}

export const describeWaitAfterErasure = (retakeAt: number): string =>
  `You took the exam shortly before you erased your data, so the waiting period still applies. You can retake the exam after ${formatTimeTag(retakeAt)}.`;

export const getShuffleKey = (attemptId: number) => `exam ${attemptId}`;

export async function loadOwnAttempt(
  { attemptId }: ExamAttemptArgs,
  context: ExamViewContext,
): Promise<ExamAttempt> {
  assertSenderCan('take-knowledge-exam', context);
  const attempt = (await context.store.exams.listByLearner(context.learner.id)).find(
    (one) => one.id === attemptId,
  );
  if (!attempt) throw new UserError('This exam belongs to someone else. Use `/assess` to start your own.');
  return attempt;
}

export const describeLateAnswer = (attempt: ExamAttempt): string =>
  attempt.endedAt === getExamDeadline(attempt)
    ? `Time ran out at ${formatTimeTag(attempt.endedAt)}, so this answer doesn’t count.`
    : 'This exam has ended, so this answer doesn’t count.';

export const describeRepeatedAnswer = (questionNumber: number): string =>
  `You already answered question ${questionNumber}, and only your first answer counts. Here is the next question.`;

export async function showExamProgress(
  { attempt, question }: ExamAttemptWithOpenQuestion,
  context: ExamViewContext,
  notice?: string,
): Promise<Reply> {
  if (!question)
    return reply(...(notice ? [text(notice)] : []), ...(await buildResultBlocks(attempt, context)));
  const questionNumber = attempt.items.length;
  const item = { attemptId: attempt.id, questionNumber };
  const choiceOrder = getShuffledOptionOrder(question, getShuffleKey(attempt.id));
  return reply(
    ...(notice ? [text(notice)] : []),
    heading(`Question ${questionNumber}`),
    ...(await renderQuestionImage(question, context)),
    ...splitMarkdownIntoBlocks(`${question.prompt}\n\n${formatLetteredOptions(question, choiceOrder)}`),
    getQuestionKindHandler(question).selectionMode === 'one'
      ? buttons(
          ...choiceOrder.map((choiceIndex, i) => ({
            action: examActions.tap.id({
              ...item,
              optionKey: getElementOrThrow(getOptionKeys(question), choiceIndex),
            }),
            label: OPTION_LETTERS.charAt(i),
          })),
        )
      : buttons({
          action: examActions.write.id({ ...item, questionRef: toQuestionRef(question.id, attempt.id) }),
          label: 'Answer',
          style: 'primary',
        }),
    buttons({ action: examActions.none.id(item), label: 'I don’t know' }),
    footnote(
      // The message cannot be kept up to date, so it says only what stays true.
      `The exam ends at ${formatTimeTag(getExamDeadline(attempt))}. You had ${formatTimeLeft(attempt, context.now())} left when this was shown.${formatAddedTime(attempt)}`,
    ),
  );
}

/**
 * Renders the question's run without its seed, which would let anyone replay it to the end. The exam timer
 * keeps running, so the question is shown even if rendering fails.
 */
export const renderQuestionImage = (
  question: Question,
  context: Parameters<typeof renderRunUpToQuestionMoment>[1],
): Promise<MessageBlock[]> =>
  renderRunUpToQuestionMoment(question, context).catch((error) => {
    if (!(error instanceof InvalidInputError || error instanceof UserError)) throw error;
    return [
      text('The diagram for this question couldn’t be loaded.'),
      buttons({ action: examActions.start.id(), label: 'Reload diagram' }),
    ];
  });

/**
 * An answer form opens before the database can be read, so its button has to identify the question. It can't
 * carry the question's id, because an id such as `lambda-concurrency-littles-law` gives away the method and
 * names the file that holds the answer. It carries a hash that differs in every attempt instead.
 */
export const toQuestionRef = (questionId: string, attemptId: number): string =>
  createHash('sha256').update(`${attemptId} ${questionId}`).digest('base64url').slice(0, 12);

/** Returns the id of the question or generator, or undefined if it no longer exists. */
export const resolveQuestionRef = (
  questionRef: string,
  attemptId: number,
  { bank, generators }: ExamViewContext['learning'],
): string | undefined =>
  [...bank.allQuestions, ...generators.all].find(({ id }) => toQuestionRef(id, attemptId) === questionRef)
    ?.id;

export async function describeExam(
  { attempt, question }: Partial<ExamAttemptWithOpenQuestion>,
  context: ExamViewContext,
): Promise<KnowledgeExam> {
  const { store, learner, now } = context;
  const terms = { rules: EXAM_RULES_TEXT, flagsNotice: EXAM_FLAGS_NOTICE };
  if (attempt && question)
    return {
      ...terms,
      canStart: false,
      running: {
        attemptId: attempt.id,
        questionNumber: attempt.items.length,
        prompt: question.prompt,
        input: describeQuestionInput(question, getShuffledOptionOrder(question, getShuffleKey(attempt.id))),
        hasDiagram: question.moment?.until !== undefined,
        timeLeftMs: getExamDeadline(attempt) - now(),
      },
    };
  const retakeAt = await findRetakeTime(learner.id, store);
  const canStart = retakeAt <= now();
  const unstudied = canStart ? await describeUnstudied(context) : undefined;
  const exam = { ...terms, canStart, unstudied };
  if (!attempt) return { ...exam, notice: canStart ? undefined : describeWaitAfterErasure(retakeAt) };
  const report = await buildExamReport(attempt, context);
  return { ...exam, report: { ...report, attemptId: attempt.id, canRate: !attempt.voided } };
}
