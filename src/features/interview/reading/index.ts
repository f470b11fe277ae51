/** Reads a candidate's message before the state machine sees it, because that is slow and may need a model. */

import type { Problem } from '../../../content/problems/index.ts';
import type { EmbeddingModel } from '../../../infra/embeddings/index.ts';
import type { JobRunner } from '../../../infra/workers/job.ts';
import { getSectionId } from '../agenda.ts';
import { getAssumptions } from '../conversation/estimates.ts';
import type { InterviewState } from '../interview.ts';
import { listTextsToEmbedJob, type MessageReading, readMessageJob } from '../jobs.ts';
import { listFactExamples } from './clarifying-questions.ts';
import { embedTexts } from './similarity.ts';

interface ReadingModels {
  readonly embeddings?: EmbeddingModel;
}

/** Finds the clarifying questions and the estimates in a message. A missing or failing model is never an error. */
export async function readCandidateMessage(
  message: string,
  interview: InterviewState,
  problem: Problem,
  { embeddings, workers }: ReadingModels & { readonly workers: JobRunner },
): Promise<MessageReading> {
  const input = { message, problemId: problem.id, stage: getSectionId(interview) };
  // The embedding model has a thread of its own, which the pool's threads cannot reach, so its turn comes between jobs.
  const vectors = embeddings && (await embedTexts(await workers.run(listTextsToEmbedJob, input), embeddings));
  const assumptions = `${getAssumptions(interview)}\n${interview.pending?.text ?? ''}`;
  return workers.run(readMessageJob, { ...input, vectors, assumptions });
}

/** Embeds a problem's examples in the background, so that the first reply does not have to wait for them. */
export function warmUpMatching(problem: Problem, { embeddings }: ReadingModels): void {
  if (embeddings) void Promise.allSettled([embedTexts(listFactExamples(problem), embeddings)]);
}
