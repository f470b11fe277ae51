import { type HeadlineEvidence, MAX_VISIBLE_LOG_ENTRIES } from '../../../src/sim/evidence.ts';
import type { ProcessedKinesisRecord } from './state.ts';

/** One worker's processing of one record. */
export interface RecordProcessing extends ProcessedKinesisRecord {
  readonly worker: string;
  /** The time at which the worker finished the record, in µs. */
  readonly at: number;
  readonly isDuplicate: boolean;
}

/**
 * Shows when each lease owner processed the records around the first duplicate. Returns `undefined` if there
 * were no duplicates.
 */
export function buildDuplicateEvidence(history: readonly RecordProcessing[]): HeadlineEvidence | undefined {
  const duplicate = history.find(({ isDuplicate }) => isDuplicate);
  if (!duplicate) return undefined;
  const first = Math.max(0, duplicate.sequence - 2);
  const visible = history.filter(
    ({ shard, sequence }) =>
      shard === duplicate.shard && sequence >= first && sequence < first + MAX_VISIBLE_LOG_ENTRIES,
  );
  const length = Math.max(...visible.map(({ sequence }) => sequence)) - first + 1;
  // A worker that takes the same lease again gets a second row, so that its repeats are visible.
  const owners = new Map(visible.map(({ epoch, worker }) => [epoch, worker]));
  const rows = [...owners].map(([epoch, worker]) => ({
    node: worker,
    cells: Array.from({ length }, (_, i) => {
      const entry = visible.find((other) => other.epoch === epoch && other.sequence === first + i);
      return entry
        ? { text: String(Math.round(entry.at / 1e6)), term: epoch, isHighlighted: entry.isDuplicate }
        : { text: '' };
    }),
    hiddenEntryCount: 0,
  }));
  return {
    text: 'The marked cells are duplicates. Each cell shows when the record was processed, in seconds.',
    logs: [
      { title: `Records of ${duplicate.shard} that each worker processed`, firstIndex: first + 1, rows },
    ],
  };
}
