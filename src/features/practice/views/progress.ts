/** Summarizes the answer log for one learner. */

import { sortBy } from 'es-toolkit/array';
import type { Learner } from '../../../infra/db/index.ts';
import { loadCurrentStreak } from '../../leaderboard/index.ts';
import { getWeekSpan } from '../../season/index.ts';
import type { LearnerProgress, QuestionRecall } from '../rules/answer-log.ts';
import { listMissedIds } from '../rules/misses.ts';
import type { LearningViewServices } from '../services.ts';
import type { AnswerSummary } from '../store/answers.ts';

export async function loadLearnerProgress(
  learner: Learner,
  scope: string,
  now: number,
  { store, bank }: LearningViewServices,
): Promise<LearnerProgress> {
  const { timezone } = await store.seasons.getGroup(scope);
  const [cards, [lastActivity], streak, week, all] = await Promise.all([
    store.cards.listByLearner(learner.id),
    store.answers.listActivity(learner.id, 1),
    loadCurrentStreak(store, learner, now),
    store.leaderboards.sumPoints({ scope, ...getWeekSpan(timezone, now) }, learner.id),
    store.leaderboards.sumPoints({ scope }, learner.id),
  ]);
  const seenIds = new Set(cards.map(({ question }) => question));
  const topics = bank.topics.map((topic) => {
    const questions = bank.filter({ topic: topic.id });
    return {
      topic,
      questionCount: questions.length,
      seenCount: questions.filter(({ id }) => seenIds.has(id)).length,
    };
  });
  return { topics, streak, lastPracticedOn: lastActivity?.day, points: { week, all } };
}

export async function listRecalls(
  learner: Learner,
  now: number,
  knownAnswers: readonly AnswerSummary[] | undefined,
  { store, bank, generators, models, isKnownQuestion }: LearningViewServices,
): Promise<QuestionRecall[]> {
  const [model, cards, answers, hiddenIds] = await Promise.all([
    models.load(learner.id, now),
    store.cards.listByLearner(learner.id),
    knownAnswers ?? store.answers.listSummaries(learner.id),
    store.questionReports.listSetAside(learner.id),
  ]);
  const missedIds = listMissedIds(answers);
  const recalls = cards.flatMap((card) => {
    const id = card.question;
    const source = bank.get(id) ?? generators.get(id);
    if (!source || !isKnownQuestion(id) || hiddenIds.has(id)) return [];
    const isMissed = missedIds.includes(id);
    // The forgetting curve starts at 1 as soon as the solution is seen, so a missed question counts as zero instead.
    return { id, topic: source.topic, recall: isMissed ? 0 : model.predictRecall(card, now), isMissed };
  });
  return sortBy(recalls, ['recall', ({ id }) => missedIds.indexOf(id)]);
}
