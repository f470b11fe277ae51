/** Decides how long a run must be for failover, autoscaling and the design's own timers to act, and what a shorter run cannot show. */

import { formatCountWithNoun, formatDuration, formatSecondsAsDuration } from '@quorum/util';
import { sum, sumBy } from 'es-toolkit/math';
import {
  type Design,
  type DesignDoubt,
  type DesignFault,
  type DesignTarget,
  getDesignComponent,
  getMeanProcessingMs,
} from '../model/design.ts';
import { getClientSettings } from '../model/kinds/client.ts';
import { listRequestCalls } from '../model/pushes.ts';
import { AUTOSCALING } from '../simulation/control-plane/autoscaler.ts';
import { estimateFailoverMs } from '../simulation/control-plane/failover.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import type { CompiledDesign } from '../simulation/plan.ts';
import { listSendingClients } from './changing-traffic.ts';
import { applyDesignDoubts, type DesignTargetResult } from './targets.ts';

/** A run continues for this long after failover or scaling, to show the result. */
const OBSERVATION_SECONDS = 30;
/** Waiting for failover or autoscaling never makes a run longer than this. */
const MAX_EXTENDED_SECONDS = 900;
/** Slow jobs come at low rates, so a run can afford to wait much longer for them. */
const MAX_TIMER_SECONDS = 36_000;

/** Returns when the last failover ends, in seconds, or 0 if every fault ends before a failover could. */
const findFailoverEndSeconds = (plan: CompiledDesign, faults: readonly DesignFault[]): number =>
  Math.max(
    0,
    ...faults.map(({ atMs, durationMs, effect }) => {
      const failoverMs = estimateFailoverMs(plan, effect);
      return failoverMs > 0 && failoverMs < durationMs ? (atMs + failoverMs) / 1000 : 0;
    }),
  );

const addObservationTime = (endSeconds: number): number =>
  endSeconds === 0 ? 0 : Math.min(MAX_EXTENDED_SECONDS, Math.ceil(endSeconds + OBSERVATION_SECONDS));

/** Returns the seconds that a run needs to show the failovers that the faults trigger, or 0 if there are none. */
export const getSecondsForFailover = (plan: CompiledDesign, faults: readonly DesignFault[]): number =>
  addObservationTime(findFailoverEndSeconds(plan, faults));

/** Returns the seconds that a run needs for the instances that this one still waited for, or 0 if there are none. */
export const getSecondsForScaling = ({ pendingScaleOuts }: DesignRunMetrics): number =>
  addObservationTime(Math.max(0, ...pendingScaleOuts.map(({ readyAtMs }) => readyAtMs / 1000)));

/** Something in a design that takes a long time to happen once. */
interface DesignTimer {
  readonly component: string;
  /** A noun phrase, such as "the 10 min that `workers` takes per request". */
  readonly description: string;
  /** A run says nothing about the steady state before `minMs`, and shows it well after `idealMs`. */
  readonly minMs: number;
  readonly idealMs: number;
}

/** Lists the mean time for which each component holds a request, and the cycle of each client that sends bursts. */
function listTimers(design: Design): readonly DesignTimer[] {
  const calls = listRequestCalls(design);
  const knownMs = new Map<string, number>();
  const estimateResponseMs = (name: string): number => {
    const known = knownMs.get(name);
    if (known !== undefined) return known;
    // A component that is reached again through a cycle adds nothing.
    knownMs.set(name, 0);
    const ownMs = getMeanProcessingMs(getDesignComponent(design, name));
    const waitMs = sumBy(
      calls.filter((call) => call.from === name && !call.async),
      ({ to, share, times, isParallel, timeout = Number.POSITIVE_INFINITY }) =>
        share * (isParallel ? 1 : times) * Math.min(timeout, estimateResponseMs(to)),
    );
    knownMs.set(name, ownMs + waitMs);
    return ownMs + waitMs;
  };
  const work = [...new Set(calls.map(({ to }) => to))].map((component) => {
    const ms = estimateResponseMs(component);
    const description = `the ${formatDuration(ms)} that \`${component}\` takes per request`;
    // The warm-up is a tenth of a run, so at the ideal length the first requests finish before measuring starts.
    return { component, description, minMs: 2 * ms, idealMs: 10 * ms };
  });
  const bursts = listSendingClients(design).map((client) => {
    const { periodMs = 0 } = getClientSettings(client).requestRate;
    const description = `the bursts of \`${client.name}\`, which repeat every ${formatDuration(periodMs)}`;
    // The first burst takes up the second quarter of a period, and the third one shows the recovery.
    return { component: client.name, description, minMs: periodMs / 2, idealMs: 0.75 * periodMs };
  });
  return [...work, ...bursts];
}

/** Returns the seconds that a run needs to show slow jobs and periodic bursts in their steady state. */
export const getSecondsForTimers = (design: Design): number =>
  Math.min(MAX_TIMER_SECONDS, Math.max(0, ...listTimers(design).map(({ idealMs }) => idealMs / 1000)));

/** Returns a doubt for each slow job, cycle of bursts and fault that the run was too short for. */
function findTimerDoubts(
  { design }: CompiledDesign,
  faults: readonly DesignFault[],
  { warmUpSeconds, seconds }: DesignRunMetrics,
): readonly DesignDoubt[] {
  const endMs = (warmUpSeconds + seconds) * 1000;
  const timerDoubts = listTimers(design)
    .filter(({ minMs }) => minMs > endMs)
    .map(({ component, description }) => ({
      reason: `the run was too short for ${description}`,
      components: [component],
    }));
  const faultDoubts = faults
    .filter(({ atMs }) => atMs >= endMs)
    .map(({ atMs }) => ({ reason: `the run ended before the fault at ${formatDuration(atMs)}` }));
  return [...timerDoubts, ...faultDoubts];
}

