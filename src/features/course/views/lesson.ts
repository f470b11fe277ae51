/** Renders a lesson page, with its diagram and self-check, and the list of related lessons. */

import { getElementOrThrow, truncateAtWord } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { buildCommandButtons } from '../../../bot/command-buttons.ts';
import { createBrowserButtons, createContinueButton, crossFeatureActions } from '../../../bot/links.ts';
import {
  type Button,
  buildTextIfNotEmpty,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { isExerciseForLesson } from '../../../content/lessons/curriculum.ts';
import { listExerciseMetadata } from '../../../grader/library.ts';
import type { LessonPageArgs } from '../actions.ts';
import { buildLessonQuizActionId, buildReadLessonActionId, learnActions } from '../actions.ts';
import { getCurriculum, getLessonSearch, type Lesson, type LessonPage } from '../rules/curriculum.ts';
import { getLastOpenedPage } from '../rules/read-pages.ts';
import type { CourseViewContext } from '../services.ts';
import {
  buildDrawnRunImage,
  drawLessonSimulation,
  type EmbeddedRun,
  parseSimulateCommandLine,
} from './embedded-run.ts';
import { buildFigureBlock } from './figures.ts';
import { ALL_TOPICS_BUTTON, buildSelectMenuIfNotEmpty } from './home.ts';

export interface LessonPageRef {
  readonly lesson: Lesson;
  readonly page: LessonPage;
}

/** The simulation that a page shows, which is its own diagram or one that the reader chose. */
export interface PageRun extends EmbeddedRun {
  readonly commandLine: string;
}

/** Renders a page's text and picture. */
export async function buildPageBody(
  { title, markdown, diagram, figure, pictureOffset }: LessonPage,
  run: PageRun | undefined,
  { workers }: CourseViewContext,
): Promise<MessageBlock[]> {
  // A run that the reader chose from the menu is not the picture that the text introduces.
  const offset = run?.commandLine === diagram?.command ? pictureOffset : markdown.length;
  return [
    heading(title),
    ...buildTextIfNotEmpty(markdown.slice(0, offset)),
    ...(run?.blocks ?? (figure ? [await buildFigureBlock(figure, workers)] : [])),
    ...buildTextIfNotEmpty(markdown.slice(offset)),
  ];
}

/** Renders the picture that a page opens with, if it has one. It records nothing, because the reader may never get there. */
export async function* renderPageImages(page: LessonPage | undefined, context: CourseViewContext) {
  if (page?.diagram)
    yield buildDrawnRunImage(await drawLessonSimulation(page.diagram.command, page.diagram, context));
  else if (page?.figure) yield await buildFigureBlock(page.figure, context.workers);
}

/** Renders a page with its lesson's controls. */
export async function renderLessonPage(
  { lesson, page }: LessonPageRef,
  run: PageRun | undefined,
  isAnswerShown: boolean,
  context: CourseViewContext,
): Promise<Reply> {
  const { commands, channelRef } = context;
  const { selfCheck } = page;
  const body = await buildPageBody(page, run, context);
  const buildPageActionId = (actionName: 'run' | 'answer' | 'related') =>
    learnActions[actionName].id({ lessonId: lesson.id, pageId: page.id });
  const { pages } = lesson;
  const pageIndex = pages.indexOf(page);
  const otherRuns = page.runCommands.flatMap((one, i) =>
    one === run?.commandLine
      ? []
      : {
          value: String(i),
          label: truncateAtWord(parseSimulateCommandLine(one, context).title, 70),
          description: truncateAtWord(one.replace(/^\S+ \S+ (preset=)?/, ''), 70),
        },
  );
  const blocks = [
    ...body,
    ...(selfCheck ? [text(formatSelfCheck(selfCheck, isAnswerShown))] : []),
    footnote(`${lesson.title} · page ${pageIndex + 1} of ${pages.length}`),
    buttons(
      ...buildPageTurnButtons(lesson, pageIndex),
      ...(selfCheck && !isAnswerShown ? [{ action: buildPageActionId('answer'), label: 'Show answer' }] : []),
      ...(run?.openButtons ?? []),
    ),
    buttons(
      { action: buildLessonQuizActionId(lesson), label: 'Quiz me' },
      await buildExerciseButton(lesson, context),
      { action: buildPageActionId('related'), label: 'Related' },
      ALL_TOPICS_BUTTON,
      ...createBrowserButtons(`learn/${lesson.id}#${page.id}`, context),
    ),
    ...buildSelectMenuIfNotEmpty(buildPageActionId('run'), 'Run a simulation', otherRuns),
    ...buildSelectMenuIfNotEmpty(
      learnActions.read.id(),
      'Go to a page',
      pages.map(({ id, title }, i) => ({
        value: `${lesson.id}:${id}`,
        label: truncateAtWord(`${i + 1}. ${title}`, 70),
      })),
    ),
    ...buildCommandButtons(
      page.markdown,
      commands.filter(({ name }) => name !== 'simulate'),
      channelRef.platform,
    ),
  ];
  return { blocks, renderNextImages: () => renderPageImages(pages[pageIndex + 1], context) };
}

const formatSelfCheck = (
  { question, answer }: NonNullable<LessonPage['selfCheck']>,
  isAnswerShown: boolean,
): string => `**Check yourself:** ${question}${isAnswerShown ? `\n\n**Answer:** ${answer}` : ''}`;

/** Going back from the first page opens the topic. */
function buildPageTurnButtons(lesson: Lesson, pageIndex: number): Button[] {
  const { pages } = lesson;
  const next = pages[pageIndex + 1];
  return [
    {
      action:
        pageIndex === 0
          ? learnActions.topic.id({ topicId: lesson.topic.id })
          : buildReadLessonActionId(lesson, pages[pageIndex - 1]),
      label: '◀ Back',
    },
    next
      ? { action: buildReadLessonActionId(lesson, next), label: 'Next ▶', style: 'primary' }
      : createContinueButton(),
  ];
}

/** Links to the easiest unsolved exercise of the lesson or, for an overview, of the whole topic. */
async function buildExerciseButton(lesson: Lesson, { store, learner }: CourseViewContext): Promise<Button> {
  const passed = await store.exerciseAttempts.listPassed(learner.id);
  const exercises = listExerciseMetadata().filter((one) => isExerciseForLesson(one, lesson));
  const exercise = exercises.find(({ id }) => !passed.some((one) => one.exercise === id)) ?? exercises[0];
  return {
    action: crossFeatureActions.exercise.open.id({ exerciseId: exercise?.id ?? '' }),
    label: 'Exercise',
    disabled: !exercise,
  };
}

/** Returns the first page that mentions the preset, or else the page most similar to its description. */
export async function findLessonPageForPreset(
  lesson: Lesson,
  preset: string,
  context: CourseViewContext,
): Promise<LessonPage> {
  const mentioningPage = lesson.pages.find(
    ({ isAppendix, runCommands }) =>
      !isAppendix &&
      runCommands
        .map((commandLine) => parseSimulateCommandLine(commandLine, context).runConfig)
        .some((run) => run.scenario === lesson.scenario?.id && run.preset === preset),
  );
  if (mentioningPage) return mentioningPage;
  const { title = '', description = '' } = lesson.scenario?.presets[preset] ?? {};
  const search = await getLessonSearch(context);
  return (
    search.findMostSimilar(
      `${preset} ${title} ${description}`,
      (p) => p.lesson === lesson && p.page !== undefined && !p.isDefinition,
    )?.page ?? getElementOrThrow(lesson.pages, 0)
  );
}

export function buildRelatedLessons(
  { lesson, page }: LessonPageRef,
  context: CourseViewContext,
): MessageBlock[] {
  const lessonLinks = getCurriculum(context).getLinks(lesson);
  const buildLinkSection = (title: string, placeholder: string, isOutgoing: boolean): MessageBlock[] => {
    const options = lessonLinks
      .filter(({ sourceLesson }) => (sourceLesson === lesson) === isOutgoing)
      .map(({ sourceLesson, targetLesson, sourcePage: linkPage }) => ({
        value: isOutgoing ? targetLesson.id : `${sourceLesson.id}:${linkPage.id}`,
        label: truncateAtWord((isOutgoing ? targetLesson : sourceLesson).title, 70),
        description: truncateAtWord(`Mentioned in “${linkPage.title}”`, 70),
      }));
    if (options.length === 0) return [];
    const action = learnActions.read.id({ lessonId: isOutgoing ? 'out' : 'in' });
    return [
      text(`**${title}:** ${options.map(({ label }) => label).join(' · ')}`),
      ...buildSelectMenuIfNotEmpty(action, placeholder, options),
    ];
  };
  return [
    heading(`Related to ${lesson.title}`),
    ...buildLinkSection('Read next', 'Open a related lesson', true),
    ...buildLinkSection('Mentioned in', 'See where this lesson is used', false),
    ...(lessonLinks.length === 0 ? [text('There are no related lessons.')] : []),
    buttons({ action: buildReadLessonActionId(lesson, page), label: '◀ Back' }, ALL_TOPICS_BUTTON),
  ];
}

/** Falls back to the reader's last page if no page is given or the page no longer exists. */
export async function resolveLessonPage(
  { lessonId, pageId }: LessonPageArgs,
  context: CourseViewContext,
): Promise<LessonPageRef> {
  const lesson = getCurriculum(context).get(lessonId);
  if (!lesson) throw new UserError('That lesson no longer exists. Use `/learn` to see the current lessons.');
  const page =
    lesson.pages.find(({ id }) => id === pageId) ??
    getLastOpenedPage(lesson, await context.store.pageViews.listByLearner(context.learner.id));
  return { lesson, page };
}
