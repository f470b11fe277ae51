import { formatCountWithNoun, formatUsAsMs } from '../../../../src/lib/format.ts';
import type { SimulationRun } from '../../../../src/sim/scenario.ts';
import {
  getCompletedOperations,
  getFaultEvents,
  getViolationHeadline,
} from '../../../../src/sim/trace-queries.ts';
import { findStalestReadSpan } from '../presentation.ts';
import { findEvents } from './facts.ts';

const VIOLATION_HEADLINES = {
  'cross-Region convergence': 'The Regions never converge',
  'read-your-writes within a Region': 'Read-your-writes violated within a Region',
};

export function formatMrecHeadline(run: SimulationRun): string {
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const { lost_updates = 0, newer_lost = 0, stale_strong_reads = 0 } = run.metrics;
  if (getFaultEvents(run, 'clock').length > 0 && newer_lost > 0)
    return `Clock skew: ${formatCountWithNoun(newer_lost, 'newer write')} overwritten by older data`;
  if (lost_updates > 0)
    return `Last writer wins: ${formatCountWithNoun(lost_updates, 'acknowledged write')} silently lost`;
  return stale_strong_reads > 0
    ? `Always available, but replication lag causes ${formatCountWithNoun(stale_strong_reads, 'stale read')}`
    : 'Always available, with no write conflicts in this run';
}

/** Finds the acknowledged write that survived the longest before a concurrent write replaced it. */
function findLostWriteSpan(run: SimulationRun) {
  // Only the writes that the headline counts are candidates.
  const lostOps = run.evidence && 'ops' in run.evidence ? run.evidence.ops : [];
  const puts = getCompletedOperations(run).filter(
    ({ call, end }) => lostOps.includes(call.op) && end.outcome === 'ok',
  );
  const spans = findEvents(run, 'overwrite').flatMap((overwrite) => {
    const put = puts.find(({ call, end }) => call.op === overwrite.lost && end.at < overwrite.at);
    if (!put) return [];
    const label = `acknowledged x=${put.call.value} is lost after ${formatUsAsMs(overwrite.at - put.end.at)}`;
    return [{ from: put.end.at, to: overwrite.at, label }];
  });
  return spans.sort((a, b) => b.to - b.from - (a.to - a.from))[0];
}

export const findMrecHighlightSpan = (run: SimulationRun) =>
  findLostWriteSpan(run) ?? findStalestReadSpan(run, 'get');
