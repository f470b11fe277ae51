/** Accounts for random failures that are too rare for a run to show. */

import { formatFractionAsPercent, getElementOrThrow } from '@quorum/util';
import { sum } from 'es-toolkit/math';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import type { CompiledDesign } from '../simulation/plan.ts';
import { areFailuresSimulated, type FailureRates, getFailureRates } from '../simulation/random-failures.ts';
import { isRouter, listCallIndexes, listRequiredCalls } from '../simulation/routing.ts';
import { combineTargetChecks, type DesignTargetResult } from './targets.ts';

/** A run must expect this many failures of a component for its own availability to be representative. */
const MIN_REPRESENTATIVE_FAILURES = 30;

/**
 * Returns the share of time that an instance spends in the first `limitMs` of an outage. Without a limit, this is
 * its unavailability, MTTR / (MTBF + MTTR) (Trivedi, "Probability and Statistics with Reliability", chapter 8).
 */
const computeDownShare = ({ mtbfMs, mttrMs }: FailureRates, limitMs = Number.POSITIVE_INFINITY): number =>
  (mttrMs * -Math.expm1(-limitMs / mttrMs)) / (mtbfMs + mttrMs);

/** Returns the probabilities that 0, 1 and so on, up to fewer than `needed`, of `count` independent instances are up. */
function listShortageProbabilities(count: number, needed: number, downShare: number): number[] {
  // The binomial terms are computed as logarithms, which do not underflow for large fleets.
  let logProbability = count * Math.log(downShare);
  return Array.from({ length: Math.min(count + 1, Math.ceil(needed)) }, (_, up) => {
    const probability = Math.exp(logProbability);
    logProbability += Math.log(((count - up) / (up + 1)) * ((1 - downShare) / downShare));
    return probability;
  });
}

/** The share of requests that fail because nothing can serve them, and that fail unless they are retried. */
interface FailedRequestShares {
  readonly sustained: number;
  readonly transient: number;
}

/**
 * Estimates the long-run share of a client's requests that fail because of random instance failures. Shares are
 * added along the request path, which is accurate while they are small and pessimistic otherwise.
 */
function estimateUnavailability(
  plan: CompiledDesign,
  run: DesignRunMetrics,
  client: number,
  ratesByComponent: readonly (FailureRates | undefined)[],
): number {
  const known = new Map<number, FailedRequestShares>();
  const shortestRepairMs = Math.min(...ratesByComponent.flatMap((rates) => rates?.mttrMs ?? []));
  const findMetrics = (c: number) =>
    run.components.find(({ name }) => name === getElementOrThrow(plan.design.components, c).name);
  const estimateOwn = (c: number): FailedRequestShares => {
    const rates = ratesByComponent[c];
    if (rates === undefined) return { sustained: 0, transient: 0 };
    const { primary, quorum, instances = 1 } = getElementOrThrow(plan.stations, c);
    if (primary !== undefined) return { sustained: computeDownShare(rates, primary.failover), transient: 0 };
    const downShare = computeDownShare(rates);
    if (quorum !== undefined) {
      const { copies, readReplies, writeReplies, readShare } = quorum;
      const withoutQuorum = (replies: number) => sum(listShortageProbabilities(copies, replies, downShare));
      return {
        sustained: readShare * withoutQuorum(readReplies) + (1 - readShare) * withoutQuorum(writeReplies),
        transient: 0,
      };
    }
    // With too few instances for the load, the excess is shed.
    const needed = Math.max(1e-6, instances * (findMetrics(c)?.utilization ?? 0));
    return {
      sustained: sum(
        listShortageProbabilities(instances, needed, downShare).map((p, up) => p * (1 - up / needed)),
      ),
      transient: instances > 1 ? computeDownShare(rates, getElementOrThrow(plan.detectionDelaysMs, c)) : 0,
    };
  };
  const estimate = (c: number): FailedRequestShares => {
    const earlier = known.get(c);
    if (earlier !== undefined) return earlier;
    known.set(c, { sustained: 0, transient: 0 });
    const own = estimateOwn(c);
    const visits = findMetrics(c)?.requestCount ?? 0;
    const callees = (isRouter(plan, c) ? listCallIndexes(plan, c) : listRequiredCalls(plan, c)).map(
      (callIndex) => {
        const { calleeIndex, call, indexInDesign } = getElementOrThrow(plan.calls, callIndex);
        const share =
          visits > 0 ? getElementOrThrow(run.calls, indexInDesign).firstAttempts / visits : call.share;
        const { sustained, transient } = estimate(calleeIndex);
        return { share, sustained, transient: transient ** (1 + call.retries.maxRetries) };
      },
    );
    const transient = own.transient + sum(callees.map((one) => one.share * one.transient));
    const sustained = sum(callees.map((one) => Math.min(1, one.share) * one.sustained));
    // A router is exposed to an endpoint's outage only until it reroutes, unless all endpoints are down.
    const { balancing, routing } = getElementOrThrow(plan.stations, c);
    const exposure = Math.min(
      1,
      ((balancing?.detectionDelayMs ?? 0) + (routing?.ttlMs ?? 0) / 2) / shortestRepairMs,
    );
    const rerouted = sustained * exposure + callees.reduce((product, one) => product * one.sustained, 1);
    const shares = {
      sustained: Math.min(1, own.sustained + (isRouter(plan, c) ? Math.min(sustained, rerouted) : sustained)),
      transient: Math.min(1, transient),
    };
    known.set(c, shares);
    return shares;
  };
  const { sustained, transient } = estimate(client);
  return Math.min(1, sustained + transient);
}

