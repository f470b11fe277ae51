import type { SimulationRun } from '@quorum/sim';
import { describeDurationDistribution, getViolationHeadline } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { RumorMetrics } from './metrics.ts';
import type { RumorParams } from './params.ts';

const VIOLATION_HEADLINES = {
  validity: 'A node has a value that was never written',
  'no resurrected values': 'A deleted or overwritten value comes back',
  'eventual delivery': 'The rumor does not reach every node',
};

/** Returns the time (in µs) at which each node first learned the rumor, earliest first. */
export function listRumorArrivalTimes(run: SimulationRun<RumorParams>): { node: string; at: number }[] {
  const timeByNode = new Map<string, number>();
  for (const event of run.events)
    if (event.kind === 'state' && event.state !== 'uninformed' && !timeByNode.has(event.node))
      timeByNode.set(event.node, event.at);
  return [...timeByNode].map(([node, at]) => ({ node, at })).sort((a, b) => a.at - b.at);
}

/** Finds the deletion event and the last event in which a node learned of it. */
function findDeletion(run: SimulationRun<RumorParams>) {
  const [deleted] = findEvents(run, 'delete');
  const last = findEvents(run, 'learn value').findLast(
    (event) => event.value === null && event.version === deleted?.version,
  );
  return { deleted, last };
}

export function formatRumorHeadline(run: SimulationRun<RumorParams, RumorMetrics>): string {
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const { nodes, exchange, story, interest } = run.params;
  const { rounds, residue } = run.metrics;
  const uninformedCount = Math.round(residue * nodes);
  if (story === 'delete') {
    const { deleted, last } = findDeletion(run);
    if (!deleted) return 'The item is never deleted';
    const holders = new Set(
      findEvents(run, 'learn value')
        .filter(({ value }) => value === null)
        .map(({ node }) => node),
    ).add(deleted.node);
    if (holders.size < nodes) return `The tombstone has reached ${holders.size} of ${nodes} nodes so far`;
    return last ? `The tombstone reaches ${last.node}, and the item stays deleted` : 'The item is deleted';
  }
  if (uninformedCount > 0 && interest > 0)
    return `The rumor dies out and misses ${uninformedCount} of ${nodes} nodes`;
  if (uninformedCount > 0) return `The rumor has reached ${nodes - uninformedCount} of ${nodes} nodes so far`;
  return `With ${exchange} gossip, the rumor reaches all ${nodes} nodes in ${rounds} round${rounds === 1 ? '' : 's'}`;
}

export function findRumorSpreadSpan(run: SimulationRun<RumorParams>) {
  const arrivals = listRumorArrivalTimes(run);
  if (run.params.story === 'delete') {
    const { deleted: from, last: to } = findDeletion(run);
    return from && to
      ? {
          from: from.at,
          to: to.at,
          label: `${formatUsAsMs(to.at - from.at)} for the delete to reach every node`,
        }
      : undefined;
  }
  const [first, last] = [arrivals[0], arrivals.at(-1)];
  if (!first || !last || last === first) return undefined;
  const countText =
    arrivals.length === run.params.nodes
      ? `all ${arrivals.length}`
      : `${arrivals.length} of ${run.params.nodes}`;
  return {
    from: first.at,
    to: last.at,
    label: `${formatUsAsMs(last.at - first.at)} to reach ${countText} nodes`,
  };
}

/** Crops the timeline shortly after the last state change or fault. */
export function getRumorTimeWindow(run: SimulationRun<RumorParams>) {
  let lastChangeAt = 0;
  for (const event of run.events)
    if (event.kind === 'state' || (event.kind === 'fault' && event.fault !== 'heal')) lastChangeAt = event.at;
  return { from: 0, to: Math.min(run.durationUs, lastChangeAt + run.params.interval * 1500) };
}

export const formatRumorFooter = (params: RumorParams): string =>
  `Demers et al. 1987: ${params.exchange} gossip, one contact per node every ${params.interval} ms${params.interest > 0 ? `, stop probability 1/${params.interest}` : ''}. Latency ${describeDurationDistribution(params.latency.text)}.`;
