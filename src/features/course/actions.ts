import * as z from 'zod';
import { defineActions, integerArg, noArgs } from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';
import type { Lesson } from '../../content/lessons/curriculum.ts';
import type { LessonPage } from '../../content/lessons/pages.ts';

const pageArgs = z.object({ lessonId: z.string().default(''), pageId: z.string().optional() });
export type LessonPageArgs = z.output<typeof pageArgs>;

export const learnActions = {
  ...crossFeatureActions.learn,
  ...defineActions('learn', {
    /** A select supplies the topic as its value instead. */
    topic: z.object({ topicId: z.string().optional() }),
    /** A select supplies `<lesson>:<page>` as its value, and its own `lessonId` then only keeps its id unique. */
    read: pageArgs,
    /** Shows one of a unit's sections. The default is the first that is unread. */
    unit: z.object({ unitId: z.string(), index: integerArg.optional() }),
    run: pageArgs,
    answer: pageArgs,
    related: pageArgs,
    quiz: z.object({ topicId: z.string().optional(), lessonId: z.string().optional() }),
  }),
};

export const askActions = defineActions('ask', {
  form: noArgs,
  here: noArgs,
  /** Quotes an answer that a reply offered by its title. */
  show: z.object({ answerId: z.string() }),
});

export const buildReadLessonActionId = (lesson: Lesson, page?: LessonPage): string =>
  learnActions.read.id({ lessonId: lesson.id, pageId: page?.id });
/** In the web app, the same reading is at `/reading/<id>`. */
export const buildReadUnitActionId = (unitId: string): string => learnActions.unit.id({ unitId });
export const buildLessonQuizActionId = ({ id, topic }: Lesson): string =>
  learnActions.quiz.id({ topicId: topic.id, lessonId: id });
