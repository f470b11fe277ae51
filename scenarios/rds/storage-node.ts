import { type Protocol, saveToDisk, send, setStateLabel } from '@quorum/sim';
import { DEFAULT_LOG_REPLICATION_RULES, mergeShippedRecords, type WriteAheadLog } from './log.ts';
import type { RdsParams } from './params.ts';
import type { RdsMessage } from './protocol.ts';

/**
 * An Aurora storage node holds one of six copies of the log (Verbitski et al. 2017, §2 and §4). It accepts
 * records from the newest writer generation it knows and reports its log to a recovering writer.
 */
interface AuroraStorageDisk {
  readonly generation: number;
  readonly log: WriteAheadLog;
}
interface AuroraStorageState {
  readonly disk: AuroraStorageDisk;
}

export const auroraStorageProtocol: Protocol<
  AuroraStorageState,
  RdsMessage,
  never,
  RdsParams,
  'Ship' | 'Fence'
> = {
  start(ctx, saved) {
    const disk = (saved as AuroraStorageDisk | undefined) ?? { generation: 1, log: [] };
    return [{ disk }, setStateLabel('replica', getAvailabilityZone(ctx.nodeId))];
  },
  onMessage: {
    Ship(state, message, from) {
      if (message.generation < state.disk.generation)
        return [
          state,
          send(
            from,
            { type: 'Ack', generation: state.disk.generation, lsn: 0, isAccepted: false },
            'stale generation',
          ),
        ];
      const merged = mergeShippedRecords(state.disk.log, message, DEFAULT_LOG_REPLICATION_RULES);
      const generation = Math.max(message.generation, state.disk.generation);
      const disk =
        merged.log === state.disk.log && generation === state.disk.generation
          ? state.disk
          : { generation, log: merged.log };
      return [
        disk === state.disk ? state : { ...state, disk },
        saveToDisk(disk),
        send(from, {
          type: 'Ack',
          generation: message.generation,
          lsn: merged.lsn,
          isAccepted: merged.isAccepted,
        }),
      ];
    },
    Fence(state, message, from) {
      if (message.generation < state.disk.generation) return [state];
      const disk =
        message.generation > state.disk.generation
          ? { ...state.disk, generation: message.generation }
          : state.disk;
      const { log } = disk;
      return [
        { ...state, disk },
        saveToDisk(disk),
        send(
          from,
          {
            type: 'Position',
            generation: message.generation,
            log,
          },
          `LSN ${log.length}`,
        ),
      ];
    },
  },
  onTimer: {},
};

/** The six storage nodes are spread over three Availability Zones, two in each. */
const getAvailabilityZone = (id: string): string => `AZ ${'abc'[Math.floor((Number(id.slice(1)) - 1) / 2)]}`;
