/** What this feature needs from the rest of the application. `src/app` provides it. */

import type { ReadOnly } from '../../bot/read-only.ts';
import type { QuestionBank } from '../../content/questions/index.ts';
import type { SeasonRepository } from './store/seasons.ts';

/** Most of these belong to features that build on this one, so what is read from them is described here. */
export interface ExposureStore {
  readonly seasons: SeasonRepository;
  readonly cards: { listByLearner(learner: number): Promise<readonly { readonly question: string }[]> };
  readonly attendance: {
    listByLearner(learner: number): Promise<readonly { seenProblem: string | null; at: number }[]>;
  };
  readonly designSubmissions: {
    listSeenProblems(learner: number): Promise<readonly { problem: string; at: number }[]>;
  };
}

export interface ExposureServices {
  readonly store: ExposureStore;
  readonly learning: { readonly bank: QuestionBank };
}

export type ExposureViewServices = ReadOnly<ExposureServices>;
