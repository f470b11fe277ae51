/**
 * Simulates examinees of known ability taking the real exam. The true item difficulties are unknown, so they
 * are drawn at random.
 */
import { join } from 'node:path';
import { createRandomStream, sampleStandardNormal } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { mean } from 'es-toolkit/math';
import { loadQuestionBank } from '../src/content/questions/bank.ts';
import {
  createQuestionGeneratorRegistry,
  isGeneratedQuestionId,
} from '../src/content/questions/generated.ts';
import {
  type AbilityEstimate,
  computeAbilityMeanAndError,
  computeAbilityPosterior,
  computeCorrectProbability,
  computeFisherInformation,
  POPULATION_ABILITY_PRIOR,
  type ScoredIrtResponse,
  toScaledScore,
} from '../src/features/exam/ability.ts';
import { calibrateExamItemDifficulties } from '../src/features/exam/calibration.ts';
import {
  EXAM_RULES,
  filterEligibleExamItems,
  findOverexposedItemIds,
  KIND_SHARES,
  selectNextExamItem,
  shouldEndExam,
} from '../src/features/exam/item-selection.ts';
import { buildExamItemPool, type ExamItem } from '../src/features/exam/items.ts';
import { loadScenarios, projectRoot } from '../src/infra/content-loader.ts';
import type { BenchmarkResult } from './result.ts';

const EXAMINEES = 1000;
const EXAMINEES_PER_PROFILE = 100;
/**
 * True difficulties are drawn several times, because a single draw shifts the ratio of test lengths by
 * several points.
 */
const BANK_SEEDS = [1, 2, 3, 4];
/** The standard deviation of the difference between an item's true and assumed difficulty. */
const DIFFICULTY_ERROR_LOGITS = 0.7;
/** A fixed test runs for this many items and is evaluated at every length. */
const MAX_FIXED_TEST_LENGTH = 64;

