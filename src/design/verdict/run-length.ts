/** Decides how long a run must be for failover and autoscaling to act, and what a shorter run cannot show. */
import { type DesignDoubt, type DesignFault, isFailureTarget } from '../model/design.ts';
import { formatDesignDuration } from '../model/format.ts';
import { AUTOSCALING } from '../simulation/autoscaler.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import type { CompiledDesign } from '../simulation/plan.ts';
import { estimateFailoverMs } from '../simulation/recovery.ts';
import { applyDesignDoubts, type DesignTargetResult } from './targets.ts';

/** A run continues for this long after failover or scaling, to show the result. */
const OBSERVATION_SECONDS = 30;
/** Waiting for failover or autoscaling never makes a run longer than this. */
const MAX_EXTENDED_SECONDS = 900;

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

/** Lists the targets that depend on how the run continues. Data that was lost stays lost. */
const listLoadTargets = ({ design }: CompiledDesign) =>
  design.targets
    .filter((target) => !isFailureTarget(target) && target.kind !== 'cost' && target.kind !== 'no-data-loss')
    .map(({ kind }) => kind);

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
      reason: `the run ended before the failover, which completes at ${formatDesignDuration(endSeconds * 1000)}`,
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
 * stays met, because more instances cannot break it.
 */
export function applyRunLengthDoubts(
  plan: CompiledDesign,
  faults: readonly DesignFault[],
  run: DesignRunMetrics,
  results: readonly DesignTargetResult[],
): readonly DesignTargetResult[] {
  const failoverDoubts = findFailoverDoubts(plan, faults, run);
  const allDoubts = [...failoverDoubts, ...findScalingDoubts(plan, run)];
  return results.flatMap((result) =>
    applyDesignDoubts(plan.design, [result], result.isMetAsSimulated ? failoverDoubts : allDoubts),
  );
}
