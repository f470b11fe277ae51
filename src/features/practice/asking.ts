import { createRandomStream } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { once, partition } from 'es-toolkit';
import { getLearnerStudyDate } from '../../bot/learner-days.ts';
import {
  getShuffledOptionOrder,
  isGeneratedQuestionId,
  type Question,
  type QuestionBank,
  type QuestionGeneratorRegistry,
  toReviewCardId,
} from '../../content/questions/index.ts';
import type { Learner } from '../../infra/db/index.ts';
import { loadExposure } from '../season/index.ts';
import { buildDeepDiveQuestion, isDeepDiveId, UNASSESSED_DEEP_DIVE_LEVEL } from './deep-dives.ts';
import type { LearnerMemoryModels } from './fsrs/learner-models.ts';
import type { LearningStore } from './learning-store.ts';
import {
  computeReviewWorkload,
  isFinalReviewDue,
  type ReviewWorkload,
  tallyReviews,
  WRITTEN_REVIEWS,
} from './load.ts';
import { listQuestionsOnMissedConcepts } from './missed.ts';
import { isCardLearningOrRelearning } from './progress.ts';
import {
  rankQuestionsByRelevance,
  selectBankQuestions,
  selectQuestionGenerators,
  sortByForgettingRisk,
} from './select.ts';
import type { ReviewCard } from './store/cards.ts';
import type { Review } from './store/reviews.ts';
import type { PracticeSession, PracticeSessionItem, QuizFilter } from './store/sessions.ts';
import { getDueTime, isWrittenReview, sortByWeakestProblem } from './written-reviews.ts';

/** A question as it is presented to a learner. */
export interface PresentedQuestion {
  readonly sessionItem: PracticeSessionItem;
  readonly question: Question;
  /** The indexes of the options or items, in the order in which they are shown. */
  readonly displayOrder: readonly number[];
}

/** A presented question together with what the answer log knows about it. */
export interface QuizItem extends PresentedQuestion {
  /** The recorded answer, once there is one. */
  readonly review?: Review;
}

export const toPresentedQuestion = (
  sessionItem: PracticeSessionItem,
  question: Question,
): PresentedQuestion => ({
  sessionItem,
  question,
  displayOrder: getShuffledOptionOrder(
    question,
    sessionItem.session.filter.shuffleSeed ?? `${sessionItem.session.id}.${sessionItem.position}`,
  ),
});

/** Presents questions in sessions, which can be a quiz, a review, a drill or a daily question. */
export interface PracticeSessionService {
  /**
   * Returns a question from the bank or an agenda, or regenerates it from its run. Returns `undefined` if it
   * no longer exists.
   */
  getQuestion(instanceId: string): Promise<Question | undefined>;
  /**
   * Opens a session for a question that was posted elsewhere. `shuffleSeed` reproduces the order of its
   * options.
   */
  startPostedSession(
    learner: number,
    instanceId: string,
    question: Question,
    filter: QuizFilter,
    at: number,
  ): Promise<QuizItem>;
  /** Starts a session with these question instances, and returns its first item, or `undefined` if there are none. */
  openSession(
    learner: Learner,
    mode: PracticeSession['mode'],
    questions: readonly string[],
    filter: QuizFilter,
    now: number,
  ): Promise<QuizItem | undefined>;
  /**
   * Starts a quiz and returns its first item, or `undefined` if no question matches. It leaves out the questions that
   * the learner's season has yet to use.
   */
  startQuiz(
    learner: Learner,
    filter: QuizFilter,
    now: number,
    random: () => number,
    options?: {
      /** With `focusRun`, these related questions are chosen before any others. */
      isPreferred?: (questionId: string) => boolean;
    },
  ): Promise<QuizItem | undefined>;
  /**
   * Starts a review of up to `count` due questions: misses first, and then written ones and the most at risk. It respects
   * the daily limit unless told otherwise, and returns `undefined` if nothing is due.
   */
  startReview(
    learner: Learner,
    count: number,
    now: number,
    shouldExceedLimit?: boolean,
  ): Promise<QuizItem | undefined>;
  /** Starts a session with exactly the given questions. */
  startDrill(
    learner: Learner,
    questions: readonly string[],
    now: number,
    filter?: QuizFilter,
  ): Promise<QuizItem | undefined>;
  /**
   * Presents the item at a position. Repeated calls return the same item, and a position past the end returns
   * `undefined`.
   */
  markShown(session: number, position: number, now: number): Promise<QuizItem | undefined>;
  /**
   * Returns an item that was already presented, or `undefined` if it or its question does not exist.
   * @param postedQuestion A saved copy of the question, to use instead of its current version.
   */
  findItem(
    session: number,
    position: number,
    now: number,
    postedQuestion?: Question,
  ): Promise<QuizItem | undefined>;
  /** Works like `findItem` for a session item that the caller has already read. */
  loadItem(sessionItem: PracticeSessionItem, now: number): Promise<QuizItem | undefined>;
  useHint(item: QuizItem): Promise<QuizItem>;
  /** Saves a free-text answer until it is marked. */
  saveDraft(item: QuizItem, draftText: string): Promise<QuizItem>;
  /** Returns how many questions a review would contain now. */
  countDueReviews(learner: Learner, now: number): Promise<number>;
  getReviewLoad(learner: Learner, now: number): Promise<ReviewWorkload>;
}

