/** Computes and renders a learner's progress on the exercises. */

import { setImmediate } from 'node:timers/promises';
import { formatApproximateDuration, formatCountWithNoun, getElementOrThrow } from '@quorum/util';
import { footnote, heading, type MessageBlock, text } from '../../../chat/index.ts';
import { type CodingExercise, listExerciseIds, loadExercise } from '../../../grader/index.ts';
import { type ExerciseAttempt, type ExerciseProgress, hasUnlockedStage } from '../rules/attempts.ts';
import type { ExerciseViewContext } from '../services.ts';

export async function loadExerciseProgress(
  exercises: readonly CodingExercise[],
  { store, learner }: ExerciseViewContext,
): Promise<ExerciseProgress[]> {
  const all = await store.exerciseAttempts.listByLearner(learner.id);
  return exercises.map((exercise) => {
    const attempts = all.filter((attempt) => attempt.exercise === exercise.id);
    const [best] = attempts.toSorted(
      (a, b) =>
        Number(b.verdict === 'pass') - Number(a.verdict === 'pass') ||
        b.passedStageIds.length - a.passedStageIds.length ||
        Number(a.isGradedLocally) - Number(b.isGradedLocally) ||
        b.passedRunCount - a.passedRunCount,
    );
    return { exercise, attempts, best, passedStageCount: best?.passedStageIds.length ?? 0 };
  });
}

export const loadProgressOn = async (id: string, context: ExerciseViewContext): Promise<ExerciseProgress> =>
  getElementOrThrow(await loadExerciseProgress([await loadExercise(id)], context), 0);

/** Returns the learner's progress on every exercise, easiest first. */
export async function loadAllProgress(context: ExerciseViewContext) {
  const all: CodingExercise[] = [];
  for (const id of listExerciseIds()) {
    all.push(await loadExercise(id));
    // On first use, loading them all without a break would block the main thread.
    await setImmediate();
  }
  return loadExerciseProgress(
    all.sort((a, b) => a.level - b.level),
    context,
  );
}

/**
 * Returns text such as `solved` or `2 of 5 stages`, or just the number of stages if there is no attempt yet.
 */
export function formatExerciseProgress({ exercise, best, passedStageCount }: ExerciseProgress): string {
  const stages = formatCountWithNoun(exercise.stages.length, 'stage');
  if (!best) return stages;
  return `${best.verdict === 'pass' ? 'solved' : `${passedStageCount} of ${stages}`}${best.isGradedLocally ? ' (graded locally)' : ''}`;
}

export const LOCAL_GRADE_NOTICE =
  'Solutions that you grade locally unlock stages, but they don’t count toward leaderboards or the exam.';

const LANGUAGE_NAMES: Readonly<Record<string, string>> = { typescript: 'TypeScript', java: 'Java' };

function formatStatusLine(progress: ExerciseProgress, best: ExerciseAttempt): string {
  const { exercise, attempts } = progress;
  const prefix = `**${exercise.title}**: ${formatExerciseProgress(progress)} in ${LANGUAGE_NAMES[best.language] ?? 'another language'}`;
  const attemptNumber = attempts.indexOf(best) + 1;
  if (best.verdict === 'pass')
    return `✓ ${prefix} ${attemptNumber === 1 ? 'on the first attempt' : `on attempt ${attemptNumber}, ${formatApproximateDuration(best.at - getElementOrThrow(attempts, 0).at)} after the first`}`;
  const attemptCount = formatCountWithNoun(attempts.length, 'attempt');
  if (hasUnlockedStage(best, progress)) return `▶ ${prefix}, ${attemptCount}`;
  const runs =
    best.runCount === 0
      ? ''
      : `, ${best.passedRunCount} of ${formatCountWithNoun(best.runCount, 'run')} passed on the best one`;
  return `▶ ${prefix}, ${attemptCount}${runs}${best.violatedProperty ? ` (failed check: *${best.violatedProperty}*)` : ''}`;
}

export function renderExerciseProgressOverview(all: readonly ExerciseProgress[]): MessageBlock[] {
  const lines = all.flatMap((entry) => (entry.best ? [formatStatusLine(entry, entry.best)] : []));
  if (lines.length === 0)
    return [
      text(
        `You haven’t submitted any solutions yet. Use \`/exercise\` to see all ${formatCountWithNoun(all.length, 'exercise')}.`,
      ),
    ];
  const solved = all.filter(({ best }) => best?.verdict === 'pass' && !best.isGradedLocally);
  return [
    heading(`${solved.length} of ${formatCountWithNoun(all.length, 'exercise')} solved`),
    text(lines.join('\n')),
    ...(all.some(({ best }) => best?.isGradedLocally) ? [footnote(LOCAL_GRADE_NOTICE)] : []),
  ];
}

/** Returns the index of the last stage whose instructions the learner can read. */
export async function findCurrentStageIndex(
  { id, stages }: CodingExercise,
  { store, learner }: ExerciseViewContext,
): Promise<number> {
  const passedCounts = (await store.exerciseAttempts.listByLearner(learner.id))
    .filter(({ exercise }) => exercise === id)
    .map(({ passedStageIds }) => passedStageIds.length);
  return Math.min(Math.max(0, ...passedCounts), stages.length - 1);
}