/**
 * Corrects the availability results of a design whose instances fail too rarely for its runs to be
 * representative. The measured availability is combined with the computed steady-state unavailability.
 */
export function applySteadyStateAvailability(
  plan: CompiledDesign,
  run: DesignRunMetrics,
  results: readonly DesignTargetResult[],
): readonly DesignTargetResult[] {
  const getInstanceCount = (c: number) => getElementOrThrow(plan.stations, c).instances ?? 1;
  const rareRates = plan.design.components.map((component, c) => {
    const rates = getFailureRates(component);
    const expectedFailures =
      rates && (getInstanceCount(c) * run.seconds * 1000) / (rates.mtbfMs + rates.mttrMs);
    const isRepresented =
      rates !== undefined &&
      areFailuresSimulated(rates, getInstanceCount(c)) &&
      (expectedFailures ?? 0) >= MIN_REPRESENTATIVE_FAILURES &&
      run.seconds * 1000 >= 10 * rates.mttrMs;
    return isRepresented ? undefined : rates;
  });
  if (rareRates.every((rates) => rates === undefined)) return results;
  const isPartlySimulated = rareRates.some(
    (rates, c) => rates && areFailuresSimulated(rates, getInstanceCount(c)),
  );
  return results.map((result) => {
    const { target, observed } = result;
    if (target.kind !== 'availability') return result;
    const named = run.clients.filter(({ name }) => name === target.scope);
    const clients = named.length > 0 ? named : run.clients;
    const sent = Math.max(1, sum(clients.map((one) => one.sent)));
    const measured = sum(clients.map(({ succeeded }) => succeeded)) / sent;
    const computed =
      1 -
      sum(
        clients.map(
          (one) => one.sent * estimateUnavailability(plan, run, plan.findComponent(one.name), rareRates),
        ),
      ) /
        sent;
    // Failures that the run may already contain must not be counted twice.
    const longRun = isPartlySimulated ? computed : measured * computed;
    const summary = `${observed} in the run, and with random failures the long-run availability is ${isPartlySimulated ? 'at most' : 'about'} ${formatFractionAsPercent(longRun)}`;
    const estimate = { observed: summary, measured: { value: longRun, unit: 'ratio' } } as const;
    if (longRun < target.share) return combineTargetChecks(target, [{ isMet: false, ...estimate }]);
    if (!isPartlySimulated || result.isMetAsSimulated) return { ...result, ...estimate };
    const doubt = 'the runs contain too few random failures to be representative';
    return combineTargetChecks(target, [{ isMet: false, doubt, ...estimate }]);
  });
}
