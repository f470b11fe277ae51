import type * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import { allowAll, type Command, defineCommand } from '../../../../bot/command.ts';
import { createCommandButton } from '../../../../bot/command-buttons.ts';
import { offerSubjects, toSubjectOption } from '../../../../bot/subjects.ts';
import { appendBlocks, privateReply, type Reply, reply } from '../../../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  createAnswerFromOptionHashes,
} from '../../../../content/questions/index.ts';
import { quizActions } from '../../actions.ts';
import { saveWeeklyRating } from '../../flows/feedback.ts';
import {
  advanceSession,
  finishQuestion,
  resumeQuestion,
  startAnotherPracticeSession,
  submitAnswerAndShowResult,
  submitQuizResponse,
} from '../../flows/quiz.ts';
import { startQuizOrThrow } from '../../flows/start.ts';
import { createQuestionNotFoundError, type QuizItem, quizOptionsSchema } from '../../rules/sessions.ts';
import type { PracticeContext, PracticeServices } from '../../services.ts';
import { listQuizCandidates } from '../../views/choosing.ts';
import { buildFixReply } from '../../views/fix.ts';
import { parseOrderingProgress } from '../../views/ordering.ts';
import { renderQuizItem } from '../../views/question.ts';
import {
  buildRevealedAnswerBlocks,
  buildSelfGradeConfirmation,
  requireAnsweredQuizItem,
} from '../../views/result.ts';
import { quizEndpoints } from './endpoints.ts';
import { followUpHandlers } from './follow-up.ts';
import {
  createPresentedQuestionHandler,
  createQuizItemHandler,
  reviewSessionOwnerPolicy,
} from './handlers.ts';
import { questionReportHandlers } from './report.ts';
import { writtenAnswerHandlers } from './written.ts';

const rewordedQuestionHandler = createQuizItemHandler((item, context) =>
  resumeQuestion(item, context, ANSWER_OPTIONS_CHANGED_MESSAGE),
);

/**
 * The `/quiz` command. It handles the buttons of every question, whichever command asked it. Their ids have
 * the form `quiz:<action>:<session>:<position>`, so they still work after a restart.
 */
