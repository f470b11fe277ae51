/**
 * Recorded histories: reading them from files, checking them and drawing them. The checkers are in `packages/sim/src`.
 *
 * Start with `recording.ts`. `formats/` reads a file into a recording, `check.ts` checks one, and `diagram.ts` draws one.
 * `jobs.ts` and `worker.ts` check and draw the recordings that ship with Quorum.
 */

export { checkHistory, HISTORY_MODELS, type HistoryCheckOptions } from './check.ts';
export { buildRecordingTimeline } from './diagram.ts';
export { parseHistoryFile } from './formats/index.ts';
export { formatRecording } from './formats/json-lines.ts';
export { SHORTER_HISTORY_ADVICE } from './formats/operation-limit.ts';
export { HISTORY_FILE_FORMAT_HELP, INITIAL_VALUE_HELP } from './help.ts';
export {
  describeRecordingSource,
  type RecordedFault,
  type RecordedRole,
  type Recording,
} from './recording.ts';
export { startTimeBudget } from './result.ts';
