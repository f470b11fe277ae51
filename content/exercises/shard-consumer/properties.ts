import type {
  CorrectnessProperty,
  LiveSimulationState,
  PropertyMonitor,
  TraceEventOfKind,
  ViolationMessage,
} from '@quorum/sim';
import { FaultFreePeriodTracker } from '@quorum/sim';
import { formatUsAsMs, getOrThrow, requireDefined } from '@quorum/util';
import type { KclLease } from '../../../scenarios/kinesis/workers/messages.ts';
import {
  LAST_RECORD_AT_MS,
  matchEvent,
  type ShardRecord,
  type ShardServiceStates,
  type StreamShardsById,
} from './services.ts';

/**
 * A lease may be taken after the failover time. The margin allows for calls in flight, and every record must
 * have arrived after the catch-up time.
 */
const FAILOVER_US = 1_000_000;
const IN_FLIGHT_MARGIN_US = 50_000;
const CATCH_UP_US = 5_000_000;
const MAX_REPROCESSED_RECORDS = 20;

/** What the services know. Nothing here relies on what a worker reports about itself. */
interface StreamGroundTruth {
  readonly world: LiveSimulationState<ShardServiceStates>;
  readonly shards: StreamShardsById;
  /** Returns the highest sequence number of the shard that the sink has received. */
  getProcessedSeq(shard: string): number;
}

interface ShardObserver {
  /** Called before the record counts as processed. */
  onProcess?(worker: string, shard: string, record: ShardRecord, view: StreamGroundTruth): ViolationMessage;
  onLeaseWrite?(before: KclLease, after: KclLease, view: StreamGroundTruth): ViolationMessage;
  onFault?(fault: TraceEventOfKind<'fault'>): void;
  onEnd?(view: StreamGroundTruth): ViolationMessage;
  readonly wasChecked?: () => boolean;
}

function createShardMonitor(observer: ShardObserver): PropertyMonitor<ShardServiceStates> {
  const highest = new Map<string, number>();
  const getProcessedSeq = (shard: string) => highest.get(shard) ?? 0;
  const createView = (world: LiveSimulationState<ShardServiceStates>): StreamGroundTruth => ({
    world,
    shards: requireDefined(world.getState('stream'), 'the running stream'),
    getProcessedSeq,
  });
  return {
    eventKinds: ['note', 'fault'],
    event(event, world) {
      if (event.kind === 'fault') observer.onFault?.(event);
      const eventData = matchEvent(event, 'process');
      if (!eventData) return undefined;
      for (const record of eventData.records) {
        const violation = observer.onProcess?.(eventData.worker, eventData.shard, record, createView(world));
        if (violation) return violation;
        highest.set(eventData.shard, Math.max(getProcessedSeq(eventData.shard), record.seq));
      }
      return undefined;
    },
    changed({ role, before, after }, world) {
      if (role !== 'leases' || !before || !after) return undefined;
      const i = after.rows.findIndex((row, at) => row !== before.rows[at]);
      const [oldRow, newRow] = [before.rows[i], after.rows[i]];
      return oldRow && newRow && observer.onLeaseWrite?.(oldRow, newRow, createView(world));
    },
    wasChecked: observer.wasChecked,
    end: (world) => observer.onEnd?.(createView(world)),
  };
}

const defineSafetyProperty = (
  description: string,
  createObserver: () => ShardObserver,
): CorrectnessProperty<unknown, ShardServiceStates> => ({
  kind: 'always',
  description,
  monitor: () => createShardMonitor(createObserver()),
});

const findLeaseRow = (shard: string, { world }: StreamGroundTruth) =>
  world.getState('leases')?.rows.find((row) => row.shard === shard);

