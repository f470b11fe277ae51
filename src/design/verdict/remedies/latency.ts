/** Remedies for requests that wait too long for the calls that they make. */

import { formatDesignDuration } from '@quorum/util';
import { type Design, type DesignCall, getDesignComponent } from '../../model/design.ts';
import { componentKinds } from '../../model/kinds/index.ts';
import { createCall, withCallsReplaced, withComponentSettings } from '../../text/model-changes.ts';
import { computeOwnLatencyByComponent } from '../bottleneck.ts';
import { getCallReadShare, getClassReadShare, runsApplicationCode } from './operations.ts';
import { type ChangeSeries, joinNames, type Remedy, roundUp } from './remedy.ts';

/** Makes a component's calls at once, so that its latency is their maximum instead of their sum. */
export const parallelizeCalls: Remedy = ({ design, overload }) =>
  design.components
    // Parallel calls do not relieve an overloaded callee, but they do free the caller's own slots sooner.
    .filter(
      ({ name }) => runsApplicationCode(design, name) && (!overload || overload.component.name === name),
    )
    .map(({ name }): ChangeSeries => {
      const calls = design.calls.filter(({ from, async }) => from === name && !async);
      const later = calls.slice(1);
      // A call that follows a miss needs the cache's answer first.
      if (
        later.every((call) => call.isParallel) ||
        calls.some((call) => call.onMiss || call.runsBeforeRouting || call.times > 1)
      )
        return [];
      return [
        {
          description: `${name}: call ${joinNames(calls.map(({ to }) => to))} in parallel`,
          tradeOff: 'no call can use another’s result',
          design: withCallsReplaced(design, later, (call) => [{ ...call, isParallel: true }]),
        },
      ];
    });

/** Cuts the tail latency of the slowest dependency (Dean and Barroso, "The Tail at Scale", 2013). */
export const hedgeSlowReads: Remedy = ({ design, run, failingComponents }) => {
  // Hedged requests would add to an overload.
  if (failingComponents.size > 0 || !design.targets.some(({ kind }) => kind === 'latency')) return [];
  const [slowest] = computeOwnLatencyByComponent(design, run);
  const metrics = run.components.find(({ name }) => name === slowest?.name);
  if (metrics === undefined) return [];
  const calls = design.calls.filter(
    (call) =>
      call.to === metrics.name &&
      !call.async &&
      call.hedgeDelayMs === undefined &&
      runsApplicationCode(design, call.from) &&
      getCallReadShare(design, call) !== 0,
  );
  if (calls.length === 0) return [];
  const delays = [
    { ms: metrics.latency.p90, extraLoad: '10%' },
    { ms: metrics.latency.p50, extraLoad: '50%' },
  ];
  return [
    delays.map(({ ms, extraLoad }) => {
      const hedgeDelayMs = roundUp(ms);
      return {
        description: `${metrics.name}: hedge requests after ${formatDesignDuration(hedgeDelayMs)}`,
        tradeOff: `about ${extraLoad} more requests, which must be idempotent`,
        design: withCallsReplaced(design, calls, (call) => [{ ...call, hedgeDelayMs, idempotent: true }]),
      };
    }),
  ];
};

/** Takes a service that mostly waits for a bucket out of the path of the files. */
export const transferObjectsDirectly: Remedy = ({ design, run }) => {
  const [slowest] = computeOwnLatencyByComponent(design, run);
  if (slowest === undefined || getDesignComponent(design, slowest.name).kind !== 's3') return [];
  return design.calls
    .filter(({ from, to, async }) => to === slowest.name && !async && runsApplicationCode(design, from))
    .map((call): ChangeSeries => {
      const incoming = design.calls.filter(({ to }) => to === call.from);
      if (incoming.some(({ from }) => getDesignComponent(design, from).kind !== 'client')) return [];
      const readShare = getCallReadShare(design, call) ?? 0;
      const classified = incoming.reduce(
        (changed, request) => classifyRequests(changed, request, readShare),
        design,
      );
      // An asynchronous call counts as a write unless it says otherwise, so each class gets its own call.
      const direct = withCallsReplaced(classified, incoming, (request) => [
        request,
        ...(['reads', 'writes'] as const).map((operation) =>
          createCall(request.from, call.to, { share: request.share * call.share, async: true, operation }),
        ),
      ]);
      return [
        {
          description: `${call.to}: let clients transfer files directly, with presigned URLs`,
          tradeOff: `${call.from} no longer sees the files, and the SLOs no longer cover their transfer`,
          design: withCallsReplaced(direct, [call], () => []),
        },
      ];
    });
};

/** Gives a client's requests the bucket's share of reads, unless they have classes already. */
function classifyRequests(design: Design, request: DesignCall, readShare: number): Design {
  if (getClassReadShare(design, request) !== undefined) return design;
  const reads = componentKinds.client.settings.reads.param.parse(`${Math.round(readShare * 100)}% reads`, '');
  return withComponentSettings(design, getDesignComponent(design, request.from), { reads });
}
