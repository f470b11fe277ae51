/** The kinds of round that a candidate can choose. The web app's start form lists them too. */

export const ROUND_KINDS = ['design', 'behavioral', 'amazon'] as const;
export type RoundKind = (typeof ROUND_KINDS)[number];

export const ROUNDS: Readonly<Record<RoundKind, { readonly label: string; readonly description: string }>> = {
  design: { label: 'System design', description: 'Design one system in 45 minutes' },
  behavioral: { label: 'Behavioral', description: 'Tell three Leadership Principle stories' },
  amazon: { label: 'Amazon', description: 'Tell two stories and design a system in 55 minutes' },
};

export const MAX_OWN_QUESTION_LENGTH = 1000;

export const ROUND_OPTIONS = ROUND_KINDS.map((value) => ({ value, ...ROUNDS[value] }));

export const findRoundKind = (name: string | null | undefined): RoundKind | undefined =>
  ROUND_KINDS.find((kind) => kind === name?.toLowerCase().replace('behavioural', 'behavioral'));
