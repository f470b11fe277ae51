/** Keeps a design whose backlog was still growing at the end of a run from meeting its targets. */
import type { Design, DesignDoubt, DesignFault } from '../model/design.ts';
import type { DesignComponentMetrics, DesignRunMetrics } from '../simulation/metrics.ts';
import { getScheduleEndMs } from './changing-traffic.ts';
import { canDoubtAffectTarget } from './doubts.ts';
import { combineTargetChecks, type DesignTargetResult } from './targets.ts';

const SATURATED_UTILIZATION = 0.98;
/** A queue that is merely long wanders by about this many requests. */
const MIN_GROWTH = 10;

/** Checks whether a saturated component's shortest queue got longer in each third of the run. */
function isBacklogGrowing({ series: { waiting, utilization } }: DesignComponentMetrics): boolean {
  const third = Math.floor(waiting.length / 3);
  if (third === 0 || utilization.slice(-third).some((value) => value < SATURATED_UTILIZATION)) return false;
  const getShortest = (n: number) => Math.min(...waiting.slice(n * third, (n + 1) * third));
  return getShortest(1) >= getShortest(0) && getShortest(2) > 1.1 * getShortest(1) + MIN_GROWTH;
}

/**
 * Withdraws each `met` that a growing backlog can affect, since the requests that wait in it will time out or be
 * refused after the run. An overload is excused if a stated spike or fault lasted into the last third of the run.
 */
export function rejectUnstableResults(
  design: Design,
  faults: readonly DesignFault[],
  runs: readonly DesignRunMetrics[],
  results: readonly DesignTargetResult[],
): readonly DesignTargetResult[] {
  const [run] = runs;
  const transientEndMs = Math.max(
    design.components.some(({ settings }) => settings.spike) ? getScheduleEndMs(design) : 0,
    ...faults.map(({ atMs, durationMs }) => atMs + durationMs).filter(Number.isFinite),
  );
  if (run === undefined || transientEndMs > (run.warmUpSeconds + (run.seconds * 2) / 3) * 1000)
    return results;
  const isGrowingIn = ({ components }: DesignRunMetrics, name: string) =>
    components.some((component) => component.name === name && isBacklogGrowing(component));
  const doubts = run.components
    .filter(({ name }) => runs.filter((one) => isGrowingIn(one, name)).length > runs.length / 2)
    .map(
      ({ name }): DesignDoubt => ({
        reason: `\`${name}\` is overloaded, and its backlog was still growing when the run ended`,
        components: [name],
        targets: ['latency', 'mean-latency', 'availability', 'throughput', 'message-age'],
      }),
    );
  return results.map((result) => {
    const { target, observed, measured, isMetAsSimulated } = result;
    const doubt = doubts.find((one) => canDoubtAffectTarget(design, one, target));
    return doubt === undefined || !isMetAsSimulated
      ? result
      : combineTargetChecks(target, [{ isMet: false, observed, measured, doubt: doubt.reason }]);
  });
}
