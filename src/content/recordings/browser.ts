/** Chooses the recordings to offer next to a run. Chat and the browser both use it. */

import type { RunConfig } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import type { RecordingSummary } from './api.ts';

/** Returns one recording of each experiment that matches the run's preset: the variant closest to the run's settings. */
export function findMatchingRecordings(
  recordings: readonly RecordingSummary[],
  { scenario, preset, settings }: RunConfig,
): RecordingSummary[] {
  const score = (recording: RecordingSummary) =>
    sumBy(Object.entries(recording.settings), ([name, value]) => (settings[name] === value ? 1 : -1));
  return recordings
    .filter((recording) => recording.scenario === scenario && recording.preset === preset)
    .sort((a, b) => score(b) - score(a))
    .filter(({ experiment }, i, all) => all.findIndex((other) => other.experiment === experiment) === i);
}

export const formatRecordingButtonLabel = ({ product }: RecordingSummary): string => `On real ${product}`;
