// biome-ignore-all lint/style/noNonNullAssertion: The kernel's typed arrays are sized from the plan.

import type { DesignFault } from '../model/design.ts';
import { OUTCOME_CACHE_MISS } from '../model/mechanisms/outcomes.ts';
import { AUTOSCALING } from './autoscaler.ts';
import { findFailedInstances } from './fault-injector.ts';
import type { InstanceFleet } from './fleet.ts';
import type { DesignEngineKernel } from './kernel.ts';
import type { RecoveryMetrics } from './metrics.ts';
import type { CompiledDesign } from './plan.ts';
import { getReroutingDelayMs, isRouter } from './routing.ts';
import { OUTCOME_ARRAY_STRIDE } from './stations.ts';

/**
 * Returns how long, in milliseconds, health checks and failover need to finish reacting to a fault. It is 0 if
 * the fault cannot trigger either of them.
 */
export function estimateFailoverMs(plan: CompiledDesign, effect: DesignFault['effect']): number {
  const delays = [...findFailedInstances(plan, effect)].flatMap(([component, instances]) => {
    const { primary, autoscaling, streamJob, instances: count = 1 } = plan.stations[component]!;
    const isTotal = instances.filter((i) => i < plan.instanceOffsets[component]! + count).length === count;
    const isOutage = primary !== undefined || isTotal;
    const upstream = new Set(isOutage ? [component] : []);
    for (const callee of upstream)
      for (const { callerIndex, calleeIndex } of plan.calls)
        if (calleeIndex === callee) upstream.add(callerIndex);
    return [
      primary?.failover ?? 0,
      streamJob === undefined ? 0 : streamJob.restartMs + streamJob.checkpointIntervalMs / 2,
      isTotal && autoscaling === undefined ? 0 : plan.detectionDelaysMs[component]!,
      ...[...upstream]
        .filter((c) => c !== component && isRouter(plan, c))
        .map((c) => getReroutingDelayMs(plan, c)),
    ];
  });
  return Math.max(0, ...delays.filter(Number.isFinite));
}

const CHECK_INTERVAL_US = 1e6;
/** A system has recovered once it has been healthy for this long. */
const QUIET_PERIOD_US = 3e6;
/** Without any errors, this many requests must have succeeded before a loss counts as harmless. */
const MIN_REQUESTS = 200;
/** This much time is allowed after failover, which covers the default visibility timeout of a queue. */
const GRACE_PERIOD_US = 35e6;
/** The monitor gives up after 15 minutes, even if the system is still improving. */
const MAX_RECOVERY_US = 900e6;
/** A queue is behind if its oldest message is this much older than at the time of the fault. */
const AGE_TOLERANCE_US = 2e6;

/** Watches a run after a fault, once per simulated second, to measure the outage and to find its end. */
export class RecoveryMonitor {
  readonly #kernel: DesignEngineKernel;
  readonly #fleet: InstanceFleet;
  readonly #faultUs: number;
  readonly #failoverEndUs: number;
  readonly #queues: readonly number[];
  #baseline: RecoveryCounters | undefined;
  #previous: RecoveryCounters | undefined;
  #outageEndUs: number;
  #lastUnhealthyUs: number;
  #lastProgressUs: number;

  constructor(kernel: DesignEngineKernel, fleet: InstanceFleet, { atMs, durationMs, effect }: DesignFault) {
    this.#kernel = kernel;
    this.#fleet = fleet;
    this.#faultUs = atMs * 1000;
    this.#failoverEndUs =
      this.#faultUs +
      Math.max(estimateFailoverMs(kernel.plan, effect), Number.isFinite(durationMs) ? durationMs : 0) * 1000;
    this.#queues = [...kernel.storesMessages.keys()].filter((c) => kernel.storesMessages[c] === 1);
    this.#outageEndUs = this.#faultUs;
    this.#lastUnhealthyUs = this.#faultUs;
    this.#lastProgressUs = this.#faultUs;
  }

  /** The time of the first check, which records normal behavior just before the fault. */
  get firstCheckUs(): number {
    return this.#faultUs - 1;
  }

  /** Returns the time of the next check, or `undefined` if the system has recovered or will not recover. */
  check(): number | undefined {
    const { now } = this.#kernel;
    const current = this.#observe();
    this.#baseline ??= current;
    const baseline = this.#baseline;
    const previous = this.#previous ?? current;
    this.#previous = current;
    const completed = current.completed - previous.completed;
    const failed = current.failed - previous.failed;
    const expected = (completed * baseline.failed) / Math.max(1, baseline.completed);
    // Errors count as an outage if they exceed the usual rate by three standard deviations plus 1%.
    const isFailing =
      failed > expected + 3 * Math.sqrt(expected) + completed / 100 && (failed > 1 || completed < 4);
    if (isFailing) this.#outageEndUs = this.#lastUnhealthyUs = now;
    for (const [q, queue] of current.queues.entries()) {
      if (queue.ageUs <= baseline.queues[q]!.ageUs + AGE_TOLERANCE_US) continue;
      this.#lastUnhealthyUs = now;
      const handled = queue.handled - previous.queues[q]!.handled;
      const accepted = queue.accepted - previous.queues[q]!.accepted;
      if (handled < accepted / 2) this.#outageEndUs = now;
      if (handled > accepted && queue.ageUs < previous.queues[q]!.ageUs) this.#lastProgressUs = now;
    }
    const { autoscalers } = this.#fleet;
    const scalingEndUs = Math.max(
      autoscalers.length > 0 ? this.#faultUs + 2 * AUTOSCALING.intervalUs : 0,
      ...autoscalers.map(({ readyAtUs }) => readyAtUs),
    );
    if (scalingEndUs > now) this.#lastProgressUs = scalingEndUs;
    const isHarmless =
      current.failed === baseline.failed && current.completed - baseline.completed >= MIN_REQUESTS;
    const hasSettled = now >= scalingEndUs && (isHarmless || now >= this.#failoverEndUs);
    if (hasSettled && now >= this.#lastUnhealthyUs + QUIET_PERIOD_US) return undefined;
    const deadlineUs = Math.max(this.#failoverEndUs, this.#lastProgressUs) + GRACE_PERIOD_US;
    return now >= Math.min(deadlineUs, this.#faultUs + MAX_RECOVERY_US) ? undefined : now + CHECK_INTERVAL_US;
  }

  #observe(): RecoveryCounters {
    const kernel = this.#kernel;
    const sum = (counts: Float64Array) => counts.reduce((a, b) => a + b, 0);
    return {
      completed: sum(kernel.outcomes),
      failed: sum(kernel.outcomes.filter((_, i) => i % OUTCOME_ARRAY_STRIDE > OUTCOME_CACHE_MISS)),
      queues: this.#queues.map((c) => ({
        ageUs: kernel.getOldestAgeUs(c),
        accepted: kernel.accepted[c]!,
        handled: kernel.handled[c]!,
      })),
    };
  }

  getMetrics(): RecoveryMetrics {
    return {
      outageMs: Math.round((this.#outageEndUs - this.#faultUs) / 1000) || 0,
      isCutShort: this.#failoverEndUs > this.#faultUs + MAX_RECOVERY_US,
    };
  }
}

/** The counters since the start of the run, and the age of each queue's oldest message. */
interface RecoveryCounters {
  readonly completed: number;
  readonly failed: number;
  readonly queues: readonly { readonly ageUs: number; readonly accepted: number; readonly handled: number }[];
}
