/**
 * The recordings of real servers that ship with Quorum. `/simulate` shows them next to the simulations that they match.
 * This module only reads files, and never starts a server.
 *
 * Reading order:
 * 1. `library.ts` discovers the recordings.
 * 2. `browser.ts` matches them with runs.
 *
 * `src/history-files/jobs.ts` declares the job that checks and draws one.
 */

export { findMatchingRecordings, formatRecordingButtonLabel } from './browser.ts';
export { listRecordingSummaries, loadRecordingLibrary } from './library.ts';
