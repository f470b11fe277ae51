import { getElementOrThrow } from '@quorum/util';
import { mean } from 'es-toolkit/math';
import { isGeneratedQuestionId } from '../src/content/questions/generated.ts';
import { computeFisherInformation } from '../src/features/exam/rules/ability.ts';
import { calibrateExamItemDifficulties } from '../src/features/exam/rules/calibration.ts';
import { EXAM_RULES } from '../src/features/exam/rules/item-selection.ts';
import type { ExamItem } from '../src/features/exam/rules/items.ts';
import {
  computeRootMeanSquare,
  EXAMINEES,
  getAbilityEstimateErrors,
  getFinalEstimate,
  getMaxItemExposure,
  getPassPercent,
  getPercentMatching,
  getReportedStandardErrors,
  getTrueItemDifficulty,
  loadExamItemPool,
  MAX_FIXED_TEST_LENGTH,
  measureKindShares,
  type SimulatedAttempt,
  simulateExamCohort,
  simulatePartialKnowledge,
} from '../tests/support/exam/exam-cohorts.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';

const EXAMINEES_PER_PROFILE = 100;
/**
 * True difficulties are drawn several times, because a single draw shifts the ratio of test lengths by
 * several points.
 */
const BANK_SEEDS = [1, 2, 3, 4];

/** A test of the score's precision, and not of pass or fail, stops at this standard error, in logits. */
const TARGET_STANDARD_ERROR = 0.45;

/** Returns the percentage of pass or fail decisions that are right after the answer at this index, or after the last. */
const getAccuracy = (attempts: readonly SimulatedAttempt[], index = -1) =>
  getPercentMatching(
    attempts,
    ({ estimates, ability }) =>
      getElementOrThrow(estimates, index).mean >= EXAM_RULES.passMark === ability >= EXAM_RULES.passMark,
  );

const getMeanLength = (attempts: readonly SimulatedAttempt[]) =>
  mean(attempts.map(({ items }) => items.length));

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

const createResult = (name: string, value: number, unit: string, max?: number): BenchmarkResult => ({
  name,
  value,
  unit,
  ...(max !== undefined && { target: `≤ ${max}`, ok: value <= max }),
});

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
  const isFarFromPassMark = ({ ability }: SimulatedAttempt) => Math.abs(ability - EXAM_RULES.passMark) >= 0.5;
  const presentedItems = attempts.flatMap(({ items }) => items);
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
    createResult('pass/fail accuracy', getAccuracy(attempts), '%'),
    createResult(
      'pass/fail accuracy within half a logit of the pass mark',
      getAccuracy(attempts.filter((entry) => !isFarFromPassMark(entry))),
      '%',
    ),
    createResult(
      'pass/fail accuracy farther from the pass mark',
      getAccuracy(attempts.filter(isFarFromPassMark)),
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
    createResult(
      'items that have a twin',
      getPercentMatching(presentedItems, ({ isUnseenPair }) => isUnseenPair === true),
      '%',
    ),
    createResult(
      'maximum item exposure',
      Math.max(...cohorts.map((entry) => getMaxItemExposure(entry, pool))),
      '%',
      100 * EXAM_RULES.maxExposureRate,
    ),
    ...measureContentBalance(pool, attempts),
    ...compareWithPrecisionRule(pool, attempts),
    ...compareWithFixedTests(pool, attempts),
    ...(await measureCalibration(pool, getElementOrThrow(cohorts, 0))),
  ];
}

/** Compares the stopping rule with going on to the target standard error, for 18 to 45 questions. */
function compareWithPrecisionRule(
  pool: readonly ExamItem[],
  attempts: readonly SimulatedAttempt[],
): BenchmarkResult[] {
  const precise = BANK_SEEDS.flatMap((bank) =>
    simulateExamCohort(pool, bank, EXAMINEES, {
      shouldEnd: ({ length }, _pool, { standardError }) =>
        length >= 45 || (length >= EXAM_RULES.minAnswers && standardError <= TARGET_STANDARD_ERROR),
    }),
  );
  const clearCases = attempts.filter(({ ability }) => Math.abs(ability - EXAM_RULES.passMark) >= 1);
  return [
    createResult('test length a logit or more from the pass mark', getMeanLength(clearCases), 'mean', 25),
    createResult(
      'those tests with more than 25 questions',
      getPercentMatching(clearCases, ({ items }) => items.length > 25),
      '%',
    ),
    createResult(
      'all tests with more than 25 questions',
      getPercentMatching(attempts, ({ items }) => items.length > 25),
      '%',
    ),
    createResult('test length when stopping for precision', getMeanLength(precise), 'mean'),
    createResult('pass/fail accuracy when stopping for precision', getAccuracy(precise), '%'),
    createResult(
      'accuracy lost by stopping early',
      getAccuracy(precise) - getAccuracy(attempts),
      'points',
      1,
    ),
  ];
}

/** These have no targets, because the exam aims at a right decision with balanced content rather than a precise score. */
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
  const createComparisonRows = (name: string, length: number) => [
    createResult(`fixed test, ${name}`, length, 'items'),
    createResult(`adaptive ÷ fixed, ${name}`, (100 * getMeanLength(adaptive)) / length, '%'),
  ];
  return [
    createResult(
      'pass/fail accuracy of a fixed test of the same length',
      getAccuracy(fixed, Math.round(getMeanLength(adaptive)) - 1),
      '%',
    ),
    ...createComparisonRows(
      'equal actual error',
      findLengthReachingGoal(
        (index) => computeRootMeanSquare(getAbilityEstimateErrors(fixed, index)),
        computeRootMeanSquare(getAbilityEstimateErrors(adaptive)),
      ),
    ),
    ...createComparisonRows('equal reported standard error', findLengthAtSameError(fixed)),
    ...createComparisonRows(
      '95% reach the target standard error',
      findLengthReachingGoal(
        (index) =>
          getPercentMatching(
            getReportedStandardErrors(fixed, index),
            (error) => error > TARGET_STANDARD_ERROR,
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
