/** Implements `QuizApi` with the same sessions, scoring and scheduling as the quiz's buttons. */

import * as z from 'zod';
import {
  type AuthorizationPolicy,
  allowAll,
  defineEndpoints,
  PermissionError,
  UserError,
} from '../../../../bot/command.ts';
import type { QuizApi, QuizItemRef, QuizRequest } from '../../api.ts';
import { saveQuestionReport } from '../../flows/feedback.ts';
import { openNextItem, saveWebResponse } from '../../flows/quiz.ts';
import { startQuizOrThrow, startWeakDrill } from '../../flows/start.ts';
import { MAX_REPORT_NOTE_LENGTH } from '../../rules/labels.ts';
import { gradeSchema, quizResponseSchema } from '../../rules/responses.ts';
import {
  ALREADY_ANSWERED_MESSAGE,
  isFinalAnswer,
  type QuizItem,
  quizOptionsSchema,
  REVIEW_LENGTHS,
  toQuizItemArgs,
} from '../../rules/sessions.ts';
import type { PracticeContext, PracticeServices } from '../../services.ts';
import { explainFix, requireStrongAnswer } from '../../views/fix.ts';
import { requireAnsweredQuizItem } from '../../views/result.ts';
import { describeEmptyReview } from '../../views/review.ts';
import { renderFullQuestionRun, renderRunUpToQuestionMoment } from '../../views/run-images.ts';
import { buildQuestionView, buildSummaryView } from '../../views/web-question.ts';

const itemSchema = z.object({ sessionId: z.int32().min(0), position: z.int32().min(0) });

/** A channel's question has a session only once the member has answered it, so this can't give its solution away. */
async function requireOwnSessionItem(
  { sessionId, position }: QuizItemRef,
  { store, learner }: PracticeContext,
) {
  const sessionItem = await store.practiceSessions.getItem(sessionId, position);
  if (sessionItem?.session.learner !== learner.id)
    throw new PermissionError('This question isn’t part of any of your quizzes.');
  return sessionItem;
}

const ownerPolicy: AuthorizationPolicy<PracticeServices, QuizItemRef> = {
  audienceDescription: 'the person taking the quiz',
  check: requireOwnSessionItem,
};

async function loadItem(ref: QuizItemRef, context: PracticeContext): Promise<QuizItem> {
  const item = await context.learning.findItem(ref.sessionId, ref.position, context.now());
  if (!item) throw new UserError('That question was withdrawn.');
  return item;
}

