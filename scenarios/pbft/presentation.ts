import type { SimulationRun, TraceEventOfKind } from '@quorum/sim';
import {
  countReachableNodes,
  describeDurationDistribution,
  describeRemainingNodes,
  getEventsOfKind,
  getFaultEvents,
  hasCustomFaults,
  listNodesWithRole,
} from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents, matchEvent } from './event-data.ts';
import type { PbftMetrics } from './metrics.ts';
import { getPbftQuorumSize, type PbftParams } from './params.ts';

/** Derives a run's headline and highlights from its trace. */

type Timed<K extends 'state' | 'fault'> = TraceEventOfKind<K>;

/** A property violation always takes priority as the headline. */
const VIOLATION_HEADLINES: Readonly<Record<string, string>> = {
  'unique prepared certificates': 'Two requests are prepared with the same sequence number',
  validity: 'A replica executes a request that no client sent',
  'exactly-once execution': 'A request is executed twice',
  'correct client results': 'A client accepts a false result',
  linearizable: 'The results that clients see are not linearizable',
  liveness: 'A client request never completes',
};

interface PbftRunTimeline {
  readonly byzantineFault: (Timed<'fault'> & { behavior: string }) | undefined;
  readonly crash: Timed<'fault'> | undefined;
  /** The first honest replica to become primary after view 0. */
  readonly nextHonestPrimary: Timed<'state'> | undefined;
  readonly partition: Timed<'fault'> | undefined;
}

function buildTimeline(run: SimulationRun<PbftParams>): PbftRunTimeline {
  const faults = getEventsOfKind(run, 'fault');
  const byzantineNodes = faults.flatMap((e) => (e.fault === 'byzantine' ? e.nodes : []));
  return {
    byzantineFault: faults.find(
      (e): e is Timed<'fault'> & { fault: 'byzantine'; behavior: string; nodes: string[] } =>
        e.fault === 'byzantine',
    ),
    crash: faults.find((e) => e.fault === 'crash'),
    nextHonestPrimary: run.events.find(
      (e): e is Timed<'state'> =>
        e.kind === 'state' &&
        e.state === 'primary' &&
        matchEvent(e, 'enter view')?.view !== 0 &&
        !byzantineNodes.includes(e.node),
    ),
    partition: faults.find((e) => e.fault === 'partition' || e.fault === 'cut'),
  };
}

/** Checks for a request that is still unanswered after its client's retry. A short run can pass liveness despite one. */
function hasStalledRequest(run: SimulationRun<PbftParams>): boolean {
  const finished = new Set(getEventsOfKind(run, 'return').map(({ op }) => op));
  const cutoffUs = (run.events.at(-1)?.at ?? 0) - run.params.retry * 1000;
  return getEventsOfKind(run, 'invoke').some(({ op, at }) => at <= cutoffUs && !finished.has(op));
}

function countConnectedReplicas(run: SimulationRun<PbftParams>): number {
  const replicas = listNodesWithRole(run, 'replica');
  return countReachableNodes(run, replicas, replicas);
}

export function explainPbftFaults(run: SimulationRun<PbftParams>): string | undefined {
  const count = countConnectedReplicas(run);
  if (count === run.params.replicas) return undefined;
  const replicas = listNodesWithRole(run, 'replica');
  const byzantine = getFaultEvents(run, 'byzantine').flatMap(({ nodes }) => nodes);
  const honest = replicas.filter((id) => !byzantine.includes(id));
  const honestCount = countReachableNodes(run, honest, honest);
  const caveat =
    honestCount < count ? `, and only ${honestCount} of them ${honestCount === 1 ? 'is' : 'are'} honest` : '';
  return `${describeRemainingNodes(run, replicas, count, 'replicas')}${caveat}. A request needs ${getPbftQuorumSize(run.params)} matching votes.`;
}

export function formatPbftHeadline(run: SimulationRun<PbftParams, PbftMetrics>): string {
  const violation = run.verdicts.find((v) => !v.holds);
  const { byzantineFault, crash, nextHonestPrimary } = buildTimeline(run);
  const reproposal = findEvents(run, 'start view').find((e) => e.reproposedCount > 0);
  if (violation?.property === 'agreement') {
    const seq = /#(\d+)/.exec(violation.detail)?.[1];
    return `Two honest replicas execute different requests as #${seq}`;
  }
  if (violation) return VIOLATION_HEADLINES[violation.property] ?? `Check failed: ${violation.property}`;
  if (hasCustomFaults(run) && countConnectedReplicas(run) < getPbftQuorumSize(run.params))
    return 'No more requests can commit without a quorum';
  const faultyNodes = byzantineFault?.nodes.join(', ');
  if (byzantineFault && nextHonestPrimary) {
    if (byzantineFault.behavior === 'silent')
      return `${faultyNodes} stops responding; a view change makes ${nextHonestPrimary.node} primary`;
    if (byzantineFault.behavior === 'equivocate')
      return `${faultyNodes} equivocates, but no conflicting request is executed`;
    return `${faultyNodes} is caught lying, and ${nextHonestPrimary.node} becomes the primary`;
  }
  if (byzantineFault && hasStalledRequest(run))
    return `A request is stalled after Byzantine behavior from ${faultyNodes}`;
  if (byzantineFault) return `The cluster tolerates Byzantine behavior from ${faultyNodes}`;
  if (reproposal) return `${reproposal.node} takes over and re-proposes the prepared requests`;
  if (crash && nextHonestPrimary)
    return `${nextHonestPrimary.node} takes over from ${crash.nodes.join(', ')}`;
  const { executed = 0, agreement_messages: messagesPerRequest } = run.metrics;
  if (executed === 0) return 'No requests have been executed yet';
  return messagesPerRequest === undefined
    ? `${executed} request${executed === 1 ? ' has' : 's have'} been executed`
    : `Each request takes three phases and ${Math.round(messagesPerRequest)} consensus messages`;
}

export function findPbftHighlightSpan(run: SimulationRun<PbftParams>) {
  const { byzantineFault, crash, partition, nextHonestPrimary } = buildTimeline(run);
  const calls = getEventsOfKind(run, 'invoke');
  // A faulty primary causes no outage until a client sends a request.
  const firstAffectedCall = byzantineFault && calls.find((c) => c.at >= byzantineFault.at);
  const outageStartUs = crash?.at ?? partition?.at ?? firstAffectedCall?.at;
  if (nextHonestPrimary && outageStartUs !== undefined && outageStartUs < nextHonestPrimary.at)
    return {
      from: outageStartUs,
      to: nextHonestPrimary.at,
      label: `${formatUsAsMs(nextHonestPrimary.at - outageStartUs)} to replace the primary`,
    };
  if (byzantineFault || crash) return undefined;
  const first = calls[0];
  const firstReturn = first && run.events.find((e) => e.kind === 'return' && e.op === first.op);
  return (
    firstReturn && {
      from: first.at,
      to: firstReturn.at,
      label: `${formatUsAsMs(firstReturn.at - first.at)} from request to reply (five message delays)`,
    }
  );
}

export const formatPbftAssumptionsFooter = (params: PbftParams): string =>
  `The primary is the leader and gives each request a sequence number (#1). A view change replaces it. V1 means view 1. PBFT (OSDI 1999), f = ${params.f}, quorums of ${getPbftQuorumSize(params)}, latency ${describeDurationDistribution(params.latency.text)}. Signatures are simulated and cannot be forged.`;
