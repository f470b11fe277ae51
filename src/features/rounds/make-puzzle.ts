/** Generates the puzzle for a round from simulation runs. It runs in a worker thread. */

import type { Scenario, ScenarioRegistry, SimulationOptions } from '@quorum/sim';
import { createRandomStream, createRunConfig, shuffleList, validateAndResolveRunConfig } from '@quorum/sim';
import { getElementOrThrow, InvalidInputError } from '@quorum/util';
import { createWorstFaultPuzzle } from './duel.ts';
import { createIncidentPuzzle } from './incident.ts';
import { getIncident, getIncidents } from './library.ts';
import { createMissingRulePuzzle } from './missing-rule.ts';
import { createPredictionPuzzle } from './prediction.ts';
import { type PuzzleRequest, ROUND_KINDS, type RoundPuzzle } from './puzzle.ts';

const PUZZLE_FACTORIES = {
  next: createPredictionPuzzle,
  rule: createMissingRulePuzzle,
  duel: createWorstFaultPuzzle,
};

/**
 * Generates a puzzle. The same request always produces the same puzzle.
 * @throws InvalidInputError if `subject` is unknown or does not suit this kind of round.
 */
export function generateRoundPuzzle(
  { kind, seed, subject, playedSubjects = [] }: PuzzleRequest,
  scenarios: ScenarioRegistry,
  limits: SimulationOptions = {},
): RoundPuzzle {
  const random = createRandomStream(seed, 'round');
  const orderCandidates = (ids: readonly string[]) =>
    subject === undefined
      ? shuffleList(ids, random).sort((a, b) => playedSubjects.lastIndexOf(a) - playedSubjects.lastIndexOf(b))
      : [subject];
  if (kind === 'incident')
    return createIncidentPuzzle(
      getIncident(getElementOrThrow(orderCandidates([...getIncidents().keys()]), 0)),
      scenarios,
      random,
      limits,
    );
  const eligibleIds = scenarios.ids.filter((id) => kind === 'next' || isQuickToRun(scenarios.get(id)));
  for (const id of orderCandidates(eligibleIds)) {
    const puzzle = PUZZLE_FACTORIES[kind](scenarios.get(id), random, limits);
    if (puzzle) return puzzle;
  }
  throw new InvalidInputError(
    `I couldn’t create a “${ROUND_KINDS[kind].title}” round from ${subject ?? 'any scenario'}. Try another scenario, such as \`about=raft\`, or omit \`about\`.`,
  );
}

/**
 * Load scenarios are too slow to run dozens of times while a group waits. They model their traffic inside a node that
 * cannot be crashed, or they are variants in a group of scenarios.
 */
function isQuickToRun(scenario: Scenario): boolean {
  if (scenario.listActiveParams) return false;
  const { params, actors } = validateAndResolveRunConfig(scenario, createRunConfig(scenario));
  return !scenario.rejectFault?.(params, { fault: 'crash', nodes: actors.map(({ id }) => id) });
}
