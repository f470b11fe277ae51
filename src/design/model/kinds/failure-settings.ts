import { numberParam } from '@quorum/sim';
import type { ComponentSettingDefinitions } from '../kind.ts';

const YEAR_MS = 31_536_000_000;

/** The settings for random failure and repair, which `simulation/random-failures.ts` reads from any kind that has them. */
export const FAILURE_SETTINGS = {
  mtbf: {
    param: numberParam({
      description: 'how long an instance runs, on average, before it fails at random (0 means never)',
      unit: 'ms',
      default: 0,
      min: 0,
      max: 1000 * YEAR_MS,
    }),
    phrase: 'MTBF #',
  },
  mttr: {
    // The default is our assumption for replacing a virtual machine.
    param: numberParam({
      description: 'how long a randomly failed instance takes to repair, on average',
      unit: 'ms',
      default: 600_000,
      min: 1,
      max: YEAR_MS,
    }),
    phrase: 'MTTR #',
  },
} as const satisfies ComponentSettingDefinitions;
