import { stripMarkdown, truncateAtWord } from '@quorum/util';
import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import { canSender } from '../../../../bot/assistant-policy.ts';
import type { Command } from '../../../../bot/command.ts';
import { allowAll, defineCommand, getFormFieldValue, UserError } from '../../../../bot/command.ts';
import { formatUnknownCommandMessage as formatUnknownCommandReply } from '../../../../bot/fallback-reply.ts';
import { fitButtonLabel } from '../../../../bot/links.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../../chat/index.ts';
import type { GlossaryEntry } from '../../../../content/lessons/glossary.ts';
import { isOneEditAway } from '../../../../content/questions/index.ts';
import { askActions, learnActions } from '../../actions.ts';
import { getGlossary, getLessonSearch, type Lesson, type LessonPage } from '../../course.ts';
import { runAndRenderLessonSimulation } from '../../embedded-run.ts';
import { generateAnswer } from '../../generated-answer.ts';
import type { LessonPassage } from '../../passages.ts';
import { buildLessonQuizActionId } from '../../progress.ts';
import { recognizeRequest } from '../../requests.ts';
import { type LessonSearchAnswer, MAX_QUESTION_LENGTH, selectOtherAnswers } from '../../search-answer.ts';
import type { CourseContext, CourseServices } from '../../services.ts';
import { ALL_TOPICS_BUTTON } from '../learn/home.ts';
import { offerAction } from './offers.ts';

const EXAMPLE = 'can a Raft leader return stale data?';
const MAX_PASTED_LENGTH = 20_000;
/** The most characters of a passage that a channel sees. */
const MAX_EXCERPT_LENGTH = 360;
const MAX_PREVIEW_LENGTH = 120;

/**
 * The `/ask` command, which also handles messages sent to the bot without a command. It quotes the glossary or
 * a lesson and runs simulations, or lets the language model answer from the lessons. A request gets a button that carries it out.
 */
