import type { CardRepository } from './store/cards.ts';

/**
 * Where missed questions are found. The interview and exercise features build on this one, so the two methods that are
 * read from their repositories are described here instead of being imported.
 */
export interface MissedQuestionRepositories {
  readonly cards: CardRepository;
  readonly interviews: {
    listByLearner(
      learner: number,
      limit: number,
    ): Promise<
      readonly { readonly scorecard?: { readonly nextSteps: readonly { readonly question?: string }[] } }[]
    >;
  };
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

/** This many interviews are searched for the latest finished one. */
const MAX_RECENT_INTERVIEWS = 3;

/**
 * Returns questions about what the learner missed in their latest interview and in their latest failed
 * attempt at each exercise. A question drops out once it has a card.
 */
export async function listQuestionsOnMissedConcepts(
  learner: number,
  { exerciseAttempts: attempts, interviews, cards }: MissedQuestionRepositories,
  isKnownQuestion: (card: string) => boolean,
): Promise<readonly string[]> {
  const [history, exerciseAttempts] = await Promise.all([
    interviews.listByLearner(learner, MAX_RECENT_INTERVIEWS),
    attempts.listByLearner(learner),
  ]);
  const latest = history.find(({ scorecard }) => scorecard !== undefined);
  const fromInterview = (latest?.scorecard?.nextSteps ?? []).flatMap(({ question }) => question ?? []);
  const failures = exerciseAttempts.filter(({ verdict }) => verdict === 'fail');
  const fromExercises = new Map(
    failures.map(({ exercise, reviewQuestionIds }) => [exercise, reviewQuestionIds]),
  );
  const candidates = [...new Set([fromInterview, ...fromExercises.values()].flat())].filter(isKnownQuestion);
  const existingCards = await Promise.all(candidates.map((id) => cards.get(learner, id)));
  return candidates.filter((_, i) => existingCards[i] === undefined);
}
