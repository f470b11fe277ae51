import type { StatesByRole } from '@quorum/sim';
import { createScenarioEventHelpers, type NodeContext, send, setStateLabel, US_PER_MS } from '@quorum/sim';
import { KINESIS_LIMITS } from '@quorum/sim/aws/kinesis';
import { KinesisShardWriteLimiter } from '@quorum/sim/aws/shard-limit';
import * as z from 'zod';
import {
  createLeaseTableProtocol,
  DEFAULT_LEASE_TABLE_RULES,
  type LeaseTableState,
} from '../../../scenarios/kinesis/workers/lease-table.ts';
import { SubmittedProgramError } from '../../../src/grader/program.ts';
import { withMessageValidation } from '../../../src/grader/service.ts';

/**
 * This file defines the services that the workers call. The lease table is the one from the Kinesis scenario,
 * with its rows created up front.
 */

const recordSchema = z.object({ seq: z.int().min(1), data: z.number() });
export type ShardRecord = z.infer<typeof recordSchema>;

export const { logEvent, matchEvent } = createScenarioEventHelpers<{
  readonly eventType: 'process';
  readonly worker: string;
  readonly shard: string;
  readonly records: readonly ShardRecord[];
}>();

/** The time by which the last record has been added to the stream. */
export const LAST_RECORD_AT_MS = 5500;
const BATCH_SIZE = 5;
/**
 * This shard gets no new records at first. Its lease must still be renewed, and its checkpoint catches up
 * with the sink.
 */
const IDLE_PERIOD = { shard: 's2', until: 2200 };

/** A shard receives records between `from` and `to`, in milliseconds. A negative start gives it a backlog. */
interface ShardPlan {
  readonly shard: string;
  readonly parentShardIds: readonly string[];
  readonly from: number;
  readonly to: number;
  readonly closesAtMs?: number;
}

export const RESHARDINGS = ['none', 'split', 'merge'] as const;
type Resharding = (typeof RESHARDINGS)[number];

const SHARD_PLANS: Readonly<Record<Resharding, readonly ShardPlan[]>> = {
  none: [
    { shard: 's1', parentShardIds: [], from: -500, to: LAST_RECORD_AT_MS },
    { shard: 's2', parentShardIds: [], from: -500, to: LAST_RECORD_AT_MS },
  ],
  split: [
    { shard: 's1', parentShardIds: [], from: -3000, to: 500, closesAtMs: 500 },
    { shard: 's2', parentShardIds: ['s1'], from: 500, to: 3000 },
    { shard: 's3', parentShardIds: ['s1'], from: 500, to: 3000 },
  ],
  // s1 closes after its last record has been read, so its end comes in an empty batch. s2 finishes later.
  merge: [
    { shard: 's1', parentShardIds: [], from: -500, to: 0, closesAtMs: 900 },
    { shard: 's2', parentShardIds: [], from: -3000, to: 900, closesAtMs: 900 },
    { shard: 's3', parentShardIds: ['s1', 's2'], from: 900, to: 3000 },
  ],
};

export interface StreamShard {
  readonly parentShardIds: readonly string[];
  /** This is infinite if the shard stays open. */
  readonly closesAtUs: number;
  /**
   * Every record that the shard will ever have, each with the time in microseconds at which it becomes
   * readable.
   */
  readonly records: readonly (ShardRecord & { readonly availableAtUs: number })[];
  readonly readLimiter: KinesisShardWriteLimiter;
}
export type StreamShardsById = ReadonlyMap<string, StreamShard>;

