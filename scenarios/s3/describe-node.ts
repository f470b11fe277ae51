/** What the live simulator shows about each node. */

import { formatCountWithNoun } from '../../src/lib/format.ts';
import {
  describeNodesByRole,
  listAssignments,
  type NodeDescription,
} from '../../src/sim/node-description.ts';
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
  index: ({ objects, pending }) => ({
    fields: { Objects: listObjects(objects), 'Pending writes': pending.length },
  }),
  witness: describeWitness,
  barrier: describeWitness,
  client: ({ op }) => ({ fields: { Request: op?.f ?? null } }),
  writer: ({ finishedUpdates, refusals }) => ({
    fields: {
      'Updates finished': finishedUpdates,
      '412 Precondition Failed': refusals[412],
      '409 Conflict': refusals[409],
    },
  }),
  site: ({ current, queue }) => ({
    fields: { Objects: listAssignments(current, ({ value }) => value), 'Pending replication': queue.length },
  }),
  visitor: ({ region, op }) => ({
    fields: { Region: region, Request: op?.f ?? null },
  }),
  bucket: ({ load }) => ({
    fields: {
      'Active partitions': load.activePartitions,
      'Requests served': load.served,
      '503 Slow Down': load.throttled,
      'Waiting to retry': load.pendingRetries,
    },
  }),
  uploader: ({ phase, upload, storedParts }) => ({
    fields: { Phase: phase, 'Upload ID': upload, 'Parts storedParts': storedParts.length },
  }),
  vault: ({ uploads, objects, aborted }) => ({
    fields: {
      'Incomplete uploads': uploads.map(
        ({ key, parts }) => `${key} (${formatCountWithNoun(parts.length, 'part')})`,
      ),
      Objects: Object.keys(objects),
      'Aborted uploads': aborted,
    },
  }),
});
