/** Measures why a design missed its targets and by how much, so that remedies can be chosen and sized. */

import { getElementOrThrow } from '@quorum/util';
import { sum, sumBy } from 'es-toolkit/math';
import {
  type Design,
  type DesignCall,
  type DesignComponent,
  getDesignComponent,
} from '../../model/design.ts';
import { componentKinds } from '../../model/kinds/index.ts';
import type {
  ConsumerLagMetrics,
  DesignComponentMetrics,
  DesignRunMetrics,
} from '../../simulation/metrics.ts';
import { findRootCauseBottleneck } from '../bottleneck.ts';
import type { MultiSeedDesignTrial } from '../trial.ts';

export interface FailedTrialDiagnosis {
  readonly trial: MultiSeedDesignTrial;
  readonly design: Design;
  readonly run: DesignRunMetrics;
  /** It is absent if the design is merely slow, or if it failed for a reason other than load. */
  readonly overload?: Overload;
  /** The bottleneck and the callers that failed because of it. */
  readonly failingComponents: ReadonlySet<string>;
  /** Returns the requests per second that a component would receive on average if nothing upstream failed. */
  getDemand(name: string): number;
  /** Returns the calls per second that would be made on average if nothing upstream failed. */
  getCallDemand(call: DesignCall): number;
  /** The ratio of the peak traffic to the mean. */
  readonly peakFactor: number;
}

export interface Overload {
  readonly component: DesignComponent;
  readonly metrics: DesignComponentMetrics;
  /** What ran out: slots such as threads or connections, CPU, a row's lock, a rate limit, or a queue's consumers. */
  readonly cause: 'slots' | 'cpu' | 'row-lock' | 'rate-limit' | 'backlog';
  /** The requests per second that the component can serve. */
  readonly capacity: number;
  /** The demand divided by the capacity. It is taken at the peak, except for a queue, which absorbs peaks. */
  readonly loadFactor: number;
}

/** Above this utilization, queueing delay can miss a latency target before anything fails. */
const HIGH_UTILIZATION = 0.6;
const SATURATED_UTILIZATION = 0.95;
/** If fewer of the intervals than this are saturated, they are chance peaks and do not show the capacity. */
const MIN_SATURATED_SHARE = 0.2;

export function diagnoseTrial(trial: MultiSeedDesignTrial): FailedTrialDiagnosis {
  const { design, runs } = trial;
  const [run] = runs;
  const analysis = findRootCauseBottleneck(design, run);
  const demand = createDemandModel(design, run);
  const peakFactor = measurePeakFactor(run);
  const failingComponents = new Set(
    analysis ? [analysis.bottleneck, ...analysis.affected].map(({ name }) => name) : [],
  );
  const diagnosis = { trial, design, run, failingComponents, peakFactor, ...demand };
  const metrics = analysis
    ? run.components.find(({ name }) => name === analysis.bottleneck.name)
    : run.components
        .filter(({ utilization }) => utilization > HIGH_UTILIZATION)
        .sort((a, b) => b.utilization - a.utilization)[0];
  const failureCause = analysis?.bottleneck.cause ?? 'saturated';
  if (metrics === undefined || failureCause === 'errors' || failureCause === 'down') return diagnosis;
  const cause =
    failureCause === 'backlog'
      ? 'backlog'
      : failureCause === 'throttled'
        ? 'rate-limit'
        : (metrics.saturatedResource ?? findBusiestResource(metrics));
  const capacity = cause === 'backlog' ? measureDrainRate(metrics, run) : measureCapacity(metrics, run);
  // Nothing can be sized from a component that served nothing.
  if (!(capacity > 0)) return diagnosis;
  const loadFactor = (demand.getDemand(metrics.name) * (cause === 'backlog' ? 1 : peakFactor)) / capacity;
  const component = getDesignComponent(design, metrics.name);
  // A bottleneck was at its limit, even if the averages say otherwise.
  return {
    ...diagnosis,
    overload: { component, metrics, cause, capacity, loadFactor: Math.max(analysis ? 1 : 0, loadFactor) },
  };
}

