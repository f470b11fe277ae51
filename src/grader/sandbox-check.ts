import { meanBy } from 'es-toolkit/math';
import type { PassedRun } from './seed-scheduler.ts';
import { formatErrorLocation } from './source-files.ts';
import type { GradingStageSeed, GradingTaskResult } from './tasks.ts';

/**
 * Warns the author of a solution that passed on the native engine if the sandbox, which chat uses, would reject
 * it. Only two long runs are repeated there, so it can miss a problem in another run.
 *
 * @param chatLimits The number of runs in chat, and the CPU time that they may take together.
 * @returns The warning, or undefined if no problem was found.
 */
export async function predictSandboxProblem(
  source: string,
  runs: readonly PassedRun[],
  chatLimits: { readonly seeds: number; readonly budgetMs: number },
  runSandboxed: (trials: readonly GradingStageSeed[]) => Promise<GradingTaskResult>,
): Promise<string | undefined> {
  const byLength = runs.toSorted((a, b) => a.stepCount - b.stepCount);
  // The last stage uses the most of the solution's code.
  const lastStage = runs.at(-1)?.stage;
  const longestOfLastStage = byLength.filter(({ stage }) => stage === lastStage).slice(-1);
  const samples = [
    ...longestOfLastStage,
    ...byLength.filter((run) => !longestOfLastStage.includes(run)).slice(-1),
  ];
  let msPerStep = Number.POSITIVE_INFINITY;
  for (const { stage, seed, stepCount } of samples) {
    const { seedResults, submissionError, elapsedMs } = await runSandboxed([
      { stage, seed, shouldCheckDeterminism: false },
    ]);
    const problem = submissionError ?? seedResults?.find((result) => result.verdict !== 'pass');
    if (problem) {
      const line = 'line' in problem ? problem.line : undefined;
      return `Warning: this solution passes here, but it would fail in chat, where it runs in a sandbox with stricter limits (stage ${stage}, seed ${seed}). ${formatErrorLocation(source, line)}${problem.detail}`;
    }
    // The first run includes the sandbox's warm-up, so the faster one is the better estimate.
    msPerStep = Math.min(msPerStep, elapsedMs / stepCount);
  }
  const meanSteps = meanBy(runs, ({ stepCount }) => stepCount);
  const estimatedMs = msPerStep * meanSteps * chatLimits.seeds;
  if (runs.length < chatLimits.seeds || estimatedMs <= chatLimits.budgetMs) return undefined;
  return `Warning: in chat, this solution would need about ${Math.round(estimatedMs / 1000)} s of CPU time, and the limit is ${chatLimits.budgetMs / 1000} s. Send fewer or smaller messages and persist less data.`;
}
