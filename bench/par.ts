import { findShortestFaultSequence } from '@quorum/sim/exploration';
import {
  type BreakItTask,
  formatBreakItMoves,
  listBreakItTasks,
  listBreakItVariants,
} from '../src/grader/break-tasks.ts';
import { loadScenarios } from '../src/infra/content-loader.ts';
import { replayBreakItAnswer } from '../tests/support/grader/break-it.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';

/** Searches for the best solution with at most as many moves as the task's recorded par. */
export function findPar(task: BreakItTask): { par?: BreakItTask['par']; runs: number } {
  const { solution, runCount } = findShortestFaultSequence(task, task.par.moves);
  if (!solution) return { runs: runCount };
  const { faults, failsAtUs } = solution;
  return { par: { moves: faults.length, failsAtUs, answer: formatBreakItMoves(faults) }, runs: runCount };
}

/**
 * Recomputes the par (the fewest faults needed) of every protocol puzzle, searching up to the recorded
 * par. It prints the correct value if the recorded one is wrong.
 */
export async function benchmarkChallengePars(): Promise<BenchmarkResult[]> {
  return listBreakItTasks(await loadScenarios()).map((task) => {
    const { id, par } = task;
    const { par: found, runs } = findPar(task);
    const ok = JSON.stringify(found) === JSON.stringify(par);
    if (!ok)
      console.error(
        `${task.scenario.id} ${id}: ${found ? `par: ${JSON.stringify(found)}` : `needs more moves than ${par.moves}`}`,
      );
    return { name: id, value: runs, unit: 'runs', target: `par ${par.moves}, at ${par.failsAtUs} µs`, ok };
  });
}

/** Checks that every variant can be solved, and measures how often its solution also solves another one. */
export async function benchmarkBreakItVariants(): Promise<BenchmarkResult[]> {
  const families = listBreakItTasks(await loadScenarios()).map(listBreakItVariants);
  const variants = families.flat();
  const solved = variants.filter((one) => replayBreakItAnswer(one, one.par.answer) === one.par.failsAtUs);
  const getTransferPercent = (selected: readonly BreakItTask[][], timing: 'exact' | 'nearest') => {
    const outcomes = selected.flatMap((family) =>
      family.flatMap((from) =>
        family.filter((to) => to !== from).map((to) => replayBreakItAnswer(to, from.par.answer, timing)),
      ),
    );
    return (100 * outcomes.filter((atUs) => atUs !== undefined).length) / outcomes.length;
  };
  return [
    {
      name: 'puzzle variants solved by their recorded par',
      value: solved.length,
      unit: 'variants',
      target: `${variants.length}`,
      ok: solved.length === variants.length,
    },
    {
      name: 'copied moves that solve another variant',
      value: getTransferPercent(families, 'exact'),
      unit: '%',
    },
    ...families.map((family) => ({
      name: `${family[0]?.id}: copied moves that work at the nearest event`,
      value: getTransferPercent([family], 'nearest'),
      unit: '%',
    })),
  ];
}