export const quizEndpoints = defineEndpoints<QuizApi, PracticeServices>({
  'quiz/start': {
    input: z.object({
      mode: z.enum(['quiz', 'review', 'extra', 'weak']).optional(),
      topic: z.string().max(100).optional(),
      level: z.int().min(1).max(5).optional(),
      count: z.int().min(1).max(20).optional(),
      from: z.enum(['all', 'bank', 'runs']).optional(),
    }),
    policy: allowAll,
    run: startSession,
  },
  'quiz/question': {
    input: itemSchema,
    policy: ownerPolicy,
    run: async (ref, context) => buildQuestionView(await loadItem(ref, context), context),
  },
  'quiz/diagram': {
    input: itemSchema.extend({ theme: z.enum(['light', 'dark']) }),
    policy: ownerPolicy,
    async run({ theme, ...ref }, context) {
      const { question, review } = await loadItem(ref, context);
      const render = review ? renderFullQuestionRun : renderRunUpToQuestionMoment;
      const [block] = await render(question, { ...context, theme });
      return block?.kind === 'image'
        ? { image: { png: Buffer.from(block.bytes).toString('base64'), alt: block.alt } }
        : {};
    },
  },
  'quiz/hint': {
    input: itemSchema,
    policy: ownerPolicy,
    run: async (ref, context) =>
      buildQuestionView(await context.learning.useHint(await loadItem(ref, context)), context),
  },
  'quiz/answer': {
    input: itemSchema.extend({ response: quizResponseSchema }),
    policy: ownerPolicy,
    async run({ response, ...ref }, context) {
      const loaded = await loadItem(ref, context);
      const item = loaded.review ? loaded : await saveWebResponse(loaded, response, context);
      if (item.review && item.review.eventKey !== context.eventKey)
        return buildQuestionView(item, context, ALREADY_ANSWERED_MESSAGE);
      const pointsNotice =
        'pointsNotice' in item && typeof item.pointsNotice === 'string' ? item.pointsNotice : undefined;
      return { ...(await buildQuestionView(item, context)), pointsNotice };
    },
  },
  'quiz/fix': {
    input: itemSchema.extend({ optionKey: z.string().max(100) }),
    policy: ownerPolicy,
    run: async ({ optionKey, ...ref }, context) =>
      explainFix(await loadItem(ref, context), optionKey, context),
  },
  'quiz/strong-answer': {
    input: itemSchema.extend({ fixKey: z.string().max(100).optional() }),
    policy: ownerPolicy,
    run: async ({ fixKey, ...ref }, context) => ({
      markdown: (await requireStrongAnswer(await loadItem(ref, context), fixKey, context)).strongAnswer,
    }),
  },
  'quiz/grade': {
    input: itemSchema.extend({ grade: gradeSchema }),
    policy: ownerPolicy,
    async run({ grade, ...ref }, context) {
      const answered = requireAnsweredQuizItem(await loadItem(ref, context), context);
      const changed = await context.learning.regrade(answered, grade);
      if (changed === 'stale') throw new UserError(SUPERSEDED_MESSAGE);
      return buildQuestionView(changed, context);
    },
  },
  'quiz/undo': {
    input: itemSchema,
    policy: ownerPolicy,
    async run(ref, context) {
      const answered = requireAnsweredQuizItem(await loadItem(ref, context), context);
      if (isFinalAnswer(answered)) throw new UserError('Your answer to your group’s question is final.');
      const undone =
        answered.review.undoneAt === undefined
          ? await context.learning.undo(answered, context.now())
          : answered;
      if (undone === 'stale') throw new UserError(SUPERSEDED_MESSAGE);
      return buildQuestionView(undone, context);
    },
  },
  'quiz/report': {
    input: itemSchema.extend({
      reason: z.string().max(20),
      note: z.string().trim().max(MAX_REPORT_NOTE_LENGTH),
      isSetAside: z.boolean(),
    }),
    policy: ownerPolicy,
    async run(input, context) {
      const { sessionItem } = await loadItem(input, context);
      return { confirmation: (await saveQuestionReport(sessionItem.question, input, context)).confirmation };
    },
  },
  'quiz/next': {
    input: itemSchema,
    policy: ownerPolicy,
    async run(ref, context) {
      const following = await openNextItem(await requireOwnSessionItem(ref, context), context);
      return { item: following && toQuizItemArgs(following) };
    },
  },
  'quiz/summary': {
    input: itemSchema,
    policy: ownerPolicy,
    run: async (ref, context) =>
      buildSummaryView((await requireOwnSessionItem(ref, context)).session, context),
  },
});

const SUPERSEDED_MESSAGE =
  'You’ve answered this question again since then. Only your latest answer can be changed.';

async function startSession(
  { mode = 'quiz', ...options }: QuizRequest,
  context: PracticeContext,
): Promise<QuizApi['quiz/start']['output']> {
  const { learning, learner, now } = context;
  if (mode === 'quiz') {
    const { topic, ...rest } = quizOptionsSchema.parse(options);
    const subject = topic === undefined ? undefined : { topic: learning.bank.resolveTopic(topic) };
    return { item: toQuizItemArgs(await startQuizOrThrow(subject, rest, context)) };
  }
  if (mode === 'weak') {
    const topicId = options.topic && learning.bank.resolveTopic(options.topic).id;
    const item = await startWeakDrill(context, ({ topic }) => !topicId || topic === topicId);
    if (item) return { item: toQuizItemArgs(item) };
    return { message: `You have no missed questions${options.topic ? ' in this topic' : ''} right now.` };
  }
  const isExtra = mode === 'extra';
  const count = options.count ?? REVIEW_LENGTHS[isExtra ? 'extra' : 'standard'];
  const item = await learning.startReview(learner, count, now(), isExtra);
  return item ? { item: toQuizItemArgs(item) } : describeEmptyReview(isExtra, context);
}
