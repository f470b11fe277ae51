import type { SimulationRun } from '../../src/sim/scenario.ts';
import { formatVerdict } from '../../src/sim/summary.ts';

/** Describes each guaranteed property that a run violated, so that a failing test shows what happened. */
export const listViolatedGuarantees = (run: SimulationRun): string[] =>
  run.verdicts.filter((v) => v.isGuaranteed && !v.holds).map(formatVerdict);
