import type { ScenarioRegistry } from '@quorum/sim';
import { type GeneratedQuestion, generateRunQuestion } from '@quorum/sim';
import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { DESIGN_PSEUDO_SCENARIO_ID } from './generated.ts';
import { questionGenerationJob } from './jobs.ts';

export function createQuestionJobHandlers(
  simulations: ScenarioRegistry,
  generateDesignQuestion: (designId: string, seed: number) => GeneratedQuestion | undefined,
): JobHandler[] {
  return [
    defineJobHandler(questionGenerationJob, ({ scenarioId, generatorId, seed }, budget) =>
      scenarioId === DESIGN_PSEUDO_SCENARIO_ID
        ? generateDesignQuestion(generatorId, seed)
        : generateRunQuestion(simulations.get(scenarioId), generatorId, seed, {
            shouldAbort: budget.isExhausted,
          }),
    ),
  ];
}
