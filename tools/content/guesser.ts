// biome-ignore-all lint/style/noNonNullAssertion: The training loops index parallel numeric arrays of equal length.
/**
 * Models a test taker who relies only on surface cues, using a conditional logit (McFadden 1974) with a ridge
 * penalty, cross-validated by question. It selects its highest-rated options, as many as were most often
 * correct in the training data. Like a learner, it is scored all or nothing. The results are deterministic.
 */

import { createRandomStream } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { sum, sumBy } from 'es-toolkit/math';
import { findOptionCues, type MultipleChoiceItem } from './cues.ts';

/** The guesser's hit rate may exceed chance by at most this much. */
export const MAX_GUESSER_ADVANTAGE = 0.05;

const FOLDS = 10;
/** Cross-validation is repeated with different folds so that the result does not depend on one split. */
const REPEATS = 5;
const GRADIENT_STEPS = 120;
/** This penalty corresponds to a standard normal prior on each weight. */
const RIDGE_PENALTY = 1;

export interface GuesserResult {
  readonly item: MultipleChoiceItem;
  /** The fraction of repeats in which the guesser answered correctly without training on this question. */
  readonly hitRate: number;
  /** The probability of answering correctly by picking a valid answer at random. */
  readonly chanceRate: number;
}

interface TrainingRow {
  readonly item: MultipleChoiceItem;
  /** The cue indexes of each option. */
  readonly cues: readonly (readonly number[])[];
  readonly correctCount: number;
}

export const countCorrectOptions = ({ options }: MultipleChoiceItem): number =>
  options.filter((option) => option.isCorrect).length;
const rateOptions = ({ cues }: TrainingRow, weights: Float64Array): number[] =>
  cues.map((optionCues) => sumBy(optionCues, (cue) => weights[cue]!));

/** Measures how often each item can be guessed from cues alone. All items must be of the same kind. */
export function crossValidateGuesser(items: readonly MultipleChoiceItem[]): GuesserResult[] {
  const names = items.map(findOptionCues);
  const vocabulary = [...new Set(names.flat(2))];
  const rows = items.map((item, i) => ({
    item,
    cues: getElementOrThrow(names, i).map((optionCues) => optionCues.map((name) => vocabulary.indexOf(name))),
    correctCount: countCorrectOptions(item),
  }));
  const hits = rows.map(() => 0);
  for (let repeat = 0; repeat < REPEATS; repeat++) {
    const folds = items.map(({ id }) => Math.floor(createRandomStream(repeat, id)() * FOLDS));
    for (const fold of new Set(folds)) {
      const trainingRows = rows.filter((_, i) => folds[i] !== fold);
      const weights = fitWeights(trainingRows, vocabulary.length);
      const selectionCount = findMode(trainingRows.map((row) => row.correctCount));
      for (const [i, row] of rows.entries())
        if (
          folds[i] === fold &&
          selectionCount === row.correctCount &&
          ranksCorrectOptionsFirst(row, weights, repeat)
        )
          hits[i]!++;
    }
  }
  return items.map((item, i) => ({
    item,
    hitRate: hits[i]! / REPEATS,
    chanceRate: 1 / (item.kind === 'choice' ? item.options.length : 2 ** item.options.length - 2),
  }));
}

function fitWeights(rows: readonly TrainingRow[], size: number): Float64Array {
  const weights = new Float64Array(size);
  for (let step = 0; step < GRADIENT_STEPS; step++) {
    const gradient = weights.map((weight) => -RIDGE_PENALTY * weight);
    for (const row of rows) {
      const odds = rateOptions(row, weights).map(Math.exp);
      const total = sum(odds);
      row.cues.forEach((optionCues, i) => {
        const error = (row.item.options[i]!.isCorrect ? 1 / row.correctCount : 0) - odds[i]! / total;
        for (const cue of optionCues) gradient[cue]! += error;
      });
    }
    for (let cue = 0; cue < size; cue++) weights[cue]! += gradient[cue]! / (rows.length + RIDGE_PENALTY);
  }
  return weights;
}

/** Ties are broken randomly so that the order of options in the file has no effect. */
function ranksCorrectOptionsFirst(row: TrainingRow, weights: Float64Array, repeat: number): boolean {
  const ratings = rateOptions(row, weights);
  return row.item.options
    .map(({ text, isCorrect }, i) => ({
      isCorrect,
      rating: ratings[i]!,
      tieBreaker: createRandomStream(repeat, row.item.id + text)(),
    }))
    .sort((a, b) => b.rating - a.rating || a.tieBreaker - b.tieBreaker)
    .slice(0, row.correctCount)
    .every(({ isCorrect }) => isCorrect);
}

function findMode(values: readonly number[]): number | undefined {
  const countOccurrences = (value: number) => values.filter((other) => other === value).length;
  return [...new Set(values)].sort((a, b) => countOccurrences(b) - countOccurrences(a) || a - b)[0];
}

/** Returns the mean hit rate and chance rate, from 0 to 1. Both are NaN for an empty list. */
export const averageGuesserResults = (guesses: readonly GuesserResult[]) => ({
  hit: sum(guesses.map((result) => result.hitRate)) / guesses.length,
  chance: sum(guesses.map((result) => result.chanceRate)) / guesses.length,
});

/** A cue that correlates with correct options or with incorrect ones. */
export interface RevealingCue {
  readonly cue: string;
  /**
   * The number of options that have the cue while another option of their question does not. The next fields
   * count how many of those are correct and how many would be by chance.
   */
  options: number;
  right: number;
  expected: number;
  variance: number;
  /**
   * The IDs of questions in which the cue marks more (`above`) or fewer (`below`) correct options than
   * expected.
   */
  readonly above: string[];
  readonly below: string[];
}

/** Returns the cues that are at least two hypergeometric standard deviations from chance, strongest first. */
export function findRevealingCues(items: readonly MultipleChoiceItem[]): RevealingCue[] {
  const found = new Map<string, RevealingCue>();
  for (const item of items) {
    const cues = findOptionCues(item);
    const [optionCount, share] = [cues.length, countCorrectOptions(item) / cues.length];
    for (const cue of new Set(cues.flat())) {
      const marked = item.options.filter((_, i) => getElementOrThrow(cues, i).includes(cue));
      if (marked.length === optionCount) continue;
      const stats = found.get(cue) ?? {
        cue,
        options: 0,
        right: 0,
        expected: 0,
        variance: 0,
        above: [],
        below: [],
      };
      const [right, expected] = [marked.filter((option) => option.isCorrect).length, marked.length * share];
      stats.options += marked.length;
      stats.right += right;
      stats.expected += expected;
      stats.variance += (expected * (1 - share) * (optionCount - marked.length)) / (optionCount - 1);
      if (right !== expected) (right > expected ? stats.above : stats.below).push(item.id);
      found.set(cue, stats);
    }
  }
  const getZScore = ({ right, expected, variance }: RevealingCue) =>
    Math.abs(right - expected) / Math.sqrt(variance);
  return [...found.values()]
    .filter((stats) => stats.options >= 5 && getZScore(stats) >= 2)
    .sort((a, b) => getZScore(b) - getZScore(a));
}
