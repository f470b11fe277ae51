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
import { offerSubjects, toSubjectOption } from '../../../../bot/subjects.ts';
import { type Reply, reply } from '../../../../chat/index.ts';
import { renderQuizItem } from '../../../practice/index.ts';
import type { LessonPageArgs } from '../../actions.ts';
import { learnActions } from '../../actions.ts';
import { getCurriculum } from '../../rules/curriculum.ts';
import { startQuizOnLesson } from '../../rules/read-pages.ts';
import type { CourseContext, CourseServices } from '../../services.ts';
import { ALL_TOPICS_BUTTON, buildCourseHome, buildTopicProgressBlocks } from '../../views/home.ts';
import {
  buildRelatedLessons,
  findLessonPageForPreset,
  type LessonPageRef,
  renderAndBookmarkLessonPage,
} from '../../views/lesson.ts';
import { buildReadLessonActionId, getLastOpenedPage } from '../../views/progress.ts';
import { renderUnitSection } from '../../views/unit.ts';
import { courseEndpoints } from './endpoints.ts';

const createViewHandler = <Args>(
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
    topic === undefined ? reply(...(await buildCourseHome(context))) : showTopicOrLesson(topic, context),
  complete: (_option, typed, { subjects }) => subjects.complete(typed).map(toSubjectOption),
  endpoints: courseEndpoints,
  actions: bindActionHandlers(learnActions, {
    home: createViewHandler('update', async (_interaction, context) =>
      reply(...(await buildCourseHome(context))),
    ),
    topic: createViewHandler('update', ({ selectedValues, args }, context) =>
      showTopicOrLesson(selectedValues[0] ?? args.topicId ?? '', context),
    ),
    /** `read` replaces the message, while `open` is for messages that must stay. */
    read: createViewHandler('update', showPage),
    open: createViewHandler('private', showPage),
    unit: createViewHandler('update', ({ args }, context) => renderUnitSection(args, context)),
    about: createViewHandler('private', async ({ args: { scenarioId, preset } }, context) => {
      const { lesson } = await resolveLessonPage({ lessonId: scenarioId }, context);
      return renderAndBookmarkLessonPage(
        { lesson, page: await findLessonPageForPreset(lesson, preset, context) },
        context,
      );
    }),
    /** Embeds the selected run in the page, or the page's first run if none was selected. */
    run: createViewHandler('update', async ({ args, selectedValues }, context) =>
      renderAndBookmarkLessonPage(await resolveLessonPage(args, context), context, {
        runIndex: Number(selectedValues[0] ?? 0),
      }),
    ),
    answer: createViewHandler('update', async ({ args }, context) =>
      renderAndBookmarkLessonPage(await resolveLessonPage(args, context), context, { isAnswerShown: true }),
    ),
    related: createViewHandler('update', async ({ args }, context) =>
      reply(...buildRelatedLessons(await resolveLessonPage(args, context), context)),
    ),
    quiz: createViewHandler('private', async ({ args: { topicId: topic, lessonId } }, context) => {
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

async function showPage(
  { args, selectedValues: [selected] }: ActionInteraction<LessonPageArgs>,
  context: CourseContext,
): Promise<Reply> {
  const [lessonId = '', pageId] = selected?.split(':') ?? [];
  return renderAndBookmarkLessonPage(
    await resolveLessonPage(selected === undefined ? args : { lessonId, pageId }, context),
    context,
  );
}

/** Falls back to the reader's last page if no page is given or the page no longer exists. */
async function resolveLessonPage(
  { lessonId, pageId }: LessonPageArgs,
  context: CourseContext,
): Promise<LessonPageRef> {
  const lesson = getCurriculum(context).get(lessonId);
  if (!lesson) throw new UserError('That lesson no longer exists. Use `/learn` to see the current lessons.');
  const requestedPage = lesson.pages.find((one) => one.id === pageId);
  return {
    lesson,
    page:
      requestedPage ??
      getLastOpenedPage(lesson, await context.store.pageViews.listByLearner(context.learner.id)),
  };
}

async function showTopicOrLesson(words: string, context: CourseContext): Promise<Reply> {
  const { certain, candidates } = await context.subjects.resolve(words);
  if (!certain)
    return offerSubjects(
      'a lesson',
      candidates.flatMap(({ lesson, page, title }) =>
        lesson
          ? {
              action: buildReadLessonActionId(lesson, page),
              label: page && page !== lesson.pages[0] ? `${page.title} · ${title}` : title,
            }
          : [],
      ),
      ALL_TOPICS_BUTTON,
    );
  const { topic, lesson, page } = certain;
  if (!lesson) return reply(...(await buildTopicProgressBlocks(topic, context)));
  return renderAndBookmarkLessonPage(
    await resolveLessonPage({ lessonId: lesson.id, pageId: page?.id }, context),
    context,
  );
}
