import { truncateAtWord } from '@quorum/util';
import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import { canSender } from '../../../../bot/assistant-policy.ts';
import type { Command } from '../../../../bot/command.ts';
import { allowAll, defineCommand, getFormFieldValue, UserError } from '../../../../bot/command.ts';
import { createCommandButton } from '../../../../bot/command-buttons.ts';
import { formatUnknownCommandMessage as formatUnknownCommandReply } from '../../../../bot/fallback-reply.ts';
import { fitButtonLabel, ROUTINE_BUTTON } from '../../../../bot/links.ts';
import { buttons, footnote, heading, privateReply, type Reply, reply, text } from '../../../../chat/index.ts';
import type { GlossaryEntry } from '../../../../content/lessons/glossary.ts';
import { isOneEditAway } from '../../../../content/questions/index.ts';
import { USAGE_LIMIT_TEXT } from '../../../../infra/llm/token-budget.ts';
import { askActions } from '../../actions.ts';
import { generateAnswer } from '../../flows/generated-answer.ts';
import { getGlossary, getLessonSearch } from '../../rules/curriculum.ts';
import { MAX_QUESTION_LENGTH, recognizeRequest } from '../../rules/requests.ts';
import type { CourseContext, CourseServices } from '../../services.ts';
import {
  createPageButton,
  formatLocationTitle,
  listOtherAnswers,
  listTitles,
  type PageOpenAction,
  quoteAnswer,
} from '../../views/answer.ts';
import { ALL_TOPICS_BUTTON } from '../../views/home.ts';
import { admitDoubt, offerAction } from '../../views/offers.ts';
import { buildLessonQuizActionId } from '../../views/progress.ts';
import { loadAnswerPolicy, searchForLearner, WITHHELD_ANSWER_MESSAGE } from '../../views/search.ts';

