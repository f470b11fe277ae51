/**
 * Fits FSRS parameters to a learner's log with the fsrs-rs optimizer, which runs on its own thread. It trains
 * on the first three quarters of the predictable answers and evaluates on the rest. The result is kept only
 * if it beats the default parameters.
 */
import { setImmediate } from 'node:timers/promises';
import { getElementOrThrow } from '@quorum/util';
import { clamp } from 'es-toolkit/math';
import { LRUCache } from 'lru-cache';
import type { LearningStore } from '../learning-store.ts';
import type { FsrsCardState } from '../store/cards.ts';
import type { FsrsTrainingReport } from '../store/fsrs-parameters.ts';
import type { Review } from '../store/reviews.ts';
import { createFsrsMemoryModel, DEFAULT_FSRS_LEARNING_STEPS, type FsrsMemoryModel } from './index.ts';

/**
 * Training needs this many predictable answers to be meaningful. fsrs-rs fits every weight from 64 answers
 * on.
 */
export const MIN_TRAINING_REVIEWS = 120;
const TRAINING_FRACTION = 0.75;
/** Only this many recent answers are used for training and evaluation, which bounds the cost. */
export const MAX_TRAINING_REVIEWS = 5_000;
/** Processing this many reviews takes a few milliseconds. */
const REVIEWS_PER_YIELD = 100;
/**
 * Parameters are retrained once the log has grown by this factor. They are considered stable at
 * `MAX_TRAINING_REVIEWS`.
 */
const RETRAIN_GROWTH_FACTOR = 1.25;
/**
 * The binding's `timeout` option is really a poll interval. With its default, a 20 ms training takes half a
 * second.
 */
const POLL_INTERVAL_MS = 10;

/** A prediction for one answer. First answers and repeats within a day are not predicted. */
export interface RecallPrediction {
  readonly reviewedAt: number;
  /** The predicted probability of recall, from 0 to 1. */
  readonly predictedRecall: number;
  readonly wasRecalled: boolean;
}

const excludeUndone = (log: readonly Review[]) => log.filter((review) => review.undoneAt === undefined);

/** Returns what a model would have predicted before each answer in the log, oldest first. */
export async function replayRecallPredictions(
  log: readonly Review[],
  model: FsrsMemoryModel,
): Promise<RecallPrediction[]> {
  const cards = new Map<string, FsrsCardState>();
  const predictions: RecallPrediction[] = [];
  for (const [i, { question, at, grade }] of excludeUndone(log).entries()) {
    if (i % REVIEWS_PER_YIELD === 0) await setImmediate();
    const card = cards.get(question);
    if (card?.lastReview != null && model.countDaysBetween(card.lastReview, at) >= 1)
      predictions.push({
        reviewedAt: at,
        predictedRecall: model.predictRecall(card, at),
        wasRecalled: grade > 1,
      });
    cards.set(question, model.scheduleCard(card, at, grade));
  }
  return predictions;
}

/** Returns the mean log loss using the natural logarithm, or 0 for an empty list. */
export function computeLogLoss(
  predictions: readonly Pick<RecallPrediction, 'predictedRecall' | 'wasRecalled'>[],
): number {
  const sum = predictions.reduce((total, { predictedRecall, wasRecalled }) => {
    const p = clamp(wasRecalled ? predictedRecall : 1 - predictedRecall, 1e-6, 1 - 1e-6);
    return total - Math.log(p);
  }, 0);
  return predictions.length === 0 ? 0 : sum / predictions.length;
}

const computeRecallRate = (predictions: readonly RecallPrediction[]): number =>
  predictions.length === 0 ? 0.9 : predictions.filter((f) => f.wasRecalled).length / predictions.length;

/**
 * Returns trained parameters with their evaluation, or `undefined` if there is too little data. It rejects if
 * the optimizer cannot run.
 */
