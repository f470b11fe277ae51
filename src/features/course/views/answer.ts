/** What `/ask` says: a quoted or generated answer, a definition, and the titles of other answers. */

import { stripMarkdown, truncateAtWord } from '@quorum/util';
import { createCommandButton } from '../../../bot/command-buttons.ts';
import { crossFeatureActions, fitButtonLabel, ROUTINE_BUTTON } from '../../../bot/links.ts';
import {
  type Button,
  buildTextIfNotEmpty,
  buttons,
  type Form,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import type { GlossaryEntry } from '../../../content/lessons/glossary.ts';
import { USAGE_LIMIT_TEXT } from '../../../infra/llm/token-budget.ts';
import { askActions, buildLessonQuizActionId, learnActions } from '../actions.ts';
import type { Lesson, LessonPage } from '../rules/curriculum.ts';
import { MAX_QUESTION_LENGTH } from '../rules/requests.ts';
import type { Answer, GeneratedAnswer } from '../rules/search/answers.ts';
import type { CourseViewContext } from '../services.ts';
import type { EmbeddedRun } from './embedded-run.ts';
import { buildFigureBlock } from './figures.ts';
import { admitDoubt } from './offers.ts';
import { searchForLearner } from './search.ts';

export const EXAMPLE_QUESTION = 'can a Raft leader return stale data?';

/** The most characters of an answer and its title that a channel sees. */
const MAX_EXCERPT_LENGTH = 480;
const MAX_HEADING_LENGTH = 100;
const MAX_LISTED_TITLE_LENGTH = 80;
const MAX_OTHER_ANSWERS = 4;

/** `open` shows a page in a new private message, and `read` replaces the current message. */
export type PageOpenAction = 'open' | 'read';

interface PageLocation {
  readonly lesson: Lesson;
  readonly page?: LessonPage;
}

/** Quotes an answer whole, with its run or the figure that it refers to. `summary` is what a channel sees of it. */
export async function quoteAnswer(
  answer: Answer,
  run: EmbeddedRun | undefined,
  openAction: PageOpenAction,
  context: CourseViewContext,
): Promise<{ blocks: MessageBlock[]; summary: MessageBlock[] }> {
  const { title, source, markdown, pictureOffset: offset = markdown.length } = answer;
  const { figure } = getAnswerPicture(answer);
  const picture = run ?? {
    blocks: figure ? [await buildFigureBlock(figure, context.workers)] : [],
    openButtons: [],
  };
  const fullTitle = answer.question
    ? `${source} · Quiz question`
    : title === source
      ? title
      : `${source} · ${title}`;
  const opening =
    fullTitle.length <= MAX_HEADING_LENGTH ? [heading(fullTitle)] : [heading(source), text(`**${title}**`)];
  const actions = buildSourceButtons(answer, openAction, picture.openButtons);
  return {
    blocks: [
      ...opening,
      ...buildTextIfNotEmpty(markdown.slice(0, offset)),
      ...picture.blocks,
      ...buildTextIfNotEmpty(markdown.slice(offset)),
      ...(answer.problem ? [footnote('This is what a strong candidate would say in that interview.')] : []),
      actions,
    ],
    summary: [
      ...opening,
      ...buildExcerpt(answer, MAX_EXCERPT_LENGTH - fullTitle.length),
      ...picture.blocks.filter(({ kind }) => kind === 'image'),
      actions,
    ],
  };
}

/** Returns the diagram or figure of the answer's page, if the answer refers to it. */
export const getAnswerPicture = ({
  page,
  pictureOffset,
}: Answer): Partial<Pick<LessonPage, 'diagram' | 'figure'>> => (pictureOffset !== undefined && page) || {};

function buildSourceButtons(
  { lesson, page, problem }: Pick<Answer, 'lesson' | 'page' | 'problem'>,
  openAction: PageOpenAction,
  runButtons: readonly Button[] = [],
): MessageBlock {
  if (!lesson) {
    const action = crossFeatureActions.mock.section.id({ problemId: problem?.id ?? '', index: 0 });
    return buttons({ action, label: 'Open the problem', style: 'primary' }, ...runButtons);
  }
  return buttons(
    { ...createPageButton({ lesson, page }, openAction, 'Read the lesson'), style: 'primary' },
    ...runButtons,
    { action: buildLessonQuizActionId(lesson), label: 'Quiz me' },
  );
}

/** Shortens Markdown to one line of plain text, so that the cut cannot leave markup open. */
const shorten = (markdown: string, maxLength: number): string =>
  truncateAtWord(stripMarkdown(markdown).replace(/\s+/g, ' '), maxLength);

/** An excerpt says that it is one, because the correction of what it describes may come later. */
function buildExcerpt({ markdown, question }: Answer, maxLength: number): MessageBlock[] {
  // A quiz question keeps room for its answer.
  const parts = question ? [question.prompt, markdown.slice(question.prompt.length).trim()] : [markdown];
  const excerpts = parts.map((part) => shorten(part, maxLength / parts.length));
  const isCut = excerpts.some((excerpt) => excerpt.endsWith('…'));
  return [text(excerpts.join('\n\n')), ...(isCut ? [footnote('Press Details for the whole answer.')] : [])];
}

const createPageButton = (
  { lesson, page }: PageLocation,
  openAction: PageOpenAction,
  label: string,
): Button => ({
  action: learnActions[openAction].id({ lessonId: lesson.id, pageId: page?.id ?? '' }),
  label,
});

const formatLocationTitle = ({ lesson, page }: PageLocation): string =>
  page && page !== lesson.pages[0]
    ? `${lesson.isFundamental ? lesson.title : (lesson.scenario?.title ?? lesson.topic.title)} · ${page.title}`
    : lesson.title;

/** Numbers the titles, because a button's label has room for only their first words. */
const listTitles = (introduction: string, answers: readonly Answer[]): MessageBlock[] => [
  text(
    [
      introduction,
      ...answers.map(
        ({ title, source }, i) =>
          `${i + 1}. ${truncateAtWord(title, MAX_LISTED_TITLE_LENGTH)}${title === source ? '' : ` · *${truncateAtWord(source, 36)}*`}`,
      ),
    ].join('\n'),
  ),
  buttons(
    ...answers.map(({ id, title }, i) => ({
      action: askActions.show.id({ answerId: id }),
      label: fitButtonLabel(`${i + 1}. ${title}`),
    })),
  ),
];

export const listOtherAnswers = (answers: readonly Answer[]): MessageBlock[] =>
  answers.length === 0 ? [] : listTitles('See also:', answers.slice(0, MAX_OTHER_ANSWERS));

export async function showDefinition(
  { term, synonyms, definition, location }: GlossaryEntry,
  question: string,
  openAction: PageOpenAction,
  context: CourseViewContext,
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
    ...(location ? [buildSourceButtons(location, openAction)] : []),
  ];
  const others = listOtherAnswers(answers.filter(({ page }) => !page || page !== location?.page));
  return others.length === 0 ? reply(...entry) : { blocks: [...entry, ...others], summary: entry };
}