export const noRecordSkippedProperty = defineSafetyProperty(
  'The sink receives each shard’s records in order, and checkpoints never get ahead of the sink.',
  () => ({
    onProcess(worker, shard, { seq, data }, { shards, getProcessedSeq }) {
      if (shards.get(shard)?.records[seq - 1]?.data !== data)
        return `${worker} sent a record that is not in ${shard}: record ${seq} had the data ${data}`;
      return seq > getProcessedSeq(shard) + 1
        ? `Record ${getProcessedSeq(shard) + 1} of ${shard} was skipped: ${worker} sent record ${seq} to the sink first`
        : undefined;
    },
    onLeaseWrite(_before, { shard, owner, checkpoint, ended }, { shards, getProcessedSeq }) {
      const { closesAtUs, records } = getOrThrow(shards, shard);
      const willClose = Number.isFinite(closesAtUs);
      if (checkpoint > getProcessedSeq(shard))
        return `The checkpoint for ${shard} is ahead of the sink: ${owner} checkpointed record ${checkpoint} when the sink was at record ${getProcessedSeq(shard)}, so the next owner would skip records`;
      if (!ended || (willClose && getProcessedSeq(shard) === records.length)) return undefined;
      return `${owner} marked ${shard} as ended too early: ${willClose ? `the sink has only ${getProcessedSeq(shard)} of its ${records.length} records` : 'the shard is still open'}, and no worker will read it again`;
    },
  }),
);

export const onlyOwnerProcessesProperty = defineSafetyProperty(
  'A worker processes a shard only while it holds the lease or within one second of losing it, not counting pauses.',
  () => {
    const leaseLostAtUs = new Map<string, number>();
    const resumedAtUs = new Map<string, number>();
    return {
      onFault({ fault, nodes, at }) {
        if (fault === 'resume') for (const id of nodes) resumedAtUs.set(id, at);
      },
      onLeaseWrite(before, after, { world }) {
        if (before.owner !== after.owner) leaseLostAtUs.set(`${before.owner} ${before.shard}`, world.now);
        return undefined;
      },
      onProcess(worker, shard, _record, view) {
        const owner = findLeaseRow(shard, view)?.owner;
        if (owner === worker) return undefined;
        const sinceUs = leaseLostAtUs.get(`${worker} ${shard}`);
        if (sinceUs === undefined)
          return `${worker} processed ${shard} without a lease: ${owner ? `the lease belongs to ${owner}` : 'the lease has no owner'}`;
        const { now } = view.world;
        return now > Math.max(sinceUs, resumedAtUs.get(worker) ?? 0) + FAILOVER_US + IN_FLIGHT_MARGIN_US
          ? `${worker} kept processing ${shard} after losing the lease: ${owner} took it ${formatUsAsMs(now - sinceUs)} earlier`
          : undefined;
      },
    };
  },
);

export const ownerKeepsLeaseProperty = defineSafetyProperty(
  'An owner renews its lease every second when there are no faults, and other workers take only expired leases.',
  () => {
    const lastWriteAtUs = new Map<string, number>();
    let isFaultFree = true;
    const checkLapse = (row: KclLease, now: number) => {
      const idleUs = now - (lastWriteAtUs.get(row.shard) ?? now);
      return isFaultFree && !row.ended && idleUs > FAILOVER_US + IN_FLIGHT_MARGIN_US
        ? `${row.owner} let its lease on ${row.shard} expire: it did not write to the row for ${formatUsAsMs(idleUs)}, even though there were no faults`
        : undefined;
    };
    return {
      onFault() {
        isFaultFree = false;
      },
      onLeaseWrite(before, { shard, owner }, { world: { now } }) {
        const idleUs = now - (lastWriteAtUs.get(shard) ?? -FAILOVER_US);
        const violation =
          owner !== before.owner && idleUs < FAILOVER_US
            ? `${owner} took ${shard} before ${before.owner}’s lease expired: the counter had been unchanged for only ${formatUsAsMs(idleUs)}, but a lease lasts 1 s`
            : checkLapse(before, now);
        lastWriteAtUs.set(shard, now);
        return violation;
      },
      onEnd: (view) =>
        [...lastWriteAtUs.keys()]
          .map((shard) =>
            checkLapse(requireDefined(findLeaseRow(shard, view), `the lease of ${shard}`), view.world.now),
          )
          .find(Boolean),
    };
  },
);

