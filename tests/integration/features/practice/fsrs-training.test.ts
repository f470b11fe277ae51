import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createRandomStream } from '@quorum/sim';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Platform } from '../../../../src/chat/index.ts';
import settings from '../../../../src/features/account/commands/settings/index.ts';
import progress from '../../../../src/features/practice/commands/progress/index.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import review from '../../../../src/features/practice/commands/review/index.ts';
import { computeForecastAccuracy } from '../../../../src/features/practice/fsrs/accuracy.ts';
import {
  createFsrsMemoryModel,
  DEFAULT_FSRS_LEARNING_STEPS,
} from '../../../../src/features/practice/fsrs/index.ts';
import {
  computeLogLoss,
  MIN_TRAINING_REVIEWS,
  replayRecallPredictions,
  trainFsrsParameters,
} from '../../../../src/features/practice/fsrs/training.ts';
import { describeForecastAccuracy } from '../../../../src/features/practice/progress-view.ts';
import type { FsrsCardState, FsrsGrade } from '../../../../src/features/practice/store/cards.ts';
import type { Review } from '../../../../src/features/practice/store/reviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';

const NOON = Date.UTC(2026, 10, 22, 12);
const DAY_MS = 86_400_000;

let folder: string;
let site: TestApp;
let now: number;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-training-'));
  now = NOON;
  site = await createTestApp(`file:${join(folder, 'q.db')}`, [quiz, review, progress, settings], () => now);
});
afterEach(async () => {
  await site.store.close();
  rmSync(folder, { recursive: true, force: true });
  expect(site.errors).toEqual([]);
});
const createUser = (name: string, platform?: Platform) => new TestUser(() => site, name, platform);

/**
 * Simulates the review log of a learner whose memory follows the given FSRS weights and who reviews on the
 * default schedule.
 */
function simulateReviewLog(
  cards: number,
  days: number,
  weights: readonly number[] | undefined,
  seed = 1,
): Review[] {
  const random = createRandomStream(seed, 'reviews');
  const trueMemory = createFsrsMemoryModel(
    weights === undefined ? DEFAULT_FSRS_LEARNING_STEPS : { ...DEFAULT_FSRS_LEARNING_STEPS, w: [...weights] },
  );
  const scheduler = createFsrsMemoryModel(DEFAULT_FSRS_LEARNING_STEPS);
  const log: Review[] = [];
  const planned = Array.from({ length: cards }, (_, i) => ({
    question: `q${i}`,
    at: NOON + Math.floor((i * days) / cards / 2) * DAY_MS,
    shown: undefined as FsrsCardState | undefined,
    real: undefined as FsrsCardState | undefined,
  }));
  for (let day = 0; day < days; day++)
    for (const card of planned) {
      const at = NOON + day * DAY_MS;
      if (card.at > at) continue;
      const right =
        card.real === undefined ? random() < 0.7 : random() < trueMemory.predictRecall(card.real, at);
      const grade: FsrsGrade = right ? 3 : 1;
      const predictedRecall = card.shown && scheduler.predictRecall(card.shown, at);
      log.push({
        ...{
          id: log.length + 1,
          learner: 1,
          question: card.question,
          topic: 't',
          level: 2,
          eventKey: `e${log.length}`,
        },
        ...{ mode: 'review', scope: 's', day: '', at, hinted: false, response: null, score: right ? 1 : 0 },
        ...{ grade, derivedGrade: grade, points: 0 },
        ...(predictedRecall !== undefined && { predictedRecall }),
        ...(card.shown !== undefined && { cardBefore: card.shown }),
      });
      card.real = trueMemory.scheduleCard(card.real, at, grade);
      card.shown = scheduler.scheduleCard(card.shown, at, grade);
      card.at = Math.max(card.shown.due, at + DAY_MS);
    }
  return log;
}

/** The weights of a learner who forgets several times faster than average. */
const FAST_FORGETTING_WEIGHTS = [
  0.05, 0.2, 0.4, 1.5, 6.4, 0.83, 3.0, 0.001, 1.2, 0.17, 0.5, 1.5, 0.06, 0.26, 1.6, 0.6, 1.9, 0.5, 0.09, 0.07,
  0.5,
];