const askCommand: Command<CourseServices> = defineCommand({
  name: 'ask',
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

/** `open` shows a page in a new private message, and `read` replaces the current message. */
type PageOpenAction = 'open' | 'read';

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
  const search = await getLessonSearch(context);
  const [firstWord = ''] = question.toLowerCase().split(/\s/);
  const names = context.commands.map(({ name }) => name);
  if (
    firstWord.length > 3 &&
    !search.hasWord(firstWord) &&
    names.some((name) => isOneEditAway(firstWord, name) && name !== firstWord)
  )
    return privateReply(text(formatUnknownCommandReply(firstWord, context.commands)));
  const {
    answers: [best, ...others],
    sources,
    unknownWords: unknown,
    method,
    isLooseMatch,
  } = await search.ask(question, context.embeddings);
  const methodNote = `Searched by ${method === 'keywords' ? 'keywords only' : method}.`;
  const unknownWords = unknown
    .slice(0, 3)
    .map((word) => `“${truncateAtWord(word, 24)}”`)
    .join(' or ');
  const caveat = unknownWords && ` No lesson mentions ${unknownWords}.`;
  if (!best)
    return reply(
      text(
        `I couldn’t find an answer.${caveat} Try a technical term such as *quorum* or *hot partition*. Use \`/learn\` to browse the lessons or \`/help\` to see the commands.`,
      ),
      footnote(methodNote),
    );
  const warning = isLooseMatch
    ? [text('*This is only a loose match, so the course may not cover your question.*')]
    : [];
  const model = canSender('use-language-model', context) ? context.model : undefined;
  const written = model && (await generateAnswer(model, question, sources));
  if (written)
    return reply(
      ...warning,
      text(written.text),
      footnote(
        `A language model (${model.name}) wrote this from your question and the sources below. It can be wrong, so check them.`,
      ),
      buttons(
        ...written.citations.map((source) =>
          createPageButton(
            source,
            openAction,
            fitButtonLabel(
              `Source: ${formatLocationTitle(source)}`,
              `Source: ${(source.page ?? source.lesson).title}`,
            ),
          ),
        ),
      ),
      ...listOtherAnswers(
        [best, ...others].filter(
          ({ passage }) => !written.citations.some(({ lesson }) => lesson === passage.lesson),
        ),
        openAction,
      ),
    );
  const { lesson, page, isDefinition } = best.passage;
  const run =
    best.runCommand === undefined
      ? undefined
      : await runAndRenderLessonSimulation(best.runCommand, question, context);
  const opening = [heading(truncateAtWord(formatLocationTitle(best.passage), 100)), ...warning];
  const readButton: Button = {
    ...createPageButton(best.passage, openAction, 'Read the lesson'),
    style: 'primary',
  };
  const quizButton = { action: buildLessonQuizActionId(lesson), label: 'Quiz me' };
  return {
    blocks: [
      ...opening,
      text(formatPassage(best.passage)),
      ...(run?.blocks ?? []),
      footnote(
        `Quoted from the closest matching ${isDefinition ? 'definition' : page ? 'lesson' : 'practice question'}.${caveat} ${methodNote}`,
      ),
      buttons(readButton, ...(run?.openButtons ?? []), quizButton),
      ...listOtherAnswers(others, openAction),
    ],
    summary: [
      ...opening,
      text(formatExcerpt(best.passage)),
      ...(run?.blocks ?? []).filter(({ kind }) => kind === 'image'),
      ...(caveat ? [footnote(caveat.trim())] : []),
      buttons(
        readButton,
        run?.openButtons[0] ?? quizButton,
        ...others.map((other) => createSeeButton(other, openAction)),
      ),
    ],
  };
}

/** Shortens Markdown to one line of plain text, so that the cut cannot leave markup open. */
const shorten = (markdown: string, maxLength: number): string =>
  truncateAtWord(stripMarkdown(markdown).replace(/\s+/g, ' '), maxLength);

function formatExcerpt({ question, markdown }: LessonPassage): string {
  return question
    ? `> ${shorten(question.prompt, MAX_EXCERPT_LENGTH / 2)}\n\n${shorten(markdown, MAX_EXCERPT_LENGTH / 2)}`
    : shorten(markdown, MAX_EXCERPT_LENGTH);
}

async function showDefinition(
  { term, synonyms, definition, location }: GlossaryEntry,
  question: string,
  openAction: PageOpenAction,
  context: CourseContext,
): Promise<Reply> {
  const { answers } = await (await getLessonSearch(context)).ask(question, context.embeddings);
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
  const others = selectOtherAnswers(answers, location?.lesson);
  if (others.length === 0) return reply(...entry);
  return {
    blocks: [...entry, ...listOtherAnswers(others, openAction)],
    summary: [...entry, buttons(...others.map((other) => createSeeButton(other, openAction)))],
  };
}

const createPageButton = (
  { lesson, page }: PassageLocation,
  openAction: PageOpenAction,
  label: string,
): Button => ({
  action: learnActions[openAction].id({ lessonId: lesson.id, pageId: page?.id ?? '' }),
  label,
});

const createSeeButton = ({ passage }: LessonSearchAnswer, openAction: PageOpenAction): Button =>
  createPageButton(
    passage,
    openAction,
    fitButtonLabel(`See ${formatLocationTitle(passage)}`, `See ${passage.lesson.title.replace(/:.*/, '')}`),
  );

interface PassageLocation {
  readonly lesson: Lesson;
  readonly page?: LessonPage;
}

const formatLocationTitle = ({ lesson, page }: PassageLocation): string =>
  page && page !== lesson.pages[0]
    ? `${lesson.isFundamental ? lesson.title : (lesson.scenario?.title ?? lesson.topic.title)} · ${page.title}`
    : lesson.title;

/** Gives each answer one line and a button, so that the learner can tell whether it fits better. */
function listOtherAnswers(
  answers: readonly LessonSearchAnswer[],
  openAction: PageOpenAction,
): MessageBlock[] {
  if (answers.length === 0) return [];
  const lines = answers.map(
    ({ passage: { lesson, markdown } }) => `- **${lesson.title}:** ${shorten(markdown, MAX_PREVIEW_LENGTH)}`,
  );
  return [
    text(['These lessons may also help:', ...lines].join('\n')),
    buttons(...answers.map((answer) => createSeeButton(answer, openAction))),
  ];
}

/**
 * Quotes an explanation together with its question. A very short paragraph is replaced by its whole page,
 * unless it is a side note.
 */
function formatPassage({ question, page, markdown, searchWeight, isDefinition }: LessonPassage): string {
  if (isDefinition) return markdown;
  if (question) return `> ${shorten(question.prompt, 450)}\n\n${truncateAtWord(markdown, 950)}`;
  return page && searchWeight >= 1 && markdown.length < 300 ? page.markdown : markdown;
}
