/** Saves what opening a lesson leaves behind: the reader's position, the run that it shows, and its quiz. */

import { InvalidInputError } from '@quorum/util';
import type { Reply } from '../../../chat/index.ts';
import type { Lesson } from '../../../content/lessons/curriculum.ts';
import type { LessonPageArgs } from '../actions.ts';
import type { CourseContent } from '../rules/curriculum.ts';
import { getLessonQuiz } from '../rules/read-pages.ts';
import type { CourseContext } from '../services.ts';
import {
  buildEmbeddedRun,
  buildFailedRun,
  type DiagramFocus,
  drawLessonSimulation,
  type EmbeddedRun,
} from '../views/embedded-run.ts';
import { type LessonPageRef, type PageRun, renderLessonPage, resolveLessonPage } from '../views/lesson.ts';

/** @returns The quiz's first item, or `undefined` if there are no questions. */
export function startQuizOnLesson(
  lesson: Lesson,
  context: CourseContent & Pick<CourseContext, 'learning' | 'learner' | 'now' | 'random'>,
) {
  const { learning, learner, now, random } = context;
  const { filter, isPreferred } = getLessonQuiz(lesson, context);
  return learning.startQuiz(learner, { ...filter, count: 5 }, now(), random, { isPreferred });
}

/** Renders a run for chat, and saves it for its button. If it cannot run, a footnote says why, and the text is still shown. */
export async function drawAndSaveRun(
  commandLine: string,
  focus: DiagramFocus,
  context: CourseContext,
): Promise<EmbeddedRun> {
  try {
    const drawn = await drawLessonSimulation(commandLine, focus, context);
    return buildEmbeddedRun(drawn, await context.store.runs.save(drawn.runConfig, context.now()));
  } catch (error) {
    if (!(error instanceof InvalidInputError)) throw error;
    return buildFailedRun(error);
  }
}

/**
 * Saves a page as the reader's position, and returns the run that it shows.
 *
 * @param runIndex Which of the page's simulations to show instead of its own diagram.
 */
export async function bookmarkPage(
  { lesson, page }: LessonPageRef,
  context: CourseContext,
  runIndex?: number,
): Promise<PageRun | undefined> {
  const { store, learner, now } = context;
  await store.pageViews.save(learner.id, { lesson: lesson.id, page: page.id, at: now() });
  const { diagram, runCommands } = page;
  const commandLine = (runIndex === undefined ? undefined : runCommands[runIndex]) ?? diagram?.command;
  if (commandLine === undefined) return undefined;
  const focus = commandLine === diagram?.command ? diagram : '';
  return { commandLine, ...(await drawAndSaveRun(commandLine, focus, context)) };
}

export async function bookmarkAndShowPage(
  args: LessonPageArgs,
  context: CourseContext,
  { runIndex, isAnswerShown = false }: { readonly runIndex?: number; readonly isAnswerShown?: boolean } = {},
): Promise<Reply> {
  const ref = await resolveLessonPage(args, context);
  return renderLessonPage(ref, await bookmarkPage(ref, context, runIndex), isAnswerShown, context);
}
