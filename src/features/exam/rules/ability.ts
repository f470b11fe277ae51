// biome-ignore-all lint/style/noNonNullAssertion: The numeric inner loops index arrays that all have the length of the grid.

/**
 * The three-parameter logistic model (Birnbaum, in Lord & Novick 1968, ch. 17). A candidate with ability θ
 * answers correctly with probability P = c + (1 − c) / (1 + exp(−a (θ − b))).
 *
 * Ability is estimated as the posterior mean on a grid, and its standard error as the posterior standard
 * deviation (Bock & Mislevy 1982, "Adaptive EAP estimation of ability"). All values are in logits.
 */
import { sum } from 'es-toolkit/math';
import type { IrtQuestionParameters } from './records.ts';

export interface ScoredIrtResponse extends IrtQuestionParameters {
  readonly right: boolean;
}

export interface AbilityEstimate {
  readonly mean: number;
  readonly standardError: number;
}

export const ABILITY_GRID: readonly number[] = Array.from({ length: 121 }, (_, i) => (i - 60) / 10);
export const POPULATION_ABILITY_PRIOR: AbilityEstimate = { mean: 0, standardError: 1 };

/**
 * Uncertainty about an item's difficulty flattens its response curve, by (16√3 / 15π)² times the variance
 * (Zeger, Liang & Albert 1988). Without this correction, the reported standard error would be too small.
 */
const getEffectiveSlope = ({ discrimination: a = 1, difficultyStdDev }: IrtQuestionParameters): number =>
  a / Math.sqrt(1 + 0.346 * (a * difficultyStdDev) ** 2);

export const computeCorrectProbability = (item: IrtQuestionParameters, ability: number): number =>
  item.guessing +
  (1 - item.guessing) / (1 + Math.exp(-getEffectiveSlope(item) * (ability - item.difficulty)));

export const computeResponseLikelihood = (response: ScoredIrtResponse, ability: number): number =>
  response.right
    ? computeCorrectProbability(response, ability)
    : 1 - computeCorrectProbability(response, ability);

/** Computes an item's Fisher information at the given ability (Lord 1980, ch. 5). */
export function computeFisherInformation(item: IrtQuestionParameters, ability: number): number {
  const p = computeCorrectProbability(item, ability);
  return ((getEffectiveSlope(item) * (p - item.guessing)) / (1 - item.guessing)) ** 2 * ((1 - p) / p);
}

/** Returns an unnormalized normal distribution, with one weight per point of `ABILITY_GRID`. */
export const createGaussianAbilityWeights = ({ mean, standardError }: AbilityEstimate): number[] =>
  ABILITY_GRID.map((x) => Math.exp(-(((x - mean) / standardError) ** 2) / 2));

/**
 * Applies Bayes' rule to weights over `ABILITY_GRID`. It rescales at every step, because a long history would
 * otherwise underflow.
 */
export function applyBayesUpdate(weights: readonly number[], likelihoodAt: (x: number) => number): number[] {
  const total = sum(weights);
  return weights.map((weight, i) => (weight / total) * likelihoodAt(ABILITY_GRID[i]!));
}

export const computeAbilityPosterior = (
  responses: readonly ScoredIrtResponse[],
  prior = createGaussianAbilityWeights(POPULATION_ABILITY_PRIOR),
): number[] =>
  responses.reduce(
    (weights, response) => applyBayesUpdate(weights, (x) => computeResponseLikelihood(response, x)),
    prior,
  );

export function computeAbilityMeanAndError(weights: readonly number[]): AbilityEstimate {
  let [sum, firstMoment, secondMoment] = [0, 0, 0];
  weights.forEach((weight, i) => {
    sum += weight;
    firstMoment += weight * ABILITY_GRID[i]!;
    secondMoment += weight * ABILITY_GRID[i]! ** 2;
  });
  const mean = firstMoment / sum;
  return { mean, standardError: Math.sqrt(Math.max(0, secondMoment / sum - mean ** 2)) };
}

export const estimateAbility = (responses: readonly ScoredIrtResponse[]): AbilityEstimate =>
  computeAbilityMeanAndError(computeAbilityPosterior(responses));

/**
 * Converts logits to the score shown to users. A candidate at 500 knows half of the level 3 questions, and
 * every 100 points add one level.
 */
export const toScaledScore = (logits: number): number => Math.floor(500 + 100 * logits);

/** Converts an estimate to a scaled score with its 95% interval. */
export const toScoreInterval = ({ mean, standardError }: AbilityEstimate) => ({
  score: toScaledScore(mean),
  low: toScaledScore(mean - 1.96 * standardError),
  high: toScaledScore(mean + 1.96 * standardError),
});