interface QuizDependencies {
  readonly store: LearningStore;
  readonly bank: QuestionBank;
  readonly generators: QuestionGeneratorRegistry;
  readonly models: LearnerMemoryModels;
  isKnownQuestion(card: string): boolean;
  rankWeakProblems(learner: Learner): Promise<readonly string[]>;
}

export function createPracticeSessionService(dependencies: QuizDependencies): PracticeSessionService {
  const { store, bank, generators, models, isKnownQuestion } = dependencies;
  const getQuestion = async (instanceId: string): Promise<Question | undefined> =>
    bank.get(instanceId) ??
    (isGeneratedQuestionId(instanceId)
      ? generators.getQuestion(instanceId)
      : buildDeepDiveQuestion(instanceId));
  /**
   * Returns whichever of a pair the learner didn't answer last, so that remembering that answer isn't enough. If their
   * season is about to post one of the two, it returns the other.
   */
  const chooseFromPair = async (
    learner: Learner,
    card: string,
    getExposure: () => ReturnType<typeof loadExposure>,
  ): Promise<string> => {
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
  /** Turns card ids into question instance ids. A generator gets a new random seed, and a deep dive its latest level. */
  const instantiateQuestions = async (
    learner: Learner,
    cards: readonly string[],
    now: number,
    random: () => number,
  ): Promise<string[]> => {
    const getExposure = once(() => loadExposure({ learner }, { store, learning: { bank } }, now));
    const found = await Promise.all(
      cards.map(async (card) => {
        if (isGeneratedQuestionId(card)) return generators.createInstanceId(card, random);
        if (!isDeepDiveId(card)) return chooseFromPair(learner, card, getExposure);
        const latest = await store.answers.findLatest(learner.id, card);
        return `${card}#${latest?.level ?? UNASSESSED_DEEP_DIVE_LEVEL}`;
      }),
    );
    return found.filter((id) => id !== undefined);
  };

  const loadItem = async (
    sessionItem: PracticeSessionItem | undefined,
    now: number,
    postedQuestion?: Question,
  ): Promise<QuizItem | undefined> => {
    const question = postedQuestion ?? (sessionItem && (await getQuestion(sessionItem.question)));
    return sessionItem === undefined || question === undefined
      ? undefined
      : buildQuizItem(sessionItem, question, now);
  };

  const buildQuizItem = async (
    sessionItem: PracticeSessionItem,
    question: Question,
    now: number,
  ): Promise<QuizItem> => {
    const learner = sessionItem.session.learner;
    const review = await store.answers.findByItem(sessionItem.session.id, sessionItem.position);
    // Load the model now so that the result can be rendered synchronously later.
    if (review) await models.load(learner, now);
    return {
      ...toPresentedQuestion(sessionItem, question),
      ...(review !== undefined && { review }),
    };
  };

  const saveSession = (session: Omit<PracticeSession, 'id'>) =>
    store.transaction(async () => {
      const { id } = await store.practiceSessions.open(session);
      return requireDefined(
        await store.practiceSessions.markShown(id, 0, session.at),
        'the first item of a new session',
      );
    });

  const openSession: PracticeSessionService['openSession'] = async (
    learner,
    mode,
    questions,
    filter,
    now,
  ) => {
    if (questions.length === 0) return undefined;
    return loadItem(await saveSession({ learner: learner.id, mode, questions, filter, at: now }), now);
  };

  return {
    getQuestion,
    openSession,
    async startPostedSession(learner, instanceId, question, filter, at) {
      const sessionItem = await saveSession({
        learner,
        mode: 'daily',
        questions: [instanceId],
        filter,
        at,
      });
      return buildQuizItem(sessionItem, question, at);
    },
    async startQuiz(learner, filter, now, random, { isPreferred } = {}) {
      const ids = (await selectQuizQuestions(learner, filter, now, random, dependencies, isPreferred)).map(
        ({ id }) => id,
      );
      const questions = await instantiateQuestions(learner, ids, now, random);
      return openSession(learner, 'quiz', questions, filter, now);
    },
    async startReview(learner, count, now, shouldExceedLimit = false) {
      const { newIds, due, loadWorkload } = await collectDueReviews(learner, now, dependencies);
      const [load, model] = await Promise.all([loadWorkload(), models.load(learner.id, now)]);
      const missedIds = new Set([
        ...newIds,
        ...due.filter(isCardLearningOrRelearning).map((card) => card.question),
      ]);
      const putMissesFirst = (cardIds: readonly string[]) =>
        partition(cardIds, (id) => missedIds.has(id)).flat();
      const ids = putMissesFirst([
        ...newIds,
        ...sortByForgettingRisk(due, model, now).map((card) => card.question),
      ]);
      const [writtenIds, quickIds] = partition(ids, (id) => isWrittenReview(id, bank));
      const ranked = sortByWeakestProblem(
        writtenIds,
        writtenIds.length > 1 ? await dependencies.rankWeakProblems(learner) : [],
      );
      // Asking for more brings at most another day's written reviews, so that it is never half an hour of writing.
      const { written, quick } = shouldExceedLimit
        ? { written: WRITTEN_REVIEWS.maxPerDay, quick: count }
        : load.dueToday;
      const selected = putMissesFirst([...ranked.slice(0, written), ...quickIds.slice(0, quick)]).slice(
        0,
        count,
      );
      return openSession(
        learner,
        'review',
        await instantiateQuestions(learner, selected, now, createSeedStream(learner, now)),
        { count },
        now,
      );
    },
    async startDrill(learner, questions, now, filter = {}) {
      const known = questions.map(toReviewCardId).filter(isKnownQuestion);
      return openSession(
        learner,
        'drill',
        await instantiateQuestions(learner, known, now, createSeedStream(learner, now)),
        filter,
        now,
      );
    },
    async markShown(session, position, now) {
      return loadItem(await store.practiceSessions.markShown(session, position, now), now);
    },
    findItem: async (session, position, now, postedQuestion) =>
      loadItem(await store.practiceSessions.getItem(session, position), now, postedQuestion),
    loadItem,
    async useHint(item) {
      if (item.review === undefined)
        await store.practiceSessions.markHinted(item.sessionItem.session.id, item.sessionItem.position);
      return { ...item, sessionItem: { ...item.sessionItem, hinted: true } };
    },
    async saveDraft(item, draftText) {
      if (item.review === undefined)
        await store.practiceSessions.saveDraft(
          item.sessionItem.session.id,
          item.sessionItem.position,
          draftText,
        );
      return { ...item, sessionItem: { ...item.sessionItem, draft: draftText } };
    },
    async countDueReviews(learner, now) {
      const { due, newIds, loadWorkload } = await collectDueReviews(learner, now, dependencies);
      return due.length + newIds.length === 0 ? 0 : (await loadWorkload()).dueTodayCount;
    },
    getReviewLoad: async (learner, now) =>
      (await collectDueReviews(learner, now, dependencies)).loadWorkload(),
  };
}

/** Returns the questions that the learner has hidden, and those that their season has yet to use. */
async function loadExcludedIds(
  learner: Learner,
  now: number,
  { store, bank }: Pick<QuizDependencies, 'store' | 'bank'>,
): Promise<Set<string>> {
  const [hiddenIds, { reservedQuestionIds }] = await Promise.all([
    store.questionReports.listSetAside(learner.id),
    loadExposure({ learner }, { store, learning: { bank } }, now),
  ]);
  return new Set([...hiddenIds, ...reservedQuestionIds]);
}

async function selectQuizQuestions(
  learner: Learner,
  filter: QuizFilter,
  now: number,
  random: () => number,
  { store, bank, generators, models }: QuizDependencies,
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

/**
 * Returns the due cards, including those that need a final review. `newIds` are questions that
 * were missed in an exercise and have no card yet. `loadWorkload` also reads today's answers.
 */
async function collectDueReviews(
  learner: Learner,
  now: number,
  { store, bank, isKnownQuestion }: QuizDependencies,
) {
  const [allCards, suspendedIds, [latest], missedIds] = await Promise.all([
    store.cards.listByLearner(learner.id),
    store.questionReports.listSetAside(learner.id),
    store.answers.listActivity(learner.id, 1),
    listQuestionsOnMissedConcepts(learner.id, store, isKnownQuestion),
  ]);
  const today = getLearnerStudyDate(learner, now);
  // A card from before its question became a twin would stay due forever, because answers go on the pair's card.
  const isEligible = (card: string) =>
    isKnownQuestion(card) && !bank.get(card)?.twinOf && !suspendedIds.has(card);
  const isDue = (card: ReviewCard) => card.due <= now || isFinalReviewDue(card, learner, today);
  const cards = allCards
    .filter(({ question }) => isEligible(question))
    .map((card) => ({ ...card, due: getDueTime(card, learner, bank) }));
  const [due, newIds] = [cards.filter(isDue), missedIds.filter(isEligible)];
  const loadWorkload = async () => {
    const log =
      latest?.day === today
        ? await store.answers.listByLearner(learner.id, latest.answers + UNDONE_ROW_ALLOWANCE)
        : [];
    const doneIds = log
      .filter((r) => r.mode === 'review' && r.day === today && r.undoneAt === undefined)
      .map(({ question }) => question);
    const reviews = {
      due: tallyReviews([...newIds, ...due.map(({ question }) => question)], bank),
      done: tallyReviews(doneIds, bank),
      forecast: cards
        .filter((card) => !isDue(card))
        .map((card) => ({ at: card.due, isWritten: isWrittenReview(card.question, bank) })),
    };
    return computeReviewWorkload(learner, reviews, now);
  };
  return { due, newIds, loadWorkload };
}

/** This many extra log rows are read to allow for answers that were undone. */
const UNDONE_ROW_ALLOWANCE = 50;

/** The fraction of a quiz that is generated from new simulation runs. */
const GENERATED_QUESTION_FRACTION = 0.2;

/** The seeds differ on every call and do not need to be reproducible. */
const createSeedStream = (learner: Learner, now: number) => createRandomStream(now, `seeds ${learner.id}`);
