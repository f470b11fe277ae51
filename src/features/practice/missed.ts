import type { CardRepository } from './store/cards.ts';

/** The exercise feature builds on this one, so what is read from its repository is described here. */
export interface MissedQuestionRepositories {
  readonly cards: CardRepository;
  readonly exerciseAttempts: {
    listByLearner(learner: number): Promise<
      readonly {
        readonly exercise: string;
        readonly verdict: string;
        readonly reviewQuestionIds: readonly string[];
      }[]
    >;
  };
}

/**
 * Returns questions about what the learner missed in their latest failed attempt at each exercise.
 * A question drops out once it has a card.
 */
export async function listQuestionsOnMissedConcepts(
  learner: number,
  { exerciseAttempts: attempts, cards }: MissedQuestionRepositories,
  isKnownQuestion: (card: string) => boolean,
): Promise<readonly string[]> {
  const failures = (await attempts.listByLearner(learner)).filter(({ verdict }) => verdict === 'fail');
  const fromExercises = new Map(
    failures.map(({ exercise, reviewQuestionIds }) => [exercise, reviewQuestionIds]),
  );
  const candidates = [...new Set([...fromExercises.values()].flat())].filter(isKnownQuestion);
  const existingCards = await Promise.all(candidates.map((id) => cards.get(learner, id)));
  return candidates.filter((_, i) => existingCards[i] === undefined);
}
