/**
 * Runs experiments on real servers, on the learner's own machine. It starts processes, so only `quorum lab` may reach
 * it, from `src/cli/lab.ts`. This file exports nothing.
 *
 * Reading order:
 * 1. `experiment.ts` is what an experiment declares, and `experiments/` has the experiments.
 * 2. `lab.ts` is what an experiment works with: `workspace.ts` for processes and files, `relay.ts` for partitions and
 *    `recorder.ts` for the history.
 * 3. `servers.ts` finds the installed servers, and `ports.ts` chooses their ports.
 * 4. `report.ts` runs an experiment, checks its history and draws it.
 */
export {};
