/** Explains how a run was simulated and withholds the verdicts that a sample of the requests cannot support. */

import { formatRoundedCount } from '@quorum/util';
import { type Design, type DesignComponent, type DesignDoubt, getDesignComponent } from '../model/design.ts';
import type { DesignRunMetrics, SamplingMetrics } from '../simulation/metrics.ts';
import { findHiddenPeaks } from './hidden-peaks.ts';

/** Above this error rate a design is clearly overloaded, however close to its capacity one component is. */
const CLEAR_OVERLOAD_ERROR_RATE = 0.04;

const MAX_UNEVEN_UTILIZATION = 0.8;

const getWriteTimeFactor = ({ settings: { writeTime, processingTime } }: DesignComponent): number =>
  writeTime && typeof processingTime === 'object' && 'mean' in processingTime
    ? Number(writeTime) / processingTime.mean
    : 1;

const REQUEST_TARGETS = ['latency', 'mean-latency', 'throughput', 'availability'] as const;

type SamplingCause =
  | SamplingMetrics['caveats'][number]['cause']
  | 'write-time'
  | 'bursts'
  | 'retry-storm'
  | 'few-samples';

const CAVEATS: Record<
  SamplingCause,
  { readonly describe: (component: string) => string; readonly targets: DesignDoubt['targets'] }
> = {
  'near-capacity': {
    describe: (name) => `${name} runs within a few percent of its capacity, which is too close to call`,
    targets: REQUEST_TARGETS,
  },
  'consumers-near-capacity': {
    describe: (name) =>
      `the consumers of ${name} run within a few percent of their capacity, which is too close to call`,
    targets: ['message-age'],
  },
  bulkhead: { describe: (name) => `the bulkhead in ${name} is too small to model`, targets: REQUEST_TARGETS },
  'write-time': {
    describe: (name) => `the separate read and write times of ${name} cannot be modeled at this load`,
    targets: REQUEST_TARGETS,
  },
  bursts: {
    describe: (name) => `the bursts of calls that reach ${name} cannot be modeled`,
    targets: REQUEST_TARGETS,
  },
  'retry-storm': {
    describe: (name) => `a retry storm could overload ${name}, which cannot be ruled out`,
    targets: REQUEST_TARGETS,
  },
  'few-samples': {
    describe: (name) => `${name} gets too small a share of the traffic to estimate its waits`,
    targets: REQUEST_TARGETS,
  },
  priorities: {
    describe: (name) => `the priorities of the requests that wait for ${name} cannot be modeled`,
    targets: REQUEST_TARGETS,
  },
};

/** These causes can only tip a design that keeps up with its load. */
const STEADY_STATE_CAUSES: readonly SamplingCause[] = [
  'near-capacity',
  'bursts',
  'retry-storm',
  'few-samples',
];

/** Returns how many requests each simulated one stands for at a client or component, or else in the whole run. */
export const getSampleWeight = ({ sampling }: DesignRunMetrics, name = ''): number =>
  sampling === undefined || sampling.fullySimulated?.includes(name) ? 1 : sampling.weight;

/** Returns the reasons why the first run's sample may not stand for the full traffic. */
export function findSamplingDoubts(
  design: Design,
  [run]: readonly DesignRunMetrics[],
): readonly DesignDoubt[] {
  if (run?.sampling === undefined) return [];
  const isOverloaded = run.clients.some(
    ({ sent, succeeded }) => sent - succeeded > CLEAR_OVERLOAD_ERROR_RATE * sent,
  );
  // The waits in a sample are computed from one processing time, which is harmless only with room to spare.
  const unevenCaveats = run.components
    .filter(({ name, utilization }) => {
      const factor = getWriteTimeFactor(getDesignComponent(design, name));
      return factor !== 1 && utilization * Math.max(1, factor) > MAX_UNEVEN_UTILIZATION;
    })
    .map(({ name }) => ({ component: name, cause: 'write-time' as const }));
  return [...run.sampling.caveats, ...unevenCaveats, ...findHiddenPeaks(design, run)]
    .filter(({ component }) => getSampleWeight(run, component) > 1)
    .filter(({ cause }) => !(isOverloaded && STEADY_STATE_CAUSES.includes(cause)))
    .map(({ component, cause }) => ({
      reason: `${CAVEATS[cause].describe(component)} from a sample of the requests`,
      components: [component],
      targets: CAVEATS[cause].targets,
    }));
}

/** Returns text such as `1 request in 250 simulated`, or `undefined` if every request was. */
export const describeSample = ({ sampling }: DesignRunMetrics): string | undefined =>
  sampling && `1 request in ${formatRoundedCount(sampling.weight)} simulated`;
