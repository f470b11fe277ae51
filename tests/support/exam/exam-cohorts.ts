/** Simulates examinees of known ability. The true item difficulties are unknown, so they are drawn at random. */
import { join } from 'node:path';
import { createRandomStream, sampleStandardNormal } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { mean } from 'es-toolkit/math';
import { loadQuestionBank } from '../../../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../../../src/content/questions/generated.ts';
import {
  type AbilityEstimate,
  computeAbilityMeanAndError,
  computeAbilityPosterior,
  computeCorrectProbability,
  computeFisherInformation,
  POPULATION_ABILITY_PRIOR,
  type ScoredIrtResponse,
  toScaledScore,
} from '../../../src/features/exam/rules/ability.ts';
import {
  EXAM_RULES,
  filterEligibleExamItems,
  findOverexposedItemIds,
  KIND_SHARES,
  selectNextExamItem,
  shouldEndExam,
} from '../../../src/features/exam/rules/item-selection.ts';
import { buildExamItemPool, type ExamItem } from '../../../src/features/exam/rules/items.ts';
import { loadScenarios, projectRoot } from '../../../src/infra/content-loader.ts';

export const EXAMINEES = 1000;

/** The standard deviation of the difference between an item's true and assumed difficulty. */
const DIFFICULTY_ERROR_LOGITS = 0.7;

/** A fixed test runs for this many items and is evaluated at every length. */
export const MAX_FIXED_TEST_LENGTH = 64;

export interface SimulatedAttempt {
  readonly ability: number;
  readonly items: (ExamItem & ScoredIrtResponse)[];
  /** The ability estimate after each answer. */
  readonly estimates: AbilityEstimate[];
}

export const computeRootMeanSquare = (values: readonly number[]) => Math.sqrt(mean(values.map((x) => x * x)));

export const getTrueItemDifficulty = ({ id, level }: ExamItem, bank: number) =>
  level - 3 + DIFFICULTY_ERROR_LOGITS * sampleStandardNormal(createRandomStream(bank, id));

/**
 * Simulates a group of examinees. `fixed` ranks items independently of the answers, which gives a nonadaptive
 * test with the same blueprint. `stronger` shifts the mean ability, in logits. `answer` replaces the response
 * model with a rule that says whether an item is answered correctly. `shouldEnd` replaces the stopping rule.
 */
export function simulateExamCohort(
  pool: readonly ExamItem[],
  bank: number,
  examineeCount: number,
  {
    fixed,
    stronger = 0,
    answer,
    shouldEnd = shouldEndExam,
  }: {
    fixed?: (item: ExamItem) => number;
    stronger?: number;
    answer?: (item: ExamItem, random: () => number) => boolean;
    shouldEnd?: typeof shouldEndExam;
  } = {},
): SimulatedAttempt[] {
  const attempts: SimulatedAttempt[] = [];
  for (let person = 0; person < examineeCount; person++) {
    const random = createRandomStream(bank, `examinee ${person}`);
    const attempt: SimulatedAttempt = {
      ability: stronger + sampleStandardNormal(random),
      items: [],
      estimates: [],
    };
    attempts.push(attempt);
    const availableItems = fixed
      ? pool
      : filterEligibleExamItems(
          pool,
          new Set(findOverexposedItemIds(attempts.slice(-EXAM_RULES.exposureWindow))),
        );
    let [weights, estimate] = [computeAbilityPosterior([]), POPULATION_ABILITY_PRIOR];
    while (
      fixed
        ? attempt.items.length < MAX_FIXED_TEST_LENGTH
        : !shouldEnd(attempt.items, availableItems, estimate)
    ) {
      const item = selectNextExamItem(
        availableItems,
        attempt.items,
        fixed ?? ((entry) => computeFisherInformation(entry, estimate.mean)),
        random,
      );
      if (!item) break;
      const right =
        answer?.(item, random) ??
        random() <
          computeCorrectProbability(
            { ...item, difficulty: getTrueItemDifficulty(item, bank), difficultyStdDev: 0 },
            attempt.ability,
          );
      attempt.items.push({ ...item, right });
      weights = computeAbilityPosterior(attempt.items.slice(-1), weights);
      estimate = computeAbilityMeanAndError(weights);
      attempt.estimates.push(estimate);
    }
  }
  return attempts;
}

export const getAbilityEstimateErrors = (attempts: readonly SimulatedAttempt[], index = -1) =>
  attempts.map((entry) => getElementOrThrow(entry.estimates, index).mean - entry.ability);

export const getReportedStandardErrors = (attempts: readonly SimulatedAttempt[], index = -1) =>
  attempts.map((entry) => getElementOrThrow(entry.estimates, index).standardError);

export const getPercentMatching = <T>(values: readonly T[], predicate: (entry: T) => boolean) =>
  (100 * values.filter(predicate).length) / values.length;

/** Returns the percentage of attempts that included the most frequently used item in the pool. */
export const getMaxItemExposure = (attempts: readonly SimulatedAttempt[], pool: readonly ExamItem[]) =>
  Math.max(
    ...pool.map(({ id }) =>
      getPercentMatching(attempts, ({ items }) => items.some((entry) => entry.id === id)),
    ),
  );

export async function loadExamItemPool(): Promise<ExamItem[]> {
  return buildExamItemPool({
    bank: await loadQuestionBank(join(projectRoot, 'questions')),
    generators: createQuestionGeneratorRegistry(await loadScenarios(), async () => undefined),
  });
}

export const getFinalEstimate = ({ estimates }: SimulatedAttempt) => getElementOrThrow(estimates, -1);

export const getPassPercent = (attempts: readonly SimulatedAttempt[]) =>
  getPercentMatching(attempts, (entry) => getFinalEstimate(entry).mean >= EXAM_RULES.passMark);

/** Returns each kind's percentage of the pool and of the questions asked. */
export function measureKindShares(pool: readonly ExamItem[], attempts: readonly SimulatedAttempt[]) {
  const asked = attempts.flatMap(({ items }) => items);
  return Object.keys(KIND_SHARES).map((kind) => ({
    kind,
    inPool: getPercentMatching(pool, (item) => item.kind === kind),
    asked: getPercentMatching(asked, (item) => item.kind === kind),
  }));
}

/**
 * Simulates examinees who know one kind of question, every kind but one, or one topic. They answer what they
 * know correctly at every level. Elsewhere they press "I don't know", or guess if `guesses` is set.
 */
export function simulatePartialKnowledge(pool: readonly ExamItem[], examineeCount: number, guesses = false) {
  const simulateProfile = (name: string, knows: (item: ExamItem) => boolean) => {
    const attempts = simulateExamCohort(pool, 1, examineeCount, {
      answer: (item, random) => knows(item) || (guesses && random() < item.guessing),
    });
    return {
      name,
      knownPercent: getPercentMatching(pool, knows),
      score: mean(attempts.map((entry) => toScaledScore(getFinalEstimate(entry).mean))),
      passPercent: getPassPercent(attempts),
    };
  };
  return [
    ...Object.keys(KIND_SHARES).flatMap((kind) => [
      simulateProfile(`only ${kind}`, (item) => item.kind === kind),
      simulateProfile(`all but ${kind}`, (item) => item.kind !== kind),
    ]),
    ...[...new Set(pool.map(({ topic }) => topic))].map((topic) =>
      simulateProfile(`only ${topic}`, (item) => item.topic === topic),
    ),
  ];
}
