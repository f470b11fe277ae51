import { formatTruncatedInlineCode } from '@quorum/util';
import * as z from 'zod';
import { allowAll, defineEndpoints, UserError } from '../../../../bot/command.ts';
import type { CourseApi } from '../../api.ts';
import { getCurriculum, type Lesson } from '../../rules/curriculum.ts';
import { MAX_QUESTION_LENGTH } from '../../rules/requests.ts';
import type { CourseContext, CourseServices } from '../../services.ts';
import { buildArticle, buildExcerpt, drawFigure, summarizeLesson } from '../../views/article.ts';
import { loadReadingProgress } from '../../views/progress.ts';
import { searchLessons } from '../../views/search.ts';
import { loadUnitReading } from '../../views/unit.ts';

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
  'learn/unit': {
    input: z.object({ id: idSchema }),
    policy: allowAll,
    async run({ id }, context) {
      const { title, sections } = await loadUnitReading(id, context);
      const excerpts = [...Map.groupBy(sections, ({ lesson }) => lesson)].map(([lesson, refs]) =>
        buildExcerpt(
          lesson,
          refs.map(({ page }) => page),
          context,
        ),
      );
      const readSections = sections.flatMap(({ lesson, page, isRead }) =>
        isRead ? `${lesson.id}#${page.id}` : [],
      );
      return { title, excerpts, readSections };
    },
  },
  'learn/figure': {
    input: z.object({
      lessonId: idSchema,
      figureId: idSchema,
      theme: z.enum(['light', 'dark']),
    }),
    policy: allowAll,
    run: ({ lessonId, figureId, theme }, context) =>
      drawFigure(requireLesson(lessonId, context), figureId, theme, context),
  },
  'learn/search': {
    input: z.object({ question: z.string().max(MAX_QUESTION_LENGTH) }),
    policy: allowAll,
    run: ({ question }, context) => searchLessons(question, context),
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
    `There is no lesson named ${formatTruncatedInlineCode(id)}. The Learn page lists them all.`,
  );
}
