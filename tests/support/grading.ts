import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  CHAT_GRADING_LIMITS,
  createGradingService,
  type GradingLimits,
  type GradingProgress,
  loadExercise,
  type SubmissionGrade,
} from '../../src/grader/index.ts';
import { projectRoot } from '../../src/infra/content-loader.ts';
import { allCommands, allScenarios } from './group.ts';
import { createHeadlessBot } from './headless-bot.ts';
import { createTestApp, type TestApp } from './test-app.ts';
import { PIXEL_PICTURE, stubAllJobs } from './workers.ts';

export type GradingTestApp = TestApp & Awaited<ReturnType<typeof createHeadlessBot>>;

/**
 * Creates a bot with a real grader for use with `TestUser`. It renders real images, so it records no charts.
 */
export const createGradingTestApp = (limits: Partial<GradingLimits>) =>
  createHeadlessBot(limits) as Promise<GradingTestApp>;

/** Creates a bot with a real grader, sample questions and stubbed images, so that no rendering thread has to start. */
export async function createGradingAppWithStubImages(
  limits: Partial<GradingLimits>,
): Promise<GradingTestApp> {
  const site = await createTestApp('file::memory:', allCommands, Date.now);
  const grading = createGradingService({ ...CHAT_GRADING_LIMITS, ...limits }, async () => PIXEL_PICTURE);
  stubAllJobs(site.workers, allScenarios);
  Object.assign(site.services, { grading, scenarios: allScenarios });
  const close = () => Promise.all([grading.close(), site.workers.close(), site.store.close()]);
  return { ...site, grading, close };
}

const gradeCache = new Map<string, { grade: SubmissionGrade; progressEvents: GradingProgress[] }>();

/**
 * Creates a fast grading bot for tests of result messages. It runs seven seeds and replays the cached result
 * for a repeated submission.
 */
export async function createCachingGradingApp(): Promise<GradingTestApp> {
  const site = await createGradingTestApp({ seeds: 7, threads: 1 });
  const { grade: gradeUncached } = site.grading;
  site.grading.grade = async (request) => {
    const key = request.exercise + request.source;
    const cached = gradeCache.get(key);
    if (cached) {
      request.onStart?.(0);
      for (const progress of cached.progressEvents) request.onProgress?.(progress);
      return cached.grade;
    }
    const progressEvents: GradingProgress[] = [];
    const recordProgress = (progress: GradingProgress) => {
      progressEvents.push(progress);
      request.onProgress?.(progress);
    };
    const grade = await gradeUncached({ ...request, onProgress: recordProgress });
    gradeCache.set(key, { grade, progressEvents });
    return grade;
  };
  return site;
}

/**
 * Returns a Raft whose leader replies as soon as an entry is in its own log. Its elections work, but it loses
 * writes.
 */
export const getBuggyRaftSource = async (): Promise<string> =>
  (await loadExercise('raft')).mutants.find(({ id }) => id === 'one-is-enough')!.source;

/** Returns a correct solution that is not a copy of a published one. */
export async function createUnpublishedSolution(id: string): Promise<string> {
  const directory = join(projectRoot, 'tests/fixtures/independent-solutions', id);
  return readFile(join(directory, (await readdir(directory)).sort()[0]!), 'utf8');
}
