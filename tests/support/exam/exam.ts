import type { Store } from '../../../src/app/store/index.ts';
import { DESIGN_VARIANTS, type DesignTask } from '../../../src/features/exam/rules/design/variants.ts';
import { EXAM_RULES } from '../../../src/features/exam/rules/item-selection.ts';

export const ANY_DESIGN_TASK: DesignTask = { ...DESIGN_VARIANTS[0]!, monthlyBudget: 1000 };

export async function passExercise(store: Store, learner: number, exercise: string, isGradedLocally = false) {
  const defaults = {
    at: 1,
    language: 'typescript',
    passedStageIds: [],
    violatedProperty: null,
    passedRunCount: 1,
    runCount: 1,
    reviewQuestionIds: [],
  };
  await store.exerciseAttempts.save({
    ...defaults,
    learner,
    exercise,
    isGradedLocally,
    event: `${learner} ${exercise} ${isGradedLocally}`,
    verdict: 'pass',
  });
}

/** Records everything that a certificate requires, with timestamps in the distant past. */
export async function qualifyForCertificate(store: Store, learner: number, scope: string): Promise<void> {
  for (const id of ['leader-election', 'bulkhead', 'vector-clock']) await passExercise(store, learner, id);
  for (const task of ['late-write', 'two-leaders'])
    await store.bugHuntSolutions.saveIfBetter({
      learner,
      scope,
      task,
      encodedMoves: '',
      at: 1,
      moveCount: 1,
      failsAtUs: 1,
    });
  const noLimit = Number.POSITIVE_INFINITY;
  const design = await store.exams.startDesignAttempt({ learner, at: 1, task: ANY_DESIGN_TASK, seed: 0 });
  await store.exams.updateDesignAttempt(design, 1, () => ({ passed: true }));
  const account = { platform: 'page', workspaceId: 'page', id: '' } as const;
  const { id } = await store.exams.startAttempt({ learner, scope, at: 1, account }, noLimit);
  const item = {
    id: 'old',
    instanceId: 'old',
    topic: 'aws',
    level: 3,
    kind: 'number',
    wordCount: 1,
    at: 1,
    difficulty: 0,
    difficultyStdDev: 0,
    guessing: 0,
  };
  const items = Array(EXAM_RULES.minAnswers).fill({
    ...item,
    answer: { response: {}, right: true, at: 9000 },
  });
  await store.exams.updateAttempt(id, () => ({ items, endedAt: 9000 }));
}