interface SimulatedAttempt {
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
 * model with a rule that says whether an item is answered correctly.
 */
export function simulateExamCohort(
  pool: readonly ExamItem[],
  bank: number,
  examineeCount: number,
  {
    fixed,
    stronger = 0,
    answer,
  }: {
    fixed?: (item: ExamItem) => number;
    stronger?: number;
    answer?: (item: ExamItem, random: () => number) => boolean;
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
      fixed ? attempt.items.length < MAX_FIXED_TEST_LENGTH : !shouldEndExam(attempt.items.length, estimate)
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
const getPercentMatching = <T>(values: readonly T[], predicate: (entry: T) => boolean) =>
  (100 * values.filter(predicate).length) / values.length;
const getMeanLength = (attempts: readonly SimulatedAttempt[]) =>
  mean(attempts.map(({ items }) => items.length));

/** Returns the percentage of attempts that included the most frequently used item in the pool. */
export const getMaxItemExposure = (attempts: readonly SimulatedAttempt[], pool: readonly ExamItem[]) =>
  Math.max(
    ...pool.map(({ id }) =>
      getPercentMatching(attempts, ({ items }) => items.some((entry) => entry.id === id)),
    ),
  );

/**
 * Returns the interpolated test length at which a decreasing metric reaches its goal, or NaN if it never
 * does.
 */
function findLengthReachingGoal(getMetric: (index: number) => number, goal: number): number {
  for (let index = 1; index < MAX_FIXED_TEST_LENGTH; index++)
    if (getMetric(index) <= goal)
      return index + (getMetric(index - 1) - goal) / (getMetric(index - 1) - getMetric(index));
  return Number.NaN;
}

export async function loadExamItemPool(): Promise<ExamItem[]> {
  return buildExamItemPool({
    bank: await loadQuestionBank(join(projectRoot, 'questions')),
    generators: createQuestionGeneratorRegistry(await loadScenarios(), async () => undefined),
  });
}

const createResult = (name: string, value: number, unit: string, max?: number): BenchmarkResult => ({
  name,
  value,
  unit,
  ...(max !== undefined && { target: `≤ ${max}`, ok: value <= max }),
});

const getFinalEstimate = ({ estimates }: SimulatedAttempt) => getElementOrThrow(estimates, -1);
const getPassPercent = (attempts: readonly SimulatedAttempt[]) =>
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

function measureContentBalance(
  pool: readonly ExamItem[],
  attempts: readonly SimulatedAttempt[],
): BenchmarkResult[] {
  return [
    ...measureKindShares(pool, attempts).flatMap(({ kind, inPool, asked }) => [
      createResult(`${kind} questions in the pool`, inPool, '%'),
      createResult(`${kind} questions asked`, asked, '%'),
    ]),
    ...[false, true].flatMap((guesses) =>
      simulatePartialKnowledge(pool, EXAMINEES_PER_PROFILE, guesses).flatMap(
        ({ name, knownPercent, score, passPercent }) => {
          const profile = `knows ${name} (${Math.round(knownPercent)}% of the pool)${guesses ? ' and guesses' : ''}`;
          return [
            createResult(`${profile}, score`, score, 'points'),
            createResult(
              `${profile}, passes`,
              passPercent,
              '%',
              knownPercent < 50 && !guesses ? 0 : undefined,
            ),
          ];
        },
      ),
    ),
  ];
}

export async function benchmarkAdaptiveExam(): Promise<BenchmarkResult[]> {
  const pool = await loadExamItemPool();
  const cohorts = BANK_SEEDS.map((bank) => simulateExamCohort(pool, bank, EXAMINEES));
  const attempts = cohorts.flat();
  const isClassifiedCorrectly = (entry: SimulatedAttempt) =>
    getFinalEstimate(entry).mean >= EXAM_RULES.passMark === entry.ability >= EXAM_RULES.passMark;
  const isFarFromPassMark = ({ ability }: SimulatedAttempt) => Math.abs(ability - EXAM_RULES.passMark) >= 0.5;
  const presentedItems = attempts.flatMap(({ items }) => items);
  const getHighestExposure = (varies: boolean) =>
    Math.max(
      ...cohorts.map((entry) =>
        getMaxItemExposure(
          entry,
          pool.filter((item) => item.variesByRun === varies),
        ),
      ),
    );
  return [
    createResult(
      `test length, ${BANK_SEEDS.length} banks × ${EXAMINEES} examinees`,
      getMeanLength(attempts),
      'mean',
    ),
    createResult('bias', mean(getAbilityEstimateErrors(attempts)), 'logits'),
    createResult(
      'bias for abilities above +1.5',
      mean(getAbilityEstimateErrors(attempts.filter(({ ability }) => ability > 1.5))),
      'logits',
    ),
    createResult('actual error', computeRootMeanSquare(getAbilityEstimateErrors(attempts)), 'logits'),
    createResult(
      'reported standard error',
      computeRootMeanSquare(getReportedStandardErrors(attempts)),
      'logits',
    ),
    createResult(
      'abilities within the 95% confidence interval',
      getPercentMatching(
        attempts,
        (entry) =>
          Math.abs(getFinalEstimate(entry).mean - entry.ability) <=
          1.96 * getFinalEstimate(entry).standardError,
      ),
      '%',
    ),
    createResult('pass/fail accuracy', getPercentMatching(attempts, isClassifiedCorrectly), '%'),
    createResult(
      'pass/fail accuracy within half a logit of the pass mark',
      getPercentMatching(
        attempts.filter((entry) => !isFarFromPassMark(entry)),
        isClassifiedCorrectly,
      ),
      '%',
    ),
    createResult(
      'pass/fail accuracy farther from the pass mark',
      getPercentMatching(attempts.filter(isFarFromPassMark), isClassifiedCorrectly),
      '%',
    ),
    ...[1, -1].map((side) =>
      createResult(
        `pass rate a logit or more ${side > 0 ? 'above' : 'below'} the pass mark`,
        getPassPercent(attempts.filter(({ ability }) => side * (ability - EXAM_RULES.passMark) >= 1)),
        '%',
      ),
    ),
    createResult(
      'items generated from simulation runs',
      getPercentMatching(presentedItems, ({ id }) => isGeneratedQuestionId(id)),
      '%',
    ),
    createResult(
      'items whose answer depends on the run',
      getPercentMatching(presentedItems, ({ variesByRun }) => variesByRun === true),
      '%',
    ),
    createResult('maximum item exposure', getHighestExposure(false), '%', 100 * EXAM_RULES.maxExposureRate),
    createResult('maximum exposure of a generator whose answer varies', getHighestExposure(true), '%'),
    ...measureContentBalance(pool, attempts),
    ...compareWithFixedTests(pool, attempts),
    ...(await measureCalibration(pool, getElementOrThrow(cohorts, 0))),
  ];
}

function compareWithFixedTests(
  pool: readonly ExamItem[],
  adaptive: readonly SimulatedAttempt[],
): BenchmarkResult[] {
  const fixed = BANK_SEEDS.flatMap((bank) => simulateExamCohort(pool, bank, EXAMINEES, { fixed: () => 0 }));
  const peaked = simulateExamCohort(pool, 1, EXAMINEES, {
    fixed: (item) => computeFisherInformation(item, 0),
  });
  const findLengthAtSameError = (attempts: readonly SimulatedAttempt[]) =>
    findLengthReachingGoal(
      (index) => computeRootMeanSquare(getReportedStandardErrors(attempts, index)),
      computeRootMeanSquare(getReportedStandardErrors(adaptive)),
    );
  const createComparisonRows = (name: string, length: number, max?: number) => [
    createResult(`fixed test, ${name}`, length, 'items'),
    createResult(`adaptive ÷ fixed, ${name}`, (100 * getMeanLength(adaptive)) / length, '%', max),
  ];
  return [
    ...createComparisonRows(
      'equal actual error',
      findLengthReachingGoal(
        (index) => computeRootMeanSquare(getAbilityEstimateErrors(fixed, index)),
        computeRootMeanSquare(getAbilityEstimateErrors(adaptive)),
      ),
      70,
    ),
    ...createComparisonRows('equal reported standard error', findLengthAtSameError(fixed), 70),
    ...createComparisonRows(
      '95% reach the target standard error',
      findLengthReachingGoal(
        (index) =>
          getPercentMatching(
            getReportedStandardErrors(fixed, index),
            (error) => error > EXAM_RULES.targetStandardError,
          ),
        5,
      ),
    ),
    ...createComparisonRows('most informative items only, no exposure limit', findLengthAtSameError(peaked)),
  ];
}

async function measureCalibration(
  pool: readonly ExamItem[],
  first: readonly SimulatedAttempt[],
): Promise<BenchmarkResult[]> {
  const calibration = await calibrateExamItemDifficulties(first.map(({ items }) => items));
  const after = pool.map((item) => ({ ...item, ...calibration.get(item.id) }));
  const getDifficultyError = (items: readonly ExamItem[]) =>
    computeRootMeanSquare(
      items
        .filter(({ id }) => calibration.has(id))
        .map((item) => item.difficulty - getTrueItemDifficulty(item, 1)),
    );
  return [
    createResult('difficulty error before calibration', getDifficultyError(pool), 'logits'),
    createResult(`difficulty error after ${EXAMINEES} attempts`, getDifficultyError(after), 'logits'),
    createResult(
      'test length after calibration',
      getMeanLength(simulateExamCohort(after, 1, EXAMINEES)),
      'mean',
    ),
  ];
}
