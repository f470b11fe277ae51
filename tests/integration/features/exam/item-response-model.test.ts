import { mean } from 'es-toolkit/math';
import { expect, it } from 'vitest';
import { isGeneratedQuestionId } from '../../../../src/content/questions/generated.ts';
import { ABILITY_GRID, computeAbilityPosterior } from '../../../../src/features/exam/rules/ability.ts';
import { calibrateExamItemDifficulties } from '../../../../src/features/exam/rules/calibration.ts';
import { EXAM_RULES, shouldEndExam } from '../../../../src/features/exam/rules/item-selection.ts';
import { computeWilsonInterval } from '../../../../src/features/exam/rules/satisfaction.ts';
import {
  computeRootMeanSquare,
  EXAMINEES,
  getAbilityEstimateErrors,
  getMaxItemExposure,
  getReportedStandardErrors,
  getTrueItemDifficulty,
  loadExamItemPool,
  measureKindShares,
  simulateExamCohort,
  simulatePartialKnowledge,
} from '../../../support/exam/exam-cohorts.ts';

const pool = await loadExamItemPool();

/**
 * The expected values are the posterior mode and its standard error for the LSAT data under the two-parameter
 * model, as computed by R's `ltm` package (Rizopoulos 2006).
 */
it.each([
  ['00000', -1.895, 0.795],
  ['10111', 0.093, 0.831],
  ['11111', 0.606, 0.855],
])('matches the published ability estimate for response pattern %s', (pattern, mode, error) => {
  const slopes = [0.8254, 0.7229, 0.8905, 0.6886, 0.6575];
  const logPosterior = computeAbilityPosterior(
    [-3.3597, -1.3696, -0.2799, -1.8659, -3.1236].map((difficulty, i) => ({
      difficulty,
      discrimination: slopes[i],
      difficultyStdDev: 0,
      guessing: 0,
      right: pattern[i] === '1',
    })),
  ).map(Math.log);
  const peak = logPosterior.indexOf(Math.max(...logPosterior));
  const curvature = 2 * logPosterior[peak]! - logPosterior[peak - 1]! - logPosterior[peak + 1]!;
  expect(
    ABILITY_GRID[peak]! + (0.05 * (logPosterior[peak + 1]! - logPosterior[peak - 1]!)) / curvature,
  ).toBeCloseTo(mode, 2);
  expect(0.1 / Math.sqrt(curvature)).toBeCloseTo(error, 2);
});

it('reports an accurate standard error, follows the blueprint and limits item exposure', {
  tags: 'slow',
}, () => {
  // Only about 7% of examinees count as strong below, so a small cohort would leave their pass rate to chance.
  const attempts = simulateExamCohort(pool, 1, EXAMINEES);
  expect(
    Math.abs(
      computeRootMeanSquare(getAbilityEstimateErrors(attempts)) -
        computeRootMeanSquare(getReportedStandardErrors(attempts)),
    ),
  ).toBeLessThan(0.08);
  expect(getMaxItemExposure(attempts, pool)).toBeLessThanOrEqual(25);
  expect(
    new Set(
      attempts.map(({ items }) =>
        items
          .map(({ id }) => id)
          .sort()
          .join(),
      ),
    ).size,
  ).toBe(EXAMINEES);
  for (const { inPool, asked } of measureKindShares(pool, attempts))
    expect(Math.abs(asked - inPool)).toBeLessThan(5);
  const getPassRate = (group: typeof attempts) =>
    mean(group.map(({ estimates }) => Number(estimates.at(-1)!.mean >= EXAM_RULES.passMark)));
  expect(getPassRate(attempts.filter(({ ability }) => ability >= 1.5))).toBeGreaterThan(0.9);
  expect(getPassRate(attempts.filter(({ ability }) => ability <= -0.5))).toBeLessThan(0.03);
  const clearCases = attempts.filter(({ ability }) => Math.abs(ability - EXAM_RULES.passMark) >= 1);
  expect(mean(clearCases.map(({ items }) => Number(items.length <= 25)))).toBeGreaterThan(0.93);
  for (const { items } of attempts) {
    expect(new Set(items.map(({ topic }) => topic))).toEqual(new Set(pool.map(({ topic }) => topic)));
    expect(new Set(items.map(({ level }) => Math.sign(level - 3))).size).toBe(3);
  }
});

it('fails examinees who know one kind or one topic, and scores the others by how much they know', {
  tags: 'slow',
}, () => {
  const profiles = simulatePartialKnowledge(pool, 5);
  expect(profiles.filter(({ name, passPercent }) => name.startsWith('only') && passPercent > 0)).toEqual([]);
  const byKind = profiles.filter(({ name }) => /choice|multi|number/.test(name));
  expect(byKind.toSorted((a, b) => a.score - b.score)).toEqual(
    byKind.toSorted((a, b) => a.knownPercent - b.knownPercent),
  );
});

it('calibrates difficulties from a strong cohort without underestimating them', {
  tags: 'slow',
}, async () => {
  const calibrated = await calibrateExamItemDifficulties(
    simulateExamCohort(pool, 1, 150, { stronger: 0.8 }).map(({ items }) => items),
  );
  const used = pool.filter(({ id }) => (calibrated.get(id)?.difficultyStdDev ?? 1) < 0.55);
  const errorsBefore = used.map((item) => item.difficulty - getTrueItemDifficulty(item, 1));
  const errorsAfter = used.map(
    (item) => calibrated.get(item.id)!.difficulty - getTrueItemDifficulty(item, 1),
  );
  expect(computeRootMeanSquare(errorsAfter)).toBeLessThan(0.85 * computeRootMeanSquare(errorsBefore));
  expect(Math.abs(mean(errorsAfter))).toBeLessThan(0.2);
});

it.each([
  ['too few answers', 17, 3, ['aws'], false],
  ['a clear pass', 18, 1.4, ['aws'], true],
  ['a clear failure', 18, -0.4, ['aws'], true],
  ['a topic that is left', 18, 3, ['aws', 'clocks'], false],
  ['a likely pass', 24, 0.9, ['aws'], false],
  ['a likely pass at the usual maximum', 25, 0.9, ['aws'], true],
  ['a result that is too close to call', 25, 0.6, ['aws'], false],
  ['the maximum', 35, 0.5, ['aws', 'clocks'], true],
])('decides whether to end the exam with %s', (_name, count, estimate, topics, expected) => {
  const answered = Array(count).fill({ topic: 'aws' });
  const available = topics.map((topic) => ({ topic }));
  expect(shouldEndExam(answered, available, { mean: estimate, standardError: 0.5 })).toBe(expected);
});

it('computes the Wilson score interval', () => {
  expect(computeWilsonInterval(3, 3).low).toBeCloseTo(0.44, 2);
  expect(computeWilsonInterval(27, 30)).toEqual({
    low: expect.closeTo(0.744, 2),
    high: expect.closeTo(0.965, 2),
  });
});

it('generates every third question, and takes the others from the bank', () => {
  for (const { items } of simulateExamCohort(pool, 1, 20))
    expect(items.map(({ id }) => isGeneratedQuestionId(id))).toEqual(items.map((_, i) => i % 3 === 0));
});

it('gives every exam several pairs, and a fifth of all questions', () => {
  const attempts = simulateExamCohort(pool, 1, 20);
  const counts = attempts.map(({ items }) => items.filter(({ isUnseenPair }) => isUnseenPair).length);
  expect(Math.min(...counts)).toBeGreaterThanOrEqual(3);
  expect(mean(counts) / mean(attempts.map(({ items }) => items.length))).toBeGreaterThanOrEqual(0.2);
});