/** The failure rate of a consumer is measured over this many of the last intervals, so that past faults do not count. */
const RECENT_INTERVALS = 10;

/**
 * Returns a doubt for each queue whose messages fail so often that some would be redelivered until they are too old,
 * if only the run lasted for that many visibility timeouts.
 */
function findRedeliveryDoubts(
  { design }: CompiledDesign,
  run: DesignRunMetrics,
  target: DesignTarget,
): readonly DesignDoubt[] {
  if (target.kind !== 'message-age') return [];
  return run.calls.flatMap(({ from, to, firstAttempts, timedOut, failed }) => {
    const { visibilityTimeout, maxReceives } = getDesignComponent(design, from).settings;
    const series = run.components.find(({ name }) => name === to)?.series;
    if (typeof visibilityTimeout !== 'number' || series === undefined || timedOut + failed === 0) return [];
    const recentRequests = sumBy(
      series.billableUsage.slice(-RECENT_INTERVALS),
      ({ requests = 0 }) => requests,
    );
    const failureRate = Math.min(
      1,
      timedOut / Math.max(1, firstAttempts) +
        sum(series.failed.slice(-RECENT_INTERVALS)) / Math.max(1, recentRequests),
    );
    const receiveLimit = Number(maxReceives) || Number.POSITIVE_INFINITY;
    // A message violates the target after this many failures in a row.
    const failures = Math.ceil(target.ms / visibilityTimeout);
    const lastFailureMs = (failures - 1) * visibilityTimeout;
    if (
      failures >= receiveLimit ||
      firstAttempts * failureRate ** failures < 1 ||
      lastFailureMs < (run.seconds * 1000) / 2
    )
      return [];
    return {
      reason: `some messages in \`${from}\` would fail ${formatCountWithNoun(failures, 'time')} in a row, and the run was too short for that many visibility timeouts of ${formatDuration(visibilityTimeout)}`,
      components: [from],
    };
  });
}

const MAX_OPEN_BY_CHANCE = 5;

/**
 * Returns a doubt for each client that had enough overdue requests at the end of the run to miss the target, as
 * after a long backoff. A request is measured only once it ends.
 */
function findOpenRequestDoubts(run: DesignRunMetrics, target: DesignTarget): readonly DesignDoubt[] {
  if (target.kind !== 'latency' && target.kind !== 'availability') return [];
  return run.clients.flatMap(({ name, sent, latency, series }) => {
    const startedCount = sum(series.sent);
    const peakPerMs = (Math.max(...series.sent) * series.sent.length) / (run.seconds * 1000);
    // By Little's law, about this many requests are open without being late. The rest allows for chance.
    const usualCount = peakPerMs * (target.kind === 'latency' ? target.ms : latency.p99);
    const overdueCount = startedCount - sent - 2 * usualCount - MAX_OPEN_BY_CHANCE;
    if (overdueCount <= (1 - target.share) * startedCount) return [];
    return {
      reason: `too many requests from \`${name}\` were still open when the run ended`,
      components: [name],
    };
  });
}

/** Lists the targets that depend on how the run continues. */
const listLoadTargets = ({ design }: CompiledDesign) =>
  design.targets.filter((target) => target.kind !== 'cost').map(({ kind }) => kind);

/** Returns a doubt if the run ended before a failover did. */
function findFailoverDoubts(
  plan: CompiledDesign,
  faults: readonly DesignFault[],
  { warmUpSeconds, seconds }: DesignRunMetrics,
): readonly DesignDoubt[] {
  const endSeconds = findFailoverEndSeconds(plan, faults);
  if (endSeconds < warmUpSeconds + seconds) return [];
  return [
    {
      reason: `the run ended before the failover, which completes at ${formatSecondsAsDuration(endSeconds)}`,
      targets: listLoadTargets(plan),
    },
  ];
}

/** Returns a doubt for each component that needed more instances than autoscaling could start during the run. */
function findScalingDoubts(plan: CompiledDesign, run: DesignRunMetrics): readonly DesignDoubt[] {
  const hasAutoscalerRun = (run.warmUpSeconds + run.seconds) * 1e6 >= AUTOSCALING.intervalUs;
  return run.components
    .filter(({ name, utilization }) =>
      hasAutoscalerRun
        ? run.pendingScaleOuts.some(({ component }) => component === name)
        : utilization >
          (plan.stations[plan.findComponent(name)]?.autoscaling?.targetUtilization ?? 1) *
            (1 + AUTOSCALING.tolerance),
    )
    .map(({ name }) => ({
      reason: `the run ended before autoscaling had added the instances that \`${name}\` needs`,
      components: [name],
      targets: listLoadTargets(plan),
    }));
}

/**
 * Makes the results undetermined that a longer run could change. A target that was met before autoscaling acted
 * stays met, because more instances cannot break it. One that was missed before a timer fired stays missed.
 */
export function applyRunLengthDoubts(
  plan: CompiledDesign,
  faults: readonly DesignFault[],
  run: DesignRunMetrics,
  results: readonly DesignTargetResult[],
): readonly DesignTargetResult[] {
  const failoverDoubts = findFailoverDoubts(plan, faults, run);
  const doubtsIfMissed = [...failoverDoubts, ...findScalingDoubts(plan, run)];
  const doubtsIfMet = [...failoverDoubts, ...findTimerDoubts(plan, faults, run)];
  return results.flatMap((result) =>
    applyDesignDoubts(
      plan.design,
      [result],
      result.isMetAsSimulated
        ? [
            ...doubtsIfMet,
            ...findRedeliveryDoubts(plan, run, result.target),
            ...findOpenRequestDoubts(run, result.target),
          ]
        : doubtsIfMissed,
    ),
  );
}
