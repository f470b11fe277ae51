import type { GeneratedQuestion } from '@quorum/sim';
import { recordSimulationJobMetric } from '../../infra/ops/job-metrics.ts';
import type { JobRunner, WorkerJobDescriptor } from '../../infra/workers/job.ts';
import type { GenerateQuestionFunction } from './generated.ts';

export interface QuestionGenerationInput {
  readonly scenarioId: string;
  /** The id of one of the scenario's generators. */
  readonly generatorId: string;
  readonly seed: number;
}

/** Generates a question from a fresh run. The output is `undefined` if the run lacks the event to ask about. */
export const questionGenerationJob: WorkerJobDescriptor<
  QuestionGenerationInput,
  GeneratedQuestion | undefined
> = {
  name: 'generated',
  metrics: [recordSimulationJobMetric],
};

/**
 * Returns the function that `createQuestionGeneratorRegistry` needs in order to generate questions in a
 * worker thread.
 */
export function createWorkerQuestionGenerator(workers: JobRunner): GenerateQuestionFunction {
  return (scenarioId, generatorId, seed) =>
    workers.run(questionGenerationJob, { scenarioId, generatorId, seed });
}
