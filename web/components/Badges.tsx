import { Circle, CircleCheck, CircleDotDashed, TriangleAlert } from 'lucide-react';
import type { OwnProblemState, ProblemStatus } from '../../src/features/design/api.ts';
import {
  NO_LONGER_PASSES_LABEL,
  OWN_PROBLEM_STATE_LABELS,
  PROBLEM_STATUS_LABELS,
} from '../../src/features/design/browser.ts';
import type { ProblemSummary } from '../../src/features/interview/api.ts';
import { type Difficulty, DifficultyBadge } from './DifficultyBadge.tsx';

const STATUS_STYLES = {
  'not-started': { tone: '', Icon: Circle },
  attempted: { tone: 'warning', Icon: CircleDotDashed },
  solved: { tone: 'success', Icon: CircleCheck },
} as const;

export const getDifficulty = ({ level }: ProblemSummary): Difficulty =>
  (({ 3: 'easy', 4: 'medium', 5: 'hard' }) as const)[level];

export function ProblemDifficulty({ problem }: { readonly problem: ProblemSummary }) {
  return (
    <DifficultyBadge
      difficulty={getDifficulty(problem)}
      title={`Usually asked at the ${problem.levelName} level`}
    />
  );
}

export function StatusBadge({ status }: { readonly status: ProblemStatus }) {
  const { tone, Icon } = STATUS_STYLES[status];
  return (
    <span className={`badge ${tone}`}>
      <Icon /> {PROBLEM_STATUS_LABELS[status]}
    </span>
  );
}

export function OwnProblemBadge({ state }: { readonly state: OwnProblemState }) {
  const tone = { invalid: 'danger', unproven: 'warning', proven: 'info' }[state];
  return <span className={`badge ${tone}`}>{OWN_PROBLEM_STATE_LABELS[state]}</span>;
}

export function NoLongerPassesBadge() {
  return (
    <span className="badge warning">
      <TriangleAlert /> {NO_LONGER_PASSES_LABEL}
    </span>
  );
}
