/** Measures how accurate a learner's recall forecasts were, compared with simple baselines. */

import { getElementOrThrow } from '@quorum/util';
import { meanBy } from 'es-toolkit/math';
import type { Learner } from '../../../infra/db/index.ts';
import type { LearningStore } from '../learning-store.ts';
import type { FsrsTrainingReport } from '../store/fsrs-parameters.ts';
import type { Review } from '../store/reviews.ts';
import { createFsrsMemoryModel, DEFAULT_FSRS_LEARNING_STEPS, type FsrsMemoryModel } from './index.ts';
import { computeLogLoss, MAX_TRAINING_REVIEWS, replayRecallPredictions } from './training.ts';

export interface RecallForecastAccuracy {
  /** The number of answers that were predicted at least a day ahead. */
  readonly sampleSize: number;
  /** The mean log loss of the predictions made at the time. Lower is better. */
  readonly logLoss: number;
  /** The log loss that the default FSRS-6 parameters would have had. */
  readonly defaultLogLoss: number;
  /** The log loss of always predicting the learner's recall rate so far. */
  readonly baselineLogLoss: number;
  /** The predicted and observed recall rates for each probability bin. */
  readonly calibration: readonly {
    readonly predictedRecall: number;
    readonly observedRecall: number;
    readonly sampleSize: number;
  }[];
  /** How the last training performed on held-out answers. */
  readonly training?: FsrsTrainingReport;
}

/** With fewer predictions than this, the accuracy is meaningless. */
export const MIN_PREDICTIONS_FOR_ACCURACY = 20;
const CALIBRATION_BIN_EDGES = [0, 0.7, 0.8, 0.9, 0.95, 1.01];
const MIN_BIN_SIZE = 5;

/** Returns `undefined` if there are too few predictions. */
export async function loadForecastAccuracy(
  { id, timezone }: Pick<Learner, 'id' | 'timezone'>,
  store: LearningStore,
): Promise<RecallForecastAccuracy | undefined> {
  const [log, trained] = await Promise.all([
    store.answers.listByLearner(id, MAX_TRAINING_REVIEWS),
    store.fsrsParameters.get(id),
  ]);
  return computeForecastAccuracy(log, trained?.report, timezone);
}

export async function computeForecastAccuracy(
  log: readonly Review[],
  training?: FsrsTrainingReport,
  timezone?: string,
): Promise<RecallForecastAccuracy | undefined> {
  const model = createFsrsMemoryModel(DEFAULT_FSRS_LEARNING_STEPS, { timezone });
  const defaultPredictions = await replayRecallPredictions(log, model);
  if (defaultPredictions.length < MIN_PREDICTIONS_FOR_ACCURACY) return undefined;
  const recorded = getRecordedPredictions(log, model);
  let recalledCount = 0;
  const baseline = recorded.map(({ wasRecalled }, i) => {
    // Laplace's rule of succession (1774) avoids predicting a probability of 0 or 1.
    const predictedRecall = (recalledCount + 1) / (i + 2);
    if (wasRecalled) recalledCount++;
    return { predictedRecall, wasRecalled };
  });
  return {
    sampleSize: recorded.length,
    logLoss: computeLogLoss(recorded),
    defaultLogLoss: computeLogLoss(defaultPredictions),
    baselineLogLoss: computeLogLoss(baseline),
    calibration: CALIBRATION_BIN_EDGES.slice(1).flatMap((end, i) => {
      const bin = recorded.filter(
        ({ predictedRecall }) =>
          predictedRecall >= getElementOrThrow(CALIBRATION_BIN_EDGES, i) && predictedRecall < end,
      );
      if (bin.length < MIN_BIN_SIZE) return [];
      return [
        {
          predictedRecall: meanBy(bin, (f) => f.predictedRecall),
          observedRecall: meanBy(bin, (f) => Number(f.wasRecalled)),
          sampleSize: bin.length,
        },
      ];
    }),
    ...(training !== undefined && { training }),
  };
}

/** Returns the predictions that were stored with the answers. */
const getRecordedPredictions = (log: readonly Review[], { countDaysBetween }: FsrsMemoryModel) =>
  log.flatMap(({ undoneAt, predictedRecall, cardBefore, at, grade }) =>
    undoneAt === undefined &&
    predictedRecall !== undefined &&
    countDaysBetween(cardBefore?.lastReview ?? at, at) >= 1
      ? [{ predictedRecall, wasRecalled: grade > 1 }]
      : [],
  );
