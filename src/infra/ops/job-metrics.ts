import { recordMeasurement } from '../../chat/metrics.ts';
import type { JobMetricRecorder } from '../workers/job.ts';

const RUN_OUTCOME_LABELS = { completed: 'done', 'timed-out': 'too_long', failed: 'not_done' } as const;

/** Counts a job that runs a simulation, labeled with the job's name. A cache hit runs nothing and is not counted. */
export const recordSimulationJobMetric: JobMetricRecorder = (jobName, outcome) => {
  if (outcome !== 'cached')
    recordMeasurement({ type: 'simulation', kind: jobName, outcome: RUN_OUTCOME_LABELS[outcome] });
};

/** Counts a job that returns an image, whether it was rendered or came from the cache. */
export const recordImageJobMetric: JobMetricRecorder = (_jobName, outcome) => {
  if (outcome === 'completed') recordMeasurement({ type: 'image', source: 'drawn' });
  if (outcome === 'cached') recordMeasurement({ type: 'image', source: 'cache' });
};