const EXAMPLE = 'can a Raft leader return stale data?';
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
  examples: [`/ask ${EXAMPLE}`],
  run: ({ question }, context) =>
    question === undefined
      ? privateReply(
          text(
            `Type your question after the command, as in \`/ask ${EXAMPLE}\` You can also mention me in a message.`,
          ),
          buttons({ action: askActions.form.id(), label: 'Ask a question', style: 'primary' }),
        )
      : answerQuestion(question, 'open', context),
  actions: bindActionHandlers(askActions, {
    /** Opens the question form from the course screen. The answer replaces that screen. */
    form: {
      policy: allowAll,
      ackMode: 'form',
      form: () => ({
        action: askActions.here.id(),
        title: 'Ask a question',
        submit: 'Ask',
        fields: [
          {
            kind: 'line',
            name: 'question',
            label: 'Your question',
            hint: `For example: ${EXAMPLE}`,
            required: true,
            maxLength: MAX_QUESTION_LENGTH,
          },
        ],
      }),
      run: () => privateReply(buttons(ALL_TOPICS_BUTTON)),
    },
    show: {
      policy: allowAll,
      ackMode: 'private',
      async run({ args }, context) {
        const answer = await (await getLessonSearch(context)).findAnswer(args.answerId);
        if (!answer) throw new UserError('That answer has moved. Please ask again.');
        if (!(await loadAnswerPolicy(context))(answer)) throw new UserError(WITHHELD_ANSWER_MESSAGE);
        return privateReply(...(await quoteAnswer(answer, '', 'read', context)).blocks);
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

async function answerQuestion(
  question: string,
  openAction: PageOpenAction,
  context: CourseContext,
): Promise<Reply> {
  if (question.length > MAX_QUESTION_LENGTH)
    throw new UserError(
      `Questions are limited to ${MAX_QUESTION_LENGTH} characters, and yours has ${question.length}. Try asking one thing at a time.`,
    );
  const entry = getGlossary(context).findEntry(question);
  if (entry) return showDefinition(entry, question, openAction, context);
  const request = await recognizeRequest(question, context);
  if (request) return offerAction(request, context);
  const named = context.commands.find(({ name }) =>
    new RegExp(`\\b(?:use|does|is) \\W?/${name}\\b(?!/)|\\b${name} command\\b`, 'i').test(question),
  );
  if (named) return offerAction({ kind: 'feature', command: named.name }, context);
  const search = await getLessonSearch(context);
  const [firstWord = ''] = question.toLowerCase().split(/\s/);
  const names = context.commands.map(({ name }) => name);
  if (
    firstWord.length > 3 &&
    !search.hasWord(firstWord) &&
    names.some((name) => isOneEditAway(firstWord, name) && name !== firstWord)
  )
    return privateReply(text(formatUnknownCommandReply(firstWord, context.commands)));
  const { answers, isClear, isOnTopic, unknownWords: unknown } = await searchForLearner(question, context);
  const [best, ...others] = answers;
  // Whoever uses `/ask` means to search the lessons, but a message may be about anything.
  const { chatEvent, channelRef } = context;
  const isMessage = chatEvent.kind === 'message' && !chatEvent.text.includes('/ask');
  const doubt = best
    ? admitDoubt({ action: askActions.show.id({ answerId: best.id }), label: 'Closest lesson' })
    : admitDoubt();
  if (isMessage && !isOnTopic) return doubt;
  const unknownWords = unknown
    .slice(0, 3)
    .map((word) => `“${truncateAtWord(word, 24)}”`)
    .join(' or ');
  const caveat = unknownWords && ` No lesson mentions ${unknownWords}.`;
  if (!best)
    return reply(
      text(`I couldn’t find an answer.${caveat} Try a technical term such as *quorum* or *hot partition*.`),
      buttons(ROUTINE_BUTTON, createCommandButton('/learn', 'Browse the lessons')),
    );
  const model = canSender('use-language-model', context) ? context.model : undefined;
  const written = model && (await generateAnswer(model, question, answers, context.learner.id));
  if (model && written && written !== 'over-budget')
    return reply(
      text(written.text),
      footnote(
        `A language model (${model.name}) wrote this from your question and the sources below. It can be wrong, so check them.`,
      ),
      buttons(
        ...written.citations.flatMap(({ lesson, page }) =>
          lesson
            ? createPageButton(
                { lesson, page },
                openAction,
                fitButtonLabel(
                  `Source: ${formatLocationTitle({ lesson, page })}`,
                  `Source: ${(page ?? lesson).title}`,
                ),
              )
            : [],
        ),
      ),
      ...listOtherAnswers(answers.filter((answer) => !written.citations.includes(answer))),
    );
  const limitNotice =
    written === 'over-budget' && (await model?.claimLimitNotice(context.learner.id, context.eventKey))
      ? [footnote(`${USAGE_LIMIT_TEXT}, so I’m quoting the lessons. The limit resets at midnight UTC.`)]
      : [];
  // A list of guesses helps whoever asked, but a whole channel shouldn't have to read it.
  if (!isClear && isMessage && !channelRef.isDirect) return doubt;
  if (!isClear)
    return reply(
      ...listTitles('I didn’t find a clear answer. Is one of these what you mean?', answers.slice(0, 4)),
      ...limitNotice,
    );
  const { blocks, summary } = await quoteAnswer(best, question, openAction, context);
  return {
    blocks: [
      ...blocks,
      ...(caveat ? [footnote(caveat.trim())] : []),
      ...limitNotice,
      ...listOtherAnswers(others),
    ],
    summary: summary && [...summary, ...limitNotice],
  };
}

async function showDefinition(
  { term, synonyms, definition, location }: GlossaryEntry,
  question: string,
  openAction: PageOpenAction,
  context: CourseContext,
): Promise<Reply> {
  const { answers } = await searchForLearner(question, context);
  const notes = [
    ...(synonyms.length > 0 ? [`Also called: ${synonyms.join(', ')}.`] : []),
    location ? `Taught in ${formatLocationTitle(location)}.` : 'There is no lesson on this topic yet.',
  ];
  const entry = [
    heading(term),
    text(definition),
    footnote(notes.join(' ')),
    ...(location
      ? [
          buttons(
            { ...createPageButton(location, openAction, 'Read the lesson'), style: 'primary' },
            { action: buildLessonQuizActionId(location.lesson), label: 'Quiz me' },
          ),
        ]
      : []),
  ];
  const others = listOtherAnswers(answers.filter(({ page }) => !page || page !== location?.page));
  return others.length === 0 ? reply(...entry) : { blocks: [...entry, ...others], summary: entry };
}