function generateShards(ctx: NodeContext<{ readonly resharding: Resharding }>): StreamShardsById {
  return new Map(
    SHARD_PLANS[ctx.params.resharding].map(({ shard, parentShardIds, from, to, closesAtMs = Infinity }) => {
      const records: (ShardRecord & { availableAtUs: number })[] = [];
      for (let at = from; at < to; at += ctx.randomInt(50, 200))
        if (
          ctx.params.resharding !== 'none' ||
          shard !== IDLE_PERIOD.shard ||
          at < 0 ||
          at > IDLE_PERIOD.until
        )
          records.push({
            seq: records.length + 1,
            data: ctx.randomInt(0, 999_999),
            availableAtUs: at * US_PER_MS,
          });
      return [
        shard,
        {
          parentShardIds,
          closesAtUs: closesAtMs * US_PER_MS,
          records,
          readLimiter: new KinesisShardWriteLimiter(
            KINESIS_LIMITS.readsPerSecond.value,
            KINESIS_LIMITS.readBytesPerSecond.value,
          ),
        },
      ];
    }),
  );
}

const shard = z.enum(['s1', 's2', 's3']);
const countSchema = z.int().min(0);

const shardStreamProtocol = withMessageValidation(
  {
    start: (ctx) => [generateShards(ctx), setStateLabel('stream')],
    onMessage: {
      GetRecords(shards: StreamShardsById, { shard, after }, from, ctx) {
        const shardState = shards.get(shard);
        if (!shardState)
          throw new SubmittedProgramError(
            `${from} tried to read the unknown shard ${shard}. The shards are ${[...shards.keys()].join(', ')}. Scan the lease table to list them.`,
          );
        if (!shardState.readLimiter.fits(ctx.uptimeUs, 0))
          return [shards, send(from, { type: 'Exceeded', shard }, shard)];
        shardState.readLimiter.take(0);
        const records = shardState.records
          .slice(after, after + BATCH_SIZE)
          .filter(({ availableAtUs }) => availableAtUs <= ctx.uptimeUs)
          .map(({ seq, data }) => ({ seq, data }));
        const end =
          ctx.uptimeUs >= shardState.closesAtUs && after + records.length >= shardState.records.length;
        return [
          shards,
          send(from, { type: 'Records', shard, after, records, end }, `${records.length} from ${shard}`),
        ];
      },
    },
    onTimer: {},
  },
  { GetRecords: z.object({ shard, after: countSchema }) },
);

const recordSinkProtocol = withMessageValidation(
  {
    start: () => [null],
    onMessage: {
      Process(_state, { shard, records }, worker) {
        const upTo = records.at(-1).seq;
        const label = `${shard} ${records.length > 1 ? `${records[0].seq}–` : ''}${upTo}`;
        return [
          null,
          setStateLabel('processed', label),
          logEvent(`receives ${label} from ${worker}`, { eventType: 'process', worker, shard, records }),
          send(worker, { type: 'Processed', shard, upTo }),
        ];
      },
    },
    onTimer: {},
  },
  {
    Process: z.object({
      shard,
      records: z
        .array(recordSchema)
        .min(1, 'expected at least one record, so skip this call when the stream returns none'),
    }),
  },
);

const baseLeaseTable = createLeaseTableProtocol(DEFAULT_LEASE_TABLE_RULES);
const createUnownedLeases = (resharding: Resharding): LeaseTableState => ({
  rows: SHARD_PLANS[resharding].map(({ shard, parentShardIds }) => ({
    shard,
    parents: parentShardIds,
    owner: null,
    counter: 0,
    epoch: 0,
    checkpoint: 0,
    ended: false,
    children: [],
  })),
  checkpointWriters: {},
});
const leaseWriteSchema = z.object({ shard, counter: countSchema });

const shardLeaseTableProtocol = withMessageValidation(
  {
    ...baseLeaseTable,
    start: (ctx, disk) => baseLeaseTable.start(ctx, disk ?? createUnownedLeases(ctx.params.resharding)),
  },
  {
    Scan: z.object({}),
    Take: leaseWriteSchema,
    Renew: leaseWriteSchema,
    Checkpoint: leaseWriteSchema.extend({ checkpoint: countSchema, ended: z.boolean().default(false) }),
  },
);

export const shardServiceRoles = {
  leases: shardLeaseTableProtocol,
  stream: shardStreamProtocol,
  sink: recordSinkProtocol,
};

export type ShardServiceStates = StatesByRole<typeof shardServiceRoles>;
