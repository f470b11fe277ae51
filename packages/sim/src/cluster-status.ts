/** Reads from a run's trace which nodes are running and which can reach each other. */

import { joinWithAnd } from '@quorum/util';
import type { SimulationRun } from './scenario.ts';
import { getFaultEvents } from './trace-queries.ts';

/** The status of the diagram's nodes and their network at one moment. */
export interface ClusterStatus {
  readonly nodeIds: readonly string[];
  readonly downNodeIds: Set<string>;
  readonly pausedNodeIds: Set<string>;
  /** Each node's label in the diagram, such as `leader, term 2`. */
  readonly roles: Map<string, string>;
  isPartitioned: boolean;
  isLossy: boolean;
}

export function getClusterStatus({ actors, scenario, events }: SimulationRun, atUs: number): ClusterStatus {
  const nodeIds = actors.filter(({ role }) => scenario.presentation.lanes.includes(role)).map(({ id }) => id);
  const status: ClusterStatus = {
    nodeIds,
    downNodeIds: new Set(),
    pausedNodeIds: new Set(),
    roles: new Map(),
    isPartitioned: false,
    isLossy: false,
  };
  for (const event of events) {
    if (event.at > atUs) break;
    if (event.kind === 'state')
      status.roles.set(event.node, event.detail ? `${event.state}, ${event.detail}` : event.state);
    if (event.kind !== 'fault') continue;
    const { fault } = event;
    if (fault === 'partition' || fault === 'cut' || fault === 'heal') status.isPartitioned = fault !== 'heal';
    if (event.fault === 'loss') status.isLossy = event.rate > 0;
    for (const node of event.nodes) {
      if (fault === 'crash') {
        status.downNodeIds.add(node);
        status.roles.delete(node);
      }
      if (fault === 'restart') status.downNodeIds.delete(node);
      if (fault === 'pause' && !status.downNodeIds.has(node)) status.pausedNodeIds.add(node);
      if (fault === 'resume' || fault === 'crash') status.pausedNodeIds.delete(node);
    }
  }
  return status;
}

export const listNodesWithRole = ({ actors }: SimulationRun, ...roles: readonly string[]): string[] =>
  actors.filter(({ role }) => roles.includes(role)).map(({ id }) => id);

/** Lists the nodes that are crashed or paused at `atUs`, which by default is the end of the run. */
export function listStoppedNodes(run: SimulationRun, atUs = run.durationUs): string[] {
  const { downNodeIds, pausedNodeIds } = getClusterStatus(run, atUs);
  return run.actors.map(({ id }) => id).filter((id) => downNodeIds.has(id) || pausedNodeIds.has(id));
}

/** Checks whether a run has faults that are not its preset's. */
export const hasCustomFaults = ({ runConfig }: SimulationRun): boolean =>
  runConfig.interventions.length > 0 || runConfig.settings.faults !== undefined;

/**
 * Returns the most `targets` that any one of `sources` can exchange messages with, which is the largest quorum that it
 * could gather. A running node reaches itself.
 *
 * @param atUs By default, the end of the run.
 */
export function countReachableNodes(
  run: SimulationRun,
  sources: readonly string[],
  targets: readonly string[],
  atUs = run.durationUs,
): number {
  const stopped = listStoppedNodes(run, atUs);
  const faults = getFaultEvents(run, 'partition', 'cut', 'heal').filter(({ at }) => at <= atUs);
  const active = faults.slice(faults.findLastIndex(({ fault }) => fault === 'heal') + 1);
  const partition = active.findLast((event) => event.fault === 'partition');
  const isBlocked = (from: string, to: string) =>
    active.some((event) => event.fault === 'cut' && event.from.includes(from) && event.to.includes(to)) ||
    partition?.groups.filter((group) => group.includes(from) || group.includes(to)).length === 2;
  const canReach = (a: string, b: string) =>
    !stopped.includes(a) && !stopped.includes(b) && (a === b || !(isBlocked(a, b) || isBlocked(b, a)));
  return Math.max(0, ...sources.map((source) => targets.filter((id) => canReach(source, id)).length));
}

/**
 * Says how many of `nodes` are left, as in `In the end, with n1 and n5 down, 3 of 5 servers are reachable`.
 *
 * @param reachableCount The result of `countReachableNodes`, which must be less than the number of nodes.
 */
export function describeRemainingNodes(
  run: SimulationRun,
  nodes: readonly string[],
  reachableCount: number,
  pluralNoun: string,
): string {
  const stopped = listStoppedNodes(run).filter((id) => nodes.includes(id));
  if (stopped.length === nodes.length) return `In the end, none of the ${pluralNoun} is running`;
  const { pausedNodeIds } = getClusterStatus(run, run.durationUs);
  const byStatus = Map.groupBy(stopped, (id) => (pausedNodeIds.has(id) ? 'paused' : 'down'));
  const causes = [
    ...[...byStatus].map(([status, ids]) => `${joinWithAnd(ids)} ${status}`),
    ...(reachableCount + stopped.length < nodes.length ? ['the network split'] : []),
  ];
  return `In the end, with ${joinWithAnd(causes)}, ${reachableCount} of ${nodes.length} ${pluralNoun} ${reachableCount === 1 ? 'is' : 'are'} reachable`;
}
