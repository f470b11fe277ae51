import type { WorkerJobDescriptor } from '../../../infra/workers/job.ts';
import type { ClarifyingQuestion } from './clarifying-questions.ts';
import type { MatchingContext, RubricMatches } from './rubric-matcher.ts';
import type { TextVectors } from './similarity.ts';

export interface MessageToMatch {
  readonly message: string;
  readonly problemId: string;
  readonly context: MatchingContext;
}

/** Lists the texts whose vectors `matchMessageJob` needs in order to match by meaning. */
export const listTextsToEmbedJob: WorkerJobDescriptor<
  MessageToMatch,
  { readonly rubricTexts: readonly string[]; readonly factTexts: readonly string[] }
> = { name: 'interview-texts', skipsCache: true };

/** Finds the rubric points and clarifying questions in a message. */
export const matchMessageJob: WorkerJobDescriptor<
  MessageToMatch & { readonly rubricVectors?: TextVectors; readonly factVectors?: TextVectors },
  RubricMatches & { readonly questions: readonly ClarifyingQuestion[] }
> = { name: 'interview-match', skipsCache: true };
