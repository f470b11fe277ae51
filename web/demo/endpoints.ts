/**
 * Answers the views' requests without a server. What is the same for everyone comes from the files that the build wrote,
 * progress comes from the browser's storage, and verdicts come from a Web Worker.
 */
import type { CourseApi, ReadingProgress } from '../../src/features/course/api.ts';
import type { InterviewApi } from '../../src/features/interview/api.ts';
import type { PlanApi } from '../../src/features/plan/api.ts';
import type { SimulateApi } from '../../src/features/simulate/api.ts';
import type { LocalEndpoints } from '../lib/api.ts';
import { embedFonts, readPublished } from './files.ts';
import { readSectionIds, readSketches, writeSectionIds, writeSketch } from './progress.ts';

type PublishedApi = CourseApi & InterviewApi & PlanApi & SimulateApi;

const readOutput = <Name extends keyof PublishedApi>(name: Name, input: PublishedApi[Name]['input']) =>
  readPublished<PublishedApi[Name]['output']>(name, input);

/** The endpoints that need more than their file. */
const endpoints: Partial<LocalEndpoints<PublishedApi>> = {
  /** The demo has no plan, so each page offers only more of its own kind. */
  'plan/next': async () => ({}),
  'learn/progress': loadReadingProgress,
  async 'learn/read'({ lessonId, pageId }) {
    const { sections } = await readOutput('learn/lesson', { id: lessonId });
    const readIds = [...readSectionIds(lessonId), pageId];
    writeSectionIds(
      lessonId,
      sections.flatMap(({ id, isRequired }) => (isRequired && readIds.includes(id) ? id : [])),
    );
    return loadReadingProgress();
  },
  async 'learn/figure'(input) {
    const figure = await readOutput('learn/figure', input);
    return { ...figure, image: await embedFonts(figure.image) };
  },
  async 'simulate/recording'(input) {
    const { recording, simulation, ...comparison } = await readOutput('simulate/recording', input);
    return {
      ...comparison,
      recording: { ...recording, image: await embedFonts(recording.image) },
      simulation: { ...simulation, image: await embedFonts(simulation.image) },
    };
  },
  'mock/sketches': async () => ({ sketches: readSketches() }),
  async 'mock/finish-sketch'({ problem, pointIds }) {
    writeSketch(problem, pointIds);
    return { pointIds };
  },
  'mock/answer-figure': async (input) => embedFonts(await readOutput('mock/answer-figure', input)),
};

async function loadReadingProgress(): Promise<ReadingProgress> {
  const lessons = (await readOutput('learn/outline', {})).topics.flatMap((topic) => topic.lessons);
  return { readSections: Object.fromEntries(lessons.map(({ id }) => [id, readSectionIds(id)])) };
}

export async function callDemoEndpoint(
  name: string,
  input: object,
  onProgress?: (update: never) => void,
): Promise<unknown> {
  // Someone who only reads the course need not download the design parser.
  const handlers: Partial<Record<string, (input: never, onProgress: never) => Promise<unknown>>> =
    name.startsWith('design/') ? (await import('./judge-endpoints.ts')).judgeEndpoints : endpoints;
  return handlers[name]?.(input as never, onProgress as never) ?? readPublished(name, input);
}