export const buildQuestionPrompt = (): Reply =>
  privateReply(
    text(
      `Type your question after the command, as in \`/ask ${EXAMPLE_QUESTION}\` You can also mention me in a message.`,
    ),
    buttons({ action: askActions.form.id(), label: 'Ask a question', style: 'primary' }),
  );

export const buildQuestionForm = (): Form => ({
  action: askActions.here.id(),
  title: 'Ask a question',
  submit: 'Ask',
  fields: [
    {
      kind: 'line',
      name: 'question',
      label: 'Your question',
      hint: `For example: ${EXAMPLE_QUESTION}`,
      required: true,
      maxLength: MAX_QUESTION_LENGTH,
    },
  ],
});

export const admitUnclearQuestion = (closest: Answer | undefined): Reply =>
  closest
    ? admitDoubt({ action: askActions.show.id({ answerId: closest.id }), label: 'Closest lesson' })
    : admitDoubt();

export const listGuesses = (answers: readonly Answer[]): MessageBlock[] =>
  listTitles('I didn’t find a clear answer. Is one of these what you mean?', answers.slice(0, 4));

/** Returns a sentence with a leading space, or an empty string if there are no words. */
function formatUnknownWords(words: readonly string[]): string {
  const quoted = words
    .slice(0, 3)
    .map((word) => `“${truncateAtWord(word, 24)}”`)
    .join(' or ');
  return quoted && ` No lesson mentions ${quoted}.`;
}

export const buildCaveat = (unknownWords: readonly string[]): MessageBlock[] =>
  unknownWords.length > 0 ? [footnote(formatUnknownWords(unknownWords).trim())] : [];

export const buildNoAnswerReply = (unknownWords: readonly string[]): Reply =>
  reply(
    text(
      `I couldn’t find an answer.${formatUnknownWords(unknownWords)} Try a technical term such as *quorum* or *hot partition*.`,
    ),
    buttons(ROUTINE_BUTTON, createCommandButton('/learn', 'Browse the lessons')),
  );

export const USAGE_LIMIT_FOOTNOTE: MessageBlock = footnote(
  `${USAGE_LIMIT_TEXT}, so I’m quoting the lessons. The limit resets at midnight UTC.`,
);

function createCitationButtons({ lesson, page }: Answer, openAction: PageOpenAction): Button[] {
  if (!lesson) return [];
  const title = formatLocationTitle({ lesson, page });
  const label = fitButtonLabel(`Source: ${title}`, `Source: ${(page ?? lesson).title}`);
  return [createPageButton({ lesson, page }, openAction, label)];
}

export const buildGeneratedReply = (
  written: GeneratedAnswer,
  modelName: string,
  answers: readonly Answer[],
  openAction: PageOpenAction,
): Reply =>
  reply(
    text(written.text),
    footnote(
      `A language model (${modelName}) wrote this from your question and the sources below. It can be wrong, so check them.`,
    ),
    buttons(...written.citations.flatMap((answer) => createCitationButtons(answer, openAction))),
    ...listOtherAnswers(answers.filter((answer) => !written.citations.includes(answer))),
  );
