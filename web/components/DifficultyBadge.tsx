export const DIFFICULTIES = {
  easy: { label: 'Easy', tone: 'success' },
  medium: { label: 'Medium', tone: 'warning' },
  hard: { label: 'Hard', tone: 'danger' },
} as const;

export type Difficulty = keyof typeof DIFFICULTIES;

interface DifficultyBadgeProps {
  readonly difficulty: Difficulty;
  /** A tooltip that says what the difficulty is based on. */
  readonly title?: string;
}

export function DifficultyBadge({ difficulty, title }: DifficultyBadgeProps) {
  const { label, tone } = DIFFICULTIES[difficulty];
  return (
    <span className={`badge ${tone}`} title={title}>
      {label}
    </span>
  );
}
