/** Presents a lesson as one article for the web app, in which each of chat's pages is a section. */

import { getElementOrThrow, stripMarkdown, truncateAtWord } from '@quorum/util';
import { memoize, sumBy } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { isExerciseForLesson, type Lesson } from '../../../content/lessons/curriculum.ts';
import type { LessonPage } from '../../../content/lessons/pages.ts';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { listExerciseMetadata } from '../../../grader/library.ts';
import { encodeImage } from '../../../infra/render/index.ts';
import type { ColorTheme } from '../../../infra/render/palette.ts';
import { buildRunImageBlock } from '../../run-view/index.ts';
import type {
  ArticleRun,
  ArticleTerm,
  LessonArticle,
  LessonExcerpt,
  LessonFigure,
  LessonSummary,
  TitledItem,
} from '../api.ts';
import { getCurriculum, getGlossary } from '../rules/curriculum.ts';
import type { CourseViewContext } from '../services.ts';
import { drawLessonSimulation, formatCaption, parseSimulateCommandLine } from './embedded-run.ts';
import { renderFigure } from './figures.ts';

/** Technical text is read more slowly than ordinary prose, and each diagram adds half a minute. */
const WORDS_PER_MINUTE = 200;
const MAX_RELATED_PROBLEMS = 5;

const toTitledItem = ({ id, title }: TitledItem): TitledItem => ({ id, title });
const hasFigure = ({ diagram, figure }: LessonPage) => (diagram ?? figure) !== undefined;

/** A page's own figure has the page's id. The figure for one of its commands adds the command's index. */
const getRunFigureId = (page: LessonPage, runIndex: number) => `${page.id}_${runIndex}`;

/** A plan asks for the length of most pages on every request. */
const countWords = memoize(({ markdown }: LessonPage) => markdown.split(' ').length);

export function estimateReadingMinutes(pages: readonly LessonPage[]): number {
  const wordCount = sumBy(pages, countWords);
  return Math.ceil(wordCount / WORDS_PER_MINUTE + pages.filter(hasFigure).length / 2);
}

export function summarizeLesson({ id, title, scenario, pages }: Lesson): LessonSummary {
  const requiredPages = pages.filter(({ isRequired }) => isRequired);
  const [opening = ''] = getElementOrThrow(pages, 0).markdown.split('\n');
  return {
    id,
    title,
    summary: truncateAtWord(scenario?.summary ?? stripMarkdown(opening), 200),
    minutes: estimateReadingMinutes(requiredPages),
    sectionCount: requiredPages.length,
  };
}

export function buildArticle(lesson: Lesson, context: CourseViewContext): LessonArticle {
  const { lessons } = getCurriculum(context);
  const [previous, next] = [-1, 1].map((step) => lessons[lessons.indexOf(lesson) + step]);
  return {
    ...summarizeLesson(lesson),
    ...buildExcerpt(lesson, lesson.pages, context),
    topic: toTitledItem(lesson.topic),
    scenarioId: lesson.scenario?.id,
    previous: previous && toTitledItem(previous),
    next: next && toTitledItem(next),
    exercises: listExerciseMetadata()
      .filter((exercise) => isExerciseForLesson(exercise, lesson))
      .map(toTitledItem),
    problems: listRelatedProblems(lesson, context),
  };
}

export const buildExcerpt = (
  lesson: Lesson,
  pages: readonly LessonPage[],
  context: CourseViewContext,
): LessonExcerpt => ({
  ...toTitledItem(lesson),
  sections: pages.map((page) => ({
    ...toTitledItem(page),
    ...page.source,
    figureId: hasFigure(page) ? page.id : undefined,
    selfCheck: page.selfCheck,
    isAppendix: page.isAppendix,
  })),
  terms: listTerms(lesson, context),
  runs: pages.flatMap((page) => listRuns(page, context)),
});

const listRuns = (page: LessonPage, context: CourseViewContext): ArticleRun[] =>
  page.runCommands.flatMap((command, i) => {
    if (!page.markdown.includes(`\`${command}\``)) return [];
    const { runConfig: config, against } = parseSimulateCommandLine(command, context);
    return against === undefined ? { command, config } : { command, figureId: getRunFigureId(page, i) };
  });

/** A short ordinary word, such as "term" or "index", often means something else outside the lesson that defines it. */
const isDistinctiveName = (name: string): boolean => name.length >= 10 || /[ -]|.[A-Z\d]/.test(name);

function listTerms(lesson: Lesson, context: CourseViewContext): ArticleTerm[] {
  const text = lesson.pages.map(({ markdown }) => markdown.toLowerCase()).join('\n');
  return getGlossary(context).entries.flatMap(
    ({ term, synonyms, ambiguous, notIn, definition, lessonId, location }) => {
      if (notIn.includes(lesson.id)) return [];
      const isOwnTerm = lessonId === lesson.id;
      const names = [term, ...synonyms].filter(
        (name) => (isOwnTerm || (!ambiguous && isDistinctiveName(name))) && text.includes(name.toLowerCase()),
      );
      const taughtIn =
        location && !isOwnTerm
          ? { lessonId: location.lesson.id, pageId: location.page.id, title: location.lesson.title }
          : undefined;
      return names.length === 0 ? [] : { term, names, definition, taughtIn };
    },
  );
}

/** Returns the problems whose rubrics refer to the lesson most often. */
function listRelatedProblems(lesson: Lesson, context: CourseViewContext): TitledItem[] {
  const curriculum = getCurriculum(context);
  return getProblemCatalog()
    .problems.map((problem) => ({
      problem,
      linkCount: problem.rubric.points
        .flatMap(({ learn }) => learn)
        .filter(({ kind, id }) => kind === 'lesson' && curriculum.get(id) === lesson).length,
    }))
    .filter(({ linkCount }) => linkCount > 0)
    .sort((a, b) => b.linkCount - a.linkCount)
    .slice(0, MAX_RELATED_PROBLEMS)
    .map(({ problem }) => toTitledItem(problem));
}

/**
 * Draws the same image that chat shows, in the given theme.
 * @throws UserError if the lesson has no such figure.
 */
export async function drawFigure(
  lesson: Lesson,
  figureId: string,
  theme: ColorTheme,
  context: CourseViewContext,
): Promise<LessonFigure> {
  const page = lesson.pages.find(({ id }) => id === figureId);
  if (page?.figure) {
    const { picture, alt } = await renderFigure(page.figure, context.workers, theme);
    return { image: encodeImage(picture), alt, runs: [] };
  }
  const command =
    page?.diagram?.command ??
    lesson.pages.flatMap((one) => one.runCommands.filter((_, i) => getRunFigureId(one, i) === figureId))[0];
  if (command === undefined) throw new UserError('That diagram no longer exists. Please reload the page.');
  const drawn = await drawLessonSimulation(command, page?.diagram ?? '', context, theme);
  const { runConfig, otherConfig, picture, summary, otherSummary, moments } = drawn;
  return {
    image: encodeImage(picture),
    alt: buildRunImageBlock(runConfig, picture, summary, otherSummary).alt,
    caption: formatCaption(summary, otherSummary),
    moments,
    runs: otherConfig ? [runConfig, otherConfig] : [runConfig],
  };
}
