/**
 * Selects the next exam question and decides when to stop. Selection balances levels, question kinds and
 * topics, and then picks at random among the few most informative items (both from Kingsbury & Zara 1989).
 * Items over their exposure limit are excluded (the restricted method of Revuelta & Ponsoda 1998).
 */

import { pickRandom } from '@quorum/sim';
import { DAY_MS, HOUR_MS } from '@quorum/util';
import { isGeneratedQuestionId } from '../../../content/questions/index.ts';
import type { AbilityEstimate } from './ability.ts';
import type { ExamItem } from './items.ts';
import type { ExamItemKind, PresentedExamItem } from './records.ts';

/** The exam's limits and thresholds. The pass mark is in logits. */
export const EXAM_RULES = {
  timeLimitMs: HOUR_MS,
  /** The minimum time between the starts of two attempts. */
  cooldownMs: 7 * DAY_MS,
  repeatWindowMs: 30 * DAY_MS,
  /**
   * A tap this soon after a question appears was meant for the previous question, whose buttons were in the
   * same place.
   */
  doubleTapWindowMs: 2000,
  passMark: 0.5,
  /** With fewer answers, a candidate could stop after a lucky start. */
  minAnswers: 18,
  /** Only a result that is too close to call takes more answers than this. */
  usualMaxAnswers: 25,
  maxAnswers: 35,
  /** The largest share of the last `exposureWindow` attempts in which one question may appear. */
  maxExposureRate: 0.25,
  exposureWindow: 200,
} as const;

/** Topics that are not listed have a weight of 2. */
const TOPIC_WEIGHTS: Readonly<Record<string, number>> = {
  aws: 4,
  consistency: 3,
  consensus: 3,
  patterns: 3,
  design: 3,
};
/**
 * Each kind's share of an exam, which is close to its share of the pool. Without a quota, numeric questions
 * would crowd out the rest, because a question that can't be guessed is always the more informative one.
 */
export const KIND_SHARES: Readonly<Record<ExamItemKind, number>> = {
  choice: 0.66,
  number: 0.22,
  multi: 0.12,
};
/** For every this many questions, at least one is below level 3, one is at level 3 and one is above it. */
const BAND_INTERVAL = 10;
/** For every this many questions, one is generated, starting with the first. */
const GENERATED_INTERVAL = 3;
/** A short list is enough, because ties are broken at random and exposure is limited separately. */
const SHORTLIST_SIZE = 2;
/** The factor that favors a question whose answer depends on its simulation run. */
const VARYING_ITEM_BOOST = 1.5;
/**
 * The factor that favors an unseen pair. Pairs ask for an interview's decisions, but with only three options they would
 * always lose to a question that is harder to guess.
 */
const UNSEEN_PAIR_BOOST = 2;
/** For every this many questions, one is an unseen pair, even if none is close to the candidate's ability. */
const PAIR_INTERVAL = 5;

/**
 * How many standard errors from the pass mark an estimate must be to end the exam. The first makes the result 95%
 * certain. The second applies from `usualMaxAnswers` on, when the remaining questions would rarely change it.
 */
const STOPPING_MARGINS = { early: 1.645, late: 0.5 };

/**
 * Ends the exam once pass or fail is clear and every topic has been asked about. This is the confidence interval rule
 * of adaptive mastery testing (Kingsbury & Weiss 1983).
 *
 * @param pool The items that the candidate may be asked.
 */
export function shouldEndExam(
  answered: readonly Pick<ExamItem, 'topic'>[],
  pool: readonly Pick<ExamItem, 'topic'>[],
  { mean, standardError }: AbilityEstimate,
): boolean {
  const { minAnswers, usualMaxAnswers, maxAnswers, passMark } = EXAM_RULES;
  if (answered.length < minAnswers) return false;
  if (answered.length >= maxAnswers) return true;
  const margin = answered.length < usualMaxAnswers ? STOPPING_MARGINS.early : STOPPING_MARGINS.late;
  const askedTopics = new Set(answered.map(({ topic }) => topic));
  return (
    Math.abs(mean - passMark) >= margin * standardError && pool.every(({ topic }) => askedTopics.has(topic))
  );
}

/**
 * Returns the ids that one more attempt would push over the exposure limit. With fewer than eight attempts,
 * that is every id used so far.
 */
