import { stripMarkdown } from '@quorum/util';
import * as z from 'zod';
import { allowAll, UserError } from '../../../../bot/command.ts';
import { defineEndpoints } from '../../../../bot/endpoints.ts';
import { TRAFFIC_FACTORS } from '../../../../load-simulator/model/run-config.ts';
import { toQuizItemArgs } from '../../../practice/index.ts';
import type { CourseApi, LessonSearchResults, ReadingProgress } from '../../api.ts';
import { buildArticle, drawFigure, summarizeLesson } from '../../article.ts';
import { getCurriculum, getGlossary, getLessonSearch, type Lesson, type LessonPage } from '../../course.ts';
import { loadCourseProgress } from '../../load-progress.ts';
import { getUnreadPages } from '../../progress.ts';
import { MAX_QUESTION_LENGTH, selectOtherAnswers } from '../../search-answer.ts';
import type { CourseContext, CourseServices } from '../../services.ts';
import { describePlacement, openPlacementQuiz } from './placement.ts';

const idSchema = z.string().max(100);

export const courseEndpoints = defineEndpoints<CourseApi, CourseServices>({
  'learn/outline': {
    input: z.object({}),
    policy: allowAll,
    run(_input, context) {
      const { topics, lessons } = getCurriculum(context);
      return {
        topics: topics
          .map(({ id, title }) => ({
            id,
            title,
            lessons: lessons.filter(({ topic }) => topic.id === id).map(summarizeLesson),
          }))
          .filter((topic) => topic.lessons.length > 0),
      };
    },
  },
  'learn/lesson': {
    input: z.object({ id: idSchema }),
    policy: allowAll,
    run: ({ id }, context) => buildArticle(requireLesson(id, context), context),
  },
  'learn/figure': {
    input: z.object({
      lessonId: idSchema,
      figureId: idSchema,
      theme: z.enum(['light', 'dark']),
      traffic: z.literal(TRAFFIC_FACTORS).optional(),
    }),
    policy: allowAll,
    run: ({ lessonId, figureId, ...options }, context) =>
      drawFigure(requireLesson(lessonId, context), figureId, options, context),
  },
  'learn/search': {
    input: z.object({ question: z.string().max(MAX_QUESTION_LENGTH) }),
    policy: allowAll,
    run: ({ question }, context) => searchLessons(question, context),
  },
  'learn/placement': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => describePlacement(await loadCourseProgress(context)),
  },
  'learn/start-placement': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, context) {
      const item = await openPlacementQuiz(context);
      return { item: item && toQuizItemArgs(item) };
    },
  },
  'learn/progress': {
    input: z.object({}),
    policy: allowAll,
    run: (_input, context) => loadReadingProgress(context),
  },
  'learn/read': {
    input: z.object({ lessonId: idSchema, pageId: idSchema }),
    policy: allowAll,
    async run({ lessonId, pageId }, context) {
      const lesson = requireLesson(lessonId, context);
      if (!lesson.pages.some(({ id }) => id === pageId))
        throw new UserError('That section no longer exists. Please reload the page.');
      await context.store.pageViews.save(context.learner.id, {
        lesson: lesson.id,
        page: pageId,
        at: context.now(),
      });
      return loadReadingProgress(context);
    },
  },
});

function requireLesson(id: string, context: CourseContext): Lesson {
  const curriculum = getCurriculum(context);
  const lesson = curriculum.get(id) ?? curriculum.lessons.find(({ topic }) => topic.id === id);
  if (lesson) return lesson;
  throw new UserError(
    `There is no lesson named \`${stripMarkdown(id).slice(0, 40)}\`. The Learn page lists them all.`,
  );
}

async function loadReadingProgress(context: CourseContext): Promise<ReadingProgress> {
  const progress = await loadCourseProgress(context);
  const listReadSections = (lesson: Lesson) => {
    const unread = getUnreadPages(lesson, progress.pageViews);
    return getUnreadPages(lesson, []).flatMap((page) => (unread.includes(page) ? [] : page.id));
  };
  return {
    readSections: Object.fromEntries(
      progress.course.lessons.map((lesson) => [lesson.id, listReadSections(lesson)]),
    ),
  };
}

/** Searches as `/ask` does: the glossary first, and then the lessons. */
async function searchLessons(question: string, context: CourseContext): Promise<LessonSearchResults> {
  const search = await getLessonSearch(context);
  const entry = getGlossary(context).findEntry(question);
  const { answers, isLooseMatch } = await search.ask(question, context.embeddings);
  const toResult = (lesson: Lesson, page: LessonPage, title: string, excerpt: string) => ({
    lessonId: lesson.id,
    pageId: page.id,
    lessonTitle: lesson.title,
    title,
    excerpt,
  });
  const definedIn = entry?.location?.lesson;
  const shownAnswers = definedIn
    ? [
        ...answers.filter(({ passage }) => passage.lesson === definedIn),
        ...selectOtherAnswers(answers, definedIn),
      ]
    : answers;
  const passageResults = shownAnswers.flatMap(({ passage: best }) => {
    // A practice question's explanation gives away its answer, so the closest paragraph of its lesson stands in for it.
    const passage = best.page
      ? best
      : search.findMostSimilar(question, ({ lesson, page }) => lesson === best.lesson && page !== undefined);
    return passage?.page && passage.markdown !== entry?.definition
      ? toResult(passage.lesson, passage.page, passage.page.title, passage.markdown)
      : [];
  });
  if (!entry?.location) return { results: passageResults, isLooseMatch: Boolean(isLooseMatch) };
  const { lesson, page } = entry.location;
  return {
    results: [toResult(lesson, page, entry.term, entry.definition), ...passageResults],
    isLooseMatch: false,
  };
}
