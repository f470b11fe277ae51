/**
 * The puzzle of a round, stored as JSON. Every kind has a scene, a question, and options whose outcomes are
 * simulated before anyone votes.
 */

import type { RunConfig } from '@quorum/sim';
import type { FaultOption } from '@quorum/sim/exploration';

/** The title of each kind of round, and the time that players have to vote. */
export const ROUND_KINDS = {
  next: { title: 'What happens next?', durationMs: 60_000 },
  rule: { title: 'Which rule is missing?', durationMs: 120_000 },
  duel: { title: 'Chaos duel', durationMs: 60_000 },
  incident: { title: 'Incident', durationMs: 600_000 },
} as const;

export type RoundKind = keyof typeof ROUND_KINDS;

export interface PuzzleRequest {
  readonly kind: RoundKind;
  readonly seed: number;
  /** The id of a scenario or an incident. */
  readonly subject?: string;
  /** The subjects of earlier rounds, oldest first. They are chosen last. */
  readonly playedSubjects?: readonly string[];
}

export interface RoundPuzzle {
  readonly kind: RoundKind;
  readonly subject: string;
  /** The id of the same question in quizzes and the exam, if it appears there. */
  readonly question?: string;
  /** Neither this scene nor the prompt may reveal the answer. */
  readonly scene: RoundImageSpec;
  /** Like all text in a puzzle, this is Markdown. */
  readonly prompt: string;
  readonly options: readonly PuzzleOption[];
  readonly explanation: string;
  /** The evidence that players can request. Only incidents have it. */
  readonly clues?: readonly IncidentClue[];
}

export interface PuzzleOption {
  readonly text: string;
  /** The credit for this option, from 0 to 1. The correct or best option earns 1. */
  readonly credit: number;
  /** Describes the result of this option, or why it is wrong. */
  readonly outcome: string;
  /** The scene to show if this option wins the round. */
  readonly scene: RoundImageSpec;
  /** The fault to inject. Only duels have it. */
  readonly move?: FaultOption;
}

interface IncidentClue {
  readonly title: string;
  readonly lines: readonly string[];
  readonly scene?: RoundImageSpec;
}

/** The data from which one of a round's images is rendered. */
export type RoundImageSpec = RunImageSpec | IncidentImageSpec;

export interface RunImageSpec {
  readonly runConfig: RunConfig;
  /** Events after this time, in microseconds, are hidden. */
  readonly until?: number;
  /** `headline`, `to` (the end of the time axis in microseconds) and `span` override the run's own values. */
  readonly headline?: string;
  readonly to?: number;
  readonly span?: { readonly from: number; readonly to: number; readonly label: string };
  /** Hides the run config and the footer, which would reveal the answer. */
  readonly hidesAnswer?: true;
}

/**
 * Selects the graphs to show: the initial alarm, one piece of evidence (`clue`), or a comparison with and
 * without one `change`.
 */
export interface IncidentImageSpec {
  readonly incident: string;
  readonly seed: number;
  readonly clue?: number;
  readonly change?: number;
}

/** Returns a seed that is short enough to type. */
export const pickShortSeed = (random: () => number): number => 1 + Math.floor(random() * 9999);

export const ensureTrailingPeriod = (text: string): string => `${text.replace(/\.$/, '')}.`;