export function findOverexposedItemIds(
  recentAttempts: readonly { readonly items: readonly { readonly id: string }[] }[],
): string[] {
  const counts = new Map<string, number>();
  for (const { items } of recentAttempts)
    for (const { id } of items) counts.set(id, (counts.get(id) ?? 0) + 1);
  return [...counts].flatMap(([id, count]) =>
    count + 1 > EXAM_RULES.maxExposureRate * recentAttempts.length ? [id] : [],
  );
}

/**
 * Removes excluded items from the pool. A generator whose answer varies is kept as a last resort, because
 * diligent learners would otherwise run out of questions.
 */
export const filterEligibleExamItems = (
  pool: readonly ExamItem[],
  excludedIds: ReadonlySet<string>,
): ExamItem[] =>
  pool.flatMap((item) =>
    !excludedIds.has(item.id) ? [item] : item.variesByRun ? [{ ...item, isOverexposed: true }] : [],
  );

type ItemCategories = Pick<PresentedExamItem, 'id' | 'topic' | 'level' | 'kind' | 'isUnseenPair'>;

/**
 * Selects the next item. At least a third of the items must be generated at every point, so this returns undefined
 * if the generators run out. The rest come from the bank while it has any. Overexposed items are avoided, and the quotas
 * for levels, kinds, pairs and topics are met, as long as a matching item is left.
 */
export function selectNextExamItem(
  pool: readonly ExamItem[],
  presented: readonly ItemCategories[],
  getInformation: (item: ExamItem) => number,
  random: () => number,
): ExamItem | undefined {
  const countPresented = (predicate: (item: ItemCategories) => boolean) => presented.filter(predicate).length;
  const usedIds = new Set(presented.map(({ id }) => id));
  const needsGeneratedItem =
    GENERATED_INTERVAL * countPresented(({ id }) => isGeneratedQuestionId(id)) <= presented.length;
  const unused = pool.filter(({ id }) => !usedIds.has(id));
  const available = needsGeneratedItem
    ? unused.filter(({ id }) => isGeneratedQuestionId(id))
    : filterIfAnyMatch(unused, ({ id }) => !isGeneratedQuestionId(id));
  const fresh = filterIfAnyMatch(available, (item) => !item.isOverexposed);

  const getBand = ({ level }: ItemCategories) => Math.sign(level - 3);
  const underfilledBands = [-1, 0, 1].filter(
    (b) => countPresented((item) => getBand(item) === b) < Math.floor((presented.length + 2) / BAND_INTERVAL),
  );
  const nextLength = presented.length + 1;
  const fullKinds = Object.entries(KIND_SHARES).flatMap(([kind, share]) =>
    countPresented((item) => item.kind === kind) >= share * nextLength ? [kind] : [],
  );
  const balanced = filterIfAnyMatch(
    filterIfAnyMatch(fresh, (item) => underfilledBands.includes(getBand(item))),
    ({ kind }) => !fullKinds.includes(kind),
  );
  const needsPair =
    countPresented((item) => item.isUnseenPair === true) < Math.floor(presented.length / PAIR_INTERVAL);
  const candidates = needsPair ? filterIfAnyMatch(balanced, (item) => item.isUnseenPair === true) : balanced;

  const topics = [...new Set(candidates.map(({ topic }) => topic))];
  const [nextTopic] = sortByValue(
    topics,
    (topic) => (TOPIC_WEIGHTS[topic] ?? 2) / (countPresented((item) => item.topic === topic) + 0.5),
    random,
  );
  const topicItems = candidates.filter(({ topic }) => topic === nextTopic);
  const ranked = sortByValue(
    topicItems,
    (item) =>
      getInformation(item) *
      (item.isUnseenPair ? UNSEEN_PAIR_BOOST : 1) *
      (item.variesByRun ? VARYING_ITEM_BOOST : 1),
    random,
  );
  return pickRandom(ranked.slice(0, SHORTLIST_SIZE), random);
}

function filterIfAnyMatch<T>(items: readonly T[], predicate: (item: T) => boolean): readonly T[] {
  const matches = items.filter(predicate);
  return matches.length > 0 ? matches : items;
}

/**
 * Sorts in descending order and breaks ties at random. Most questions of one level are tied until they are
 * calibrated.
 */
const sortByValue = <T>(items: readonly T[], getValue: (item: T) => number, random: () => number): T[] =>
  items
    .map((item) => ({ item, value: getValue(item), tieBreaker: random() }))
    .sort((a, b) => b.value - a.value || a.tieBreaker - b.tieBreaker)
    .map(({ item }) => item);