const quizCommand: Command<PracticeServices> = defineCommand({
  name: 'quiz',
  readOnly: true,
  summary: 'Take a quiz. New questions come first, from easiest to hardest.',
  private: true,
  policy: allowAll,
  input: quizOptionsSchema,
  examples: ['/quiz', '/quiz CAP theorem', '/quiz consensus level=3', '/quiz from=runs'],
  run: startRequestedQuiz,
  endpoints: quizEndpoints,
  complete: (_option, typed, content, { level, from }) =>
    content.subjects
      .complete(typed)
      .filter((subject) =>
        listQuizCandidates(subject, from, content).some((one) => !level || one.level === Number(level)),
      )
      .map(toSubjectOption),
  actions: bindActionHandlers(quizActions, {
    rate: { policy: reviewSessionOwnerPolicy, ackMode: 'private', run: saveWeeklyRating },
    answer: createPresentedQuestionHandler((item, context, interaction) => {
      const response = createAnswerFromOptionHashes(item.question, [interaction.args.optionKey]);
      return response
        ? submitAnswerAndShowResult(item, response, context)
        : rewordedQuestionHandler.run(interaction, context);
    }),
    skip: createPresentedQuestionHandler((item, context) =>
      submitAnswerAndShowResult(item, { kind: 'none' }, context),
    ),
    order: createQuizItemHandler((item, context, { args }) => {
      const order = parseOrderingProgress(item, args);
      if (order?.answer) return submitAnswerAndShowResult(item, order.answer, context);
      return resumeQuestion(item, context, order ? undefined : ANSWER_OPTIONS_CHANGED_MESSAGE, order?.placed);
    }),
    hint: createQuizItemHandler(async (item, context, { args }) =>
      resumeQuestion(
        await context.learning.useHint(item),
        context,
        undefined,
        parseOrderingProgress(item, args)?.placed,
      ),
    ),
    // A separate message leaves the verdict in place, with the button that continues the quiz.
    fix: createQuizItemHandler(
      (item, context, { args }) => buildFixReply(item, args.optionKey, context),
      'private',
    ),
    ...followUpHandlers,
    ...writtenAnswerHandlers,
    ...questionReportHandlers,
    show: createQuizItemHandler(async (item, context) => {
      if (item.review) return finishQuestion(item, context);
      const now = context.now();
      return reply(
        ...buildRevealedAnswerBlocks(item, await context.learning.previewDueDates(item, now), now),
      );
    }),
    recall: createQuizItemHandler(async (item, context, { args: { grade } }) => {
      if (item.review) return advanceSession(item, context);
      const answered = await submitQuizResponse(item, { kind: 'recalled' }, context, grade);
      const following = await advanceSession(answered, context);
      // Undo comes last so that the next question's own buttons are easiest to reach.
      return appendBlocks(following, buildSelfGradeConfirmation(answered, context.now()));
    }),
    correct: createQuizItemHandler((item, context) => finishQuestion(item, context, { isCorrecting: true })),
    grade: createQuizItemHandler(async (item, context, interaction) => {
      const answered = requireAnsweredQuizItem(item, context);
      const changed = await context.learning.regrade(answered, interaction.args.grade);
      return changed === 'stale'
        ? finishQuestion(answered, context, {
            notice:
              'You’ve answered this question again since then. Change the grade of your latest answer instead.',
          })
        : finishQuestion(changed, context);
    }),
    undo: createQuizItemHandler(async (item, context) => {
      const answered = requireAnsweredQuizItem(item, context);
      const undone = await context.learning.undo(answered, context.now());
      if (undone !== 'stale') return finishQuestion(undone, context);
      if (answered.review.undoneAt !== undefined) return finishQuestion(answered, context);
      return finishQuestion(answered, context, {
        notice: 'You’ve answered this question again since then. Undo your latest answer first.',
      });
    }),
    again: createQuizItemHandler(
      async ({ question: { id }, sessionItem: { session, position } }, context) => {
        // The session's remaining questions follow the repeated one.
        const rest = session.questions.slice(position + 1);
        const item = await context.learning.startDrill(context.learner, [id, ...rest], context.now());
        if (!item) throw createQuestionNotFoundError();
        return resumeQuestion(item, context);
      },
    ),
    next: createPresentedQuestionHandler(advanceSession),
    more: createPresentedQuestionHandler(startAnotherPracticeSession),
    /** Starts a quiz from a message that is not itself a question. */
    start: {
      policy: allowAll,
      ackMode: 'private',
      async run(_interaction, context) {
        const { learning, learner, now, random } = context;
        return showFirstQuestion(await learning.startQuiz(learner, { count: 5 }, now(), random), context);
      },
    },
    /** Asks the given questions, such as those from a list of weak points. */
    drill: {
      policy: allowAll,
      ackMode: 'private',
      async run({ args }, context) {
        const { learning, learner, now } = context;
        return showFirstQuestion(await learning.startDrill(learner, args.questionIds, now()), context);
      },
    },
  }),
});

export default quizCommand;

async function showFirstQuestion(item: QuizItem | undefined, context: PracticeContext): Promise<Reply> {
  if (!item) throw createQuestionNotFoundError();
  return privateReply(...(await renderQuizItem(item, context)));
}

async function startRequestedQuiz(
  { topic: words, ...options }: z.output<typeof quizOptionsSchema>,
  context: PracticeContext,
): Promise<Reply> {
  const resolution = words === undefined ? undefined : await context.subjects.resolve(words);
  if (resolution && !resolution.certain) {
    const defaults: Record<string, unknown> = quizOptionsSchema.parse({});
    const pairs = Object.entries(options)
      .filter(([option, value]) => value !== defaults[option])
      .map((pair) => pair.join('='));
    return offerSubjects(
      'a quiz',
      resolution.candidates.map(({ name, title }) =>
        createCommandButton(['/quiz', name, ...pairs].join(' '), title),
      ),
      createCommandButton(['/quiz', ...pairs].join(' '), 'Quiz on all topics'),
    );
  }
  return showFirstQuestion(await startQuizOrThrow(resolution?.certain, options, context), context);
}
