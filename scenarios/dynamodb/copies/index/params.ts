import { distributionParam, type ParamValues } from '@quorum/sim';
import { sharedDynamoDbReplicationParams } from '../params.ts';

export const gsiParams = {
  ...sharedDynamoDbReplicationParams,
  indexLag: distributionParam({
    description: 'time for a table write to reach the index, for copies=index (AWS documents no upper bound)',
    default: 'exp:25',
    max: 600_000,
  }),
} as const;

export type GsiParams = ParamValues<typeof gsiParams>;
