import type { SimulationRun } from '../../packages/sim/src/scenario.ts';
import { formatVerdict } from '../../packages/sim/src/summary.ts';

/** Describes each guaranteed property that a run violated, so that a failing test shows what happened. */
export const listViolatedGuarantees = (run: SimulationRun): string[] =>
  run.verdicts.filter((v) => v.isGuaranteed && !v.holds).map(formatVerdict);