/** A component's `utilization` is the highest among its resources, so the one that equals it is the limit. */
const findBusiestResource = ({
  utilization,
  cpu,
  hottestRowUtilization = -1,
}: DesignComponentMetrics): Overload['cause'] =>
  hottestRowUtilization >= utilization ? 'row-lock' : (cpu?.busiest ?? -1) >= utilization ? 'cpu' : 'slots';

/**
 * An overloaded component slows its callers down, so it sees only part of the demand. This model passes the
 * clients' rates down the calls instead.
 */
function createDemandModel(
  design: Design,
  run: DesignRunMetrics,
): Pick<FailedTrialDiagnosis, 'getDemand' | 'getCallDemand'> {
  const demands = new Map(run.clients.map(({ name, sent }) => [name, sent / run.seconds]));
  const getCallDemand = (call: DesignCall): number => {
    const { firstAttempts } = getElementOrThrow(run.calls, design.calls.indexOf(call));
    const caller = run.components.find(({ name }) => name === call.from);
    if (caller === undefined) return firstAttempts / run.seconds;
    const isConsumer = componentKinds[getDesignComponent(design, call.from).kind].stores === 'messages';
    const callsPerRequest = isConsumer
      ? call.share
      : firstAttempts / Math.max(1, caller.requestCount - caller.refused - caller.throttled);
    return getDemand(call.from) * callsPerRequest;
  };
  const getDemand = (name: string): number => {
    let demand = demands.get(name);
    if (demand === undefined) {
      // This placeholder ends the recursion if the calls form a cycle.
      demands.set(name, 0);
      demand = sumBy(
        design.calls.filter(({ to }) => to === name),
        (call) => getCallDemand(call),
      );
      demands.set(name, demand);
    }
    return demand;
  };
  return { getDemand, getCallDemand };
}

/** The peak is a high percentile of the intervals instead of their maximum, which is mostly chance. */
function measurePeakFactor({ clients, sampleTimesMs }: DesignRunMetrics): number {
  const totals = sampleTimesMs.map((_, i) => sumBy(clients, ({ series }) => series.sent[i] ?? 0));
  const mean = sum(totals) / totals.length;
  const factor = getPercentile(totals, 0.95) / mean;
  return factor > MAX_RANDOM_PEAK_FACTOR ? factor : 1;
}

/** Steady random arrivals vary by about this much between intervals. */
const MAX_RANDOM_PEAK_FACTOR = 1.3;

const getPercentile = (values: readonly number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor(share * (values.length - 1))] ?? 0;

/** Returns the throughput while the component was saturated, or else extrapolates it to full utilization. */
function measureCapacity(
  { series, completed, utilization }: DesignComponentMetrics,
  run: DesignRunMetrics,
): number {
  const intervalSeconds = run.seconds / run.sampleTimesMs.length;
  const saturatedRates = series.billableUsage.flatMap(({ requests = 0 }, i) => {
    const failed = series.failed[i] ?? 0;
    const isSaturated = (series.utilization[i] ?? 0) >= SATURATED_UTILIZATION || failed > 0.01 * requests;
    return isSaturated ? [(requests - failed) / intervalSeconds] : [];
  });
  const extrapolated = completed / run.seconds / (utilization || 1);
  if (saturatedRates.length <= (utilization > 0 ? MIN_SATURATED_SHARE * series.billableUsage.length : 0))
    return extrapolated;
  // While a queue fills, more requests are admitted than are served, so the lower estimate is the right one.
  return Math.min(
    getPercentile(saturatedRates, 0.5),
    utilization > 0 ? extrapolated : Number.POSITIVE_INFINITY,
  );
}

export const findSlowestConsumerGroup = ({
  messages,
}: DesignComponentMetrics): ConsumerLagMetrics | undefined =>
  messages?.consumerLag.toSorted((a, b) => b.backlog - a.backlog)[0];

/** Returns the messages per second that the slowest consumers took. Their backlog has grown since the warm-up began. */
const measureDrainRate = (
  metrics: DesignComponentMetrics,
  { seconds, warmUpSeconds }: DesignRunMetrics,
): number =>
  metrics.completed / seconds - (findSlowestConsumerGroup(metrics)?.backlog ?? 0) / (seconds + warmUpSeconds);
