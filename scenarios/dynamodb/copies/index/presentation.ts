import { formatCountWithNoun, formatUsAsMs } from '../../../../src/lib/format.ts';
import type { SimulationRun } from '../../../../src/sim/scenario.ts';
import { getEventsOfKind, getViolationHeadline } from '../../../../src/sim/trace-queries.ts';
import { ORDER_STATUSES } from './apps.ts';

const VIOLATION_HEADLINES = {
  'monotonic index updates': 'The index reverts to an older value',
  'index convergence': 'A write never reaches the index',
};

export function formatGsiHeadline(run: SimulationRun): string {
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const { stale_queries = 0, index_lag_max_ms = 0 } = run.metrics;
  const lagSummary = `The GSI lags by up to ${Math.round(index_lag_max_ms)} ms`;
  return stale_queries > 0
    ? `${lagSummary}: ${formatCountWithNoun(stale_queries, 'stale query', 'stale queries')}`
    : `${lagSummary}, but no query is stale`;
}

const getStatusRank = (status: string) => ORDER_STATUSES.indexOf(status);

/** Finds the change that took the longest to reach the index. */
export function findLongestIndexLagSpan(run: SimulationRun) {
  const listStatusChanges = (node: string) =>
    getEventsOfKind(run, 'state').filter((event) => event.node === node && event.state !== 'empty');
  const applied = listStatusChanges('index');
  const lags = listStatusChanges('table').flatMap((write) => {
    // If a later change overtook this one, the lag ends when the later change is applied.
    const to = applied.find(
      (event) => event.at >= write.at && getStatusRank(event.state) >= getStatusRank(write.state),
    )?.at;
    return to === undefined ? [] : [{ from: write.at, to, status: write.state }];
  });
  const [worst] = lags.sort((a, b) => b.to - b.from - (a.to - a.from));
  return (
    worst && {
      from: worst.from,
      to: worst.to,
      label: `${formatUsAsMs(worst.to - worst.from)} until the index shows ${worst.status}`,
    }
  );
}
