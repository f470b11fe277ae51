/**
 * The knowledge exam in chat. It is one private message that is edited in place and never reveals whether an
 * answer was correct.
 */

import { createHash } from 'node:crypto';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionHandler } from '../../../bot/command.ts';
import {
  type ActionInteraction,
  type AuthorizationPolicy,
  allowAll,
  UserError,
} from '../../../bot/command.ts';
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
import { InvalidInputError } from '../../../lib/errors.ts';
import { formatApproximateDuration } from '../../../lib/format.ts';
import { getElementOrThrow } from '../../../lib/invariants.ts';
import type { LearningService } from '../../practice/index.ts';
import {
  buildAnswerFormById,
  formatLetteredOptions,
  parseAnswerForm,
  renderRunUpToQuestionMoment,
  splitMarkdownIntoBlocks,
} from '../../practice/index.ts';
import { toScaledScore } from '../ability.ts';
import type { ExamAttemptArgs, ExamItemArgs } from '../actions.ts';
import { examActions } from '../actions.ts';
import {
  type ExamAttemptWithOpenQuestion,
  getOrAdvanceExamProgress,
  recordExamAnswer,
  syncAndFindLatestAttempt,
  syncExamClock,
  toExamAccount,
} from '../attempt.ts';
import { EXAM_CLOCK_RULES } from '../clock.ts';
import { EXAM_RULES } from '../item-selection.ts';
import { isUnmanagedPlace } from '../oversight.ts';
import type { ExamAttempt } from '../records.ts';
import { getExamDeadline } from '../result.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import {
  buildResultBlocks,
  examStatusButton,
  findRetakeTime,
  formatAddedTime,
  formatTimeLeft,
} from './result.ts';

const ALREADY_RUNNING_NOTICE =
  'Your exam is already in progress and the timer is running. Here is your current question.';
const DOUBLE_TAP_NOTICE =
  'That looked like an accidental double tap, so it wasn’t counted. You can still answer this question.';
const PASS_SCORE = toScaledScore(EXAM_RULES.passMark);

export async function showExamIntroOrProgress(context: ExamContext): Promise<Reply> {
  const current = await showRunningExamOrWaitingPeriod(context);
  if (current) return current;
  return reply(
    heading('Knowledge exam'),
    text(
      [
        `- You have **${EXAM_RULES.timeLimitMs / 60_000} minutes**, and you can’t pause the timer. If you leave, use \`/assess start\` to return. The timer stops only if I go offline.`,
        `- I’ll send you a direct message about ${EXAM_CLOCK_RULES.warningMs / 60_000} minutes before the end, and your result if time runs out.`,
        `- You’ll get **${EXAM_RULES.minAnswers} to ${EXAM_RULES.maxAnswers} questions** that adapt to your level. Expect them to feel hard. Many people who pass miss a third of them.`,
        '- At least half of the questions are generated from new simulation runs. There are no hints, you can’t go back, and there is no penalty for guessing.',
        `- The passing score is **${PASS_SCORE} points**. You can retake the exam after ${formatApproximateDuration(EXAM_RULES.cooldownMs)}.`,
      ].join('\n'),
    ),
    footnote(
      'Administrators of the servers and workspaces where you study can see a flag if you answer faster than the questions can be read, if you retake the exam early, or if your written quiz answers match someone else’s. A flag alone does not affect your score.',
    ),
    buttons({ action: examActions.begin.id(), label: 'Start exam', style: 'primary' }, examStatusButton),
  );
}

/** Returns undefined if the learner is free to start an attempt. */
async function showRunningExamOrWaitingPeriod(context: ExamContext): Promise<Reply | undefined> {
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
  return reply(
    text(
      `You took the exam shortly before you erased your data, so the waiting period still applies. You can retake the exam after ${formatTimeTag(retakeAt)}.`,
    ),
  );
}

async function beginExam(context: ExamContext): Promise<Reply> {
  const { store, learner, channelRef, user } = context;
  const current = await showRunningExamOrWaitingPeriod(context);
  if (current) return current;
  const at = context.now();
  const attempt = await store.exams.startAttempt(
    {
      learner: learner.id,
      scope: getWorkspaceScope(channelRef),
      at,
      account: toExamAccount(user),
      isUnmanaged: isUnmanagedPlace(channelRef),
    },
    at - EXAM_RULES.cooldownMs,
  );
  return showExamProgress(
    await getOrAdvanceExamProgress(attempt, context),
    context,
    attempt.items.length > 0 ? ALREADY_RUNNING_NOTICE : undefined,
  );
}

