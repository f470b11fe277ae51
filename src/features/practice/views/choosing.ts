/** Chooses a session's questions from the learner's records, with the rules of `rules/selection.ts`. */

import { createRandomStream } from '@quorum/sim';
import { once, partition } from 'es-toolkit';
import type { Subject } from '../../../bot/subjects.ts';
import { isGeneratedQuestionId, type Question } from '../../../content/questions/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { loadExposure } from '../../season/index.ts';
import { isDeepDiveId, UNASSESSED_DEEP_DIVE_LEVEL } from '../rules/deep-dives.ts';
import { listMissedIds } from '../rules/misses.ts';
import {
  rankQuestionsByRelevance,
  selectBankQuestions,
  selectQuestionGenerators,
  sortByForgettingRisk,
} from '../rules/selection.ts';
import type { QuizFilter, QuizOptions } from '../rules/sessions.ts';
import { WRITTEN_REVIEWS } from '../rules/workload.ts';
import { isWrittenReview, sortByWeakestProblem } from '../rules/written-reviews.ts';
import type { LearningViewServices, PracticeViewContext, PracticeViewServices } from '../services.ts';
import { collectDueReviews } from './due-reviews.ts';

/** The fraction of a quiz that is generated from new simulation runs. */
const GENERATED_QUESTION_FRACTION = 0.2;

/** Returns the questions that the learner has hidden, and those that their season has yet to use. */
async function loadExcludedIds(
  learner: Learner,
  now: number,
  { store, bank }: Pick<LearningViewServices, 'store' | 'bank'>,
): Promise<Set<string>> {
  const [hiddenIds, { reservedQuestionIds }] = await Promise.all([
    store.questionReports.listSetAside(learner.id),
    loadExposure({ learner }, { store, learning: { bank } }, now),
  ]);
  return new Set([...hiddenIds, ...reservedQuestionIds]);
}

/** Returns a quiz's questions and generators, in the order in which they are asked. */
export async function chooseQuizQuestions(
  learner: Learner,
  filter: QuizFilter,
  now: number,
  random: () => number,
  { store, bank, generators, models }: LearningViewServices,
  isPreferred: (questionId: string) => boolean = () => false,
) {
  const { count = 1, source, focusRun } = filter;
  const [cards, model, excludedIds] = await Promise.all([
    store.cards.listByLearner(learner.id),
    models.load(learner.id, now),
    loadExcludedIds(learner, now, { store, bank }),
  ]);
  const isEligible = ({ id }: { readonly id: string }) => !excludedIds.has(id);
  if (focusRun)
    return rankQuestionsByRelevance(
      filter,
      [...(source === 'runs' ? [] : bank.questions), ...(source === 'bank' ? [] : generators.all)].filter(
        (one) => isEligible(one) && one.level === (filter.level ?? one.level),
      ),
      cards,
      now,
      random,
    )
      .toSorted((a, b) => Number(isPreferred(b.id)) - Number(isPreferred(a.id)))
      .slice(0, count);
  const questions = source === 'runs' ? [] : bank.filter(filter).filter(isEligible);
  const eligibleGenerators = source === 'bank' ? [] : generators.filter(filter).filter(isEligible);
  const generatedFraction =
    eligibleGenerators.length === 0 ? 0 : questions.length === 0 ? 1 : GENERATED_QUESTION_FRACTION;
  const sampledCount = Array.from({ length: count }, random).filter((x) => x < generatedFraction).length;
  // A new learner starts with a handwritten question.
  const generatedCount =
    cards.length === 0 && generatedFraction < 1 ? Math.min(sampledCount, count - 1) : sampledCount;
  return [
    ...selectBankQuestions(questions, cards, count - generatedCount, model, now, random, bank),
    ...selectQuestionGenerators(eligibleGenerators, cards, generatedCount, model, now, random),
  ].sort((a, b) => a.level - b.level);
}

/** Returns the instance IDs of up to `count` due questions: misses first, and then written ones and the most at risk. */
export async function chooseReviewQuestions(
  learner: Learner,
  count: number,
  now: number,
  shouldExceedLimit: boolean,
  services: LearningViewServices,
): Promise<string[]> {
  const { store, bank, models, rankWeakProblems } = services;
  const { newIds, due, loadWorkload } = await collectDueReviews(learner, now, services);
  const [load, model, answers] = await Promise.all([
    loadWorkload(),
    models.load(learner.id, now),
    store.answers.listSummaries(learner.id),
  ]);
  const missedIds = new Set([...newIds, ...listMissedIds(answers)]);
  const putMissesFirst = (cardIds: readonly string[]) => partition(cardIds, (id) => missedIds.has(id)).flat();
  const ids = putMissesFirst([
    ...newIds,
    ...sortByForgettingRisk(due, model, now).map((card) => card.question),
  ]);
  const [writtenIds, quickIds] = partition(ids, (id) => isWrittenReview(id, bank));
  const ranked = sortByWeakestProblem(
    writtenIds,
    writtenIds.length > 1 ? await rankWeakProblems(learner) : [],
  );
  // Asking for more brings at most another day's written reviews, so that it is never half an hour of writing.
  const { written, quick } = shouldExceedLimit
    ? { written: WRITTEN_REVIEWS.maxPerDay, quick: count }
    : load.dueToday;
  const selected = putMissesFirst([...ranked.slice(0, written), ...quickIds.slice(0, quick)]);
  return chooseInstances(learner, selected.slice(0, count), now, services);
}

