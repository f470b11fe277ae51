/** Presents an answer, and the titles of others. */
import { stripMarkdown, truncateAtWord } from '@quorum/util';
import { crossFeatureActions, fitButtonLabel } from '../../../bot/links.ts';
import { type Button, buttons, footnote, heading, type MessageBlock, text } from '../../../chat/index.ts';
import { askActions, learnActions } from '../actions.ts';
import type { Lesson, LessonPage } from '../rules/curriculum.ts';
import type { Answer } from '../rules/search/answers.ts';
import type { CourseContext } from '../services.ts';
import { runAndRenderLessonSimulation } from './embedded-run.ts';
import { buildFigureBlock } from './figures.ts';
import { buildLessonQuizActionId } from './progress.ts';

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

/**
 * Quotes an answer whole, with the picture that it refers to. `summary` is what a channel sees of it.
 *
 * @param question The learner's words, which choose the event to highlight in a run.
 */
export async function quoteAnswer(
  answer: Answer,
  question: string,
  openAction: PageOpenAction,
  context: CourseContext,
): Promise<{ blocks: MessageBlock[]; summary: MessageBlock[] }> {
  const { title, source, markdown, pictureOffset: offset = markdown.length } = answer;
  const picture = await drawPicture(answer, question, context);
  const fullTitle = answer.question
    ? `${source} · Quiz question`
    : title === source
      ? title
      : `${source} · ${title}`;
  const opening =
    fullTitle.length <= MAX_HEADING_LENGTH ? [heading(fullTitle)] : [heading(source), text(`**${title}**`)];
  const [mainButton, ...otherButtons] = createSourceButtons(answer, openAction);
  const actions = buttons({ ...mainButton, style: 'primary' }, ...picture.openButtons, ...otherButtons);
  const toBlocks = (part: string) => (part.trim() === '' ? [] : [text(part.trim())]);
  return {
    blocks: [
      ...opening,
      ...toBlocks(markdown.slice(0, offset)),
      ...picture.blocks,
      ...toBlocks(markdown.slice(offset)),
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

async function drawPicture(
  { page, pictureOffset, runCommand }: Answer,
  question: string,
  context: CourseContext,
): Promise<{ blocks: MessageBlock[]; openButtons: Button[] }> {
  const { diagram, figure } = (pictureOffset !== undefined && page) || {};
  if (figure) return { blocks: [await buildFigureBlock(figure, context.workers)], openButtons: [] };
  if (runCommand) return runAndRenderLessonSimulation(runCommand, diagram ?? question, context);
  return { blocks: [], openButtons: [] };
}

function createSourceButtons(
  { lesson, page, problem }: Answer,
  openAction: PageOpenAction,
): [Button, ...Button[]] {
  if (!lesson)
    return [
      {
        action: crossFeatureActions.mock.section.id({ problemId: problem?.id ?? '', index: 0 }),
        label: 'Open the problem',
      },
    ];
  return [
    createPageButton({ lesson, page }, openAction, 'Read the lesson'),
    { action: buildLessonQuizActionId(lesson), label: 'Quiz me' },
  ];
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

export const createPageButton = (
  { lesson, page }: PageLocation,
  openAction: PageOpenAction,
  label: string,
): Button => ({
  action: learnActions[openAction].id({ lessonId: lesson.id, pageId: page?.id ?? '' }),
  label,
});

export const formatLocationTitle = ({ lesson, page }: PageLocation): string =>
  page && page !== lesson.pages[0]
    ? `${lesson.isFundamental ? lesson.title : (lesson.scenario?.title ?? lesson.topic.title)} · ${page.title}`
    : lesson.title;

/** Numbers the titles, because a button's label has room for only their first words. */
export const listTitles = (introduction: string, answers: readonly Answer[]): MessageBlock[] => [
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
