import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { AppCoreOptions } from '../../../src/app/create-core.ts';
import {
  CHAT_GRADING_LIMITS,
  type GradingLimits,
  type GradingProgress,
  type GradingService,
  loadExercise,
  type SubmissionGrade,
} from '../../../src/grader/index.ts';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import { createTestCore } from '../app/test-app.ts';

/** Creates the whole bot for a real adapter to connect to. It has a real grader and renders real images. */
export function createGradingTestApp(limits: Partial<GradingLimits> = {}, parts?: Partial<AppCoreOptions>) {
  const gradingLimits = { ...CHAT_GRADING_LIMITS, ...limits };
  return createTestCore({ now: Date.now, messenger: () => undefined, gradingLimits, ...parts });
}

const gradeCache = new Map<string, { grade: SubmissionGrade; progressEvents: GradingProgress[] }>();

export const FAST_GRADING_LIMITS = { ...CHAT_GRADING_LIMITS, seeds: 7, threads: 1 };

/** Makes a grader with `FAST_GRADING_LIMITS` replay the result of a repeated submission, for tests of result messages. */
export function cacheGrades(grading: GradingService): void {
  const { grade: gradeUncached } = grading;
  grading.grade = async (request) => {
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
