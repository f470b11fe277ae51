/** What the live simulator shows about each node. */

import { describeNodesByRole, listAssignments, type NodeDescription } from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import type { BucketLoadStates } from './load/protocol.ts';
import type { MultipartStates } from './multipart/roles.ts';
import type { ObjectMetadataByKey } from './region/messages.ts';
import type { S3WitnessState } from './region/metadata.ts';
import type { ConditionalWriteStates, ReadConsistencyStates } from './region/roles.ts';
import type { S3ReplicationStates } from './replication/protocol.ts';

const listObjects = (objects: ObjectMetadataByKey) =>
  listAssignments(objects, ({ value, version }) => `${value ?? 'absent'} (version ${version})`);

const describeWitness = ({ newestVersions, epoch }: S3WitnessState): NodeDescription => ({
  fields: { 'Newest versions': listAssignments(newestVersions), Epoch: epoch },
});

export const describeNode = describeNodesByRole<
  BucketLoadStates & MultipartStates & S3ReplicationStates & ReadConsistencyStates & ConditionalWriteStates
>({
  front: ({ cache, pending }) => ({
    fields: { Cache: listObjects(cache), 'Requests in progress': pending.length },
  }),
  index: ({ objects, writesAwaitingWitness }) => ({
    fields: { Objects: listObjects(objects), 'Pending writes': writesAwaitingWitness.length },
  }),
  witness: describeWitness,
  barrier: describeWitness,
  client: ({ activeOperation }) => ({ fields: { Request: activeOperation?.f ?? null } }),
  writer: ({ finishedUpdates, refusalCountByStatus }) => ({
    fields: {
      'Updates finished': finishedUpdates,
      '412 Precondition Failed': refusalCountByStatus[412],
      '409 Conflict': refusalCountByStatus[409],
    },
  }),
  site: ({ currentVersionByKey, replicationQueue }) => ({
    fields: {
      Objects: listAssignments(currentVersionByKey, ({ value }) => value),
      'Pending replication': replicationQueue.length,
    },
  }),
  visitor: ({ region, activeOperation }) => ({
    fields: { Region: region, Request: activeOperation?.f ?? null },
  }),
  bucket: ({ load }) => ({
    fields: {
      'Active partitions': load.activePartitions,
      'Requests served': load.served,
      '503 Slow Down': load.throttled,
      'Waiting to retry': load.pendingRetries,
    },
  }),
  uploader: ({ phase, uploadId, storedParts }) => ({
    fields: { Phase: phase, 'Upload ID': uploadId, 'Parts storedParts': storedParts.length },
  }),
  vault: ({ uploads, partsByObjectKey, abortedUploadCount }) => ({
    fields: {
      'Incomplete uploads': uploads.map(
        ({ key, parts }) => `${key} (${formatCountWithNoun(parts.length, 'part')})`,
      ),
      Objects: Object.keys(partsByObjectKey),
      'Aborted uploads': abortedUploadCount,
    },
  }),
});
