/**
 * Runs the simulation or design that a question references and compares the result with the question's
 * `shows:` claims.
 */

import type { ScenarioRegistry } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import type { Question } from '../../src/content/questions/question.ts';
import {
  findUnmetExpectations,
  getRunObservations,
  type RunObservations,
  resolveQuestionRunConfig,
} from '../../src/content/questions/run-expectations.ts';
import { simulateQuestionDesign } from '../../src/load-simulator/question-runs.ts';

export const hasSimulationProof = ({ run, design }: Question): boolean =>
  run !== undefined || design !== undefined;

/**
 * Runs the question's simulation or design. The question must reference one.
 *
 * @throws InvalidInputError if the run is invalid.
 */
export const runQuestionProof = ({ run, design }: Question, scenarios: ScenarioRegistry): RunObservations =>
  design
    ? simulateQuestionDesign(design)
    : getRunObservations(
        scenarios.run(
          resolveQuestionRunConfig(requireDefined(run, 'the run of a question without a design'), scenarios),
        ),
      );

/**
 * Returns one message for each claim that the run does not support. A question without a run has no such
 * problems.
 */
export function findQuestionProofProblems(question: Question, scenarios: ScenarioRegistry): string[] {
  if (!hasSimulationProof(question)) return [];
  const { file, expectations, run } = question;
  if (expectations.length === 0)
    return [`${file}: the run needs a \`shows:\` field that lists the expected results`];
  try {
    const problems = findUnmetExpectations(expectations, runQuestionProof(question, scenarios));
    if (
      run?.mutant &&
      findUnmetExpectations(
        expectations,
        runQuestionProof({ ...question, run: { ...run, mutant: undefined } }, scenarios),
      ).length === 0
    )
      problems.push(
        `the run gives the same results without the buggy variant ${run.mutant}, so it doesn't demonstrate the bug`,
      );
    return problems.map((problem) => `${file}: ${problem}`);
  } catch (error) {
    return [`${file}: the run failed: ${(error as Error).message}`];
  }
}
