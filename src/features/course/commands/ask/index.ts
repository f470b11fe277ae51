import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import type { Command } from '../../../../bot/command.ts';
import { allowAll, defineCommand, getFormFieldValue, UserError } from '../../../../bot/command.ts';
import { buttons, privateReply, reply } from '../../../../chat/index.ts';
import { askActions } from '../../actions.ts';
import { answerQuestion, saveRunAndQuote } from '../../flows/ask.ts';
import { getLessonSearch } from '../../rules/curriculum.ts';
import type { CourseServices } from '../../services.ts';
import { buildQuestionForm, buildQuestionPrompt, EXAMPLE_QUESTION } from '../../views/answer.ts';
import { ALL_TOPICS_BUTTON } from '../../views/home.ts';
import { loadAnswerPolicy, WITHHELD_ANSWER_MESSAGE } from '../../views/search.ts';

const MAX_PASTED_LENGTH = 20_000;

/**
 * The `/ask` command, which also handles messages sent to the bot without a command. It quotes the glossary or
 * the course, or lets the language model answer from the lessons. A request gets a button that carries it out.
 */
const askCommand: Command<CourseServices> = defineCommand({
  name: 'ask',
  isImpersonal: true,
  summary: 'Ask a question or look up a term, and get an answer from the lessons.',
  readOnly: true,
  policy: allowAll,
  input: z.object({
    // `answerQuestion` has a lower limit, with advice on how to meet it.
    question: z
      .string()
      .max(MAX_PASTED_LENGTH)
      .optional()
      .describe('Your question, or a term to look up')
      .meta({ takesWholeInput: true }),
  }),
  examples: [`/ask ${EXAMPLE_QUESTION}`],
  run: ({ question }, context) =>
    question === undefined ? buildQuestionPrompt() : answerQuestion(question, 'open', context),
  actions: bindActionHandlers(askActions, {
    /** Opens the question form from the course screen. The answer replaces that screen. */
    form: {
      policy: allowAll,
      ackMode: 'form',
      form: buildQuestionForm,
      run: () => privateReply(buttons(ALL_TOPICS_BUTTON)),
    },
    show: {
      policy: allowAll,
      ackMode: 'private',
      async run({ args }, context) {
        const answer = await (await getLessonSearch(context)).findAnswer(args.answerId);
        if (!answer) throw new UserError('That answer has moved. Please ask again.');
        if (!(await loadAnswerPolicy(context))(answer)) throw new UserError(WITHHELD_ANSWER_MESSAGE);
        return privateReply(...(await saveRunAndQuote(answer, '', 'read', context)).blocks);
      },
    },
    here: {
      policy: allowAll,
      ackMode: 'update',
      async run(interaction, context) {
        const { blocks } = await answerQuestion(getFormFieldValue(interaction, 'question'), 'read', context);
        return reply(
          ...blocks,
          buttons({ action: askActions.form.id(), label: 'Ask another' }, ALL_TOPICS_BUTTON),
        );
      },
    },
  }),
});

export default askCommand;
