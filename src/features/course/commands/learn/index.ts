import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import {
  type ActionHandler,
  type ActionInteraction,
  allowAll,
  type BoundAction,
  type Command,
  defineCommand,
  UserError,
} from '../../../../bot/command.ts';
import { toSubjectOption } from '../../../../bot/subjects.ts';
import { type Reply, reply } from '../../../../chat/index.ts';
import { renderQuizItem } from '../../../practice/index.ts';
import { type LessonPageArgs, learnActions } from '../../actions.ts';
import { bookmarkAndShowPage, bookmarkPage, startQuizOnLesson } from '../../flows/lesson.ts';
import { getCurriculum } from '../../rules/curriculum.ts';
import type { CourseContext, CourseServices } from '../../services.ts';
import { buildCourseHome, buildTopicProgress, offerLessons } from '../../views/home.ts';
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
  run: ({ topic }, context) =>
    topic === undefined ? buildCourseHome(context) : openTopicOrLesson(topic, context),
  complete: (_option, typed, { subjects }) => subjects.complete(typed).map(toSubjectOption),
  endpoints: courseEndpoints,
  actions: bindActionHandlers(learnActions, {
    home: createHandler('update', (_interaction, context) => buildCourseHome(context)),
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
      const page = await findLessonPageForPreset(lesson, preset, context);
      return bookmarkAndShowPage({ lessonId: lesson.id, pageId: page.id }, context);
    }),
    /** Embeds the selected run in the page, or the page's first run if none was selected. */
    run: createHandler('update', ({ args, selectedValues }, context) =>
      bookmarkAndShowPage(args, context, { runIndex: Number(selectedValues[0] ?? 0) }),
    ),
    answer: createHandler('update', ({ args }, context) =>
      bookmarkAndShowPage(args, context, { isAnswerShown: true }),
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
  return bookmarkAndShowPage(selected === undefined ? args : { lessonId, pageId }, context);
}

async function openTopicOrLesson(words: string, context: CourseContext): Promise<Reply> {
  const { certain, candidates } = await context.subjects.resolve(words);
  if (!certain) return offerLessons(candidates);
  const { topic, lesson, page } = certain;
  if (!lesson) return buildTopicProgress(topic, context);
  return bookmarkAndShowPage({ lessonId: lesson.id, pageId: page?.id }, context);
}
