import type { Scenario, SimulationOptions } from '@quorum/sim';
import { generateRunQuestion, shuffleList } from '@quorum/sim';
import { formatQuestionGeneratorId } from '../../content/generator-id.ts';
import { pickShortSeed, type RoundPuzzle } from './puzzle.ts';

/** Not every run contains the situation that a generator asks about. */
const MAX_SEED_ATTEMPTS = 8;

/**
 * Builds a puzzle from a run that pauses where one of the scenario's generators has a question. Calculation
 * questions are skipped because they have no options to vote on.
 */
export function createPredictionPuzzle(
  scenario: Scenario,
  random: () => number,
  limits: SimulationOptions,
): RoundPuzzle | undefined {
  for (const { id } of shuffleList(scenario.questionGenerators ?? [], random))
    for (let attempt = 0; attempt < MAX_SEED_ATTEMPTS; attempt++) {
      const seed = pickShortSeed(random);
      const generatedQuestion = generateRunQuestion(scenario, id, seed, limits);
      if (!generatedQuestion?.moment) continue;
      const { moment, prompt, choices, explanation } = generatedQuestion;
      const options = choices.map(({ text, isCorrect, explanation: why }) => ({
        text,
        credit: Number(isCorrect),
        outcome: why,
        scene: { runConfig: moment.runConfig },
      }));
      const question = `${formatQuestionGeneratorId(scenario.id, id)}#${seed}`;
      return { kind: 'next', subject: scenario.id, question, scene: moment, prompt, options, explanation };
    }
  return undefined;
}
