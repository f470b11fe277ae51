/** Reads a candidate's message before the state machine sees it, because that is slow and may need a model. */

import type { Problem } from '../../../content/problems/index.ts';
import type { EmbeddingModel } from '../../../infra/embeddings/index.ts';
import type { JobRunner } from '../../../infra/workers/job.ts';
import { listTextsToEmbedJob, type MessageReading, readMessageJob } from '../jobs.ts';
import { listFactExamples } from '../parsing/clarifying-questions.ts';
import { embedTexts } from '../parsing/similarity.ts';
import type { InterviewState } from '../rules/design.ts';

interface ReadingModels {
  readonly embeddings?: EmbeddingModel;
}

/** Finds the clarifying questions in a message under Requirements. A missing or failing model is never an error. */
export async function readCandidateMessage(
  message: string,
  interview: InterviewState,
  problem: Problem,
  { embeddings, workers }: ReadingModels & { readonly workers: JobRunner },
): Promise<MessageReading> {
  if (interview.topic !== 'clarify') return { questions: [] };
  // There are no facts to look up, so any question gets the request for an assumption.
  if (problem.general)
    return { questions: message.trim().endsWith('?') ? [{ quote: message, factIds: [] }] : [] };
  const input = { message, problemId: problem.id };
  // The embedding model has a thread of its own, which the pool's threads cannot reach, so its turn comes between jobs.
  const vectors = embeddings && (await embedTexts(await workers.run(listTextsToEmbedJob, input), embeddings));
  return workers.run(readMessageJob, { ...input, vectors });
}

/** Embeds a problem's examples in the background, so that the first reply does not have to wait for them. */
export function warmUpMatching(problem: Problem, { embeddings }: ReadingModels): void {
  if (embeddings && !problem.general)
    void Promise.allSettled([embedTexts(listFactExamples(problem), embeddings)]);
}
