/**
 * The recordings of real servers that ship with Quorum. `/simulate` shows them next to the simulations that they match.
 * This feature only reads files, and never starts a server.
 *
 * Reading order:
 * 1. `library.ts` discovers the recordings.
 * 2. `summaries.ts` and `browser.ts` match them with runs.
 * 3. `jobs.ts` declares the job with which `worker.ts` checks and draws one.
 */

export { findMatchingRecordings, formatRecordingButtonLabel } from './browser.ts';
export { loadRecordingLibrary } from './library.ts';
export { listRecordingSummaries } from './summaries.ts';
