import type { StatesByRole } from '@quorum/sim';
import { s3ClientProtocol } from './client.ts';
import { createS3WitnessProtocol } from './metadata.ts';
import { s3RegionProtocols } from './shared.ts';
import { createConditionalWriterProtocol, sharedObjectReaderProtocol } from './writer.ts';

export const readConsistencyRoles = {
  client: s3ClientProtocol,
  ...s3RegionProtocols,
  witness: createS3WitnessProtocol(),
};

export type ReadConsistencyStates = StatesByRole<typeof readConsistencyRoles>;

export const conditionalWriteRoles = {
  writer: createConditionalWriterProtocol(),
  reader: sharedObjectReaderProtocol,
  ...s3RegionProtocols,
  barrier: createS3WitnessProtocol(),
};

export type ConditionalWriteStates = StatesByRole<typeof conditionalWriteRoles>;

/** The roles that both variants have. */
export type S3RegionStates = StatesByRole<typeof s3RegionProtocols>;
