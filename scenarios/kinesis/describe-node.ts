/** What the live simulator shows about each node. */

import { describeNodesByRole, listAssignments, type NodeDescription } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { StreamConsumerState } from './load/consumer.ts';
import type { ProducerFleetState } from './load/producers.ts';
import type { KinesisLoadStates } from './load/roles.ts';
import type { KinesisStreamState } from './load/stream.ts';
import type { KclStates } from './workers/roles.ts';

const describeProducers = ({ producers }: ProducerFleetState): NodeDescription => ({
  fields: {
    'Records produced': producers.offered,
    Acknowledged: producers.acknowledged,
    'Waiting to retry': producers.awaitingRetry,
    Expired: producers.expired,
  },
});

const describeStream = ({ store }: KinesisStreamState): NodeDescription => ({
  fields: {
    'Open shards': store.openShards.length,
    'Throttled records': sumBy(store.shards, ({ counters }) => counters.totalThrottled),
    'Throttled reads': store.throttledReads,
  },
});

const describeConsumer = ({ consumer }: StreamConsumerState): NodeDescription => ({
  fields: {
    'Records processed': consumer.processed,
    'Records missed': consumer.missed,
    'Throttled reads': consumer.throttledReads,
    'Longest delay': formatUsAsMs(consumer.maxDelayUs),
  },
});

export const describeNode = describeNodesByRole<KinesisLoadStates & KclStates>({
  producers: describeProducers,
  crowd: describeProducers,
  stream: describeStream,
  backstage: describeStream,
  consumer: describeConsumer,
  reader: describeConsumer,
  enhanced: describeConsumer,
  'enhanced reader': describeConsumer,
  writer: ({ storedCount, plannedRecords }) => ({
    fields: { 'Records stored': `${storedCount} of ${plannedRecords.length}` },
  }),
  log: ({ shards }) => ({
    fields: {
      'Open shards': shards.filter(({ open }) => open).map(({ id }) => id),
      Records: shards.map(({ id, records }) => `${id}=${records.length}`),
    },
  }),
  leases: ({ rows }) => ({
    fields: {
      Owners: rows.map(({ shard, owner }) => `${shard}=${owner ?? 'none'}`),
      Checkpoints: rows.map(({ shard, ended, checkpoint }) => `${shard}=${ended ? 'SHARD_END' : checkpoint}`),
      'Lease counters': rows.map(({ shard, counter }) => `${shard}=${counter}`),
    },
  }),
  worker: ({ leases, processedRecords }) => ({
    fields: {
      Leases: Object.keys(leases),
      Positions: listAssignments(leases, ({ batchStartSequence }) => batchStartSequence),
      'Records processed': processedRecords.length,
    },
  }),
});