/**
 * An owner may keep processing for a second while its checkpoints are lost, which can exceed the limit by
 * itself if the shard has a backlog. Records that first arrive during a network fault therefore do not count.
 */
export const boundedReprocessingProperty = defineSafetyProperty(
  `An owner reprocesses at most ${MAX_REPROCESSED_RECORDS} records, not counting those first processed during a network fault.`,
  () => {
    const countedRecords: { shard: string; seq: number }[] = [];
    let isLossy = false;
    let lossyUntilUs = 0;
    let isPartitioned = false;
    return {
      onFault(event) {
        if (event.fault === 'loss') isLossy = event.rate > 0;
        if (event.fault === 'message-policy' && event.effect === 'loss')
          lossyUntilUs = Math.max(lossyUntilUs, event.at + event.durationMs * 1000);
        if (['partition', 'cut', 'heal'].includes(event.fault)) isPartitioned = event.fault !== 'heal';
      },
      onProcess(worker, shard, { seq }, view) {
        const row = findLeaseRow(shard, view);
        const processedSeq = view.getProcessedSeq(shard);
        if (seq > processedSeq) {
          if (!isLossy && !isPartitioned && view.world.now >= lossyUntilUs)
            countedRecords.push({ shard, seq });
          return undefined;
        }
        const repeated = countedRecords.filter((record) => record.shard === shard && record.seq >= seq);
        return row?.owner === worker && repeated.length > MAX_REPROCESSED_RECORDS
          ? `${worker} reprocessed too many records in ${shard}: it went back from record ${processedSeq} to record ${seq}, and the checkpoint was at ${row.checkpoint}`
          : undefined;
      },
    };
  },
);

export const parentShardsFirstProperty = defineSafetyProperty(
  'A child shard is processed only after its parent has been fully processed.',
  () => ({
    onProcess(worker, shard, _record, { shards, getProcessedSeq }) {
      const countRemaining = (parent: string) =>
        getOrThrow(shards, parent).records.length - getProcessedSeq(parent);
      const parent = shards.get(shard)?.parentShardIds.find((id) => countRemaining(id) > 0);
      return (
        parent &&
        `${worker} started ${shard} before its parent ${parent} was finished: newer records were processed ahead of the ${countRemaining(parent)} remaining in the parent`
      );
    },
  }),
);

export const allRecordsReachSinkProperty: CorrectnessProperty<unknown, ShardServiceStates> = {
  kind: 'eventually',
  description:
    'As long as one worker is up, the sink has every record within 5 s of the last record and the last fault.',
  monitor() {
    const stablePeriod = new FaultFreePeriodTracker();
    let wasChecked = false;
    return createShardMonitor({
      wasChecked: () => wasChecked,
      onFault: (fault) => stablePeriod.observe(fault),
      onEnd(view) {
        const { world, shards, getProcessedSeq } = view;
        const hasLiveWorker = world.actors.some(({ id, role }) => role === 'worker' && world.isUp(id));
        const sinceUs = stablePeriod.getStableSinceUs(world, []);
        if (
          !hasLiveWorker ||
          sinceUs === undefined ||
          world.now < Math.max(sinceUs, LAST_RECORD_AT_MS * 1000) + CATCH_UP_US
        )
          return undefined;
        wasChecked = true;
        const [shard, laggingShard] =
          [...shards].find(([id, { records }]) => getProcessedSeq(id) < records.length) ?? [];
        if (!shard || !laggingShard) return undefined;
        const { owner } = requireDefined(findLeaseRow(shard, view), `the lease of ${shard}`);
        const ownerText =
          owner === null
            ? 'no worker took the lease'
            : `the lease belongs to ${owner}${world.isUp(owner) ? '' : ', which is down'}`;
        return `The sink received ${getProcessedSeq(shard)} of the ${laggingShard.records.length} records in ${shard}: ${ownerText}`;
      },
    });
  },
};
