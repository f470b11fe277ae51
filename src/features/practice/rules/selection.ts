import { getElementOrThrow, getOrThrow } from '@quorum/util';
import { uniq } from 'es-toolkit';
import type { Question, QuestionBank, QuestionGeneratorInfo } from '../../../content/questions/index.ts';
import type { ReviewCard } from './answer-log.ts';
import type { FsrsMemoryModel } from './fsrs.ts';
import type { QuizFilter } from './sessions.ts';

/** Pairs are the best questions, but they are few and hard, so only this share of the places is kept for them. */
const PAIR_SHARE = 0.4;

/**
 * Selects unseen questions at random, some pairs first, followed by the seen ones that are most forgotten. No
 * question repeats until all have been asked. The result is sorted from easiest to hardest.
 */
export function selectBankQuestions(
  candidates: readonly Question[],
  cards: readonly ReviewCard[],
  count: number,
  model: FsrsMemoryModel,
  now: number,
  random: () => number,
  bank: Pick<QuestionBank, 'getTwin'>,
): readonly Question[] {
  const cardsById = new Map(cards.map((card) => [card.question, card]));
  const unseen = candidates.filter((q) => !cardsById.has(q.id));
  for (let i = unseen.length - 1; i > 0; i--) {
    const j = Math.floor(random() * (i + 1));
    [unseen[i], unseen[j]] = [getElementOrThrow(unseen, j), getElementOrThrow(unseen, i)];
  }
  // A first quiz opens with one easy tap, even for a learner who has already played some harder daily questions.
  const minLevel = Math.min(...candidates.map(({ level }) => level));
  const isWarmedUp = candidates.some(({ id, level }) => level === minLevel && cardsById.has(id));
  const starter = isWarmedUp
    ? undefined
    : unseen.find(({ kind, level }) => kind === 'choice' && level === minLevel);
  // Rounding at random gives a quiz of one question its share too.
  const pairs = unseen.filter(({ id }) => bank.getTwin(id));
  const pairCount = pairs.length === 0 ? 0 : Math.floor(count * PAIR_SHARE + random());
  const seen = candidates
    .filter((q) => cardsById.has(q.id))
    .map((q) => ({ q, recall: model.predictRecall(getOrThrow(cardsById, q.id), now) }))
    .sort((a, b) => a.recall - b.recall || (a.q.id < b.q.id ? -1 : 1))
    .map(({ q }) => q);
  return uniq([...(starter ? [starter] : []), ...pairs.slice(0, pairCount), ...unseen, ...seen])
    .slice(0, count)
    .sort((a, b) => a.level - b.level);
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
