/** What the live simulator shows about each node. */

import { formatCountWithNoun } from '../../src/lib/format.ts';
import {
  describeNodesByRole,
  listAssignments,
  type NodeDescription,
} from '../../src/sim/node-description.ts';
import type { BucketLoadState } from './load/protocol.ts';
import type { MultipartBucketState } from './multipart/bucket.ts';
import type { MultipartUploaderState } from './multipart/uploader.ts';
import type { S3ClientState } from './region/client.ts';
import type { S3FrontEndState } from './region/front-end.ts';
import type { ObjectMetadataByKey } from './region/messages.ts';
import type { MetadataIndexState, S3WitnessState } from './region/metadata.ts';
import type { ConditionalWriterState } from './region/writer.ts';
import type { RegionFailoverClientState, ReplicatedBucketState } from './replication/protocol.ts';

const listObjects = (objects: ObjectMetadataByKey) =>
  listAssignments(objects, ({ value, version }) => `${value ?? 'absent'} (version ${version})`);

const describeWitness = ({ newest, epoch }: S3WitnessState): NodeDescription => ({
  fields: { 'Newest versions': listAssignments(newest), Epoch: epoch },
});

export const describeNode = describeNodesByRole({
  front: ({ cache, pending }: S3FrontEndState) => ({
    fields: { Cache: listObjects(cache), 'Requests in progress': pending.length },
  }),
  index: ({ objects, pending }: MetadataIndexState) => ({
    fields: { Objects: listObjects(objects), 'Pending writes': pending.length },
  }),
  witness: describeWitness,
  barrier: describeWitness,
  client: ({ op }: S3ClientState) => ({ fields: { Request: op?.f ?? null } }),
  writer: ({ finishedUpdates, refusals }: ConditionalWriterState) => ({
    fields: {
      'Updates finished': finishedUpdates,
      '412 Precondition Failed': refusals[412],
      '409 Conflict': refusals[409],
    },
  }),
  site: ({ current, queue }: ReplicatedBucketState) => ({
    fields: { Objects: listAssignments(current, ({ value }) => value), 'Pending replication': queue.length },
  }),
  visitor: ({ region, op }: RegionFailoverClientState) => ({
    fields: { Region: region, Request: op?.f ?? null },
  }),
  bucket: ({ load }: BucketLoadState) => ({
    fields: {
      'Active partitions': load.activePartitions,
      'Requests served': load.served,
      '503 Slow Down': load.throttled,
      'Waiting to retry': load.pendingRetries,
    },
  }),
  uploader: ({ phase, upload, stored }: MultipartUploaderState) => ({
    fields: { Phase: phase, 'Upload ID': upload, 'Parts stored': stored.length },
  }),
  vault: ({ uploads, objects, aborted }: MultipartBucketState) => ({
    fields: {
      'Incomplete uploads': uploads.map(
        ({ key, parts }) => `${key} (${formatCountWithNoun(parts.length, 'part')})`,
      ),
      Objects: Object.keys(objects),
      'Aborted uploads': aborted,
    },
  }),
});