const candidatePolicy: AuthorizationPolicy<ExamServices, ActionInteraction<ExamAttemptArgs>> = {
  audienceDescription: 'the candidate',
  check: loadOwnAttempt,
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
    async run(interaction, context) {
      const attempt = await syncExamClock(await loadOwnAttempt(interaction, context), context);
      if (attempt.endedAt === null) throw new UserError('You can rate the exam after you finish it.');
      // The rating omits whether the exam was passed, because in a small group that would identify the rater.
      return recordFeedbackRating(
        { kind: 'exam', activityId: String(attempt.id), description: 'knowledge part' },
        interaction.args.stars,
        context,
      );
    },
  },
} satisfies Partial<ActionHandlers<typeof examActions, ExamServices>>;

const getShuffleKey = (attemptId: number) => `exam ${attemptId}`;

async function loadOwnAttempt(
  { args }: ActionInteraction<ExamAttemptArgs>,
  context: ExamContext,
): Promise<ExamAttempt> {
  const attempt = (await context.store.exams.listByLearner(context.learner.id)).find(
    (one) => one.id === args.attemptId,
  );
  if (!attempt)
    throw new UserError('This exam belongs to someone else. Use `/assess start` to start your own.');
  return attempt;
}

/**
 * Creates a handler for one way of answering. `readResponse` returns the response, a message describing valid
 * input, or undefined if the chosen option no longer exists.
 */
function createAnswerHandler<Args extends ExamItemArgs>(
  readResponse: (
    question: Question,
    interaction: ActionInteraction<Args>,
  ) => LearnerResponse | string | undefined,
): ActionHandler<ExamServices, Args> {
  return {
    policy: candidatePolicy,
    ackMode: 'update',
    async run(interaction, context) {
      const at = context.now();
      const previous = await syncExamClock(await loadOwnAttempt(interaction, context), context);
      const progress = await getOrAdvanceExamProgress(previous, context);
      const { attempt, question } = progress;
      const questionNumber = interaction.args.questionNumber;
      if (!question) {
        const lateNotice = text(
          attempt.endedAt === getExamDeadline(attempt)
            ? `Time ran out at ${formatTimeTag(attempt.endedAt)}, so this answer doesn’t count.`
            : 'This exam has ended, so this answer doesn’t count.',
        );
        return reply(
          ...(attempt.items[questionNumber - 1]?.answer ? [] : [lateNotice]),
          ...(await buildResultBlocks(attempt, context)),
        );
      }
      if (getElementOrThrow(attempt.items, -1).instanceId !== previous.items.at(-1)?.instanceId)
        return showExamProgress(
          progress,
          context,
          'That question is no longer open. Here is your current question.',
        );
      if (questionNumber !== attempt.items.length)
        return showExamProgress(
          progress,
          context,
          `You already answered question ${questionNumber}, and only your first answer counts. Here is the next question.`,
        );
      if (
        context.chatEvent.kind === 'press' &&
        Math.abs(at - getElementOrThrow(attempt.items, -1).at) < EXAM_RULES.doubleTapWindowMs
      )
        return showExamProgress(progress, context, DOUBLE_TAP_NOTICE);
      const response = readResponse(question, interaction);
      if (response === undefined) return showExamProgress(progress, context, ANSWER_OPTIONS_CHANGED_MESSAGE);
      if (typeof response === 'string') throw new UserError(response);
      return showExamProgress(
        await getOrAdvanceExamProgress(
          await recordExamAnswer({ attempt, question }, response, at, context.store),
          context,
        ),
        context,
      );
    },
  };
}

async function showExamProgress(
  { attempt, question }: ExamAttemptWithOpenQuestion,
  context: ExamContext,
  notice?: string,
): Promise<Reply> {
  if (!question) return reply(...(await buildResultBlocks(attempt, context)));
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
const renderQuestionImage = (question: Question, context: ExamContext): Promise<MessageBlock[]> =>
  renderRunUpToQuestionMoment(question, context, 'A run generated for this exam').catch((error) => {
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
  [...bank.questions, ...generators.all].find(({ id }) => toQuestionRef(id, attemptId) === questionRef)?.id;
