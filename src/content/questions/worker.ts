import { generateRunQuestion, type ScenarioRegistry } from '@quorum/sim';
import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { questionGenerationJob } from './jobs.ts';

export function createQuestionJobHandlers(getScenario: ScenarioRegistry['get']): JobHandler[] {
  return [
    defineJobHandler(questionGenerationJob, ({ scenarioId, generatorId, seed }, budget) =>
      generateRunQuestion(getScenario(scenarioId), generatorId, seed, {
        shouldAbort: budget.isExhausted,
      }),
    ),
  ];
}
