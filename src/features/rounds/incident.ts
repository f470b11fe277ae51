import type { ScenarioRegistry, SimulationOptions } from '@quorum/sim';
import { shuffleList } from '@quorum/sim';
import type { IncidentDefinition } from './library.ts';
import { simulateIncident } from './observe.ts';
import { ensureTrailingPeriod, type RoundPuzzle } from './puzzle.ts';

/**
 * Incidents use seeds from 1 to this number. A test checks under each seed that every change has the effect
 * its author claims.
 */
export const INCIDENT_SEED_COUNT = 3;

/** Runs the incident as it happened, and then again with each proposed change on the same arrivals. */
export function createIncidentPuzzle(
  { id, alarm, changes, cause, sources }: IncidentDefinition,
  scenarios: ScenarioRegistry,
  random: () => number,
  limits: SimulationOptions,
): RoundPuzzle {
  const scene = { incident: id, seed: 1 + Math.floor(random() * INCIDENT_SEED_COUNT) };
  const observation = simulateIncident(scene, scenarios, limits);
  const options = changes.map(({ label, explanation }, change) => {
    const { meetsTarget, summary } = simulateIncident({ ...scene, change }, scenarios, limits);
    return {
      text: ensureTrailingPeriod(label),
      credit: Number(meetsTarget),
      outcome: `${ensureTrailingPeriod(summary)} ${explanation}`,
      scene: { ...scene, change },
    };
  });
  return {
    kind: 'incident',
    subject: id,
    scene,
    prompt: `**${alarm}.** You are on call for ${observation.system}\nTarget: ${observation.target}. Which single change would have met the target?`,
    options: shuffleList(options, random),
    explanation: `**Impact.** ${ensureTrailingPeriod(observation.summary)}\n\n**Root cause.** ${cause}\n\n**In this run.** ${observation.trigger}\n\nFurther reading: ${sources.join('; ')}`,
    clues: observation.evidence.map(({ title, lines = [], graphs }, clue) => ({
      title,
      lines,
      ...(graphs && { scene: { ...scene, clue } }),
    })),
  };
}
