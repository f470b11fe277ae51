// biome-ignore-all lint/style/noNonNullAssertion: The indexes come from the plan.

/**
 * Keeps the cost of a run independent of the request rate by simulating a sample of the requests.
 *
 * Each sampled request stands for `sampleWeight` real ones. It takes the same path as in a full simulation, but it
 * cannot queue behind the requests that were left out, so its waits come from the load that the sample implies:
 * - `sampled-kernel.ts` replaces the places in the engine where requests compete.
 * - `sampled-station.ts` estimates a component's load (`estimators.ts`) and groups its identical instances.
 * - `instance-group.ts` turns the load into waits: from queueing theory while an instance keeps up
 *   (`steady-state-wait.ts`), and from its backlog when it does not (`fluid-queue.ts`).
 * - `slot-pool.ts` gives the sample its share of a service's slots, so that a slow dependency exhausts them.
 * - `sampled-gate.ts` applies rate limits, and `lane-pacer.ts` applies the order within a stream's partitions.
 * - `extrapolateMetrics` scales the counts back up.
 * - `light-traffic.ts` finds the parts of a design that need no sample.
 *
 * `npm run bench -- design-sampling` compares the results with full simulations.
 */
import type { ArrivalProcess } from '@quorum/sim';
import type { DesignFault } from '../../model/design.ts';
import type { DesignComponentMetrics, DesignRunMetrics } from '../metrics.ts';
import type { CompiledDesign } from '../plan.ts';

/** Every request is simulated up to this mean rate per second. Above it, a sample has the second rate. */
export const MAX_FULL_RATE = 10_000;
const SAMPLE_RATE = 4000;

/**
 * Returns how many requests each simulated one should stand for. It is 1 if all of them can be simulated.
 *
 * @param maxRequests The most requests to simulate in the run, whatever their rate.
 */
export function chooseSampleWeight(
  plan: CompiledDesign,
  seconds: number,
  faults: readonly DesignFault[],
  maxRequests = Number.POSITIVE_INFINITY,
): number {
  const endMs = seconds * 1000;
  const surge = faults.reduce((factor, { atMs, durationMs, effect }) => {
    const activeShare = Math.max(0, Math.min(endMs, atMs + durationMs) - atMs) / endMs;
    return effect.kind === 'traffic' ? factor * (1 + (effect.factor - 1) * activeShare) : factor;
  }, 1);
  const meanRate = plan.stations.reduce((sum, { workload }, c) => {
    if (workload === undefined || plan.callOffsets[c] === plan.callOffsets[c + 1]) return sum;
    return sum + surge * workload.arrivals.rate * (workload.schedule?.getMeanFactor(0, endMs) ?? 1);
  }, 0);
  const weightForRate = meanRate > MAX_FULL_RATE ? meanRate / SAMPLE_RATE : 1;
  return Math.ceil(Math.max(weightForRate, (meanRate * seconds) / maxRequests));
}

/** Returns the plan for simulating one request in `weight`. */
export const sampleDesign = (plan: CompiledDesign, weight: number): CompiledDesign => ({
  ...plan,
  sampleWeight: weight,
  stations: plan.stations.map(({ workload, streamJob, ...station }) => ({
    ...station,
    ...(workload && { workload: { ...workload, arrivals: sampleArrivals(workload.arrivals, weight) } }),
    // With fewer keys in proportion, each key gets as many records per window as it would in full.
    ...(streamJob && { streamJob: { ...streamJob, keyCount: streamJob.keyCount / weight } }),
  })),
});

/**
 * Every nth request of a busy stream arrives at nearly even intervals. The randomness of the full stream is
 * already part of the computed waits.
 */
function sampleArrivals({ text, rate, getRateAt }: ArrivalProcess, weight: number): ArrivalProcess {
  return {
    text,
    rate: rate / weight,
    start(random) {
      let nowUs = 0;
      return () => {
        // A random start keeps two clients with the same rate from always sending together.
        const gapUs = ((nowUs === 0 ? 1 - random() : 1) * weight * 1e6) / (getRateAt?.(nowUs) ?? rate);
        nowUs += gapUs;
        return gapUs;
      };
    },
  };
}

type NumericKey<T> = { [K in keyof T]-?: T[K] extends number ? K : never }[keyof T];

/** Usage that follows from the estimated load, so it already describes the full traffic. */
const UNSAMPLED_USAGE = new Set(['instances', 'GB-seconds']);

/** Scales the counts of a sampled run up to the full traffic. Times, shares and queue lengths already are. */
export function extrapolateMetrics(run: DesignRunMetrics, weight: number): DesignRunMetrics {
  const scale = <T extends object>(counts: T, ...keys: NumericKey<T>[]): T => ({
    ...counts,
    ...Object.fromEntries(keys.map((key) => [key, Number(counts[key]) * weight])),
  });
  const scaleSeries = (counts: readonly number[]) => counts.map((count) => count * weight);
  const scaleUsage = (used: DesignComponentMetrics['billableUsage']) =>
    scale(used, ...Object.keys(used).filter((resource) => !UNSAMPLED_USAGE.has(resource)));
  return {
    ...run,
    clients: run.clients.map(({ reads, writes, series, ...client }) => ({
      ...scale(client, 'sent', 'succeeded'),
      failed: scale(client.failed, 'error', 'refused', 'throttled', 'timedOut'),
      ...(reads && { reads: scale(reads, 'sent', 'succeeded') }),
      ...(writes && { writes: scale(writes, 'sent', 'succeeded') }),
      series: { ...series, sent: scaleSeries(series.sent), succeeded: scaleSeries(series.succeeded) },
    })),
    components: run.components.map(({ replicas, messages, series, ...component }) => ({
      ...scale(
        component,
        'requestCount',
        'waitedCount',
        'completed',
        'refused',
        'throttled',
        'errors',
        'completedAfterTimeout',
      ),
      ...(replicas && { replicas: scale(replicas, 'reads', 'stale') }),
      ...(messages && {
        messages: {
          ...scale(messages, 'lost', 'deadLettered', 'remaining'),
          consumerLag: messages.consumerLag.map((lag) => scale(lag, 'backlog')),
        },
      }),
      series: {
        ...series,
        failed: scaleSeries(series.failed),
        billableUsage: series.billableUsage.map(scaleUsage),
      },
      billableUsage: scaleUsage(component.billableUsage),
    })),
    calls: run.calls.map((call) =>
      scale(
        call,
        'firstAttempts',
        'retries',
        'hedges',
        'succeeded',
        'timedOut',
        'failed',
        'rejected',
        'duplicates',
      ),
    ),
    writes: {
      ...scale(run.writes, 'trackedCount'),
      losses: run.writes.losses.map((loss) => scale(loss, 'count')),
    },
  };
}
