import type { CorrectnessProperty, LiveSimulationState, PropertyMonitor } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import { hashKeyCoveragePropertyBase } from '../shards.ts';
import { canDrawEveryKinesisMessage, type KinesisLoadParams } from './params.ts';
import type { KinesisLoadStates } from './roles.ts';
import { getNextSequenceNumber, getRecordWriteTimeUs } from './store.ts';
import { toDisplayedIteratorAge } from './stream.ts';

export const getKinesisRecordStore = (world: LiveSimulationState<KinesisLoadStates>) =>
  (world.getState('stream') ?? world.getState('backstage'))?.store;
export const getProducerFleet = (world: LiveSimulationState<KinesisLoadStates>) =>
  (world.getState('producers') ?? world.getState('crowd'))?.producers;
const createAuditMonitor = (name: string) => (): PropertyMonitor<KinesisLoadStates> => {
  const findViolation = (world: LiveSimulationState<KinesisLoadStates>) =>
    getKinesisRecordStore(world)?.audit.violations.get(name);
  return { eventKinds: ['sample'], event: (_e, world) => findViolation(world), end: findViolation };
};

export const kinesisLoadProperties: Readonly<
  Record<string, CorrectnessProperty<KinesisLoadParams, KinesisLoadStates>>
> = {
  'hash ranges partition the key space': {
    ...hashKeyCoveragePropertyBase,
    monitor: () => ({
      eventKinds: ['sample'],
      event: (_e, world) => getKinesisRecordStore(world)?.coverageError,
      end: (world) => getKinesisRecordStore(world)?.coverageError,
    }),
  },
  'shard write limit respected': {
    kind: 'always',
    description:
      'No shard accepts more than 1,000 records or 1 MiB per second (Developer Guide, Quotas and limits).',
    monitor: createAuditMonitor('shard write limit respected'),
  },
  'shard read limit respected': {
    kind: 'always',
    description: 'No shard serves more than five GetRecords calls per second across all polling consumers.',
    isChecked: (params) => params.consumers > 0,
    monitor: createAuditMonitor('shard read limit respected'),
  },
  'acknowledged records are stored': {
    kind: 'always',
    description:
      'Every record that a producer counts as sent is stored in a shard. PutRecords can partially fail, so producers must check each record (PutRecords API).',
    monitor() {
      const findViolation = (world: LiveSimulationState<KinesisLoadStates>) => {
        const [store, producers] = [getKinesisRecordStore(world), getProducerFleet(world)];
        if (!store || !producers) return undefined;
        const stored = sumBy(store.shards, getNextSequenceNumber);
        return producers.acknowledged > stored
          ? `by ${(world.now / 1e6).toFixed(0)} s, the producers had counted ${producers.acknowledged} records as sent, but the shards had stored only ${stored}`
          : undefined;
      };
      return { eventKinds: ['sample'], event: (_e, world) => findViolation(world), end: findViolation };
    },
  },
  'iterator age is accurate': {
    kind: 'always',
    description:
      'Iterator age is the time since the last record read was written, or 0 if the consumer is caught up (GetRecords.IteratorAgeMilliseconds).',
    isChecked: (params) => params.consumers > 0 && !canDrawEveryKinesisMessage(params),
    monitor: (params) => ({
      eventKinds: ['sample'],
      event(e, world) {
        if (e.kind !== 'sample' || !e.series.startsWith('age')) return undefined;
        const store = getKinesisRecordStore(world);
        const consumer = world.actors.find((a) => a.role === 'consumer' || a.role === 'reader')?.id;
        if (!store || !consumer) return undefined;
        let maxAgeUs = 0;
        for (const shard of store.shards) {
          const next = store.positions.get(consumer)?.get(shard.id)?.next ?? 0;
          if (next >= getNextSequenceNumber(shard)) continue;
          // If the record has expired, all we know is that it was older than the oldest retained record.
          const at =
            getRecordWriteTimeUs(shard, next - 1) ??
            getRecordWriteTimeUs(shard, shard.counters.oldestSequence) ??
            e.at;
          maxAgeUs = Math.max(maxAgeUs, e.at - at);
        }
        const expectedAge = toDisplayedIteratorAge(maxAgeUs, params);
        return Math.abs(e.value - expectedAge) > 0.01 * expectedAge + 0.005
          ? `at ${(e.at / 1e6).toFixed(0)} s, the reported iterator age was ${e.value}, but the age of the last record read was ${expectedAge}`
          : undefined;
      },
    }),
  },
  'no records expire unread': {
    kind: 'always',
    description: 'Consumers read every record before its retention period ends.',
    isChecked: (params) => params.consumers > 0 && params.simSeconds > params.retentionPeriodHours * 3600,
    exemptions: [
      {
        reason:
          'Kinesis deletes records when their retention period ends, whether or not anyone has read them.',
      },
    ],
    monitor() {
      const findViolation = (world: LiveSimulationState<KinesisLoadStates>) => {
        const store = getKinesisRecordStore(world);
        if (!store) return undefined;
        for (const a of world.actors) {
          if (a.role !== 'consumer' && a.role !== 'reader') continue;
          const expiredCount = store.countExpiredUnread(a.id);
          if (expiredCount > 0)
            return `the oldest records expired before ${a.id === 'consumer' ? 'the consumer' : a.id} could read them, starting at ${(world.now / 3.6e9).toFixed(1)} h`;
        }
        return undefined;
      };
      return { eventKinds: ['sample'], event: (_e, world) => findViolation(world), end: findViolation };
    },
  },
  'a shard throttles records': {
    kind: 'sometimes',
    description: 'A PutRecords call partially fails.',
    monitor: () => ({
      end: (world) =>
        (getKinesisRecordStore(world)?.beforeReshard.refused ?? 0) +
          (getKinesisRecordStore(world)?.afterReshard.refused ?? 0) >
        0
          ? 'refused'
          : undefined,
    }),
  },
  'a retry reorders records': {
    kind: 'sometimes',
    description:
      'A throttled record is stored after a later record with the same key, because PutRecords does not guarantee ordering.',
    monitor: () => ({
      end: (world) => ((getKinesisRecordStore(world)?.reorders ?? 0) > 0 ? 'overtaken' : undefined),
    }),
  },
};
