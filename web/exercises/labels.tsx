/** How the list and the workspace name difficulties, statuses and attempts. */

import { formatCountWithNoun, formatThousands } from '@quorum/util';
import { Circle, CircleCheck, CircleDotDashed } from 'lucide-react';
import type { AttemptSummary, ExerciseSummary } from '../../src/features/exercises/api.ts';
import { type Difficulty, DifficultyBadge } from '../components/DifficultyBadge.tsx';

export const LANGUAGE_NAMES: Readonly<Record<string, string>> = { typescript: 'TypeScript', java: 'Java' };

export function getDifficulty({ level }: ExerciseSummary): Difficulty {
  if (level <= 2) return 'easy';
  return level === 3 ? 'medium' : 'hard';
}

export function ExerciseDifficulty({ exercise }: { readonly exercise: ExerciseSummary }) {
  return <DifficultyBadge difficulty={getDifficulty(exercise)} title={`Level ${exercise.level} of 5`} />;
}

export const STATUSES = {
  'not-started': { label: 'Not started', tone: '', Icon: Circle },
  attempted: { label: 'Attempted', tone: 'warning', Icon: CircleDotDashed },
  solved: { label: 'Solved', tone: 'success', Icon: CircleCheck },
} as const;

export function getStatus({ best }: ExerciseSummary): keyof typeof STATUSES {
  if (!best) return 'not-started';
  return best.verdict === 'pass' ? 'solved' : 'attempted';
}

/** Returns text such as `1 of 3 stages`. */
export const formatPassedStages = (attempt: AttemptSummary, stageCount: number): string =>
  `${attempt.passedStageCount} of ${formatCountWithNoun(stageCount, 'stage')}${attempt.isGradedLocally ? ' (graded locally)' : ''}`;

export const formatPassedRuns = (passed: number, total: number): string =>
  `${formatThousands(passed)} of ${formatCountWithNoun(total, 'run')} passed`;

export const formatStagePass = (passedCount: number): string =>
  passedCount === 1 ? 'Stage 1 passed' : `Stages 1 ${passedCount === 2 ? 'and' : 'to'} ${passedCount} passed`;

/** An attempt that unlocks a stage is a success, even though it goes on to fail that stage. */
export const isSuccess = ({ verdict, hasUnlockedStage }: AttemptSummary): boolean =>
  verdict === 'pass' || hasUnlockedStage;

export function describeGrade({
  verdict,
  failedCheck,
  hasUnlockedStage,
  passedStageCount,
}: AttemptSummary): string {
  if (verdict === 'pass') return 'Solved';
  if (hasUnlockedStage) return formatStagePass(passedStageCount);
  if (verdict === 'error') return 'Ended with an error';
  return failedCheck ? `The check “${failedCheck}” failed` : 'A check failed';
}