/**
 * Turns card IDs into question instance IDs. A generator gets a new random seed, and a deep dive its latest level.
 *
 * @param random The source of seeds. By default, they differ on every call and do not need to be reproducible.
 */
export async function chooseInstances(
  learner: Learner,
  cards: readonly string[],
  now: number,
  { store, bank, generators }: LearningViewServices,
  random: () => number = createRandomStream(now, `seeds ${learner.id}`),
): Promise<string[]> {
  const getExposure = once(() => loadExposure({ learner }, { store, learning: { bank } }, now));
  /**
   * Returns whichever of a pair the learner didn't answer last, so that remembering that answer isn't enough. If their
   * season is about to post one of the two, it returns the other.
   */
  const chooseFromPair = async (card: string): Promise<string> => {
    const twin = bank.getTwin(card);
    const latest = twin && (await store.answers.findLatest(learner.id, card));
    if (!twin || !latest || (await store.questionReports.listSetAside(learner.id)).has(twin.id)) return card;
    const { scheduledQuestionIds } = await getExposure();
    if (scheduledQuestionIds.has(card)) return twin.id;
    if (scheduledQuestionIds.has(twin.id)) return card;
    const { session, position = 0 } = latest;
    const asked = session === undefined ? undefined : await store.practiceSessions.getItem(session, position);
    return asked?.question === twin.id ? card : twin.id;
  };
  const found = await Promise.all(
    cards.map(async (card) => {
      if (isGeneratedQuestionId(card)) return generators.createInstanceId(card, random);
      if (!isDeepDiveId(card)) return chooseFromPair(card);
      const latest = await store.answers.findLatest(learner.id, card);
      return `${card}#${latest?.level ?? UNASSESSED_DEEP_DIVE_LEVEL}`;
    }),
  );
  return found.filter((id) => id !== undefined);
}

export type QuizSubject = Pick<Subject, 'topic' | 'lesson'>;

/** Lists a subject's own questions and generators, from the source that the `from` option names. */
export function listQuizCandidates(
  subject: QuizSubject | undefined,
  from: unknown,
  content: Pick<PracticeViewServices, 'learning' | 'scenarios' | 'questionGuide'>,
) {
  const { learning, questionGuide } = content;
  const quiz = subject?.lesson && questionGuide.getLessonQuiz(subject.lesson, content);
  const topic = quiz ? undefined : subject?.topic.id;
  return [
    ...(from === 'runs' ? [] : learning.bank.filter({ topic })),
    ...(from === 'bank' ? [] : learning.generators.filter({ topic })),
  ].filter(({ id }) => quiz?.isPreferred(id) ?? true);
}

/** Says why a quiz has nothing to ask. `candidates` are the subject's questions at every level. */
export async function explainEmptyQuiz(
  subject: QuizSubject | undefined,
  { level, from }: QuizOptions,
  candidates: readonly Pick<Question, 'id' | 'level'>[],
  context: PracticeViewContext,
): Promise<string> {
  const { store, learner, now } = context;
  const matching = candidates.filter((q) => q.level === (level ?? q.level));
  const suspendedIds = await store.questionReports.listSetAside(learner.id);
  const { reservedQuestionIds } = await loadExposure({ learner }, context, now());
  if (matching.some(({ id }) => reservedQuestionIds.has(id)))
    return 'The matching questions are still to come in your group’s season. Try another level or topic.';
  if (matching.some(({ id }) => suspendedIds.has(id)))
    return 'You’ve hidden all of the matching questions. You can restore them in `/settings`.';
  const levels = [...new Set(candidates.map((q) => q.level))].sort();
  const about = subject ? ` on ${subject.lesson?.title ?? subject.topic.id}` : '';
  return levels.length === 0
    ? `There are no ${from === 'runs' ? 'generated ' : ''}questions${about} yet.`
    : `There are no level ${level} questions${about}. Available levels: ${levels.join(', ')}.`;
}
