/**
 * The knowledge exam in chat. It is one private message that is edited in place and never reveals whether an
 * answer was correct.
 */

import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionHandler } from '../../../bot/command.ts';
import { type ActionInteraction, type AuthorizationPolicy, allowAll } from '../../../bot/command.ts';
import { createAnswerFromOptionHashes, type Question } from '../../../content/questions/index.ts';
import { buildAnswerFormById, parseAnswerForm } from '../../practice/index.ts';
import { type ExamAttemptArgs, type ExamItemArgs, examActions } from '../actions.ts';
import {
  answerExamQuestion,
  beginExam,
  type ParsedExamResponse,
  rateExam,
  resumeOrIntroduceExam,
} from '../flows/knowledge.ts';
import type { ExamServices } from '../services.ts';
import {
  getShuffleKey,
  loadOwnAttempt,
  resolveQuestionRef,
  showExamProgress,
  toQuestionRef,
} from '../views/knowledge.ts';

const candidatePolicy: AuthorizationPolicy<ExamServices, ActionInteraction<ExamAttemptArgs>> = {
  audienceDescription: 'the candidate',
  check: ({ args }, context) => loadOwnAttempt(args, context),
};

export const knowledgeExamHandlers = {
  start: {
    policy: allowAll,
    ackMode: 'private',
    run: (_interaction, context) => resumeOrIntroduceExam(context),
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
    run: (_interaction, context) => resumeOrIntroduceExam(context),
  },
  rate: {
    policy: candidatePolicy,
    ackMode: 'private',
    run: ({ args }, context) => rateExam(args, context),
  },
} satisfies Partial<ActionHandlers<typeof examActions, ExamServices>>;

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