describe('personalized FSRS parameters', () => {
  it('are adopted only when they predict held-out answers better', async () => {
    const fastForgettingLog = simulateReviewLog(60, 120, FAST_FORGETTING_WEIGHTS);
    const trained = (await trainFsrsParameters(fastForgettingLog, NOON))!;
    expect(trained.report.isAdopted).toBe(true);
    expect(trained.parameters).toHaveLength(21);
    expect(trained.report.trainedLogLoss!).toBeLessThan(trained.report.defaultLogLoss);
    expect(trained.report.heldOutCount).toBeGreaterThan(50);
    for (let seed = 1; seed <= 4; seed++) {
      const { report, parameters } = (await trainFsrsParameters(
        simulateReviewLog(40, 90, undefined, seed),
        NOON,
      ))!;
      expect(report.isAdopted).toBe(report.trainedLogLoss! < report.defaultLogLoss);
      expect(parameters !== undefined).toBe(report.isAdopted);
    }
  });

  it('are not trained on the held-out answers', { tags: 'slow' }, async () => {
    const log = simulateReviewLog(60, 120, FAST_FORGETTING_WEIGHTS);
    const predictions = await replayRecallPredictions(
      log,
      createFsrsMemoryModel(DEFAULT_FSRS_LEARNING_STEPS),
    );
    const cutoff = predictions[Math.floor(predictions.length * 0.75)]!.reviewedAt;
    const flipped = log.map((entry) =>
      entry.at >= cutoff ? { ...entry, grade: (entry.grade === 1 ? 3 : 1) as FsrsGrade } : entry,
    );
    const [original, retrained] = [
      await trainFsrsParameters(log, NOON),
      await trainFsrsParameters(flipped, NOON),
    ];
    const personalModel = createFsrsMemoryModel({
      ...DEFAULT_FSRS_LEARNING_STEPS,
      w: [...original!.parameters!],
    });
    // Evaluating the same weights on the flipped answers gives exactly the loss that was reported for them.
    expect(
      computeLogLoss(
        (await replayRecallPredictions(flipped, personalModel)).filter((f) => f.reviewedAt >= cutoff),
      ),
    ).toBeCloseTo(retrained!.report.trainedLogLoss!, 12);
  });

  it('are not trained until there are enough answers', async () => {
    const log = simulateReviewLog(20, 10, FAST_FORGETTING_WEIGHTS);
    expect(
      (await replayRecallPredictions(log, createFsrsMemoryModel(DEFAULT_FSRS_LEARNING_STEPS))).length,
    ).toBeLessThan(MIN_TRAINING_REVIEWS);
    expect(await trainFsrsParameters(log, NOON)).toBeUndefined();
  });

  it('are used after training and retrained only when the log has grown', { tags: 'slow' }, async () => {
    const ana = createUser('Ana');
    await ana.answerQuiz(true);
    const learner = await ana.learner();
    for (const entry of simulateReviewLog(60, 120, FAST_FORGETTING_WEIGHTS)) {
      const { question, topic, level, eventKey, mode, scope, at, hinted, response, score, grade } = entry;
      await site.store.answers.record(
        {
          learner: learner.id,
          question,
          topic,
          level,
          eventKey,
          mode,
          scope,
          day: '2026-11-22',
          at,
          hinted,
          response,
          score,
        },
        ({ card }) => ({
          grade,
          card: createFsrsMemoryModel(DEFAULT_FSRS_LEARNING_STEPS).scheduleCard(card, at, grade),
          points: 0,
        }),
      );
    }
    now = NOON + 120 * DAY_MS;
    const before = await getDueIfGood(ana);
    expect(await site.learning.train(learner, now)).toBe(true);
    expect(await site.learning.train(learner, now)).toBe(false);
    expect((await site.store.fsrsParameters.get(learner.id))?.report.isAdopted).toBe(true);
    expect(await getDueIfGood(ana)).toBeLessThan(before);
    expect(await ana.runCommand('/progress')).toContain('your reviews use the trained parameters');
  });

  async function getDueIfGood(user: TestUser): Promise<number> {
    const item = await site.learning.startDrill(await user.learner(), ['one-vote'], now);
    return (await site.learning.previewDueDates(item!, now))[3];
  }
});

describe('forecast accuracy', () => {
  it('is reported next to the baselines, even when a baseline does better', async () => {
    const good = (await computeForecastAccuracy(simulateReviewLog(60, 120, undefined)))!;
    expect(good.logLoss).toBeCloseTo(good.defaultLogLoss, 3);
    expect(good.logLoss).toBeLessThan(good.baselineLogLoss);
    for (const { predictedRecall, observedRecall } of good.calibration)
      expect(Math.abs(predictedRecall - observedRecall)).toBeLessThan(0.15);
    const bad = (await computeForecastAccuracy(simulateReviewLog(60, 120, FAST_FORGETTING_WEIGHTS)))!;
    expect(bad.logLoss).toBeGreaterThan(bad.baselineLogLoss);
    expect(describeForecastAccuracy(bad)).toContain('So far, the baseline is more accurate');
    expect(describeForecastAccuracy(good)).toMatch(
      /^Across \d+ reviews, the model’s log loss was \*\*0\.\d{3}\*\* \(lower is better\), compared with 0\.\d{3}/,
    );
    expect(await computeForecastAccuracy(simulateReviewLog(5, 4, undefined))).toBeUndefined();
  });
});
