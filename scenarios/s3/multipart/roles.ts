import type { StatesByRole } from '@quorum/sim';
import { createMultipartBucketProtocol } from './bucket.ts';
import { multipartUploaderProtocol, objectPollerProtocol } from './uploader.ts';

export const multipartRoles = {
  vault: createMultipartBucketProtocol(),
  uploader: multipartUploaderProtocol,
  viewer: objectPollerProtocol,
};

export type MultipartStates = StatesByRole<typeof multipartRoles>;
