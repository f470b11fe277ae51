import type { CorrectnessProperty } from '@quorum/sim';
import { formatUsAsSeconds } from '@quorum/util';
import type { EventSourceMappingParams } from './params.ts';
import type { EventSourceMappingStates } from './roles.ts';
import type { StreamLambdaState } from './stream.ts';

export const eventSourceMappingProperties: Readonly<
  Record<string, CorrectnessProperty<EventSourceMappingParams, EventSourceMappingStates>>
> = {
  'no silently dropped events': {
    kind: 'always',
    description:
      'Every discarded batch is reported to an on-failure destination. SQS and SNS receive only its metadata, while S3 also receives the records.',
    exemptions: [
      {
        applies: (params) => !params.deadLetters,
        reason:
          'Without an on-failure destination, Lambda discards a batch that runs out of retries or gets too old.',
      },
    ],
    monitor: () => ({
      changed({ role, node, after }, world) {
        const lostCount = role === 'shard' && after ? after.lostRecordCount : 0;
        return lostCount > 0
          ? `by ${formatUsAsSeconds(world.now)}, ${lostCount} records from ${node} had been discarded without being reported anywhere`
          : undefined;
      },
    }),
  },
  'in-order processing without gaps': {
    kind: 'always',
    description:
      'A shard advances past a record only after the record has been processed or explicitly discarded.',
    monitor() {
      const processed = new Map<string, Set<number>>();
      let seen: StreamLambdaState['processedBatches'] = [];
      return {
        changed({ role, node, before, after }) {
          if (role === 'consumer') {
            const consumed = after?.processedBatches ?? [];
            for (const batch of consumed.slice(seen.length)) {
              const recordNumbers = processed.get(batch.shard) ?? new Set();
              for (let i = batch.from; i <= batch.to; i++) recordNumbers.add(i);
              processed.set(batch.shard, recordNumbers);
            }
            seen = consumed;
          }
          if (role !== 'shard' || !before || !after) return undefined;
          const discarded = new Set(after.discardedRecords);
          for (let i = before.checkpoint + 1; i <= after.checkpoint; i++)
            if (!processed.get(node)?.has(i) && !discarded.has(i) && after.lostRecordCount === 0)
              return `${node} advanced past record #${i}, which was never processed`;
          return undefined;
        },
      };
    },
  },
  'a poison pill blocks only its shard': {
    kind: 'always',
    description: 'While one shard is blocked, the other shards keep up.',
    isChecked: (params) => params.shards > 1,
    monitor(params) {
      const maxAgeSeconds = Math.max(10, (3 * params.pollEvery + 20 * params.duration.mean) / 1000);
      let hasSeenFault = false;
      return {
        event(e) {
          if (e.kind === 'fault') hasSeenFault = true;
          if (
            hasSeenFault ||
            e.kind !== 'sample' ||
            !e.series.startsWith('age ') ||
            e.series === 'age shard1'
          )
            return undefined;
          return e.value > maxAgeSeconds
            ? `${e.series.slice(4)} was ${e.value} s behind at ${formatUsAsSeconds(e.at)} even though it has no poison record`
            : undefined;
        },
      };
    },
  },
};
