/**
 * Searches for faults in timed runs. The model checker chooses which message arrives next, which a user
 * cannot do. This search offers the same faults at the same moments as a run's buttons, so a user can replay
 * its answer.
 */

import { getElementOrThrow } from '@quorum/util';
import {
  type FaultOption,
  type FaultOptionKind,
  listInjectableFaults,
  withInjectedFault,
} from '../fault-options.ts';
import { simulate } from '../run.ts';
import type { PropertyResult, RunConfig, Scenario, SimulationRun } from '../scenario.ts';
import { summarizeRun } from '../summary.ts';

/** A run of a mutant in which the property holds until the user injects the right faults. */
export interface FaultPuzzle {
  readonly scenario: Scenario;
  readonly runConfig: RunConfig;
  readonly property: string;
  readonly faultKinds: readonly FaultOptionKind[];
}

export interface RunMoment {
  readonly atUs: number;
  /**
   * The index of the event that describes this moment. A state change or note is preferred to the message
   * that caused it.
   */
  readonly step: number;
}

/** Lists the instants that a run's buttons step through, in order. */
export function listSteppableRunMoments(run: SimulationRun): RunMoment[] {
  const steps = new Map<number, number>();
  for (const step of summarizeRun(run).stepIndexes) {
    const { at, kind } = getElementOrThrow(run.events, step);
    const existing = run.events[steps.get(at) ?? -1];
    if (existing?.kind !== 'note' && (!existing || kind !== 'deliver')) steps.set(at, step);
  }
  return [...steps].map(([atUs, step]) => ({ atUs, step }));
}

/** Lists a puzzle's moves. Its par counts moving a partition as one move, so isolating a node heals the network first. */
export function listPuzzleMoves(
  { faultKinds }: FaultPuzzle,
  run: SimulationRun,
  atUs: number,
): FaultOption[] {
  const [heal] = listInjectableFaults(run, atUs, ['heal']);
  return listInjectableFaults(run, atUs, faultKinds).map((move) =>
    move.kind === 'isolate'
      ? {
          ...move,
          description: 'Partitions the network, replacing any existing partition',
          interventions: [...(heal?.interventions ?? []), ...move.interventions],
        }
      : move,
  );
}

/**
 * Returns the violation if the mutant's flaw caused it, meaning that the correct protocol survives the same
 * faults.
 */
export function findViolationCausedByMutant(
  { scenario, property }: FaultPuzzle,
  run: SimulationRun,
): (PropertyResult & { readonly at: number }) | undefined {
  const findViolation = ({ verdicts }: SimulationRun) =>
    verdicts.find((v) => v.property === property && !v.holds);
  const found = findViolation(run);
  if (!found) return undefined;
  const { mutant: _, ...correctConfig } = run.runConfig;
  return findViolation(simulate(scenario, correctConfig, { traceLimit: 0 }))
    ? undefined
    : { ...found, at: found.at ?? run.durationUs };
}

export interface FaultSearchResult {
  /** Undefined if no sequence within the fault limit exposes the flaw. */
  readonly solution?: { readonly faults: readonly FaultOption[]; readonly failsAtUs: number };
  readonly runCount: number;
}

/**
 * Finds the fewest faults that expose the flaw, preferring the sequence with the earliest violation. It uses
 * iterative deepening (Korf 1985) and prunes only faults later than the best violation so far, so the answer
 * is optimal. It takes about (moments × options) ^ maxFaults / maxFaults! runs.
 */
export function findShortestFaultSequence(puzzle: FaultPuzzle, maxFaults: number): FaultSearchResult {
  let solution: FaultSearchResult['solution'];
  let runCount = 0;
  const searchFrom = (runConfig: RunConfig, faults: readonly FaultOption[], remaining: number): void => {
    runCount++;
    const run = simulate(puzzle.scenario, runConfig, remaining === 0 ? { traceLimit: 0 } : {});
    const getBestFailureUs = () => solution?.failsAtUs ?? Number.POSITIVE_INFINITY;
    if (remaining === 0) {
      const found = findViolationCausedByMutant(puzzle, run);
      if (found && found.at < getBestFailureUs()) solution = { faults, failsAtUs: found.at };
      return;
    }
    for (const { atUs } of listSteppableRunMoments(run)) {
      if (atUs < (faults.at(-1)?.atUs ?? 0) || atUs >= getBestFailureUs()) continue;
      for (const move of listPuzzleMoves(puzzle, run, atUs))
        searchFrom(withInjectedFault(runConfig, move), [...faults, move], remaining - 1);
    }
  };
  for (let depth = 0; depth <= maxFaults && !solution; depth++) searchFrom(puzzle.runConfig, [], depth);
  return { ...(solution && { solution }), runCount };
}
