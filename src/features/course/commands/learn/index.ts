import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import type { ActionHandler, Command } from '../../../../bot/command.ts';
import {
  type ActionInteraction,
  allowAll,
  type BoundAction,
  defineCommand,
  UserError,
} from '../../../../bot/command.ts';
import { toSubjectOption } from '../../../../bot/subjects.ts';
import { type Reply, reply } from '../../../../chat/index.ts';
import { renderQuizItem } from '../../../practice/index.ts';
import type { LessonPageArgs } from '../../actions.ts';
import { learnActions } from '../../actions.ts';
import { bookmarkAndShowPage, bookmarkPage, startQuizOnLesson } from '../../flows/lesson.ts';
import { getCurriculum } from '../../rules/curriculum.ts';
import type { CourseContext, CourseServices } from '../../services.ts';
import { buildCourseHome, buildTopicProgressBlocks, offerLessons } from '../../views/home.ts';
import { buildRelatedLessons, findLessonPageForPreset, resolveLessonPage } from '../../views/lesson.ts';
import { findUnitPlace, renderUnitSection } from '../../views/unit.ts';
import { courseEndpoints } from './endpoints.ts';

const createHandler = <Args>(
  ackMode: BoundAction['ackMode'],
  run: (interaction: ActionInteraction<Args>, context: CourseContext) => Promise<Reply>,
): ActionHandler<CourseServices, Args> => ({ policy: allowAll, ackMode, run });

/**
 * The `/learn` command: one private message that is edited in place. It is also the bot's home tab on
 * platforms that have one.
 */
const learnCommand: Command<CourseServices> = defineCommand({
  name: 'learn',
  synonyms: ['lesson', 'course'],
  summary: 'Browse the units and lessons, and see what to study next.',
  private: true,
  readOnly: true,
  policy: allowAll,
  input: z.object({
    topic: z
      .string()
      .max(200)
      .optional()
      .describe('A topic or lesson, in your own words (default: the course overview)')
      .meta({ hasAutocomplete: true, takesWholeInput: true }),
  }),
  examples: ['/learn', '/learn consensus', '/learn raft'],
  run: async ({ topic }, context) =>
    topic === undefined ? reply(...(await buildCourseHome(context))) : openTopicOrLesson(topic, context),
  complete: (_option, typed, { subjects }) => subjects.complete(typed).map(toSubjectOption),
  endpoints: courseEndpoints,
  actions: bindActionHandlers(learnActions, {
    home: createHandler('update', async (_interaction, context) =>
      reply(...(await buildCourseHome(context))),
    ),
    topic: createHandler('update', ({ selectedValues, args }, context) =>
      openTopicOrLesson(selectedValues[0] ?? args.topicId ?? '', context),
    ),
    /** `read` replaces the message, while `open` is for messages that must stay. */
    read: createHandler('update', openPage),
    open: createHandler('private', openPage),
    unit: createHandler('update', async ({ args }, context) => {
      const place = await findUnitPlace(args.unitId, args.index, context);
      return renderUnitSection(place, await bookmarkPage(place.section, context), context);
    }),
    about: createHandler('private', async ({ args: { scenarioId, preset } }, context) => {
      const { lesson } = await resolveLessonPage({ lessonId: scenarioId }, context);
      return bookmarkAndShowPage(
        { lesson, page: await findLessonPageForPreset(lesson, preset, context) },
        context,
      );
    }),
    /** Embeds the selected run in the page, or the page's first run if none was selected. */
    run: createHandler('update', async ({ args, selectedValues }, context) =>
      bookmarkAndShowPage(await resolveLessonPage(args, context), context, {
        runIndex: Number(selectedValues[0] ?? 0),
      }),
    ),
    answer: createHandler('update', async ({ args }, context) =>
      bookmarkAndShowPage(await resolveLessonPage(args, context), context, { isAnswerShown: true }),
    ),
    related: createHandler('update', async ({ args }, context) =>
      reply(...buildRelatedLessons(await resolveLessonPage(args, context), context)),
    ),
    quiz: createHandler('private', async ({ args: { topicId: topic, lessonId } }, context) => {
      const lesson = getCurriculum(context).get(lessonId ?? '');
      const item = lesson
        ? await startQuizOnLesson(lesson, context)
        : await context.learning.startQuiz(
            context.learner,
            { topic, count: 5 },
            context.now(),
            context.random,
          );
      if (!item) throw new UserError('There are no questions on that topic yet.');
      return reply(...(await renderQuizItem(item, context)));
    }),
  }),
});

export default learnCommand;

async function openPage(
  { args, selectedValues: [selected] }: ActionInteraction<LessonPageArgs>,
  context: CourseContext,
): Promise<Reply> {
  const [lessonId = '', pageId] = selected?.split(':') ?? [];
  return bookmarkAndShowPage(
    await resolveLessonPage(selected === undefined ? args : { lessonId, pageId }, context),
    context,
  );
}

async function openTopicOrLesson(words: string, context: CourseContext): Promise<Reply> {
  const { certain, candidates } = await context.subjects.resolve(words);
  if (!certain) return offerLessons(candidates);
  const { topic, lesson, page } = certain;
  if (!lesson) return reply(...(await buildTopicProgressBlocks(topic, context)));
  return bookmarkAndShowPage(
    await resolveLessonPage({ lessonId: lesson.id, pageId: page?.id }, context),
    context,
  );
}
