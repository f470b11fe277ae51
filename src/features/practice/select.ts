import { getElementOrThrow, getOrThrow } from '@quorum/util';
import type { Question, QuestionGeneratorInfo } from '../../content/questions/index.ts';
import type { FsrsMemoryModel } from './fsrs/index.ts';
import type { ReviewCard } from './store/cards.ts';
import type { QuizFilter } from './store/sessions.ts';

/**
 * Selects unseen questions in random order, followed by the seen ones that are most forgotten. No question
 * repeats until all have been asked. The result is sorted from easiest to hardest.
 */
export function selectBankQuestions(
  candidates: readonly Question[],
  cards: readonly ReviewCard[],
  count: number,
  model: FsrsMemoryModel,
  now: number,
  random: () => number,
): readonly Question[] {
  const cardsById = new Map(cards.map((card) => [card.question, card]));
  const unseen = candidates.filter((q) => !cardsById.has(q.id));
  for (let i = unseen.length - 1; i > 0; i--) {
    const j = Math.floor(random() * (i + 1));
    [unseen[i], unseen[j]] = [getElementOrThrow(unseen, j), getElementOrThrow(unseen, i)];
  }
  if (cards.length === 0) {
    // A learner's very first question should be as easy as possible and take one tap.
    const easiest = Math.min(...unseen.map(({ level }) => level));
    const starterIndex = unseen.findIndex(({ kind, level }) => kind === 'choice' && level === easiest);
    if (starterIndex > 0) unseen.unshift(...unseen.splice(starterIndex, 1));
  }
  const seen = candidates
    .filter((q) => cardsById.has(q.id))
    .map((q) => ({ q, recall: model.predictRecall(getOrThrow(cardsById, q.id), now) }))
    .sort((a, b) => a.recall - b.recall || (a.q.id < b.q.id ? -1 : 1))
    .map(({ q }) => q);
  return [...unseen, ...seen].slice(0, count).sort((a, b) => a.level - b.level);
}

/**
 * Selects generators in the same way as questions. A generator may repeat, because each use has a different
 * run.
 */
export function selectQuestionGenerators<G extends { readonly id: string }>(
  generators: readonly G[],
  cards: readonly ReviewCard[],
  count: number,
  model: FsrsMemoryModel,
  now: number,
  random: () => number,
): readonly G[] {
  if (generators.length === 0) return [];
  const cardsById = new Map(cards.map((card) => [card.question, card]));
  const order = generators
    .map((generator) => {
      const card = cardsById.get(generator.id);
      return {
        generator,
        recall: card === undefined ? -1 : model.predictRecall(card, now),
        tieBreaker: random(),
      };
    })
    .sort((a, b) => a.recall - b.recall || a.tieBreaker - b.tieBreaker);
  return Array.from({ length: count }, (_, i) => getElementOrThrow(order, i % order.length).generator);
}

/** Puts the cards most likely to be forgotten first, since they matter most when there is a backlog. */
export function sortByForgettingRisk(
  cards: readonly ReviewCard[],
  model: FsrsMemoryModel,
  now: number,
): readonly ReviewCard[] {
  return cards
    .map((card) => ({ card, recall: model.predictRecall(card, now) }))
    .sort((a, b) => a.recall - b.recall || a.card.due - b.card.due)
    .map(({ card }) => card);
}

/**
 * Ranks questions and generators for a quiz about a run: same preset first, then same scenario, then same
 * topic. Answered questions that are not due come last, so asking for more widens the subject.
 */
export function rankQuestionsByRelevance(
  { focusRun, topic }: QuizFilter,
  candidates: readonly (Question | QuestionGeneratorInfo)[],
  cards: readonly ReviewCard[],
  now: number,
  random: () => number,
): readonly (Question | QuestionGeneratorInfo)[] {
  const notDueIds = new Set(cards.filter(({ due }) => due > now).map(({ question }) => question));
  return candidates
    .flatMap((candidate) => {
      const run = 'kind' in candidate ? candidate.run : candidate;
      const scenarioId = 'kind' in candidate ? candidate.run?.scenario : candidate.scenarioId;
      const isSameScenario = run !== undefined && scenarioId === focusRun?.scenario;
      const distance =
        isSameScenario && run.preset === focusRun?.preset
          ? 0
          : isSameScenario || candidate.id.startsWith(`${focusRun?.scenario}-`)
            ? 1
            : 2;
      return distance === 2 && candidate.topic !== topic
        ? []
        : { candidate, rank: distance + (notDueIds.has(candidate.id) ? 3 : 0) + random() };
    })
    .sort((a, b) => a.rank - b.rank)
    .map(({ candidate }) => candidate);
}
