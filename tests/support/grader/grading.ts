import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { AppCoreOptions } from '../../../src/app/create-core.ts';
import {
  CHAT_GRADING_LIMITS,
  type GradingLimits,
  type GradingProgress,
  loadExercise,
  type SubmissionGrade,
} from '../../../src/grader/index.ts';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import { createTestCore, SAMPLE_CONTENT, type TestApp } from '../app/test-app.ts';
import { createFakeWorkers } from '../app/workers.ts';
import { openStore } from '../database/engine.ts';
import { allScenarios } from '../group/index.ts';

export type GradingTestApp = Awaited<ReturnType<typeof createGradingTestApp>>;

/** Creates the whole bot, with a real grader, for use with `TestUser`. It renders real images, so it records no charts. */
export async function createGradingTestApp(
  limits: Partial<GradingLimits> = {},
  parts: Partial<AppCoreOptions> = {},
) {
  const core = await createTestCore({
    now: Date.now,
    messenger: () => undefined,
    gradingLimits: { ...CHAT_GRADING_LIMITS, ...limits },
    ...parts,
  });
  const { store, workers, grading } = core.services;
  const close = () => Promise.all([grading.close(), workers.close(), store.close()]);
  return { ...(core as TestApp), grading, close };
}

/** Creates a bot with a real grader, sample questions and stubbed images, so that no rendering thread has to start. */
export const createGradingAppWithStubImages = async (limits: Partial<GradingLimits>) =>
  createGradingTestApp(limits, {
    ...SAMPLE_CONTENT,
    workers: createFakeWorkers(allScenarios),
    store: await openStore('file::memory:'),
  });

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
