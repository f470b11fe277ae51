/** What the live simulator shows about each node. */

import { describeList, describeNodesByRole, getCommitStatus } from '@quorum/sim';
import type { TopicPartitionState } from './consumers/cluster.ts';
import type { ConsumerGroupStates } from './consumers/roles.ts';
import type { PartitionMetadata } from './replication/protocol.ts';
import type { ReplicationStates } from './replication/roles.ts';

const describeMetadata = ({ leader, epoch, isr }: PartitionMetadata) => ({
  Leader: leader,
  'Leader epoch': epoch,
  ISR: isr,
});

const listByPartition = (
  partitions: readonly TopicPartitionState[],
  getValue: (partition: TopicPartitionState) => string | number,
) => partitions.map((partition, i) => `p${i}=${getValue(partition)}`);

export const describeNode = describeNodesByRole<ConsumerGroupStates & ReplicationStates>({
  broker: ({ log, highWatermark, metadata }) => ({
    fields: { 'High watermark': highWatermark, 'Log end offset': log.length, ...describeMetadata(metadata) },
    log: describeList(
      { title: 'Log', groupName: 'leader epoch', firstIndex: 0 },
      log,
      ({ record, epoch }, offset) => ({
        label: `m${record}`,
        group: epoch,
        status: getCommitStatus(offset < highWatermark),
      }),
    ),
  }),
  controller: ({ metadata }) => ({ fields: describeMetadata(metadata) }),
  producer: ({ metadata, acknowledgedRecordCount }) => ({
    fields: { Leader: metadata.leader, 'Sends completed': acknowledgedRecordCount },
  }),
  cluster: ({ partitions, members }) => ({
    fields: {
      'Group members': Object.keys(members),
      Owners: listByPartition(partitions, ({ owner }) => owner?.member ?? 'none'),
      'Committed offsets': listByPartition(partitions, ({ committedOffset }) => committedOffset),
      Lag: listByPartition(partitions, ({ records, committedOffset }) => records.length - committedOffset),
    },
  }),
  consumer: ({ step, positions, batch }) => ({
    fields: {
      Step: step,
      Positions: positions.map(({ partition, offset }) => `p${partition}=${offset}`),
      'Batch size': batch.length,
    },
  }),
});
