import { distributionParam, type ParamValues } from '@quorum/sim';
import { globalTableParams } from '../global-tables.ts';

export const mrecParams = {
  ...globalTableParams,
  regionLag: distributionParam({
    description:
      'delay before a write is replicated, for copies=regions with mrec (AWS says usually within a second)',
    default: 'exp:60',
    max: 600_000,
  }),
} as const;

export type MrecParams = ParamValues<typeof mrecParams>;
