/** Summarizes the answer log for one learner. */

import { sumBy } from 'es-toolkit/math';
import type { Learner } from '../../../infra/db/index.ts';
import { loadCurrentStreak } from '../../leaderboard/index.ts';
import { getWeekSpan } from '../../season/index.ts';
import { isCardLearningOrRelearning, type LearnerProgress } from '../rules/answer-log.ts';
import type { LearningViewServices } from '../services.ts';

export async function loadLearnerProgress(
  learner: Learner,
  scope: string,
  now: number,
  { store, bank, models, isKnownQuestion }: LearningViewServices,
): Promise<LearnerProgress> {
  const model = await models.load(learner.id, now);
  const suspendedIds = await store.questionReports.listSetAside(learner.id);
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
    .filter(
      ({ card, recall }) =>
        (recall < 0.9 || card.lapses > 0) &&
        isKnownQuestion(card.question) &&
        !suspendedIds.has(card.question),
    )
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
