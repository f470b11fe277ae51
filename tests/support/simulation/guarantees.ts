import type { SimulationRun } from '@quorum/sim';
import { formatPropertyResult } from '@quorum/sim';

/** Describes each guaranteed property that a run violated, so that a failing test shows what happened. */
export const listViolatedGuarantees = (run: SimulationRun): string[] =>
  run.verdicts.filter((v) => v.isGuaranteed && !v.holds).map(formatPropertyResult);
