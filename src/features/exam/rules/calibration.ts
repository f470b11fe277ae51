/**
 * Estimates item difficulties from answers. Each item has a posterior that starts at its nominal level, and
 * each candidate's ability is estimated from their other answers.
 *
 * The candidates' ability distribution is estimated first, by expectation-maximization (Mislevy 1984,
 * "Estimating latent distributions"), and the mean difficulty is held fixed. Otherwise a strong group would
 * make every item look easy.
 */
import { setImmediate } from 'node:timers/promises';
import { meanBy } from 'es-toolkit/math';
import {
  ABILITY_GRID,
  type AbilityEstimate,
  applyBayesUpdate,
  computeAbilityMeanAndError,
  computeAbilityPosterior,
  computeResponseLikelihood,
  createGaussianAbilityWeights,
  POPULATION_ABILITY_PRIOR,
  type ScoredIrtResponse,
} from './ability.ts';
import { type ExamItem, getPriorDifficulty, type ItemDifficulties } from './items.ts';

/** With fewer attempts, a strong group cannot be distinguished from easy items. */
const MIN_ATTEMPTS = 30;
const EM_ITERATIONS = 8;

// biome-ignore lint/style/noNonNullAssertion: This inner loop multiplies arrays of the same length.
const multiplyWeights = (a: readonly number[], b: readonly number[]) => a.map((weight, i) => weight * b[i]!);

/**
 * Estimates the difficulty of every answered item, yielding to the event loop after each attempt. The result
 * is empty if there are too few attempts.
 */
export async function calibrateExamItemDifficulties(
  attempts: readonly (readonly (Pick<ExamItem, 'id' | 'level'> & ScoredIrtResponse)[])[],
): Promise<ItemDifficulties> {
  if (attempts.length < MIN_ATTEMPTS) return new Map();
  const candidates = [];
  for (const attempt of attempts) {
    const responses = attempt.map((one) => ({ ...one, ...getPriorDifficulty(one.level) }));
    candidates.push({
      responses,
      evidence: computeAbilityPosterior(
        responses,
        ABILITY_GRID.map(() => 1),
      ),
    });
    await setImmediate();
  }
  const group = createGaussianAbilityWeights(
    await estimatePopulation(candidates.map(({ evidence }) => evidence)),
  );
  const items = new Map<string, { initialDifficulty: number; weights: number[] }>();
  for (const { responses, evidence } of candidates) {
    const abilityWeights = multiplyWeights(evidence, group);
    for (const response of responses) {
      const { id, difficulty: initialDifficulty, difficultyStdDev, guessing, right } = response;
      const ability = computeAbilityMeanAndError(
        applyBayesUpdate(abilityWeights, (x) => 1 / computeResponseLikelihood(response, x)),
      );
      const prior =
        items.get(id)?.weights ??
        createGaussianAbilityWeights({ mean: initialDifficulty, standardError: difficultyStdDev });
      const weights = applyBayesUpdate(prior, (difficulty) =>
        computeResponseLikelihood(
          { difficulty, difficultyStdDev: ability.standardError, guessing, right },
          ability.mean,
        ),
      );
      items.set(id, { initialDifficulty, weights });
    }
    await setImmediate();
  }
  const estimates = [...items].map(([id, { initialDifficulty, weights }]) => ({
    id,
    from: initialDifficulty,
    ...computeAbilityMeanAndError(weights),
  }));
  const drift = meanBy(estimates, (one) => one.mean - one.from);
  return new Map(
    estimates.map((one) => [one.id, { difficulty: one.mean - drift, difficultyStdDev: one.standardError }]),
  );
}

async function estimatePopulation(evidence: readonly (readonly number[])[]): Promise<AbilityEstimate> {
  let group = POPULATION_ABILITY_PRIOR;
  for (let iteration = 0; iteration < EM_ITERATIONS; iteration++) {
    const prior = createGaussianAbilityWeights(group);
    const estimates = evidence.map((one) => computeAbilityMeanAndError(multiplyWeights(one, prior)));
    const center = meanBy(estimates, (one) => one.mean);
    group = {
      mean: center,
      standardError: Math.sqrt(meanBy(estimates, (one) => one.standardError ** 2 + (one.mean - center) ** 2)),
    };
    await setImmediate();
  }
  return group;
}
