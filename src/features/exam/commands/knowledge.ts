/**
 * The knowledge exam in chat. It is one private message that is edited in place and never reveals whether an
 * answer was correct.
 */

import { createHash } from 'node:crypto';
import { formatApproximateDuration, getElementOrThrow, InvalidInputError, MINUTE_MS } from '@quorum/util';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import type { ActionHandler } from '../../../bot/command.ts';
import {
  type ActionInteraction,
  type AuthorizationPolicy,
  allowAll,
  UserError,
} from '../../../bot/command.ts';
import { crossFeatureActions, fitButtonLabel } from '../../../bot/links.ts';
import { recordFeedbackRating } from '../../../bot/rating.ts';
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
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  createAnswerFromOptionHashes,
  getOptionKeys,
  getQuestionKindHandler,
  getShuffledOptionOrder,
  type LearnerResponse,
  OPTION_LETTERS,
  type Question,
} from '../../../content/questions/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import type { LearningService } from '../../practice/index.ts';
import {
  buildAnswerFormById,
  formatLetteredOptions,
  parseAnswerForm,
  renderRunUpToQuestionMoment,
  splitMarkdownIntoBlocks,
} from '../../practice/index.ts';
import type { ExamAttemptArgs, ExamItemArgs } from '../actions.ts';
import { examActions } from '../actions.ts';
import {
  type ExamAttemptWithOpenQuestion,
  getOrAdvanceExamProgress,
  recordExamAnswer,
  syncAndFindLatestAttempt,
  syncExamClock,
  toExamAccount,
} from '../flows/knowledge.ts';
import { toScaledScore } from '../rules/ability.ts';
import { describeVerifiers } from '../rules/certificate/credential.ts';
import { EXAM_CLOCK_RULES } from '../rules/clock.ts';
import { EXAM_RULES } from '../rules/item-selection.ts';
import type { ExamAttempt } from '../rules/records.ts';
import { getExamDeadline } from '../rules/result.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import { isUnmanagedPlace } from '../views/oversight.ts';
import {
  buildResultBlocks,
  examStatusButton,
  findRetakeTime,
  formatAddedTime,
  formatTimeLeft,
} from '../views/result.ts';
import { describeUnstudied } from '../views/unstudied.ts';

const ALREADY_RUNNING_NOTICE =
  'Your exam is already in progress and the timer is running. Here is your current question.';
const DOUBLE_TAP_NOTICE =
  'That looked like an accidental double tap, so it wasn’t counted. You can still answer this question.';
const PASS_SCORE = toScaledScore(EXAM_RULES.passMark);

export const EXAM_RULES_TEXT = [
  `- **${EXAM_RULES.minAnswers} to ${EXAM_RULES.usualMaxAnswers} questions** that adapt to your level, or up to ${EXAM_RULES.maxAnswers} if your result is too close to call. Expect them to feel hard.`,
  `- **${EXAM_RULES.timeLimitMs / MINUTE_MS} minutes**, with no pausing or going back. There is no penalty for guessing.`,
  `- **${PASS_SCORE} points** to pass, on a scale that centers on ${toScaledScore(0)}. You can retake it after ${formatApproximateDuration(EXAM_RULES.cooldownMs)}.`,
].join('\n');
export const EXAM_FLAGS_NOTICE =
  'Administrators where you study see a flag if you answer faster than anyone can read, retake the exam early, or write quiz answers that match someone else’s.';

