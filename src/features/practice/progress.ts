/** What a learner remembers of the questions that they were asked, with their streak and points. */
import { sumBy } from 'es-toolkit/math';
import type { Question, QuestionBank, QuestionTopic } from '../../content/questions/index.ts';
import type { Learner } from '../../infra/db/index.ts';
import { loadCurrentStreak, type StudyStreak } from '../leaderboard/index.ts';
import { getWeekSpan } from '../season/index.ts';
import type { FsrsMemoryModel } from './fsrs/index.ts';
import type { LearningStore } from './learning-store.ts';

export interface LearnerProgress {
  readonly topics: readonly {
    readonly topic: QuestionTopic;
    readonly questionCount: number;
    readonly seenCount: number;
    /** How many of the seen questions the learner would recall now. It is an expected value, and so has a fraction. */
    readonly recalledCount: number;
  }[];
  readonly seenCount: number;
  readonly streak: StudyStreak;
  /** The learner's local date of their latest practice. */
  readonly lastPracticedOn?: string;
  /** The questions that the learner may forget, the most likely first. A missed one hasn't been recalled since. */
  readonly weakestQuestions: readonly { readonly question: Question; readonly isMissed: boolean }[];
  readonly points: { readonly week: number; readonly all: number };
}

export async function computeLearnerProgress(
  learner: Learner,
  scope: string,
  now: number,
  {
    store,
    bank,
    model,
    isKnownQuestion,
  }: {
    readonly store: LearningStore;
    readonly bank: QuestionBank;
    readonly model: FsrsMemoryModel;
    isKnownQuestion(card: string): boolean;
  },
): Promise<LearnerProgress> {
  const { timezone } = await store.seasons.getGroup(scope);
  const [cards, [lastActivity], streak, week, all] = await Promise.all([
    store.cards.listByLearner(learner.id),
    store.answers.listActivity(learner.id, 1),
    loadCurrentStreak(store, learner, now),
    store.leaderboards.sumPoints({ scope, ...getWeekSpan(timezone, now) }, learner.id),
    store.leaderboards.sumPoints({ scope }, learner.id),
  ]);
  const seen = cards.flatMap((card) => {
    const question = bank.get(card.question);
    // The forgetting curve starts at 1 as soon as the solution is seen, so a missed question counts as zero instead.
    return question && !question.retired
      ? { card, question, recall: isCardLearningOrRelearning(card) ? 0 : model.predictRecall(card, now) }
      : [];
  });
  const topics = bank.topics.map((topic) => {
    const inTopic = seen.filter(({ question }) => question.topic === topic.id);
    return {
      topic,
      questionCount: bank.filter({ topic: topic.id }).length,
      seenCount: inTopic.length,
      recalledCount: sumBy(inTopic, ({ recall }) => recall),
    };
  });
  const weakestQuestions = seen
    .filter(({ card, recall }) => (recall < 0.9 || card.lapses > 0) && isKnownQuestion(card.question))
    .sort((a, b) => a.recall - b.recall);
  return {
    topics,
    seenCount: seen.length,
    streak,
    lastPracticedOn: lastActivity?.day,
    weakestQuestions: weakestQuestions.map(({ question, recall }) => ({ question, isMissed: recall === 0 })),
    points: { week, all },
  };
}

/** Returns whether the question was missed and has not been recalled since. */
export const isCardLearningOrRelearning = (card: { readonly state: number }): boolean =>
  card.state === 1 || card.state === 3;
