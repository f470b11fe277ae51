import type { ShippedRecording } from '../content/recordings/library.ts';
import { recordImageJobMetric } from '../infra/ops/job-metrics.ts';
import type { ImageWithAltText } from '../infra/render/index.ts';
import { getImageByteCount, type Themed } from '../infra/render/jobs.ts';
import type { WorkerJobDescriptor } from '../infra/workers/job.ts';

interface CheckedRecording extends ImageWithAltText {
  /** A label such as `etcd 3.4.16, recorded on 2026-01-31`. */
  readonly source: string;
  /** What the checker found, as plain text. */
  readonly verdict: string;
}

/** Checks a recording and renders its diagram as a PNG. */
export const recordingImageJob: WorkerJobDescriptor<
  Themed<{ readonly recording: ShippedRecording }>,
  CheckedRecording
> = {
  name: 'recording',
  isThemed: true,
  metrics: [recordImageJobMetric],
  getOutputBytes: getImageByteCount,
};