export async function showExamIntroOrProgress(context: ExamContext): Promise<Reply> {
  const current = await showRunningExamOrWaitingPeriod(context);
  if (current) return current;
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

/** Returns undefined if the learner is free to start an attempt. */
async function showRunningExamOrWaitingPeriod(context: ExamContext): Promise<Reply | undefined> {
  assertSenderCan('take-knowledge-exam', context);
  const { store, learner, now } = context;
  const lastAttempt = await syncAndFindLatestAttempt(learner.id, context);
  if (lastAttempt?.endedAt === null)
    return showExamProgress(
      await getOrAdvanceExamProgress(lastAttempt, context),
      context,
      ALREADY_RUNNING_NOTICE,
    );
  const retakeAt = await findRetakeTime(learner.id, store);
  if (retakeAt <= now()) return undefined;
  if (lastAttempt) return reply(...(await buildResultBlocks(lastAttempt, context)));
  return reply(text(describeWaitAfterErasure(retakeAt)));
}

export const describeWaitAfterErasure = (retakeAt: number): string =>
  `You took the exam shortly before you erased your data, so the waiting period still applies. You can retake the exam after ${formatTimeTag(retakeAt)}.`;

async function beginExam(context: ExamContext): Promise<Reply> {
  const current = await showRunningExamOrWaitingPeriod(context);
  if (current) return current;
  const attempt = await startExamAttempt(context);
  return showExamProgress(
    await getOrAdvanceExamProgress(attempt, context),
    context,
    attempt.items.length > 0 ? ALREADY_RUNNING_NOTICE : undefined,
  );
}

/** The caller must check the waiting period. Concurrent calls return the same attempt. */
export function startExamAttempt({
  store,
  learner,
  channelRef,
  user,
  now,
}: ExamContext): Promise<ExamAttempt> {
  const at = now();
  return store.exams.startAttempt(
    {
      learner: learner.id,
      scope: getWorkspaceScope(channelRef),
      at,
      account: toExamAccount(user),
      isUnmanaged: isUnmanagedPlace(channelRef),
    },
    at - EXAM_RULES.cooldownMs,
  );
}

const candidatePolicy: AuthorizationPolicy<ExamServices, ActionInteraction<ExamAttemptArgs>> = {
  audienceDescription: 'the candidate',
  check: ({ args }, context) => loadOwnAttempt(args, context),
};

export const knowledgeExamHandlers = {
  start: {
    policy: allowAll,
    ackMode: 'private',
    run: (_interaction, context) => showExamIntroOrProgress(context),
  },
  begin: { policy: allowAll, ackMode: 'update', run: (_interaction, context) => beginExam(context) },
  tap: createAnswerHandler((question, { args }) => createAnswerFromOptionHashes(question, [args.optionKey])),
  none: createAnswerHandler(() => ({ kind: 'none' })),
  written: createAnswerHandler((question, { args, fields }) =>
    toQuestionRef(question.id, args.attemptId) === args.questionRef
      ? parseAnswerForm(question, fields)
      : undefined,
  ),
  write: {
    policy: candidatePolicy,
    ackMode: 'form',
    form({ args }, { learning }) {
      const questionId = resolveQuestionRef(args.questionRef, args.attemptId, learning);
      if (questionId === undefined) return undefined;
      return buildAnswerFormById(
        questionId,
        learning.bank,
        getShuffleKey(args.attemptId),
        examActions.written.id(args),
      );
    },
    run: (_interaction, context) => showExamIntroOrProgress(context),
  },
  rate: {
    policy: candidatePolicy,
    ackMode: 'private',
    run: ({ args }, context) => rateExam(args, context),
  },
} satisfies Partial<ActionHandlers<typeof examActions, ExamServices>>;

export async function rateExam(
  args: ExamAttemptArgs & { readonly stars: number },
  context: ExamContext,
): Promise<Reply> {
  const attempt = await syncExamClock(await loadOwnAttempt(args, context), context);
  if (attempt.endedAt === null) throw new UserError('You can rate the exam after you finish it.');
  // The rating omits whether the exam was passed, because in a small group that would identify the rater.
  return recordFeedbackRating(
    { kind: 'exam', activityId: String(attempt.id), description: 'knowledge part' },
    args.stars,
    context,
  );
}

export const getShuffleKey = (attemptId: number) => `exam ${attemptId}`;

export async function loadOwnAttempt(
  { attemptId }: ExamAttemptArgs,
  context: ExamContext,
): Promise<ExamAttempt> {
  assertSenderCan('take-knowledge-exam', context);
  const attempt = (await context.store.exams.listByLearner(context.learner.id)).find(
    (one) => one.id === attemptId,
  );
  if (!attempt) throw new UserError('This exam belongs to someone else. Use `/assess` to start your own.');
  return attempt;
}

/** The response, a message describing valid input, or undefined if the chosen option no longer exists. */
export type ParsedExamResponse = LearnerResponse | string | undefined;

/** Creates a handler for one way of answering. */
function createAnswerHandler<Args extends ExamItemArgs>(
  readResponse: (question: Question, interaction: ActionInteraction<Args>) => ParsedExamResponse,
): ActionHandler<ExamServices, Args> {
  return {
    policy: candidatePolicy,
    ackMode: 'update',
    async run(interaction, context) {
      const { notice, ...progress } = await answerExamQuestion(
        { ...interaction.args, isTap: context.chatEvent.kind === 'press' },
        (question) => readResponse(question, interaction),
        context,
      );
      return showExamProgress(progress, context, notice);
    },
  };
}

/**
 * Records an answer, and moves on to the next question or ends the exam. `isTap` says that one press gave the answer.
 *
 * @returns The attempt as it is now. If the answer didn't count, `notice` says why, in Markdown.
 * @throws UserError if the response is invalid.
 */
export async function answerExamQuestion(
  { attemptId, questionNumber, isTap }: ExamItemArgs & { readonly isTap: boolean },
  readResponse: (question: Question) => ParsedExamResponse,
  context: ExamContext,
): Promise<ExamAttemptWithOpenQuestion & { readonly notice?: string }> {
  const at = context.now();
  const previous = await syncExamClock(await loadOwnAttempt({ attemptId }, context), context);
  const progress = await getOrAdvanceExamProgress(previous, context);
  const { attempt, question } = progress;
  const decline = (notice: string) => ({ ...progress, notice });
  if (!question) {
    if (attempt.items[questionNumber - 1]?.answer) return progress;
    return decline(
      attempt.endedAt === getExamDeadline(attempt)
        ? `Time ran out at ${formatTimeTag(attempt.endedAt)}, so this answer doesn’t count.`
        : 'This exam has ended, so this answer doesn’t count.',
    );
  }
  const openItem = getElementOrThrow(attempt.items, -1);
  if (openItem.instanceId !== previous.items.at(-1)?.instanceId)
    return decline('That question is no longer open. Here is your current question.');
  if (questionNumber !== attempt.items.length) return decline(describeRepeatedAnswer(questionNumber));
  if (isTap && Math.abs(at - openItem.at) < EXAM_RULES.doubleTapWindowMs) return decline(DOUBLE_TAP_NOTICE);
  const response = readResponse(question);
  if (response === undefined) return decline(ANSWER_OPTIONS_CHANGED_MESSAGE);
  if (typeof response === 'string') throw new UserError(response);
  const answered = await recordExamAnswer({ attempt, question }, response, at, context);
  const next = await getOrAdvanceExamProgress(answered, context);
  // An answer from another device may have been stored since the attempt was read.
  const wasOvertaken = answered.items[questionNumber - 1]?.answer?.at !== at;
  return wasOvertaken && next.question ? { ...next, notice: describeRepeatedAnswer(questionNumber) } : next;
}

const describeRepeatedAnswer = (questionNumber: number): string =>
  `You already answered question ${questionNumber}, and only your first answer counts. Here is the next question.`;

async function showExamProgress(
  { attempt, question }: ExamAttemptWithOpenQuestion,
  context: ExamContext,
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
const toQuestionRef = (questionId: string, attemptId: number): string =>
  createHash('sha256').update(`${attemptId} ${questionId}`).digest('base64url').slice(0, 12);

/** Returns the id of the question or generator, or undefined if it no longer exists. */
const resolveQuestionRef = (
  questionRef: string,
  attemptId: number,
  { bank, generators }: Pick<LearningService, 'bank' | 'generators'>,
): string | undefined =>
  [...bank.allQuestions, ...generators.all].find(({ id }) => toQuestionRef(id, attemptId) === questionRef)
    ?.id;
