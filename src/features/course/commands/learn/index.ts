import { findClosestMatch, stripMarkdown } from '@quorum/util';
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
import { type Reply, reply } from '../../../../chat/index.ts';
import { renderQuizItem } from '../../../practice/index.ts';
import type { LessonPageArgs } from '../../actions.ts';
import { learnActions } from '../../actions.ts';
import { getCurriculum, getLessonSearch } from '../../course.ts';
import { getLastOpenedPage } from '../../progress.ts';
import { startQuizOnLesson } from '../../read-pages.ts';
import type { CourseContext, CourseServices } from '../../services.ts';
import { courseEndpoints } from './endpoints.ts';
import { buildCourseHome, buildTopicProgressBlocks } from './home.ts';
import {
  buildRelatedLessons,
  findLessonPageForPreset,
  type LessonPageRef,
  renderAndBookmarkLessonPage,
} from './lesson.ts';
import { renderUnitSection } from './unit.ts';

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
      .describe('A topic or lesson to open (default: the course overview)')
      .meta({ hasAutocomplete: true, takesWholeInput: true }),
  }),
  examples: ['/learn', '/learn consensus', '/learn raft'],
  run: async ({ topic }, context) =>
    topic === undefined ? reply(...(await buildCourseHome(context))) : showTopicOrLesson(topic, context),
  complete(_option, input, services) {
    const { topics, lessons } = getCurriculum(services);
    return [
      ...topics,
      ...lessons.filter(({ id, scenario }) => scenario && !topics.some((topic) => topic.id === id)),
    ]
      .filter(({ id, title }) => `${id} ${title}`.toLowerCase().includes(input.toLowerCase()))
      .map(({ id, title }) => ({ value: id, label: id, description: title }));
  },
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

/** Shows the topic with that name, or else the lesson, or else the page that best matches it. */
async function showTopicOrLesson(input: string, context: CourseContext): Promise<Reply> {
  const { topics, lessons } = getCurriculum(context);
  const normalize = (value: string) => value.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
  const isMatch = ({ id, title }: { id: string; title: string }) =>
    [id, title].map(normalize).includes(normalize(input));
  const topic = topics.find(isMatch);
  if (topic) return reply(...(await buildTopicProgressBlocks(topic, context)));
  const lesson = lessons.find(isMatch);
  if (lesson)
    return renderAndBookmarkLessonPage(await resolveLessonPage({ lessonId: lesson.id }, context), context);
  const search = await getLessonSearch(context);
  const suggestion = search.hasWord(input)
    ? undefined
    : findClosestMatch(
        input,
        [...topics, ...lessons].map(({ id }) => id),
      );
  const answer = suggestion === undefined ? (await search.ask(input)).answers[0] : undefined;
  if (answer?.lesson)
    return renderAndBookmarkLessonPage(
      await resolveLessonPage({ lessonId: answer.lesson.id, pageId: answer.page?.id }, context),
      context,
    );
  throw new UserError(
    `Unknown topic or lesson \`${stripMarkdown(input).slice(0, 40)}\`.${suggestion ? ` Did you mean \`/learn ${suggestion}\`?` : ''} The topics are ${topics.map(({ id }) => id).join(', ')}. Use \`/learn\` to see their lessons.`,
  );
}