export async function trainFsrsParameters(
  log: readonly Review[],
  now: number,
  timezone?: string,
): Promise<{ readonly parameters?: readonly number[]; readonly report: FsrsTrainingReport } | undefined> {
  const defaultModel = createFsrsMemoryModel(DEFAULT_FSRS_LEARNING_STEPS, { timezone });
  const defaultPredictions = await replayRecallPredictions(log, defaultModel);
  if (defaultPredictions.length < MIN_TRAINING_REVIEWS) return undefined;
  const splitAt = getElementOrThrow(
    defaultPredictions,
    Math.floor(defaultPredictions.length * TRAINING_FRACTION),
  ).reviewedAt;
  const selectHeldOut = (predictions: readonly RecallPrediction[]) =>
    predictions.filter((f) => f.reviewedAt >= splitAt);
  const weights = await fitWeights(
    log.filter((review) => review.at < splitAt),
    defaultModel,
  );
  const trainedPredictions = await replayRecallPredictions(
    log,
    createFsrsMemoryModel({ ...DEFAULT_FSRS_LEARNING_STEPS, w: [...weights] }, { timezone }),
  );
  const baselineRate = computeRecallRate(defaultPredictions.filter((f) => f.reviewedAt < splitAt));
  const measured = {
    at: now,
    reviews: log.length,
    heldOutCount: selectHeldOut(defaultPredictions).length,
    trainedLogLoss: computeLogLoss(selectHeldOut(trainedPredictions)),
    defaultLogLoss: computeLogLoss(selectHeldOut(defaultPredictions)),
    baselineLogLoss: computeLogLoss(
      selectHeldOut(defaultPredictions).map((f) => ({ ...f, predictedRecall: baselineRate })),
    ),
  };
  const isBetter = measured.trainedLogLoss < measured.defaultLogLoss;
  return { ...(isBetter && { parameters: weights }), report: { ...measured, isAdopted: isBetter } };
}

async function fitWeights(
  log: readonly Review[],
  { countDaysBetween }: FsrsMemoryModel,
): Promise<readonly number[]> {
  // The optimizer is loaded lazily so that platforms without a prebuilt binary still work with the default
  // parameters.
  const { computeParameters, FSRSBindingItem, FSRSBindingReview } = await import(
    '@open-spaced-repetition/binding'
  );
  const byCard = new Map<string, { last: number; reviews: InstanceType<typeof FSRSBindingReview>[] }>();
  const items: InstanceType<typeof FSRSBindingItem>[] = [];
  for (const { question, at, grade } of excludeUndone(log)) {
    const card = byCard.get(question) ?? { last: at, reviews: [] };
    const elapsedDays = Math.max(0, countDaysBetween(card.last, at));
    card.reviews.push(new FSRSBindingReview(grade, elapsedDays));
    byCard.set(question, { ...card, last: at });
    if (elapsedDays >= 1) items.push(new FSRSBindingItem([...card.reviews]));
  }
  return computeParameters(items, {
    enableShortTerm: true,
    numRelearningSteps: 1,
    timeout: POLL_INTERVAL_MS,
  });
}

export interface FsrsTrainer {
  /** Trains a learner's parameters if their log has grown enough, and returns whether it did. */
  train(learner: number, now: number): Promise<boolean>;
  /** Counts an answer and occasionally trains in the background. It never throws. */
  notifyAnswer(learner: number, now: number): void;
}

const ANSWERS_PER_TRAINING_CHECK = 25;
const MAX_TRACKED_LEARNERS = 10_000;

export function createFsrsTrainer(store: LearningStore, onError: (error: unknown) => void): FsrsTrainer {
  const answerCounts = new LRUCache<number, number>({ max: MAX_TRACKED_LEARNERS });
  let trainingQueue: Promise<unknown> = Promise.resolve();
  const trainNow: FsrsTrainer['train'] = async (learner, now) => {
    const [log, stored, storedLearner] = await Promise.all([
      store.answers.listByLearner(learner, MAX_TRAINING_REVIEWS),
      store.fsrsParameters.get(learner),
      store.learners.get(learner),
    ]);
    if (
      log.length < MIN_TRAINING_REVIEWS ||
      log.length < RETRAIN_GROWTH_FACTOR * (stored?.report.reviews ?? 0)
    )
      return false;
    const trained = await trainFsrsParameters(log, now, storedLearner?.timezone);
    if (trained === undefined) return false;
    await store.fsrsParameters.save(learner, trained);
    return true;
  };
  return {
    train: trainNow,
    notifyAnswer(learner, now) {
      const count = (answerCounts.get(learner) ?? 0) + 1;
      answerCounts.set(learner, count % ANSWERS_PER_TRAINING_CHECK);
      // Trainings run one at a time because each occupies a CPU core.
      if (count === ANSWERS_PER_TRAINING_CHECK)
        trainingQueue = trainingQueue.then(() => trainNow(learner, now)).catch(onError);
    },
  };
}
