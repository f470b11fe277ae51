import { getElementOrThrow } from '@quorum/util';
import type { RdsMessage, WalRecord } from './protocol.ts';

/**
 * Log sequence numbers (LSNs) start at 1 and have no gaps. Each record carries the generation of the writer
 * that created it.
 */
export type WriteAheadLog = readonly WalRecord[];
type LogShippingMessage = Extract<RdsMessage, { type: 'Ship' }>;

export const getLastLogGeneration = (log: WriteAheadLog): number => log.at(-1)?.generation ?? 0;

/**
 * Checks whether log `a` is ahead of log `b`. The later generation wins, then the longer log (Ongaro &
 * Ousterhout 2014, §5.4.1).
 */
const isMoreUpToDate = (a: WriteAheadLog, b: WriteAheadLog): boolean =>
  getLastLogGeneration(a) !== getLastLogGeneration(b)
    ? getLastLogGeneration(a) > getLastLogGeneration(b)
    : a.length > b.length;

export const findMostUpToDateLog = (logs: readonly WriteAheadLog[]): WriteAheadLog =>
  logs.reduce((best, log) => (isMoreUpToDate(log, best) ? log : best), [] as WriteAheadLog);

/** Each mutant changes one of these rules. */
export interface LogReplicationRules {
  /** If this is false, every seventh record is dropped, as if an operator had skipped a replication error. */
  readonly neverSkipsLogRecords: boolean;
}
export const DEFAULT_LOG_REPLICATION_RULES: LogReplicationRules = {
  neverSkipsLogRecords: true,
};

/**
 * Merges shipped records into a replica's log, truncating any conflicting tail that an older writer left.
 *
 * @returns The new log. If `isAccepted`, `lsn` is the last position that matches the writer's log. Otherwise
 *   it is the position after which the writer must resend.
 */
export function mergeShippedRecords(
  log: WriteAheadLog,
  ship: LogShippingMessage,
  rules: LogReplicationRules,
): { log: WriteAheadLog; lsn: number; isAccepted: boolean } {
  const { prevLsn, prevGeneration } = ship;
  if (prevLsn > log.length) return { log, lsn: log.length, isAccepted: false };
  const previous = log[prevLsn - 1];
  if (previous && previous.generation !== prevGeneration) {
    let start = prevLsn - 1;
    while (start > 0 && log[start - 1]?.generation === previous.generation) start--;
    return { log, lsn: start, isAccepted: false };
  }
  const records = rules.neverSkipsLogRecords ? ship.records : ship.records.filter((r) => r.lsn % 7 !== 0);
  const end = prevLsn + ship.records.length;
  const conflictIndex = records.findIndex(
    (r) => r.lsn <= log.length && log[r.lsn - 1]?.generation !== r.generation,
  );
  const newRecords = records.filter((r) => r.lsn > log.length);
  if (conflictIndex >= 0)
    return {
      log: [
        ...log.slice(0, getElementOrThrow(records, conflictIndex).lsn - 1),
        ...records.slice(conflictIndex),
      ],
      lsn: end,
      isAccepted: true,
    };
  return { log: newRecords.length > 0 ? [...log, ...newRecords] : log, lsn: end, isAccepted: true };
}

/** The most recent request ids of each caller, used to detect duplicates. */
export type SeenRequestIds = Readonly<Record<string, readonly number[]>>;
const MAX_REMEMBERED_REQUESTS = 64;

/**
 * Adds a request id. Returns `undefined` for a duplicate, which is an id already seen or older than all
 * remembered ones.
 */
export function recordRequestIfNew(
  seen: SeenRequestIds,
  from: string,
  op: number,
): SeenRequestIds | undefined {
  const requestIds = seen[from] ?? [];
  if (
    requestIds.includes(op) ||
    (requestIds.length === MAX_REMEMBERED_REQUESTS && op < getElementOrThrow(requestIds, 0))
  )
    return undefined;
  return { ...seen, [from]: [...requestIds, op].sort((a, b) => a - b).slice(-MAX_REMEMBERED_REQUESTS) };
}
