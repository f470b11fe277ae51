import { formatCountWithNoun, formatUsAsMs } from '../../../../src/lib/format.ts';
import type { SimulationRun } from '../../../../src/sim/scenario.ts';
import {
  getCompletedOperations,
  getFaultEvents,
  getViolationHeadline,
} from '../../../../src/sim/trace-queries.ts';

const VIOLATION_HEADLINES = {
  'strong reads are linearizable': 'Stale read: a strong read returns an overwritten value',
  'read-your-writes within a Region': 'Read-your-writes violated within a Region',
  'acknowledged writes are in two Regions': 'An acknowledged write exists in only one Region',
  'no acknowledged write is lost': 'An acknowledged write is lost',
};

export function formatMrscHeadline(run: SimulationRun): string {
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const { failed = 0, unknown = 0, write_ms = 0, conflicts = 0 } = run.metrics;
  return getFaultEvents(run, 'partition', 'crash', 'cut').length > 0
    ? `Strong consistency: no data lost, but ${formatCountWithNoun(failed + unknown, 'operation')} failed`
    : `Strong consistency: writes take ${Math.round(write_ms)} ms, with ${formatCountWithNoun(conflicts, 'conflict')}`;
}

/** Finds the period that the first successful write spent waiting for a second Region. */
export function findFirstWriteSpan(run: SimulationRun) {
  const write = getCompletedOperations(run).find(({ call, end }) => call.f === 'put' && end.outcome === 'ok');
  return (
    write && {
      from: write.call.at,
      to: write.end.at,
      label: `${formatUsAsMs(write.end.at - write.call.at)} to reach two Regions`,
    }
  );
}
